"""Reads the file of `--command-config`."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ...kafka._connection.options import client_options
from ...kafka._connection.properties import MAX_BYTES, ConfigError
from ..errors import CommandError
from ..layout.page import say
from .files import name_of, read_bytes


def client_config(path: Path, flag: str = "--command-config") -> dict[str, Any]:
    """Returns the options for kafka-python, and reports ignored settings on standard error."""
    try:
        options, note = client_options(read_bytes(flag, path, MAX_BYTES))
    except ConfigError as error:
        raise CommandError(f"{flag} {name_of(path)}: {error}") from None
    if note is not None:
        say(f"note: {flag} {name_of(path)}: {note}")
    return options
