"""`podstripe snapshot`."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from ... import _native, parse
from ..._answer import unbuilt
from ...kafka import PARTS
from ..errors import CommandError
from ..framework.cluster import Source
from ..framework.command import OutputFile, Result, command
from ..framework.options import option
from ..framework.run import Run


@command(OutputFile)
def snapshot(
    run: Run,
    source: Source,
    redact: Annotated[bool, option("--redact", "Replace the names of topics, groups and log directories.")] = False,
) -> Result:
    """Save a live cluster's state to a file.

    Saves brokers, topics and their configs, ongoing reassignments, replica sizes, disk capacities, throttles, the
    quorum and consumer groups. Pass the file to other commands with --snapshot. Does not modify the cluster.

    \b
    Examples:
      podstripe snapshot --bootstrap-server localhost:9092 -o cluster.json
      podstripe audit --snapshot cluster.json --pods pods.json
      podstripe snapshot --snapshot cluster.json --redact -o redacted.json
    """
    text = source.read(run, PARTS)
    if text is None:
        raise run.missing("option --bootstrap-server or --snapshot")
    remarks = [] if source.snapshot else _gaps(text)
    if isinstance(text, str) and not (redact or source.snapshot):
        return Result(text=text, remarks=remarks)
    # The core reads the whole document, so a damaged file is rejected instead of copied.
    run.names["snapshot"] = source.name
    return Result(text=_native.call("snapshot", {"snapshot": text, "redact": redact}), remarks=remarks)


def _gaps(snapshot: str | Path) -> list[str]:
    """Returns what could not be read. Fails if permissions hid every topic, so that no useful file is replaced."""
    document = parse(snapshot)
    if not unbuilt(document, "topics") and any(note.code == "PARTIAL_VIEW" for note in document.notes):
        raise CommandError("; ".join(note.message for note in document.notes if note.code == "PARTIAL_VIEW"))
    return [f"note {note.code}: {note.message}" for note in document.notes if note.code == "NOT_READ"]
