"""The errors and warnings of a result, as lines."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from ..._summary import few_per_code
from .page import BLANK, Page, Tone

if TYPE_CHECKING:
    from ... import Finding


def write_warnings(page: Page, warnings: Iterable[Finding]) -> None:
    """Writes errors and warnings. A brief page shows a few of each code."""
    lines = warning_lines(warnings, is_brief=page.is_brief)
    page.lines([BLANK] if lines else [])
    for line in lines:
        page.paragraph(line, Tone.BAD if line.startswith("error") else Tone.WARNING)


def warning_lines(warnings: Iterable[Finding], *, is_brief: bool) -> list[str]:
    """Returns a line for each finding, or if `is_brief`, for a few of each code."""
    rows = [(it.severity, it.code, it.message) for it in warnings]
    return few_per_code(rows) if is_brief else [f"{severity} {code}: {message}" for severity, code, message in rows]
