"""Warnings about a placement and notes about the input. The sentences come from the core."""

from __future__ import annotations

from collections.abc import Iterable

from ... import Cause, Finding, Note, PlacementWarning
from ..errors import CommandError
from ..layout.page import Page, Tone, say

UNKNOWN_POD = "RULE_IGNORED"
"""The core's code for a rule whose pod has no broker."""

UNSHOWN = "NO_ISOLATED_PARTITION"
"""Most topics are shorter than the canary interval, which needs no action. The JSON result keeps this warning."""


def check_rules(warnings: Iterable[PlacementWarning | Cause | Finding | Note]) -> None:
    """Refuse an answer whose rule counts nowhere: most likely its pod is misspelt."""
    for warning in warnings:
        if warning.code == UNKNOWN_POD:
            raise CommandError(f"{warning.message} (pass --ignore-unknown-pod to allow this)")


def write_remarks(page: Page, warnings: Iterable[PlacementWarning], notes: Iterable[Note]) -> None:
    """Write them at the end of a report."""
    for kind, line in _remarks(warnings, notes):
        page.paragraph(f"{kind} {line}", Tone.WARNING if kind == "warning" else Tone.QUIET)


def say_remarks(warnings: Iterable[PlacementWarning], notes: Iterable[Note]) -> None:
    """Write them to standard error, because standard output is for a program."""
    for kind, line in _remarks(warnings, notes):
        say(f"{kind} {line}")


def _remarks(warnings: Iterable[PlacementWarning], notes: Iterable[Note]) -> list[tuple[str, str]]:
    """Returns the kind and text of each. A note that is also a warning is listed once."""
    warnings = [it for it in warnings if it.code != UNSHOWN]
    if any(it.code == "CREATION_REJECTED" and "exists" in it.message for it in warnings):
        notes = [it for it in notes if it.code != "TOPIC_EXISTS"]
    warned, noted = ([f"{it.code}: {it.message}" for it in remarks] for remarks in (warnings, notes))
    return [("warning", line) for line in warned] + [("note", line) for line in noted if line not in warned]
