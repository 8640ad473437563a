"""Formats durations."""

from __future__ import annotations


def timed(seconds: int) -> str:
    """Returns two units, rounded down because the time is a lower bound: `2 h 3 min`."""
    if seconds < 60:
        return f"{seconds} s"
    units = (("d", 86400), ("h", 3600), ("min", 60), ("s", 1))
    at = next(at for at, (_, length) in enumerate(units) if seconds >= length)
    (large, length), (small, part) = units[at], units[at + 1]
    count, rest = divmod(seconds, length)
    return f"{count} {large} {rest // part} {small}" if rest // part else f"{count} {large}"
