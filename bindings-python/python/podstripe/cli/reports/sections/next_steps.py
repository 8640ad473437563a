"""How to execute a plan with `podstripe apply`, or with Kafka's own tool."""

from __future__ import annotations

import shlex
from collections.abc import Sequence

from .... import Note
from ...layout.grid import GAP
from ...layout.page import Page, Span, Tone, printable
from ...layout.summary import write_title


def write_steps(
    page: Page,
    plan: str,
    rollback: str,
    throttle: int | None,
    notes: Sequence[Note],
    *,
    server: str | None,
    save: Sequence[str] = (),
    then: Sequence[str] = (),
) -> None:
    """Write how to execute a plan that is in a file, and how to undo it.

    `save` tells how to get the files, `then` what follows. `server` is the cluster's address, if one was given.
    """
    connect = f"--bootstrap-server {shlex.quote(server or 'b:9092')}"
    apply = [f"podstripe apply {_argument(plan)} {connect}"]
    if throttle is not None:
        apply = [f"{apply[0]} \\", f"    --throttle {throttle}"]
    if any(note.code == "SOURCE_BROKER_DOWN" for note in notes):
        throttle = None
    steps = {
        "save": save,
        "apply": [*apply, "or, with Kafka's tool:"],
        "execute": _command(connect, "--execute", plan, throttle),
        "verify": _command(connect, "--verify", plan),
        "cancel": _command(connect, "--cancel", plan),
        "undo": _command(connect, "--execute", rollback, throttle),
        "then": then,
    }
    write_title(page, "next steps", "cancel a plan that is still running before you undo it")
    for label, lines in steps.items():
        for at, line in enumerate(lines):
            page.lines([(GAP, Span(f"{'' if at else label:7}", Tone.TITLE), GAP, Span(printable(line)))])


def _command(connect: str, action: str, file: str, throttle: int | None = None) -> list[str]:
    """A call of Kafka's tool, on short lines that can be copied."""
    return [
        f"kafka-reassign-partitions.sh {connect} {action} \\",
        *([] if throttle is None else [f"    --throttle {throttle} \\"]),
        f"    --reassignment-json-file {_argument(file)}",
    ]


def _argument(file: str) -> str:
    return shlex.quote(f"./{file}" if file.startswith("-") else file)
