"""From snapshots and choices to a table."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, TypedDict, Unpack

from .._calls import compare as compare_one
from .._types import Exemptions
from ._engines import Engine, Threads
from ._journal import Journal
from ._overview import Fleet, Overview
from ._snapshots import Source, Sources, find_snapshots, with_clusters_saved
from ._table import check_output, write_table
from ._work import Progress, Work


class Options(TypedDict, total=False):
    """Options that are passed to `podstripe.compare` for every cluster."""

    pod: str | None
    rack_aware: bool | None
    internal_topics: bool | None
    min_insync_replicas: int | None
    kafka_version: str | None
    exempt: Exemptions | Mapping[str, Any] | None


def compare(
    snapshots: Sources,
    choices: Sequence[Mapping[str, Any]],
    *,
    plans: Source | None = None,
    output: str | os.PathLike[str] | None = None,
    engine: Engine | None = None,
    progress: Progress | None = None,
    require_readable: bool = False,
    **options: Unpack[Options],
) -> Fleet:
    """Evaluates each choice on each snapshot, and writes the table to `output` (.parquet or .csv).

    `snapshots` is one or more directories, glob patterns, fsspec URLs or loaded clusters, or clusters by name. If
    `plans` contains a file named after a cluster, that plan is evaluated in additional rows. Completed rows are saved
    in a .journal file next to the table, so the next run computes only missing rows. `progress` is called with the
    completed and total row counts. With `require_readable`, raises `ValueError` and writes no table if no snapshot can
    be read.

    `engine` defaults to one local thread per core. All engines produce the same rows.
    """
    target = None if output is None else Path(output)
    if target is not None:
        check_output(target)
    _check(choices, options)
    # The table may lie among the snapshots.
    own = () if target is None else (str(target), f"{target}.journal")
    with ExitStack() as held:
        folder = Path(held.enter_context(TemporaryDirectory()))
        files = with_clusters_saved(snapshots, folder, but=own)
        proposed = {} if plans is None else {plan.name: plan for plan in find_snapshots(plans)}
        place = folder / "rows" if target is None else target
        journal = Journal(held.enter_context(place.with_name(place.name + ".journal").open("a+b")))
        if engine is None:
            engine = Threads()
            held.callback(engine.close)
        work = Work(files, proposed, choices, options, journal)
        work.do(engine, progress)
        if require_readable and all(row.get("partitions") is None for row in work.rows()):
            first = next(work.rows())
            raise ValueError(f"no snapshot could be read; {first['cluster']}: {first['error']}")
        overview = Overview()
        rows = overview.watch(work.rows())
        if target is None:
            for _ in rows:
                pass
        else:
            write_table(target, rows)
        return overview.fleet(work.computed)


def _check(choices: Sequence[Mapping[str, Any]], options: Options) -> None:
    """Let the core refuse what would be wrong for every cluster."""
    tiny = [{"name": "t", "partitions": [{"partition": 0, "replicas": [0]}]}]
    compare_one(tiny, choices, brokers=[{"id": 0}], **options)
