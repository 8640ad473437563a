"""Times a chain of changes on 200,000 partitions, in Python and in WebAssembly: chain.py FOLDER [ROUNDS]"""

from __future__ import annotations

import json
import statistics
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar

from snapshots import write

import podstripe

Result = TypeVar("Result")
Times = dict[str, float]
CALLS = ("load", "isolate", "after", "save_plan", "rollback")


def python_round(snapshot: Path) -> Times:
    """Returns the CPU milliseconds of each call. `engines/chain.mjs` makes the same calls."""
    times: Times = {}

    def timed(name: str, call: Callable[[], Result]) -> Result:
        start = time.process_time()
        result = call()
        times[name] = 1000 * (time.process_time() - start)
        return result

    cluster = timed("load", lambda: podstripe.load(snapshot, canary=podstripe.Canary("canary", 10)))
    planned = timed("isolate", cluster.isolate)
    timed("after", lambda: cluster.after(planned))
    timed("save_plan", lambda: cluster.save_plan(planned))
    timed("rollback", lambda: cluster.rollback(planned))
    return times


def row(engine: str, rounds: list[Times]) -> str:
    """Returns the median of each time, and of each ratio within a round."""
    cells = [f"{statistics.median(times[name] for times in rounds):,.0f}" for name in CALLS]
    after = statistics.median(times["after"] / times["load"] for times in rounds)
    chain = statistics.median(sum(times[name] for name in CALLS[2:]) / times["isolate"] for times in rounds)
    return f"| {engine} | {' | '.join(cells)} | {after:.2f} | {chain:.2f} |"


def main(folder: Path, rounds: int = 7) -> None:
    """Prints a row for each engine."""
    folder.mkdir(parents=True, exist_ok=True)
    snapshot = folder / "chain.json"
    write(snapshot, 200_000, 300)
    print(f"| Engine | {' | '.join(CALLS)} | after over load | chain over isolate |")
    print(row("Python", [python_round(snapshot) for _ in range(rounds)]), flush=True)
    script = Path(__file__).parent / "engines" / "chain.mjs"
    print(row("WebAssembly", json.loads(subprocess.check_output(["node", script, snapshot, str(rounds)]))))


if __name__ == "__main__":
    main(Path(sys.argv[1]), *map(int, sys.argv[2:]))
