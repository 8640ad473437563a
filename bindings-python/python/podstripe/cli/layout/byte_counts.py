"""Formats sizes: rounded on a terminal, and exact in a pipe or file, where programs read them."""

from __future__ import annotations

from rich.filesize import decimal

from .page import Page


def size_text(page: Page, size: int) -> str:
    """Returns a size with its unit, for a sentence."""
    return f"{size} bytes" if page.plain else decimal(size)


def size_cell(page: Page, size: int) -> str:
    """Returns a size for a table cell."""
    return str(size) if page.plain else decimal(size)


def size_heading(page: Page) -> str:
    """Returns the heading of a column of sizes."""
    return "bytes" if page.plain else "size"
