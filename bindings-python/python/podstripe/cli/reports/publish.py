"""The report of `podstripe publish`."""

from __future__ import annotations

from ... import PublishStep
from ..layout.page import BLANK, Tone, open_log, write_bytes


class PublishLog:
    """Writes the change before the question, and the outcome after it."""

    def __init__(self, as_json: bool) -> None:
        self._as_json, self._page = as_json, open_log()

    def write_review(self, step: PublishStep) -> None:
        """Writes what will change."""
        if self._as_json:
            return write_bytes(step.to_json())
        self._page.paragraph(f"plan: {step.message}", Tone.TITLE)
        self._page.lines([BLANK])
        for change in step.changes:
            self._page.paragraph(f"- {change}")
        self._write_findings(step)
        return self._page.lines([BLANK])

    def write_end(self, step: PublishStep) -> None:
        """Writes the outcome."""
        if self._as_json:
            return write_bytes(step.to_json())
        self._page.paragraph(f"{step.status}: {step.message}", Tone.GOOD if step.status == "done" else Tone.BAD)
        return None if step.records else self._write_findings(step)

    def _write_findings(self, step: PublishStep) -> None:
        for finding in step.findings:
            tone = Tone.BAD if finding.severity == "error" else Tone.WARNING
            self._page.paragraph(f"{finding.severity} {finding.code}: {finding.message}", tone)
            if finding.code == "RULE_UNKNOWN" and step.has_unreadable_records:
                self._page.paragraph(f"{finding.code}: pass --ignore-cluster-rule to replace that record", Tone.QUIET)
