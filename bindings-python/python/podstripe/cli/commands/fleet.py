"""`podstripe fleet`."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Literal

from ... import PlacementError
from ..errors import CommandError, only_one_of
from ..framework.cluster import KafkaVersion, MinIsr
from ..framework.command import AllRows, Result, command
from ..framework.groups import Only
from ..framework.options import OUTPUT, argument, file, number, numbers, option
from ..framework.rules import CanaryName, DisableRackAware, ExemptOptions, RuleOptions
from ..framework.run import Run
from ..framework.shared import Intervals, PodSizes, Spread

if TYPE_CHECKING:
    from ...fleet import Engine


@command(AllRows)
def fleet(
    run: Run,
    *,
    intervals: Intervals = None,
    pod_sizes: PodSizes = None,
    rules: Annotated[RuleOptions, Only(CanaryName, ExemptOptions, DisableRackAware)],
    spread: Spread = None,
    min_insync_replicas: MinIsr = None,
    kafka_version: KafkaVersion = None,
    snapshots: Annotated[list[str], argument("Snapshots, one per cluster: directories, files, globs or URLs.")],
    replication_factors: Annotated[
        list[int] | None,
        numbers("--replication-factors", "Target replication factors to compare. [default: unchanged]"),
    ] = None,
    seeds: Annotated[
        list[int] | None,
        numbers("--seeds", "Reassign all topics with these seeds, as generate does. [default: use the fewest moves]"),
    ] = None,
    best_of: Annotated[
        int | None,
        number("--best-of", "Try N consecutive seeds from each seed and use the most balanced placement. [default: 1]"),
    ] = None,
    internal_topics: Annotated[bool, option("--internal-topics", "Also move Kafka's internal topics.")] = False,
    plans: Annotated[
        str | None,
        option("--plans", "Also evaluate these plans, each named after its cluster's snapshot.", metavar="DIR"),
    ] = None,
    table: Annotated[
        Path | None,
        file("--output", "Write all rows to a .parquet or .csv file. Makes the run resumable.", OUTPUT, short="-o"),
    ] = None,
    threads: Annotated[int | None, number("--threads", "Number of threads. [default: one per core]")] = None,
    dask: Annotated[
        str | None, option("--dask", "Run on the Dask cluster at this scheduler address.", metavar="ADDRESS")
    ] = None,
    ray: Annotated[
        str | None, option("--ray", "Run on this Ray cluster; auto finds a running one.", metavar="ADDRESS")
    ] = None,
    fail_on: Annotated[
        Literal["error", "warning", "never"],
        option("--fail-on", "Exit with 1 if any row has an error (error) or is not fine (warning).", OUTPUT),
    ] = "never",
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
    if intervals is None:
        raise run.missing("option '--intervals'")
    only_one_of({"--threads": threads is not None, "--dask": dask is not None, "--ray": ray is not None})
    from ...fleet import choices, compare
    from ..reports.fleet import write_fleet

    if seeds is None and (spread is not None or best_of is not None):
        raise CommandError(f"{'--best-of' if spread is None else '--spread'} needs --seeds")
    candidates = choices(
        intervals=intervals,
        pod_sizes=pod_sizes,
        replication_factors=replication_factors,
        seeds=seeds,
        best_of=best_of,
        spreads=None if spread is None else [spread],
    )
    shared = {
        "rack_aware": False if rules.disable_rack_aware else None,
        "min_insync_replicas": min_insync_replicas,
        "kafka_version": kafka_version,
        "exempt": rules.exempt.exemptions(),
    }
    # The options are part of each row's key in the journal, where an absent one differs from `None`.
    options: dict[str, Any] = {name: value for name, value in shared.items() if value is not None}
    try:
        engine = _engine(threads, dask, ray)
        try:
            found = compare(
                snapshots,
                candidates,
                plans=plans,
                output=table,
                engine=engine,
                require_readable=True,
                progress=lambda done, rows: run.progress(f"{done} of {rows} rows"),
                pod=rules.canary_name,
                internal_topics=internal_topics,
                **options,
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
    return Result(
        report=lambda page: write_fleet(page, found, table),
        failure=f"some clusters have {fail_on}s" if failed[fail_on] else None,
    )


def _engine(threads: int | None, dask: str | None, ray: str | None) -> Engine:
    from ...fleet import Dask, Ray, Threads

    if dask is not None:
        return Dask(dask)
    return Threads(threads) if ray is None else Ray(ray)
