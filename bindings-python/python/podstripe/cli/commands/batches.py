"""`podstripe batches`."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, Literal

from ... import Batches
from ..._atomic import replacing
from ..errors import CommandError
from ..framework.cluster import ClusterOptions, GroupsFile, MinIsr
from ..framework.command import AllowErrors, AllRows, AsJson, FailOn, Ignore, Result, command, noting_refusal
from ..framework.groups import Without
from ..framework.options import LIMITS, OUTPUT, number, option
from ..framework.run import Run
from ..framework.shared import (
    Half,
    MaxBytes,
    MaxDiskPercent,
    MaxMovesPerBroker,
    PlanFile,
    RunThrottle,
    throttle_arguments,
)

MaxPartitions = Annotated[
    int | None, number("--max-partitions", "Maximum partitions per batch. [default: no limit]", LIMITS)
]


@dataclass(frozen=True)
class Limits:
    """The limits of a batch, named as in the library."""

    max_moves_per_broker: MaxMovesPerBroker = None
    max_bytes: MaxBytes = None
    max_disk_percent: MaxDiskPercent = None
    max_partitions: MaxPartitions = None


@command(FailOn, Ignore, AllowErrors, AsJson, AllRows)
def batches(
    run: Run,
    *,
    plan: PlanFile = None,
    options: Annotated[ClusterOptions, Without(GroupsFile, MinIsr)],
    half: Half = None,
    limits: Limits,
    throttle: RunThrottle = None,
    isolated: Annotated[
        Literal["first", "last"] | None,
        option("--isolated", "Move canary partitions before or after all other partitions."),
    ] = None,
    output_dir: Annotated[
        Path | None,
        option(
            "--output-dir",
            "Write each batch (batch-001.json, ...) and its rollback plan to this directory.",
            OUTPUT,
            metavar="DIR",
            short="-o",
        ),
    ] = None,
) -> Result:
    """Split a plan into batches.

    Batches are meant to be executed in order, and the limits apply to each batch. Without limits, a batch is as much as
    apply moves at a time. --output-dir writes each batch and
    its rollback, and prints the commands that execute them. With --brokers, also validates the whole plan. Endangered
    and large partitions go first, and disk space is freed before it is filled. Use - as a FILE to read standard input.

    \b
    Examples:
      podstripe batches plan.json --bootstrap-server b:9092 \\
          --max-moves-per-broker 5
      podstripe batches plan.json --current describe.txt \\
          --max-moves-per-broker 5 -o batches
      podstripe isolate ... --reassignment-json \\
          | podstripe batches - --current describe.txt --max-partitions 50
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.batches import write_batches

    cluster, whole = options.load_with_plan(run, run.read_argument("plan", plan), "batches")
    answer = cluster.batches(whole, **vars(limits), **throttle_arguments(throttle), half=half, isolated=isolated)
    files: list[tuple[Path, Path]] = []
    result = Result(answer, lambda page: write_batches(page, cluster, answer, files, options.source.bootstrap_server))
    if output_dir is not None:
        with noting_refusal(result):
            files += _write(answer, output_dir, allow_errors=run.allows_errors)
    return result


def _write(answer: Batches, folder: Path, *, allow_errors: bool) -> Sequence[tuple[Path, Path]]:
    """Writes the batches and their rollbacks, and returns the two files of each batch."""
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
                for path, text in {plan: batch.plan, rollback: batch.rollback}.items():
                    temporary = staged.enter_context(replacing(path))
                    temporary.write_text(text.to_json(allow_errors=allow_errors) + "\n", encoding="utf-8", newline="\n")
                files.append((plan, rollback))
    except OSError as error:
        raise CommandError(f"--output-dir {folder}: {error.strerror}") from error
    return files
