"""Declares options, and parses their values.

An option is an annotation: `Annotated[int | None, number("--seed", "Seed for placement.")]`. Its default is `None`,
because the core has the defaults. An option whose type is a list can be repeated; repeating another one is an error.
"""

from __future__ import annotations

import re
from functools import partial
from typing import Any

import typer

from ..._files import encodable
from ..._native import parse_size
from ..io.settings import SETTINGS, variable

HEADINGS = ("Input files", "Live cluster", "Probe", "Placement rules", "Topic filters", "Limits", "Output")
"""The headings of `--help`, in order. A file under `OUTPUT` is written, and any other file is read."""
INPUTS, LIVE, PROBE, RULES, FILTERS, LIMITS, OUTPUT = HEADINGS


def integer(text: str) -> int:
    """A decimal integer: no 1.0, no 1_000, no spaces."""
    if re.fullmatch(r"[+-]?[0-9]{1,30}", text) is None:
        raise typer.BadParameter(f"expected an integer, got {text[:60]!r}")
    return int(text)


def percent(text: str) -> int:
    """A whole percentage: 10 or 10%."""
    if re.fullmatch(r"[0-9]{1,30}%?", text) is None:
        raise typer.BadParameter(f"expected a whole percentage, such as 10 or 10%, got {text[:60]!r}")
    return int(text.removesuffix("%"))


def integers(text: str) -> list[int]:
    """Comma-separated decimal integers: 3,6."""
    return [integer(part) for part in text.split(",")]


def bytes_of(text: str) -> int:
    """A number of bytes, or of bytes per second: 50000000, 50MB, 1.5GiB, 50MB/s."""
    if (size := parse_size(encodable(text))) is None:
        raise typer.BadParameter(f"expected whole bytes, such as 50000000, 50MB or 1.5GiB, got {text[:60]!r}")
    return size


def duration(text: str) -> int:
    """A number of seconds: 90, 90s, 10m, 2h or 1h30m."""
    match = re.fullmatch(r"(?:([0-9]{1,5})h)?(?:([0-9]{1,7})m(?:in)?)?(?:([0-9]{1,9})s)?|([0-9]{1,9})", text)
    if not text or match is None:
        raise typer.BadParameter(f"expected a duration, such as 90s, 10m or 1h30m, got {text[:60]!r}")
    return sum(int(count or 0) * unit for count, unit in zip(match.groups(), (3600, 60, 1, 1), strict=True))


def rule_of(text: str) -> dict[str, Any]:
    """An isolation rule: canary=0-99, canary=3,5,9 or canary=0-9,42."""
    pod, _, partitions = text.rpartition("=")
    parts = [re.fullmatch(r"([0-9]{1,10})(?:-([0-9]{1,10}))?", part) for part in partitions.split(",")]
    found = [(int(part[1]), int(part[2] or part[1]) + 1) for part in parts if part]
    if not pod or len(found) < len(parts):
        raise typer.BadParameter(f"expected POD=PARTITIONS, such as canary=0-99 or canary=3,5, got {text[:60]!r}")
    return {"pod": pod, "ranges": found}


def option(flag: str, help: str, heading: str | None = None, *, short: str = "", **settings: Any) -> Any:
    """Declares an option. `settings` are those of `typer.Option`."""
    if (name := flag.removeprefix("--").partition("/")[0]) in SETTINGS:
        settings |= {"envvar": variable(name), "show_envvar": False, "show_default": False}
    return typer.Option(flag, *filter(None, [short]), help=help, rich_help_panel=heading, **settings)


def argument(help: str, **settings: Any) -> Any:
    """Declares a positional argument."""
    return typer.Argument(help=help, show_default=False, **settings)


def _concatenated(lists: Any) -> Any:
    return [item for items in lists or () for item in items]


file = partial(option, metavar="FILE")
number = partial(option, metavar="N", parser=integer)
numbers = partial(option, metavar="N,N", parser=integers, callback=_concatenated)
percentage = partial(option, metavar="PERCENT", parser=percent)
rate = partial(option, metavar="BYTES_PER_SECOND", parser=bytes_of)
seconds = partial(option, metavar="DURATION", parser=duration)
