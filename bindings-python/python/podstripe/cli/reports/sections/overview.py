"""The overview that the core writes for a result: its headline and its main figures."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ...layout.page import BLANK, Page, Tone
from ...layout.summary import Fact, write_summary

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from .... import Overview, OverviewLine

TONES = {"error": Tone.BAD, "warning": Tone.WARNING, "info": Tone.WARNING}


def write_overview(page: Page, overview: Overview, counts: Mapping[str, int], more: Sequence[Fact] = ()) -> None:
    """Writes the headline, the figures, and `more` below them. `counts` are those of the result's findings."""
    tone = Tone.BAD if counts["error"] else Tone.WARNING if needs_attention(overview, counts) else Tone.TITLE
    page.paragraph(overview.headline, tone)
    if lines := [*facts(page, overview.lines), *more]:
        page.lines([BLANK])
        write_summary(page, lines, is_marked=True)


def needs_attention(overview: Overview, counts: Mapping[str, int]) -> bool:
    """Returns whether a report has an error, a warning or a marked figure."""
    return bool(counts["error"] or counts["warning"]) or any(line.severity for line in overview.lines)


def facts(page: Page, lines: Sequence[OverviewLine]) -> list[Fact]:
    """Returns the lines for a page. A pipe also gets the exact sizes."""

    def text(line: OverviewLine) -> str:
        is_rounded = line.bytes is not None and not line.text.endswith(("byte", "bytes"))
        return f"{line.text} ({line.bytes} bytes)" if page.plain and is_rounded else line.text

    return [Fact(line.label, text(line), TONES.get(line.severity or "", Tone.NORMAL)) for line in lines]
