"""Options that several commands take, named as in Kafka's tools where those have them.

An option that is not given is `None`: defaults are in the core.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from fractions import Fraction
from inspect import Parameter, signature
from pathlib import Path
from typing import Annotated, Any, Literal

import typer

from ..io.settings import SETTINGS, variable
from .completion import brokers as known_brokers, topics as known_topics

EXEMPT = ("exempt_topic", "exempt_prefix", "exempt_internal_topics")
CANARY = ("canary_name", "canary_interval", "rule", "rules", *EXEMPT, "ignore_unknown_pod")
RULES = (*CANARY, "disable_rack_aware")
WHAT_IF = ("intervals", "pod_sizes")
TOPICS = ("topic", "topic_regex", "exclude_topic", "exclude_internal")
"""Options that are given together."""

HEADINGS = {
    "Input files": ("brokers", "racks", "pods", "current", "half", "log_dirs", "groups", "snapshot"),
    "Live cluster": ("bootstrap_server", "command_config", "timeout"),
    "Probe": (),
    "Placement rules": RULES,
    "Topic filters": (*TOPICS, "internal_topics"),
    "Limits": ("max_moves", "max_moves_per_broker", "max_bytes", "max_disk_percent"),
    "Output": (
        *("fail_on", "everything", "output", "save", "color"),
        *("as_json", "as_reassignment", "as_rollback", "as_argument", "as_text"),
    ),
}
"""The headings of `--help` in order, with the shared options that do not name their own."""


def integer(text: str) -> int:
    """A decimal integer: no 1.0, no 1_000, no spaces."""
    if re.fullmatch(r"[+-]?[0-9]{1,30}", text) is None:
        raise typer.BadParameter(f"expected an integer, got {text[:60]!r}")
    return int(text)


def percent(text: str) -> int:
    """A whole percentage: 10 or 10%."""
    if re.fullmatch(r"[0-9]{1,30}%?", text) is None:
        raise typer.BadParameter(f"expected a whole percentage, such as 10 or 10%, got {text[:60]!r}")
    return int(text.removesuffix("%"))


def integers(text: str) -> list[int]:
    """Comma-separated decimal integers: 3,6."""
    return [integer(part) for part in text.split(",")]


UNITS = {
    **{"": 1, "B": 1, "kB": 10**3, "KB": 10**3, "MB": 10**6, "GB": 10**9, "TB": 10**12},
    **{"KiB": 2**10, "MiB": 2**20, "GiB": 2**30, "TiB": 2**40},
}
"""Bytes in a unit, as rich and Kafka's documentation write them."""


def bytes_of(text: str) -> int:
    """A number of bytes, or of bytes per second: 50000000, 50MB, 1.5GiB, 50MB/s."""
    match = re.fullmatch(r"([0-9]{1,30}(?:\.[0-9]{1,30})?) ?([A-Za-z]*)(?:/s)?", text)
    unit = UNITS.get(match[2]) if match else None
    if match is None or unit is None:
        raise typer.BadParameter(f"expected bytes, such as 50000000, 50MB or 1.5GiB, got {text[:60]!r}")
    number = Fraction(match[1]) * unit
    if number.denominator != 1:
        raise typer.BadParameter(f"expected a whole number of bytes, got {text[:60]!r}")
    return number.numerator


def duration(text: str) -> int:
    """A number of seconds: 90, 90s, 10m, 2h or 1h30m."""
    match = re.fullmatch(r"(?:([0-9]{1,5})h)?(?:([0-9]{1,7})m(?:in)?)?(?:([0-9]{1,9})s)?|([0-9]{1,9})", text)
    if not text or match is None:
        raise typer.BadParameter(f"expected a duration, such as 90s, 10m or 1h30m, got {text[:60]!r}")
    return sum(int(count or 0) * unit for count, unit in zip(match.groups(), (3600, 60, 1, 1), strict=True))


def rule_of(text: str) -> dict[str, Any]:
    """An isolation rule: canary=0-99, canary=3,5,9 or canary=0-9,42."""
    pod, _, partitions = text.rpartition("=")
    parts = [re.fullmatch(r"([0-9]{1,10})(?:-([0-9]{1,10}))?", part) for part in partitions.split(",")]
    found = [(int(part[1]), int(part[2] or part[1]) + 1) for part in parts if part]
    if not pod or len(found) < len(parts):
        raise typer.BadParameter(f"expected POD=PARTITIONS, such as canary=0-99 or canary=3,5, got {text[:60]!r}")
    return {"pod": pod, "ranges": found}


def _svg(path: Path | None) -> Path | None:
    """A picture's file. Another ending would promise another format."""
    if path is not None and not path.name.lower().endswith(".svg"):
        raise typer.BadParameter(f"expected a file whose name ends in .svg, got {str(path)!r}")
    return path


Voters = Annotated[
    Any,
    typer.Option(
        "--voters",
        metavar="IDS",
        parser=lambda text: [] if text == "none" else integers(text),
        help="KRaft quorum voters, such as 1,2,3, or none for ZooKeeper. [default: read from the cluster]",
    ),
]
Plot = Annotated[
    Path | None,
    typer.Option("--plot", metavar="FILE.svg", callback=_svg, help="Also write an SVG plot.", rich_help_panel="Output"),
]


def declare(function: Callable[..., Any], options: Iterable[Parameter]) -> Callable[..., Any]:
    """A function that takes any options, with those that are to be read."""
    every = sorted(options, key=lambda option: option.kind)
    # typer reads them from these two.
    function.__signature__ = signature(function).replace(parameters=every)  # type: ignore[attr-defined]
    function.__annotations__ = {option.name: option.annotation for option in every}
    return function


def option(kind: Any, name: str, help: str, default: Any = None, **more: Any) -> Parameter:
    """An option that is declared once, under the name of its variable. `--name` is its name unless `flag` says another;
    one of `SETTINGS` can be set by an environment variable too."""
    flag = more.pop("flag", f"--{name.replace('_', '-')}")
    if flag.removeprefix("--") in SETTINGS:
        more |= {"envvar": variable(flag.removeprefix("--")), "show_envvar": False}
    more.setdefault("rich_help_panel", next((heading for heading, names in HEADINGS.items() if name in names), None))
    declared = Annotated[kind, typer.Option(flag, *more.pop("short", ()), help=help, **more)]
    return Parameter(name, Parameter.KEYWORD_ONLY, default=default, annotation=declared)


def argument(name: str, help: str) -> Parameter:
    """A file that is given without an option."""
    declared = Annotated[Path | None, typer.Argument(help=help, show_default=False)]
    return Parameter(name, Parameter.KEYWORD_ONLY, default=None, annotation=declared)


def _file(name: str, help: str, **more: Any) -> Parameter:
    return option(Path | None, name, help, metavar="FILE", **more)


def _number(name: str, help: str, **more: Any) -> Parameter:
    return option(int | None, name, help, **{"metavar": "N", "parser": integer} | more)


def _flag(name: str, help: str, **more: Any) -> Parameter:
    return option(bool, name, help, False, **more)


_DECLARED = (
    argument("plan", "Reassignment plan, or any input that lists replicas."),
    argument("before", "Original assignment."),
    argument("after", "New assignment or plan."),
    argument("file", "Input file, or - for standard input."),
    _file("brokers", "Brokers as JSON, YAML or CSV, or the output of kafka-cluster list-endpoints or kcat -L -J."),
    _file("racks", 'Racks as JSON, if the brokers have none: {"1": "a", "2": "a"} or {"a": [1, 2]}.'),
    _file("pods", "Pods in the same format as --racks, Strimzi node pools, or Cruise Control's brokerSets.json."),
    _file(
        "current",
        "Current assignment: the output of kafka-topics --describe or kcat -L, a plan, or any input that lists topics.",
    ),
    _number("max_disk_percent", "Highest allowed disk use. [default: warn above 90, fail above 100]"),
    _file("log_dirs", "Replica sizes: the output of kafka-log-dirs --describe."),
    _file("groups", 'Consumer groups and their topics, as JSON: [{"id": "billing", "topics": ["orders"]}].'),
    option(str | None, "canary_name", "Name of the canary pod. [default: canary-broker]", metavar="POD"),
    _number("canary_interval", "Place every Nth partition of a topic in the canary pod and keep the others out of it."),
    option(
        list[str] | None,
        "rule",
        "Isolate these partitions of each topic in a pod, such as canary=0-99 or canary=3,5. Can be repeated.",
        metavar="POD=PARTITIONS",
    ),
    _file("rules", 'Rules as JSON: [{"pod": "canary", "interval": 10}, {"pod": "b", "ranges": [[0, 100]]}].'),
    option(
        list[str] | None,
        "exempt_topic",
        "Keep this topic out of isolated pods. Can be repeated.",
        metavar="TOPIC",
        autocompletion=known_topics,
    ),
    option(
        list[str] | None,
        "exempt_prefix",
        "Keep topics with this prefix out of isolated pods. Can be repeated.",
        metavar="PREFIX",
    ),
    _flag("exempt_internal_topics", "Keep Kafka's internal topics, and so all coordinators, out of isolated pods."),
    _flag("ignore_unknown_pod", "Ignore a rule whose pod has no brokers, instead of failing."),
    _flag("disable_rack_aware", "Ignore racks."),
    _number("min_insync_replicas", "min.insync.replicas for topics that do not set it. [default: 1]"),
    option(
        str | None,
        "kafka_version",
        "Kafka version, such as 4.2; affects when moves complete. [default: the cluster's if known, else the latest]",
        metavar="VERSION",
    ),
    option(
        Literal["current", "proposed"] | None, "half", "Assignment to read from the output of --generate or --execute."
    ),
    _number("seed", "Seed for reproducible placement. [default: random, and printed]"),
    option(
        Literal["striped", "classic"] | None,
        "algorithm",
        "Placement algorithm: striped (the controller) or classic (--generate up to Kafka 4.0). [default: striped]",
    ),
    option(
        Literal["controller", "grouped"] | None,
        "spread",
        "Place each run of partitions separately (controller), or all partitions of a pod together (grouped). "
        "[default: controller]",
    ),
    option(
        list[str] | None,
        "topic",
        "Include only this topic. Can be repeated.",
        metavar="TOPIC",
        autocompletion=known_topics,
    ),
    option(str | None, "topic_regex", "Include only topics whose full name matches.", metavar="REGEX"),
    option(
        list[str] | None,
        "exclude_topic",
        "Exclude this topic. Can be repeated.",
        metavar="TOPIC",
        autocompletion=known_topics,
    ),
    _flag("exclude_internal", "Exclude Kafka's internal topics, such as __consumer_offsets."),
    option(
        Any,
        "broker_list",
        "Select brokers by id, such as 1,2.",
        metavar="IDS",
        parser=integers,
        autocompletion=known_brokers,
    ),
    option(str | None, "pod", "Select all brokers in this pod.", metavar="NAME"),
    option(str | None, "rack", "Select all brokers in this rack.", metavar="NAME"),
    option(
        int | None,
        "throttle",
        "Replication throttle, such as 50MB. Used to estimate the minimum duration.",
        metavar="BYTES_PER_SECOND",
        parser=bytes_of,
    ),
    option(
        int | None,
        "max_bytes",
        "Maximum bytes to copy. Needs replica sizes. [default: no limit]",
        metavar="BYTES",
        parser=bytes_of,
    ),
    _number("max_moves_per_broker", "Maximum replica moves to a broker, and in a batch from it. [default: no limit]"),
    option(
        Any,
        "intervals",
        "Canary intervals to compare. Required for fleet. [default: 2,5,10,20,50,100]",
        metavar="N,N",
        parser=integers,
    ),
    option(
        Any,
        "pod_sizes",
        "Pod sizes to compare. [default: multiples of the largest replication factor; for fleet, the current pod]",
        metavar="N,N",
        parser=integers,
    ),
    option(
        Literal["error", "warning", "never"],
        "fail_on",
        "Exit with 1 on findings of this severity or higher.",
        "warning",
    ),
    _flag("everything", "Show all rows of long tables on a terminal.", flag="--all"),
    _flag("as_json", "Print the full result as JSON.", flag="--json"),
    _flag("as_reassignment", "Print the plan for kafka-reassign-partitions.", flag="--reassignment-json"),
    _flag("as_rollback", "Print the rollback plan for kafka-reassign-partitions.", flag="--rollback-json"),
    _flag("as_argument", "Print the assignment for kafka-topics --create.", flag="--replica-assignment"),
    _flag("as_text", "Print in the format of kafka-reassign-partitions --generate.", flag="--text"),
    option(
        str | None,
        "bootstrap_server",
        "Read from a live cluster. Files take precedence. Needs kafka-python.",
        metavar="HOST:PORT",
    ),
    _file("command_config", "Client properties file (TLS, SASL), as used by Kafka's tools."),
    _number("timeout", "Time limit for reading the cluster, including retries. [default: 30]", metavar="SECONDS"),
    _file("snapshot", "Read from a saved snapshot. Other files take precedence."),
    _file("output", "Write to a file instead of standard output.", short=("-o",)),
    _file("save", "Also save the result with its starting state, for podstripe apply."),
    option(
        Literal["auto", "always", "never"] | None,
        "color",
        "When to use color. auto detects a terminal and respects NO_COLOR and FORCE_COLOR. [default: auto]",
    ),
)

SHARED = {declared.name: declared for declared in _DECLARED}
"""The options, by the names of their variables."""
