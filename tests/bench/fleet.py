"""One fleet through each engine, for `make bench-fleet`: fleet.py FOLDER [COUNT]

Writes snapshots of COUNT clusters into the folder, 500 if not given, and looks at each with 24 choices: in one thread
of one process, on two workers of Dask, on these with one of them killed in the middle, and on Ray. Prints how long each
takes, how much memory the driver has at three points, and whether the tables are the same to the byte.
"""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from hashlib import sha256
from pathlib import Path
from typing import Any

from clusters import main as write_clusters

from podstripe import fleet

CHOICES = fleet.choices(intervals=[5, 10, 20, 50], pod_sizes=[3, 6, 9, 12, 15, 18])
ENGINES = ("one process", "two Dask workers", "one of them killed", "Ray, two workers")
POINTS = (0.1, 0.5, 1.0)
"""When the driver's memory is looked at: after which part of the rows."""


def resident() -> int:
    """The memory of this process in MB."""
    pages = int(Path("/proc/self/statm").read_text().split()[1])
    return pages * os.sysconf("SC_PAGE_SIZE") // 10**6


@contextmanager
def dask_workers() -> Iterator[tuple[str, list[int]]]:
    """A cluster in a process of its own: its address, and the ids of its workers' processes."""
    with subprocess.Popen(
        [sys.executable, __file__, "--workers"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as process:
        assert process.stdin is not None and process.stdout is not None
        address, *ids = process.stdout.readline().split()
        try:
            yield address, [int(id) for id in ids]
        finally:
            process.stdin.close()


def serve_workers() -> None:
    """Two workers of one thread on this machine alone, until standard input ends."""
    import distributed

    start: Any = distributed.LocalCluster
    with start(n_workers=2, threads_per_worker=1, host="127.0.0.1", dashboard_address=None) as cluster:
        print(cluster.scheduler_address, *(worker.pid for worker in cluster.workers.values()), flush=True)
        sys.stdin.read()


def run(name: str, snapshots: Path, table: Path) -> None:
    """One engine: prints the seconds, and the driver's memory at each point."""
    victims: list[int] = []
    memory: list[int] = []

    def watch(done: int, rows: int) -> None:
        if victims and done > rows // 3:
            os.kill(victims.pop(), signal.SIGKILL)
        if len(memory) < len(POINTS) and done >= rows * POINTS[len(memory)]:
            memory.append(resident())

    def measured(engine: fleet.Engine) -> None:
        start = time.monotonic()
        found = fleet.compare(snapshots, CHOICES, output=table, engine=engine, progress=watch)
        assert found.computed == found.rows
        print(round(time.monotonic() - start, 1), *memory)
        engine.close()

    if name == ENGINES[0]:
        measured(fleet.Threads(1))
    elif name == ENGINES[3]:
        measured(fleet.Ray("local"))
    else:
        with dask_workers() as (address, ids):
            victims += ids[:1] if name == ENGINES[2] else []
            measured(fleet.Dask(address))
            assert not victims


def main(folder: Path, count: int = 500) -> None:
    """Write the clusters, then let each engine run in a process of its own."""
    snapshots = folder / f"clusters-{count}"
    write_clusters(snapshots, count)
    size = sum(file.stat().st_size for file in snapshots.iterdir())
    print(f"{count} clusters, {size / 10**6:.0f} MB, {len(CHOICES)} choices: {count * len(CHOICES)} rows\n")
    print(f"{'engine':20}{'seconds':>9}{'rows/s':>8}{'driver MB at 10, 50, 100 %':>29}  table")
    # Ray keeps its files, a token among them, in the home folder.
    home = folder.resolve() / "home"
    home.mkdir(exist_ok=True)
    # Without this file Ray queries cloud metadata services. The last variable keeps it on loopback.
    (home / "ray_bootstrap_config.yaml").write_text("{}")
    ray = {"RAY_USAGE_STATS_ENABLED": "0", "RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER": "0"}
    environment = os.environ | {"HOME": str(home)} | ray
    first = None
    for name in ENGINES:
        table = folder / f"{name.replace(' ', '-').replace(',', '')}.csv"
        table.with_name(table.name + ".journal").unlink(missing_ok=True)
        job = [sys.executable, __file__, "--run", name, str(snapshots), str(table)]
        printed = subprocess.run(job, env=environment, stdout=subprocess.PIPE, text=True, check=True).stdout
        seconds, *memory = printed.split()
        digest = sha256(table.read_bytes()).hexdigest()
        first = first or digest
        rate = count * len(CHOICES) / float(seconds)
        same = f"{digest[:12]}" + ("" if digest == first else " DIFFERS")
        print(f"{name:20}{seconds:>9}{rate:8.0f}{' '.join(memory):>29}  {same}", flush=True)
        if digest != first:
            sys.exit(1)


if __name__ == "__main__":
    if sys.argv[1] == "--workers":
        serve_workers()
    elif sys.argv[1] == "--run":
        run(sys.argv[2], Path(sys.argv[3]), Path(sys.argv[4]))
    else:
        main(Path(sys.argv[1]), *map(int, sys.argv[2:]))
