"""The commands that make existing topics match their files."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from .... import ExistingTopic
from ...layout.grid import GAP
from ...layout.page import Page, Span, Tone, printable
from ...layout.summary import write_title

MAX_COMMANDS = 5


class Arguments(NamedTuple):
    """The options that the commands repeat."""

    connection: Sequence[str]
    rules: Sequence[str]


def resolving_commands(existing: Sequence[ExistingTopic], given: Arguments) -> Iterator[str]:
    """Yields shell commands, and a comment for each difference that no command resolves."""
    by_factor: dict[str, list[str]] = {}
    for topic in existing:
        configs = []
        for difference in topic.differences:
            if difference.name == "partitions":
                yield f"# Kafka cannot remove partitions: declare {difference.current} for {topic.name}"
            elif difference.name == "replicationFactor":
                by_factor.setdefault(difference.desired, []).append(f"--topic={topic.name}")
            elif difference.name == "replicaAssignment":
                yield f"# place moves no replicas: reassign {topic.name} with a plan, or declare its current lists"
            else:
                # The tool splits at commas and equal signs, except in brackets.
                is_plain = difference.desired and not {",", "="} & set(difference.desired)
                configs.append(f"{difference.name}={difference.desired if is_plain else f'[{difference.desired}]'}")
        if configs:
            entity = ["--entity-type", "topics", f"--entity-name={topic.name}"]
            yield shlex.join(
                ["kafka-configs.sh", *given.connection, "--alter", *entity, "--add-config", ",".join(configs)]
            )
    for factor, topics in by_factor.items():
        shared, plan = [*given.connection, *given.rules], f"replicas-{factor}.json"
        change = ["change-replication-factor", *shared, *topics, "--replication-factor", factor, "--save", plan]
        yield shlex.join(["podstripe", *change])
        yield shlex.join(["podstripe", "apply", plan, *shared])


def write_commands(page: Page, commands: Sequence[str]) -> None:
    """Writes each command on one line, so that it can be copied."""
    if commands:
        write_title(page, "to resolve the differences", "podstripe does not run these")
        shown = commands[:MAX_COMMANDS] if page.is_brief else commands
        page.lines([(GAP, Span(printable(command))) for command in shown])
        if len(shown) < len(commands):
            page.paragraph(f"  and {len(commands) - len(shown)} more{page.hint('them')}", Tone.QUIET)
