"""Times every engine and Kafka's placer on a million partitions, for `make bench-placement`: placement.py ROUNDS

Each engine is a worker process that reads lines of the form `MODE REQUEST` and prints one number for each:

    time      the CPU milliseconds of one placement, whose result is then dropped
    keep      the same, but the result is kept, so that the next call cannot reuse its memory
    racklist  the CPU milliseconds of Kafka's core loop
    crc       the CRC-32 of the replicas as little-endian integers

The workers take turns, and ratios are taken within a round, so a change in the machine's speed affects both sides.
"""

from __future__ import annotations

import json
import os
import statistics
import subprocess
import sys
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager

from rich.console import Console
from rich.table import Table

PARTITIONS, REPLICAS, BROKERS = 1_000_000, 3, 1000
# The number of racks, and the canary interval.
CASES = [(3, 0), (10, 0), (3, 10), (10, 10)]
WARM_UP_ROUNDS = 4

NODE = ["node", "tests/bench/engines/place.mjs"]
PACKAGES = os.environ["PACKAGES"]
BINDINGS = {
    "Python": [sys.executable, "tests/bench/engines/place.py"],
    "Node addon": [*NODE, f"{PACKAGES}/podstripe-node/index.js"],
    "WASM": [*NODE, f"{PACKAGES}/podstripe/node.js"],
    "WASM, place only": [*NODE, f"{PACKAGES}/podstripe/place/node.js"],
}
NATIVE = {"Rust": ["cargo", "bench", "-q", "-p", "podstripe", "--bench", "placement"]}
HOSTS = {"Go": ["target/bench-go"], "JVM": ["java", "-cp", "target/jvm/*", "tests/bench/engines/Place.java"]}
KAFKA = {f"Kafka, {collector}": ["tests/conformance/kafka/run", "bench", collector] for collector in ("G1", "Serial")}
LOOP, PLACE = "Kafka's RackList", "Kafka's place()"

Workers = dict[str, "subprocess.Popen[str]"]
# The milliseconds of each round, by engine.
Times = dict[str, list[float]]


def request_for(racks: int, interval: int) -> str:
    brokers = [
        {"id": id, "rack": f"rack-{id % racks}", "pod": "canary" if id // racks % 10 == 0 else "stable"}
        for id in range(BROKERS)
    ]
    topics = [{"name": "t", "partitions": PARTITIONS, "replicationFactor": REPLICAS}]
    canary = {"pod": "canary", "interval": interval}
    return json.dumps({"brokers": brokers, "topics": topics, "canary": canary, "seed": 1})


@contextmanager
def started(commands: dict[str, list[str]]) -> Iterator[Workers]:
    """Starts workers. They exit when their input is closed."""
    with ExitStack() as stack:
        yield {
            name: stack.enter_context(subprocess.Popen(line, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
            for name, line in commands.items()
        }


def ask(worker: subprocess.Popen[str], mode: str, request: str) -> float:
    assert worker.stdin is not None
    assert worker.stdout is not None
    print(mode, request, file=worker.stdin, flush=True)
    return float(worker.stdout.readline() or sys.exit(f"A worker stopped: {worker.args!r}"))


def check_results(workers: Workers, request: str, names: Iterable[str]) -> None:
    sums = {name: ask(workers[name], "crc", request) for name in names}
    if len(set(sums.values())) != 1:
        sys.exit(f"The engines placed differently: {sums}")


def measure(workers: Workers, turns: list[tuple[str, str]], request: str, rounds: int) -> list[list[float]]:
    """Returns the times of each turn, which is a worker and a mode."""

    def turn(name: str, mode: str) -> float:
        # The other workers have emptied the processor's caches, which matters for calls of a few milliseconds.
        if name in NATIVE | BINDINGS:
            ask(workers[name], mode, request)
        return ask(workers[name], mode, request)

    table = [[turn(name, mode) for name, mode in turns] for _ in range(WARM_UP_ROUNDS + rounds)]
    return [list(column) for column in zip(*table[WARM_UP_ROUNDS:], strict=True)]


def dropping(workers: Workers, racks: int, interval: int, rounds: int) -> Times:
    request = request_for(racks, interval)
    ours = [*NATIVE, *BINDINGS, *HOSTS]
    check_results(workers, request, ours if interval else workers)
    turns = [(name, mode) for mode in ("time", "racklist") for name in KAFKA] + [(name, "time") for name in ours]
    times = measure(workers, turns, request, rounds)
    # Of the two garbage collectors, the faster counts.
    kafka = {LOOP: min(times[2:4], key=statistics.median), PLACE: min(times[:2], key=statistics.median)}
    return kafka | dict(zip(ours, times[4:], strict=True))


def keeping(racks: int, interval: int, rounds: int) -> Times:
    with started(NATIVE | BINDINGS) as workers:
        times = measure(workers, [(name, "keep") for name in workers], request_for(racks, interval), rounds)
        return dict(zip(workers, times, strict=True))


def ratio(times: Times, one: str, other: str) -> str:
    """Returns the median of the rounds' ratios, with the first and third quartile."""
    low, median, high = statistics.quantiles(a / b for a, b in zip(times[one], times[other], strict=True))
    return f"{median:.2f} ({low:.2f}-{high:.2f})"


def show(title: str, cases: list[Times], ratios: list[tuple[str, str]]) -> None:
    names = (f"{racks} racks, canary" if interval else f"{racks} racks" for racks, interval in CASES)
    table = Table("", *names, title=title)
    for name in cases[0]:
        table.add_row(f"{name}, ms", *(f"{statistics.median(times[name]):.1f}" for times in cases))
    table.add_section()
    for one, other in ratios:
        table.add_row(f"{one} / {other}", *(ratio(times, one, other) for times in cases))
    Console(width=130).print(table)


def main() -> None:
    rounds = int(sys.argv[1])
    to_native = [(name, "Rust") for name in BINDINGS]
    with started(NATIVE | BINDINGS | HOSTS | KAFKA) as workers:
        cases = [dropping(workers, *case, rounds) for case in CASES]
    to_kafka = [(LOOP, "Rust"), *((PLACE, name) for name in [*NATIVE, *HOSTS])]
    show("Results dropped: median CPU time, and ratios with quartiles", cases, to_kafka + to_native)
    show("Results kept", [keeping(*case, rounds) for case in CASES], to_native)


if __name__ == "__main__":
    main()
