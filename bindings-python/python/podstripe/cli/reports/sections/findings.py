"""Findings, the most severe first."""

from __future__ import annotations

import shlex
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Protocol

from ...._answer import unbuilt
from ...layout.grid import Column
from ...layout.listing import write_listing
from ...layout.page import BLANK, Page, Span, Tone, printable
from .causes import TONES, advice_text, write_causes
from .next_steps import remedy_command

if TYPE_CHECKING:
    from .... import Cause, Finding, Generated, NotChecked, Reassigned


class Judged(Protocol):
    """An answer with a verdict."""

    @property
    def verdict(self) -> str: ...
    @property
    def counts(self) -> Mapping[str, int]: ...
    @property
    def findings(self) -> Sequence[Finding]: ...


def write_problems(page: Page, judged: Judged, not_checked: Sequence[NotChecked]) -> None:
    """Writes the findings and the skipped checks as a paragraph, if there are any."""
    if any(judged.counts.values()) or not_checked:
        page.lines([BLANK])
    if any(judged.counts.values()):
        write_findings(page, judged)
    write_not_checked(page, not_checked)


def write_not_checked(page: Page, checks: Sequence[NotChecked]) -> None:
    """Write what could not be checked, and what would tell."""
    for check in checks:
        page.paragraph(f"not checked: {check.what} (needs {check.needs})", Tone.QUIET)


def write_findings(page: Page, judged: Judged | Generated) -> None:
    """Writes the causes, with what to do about each. Unless the page is brief, a row for each finding follows.

    A cause that only repeats a finding has no row of its own. Its advice follows that finding.
    """
    causes = getattr(judged, "causes", ())
    if page.is_brief:
        return write_causes(page, unbuilt(judged, "findings"), causes)
    messages = {(row.cause, row.message) for row in judged.findings}
    merged = {it.code: it for it in causes if (it.code, it.message) in messages}
    if summaries := [it for it in causes if it.code not in merged]:
        write_listing(
            page,
            summaries,
            lambda rows: [Column("severity", [_severity(page, row) for row in rows])],
            noun="cause",
            sentence=_cause,
            about="cause",
        )
        page.lines([BLANK])
    return write_finding_rows(page, judged.findings, merged)


def write_finding_rows(page: Page, findings: Sequence[Finding], causes: Mapping[str, Cause] | None = None) -> None:
    """Writes a row for each finding. That of one which is also one of the `causes` says what to do."""
    if page.is_brief or not findings:
        return write_causes(page, findings, ())

    def sentence(row: Finding) -> Span:
        cause = (causes or {}).get(row.cause or "")
        return _cause(cause) if cause and cause.message == row.message else Span(printable(row.message))

    return write_listing(
        page,
        findings,
        lambda rows: [
            Column("severity", [_severity(page, row) for row in rows]),
            Column("code", [Span(row.code, TONES[row.severity]) for row in rows]),
        ],
        noun="finding",
        sentence=sentence,
        about="finding",
    )


def finding_lines(result: Generated | Reassigned) -> list[str]:
    """Return the findings as lines for standard error. Those that repeat per partition or topic share one line.

    That a topic has no canary partition is left out, because most topics are shorter than the canary interval."""
    repeated = {cause.code: cause for cause in result.causes if max(cause.partitions, cause.topics) > 1}
    advice = {cause.code: cause.advice for cause in result.causes}
    rows: list[tuple[Finding | Cause, str | None]] = [
        (finding, advice.get(finding.cause) if finding.cause else None)
        for finding in result.findings
        if finding.cause not in repeated and finding.code != "NO_ISOLATED_PARTITION"
    ]
    rows += [(cause, cause.advice) for cause in repeated.values()]
    return [f"{row.severity} {row.code}: {_advised(row.message, fix)}" for row, fix in rows]


def _advised(message: str, advice: str | None) -> str:
    # A closing "did you mean ...?" already suggests the fix.
    if not advice or advice in message or message.endswith("?"):
        return message
    return f"{message}; {advice}"


def _severity(page: Page, row: Cause | Finding) -> Span:
    tone = TONES[row.severity]
    return Span(f"{page.marks[tone]} {row.severity}", tone)


def _cause(cause: Cause) -> Span:
    """Returns what it is, what to do, and the command that plans that."""
    advice = f"; {advice_text(cause)}" if cause.advice else ""
    command = f"\n{printable(shlex.join(remedy_command(cause.remedy)))}" if cause.remedy else ""
    return Span(printable(cause.message + advice) + command)
