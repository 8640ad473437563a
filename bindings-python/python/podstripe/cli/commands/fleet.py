"""`podstripe fleet`."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Literal

import typer

from ... import PlacementError
from ..errors import CommandError, only_one_of
from ..framework.command import Result, command
from ..framework.options import EXEMPT, integer, integers
from ..framework.request import Given

if TYPE_CHECKING:
    from ...fleet import Engine

Snapshots = Annotated[
    list[str], typer.Argument(help="Snapshots, one per cluster: directories, files, globs or URLs.", show_default=False)
]
Factors = Annotated[
    Any,
    typer.Option(
        "--replication-factors",
        metavar="N,N",
        parser=integers,
        help="Target replication factors to compare. [default: unchanged]",
    ),
]
Seeds = Annotated[
    Any,
    typer.Option(
        "--seeds",
        metavar="N,N",
        parser=integers,
        help="Reassign all topics with these seeds, as generate does. [default: use the fewest moves]",
    ),
]
BestOf = Annotated[
    int | None,
    typer.Option(
        "--best-of",
        metavar="N",
        parser=integer,
        help="Try N consecutive seeds from each seed and use the most balanced placement. [default: 1]",
    ),
]
Internal = Annotated[bool, typer.Option("--internal-topics", help="Also move Kafka's internal topics.")]
Plans = Annotated[
    str | None,
    typer.Option("--plans", metavar="DIR", help="Also evaluate these plans, each named after its cluster's snapshot."),
]
Table = Annotated[
    Path | None,
    typer.Option(
        "--output",
        "-o",
        metavar="FILE",
        help="Write all rows to a .parquet or .csv file. Makes the run resumable.",
        rich_help_panel="Output",
    ),
]
Workers = Annotated[
    int | None,
    typer.Option("--threads", metavar="N", parser=integer, help="Number of threads. [default: one per core]"),
]
DaskAddress = Annotated[
    str | None, typer.Option("--dask", metavar="ADDRESS", help="Run on the Dask cluster at this scheduler address.")
]
RayAddress = Annotated[
    str | None, typer.Option("--ray", metavar="ADDRESS", help="Run on this Ray cluster; auto finds a running one.")
]
FailOn = Annotated[
    Literal["error", "warning", "never"],
    typer.Option(
        "--fail-on",
        help="Exit with 1 if any row has an error (error) or is not fine (warning).",
        rich_help_panel="Output",
    ),
]


@command(
    needs=("intervals",),
    takes=("pod_sizes", "canary_name", *EXEMPT, "spread", "disable_rack_aware", "min_insync_replicas", "kafka_version"),
    ending=("everything",),
)
def fleet(
    given: Given,
    *,
    snapshots: Snapshots,
    replication_factors: Factors = None,
    seeds: Seeds = None,
    best_of: BestOf = None,
    internal_topics: Internal = False,
    plans: Plans = None,
    table: Table = None,
    threads: Workers = None,
    dask: DaskAddress = None,
    ray: RayAddress = None,
    fail_on: FailOn = "never",
) -> Result:
    """Compare canary settings across clusters.

    Evaluates every combination of interval, pod size and the other choices on each snapshot. Reports how many
    partitions a canary deployment would affect and how much data must move, worst clusters first. --output writes all
    rows, including error rows for unreadable clusters. Progress is saved next to the output file: repeat the command to
    resume an interrupted run.

    \b
    Examples:
      podstripe fleet snapshots/ --intervals 5,10,20 --pod-sizes 3,6 \\
          -o fleet.parquet
      podstripe fleet 's3://kafka/*/today.json' --intervals 10 --pod-sizes 6 \\
          -o fleet.csv --dask tcp://scheduler:8786
    \b
    Exit codes: 0 success, 1 see --fail-on, 2 bad input or no readable snapshot.
    """
    only_one_of({"--threads": threads is not None, "--dask": dask is not None, "--ray": ray is not None})
    from ...fleet import choices, compare
    from ..reports.fleet import write_fleet

    request = given.request
    spread = request.pop("spread", None)
    if seeds is None and (spread is not None or best_of is not None):
        raise CommandError(f"{'--best-of' if spread is None else '--spread'} needs --seeds")
    asked = choices(
        **request.pop("what_if"),
        replication_factors=replication_factors,
        seeds=seeds,
        best_of=best_of,
        spreads=None if spread is None else [spread],
    )
    if given.exempt:
        request["exempt"] = given.exempt
    canary = request.pop("canary", None)
    try:
        engine = _engine(threads, dask, ray)
        try:
            found = compare(
                snapshots,
                asked,
                plans=plans,
                output=table,
                engine=engine,
                require_readable=True,
                progress=lambda done, rows: given.doing(f"{done} of {rows} rows"),
                pod=None if canary is None else canary.pod,
                internal_topics=internal_topics,
                **request,
            )
        finally:
            engine.close()
    except OSError as error:
        name = "" if error.filename is None else f"{error.filename}: "
        raise CommandError(f"{name}{error.strerror or error}") from error
    except PlacementError:
        raise
    except (ModuleNotFoundError, ValueError) as error:
        raise CommandError(str(error)) from error
    failed = {
        "error": any(cluster.error is not None for cluster in found.clusters),
        "warning": any(cluster.fine < cluster.choices for cluster in found.clusters),
        "never": False,
    }
    return Result(report=lambda page: write_fleet(page, found, table), failed=failed[fail_on])


def _engine(threads: int | None, dask: str | None, ray: str | None) -> Engine:
    from ...fleet import Dask, Ray, Threads

    if dask is not None:
        return Dask(dask)
    return Threads(threads) if ray is None else Ray(ray)
