"""The progress line of a terminal while a call runs."""

from __future__ import annotations

import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TextIO

from .page import printable

PATIENCE = 0.7
"""Seconds before the line appears. Most calls take less."""

TICK = 0.5


@contextmanager
def working(what: str) -> Iterator[Callable[[str], None]]:
    """Show on a terminal's standard error what is being done, if it takes longer than a moment.

    Gives a function to call with what is being done next."""
    out = sys.stderr
    if out is None or not out.isatty():
        yield lambda _: None
        return
    done, now = threading.Event(), [what]
    teller = threading.Thread(target=_tell, args=(out, now, done), daemon=True)
    teller.start()
    try:
        yield now.append
    finally:
        done.set()
        teller.join()


def _tell(out: TextIO, now: list[str], done: threading.Event) -> None:
    """Write a line with the last of `now`, overwritten and cleared at the end by carriage returns alone."""
    start = time.monotonic()
    wait, line = PATIENCE, ""
    while not done.wait(wait):
        before = len(line)
        line = f"podstripe: {printable(now[-1])[:60]} ({time.monotonic() - start:.0f} s)"
        out.write(f"\r{line:{before}}")
        out.flush()
        wait = TICK
    if line:
        out.write("\r" + " " * len(line) + "\r")
        out.flush()
