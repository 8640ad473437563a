"""The displays of a notebook: HTML and inline SVG, without scripts.

Text has the page's own colour, and every other colour shows on both white and black. So a display follows the
notebook's theme, which a media query cannot see. All text is escaped here or by ElementTree.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, is_dataclass
from html import escape
from itertools import islice
from typing import TYPE_CHECKING, Any
from xml.etree.ElementTree import Element, tostring

from .. import PlacementError, Share
from .pictures import audit_chart, picture_of, placement_picture
from .preview import MAX_ROWS, Preview, cell_text, is_table, preview, preview_of, unread
from .text import shown_fields
from .words import counted, shortened

if TYPE_CHECKING:
    from .. import Cluster, Overview, Placement, TopicPlacement

ROWS_IN_RESULT = 6
MAX_FIELDS = 30
MAX_RISKS, MAX_RISK = 10, 700
"""The number of problems below a summary, and the characters of each."""
MAIN_TABLES = (
    *("findings", "moves", "steps", "batches", "choices", "pods", "racks", "strays", "partitions", "brokers"),
    *("topics", "members", "actions"),
)
"""The fields that the display of a result shows as a table. It takes the first that has rows."""
SEVERITIES = ("error", "warning", "info")

# Jupyter's own rules for tables are more specific, hence `!important`.
STYLE = " ".join(
    f"div.podstripe {rule}"
    for rule in """
{line-height:1.45;overflow-x:auto}
p{margin:.3em 0}
table{border-collapse:collapse;margin:.5em 0;table-layout:auto;color:inherit;font-size:inherit}
tr{background:none!important}
:is(th,td){padding:.15em 1.2em .15em 0;border:0;text-align:left!important;vertical-align:top;max-width:none}
.rows{font-size:.92em}
.rows :is(th,td){border-bottom:1px solid #8884;white-space:nowrap}
.rows .sentence{white-space:normal;min-width:16em}
.rows .number{text-align:right!important;font-variant-numeric:tabular-nums}
.quiet{opacity:.72;font-weight:normal}
td.quiet{white-space:nowrap}
.mark{border-left:3px solid #888;padding-left:.6em}
.plain{border-color:transparent}
.fine{border-color:#30a46c}
.warning{border-color:#e5a000}
.error{border-color:#e5484d}
svg{display:block;margin:.7em 0;max-width:100%;height:auto}
text{font:12px Helvetica,Arial,sans-serif;fill:currentColor}
text:is(.title,.head){font-weight:bold}
text.value{text-anchor:middle;font-size:11px}
.paper{fill:none}
line.row{stroke:#8884}
line.pod{stroke:#888}
.replica{fill:#3584e4}
.isolated{fill:#e8790c}
.third{fill:#12a594}
.fourth{fill:#9b6ddb}
.down{fill:#e5484d22;stroke:#e5484d;stroke-dasharray:3}
.unknown{fill:none;stroke:#888;stroke-dasharray:3}
""".strip().splitlines()
)


def table_page(table: Any) -> str:
    """Returns the display of a table."""
    return _page(_table(preview_of(table)))


def record_page(record: Any) -> str:
    """Returns the display of a result or a row: its summary or else its fields, and its picture or main table."""
    if type(record).__name__ == "Overview":
        return _page(_overview(record, None))
    overview = getattr(record, "overview", None)
    picture = _picture(picture_of(record))
    if overview is None:
        return _page(_fields(record), picture, _main_table(record, MAIN_TABLES))
    # The summary has the findings.
    return _page(_overview(overview, getattr(record, "verdict", None)), picture or _main_table(record, MAIN_TABLES[1:]))


def cluster_page(cluster: Cluster) -> str:
    """Returns the display of a cluster: its size, its health and its brokers."""
    summary = cluster.summary
    facts = [counted("broker", len(summary.brokers)) if summary.brokers else "brokers unknown"]
    if summary.topics is None or summary.partitions is None:
        facts.append("topics unknown")
    else:
        facts += [counted("topic", summary.topics), counted("partition", summary.partitions)]
    name = "Cluster" if summary.cluster_id is None else f"Cluster {shortened(summary.cluster_id, 40)}"
    title = f'<p><strong>{escape(name)}</strong> <span class="quiet">{", ".join(facts)}</span></p>'
    notes = _risks(f"note: {note.message}" for note in summary.notes[:3])
    try:
        audit = cluster.audit()
    except PlacementError as error:
        brokers = _table(preview_of(cluster.brokers)) if summary.brokers else ""
        return _page(title, _risks([f"not checked: health ({error})"]), notes, brokers)
    return _page(title, _overview(audit.overview, audit.verdict), notes, _picture(audit_chart(audit, summary)))


def placement_page(placed: Placement) -> str:
    """Returns the display of a placement: its summary, and the diagram of its first topic."""
    topics = [_PlacedTopic(it.name, it.partitions, it.replication_factor) for it in placed.topics.values()]
    table = _table(preview("topics", topics, _PlacedTopic, ROWS_IN_RESULT)) if len(topics) > 1 else ""
    return _page(_overview(placed.overview, placed.verdict), table, _picture(placement_picture(placed)))


def topic_page(topic: TopicPlacement) -> str:
    """Returns the display of a placed topic."""
    return _page(_table(preview(shortened(topic.name, 250), _Partitions(topic), _Partition, MAX_ROWS)))


@dataclass(frozen=True)
class _PlacedTopic:
    name: str
    partitions: int
    replication_factor: int


@dataclass(frozen=True)
class _Partition:
    partition: int
    replicas: list[int]


@dataclass(frozen=True)
class _Partitions:
    """The partitions of a placed topic. Its `replicas` would build a list for every one."""

    topic: TopicPlacement

    def __len__(self) -> int:
        return self.topic.partitions

    def __getitem__(self, rows: slice) -> list[_Partition]:
        flat, factor, start = self.topic.flat, self.topic.replication_factor, self.topic.start_partition
        return [_Partition(start + at, list(flat[at * factor : (at + 1) * factor])) for at in range(len(self))[rows]]


def _page(*parts: str) -> str:
    # Without the last two classes, Jupyter typesets the text between two dollar signs as a formula.
    return f'<div class="podstripe tex2jax_ignore mathjax_ignore"><style>{STYLE}</style>{"".join(parts)}</div>'


def _overview(overview: Overview, verdict: str | None) -> str:
    # The text indents its figures. Each other line below the headline is a problem, and starts with its severity.
    risks = [line for line in overview.text.split("\n")[1:] if not line.startswith(" ")]
    found = [it.severity for it in overview.lines] + [line.partition(":")[0] for line in risks]
    worst = next((name for name in SEVERITIES if name in found), "fine" if verdict == "fine" else "")
    rows = "".join(
        f'<tr><td class="quiet">{escape(line.label)}</td>'
        f'<td class="mark {line.severity or "plain"}">{escape(shortened(line.text, MAX_RISK))}</td></tr>'
        for line in overview.lines[:MAX_FIELDS]
    )
    headline = f'<p class="mark {worst}"><strong>{escape(shortened(overview.headline, MAX_RISK))}</strong></p>'
    return f"{headline}<table>{rows}</table>{_risks(risks)}"


def _risks(lines: Iterable[str]) -> str:
    """Returns lines of the form `warning: ...`, each marked by its severity."""
    lines = list(lines)
    parts = []
    for line in lines[:MAX_RISKS]:
        kind, colon, text = shortened(line, MAX_RISK).partition(": ")
        style = kind if kind in SEVERITIES else ""
        parts.append(f'<p class="mark {style}"><span class="quiet">{escape(kind + colon)}</span>{escape(text)}</p>')
    if len(lines) > MAX_RISKS:
        parts.append(
            f'<p class="quiet">{counted("more line", len(lines) - MAX_RISKS)}; print the result to see all</p>'
        )
    return "".join(parts)


def _fields(record: Any) -> str:
    rows = "".join(
        f'<tr><td class="quiet">{name}</td><td>{escape(text)}</td></tr>'
        for name, text in islice(_field_texts(record, ""), MAX_FIELDS)
    )
    return f"<p><strong>{type(record).__name__}</strong></p><table>{rows}</table>"


def _field_texts(record: Any, prefix: str) -> Iterator[tuple[str, str]]:
    """Yields the name and text of each field. Those of a nested record share a row."""
    for name, value in shown_fields(record):
        if is_table(value):
            yield name, counted("row", len(value))
        elif not is_dataclass(value) or isinstance(value, Share):
            yield name, cell_text(name, value) or repr(value)
        elif prefix:
            yield name, "..."
        else:
            yield name, shortened(", ".join(f"{key} {text}" for key, text in _field_texts(value, name)), MAX_RISK)


def _main_table(record: Any, names: Sequence[str]) -> str:
    for name in names:
        rows: Any = unread(record, name) if name in record.__dataclass_fields__ else None
        if is_table(rows) and len(rows):
            first = rows[:1][0]
            return _table(preview(name, rows, type(first) if is_dataclass(first) else None, ROWS_IN_RESULT))
    return ""


def _table(shown: Preview) -> str:
    styles = [
        ' class="number"' if it.is_numeric else ' class="sentence"' if it.is_sentence else "" for it in shown.columns
    ]

    def row(tag: str, texts: Iterable[str]) -> str:
        cells = (f"<{tag}{style}>{escape(text)}</{tag}>" for style, text in zip(styles, texts, strict=True))
        return f"<tr>{''.join(cells)}</tr>"

    rows = [row("td", texts) for texts in zip(*(it.cells for it in shown.columns), strict=True)]
    if shown.gap:
        rows.insert(shown.gap, row("td", "…" * len(styles)))
    head = row("th", (it.head for it in shown.columns))
    table = f'<table class="rows"><thead>{head}</thead><tbody>{"".join(rows)}</tbody></table>' if styles else ""
    footer = shown.footer(shown.columns)
    return f"<p><strong>{escape(shown.title)}</strong></p>{table}" + (
        f'<p class="quiet">{footer}</p>' if footer else ""
    )


def _picture(svg: Element | None) -> str:
    if svg is None:
        return ""
    svg.set("viewBox", f"0 0 {svg.get('width')} {svg.get('height')}")
    return tostring(svg, encoding="unicode")
