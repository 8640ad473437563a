"""The notes about a command's input, and the codes that do not affect its exit code."""

from __future__ import annotations

from collections.abc import Iterable
from typing import get_args

from ... import Cause, Finding, Reassigned
from ..errors import CommandError

UNKNOWN_POD = "RULE_IGNORED"
"""The core's code for a rule whose pod has no broker."""

REPEATED = {"PARTITIONS_OFFLINE": "OFFLINE_PARTITION", "MIXED_REPLICATION_FACTORS": "MIXED_REPLICATION_FACTORS"}
"""The notes that only repeat a finding, with its code."""


def check_rules(findings: Iterable[Cause | Finding]) -> None:
    """Refuse an answer whose rule counts nowhere: most likely its pod is misspelt."""
    for finding in findings:
        if finding.code == UNKNOWN_POD:
            raise CommandError(f"{finding.message} (pass --ignore-unknown-pod to allow this)")


def ignored_codes(lists: Iterable[str] | None) -> set[str]:
    """Returns the codes of --ignore, each of whose values may have several."""
    codes = {code.upper() for each in lists or () for code in each.replace(",", " ").split()}
    if codes:
        from ..._results.enums import FindingCode

        if unknown := sorted(codes.difference(get_args(FindingCode))):
            raise CommandError(f"--ignore: no finding has the code {unknown[0]}; --json shows the codes of a result")
    return codes


def note_lines(
    answer: object, notes: Iterable[Finding], shown: Iterable[Cause | Finding], *, is_brief: bool = False
) -> list[str]:
    """Returns the notes that are not among the `shown` findings. If `is_brief`, no finding may repeat them either."""
    found = {(it.code, it.message) for it in shown}
    repeated = {"TOPIC_EXISTS"} if any(code == "CREATION_REJECTED" and "exists" in it for code, it in found) else set()
    repeated |= {code for code, _ in found if code == "SIMILAR_LABELS"}
    if is_brief:
        codes = {code for cause in getattr(answer, "causes", ()) for code in cause.findings}
        repeated |= {note for note, code in REPEATED.items() if code in codes}
        # This one is only about Kafka's tool, for which a brief report has no recipe.
        repeated |= {"SOURCE_BROKER_DOWN"} if isinstance(answer, Reassigned) else set()
        overview = getattr(answer, "overview", None)
        stated = {line.text for line in overview.lines} if overview else set()
        notes = [note for note in notes if note.message not in stated]
    return [
        f"{'note' if it.severity == 'info' else it.severity} {it.code}: {it.message}"
        for it in notes
        if it.code not in repeated and (it.code, it.message) not in found
    ]
