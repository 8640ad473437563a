"""Formats names, counts and sizes for people."""

from __future__ import annotations

from unicodedata import east_asian_width

UNITS = ("kB", "MB", "GB", "TB", "PB", "EB")


def printable(text: str) -> str:
    """Returns the text with control characters escaped. Names come from files, which may contain anything."""
    if text.isprintable():
        return text
    return "".join(letter if letter.isprintable() else letter.encode("unicode_escape").decode() for letter in text)


def width(text: str) -> int:
    """Returns the columns that a text takes in a terminal."""
    return len(text) if text.isascii() else sum(2 if east_asian_width(letter) in "WF" else 1 for letter in text)


def shortened(text: str, limit: int) -> str:
    """Returns printable text of at most `limit` columns."""
    text = printable(text[: limit + 1])
    if width(text) <= limit:
        return text
    while width(text) > limit - 3:
        text = text[:-1]
    return f"{text}..."


def counted(noun: str, count: int) -> str:
    """Returns a count with its noun, such as `1 broker` or `6 brokers`."""
    return f"{count} {noun}" if count == 1 else f"{count} {noun}s"


def size_text(size: float) -> str:
    """Returns a size with a decimal unit, such as `2.1 TB`."""
    if abs(size) < 1000:
        return f"{size:.0f} B"
    power = next((power for power in range(1, len(UNITS)) if abs(size) < 1000 ** (power + 1)), len(UNITS))
    return f"{size / 1000**power:.1f} {UNITS[power - 1]}"
