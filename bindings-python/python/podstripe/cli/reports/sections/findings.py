"""Findings, the most severe first."""

from __future__ import annotations

import shlex
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Protocol

from ...._answer import unbuilt
from ...layout.grid import Column, counted
from ...layout.listing import ids, write_listing
from ...layout.page import BLANK, Page, Span, Tone, printable

if TYPE_CHECKING:
    from .... import Cause, Diff, Finding, Generated, NotChecked, Reassigned, Remedy

TONES = {"error": Tone.BAD, "warning": Tone.WARNING, "info": Tone.QUIET}


class Judged(Protocol):
    """An answer with a verdict."""

    @property
    def verdict(self) -> str: ...
    @property
    def counts(self) -> Mapping[str, int]: ...
    @property
    def findings(self) -> Sequence[Finding]: ...


def verdict_line(judged: Judged) -> Span:
    """The verdict, and the number of findings of each severity."""
    said = ", ".join(
        f"{count} info" if severity == "info" else counted(severity, count)
        for severity, count in judged.counts.items()
        if count
    )
    tone = next((TONES[name] for name in TONES if judged.counts.get(name)), Tone.GOOD)
    tone = Tone.GOOD if judged.verdict == "fine" else tone
    return Span(f"{judged.verdict}: {said}" if said else judged.verdict, tone)


def write_verdict(page: Page, judged: Judged, not_checked: Sequence[NotChecked]) -> None:
    """Write the verdict, what was not checked, and the findings."""
    page.lines([(verdict_line(judged),)])
    write_not_checked(page, not_checked)
    if any(judged.counts.values()):
        page.lines([BLANK])
        write_findings(page, judged)


def write_not_checked(page: Page, checks: Sequence[NotChecked]) -> None:
    """Write what could not be checked, and what would tell."""
    for check in checks:
        page.paragraph(f"not checked: {check.what} (needs {check.needs})", Tone.QUIET)


def write_findings(page: Page, judged: Judged | Diff | Generated) -> None:
    """Write the causes, with what to do about each, then a row for each finding.

    A cause that only repeats a visible finding has no row of its own. Its advice follows that finding.
    """
    findings, causes = unbuilt(judged, "findings"), getattr(judged, "causes", ())
    places = list(page.window.shown(range(len(findings)), ()))
    shown = [row for place in places for row in findings[place.start : place.stop]]
    messages = {(row.cause, row.message) for row in shown}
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
    write_finding_rows(page, shown if len(places) == 1 else findings, merged)


def write_finding_rows(page: Page, findings: Sequence[Finding], causes: Mapping[str, Cause] | None = None) -> None:
    """Writes a row for each finding. That of one which is also one of the `causes` says what to do."""

    def sentence(row: Finding) -> Span:
        cause = (causes or {}).get(row.cause or "")
        return _cause(cause) if cause and cause.message == row.message else Span(printable(row.message))

    write_listing(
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
    """Return the findings as lines for standard error. Those that repeat per partition or topic share one line."""
    repeated = {cause.code: cause for cause in result.causes if max(cause.partitions, cause.topics) > 1}
    advice = {cause.code: cause.advice for cause in result.causes}
    rows: list[tuple[Finding | Cause, str | None]] = [
        (finding, advice.get(finding.cause) if finding.cause else None)
        for finding in result.findings
        if finding.cause not in repeated
    ]
    rows += [(cause, cause.advice) for cause in repeated.values()]
    warned = {warning.code for warning in getattr(result, "warnings", ())}
    return [f"{row.severity} {row.code}: {_advised(row.message, fix)}" for row, fix in rows if row.code not in warned]


def _advised(message: str, advice: str | None) -> str:
    # A closing "did you mean ...?" already suggests the fix.
    if not advice or advice in message or message.endswith("?"):
        return message
    return f"{message}; {advice}"


def _severity(page: Page, row: Cause | Finding) -> Span:
    tone = TONES[row.severity]
    return Span(f"{page.marks[tone]} {row.severity}", tone)


def _cause(cause: Cause) -> Span:
    """What it is, what to do, and the command that plans it; the command's inputs are those of this one."""
    advice = f"; {cause.advice}" if cause.advice else ""
    remedy = " (not proven to be enough, so audit again)" if cause.remedy_proven is False else ""
    remedy += f":\n{printable(_command(cause.remedy))}" if cause.remedy else ""
    return Span(printable(cause.message + advice) + remedy)


def _command(remedy: Remedy) -> str:
    name = remedy.call.replace("_", "-")
    options = [
        *([f"--broker-list {ids(remedy.broker_ids)}"] if remedy.broker_ids else []),
        *([f"--replication-factor {remedy.replication_factor}"] if remedy.replication_factor else []),
        *(f"--topic {shlex.quote(topic)}" for topic in remedy.topics),
        *(["--internal-topics"] if remedy.internal_topics else []),
        *(["--bytes-only"] if remedy.bytes_only else []),
    ]
    return " ".join(["podstripe", name, "...", *options])
