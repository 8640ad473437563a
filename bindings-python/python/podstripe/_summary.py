"""The text that `print` shows for a result."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Iterable

MAX_LINES_PER_CODE = 3


def result_text(result: Any) -> str:
    """Returns the overview of a result, or else its short representation with its errors and warnings."""
    # An old pickle has no overview.
    if (overview := getattr(result, "overview", None)) is not None:
        text: str = overview.text
        return text
    findings = [it for it in getattr(result, "findings", ()) if it.severity != "info"]
    return "\n".join([repr(result), *few_per_code((it.severity, it.code, it.message) for it in findings)])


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
