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


def integer(text: str) -> int:
    """A decimal integer: no 1.0, no 1_000, no spaces."""
    if re.fullmatch(r"[+-]?[0-9]{1,30}", text) is None:
        raise typer.BadParameter(f"expected an integer, got {text[:60]!r}")
    return int(text)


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


Plot = Annotated[
    Path | None,
    typer.Option("--plot", metavar="FILE.svg", callback=_svg, help="Also draw a picture into this file, as SVG."),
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
    argument("plan", "A plan, or any text that shows replicas."),
    argument("before", "An assignment."),
    argument("after", "Another assignment, or a plan."),
    argument("file", "The text, or - for standard input."),
    _file("brokers", "Brokers as JSON, YAML or CSV, or the output of kafka-cluster list-endpoints or kcat -L -J."),
    _file("racks", 'Racks as JSON, if the brokers have none: {"1": "a", "2": "a"} or {"a": [1, 2]}.'),
    _file("pods", "Pods in the same form, Strimzi node pools, or Cruise Control's brokerSets.json."),
    _file(
        "current",
        "The current topics: output of kafka-topics --describe, kcat -L, a plan, or any text that shows them.",
    ),
    _file("log_dirs", "Output of kafka-log-dirs --describe: the sizes of replicas."),
    _file("groups", 'Groups and the topics they read, as JSON: [{"id": "billing", "topics": ["orders"]}].'),
    option(str | None, "canary_name", "The canary pod.", metavar="POD"),
    _number("canary_interval", "Place every Nth partition of a topic in the canary pod and keep the others out of it."),
    option(
        list[str] | None,
        "rule",
        "Place some partitions of each topic in a pod: canary=0-99 or canary=3,5. Can be repeated.",
        metavar="POD=PARTITIONS",
    ),
    _file("rules", 'Such rules as JSON: [{"pod": "canary", "interval": 10}, {"pod": "b", "ranges": [[0, 100]]}].'),
    _flag("ignore_unknown_pod", "Accept a rule whose pod has no broker: it has no effect."),
    _flag("disable_rack_aware", "Ignore racks."),
    _number("min_insync_replicas", "min.insync.replicas of topics that do not show their own."),
    option(
        str | None,
        "kafka_version",
        "The release that runs the plan, such as 4.2: when a reassignment completes depends on it.",
        metavar="VERSION",
    ),
    option(
        Literal["current", "proposed"] | None,
        "half",
        "Which half of the output of --generate or --execute to use.",
    ),
    _number("seed", "The same seed gives the same placement. Default: a random seed, which is shown."),
    option(
        Literal["striped", "classic"] | None,
        "algorithm",
        "The controller's, or that of kafka-reassign-partitions --generate up to Kafka 4.0.",
    ),
    option(
        Literal["controller", "grouped"] | None,
        "spread",
        "Place each run of partitions separately, as the controller does, or all of a pod as one group.",
    ),
    option(
        list[str] | None,
        "topic",
        "Only this topic. Can be repeated.",
        metavar="TOPIC",
        autocompletion=known_topics,
    ),
    option(str | None, "topic_regex", "Only topics whose whole name matches the pattern.", metavar="REGEX"),
    option(
        list[str] | None,
        "exclude_topic",
        "All topics but this one. Can be repeated.",
        metavar="TOPIC",
        autocompletion=known_topics,
    ),
    _flag("exclude_internal", "Leave out Kafka's internal topics, such as __consumer_offsets."),
    option(
        Any,
        "broker_list",
        "These brokers: 1,2.",
        metavar="IDS",
        parser=integers,
        autocompletion=known_brokers,
    ),
    option(str | None, "pod", "All brokers of a pod.", metavar="NAME"),
    option(str | None, "rack", "All brokers of a rack.", metavar="NAME"),
    option(
        int | None,
        "throttle",
        "Bytes per second, as for kafka-reassign-partitions, such as 50MB. Gives the minimum time that copying takes.",
        metavar="BYTES_PER_SECOND",
        parser=bytes_of,
    ),
    option(int | None, "max_bytes", "The most bytes to copy. Needs --log-dirs.", metavar="BYTES", parser=bytes_of),
    _number("max_moves_per_broker", "The most new replicas that one broker receives."),
    option(Any, "intervals", "The canary intervals to compare: 5,10,20.", metavar="N,N", parser=integers),
    option(Any, "pod_sizes", "The sizes of the pod to compare: 3,6.", metavar="N,N", parser=integers),
    option(
        Literal["error", "warning", "never"],
        "fail_on",
        "The least severe finding that makes the exit code 1.",
        "warning",
    ),
    _flag("everything", "Show all rows of long tables on a terminal.", flag="--all"),
    _flag("as_json", "Print the whole answer as JSON.", flag="--json"),
    _flag("as_reassignment", "Print the plan that kafka-reassign-partitions takes.", flag="--reassignment-json"),
    _flag("as_rollback", "Print the plan that undoes it, for kafka-reassign-partitions.", flag="--rollback-json"),
    _flag("as_argument", "Print the argument that kafka-topics --create takes.", flag="--replica-assignment"),
    _flag("as_text", "Print what kafka-reassign-partitions --generate prints.", flag="--text"),
    option(
        str | None,
        "bootstrap_server",
        "Read the cluster itself, for what no file is given. Needs kafka-python.",
        metavar="HOST:PORT",
    ),
    _file("command_config", "Properties of the client, as for Kafka's tools: TLS, SASL."),
    _number("timeout", "Time limit for reading the cluster, including retries. Default: 30.", metavar="SECONDS"),
    _file("snapshot", "A file of podstripe snapshot, for what no other file is given."),
    _file("output", "Write to a file instead of standard output.", short=("-o",)),
    option(
        Literal["auto", "always", "never"] | None,
        "color",
        "Default: on a terminal, unless NO_COLOR is set; FORCE_COLOR is always.",
    ),
)

SHARED = {declared.name: declared for declared in _DECLARED}
"""The options, by the names of their variables."""

CANARY = ("canary_name", "canary_interval", "rule", "rules", "ignore_unknown_pod")
RULES = (*CANARY, "disable_rack_aware")
WHAT_IF = ("intervals", "pod_sizes")
TOPICS = ("topic", "topic_regex", "exclude_topic", "exclude_internal")
"""Options that are given together."""
