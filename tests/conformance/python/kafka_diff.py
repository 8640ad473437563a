"""Random cases answered by Kafka's own classes, held against every engine: kafka_diff.py COUNT SEED FOLDER [--basic].

`--basic` leaves out the same engines as in tests/conformance/run.
The cases of each kind stand in a file of FOLDER. Prints for each kind how many there are, how many of them an engine
answered otherwise, and how long Kafka and the engines took; the smallest that failed; and `K mismatches`. Fails if K is
not 0.
"""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

CONFORMANCE = Path(__file__).parents[1]
LONGEST = 4000
"""Letters shown of a case or a difference."""


class Failed(Exception):
    """A command that ended badly."""


def lines(*command: str | Path) -> Iterator[tuple[str, float]]:
    """What a command prints, each line with the seconds since the one before."""
    last = time.monotonic()
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, encoding="utf-8") as process:
        assert process.stdout is not None
        for line in process.stdout:
            now = time.monotonic()
            yield line.rstrip("\n"), now - last
            last = now
    if process.returncode != 0:
        raise Failed(f"{command[0]} ended with {process.returncode}")


def smallest(path: Path, failed: dict[str, str]) -> tuple[str, str]:
    """The shortest line of a failed case, which has the fewest brokers and partitions, and what is wrong with it."""
    with path.open(encoding="utf-8", newline="\n") as file:
        _, line = min((len(line), line) for line in file if json.loads(line)["id"] in failed)
    return line.rstrip("\n"), failed[json.loads(line)["id"]]


def main() -> int:
    count, seed, folder = sys.argv[1], sys.argv[2], Path(sys.argv[3])
    shutil.rmtree(folder, ignore_errors=True)
    cases: dict[str, int] = {}
    seconds: defaultdict[str, float] = defaultdict(float)
    failed: defaultdict[str, dict[str, str]] = defaultdict(dict)
    for line, took in lines(CONFORMANCE / "kafka" / "run", "cases", count, seed, folder):
        if (written := re.fullmatch(r"kafka (\S+): (\d+) answered", line)) is None:
            print(line, flush=True)
        else:
            cases[written[1]] = int(written[2])
            seconds[written[1]] += took

    broken = None
    pending: dict[str, str] = {}
    took_all = 0.0
    try:
        for line, took in lines(CONFORMANCE / "run", *sys.argv[4:], folder):
            took_all += took
            if (one := re.match(r"FAILED (\S+): (.*)", line)) is not None:
                pending[one[1]] = one[2][:LONGEST]
            elif (file := re.fullmatch(r"(\S+) (\S+): \d+ passed, \d+ failed", line)) is not None:
                failed[file[2]].update({id: f"{file[1]}: {why}" for id, why in pending.items()})
                seconds[file[2]] += took_all
                pending, took_all = {}, 0.0
            else:
                print(line, flush=True)
                took_all = 0.0
    except Failed as error:
        broken = error

    print(f"\n{'kind':<20}{'cases':>8}{'mismatches':>12}{'seconds':>9}")
    for name, number in cases.items():
        print(f"{name.removesuffix('.jsonl'):<20}{number:>8}{len(failed[name]):>12}{seconds[name]:>9.1f}")
    for name in cases:
        if failed[name]:
            case, why = smallest(folder / name, failed[name])
            print(f"\nthe smallest that failed of {name}:\n{case[:LONGEST]}\n{why}")
    mismatches = sum(len(each) for each in failed.values())
    if broken is not None and mismatches == 0:
        # An engine that ended early, or whose digest differs: what it printed stands above.
        print(f"\n{broken}")
        mismatches = 1
    print(f"\n{mismatches} mismatches")
    return 0 if mismatches == 0 else 1


if __name__ == "__main__":
    sys.exit(main())
