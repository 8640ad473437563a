"""Inputs of a command from a running cluster, or from a snapshot of one. Files that are given override it."""

from __future__ import annotations

from collections.abc import Collection
from pathlib import Path

from ..errors import CommandError, only_one_of
from .files import SNAPSHOT, name_of, read_text

CLUSTER_OPTIONS = ("bootstrap_server", "command_config", "timeout", "snapshot")

PARTS = {
    "brokers": ("brokers",),
    "current": ("topics",),
    "log_dirs": ("log_dirs",),
    "groups": ("groups",),
    "file": ("brokers", "topics"),
}
"""The parts of a cluster that can stand for an option's file."""


def cluster_text(
    parts: Collection[str],
    bootstrap_server: str | None,
    command_config: Path | None,
    timeout: int | None,
    snapshot: Path | None,
) -> str | None:
    """The snapshot that the options name, with at least these parts; `None` if they name none."""
    only_one_of({"--bootstrap-server": bootstrap_server is not None, "--snapshot": snapshot is not None})
    if bootstrap_server is not None:
        from .live import read_live

        return read_live(bootstrap_server, command_config, timeout, parts)
    for option, value in {"--command-config": command_config, "--timeout": timeout}.items():
        if value is not None:
            raise CommandError(f"{option} needs --bootstrap-server")
    if snapshot is None:
        return None
    text = read_text("--snapshot", snapshot)
    if not SNAPSHOT.search(text):
        raise CommandError(f"--snapshot {name_of(snapshot)}: expected a file written by podstripe snapshot")
    return text
