"""`podstripe batches`."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Annotated, Literal

import typer

from ... import Batches, batches as part
from ..._atomic import replacing
from ..errors import CommandError
from ..framework.command import Result, command
from ..framework.options import CANARY, TOPICS, integer
from ..framework.request import Given

MaxPartitions = Annotated[
    int | None,
    typer.Option(
        "--max-partitions",
        metavar="N",
        parser=integer,
        help="Maximum partitions per batch. [default: no limit]",
        rich_help_panel="Limits",
    ),
]
Isolated = Annotated[
    Literal["first", "last"] | None,
    typer.Option("--isolated", help="Move canary partitions before or after all other partitions."),
]
OutputDir = Annotated[
    Path | None,
    typer.Option(
        "--output-dir",
        "-o",
        metavar="DIR",
        help="Write each batch (batch-001.json, ...) and its rollback plan to this directory.",
        rich_help_panel="Output",
    ),
]


@command(
    needs=("plan", "current"),
    takes=(
        *("brokers", "racks", "pods", "half", *TOPICS, *CANARY),
        *("max_moves_per_broker", "max_bytes", "log_dirs", "throttle", "kafka_version", "max_disk_percent"),
    ),
    cluster=("current", "brokers", "log_dirs"),
)
def batches(
    given: Given, *, max_partitions: MaxPartitions = None, isolated: Isolated = None, output_dir: OutputDir = None
) -> Result:
    """Split a plan into batches.

    Batches are meant to be executed in order, and the limits apply to each batch. With --brokers, also validates the
    whole plan. Endangered and large partitions go first, and disk space is freed before it is filled. Use - as a FILE
    to read standard input.

    \b
    Examples:
      podstripe batches plan.json --current describe.txt \\
          --max-moves-per-broker 5 -o batches
      podstripe isolate ... --reassignment-json \\
          | podstripe batches - --current describe.txt --max-partitions 50
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.batches import write_batches

    answer = part(**given.request, max_partitions=max_partitions, isolated=isolated)
    files = [] if output_dir is None else _write(answer, output_dir)
    is_validated, throttle = "brokers" in given.request, given.request.get("throttle")
    return Result(answer, lambda page: write_batches(page, answer, files, throttle, is_validated=is_validated))


def _write(answer: Batches, folder: Path) -> Sequence[tuple[Path, Path]]:
    """Write the batches and their rollbacks; the result is the files of each batch."""
    digits = max(3, len(str(len(answer.batches))))
    files = []
    try:
        folder.mkdir(parents=True, exist_ok=True)
        if any(folder.glob("batch-*.json")):
            # Batches of two plans in one folder would be executed together.
            raise CommandError(f"--output-dir {folder}: the directory already contains batches; choose another")
        # All files are written before any is renamed, and the first batch appears last.
        with ExitStack() as staged:
            for number, batch in enumerate(answer.batches, 1):
                name = f"batch-{number:0{digits}}"
                plan, rollback = folder / f"{name}.json", folder / f"{name}-rollback.json"
                for file, text in {plan: batch.plan, rollback: batch.rollback}.items():
                    temporary = staged.enter_context(replacing(file))
                    temporary.write_text(text.to_json() + "\n", encoding="utf-8", newline="\n")
                files.append((plan, rollback))
    except OSError as error:
        raise CommandError(f"--output-dir {folder}: {error.strerror}") from error
    return files
