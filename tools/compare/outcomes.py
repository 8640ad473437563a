"""Decides whether a job ends worse with one build than with another."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import Any

FINE, FINDINGS, FAILED = 0, 1, 2
"""The command's exit codes. A library call gets the code of its verdict, or `FAILED` if it raises an error."""

DISK_POINTS = 10
"""The percentage points by which a plan may leave the fullest disk fuller. Planners may choose another plan."""


@dataclass(frozen=True)
class Outcome:
    """The parts of a result that a script relies on."""

    code: int
    starts_with_fine: bool = False
    fields: frozenset[str] = frozenset()
    problems: frozenset[str] = frozenset()
    """The codes of the errors and warnings."""
    records: frozenset[str] = frozenset()
    """The changes to the rule topic."""
    fullest_disk: float | None = None
    """In percent, after the plan."""
    error: str = ""

    @classmethod
    def of(cls, reply: dict[str, Any]) -> Outcome:
        """Reads the reply of a worker."""
        output, error = reply.get("output", ""), reply.get("error", "").strip().rpartition("\n")[2]
        if not output.startswith("{"):
            return cls(reply.get("code", FAILED), starts_with_fine=output.startswith("fine"), error=error)
        result = json.loads(output)
        # A step of `apply` has a status, and goes on despite warnings.
        has_passed = result["status"] != "rejected" if "status" in result else result.get("verdict", "fine") == "fine"
        disks = [it for it in result.get("disks") or () if it.get("percentAfter")]
        # A percentage may be given as `<0.1`.
        percents = [float(it["percentAfter"].lstrip("<>")) for it in disks]
        return cls(
            reply.get("code", FINE if has_passed else FINDINGS),
            # A step has this field only if it changes the rule topic.
            fields=frozenset(fields_of(result)) - {"records"},
            problems=frozenset(it["code"] for it in result.get("findings") or () if it["severity"] != "info"),
            records=frozenset(
                f"{'sets' if it.get('value') else 'deletes'} {it['key']}" for it in result.get("records") or ()
            ),
            fullest_disk=max(percents, default=None),
        )


def fields_of(result: dict[str, Any], prefix: str = "") -> Iterator[str]:
    """Yields the paths of the fields. Lists and maps by id are left out, because their items differ between plans."""
    for name, value in result.items():
        if name[:1].islower():
            yield prefix + name
            if isinstance(value, dict):
                yield from fields_of(value, f"{prefix}{name}.")


def regressions(old: Outcome, new: Outcome) -> Iterator[str]:
    """Yields each way in which a job ends worse."""
    if new.code > old.code:
        causes = " ".join(sorted(new.problems - old.problems) or sorted(new.problems)) or new.error
        yield f"ends with {new.code} instead of {old.code} ({causes})"
    if new.code > old.code or old.code >= FAILED:
        return
    if old.starts_with_fine and not new.starts_with_fine:
        yield "no longer starts with fine"
    for field in sorted(old.fields - new.fields):
        yield f"lost the field {field}"
    for record in sorted(old.records - new.records):
        yield f"no longer {record}"
    if old.fullest_disk and new.fullest_disk and new.fullest_disk > old.fullest_disk + DISK_POINTS:
        yield f"fills a disk to {new.fullest_disk}% instead of {old.fullest_disk}%"


def accepted_patterns(text: str) -> list[str]:
    """Returns the lines of the file of accepted differences. Each paragraph must begin with its reason."""
    patterns = []
    for paragraph in filter(str.strip, text.split("\n\n")):
        lines = paragraph.strip().splitlines()
        if not lines[0].startswith("# "):
            raise ValueError(f"this accepted difference has no reason above it: {lines[0]}")
        patterns += [line for line in lines if not line.startswith("#")]
    return patterns


def is_accepted(difference: str, patterns: list[str]) -> bool:
    """Returns whether a difference matches a pattern, in which `*` stands for any text."""
    return any(fnmatchcase(difference, pattern.replace("[", "[[]")) for pattern in patterns)
