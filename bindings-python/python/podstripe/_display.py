"""Short representations of results, for terminals and notebooks."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sized
from dataclasses import fields, is_dataclass
from html import escape
from itertools import islice
from typing import Any

from . import _native
from ._records import records

MAX_CHARACTERS = 100
"""The longest representation of a field that is shown whole."""
MAX_ROWS = 10
MAX_NAMES = 3
TABLES = ("findings", "moves", "steps", "batches", "choices", "pods", "strays", "partitions", "brokers")
"""The fields that a notebook shows as tables, of which the first two that have rows are taken."""


def short_repr(result: Any) -> str:
    """Returns a result with its long lists as counts. Rows that have not been read are not built."""
    return f"{type(result).__name__}({', '.join(f'{name}={_short(value)}' for name, value in _fields(result))})"


def html(result: Any) -> str:
    """Returns the short representation and the first rows of the main lists."""
    values = dict(_fields(result))
    lists = [name for name in TABLES if _is_list(values.get(name)) and len(values[name])]
    tables = [_table(name, values[name]) for name in lists if is_dataclass(values[name][:1][0])]
    overview = values.get("overview")
    summary = "" if overview is None else f"<pre>{escape(overview.text)}</pre>"
    return _page(short_repr(result), summary, *tables[:2])


def placement_repr(placed: _native.Placement) -> str:
    """Returns one line with the verdict, the topics that failed, and the codes of errors and warnings."""
    found: list[str] = list(dict.fromkeys(it.code for it in placed.findings if it.severity != "info"))
    parts: dict[str, list[str]] = {
        "failed": [repr(name) for name in placed.errors],
        "findings": found,
        "warnings": list(dict.fromkeys(it.code for it in placed.warnings if it.code not in found)),
    }
    if any(topic.partition_bytes for topic in placed.topics.values()):
        # Otherwise, "fine" would suggest that the stated size fits.
        parts["not checked"] = [it.what for it in placed.not_checked]
    details = "".join(f"; {label}: {_listed(names)}" for label, names in parts.items() if names)
    count = len(placed.topics) + len(placed.errors)
    return f"<Placement of {count} topic(s), seed {placed.seed}, verdict {placed.verdict!r}{details}>"


def placement_html(placed: _native.Placement) -> str:
    """Returns the verdict, the problems, and the first topics and partitions."""
    topics, findings = placed.topics.values(), placed.findings
    messages = {it.message for it in findings}
    warnings = [it for it in placed.warnings if it.message not in messages]
    return _page(
        placement_repr(placed),
        _columns("findings", findings, "severity", "code", "message"),
        _columns("warnings", warnings, "code", "message"),
        _columns("not checked", placed.not_checked, "what", "needs"),
        _columns("topics", topics, "name", "start_partition", "partitions", "replication_factor"),
        _partitions(topics),
    )


def topic_html(topic: _native.TopicPlacement) -> str:
    """Returns the first partitions of a placed topic."""
    return _page(repr(topic), _partitions([topic]))


def _listed(names: list[str]) -> str:
    return ", ".join(names[:MAX_NAMES]) + f" and {len(names) - MAX_NAMES} more" * (len(names) > MAX_NAMES)


def _page(title: str, *tables: str) -> str:
    # Without these classes, Jupyter typesets the text between two dollar signs as a formula.
    return f'<div class="tex2jax_ignore mathjax_ignore"><p><code>{escape(title)}</code></p>{"".join(tables)}</div>'


def _columns(name: str, rows: Collection[Any], *columns: str) -> str:
    return _grid(name, [{it: getattr(row, it) for it in columns} for row in islice(rows, MAX_ROWS)], len(rows))


def _partitions(topics: Collection[_native.TopicPlacement]) -> str:
    def row(topic: _native.TopicPlacement, at: int) -> dict[str, Any]:
        # `replicas` would build a list for every partition.
        replicas = topic.flat[at * topic.replication_factor : (at + 1) * topic.replication_factor]
        return {"topic": topic.name, "partition": topic.start_partition + at, "replicas": list(replicas)}

    rows = (row(topic, at) for topic in topics for at in range(topic.partitions))
    return _grid("partitions", list(islice(rows, MAX_ROWS)), sum(topic.partitions for topic in topics))


def _fields(result: Any) -> Iterator[tuple[str, Any]]:
    for field in (it for it in fields(result) if it.repr):
        unread = getattr(vars(type(result)).get(field.name), "unread", None)
        yield field.name, unread(result) if unread else getattr(result, field.name)


def _is_list(value: object) -> bool:
    return isinstance(value, tuple | _native.Rows)


def _short(value: Any) -> str:
    if is_dataclass(value):
        text = short_repr(value)
        return text if len(text) <= 2 * MAX_CHARACTERS else f"{type(value).__name__}(...)"
    if not isinstance(value, Sized):
        return repr(value)
    if _is_list(value) and len(value) and is_dataclass(value[:1][0]):  # type: ignore[index]
        return f"<{len(value)} row{'s' * (len(value) > 1)}>"
    if len(value) <= MAX_CHARACTERS:
        text = repr(value.tuple() if isinstance(value, _native.Rows) else value)
        if len(text) <= MAX_CHARACTERS:
            return text
    return f"<{len(value)} {'characters' if isinstance(value, str) else 'items'}>"


def _table(name: str, rows: Any) -> str:
    return _grid(name, records(rows[:MAX_ROWS]), len(rows))


def _grid(name: str, shown: list[dict[str, Any]], total: int) -> str:
    if not shown:
        return ""
    columns = list(dict.fromkeys(column for row in shown for column in row))
    head = "".join(f"<th>{escape(column)}</th>" for column in columns)
    body = "".join(f"<tr>{''.join(_cell(row.get(column)) for column in columns)}</tr>" for row in shown)
    return f"<table><caption>{name}: {len(shown)} of {total}</caption><tr>{head}</tr>{body}</table>"


def _cell(value: Any) -> str:
    return f"<td>{escape(value if isinstance(value, str) else '' if value is None else _short(value))}</td>"
