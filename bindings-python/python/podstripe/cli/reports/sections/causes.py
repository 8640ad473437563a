"""Findings for a terminal: each cause once, with a few examples and its remedy."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from ...io.settings import is_typed
from ...layout.page import Page, Span, Tone
from ...layout.summary import command_lines, hanging_lines
from .next_steps import remedy_command

if TYPE_CHECKING:
    from collections.abc import Sequence

    from .... import Cause, Finding
    from ...layout.listing import Rows

TONES = {"error": Tone.BAD, "warning": Tone.WARNING, "info": Tone.QUIET}
MAX_EXAMPLES = 3
LINES_BELOW = 12
"""A long command, such as one with very many topics, must leave this much of the screen. Otherwise it needs --all."""
INDENT = len("! warning  ")
CHUNK = 1000


@dataclass
class Group:
    """The findings of one cause. Those without a cause are grouped by their code."""

    cause: Cause | None
    examples: list[Finding] = field(default_factory=list)
    count: int = 0


def write_causes(page: Page, findings: Rows[Finding], causes: Sequence[Cause]) -> None:
    """Writes the groups of findings, the most severe first."""
    cause_of: dict[str, Cause] = {cause.code: cause for cause in causes}
    groups: dict[tuple[str | None, str], Group] = {}
    # A large result builds only the rows that are read, so no more than a chunk is in memory.
    for start in range(0, len(findings), CHUNK):
        for finding in findings[start : start + CHUNK]:
            key = (finding.cause, finding.cause or finding.code)
            group = groups.get(key) or groups.setdefault(key, Group(cause_of.get(finding.cause or "")))
            group.count += 1
            if len(group.examples) < MAX_EXAMPLES:
                group.examples.append(finding)
    has_warnings = any(group.examples[0].severity != "info" for group in groups.values())
    plans = 0
    for group in groups.values():
        severity = group.examples[0].severity
        mark = Span(f"{page.marks[TONES[severity]]} {severity}".ljust(INDENT), TONES[severity])
        message, details = _describe(page, group, MAX_EXAMPLES if len(groups) <= 2 else 1)
        page.lines(hanging_lines(page, mark, message))
        # An info can wait until the errors and warnings are resolved.
        if severity != "info" or not has_warnings:
            _write_details(page, details, group.cause)
            plans += bool(group.cause and group.cause.remedy)
    if plans > 1:
        page.paragraph("take one plan at a time: apply it, and make the next one from the changed cluster")


def advice_text(cause: Cause) -> str:
    """Returns what to do about a cause. It ends with a colon if a command follows."""
    if cause.remedy is None:
        return cause.advice or ""
    if cause.remedy.call == "elect":
        return f"{cause.advice}, by passing the file from this command to kafka-leader-election.sh:"
    if cause.remedy_proven is False:
        again = "a new snapshot" if is_typed("--snapshot") else "the changed cluster"
        return f"{cause.advice}. Make this plan, apply it, and audit {again}:"
    return f"{cause.advice}, using this plan:"


def _describe(page: Page, group: Group, most: int) -> tuple[str, list[str]]:
    """Returns the message of a group, and the sentences below it. Up to `most` findings are shown in full."""
    cause, first = group.cause, group.examples[0]
    is_summarized = cause is not None and not cause.message.startswith(first.message)
    message = cause.message if cause else first.message
    details = [it.message for it in group.examples[0 if is_summarized else 1 : most]]
    names = [_name(it) for it in group.examples if it.topic is not None and it.code == first.code]
    summary, separator, obstacle = message.partition("; ")
    if cause and is_summarized and (cause.advice or obstacle) and names:
        # The summary and the advice leave only the names to add, which are those of the worst findings.
        examples = f"such as {', '.join(dict.fromkeys(names))}" if group.count > 1 else names[0]
        message = f"{summary} ({examples}){separator}{obstacle}"
        details = []
    elif (hidden := group.count - min(most, group.count)) > 0:
        details.append(f"and {hidden} more{page.hint('them')}")
    if cause and cause.advice and cause.advice not in message and not message.endswith("?"):
        details.append(f"to fix it, {advice_text(cause)}")
    return f"{message} [{cause.code if cause else first.code}]", details


def _write_details(page: Page, details: Sequence[str], cause: Cause | None) -> None:
    margin = Span(" " * INDENT)
    for detail in details:
        page.lines(hanging_lines(page, margin, detail))
    if cause and cause.remedy:
        command = command_lines(page, remedy_command(cause.remedy), INDENT)
        fits = len(command) <= max(page.room - LINES_BELOW, 3)
        page.lines(command if fits else hanging_lines(page, margin, "(the command is long; audit --all shows it)"))


def _name(finding: Finding) -> str:
    return f"{finding.topic}" if finding.partition is None else f"{finding.topic}-{finding.partition}"
