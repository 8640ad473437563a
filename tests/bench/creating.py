"""Times `place` on a loaded cluster of 200,000 partitions: creating.py FOLDER"""

from __future__ import annotations

import sys
import timeit
from collections.abc import Callable
from functools import partial
from pathlib import Path

from snapshots import write

import podstripe


def milliseconds(call: Callable[[], object], repeat: int = 7) -> float:
    """Returns the best time of a call."""
    return 1000 * min(timeit.repeat(call, number=1, repeat=repeat))


def main(folder: Path) -> None:
    """Prints each time beside that of an audit."""
    write(folder / "creating.json", 200_000, 300)
    cluster = podstripe.load(folder / "creating.json")
    audit = milliseconds(lambda: cluster.audit(skip_remedies=True))

    def placing(on: podstripe.Cluster, name: str, count: int) -> Callable[[], podstripe.Placement]:
        return partial(on.place, [podstripe.Topic(name, count, 3)], balance=True)

    plain = partial(cluster.place, [podstripe.Topic("first", 24, 3)])
    times = {"24, without `balance`, the first call": milliseconds(plain, repeat=1)}
    times["24, without `balance`"] = milliseconds(plain)
    times["24, the first topic"] = milliseconds(placing(cluster, "first", 24), repeat=1)
    later = cluster.after(placing(cluster, "first", 24)())
    times["24, the first topic after `after`"] = milliseconds(placing(later, "second", 24), repeat=1)
    times |= {f"{count:,}": milliseconds(placing(later, "second", count)) for count in (24, 10_000, 100_000)}
    for name, time in times.items():
        print(f"| {name} | {time:.1f} | {time / audit:.2f} |")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
