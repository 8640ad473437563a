"""The commands to run next: `podstripe apply`, the remedy of a finding, or Kafka's own tool."""

from __future__ import annotations

import shlex
from typing import TYPE_CHECKING

from ...io.settings import RULE_OPTIONS, RULE_SWITCHES, is_typed, typed_arguments
from ...layout.listing import ids
from ...layout.page import BLANK, Line, Page, Span, Tone, printable
from ...layout.summary import command_lines, hanging_lines, write_title

if TYPE_CHECKING:
    from collections.abc import Sequence

    from .... import Note, Remedy

SOURCES = (
    *("--bootstrap-server", "--command-config", "--snapshot", "--brokers", "--current"),
    *("--retiring", "--demoted", "--kafka-version"),
)
FILTERS = ("--topic", "--topic-regex", "--exclude-topic")


def next_step(page: Page, sentence: str, command: Sequence[str] = ()) -> list[Line]:
    """Returns the end of a report: what to do next, and below it the command. The tables above leave room for it."""
    return [BLANK, *hanging_lines(page, Span("next: "), sentence), *command_lines(page, command, indent=2)]


def apply_step(page: Page, saved_as: str | None, server: str | None, *, seed: int | None = None) -> list[Line]:
    """Returns how to execute a plan, or with a `seed` a placement. `saved_as` is its file, if it has one."""
    options = [*connection(server), *typed_arguments(["--throttle", *RULE_OPTIONS], RULE_SWITCHES)]
    sentence = "execute the plan with" if seed is None else "create it with"
    if saved_as is None:
        same = "" if seed is None or is_typed("--seed") or is_typed("--best-of") else f"--seed {seed} "
        sentence = f"run this again with {same}--save plan.json, and then {sentence}"
    return next_step(page, sentence, ["podstripe", "apply", _argument(saved_as or "plan.json"), *options])


def connection(server: str | None) -> list[str]:
    """Returns the options that connect to the cluster, with a placeholder if its address is unknown."""
    return ["--bootstrap-server", server or "HOST:PORT", *typed_arguments(["--command-config"], ())]


def remedy_command(remedy: Remedy) -> list[str]:
    """Returns the command that plans a remedy on the inputs of this one."""
    # A remedy must not reach beyond the topics that were audited.
    inputs = [*SOURCES, *(() if remedy.topics else FILTERS)]
    if remedy.call == "elect":
        return ["podstripe", "elect", *typed_arguments(inputs, ()), "--output", "elect.json"]
    # A plan that only reorders replicas takes neither limit.
    limits = [] if remedy.call == "balance_leaders" else ["--min-insync-replicas", "--max-disk-percent"]
    return [
        *("podstripe", remedy.call.replace("_", "-")),
        *typed_arguments([*inputs, "--log-dirs", *limits, *RULE_OPTIONS], [*RULE_SWITCHES, "--ignore-unknown-pod"]),
        *(["--broker-list", ids(remedy.broker_ids)] if remedy.broker_ids else []),
        *(["--replication-factor", str(remedy.replication_factor)] if remedy.replication_factor else []),
        *(argument for topic in remedy.topics for argument in ("--topic", topic)),
        *(["--internal-topics"] if remedy.internal_topics else []),
        *(["--bytes-only"] if remedy.bytes_only else []),
        *("--save", "plan.json"),
    ]


def kafka_recipe(
    plan: str, rollback: str, throttle: int | None, notes: Sequence[Note], server: str | None
) -> dict[str, list[str]]:
    """Returns the calls of Kafka's tool for a plan and its rollback, by their purpose."""

    def call(action: str, file: str, *options: str) -> list[str]:
        tool = ["kafka-reassign-partitions.sh", *connection(server)]
        return [*tool, action, *options, "--reassignment-json-file", _argument(file)]

    # Kafka's tool cannot set a throttle while a source is down.
    is_throttled = throttle is not None and not any(note.code == "SOURCE_BROKER_DOWN" for note in notes)
    limit = ["--throttle", str(throttle)] if is_throttled else []
    return {
        "execute": call("--execute", plan, *limit),
        "verify": call("--verify", plan),
        "cancel": call("--cancel", plan),
        "undo": call("--execute", rollback, *limit),
    }


def write_recipe(page: Page, recipe: dict[str, list[str]], files: str = "") -> None:
    """Writes the calls of Kafka's tool. `files` says how to get their files."""
    write_title(page, "with Kafka's tool", "cancel a plan that is still running before you undo it")
    if files:
        page.paragraph(f"  {files}")
    for label, command in recipe.items():
        first, *others = command_lines(page, command, indent=11)
        page.lines([(Span(f"  {label:9}", Tone.TITLE), Span(first[0].text.lstrip())), *others])


def recipe_lines(recipe: dict[str, list[str]]) -> list[str]:
    """Returns the calls of Kafka's tool for standard error."""
    return [f"to {label}: {printable(shlex.join(command))}" for label, command in recipe.items()]


def _argument(file: str) -> str:
    return f"./{file}" if file.startswith("-") else file
