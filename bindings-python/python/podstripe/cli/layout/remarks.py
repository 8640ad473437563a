"""The warnings of a placement, or of another result that has some."""

from __future__ import annotations

from ... import Placement
from ..._summary import UNSHOWN, few_per_code, graded_warnings
from .page import BLANK, Page, Tone


def write_warnings(page: Page, answer: object) -> None:
    """Writes the warnings. A brief page shows a few of each code."""
    warnings = warnings_of(answer)
    lines = few_per_code(warnings) if page.is_brief else [remark_line(*it) for it in warnings]
    page.lines([BLANK] if lines else [])
    for line in lines:
        page.paragraph(line, Tone.BAD if line.startswith("error") else Tone.WARNING)


def warnings_of(answer: object) -> list[tuple[str, str, str]]:
    """Returns the severity, code and message of each warning that needs to be shown."""
    if isinstance(answer, Placement):
        return graded_warnings(answer)
    return [("warning", it.code, it.message) for it in getattr(answer, "warnings", ()) if it.code != UNSHOWN]


def remark_line(kind: str, code: str, message: str) -> str:
    """Returns a warning or a note as one line."""
    return f"{kind} {code}: {message}"
