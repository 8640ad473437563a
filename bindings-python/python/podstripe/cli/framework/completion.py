"""What a shell completes beside files: topics of `--current`, and brokers of `--brokers`."""

from __future__ import annotations

import json
from collections.abc import Callable
from functools import partial
from pathlib import Path

import typer

from .options import numbers, option


def topics(context: typer.Context, incomplete: str) -> list[str]:
    """The topics that begin like this."""
    from ... import convert

    return _found(
        context,
        incomplete,
        "current",
        lambda text: [row["topic"] for row in json.loads(convert(text, "topics-to-move"))["topics"]],
    )


def brokers(context: typer.Context, incomplete: str) -> list[str]:
    """A comma-separated list of brokers, with one more."""
    from ... import read_brokers

    before, comma, _ = incomplete.rpartition(",")
    return _found(
        context,
        incomplete,
        "brokers",
        lambda text: [f"{before}{comma}{broker.id}" for broker in read_brokers(text).brokers],
    )


def _found(context: typer.Context, incomplete: str, parameter: str, names: Callable[[str], list[str]]) -> list[str]:
    """Names from the file that an option gives; none if it cannot be read, since nobody asked to see an error."""
    path = context.params.get(parameter) or context.params.get("snapshot")
    if not isinstance(path, Path) or not path.is_file():
        return []
    from ..errors import CommandError
    from ..io.files import read_text

    try:
        return [name for name in names(read_text("", path)) if name.startswith(incomplete)]
    except (CommandError, ValueError):
        return []


topic_names = partial(option, metavar="TOPIC", autocompletion=topics)
broker_ids = partial(numbers, metavar="IDS", autocompletion=brokers)
