"""Warnings about a placement and notes about the input. The sentences come from the core."""

from __future__ import annotations

from collections.abc import Iterable

from ... import Cause, Finding, Note, PlacementWarning
from ..errors import CommandError
from ..layout.page import Page, Tone, say

UNKNOWN_POD = "RULE_IGNORED"
"""The core's code for a rule whose pod has no broker."""


def check_rules(warnings: Iterable[PlacementWarning | Cause | Finding | Note]) -> None:
    """Refuse an answer whose rule counts nowhere: most likely its pod is misspelt."""
    for warning in warnings:
        if warning.code == UNKNOWN_POD:
            raise CommandError(f"{warning.message} (pass --ignore-unknown-pod to allow this)")


def write_remarks(page: Page, warnings: Iterable[PlacementWarning], notes: Iterable[Note]) -> None:
    """Write them at the end of a report."""
    for warning in warnings:
        page.paragraph(f"warning {warning.code}: {warning.message}", Tone.WARNING)
    for note in notes:
        page.paragraph(f"note {note.code}: {note.message}", Tone.QUIET)


def say_remarks(warnings: Iterable[PlacementWarning], notes: Iterable[Note]) -> None:
    """Write them to standard error, because standard output is for a program."""
    for warning in warnings:
        say(f"warning {warning.code}: {warning.message}")
    for note in notes:
        say(f"note {note.code}: {note.message}")
