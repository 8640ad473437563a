"""The text that `print` shows for a result."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Iterable

    from . import Placement, PlacementWarning

MAX_LINES_PER_CODE = 3
UNSHOWN = "NO_ISOLATED_PARTITION"
"""Most topics are shorter than the canary interval, which needs no action. The result keeps this warning."""
MAY_BE_ERRORS = ("CREATION_REJECTED", "DISK_FULL", "ISOLATION_BROKEN", "PROTECTED_TOPIC")
"""The warnings of a placement that can stand for a finding that is an error."""


def result_text(result: Any) -> str:
    """Returns the overview of a result, or else its short representation with its errors and warnings."""
    # An old pickle has no overview.
    if (overview := getattr(result, "overview", None)) is not None:
        text: str = overview.text
        return text
    findings = [it for it in getattr(result, "findings", ()) if it.severity != "info"]
    return "\n".join([repr(result), *few_per_code((it.severity, it.code, it.message) for it in findings)])


def graded_warnings(placed: Placement) -> list[tuple[str, str, str]]:
    """Returns the severity, code and message of each warning that needs to be shown, errors first."""
    warnings = [it for it in placed.warnings if it.code != UNSHOWN]
    # The findings of a very large placement take time, so they are read only if they matter.
    findings = placed.findings if any(it.code in MAY_BE_ERRORS for it in warnings) else ()
    errors = [it.message for it in findings if it.severity == "error"]

    def severity(warning: PlacementWarning) -> str:
        return "error" if any(warning.message.startswith(message) for message in errors) else "warning"

    return sorted(((severity(it), it.code, it.message) for it in warnings), key=lambda it: it[0] != "error")


def few_per_code(problems: Iterable[tuple[str, str, str]]) -> list[str]:
    """Returns lines for the first problems of each code, given their severity, code and message."""
    groups: dict[tuple[str, str], list[str]] = {}
    for severity, code, message in problems:
        groups.setdefault((severity, code), []).append(message)
    lines = []
    for (severity, code), messages in groups.items():
        lines += [f"{severity} {code}: {message}" for message in messages[:MAX_LINES_PER_CODE]]
        if len(messages) > MAX_LINES_PER_CODE:
            lines[-1] += f" (and {len(messages) - MAX_LINES_PER_CODE} more)"
    return lines
