"""`podstripe snapshot`."""

from __future__ import annotations

from typing import Annotated

import typer

from ... import _native, parse
from ..._answer import unbuilt
from ...kafka import PARTS
from ..errors import CommandError, naming
from ..framework.command import Result, command
from ..framework.request import Given
from ..io.cluster import CLUSTER_OPTIONS, cluster_text

Redact = Annotated[bool, typer.Option("--redact", help="Replace the names of topics, groups and log directories.")]


@command(takes=CLUSTER_OPTIONS, ending=())
def snapshot(given: Given, *, redact: Redact = False) -> Result:
    """Save a live cluster's state to a file.

    Saves brokers, topics and their configs, ongoing reassignments, replica sizes and consumer groups. Pass the file to
    other commands with --snapshot. Does not modify the cluster.

    \b
    Examples:
      podstripe snapshot --bootstrap-server localhost:9092 -o cluster.json
      podstripe audit --snapshot cluster.json --pods pods.json
      podstripe snapshot --snapshot cluster.json --redact -o redacted.json
    """
    text = cluster_text(PARTS, **{name: given.request.get(name) for name in CLUSTER_OPTIONS})
    if text is None:
        raise CommandError("Missing option --bootstrap-server or --snapshot; see podstripe snapshot --help")
    remarks = _gaps(text) if "bootstrap_server" in given.request else []
    if redact or "snapshot" in given.request:
        # The core reads the whole document, so a damaged file is rejected instead of copied.
        with naming({"snapshot": str(given.request.get("snapshot", "snapshot"))}):
            text = _native.call("snapshot", {"snapshot": str(text), "redact": redact})
    return Result(text=text, remarks=remarks)


def _gaps(snapshot: str) -> list[str]:
    """Returns what could not be read. Fails if permissions hid every topic, so that no useful file is replaced."""
    document = parse(snapshot)
    if not unbuilt(document, "topics") and any(note.code == "PARTIAL_VIEW" for note in document.notes):
        raise CommandError("; ".join(note.message for note in document.notes if note.code == "PARTIAL_VIEW"))
    return [f"note {note.code}: {note.message}" for note in document.notes if note.code == "NOT_READ"]
