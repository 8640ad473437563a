"""Options that several commands take, apart from those of the cluster and the output."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Literal

import typer

from ..errors import only_one_of
from .completion import broker_ids
from .options import INPUTS, LIMITS, OUTPUT, argument, bytes_of, integers, number, numbers, option, rate

if TYPE_CHECKING:
    from ... import Broker

UNTHROTTLED = -1
"""The value of `--throttle none`."""


def _rate_or_none(text: str) -> int:
    return UNTHROTTLED if text == "none" else bytes_of(text)


def throttle_arguments(throttle: int | None) -> dict[str, Any]:
    """Returns the library's arguments for a `RunThrottle`."""
    return {"unthrottled": True} if throttle == UNTHROTTLED else {"throttle": throttle}


def _svg(path: Path | None) -> Path | None:
    if path is not None and not path.name.lower().endswith(".svg"):
        raise typer.BadParameter(f"expected a file whose name ends in .svg, got {str(path)!r}")
    return path


PlanFile = Annotated[Path | None, argument("Reassignment plan, or any input that lists replicas.")]
Half = Annotated[
    Literal["current", "proposed"] | None,
    option("--half", "Assignment to read from the output of --generate or --execute.", INPUTS),
]
Throttle = Annotated[
    int | None, rate("--throttle", "Replication throttle, such as 50MB, for the time estimate. A new plan keeps it.")
]
RunThrottle = Annotated[
    int | None,
    option(
        "--throttle",
        "Replication throttle per broker, such as 50MB, or none. [default: the plan's, or 100MB]",
        LIMITS,
        metavar="BYTES_PER_SECOND",
        parser=_rate_or_none,
    ),
]
MaxBytes = Annotated[
    int | None,
    option(
        "--max-bytes",
        "Maximum bytes to copy. Needs replica sizes. [default: no limit]",
        LIMITS,
        metavar="BYTES",
        parser=bytes_of,
    ),
]
MaxMovesPerBroker = Annotated[
    int | None,
    number(
        "--max-moves-per-broker",
        "Maximum replica moves to a broker, and in a batch from it. [default: no limit]",
        LIMITS,
    ),
]
MaxDiskPercent = Annotated[
    int | None,
    number("--max-disk-percent", "Highest allowed disk use. [default: warn above 90, fail above 100]", LIMITS),
]
BrokerList = Annotated[list[int] | None, broker_ids("--broker-list", "Select brokers by id, such as 1,2.")]
Spread = Annotated[
    Literal["controller", "grouped"] | None,
    option(
        "--spread",
        "Place each run of partitions separately (controller), or all partitions of a pod together (grouped). "
        "[default: controller]",
    ),
]
Algorithm = Annotated[
    Literal["striped", "classic"] | None,
    option(
        "--algorithm",
        "Placement algorithm: striped (the controller) or classic (--generate up to Kafka 4.0). [default: striped]",
    ),
]
Seed = Annotated[int | None, number("--seed", "Seed for reproducible placement. [default: random, and printed]")]
Intervals = Annotated[
    list[int] | None,
    numbers("--intervals", "Canary intervals to compare. Required for fleet. [default: 2,5,10,20,50,100]"),
]
PodSizes = Annotated[
    list[int] | None,
    numbers(
        "--pod-sizes",
        "Pod sizes to compare. [default: multiples of the largest replication factor; for fleet, the current pod]",
    ),
]
Voters = Annotated[
    Any,
    option(
        "--voters",
        "KRaft quorum voters, such as 1,2,3, or none for ZooKeeper. [default: read from the cluster]",
        metavar="IDS",
        parser=lambda text: [] if text == "none" else integers(text),
    ),
]
Plot = Annotated[Path | None, option("--plot", "Also write an SVG plot.", OUTPUT, metavar="FILE.svg", callback=_svg)]


@dataclass(frozen=True)
class PlacerOptions:
    """The options of Kafka's placers, named as in the library."""

    algorithm: Algorithm = None
    spread: Spread = None
    seed: Seed = None


@dataclass(frozen=True)
class WhatIfOptions:
    """Other canary settings to compare."""

    intervals: Intervals = None
    pod_sizes: PodSizes = None

    def argument(self) -> dict[str, list[int]] | None:
        """Returns the library's `what_if`."""
        return {name: value for name, value in vars(self).items() if value is not None} or None


@dataclass(frozen=True)
class BrokerSelection:
    """Selects brokers by id, pod or rack."""

    broker_ids: BrokerList = None
    pod: Annotated[
        list[str] | None, option("--pod", "Select all brokers in this pod. Can be repeated.", metavar="NAME")
    ] = None
    rack: Annotated[
        list[str] | None, option("--rack", "Select all brokers in this rack. Can be repeated.", metavar="NAME")
    ] = None

    def flag(self) -> str | None:
        """Returns the option that is given. Two different ones are an error."""
        return only_one_of({"--broker-list": bool(self.broker_ids), "--pod": bool(self.pod), "--rack": bool(self.rack)})

    def arguments(self, brokers: Sequence[Broker]) -> dict[str, Any]:
        """Returns the library's `broker_ids`, `pod` or `rack`. The library takes one name, so several become ids."""
        label, names = ("pod", self.pod) if self.pod else ("rack", self.rack)
        if not names:
            return {"broker_ids": self.broker_ids}
        labels = {broker.id: getattr(broker, label) for broker in brokers}
        # The core rejects an unknown name, and suggests a similar one.
        unknown = [name for name in names if name not in labels.values()]
        if unknown or len(set(names)) == 1:
            return {label: (unknown or names)[0]}
        return {"broker_ids": [id for id, name in labels.items() if name in names]}


Yes = Annotated[bool, option("--yes", "Do not ask for confirmation.", short="-y")]
