"""Warnings about a placement and notes about the input. The sentences come from the core."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from ... import Cause, Finding, Note, Placement, PlacementWarning, Reassigned
from ..._summary import UNSHOWN, few_per_code, graded_warnings
from ..errors import CommandError
from ..layout.page import BLANK, Page, Tone, say

UNKNOWN_POD = "RULE_IGNORED"
"""The core's code for a rule whose pod has no broker."""

REPEATED = {"PARTITIONS_OFFLINE": "OFFLINE_PARTITION", "MIXED_REPLICATION_FACTORS": "MIXED_REPLICATION_FACTORS"}
"""The notes that only repeat a finding, with its code."""


def check_rules(warnings: Iterable[PlacementWarning | Cause | Finding | Note]) -> None:
    """Refuse an answer whose rule counts nowhere: most likely its pod is misspelt."""
    for warning in warnings:
        if warning.code == UNKNOWN_POD:
            raise CommandError(f"{warning.message} (pass --ignore-unknown-pod to allow this)")


def write_warnings(page: Page, answer: object) -> None:
    """Writes the warnings of a placement, or of another result that has some. A terminal shows a few of each code."""
    warnings = _warnings(answer)
    lines = few_per_code(warnings) if page.is_brief else [_line(*it) for it in warnings]
    page.lines([BLANK] if lines else [])
    for line in lines:
        page.paragraph(line, Tone.BAD if line.startswith("error") else Tone.WARNING)


def note_lines(answer: object, notes: Iterable[Note], *, is_brief: bool = False) -> list[str]:
    """Returns the notes that no warning repeats. If `is_brief`, no finding may repeat them either."""
    warnings = _warnings(answer)
    warned = {(code, message) for _, code, message in warnings}
    repeated = {"TOPIC_EXISTS"} if any(code == "CREATION_REJECTED" and "exists" in it for code, it in warned) else set()
    if is_brief:
        found = {code for cause in getattr(answer, "causes", ()) for code in cause.findings}
        repeated |= {note for note, code in REPEATED.items() if code in found}
        # This one is only about Kafka's tool, for which a brief report has no recipe.
        repeated |= {"SOURCE_BROKER_DOWN"} if isinstance(answer, Reassigned) else set()
    shown = [it for it in notes if it.code not in repeated and (it.code, it.message) not in warned]
    return [_line("note", it.code, it.message) for it in shown]


def say_remarks(answer: object, notes: Iterable[Note]) -> None:
    """Writes the warnings and notes to standard error, because standard output is for a program."""
    for line in [*(_line(*it) for it in _warnings(answer)), *note_lines(answer, notes)]:
        say(line)


def _warnings(answer: object) -> Sequence[tuple[str, str, str]]:
    if isinstance(answer, Placement):
        return graded_warnings(answer)
    return [("warning", it.code, it.message) for it in getattr(answer, "warnings", ()) if it.code != UNSHOWN]


def _line(kind: str, code: str, message: str) -> str:
    return f"{kind} {code}: {message}"
