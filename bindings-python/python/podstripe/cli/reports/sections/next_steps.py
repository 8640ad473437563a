"""The commands to run next: `podstripe apply`, the remedy of a finding, or Kafka's own tool."""

from __future__ import annotations

import shlex
from typing import TYPE_CHECKING

from .... import LimitExceededError
from ...._consent import FOR_APPLY
from ...io.settings import RULE_OPTIONS, RULE_SWITCHES, is_typed, setting, typed_arguments
from ...layout.listing import ids
from ...layout.page import BLANK, Line, Page, Span, Tone, printable
from ...layout.summary import command_lines, hanging_lines, write_title

if TYPE_CHECKING:
    from collections.abc import Sequence

    from .... import Cause, Cluster, Finding, LeaderCanary, Plan, Reassigned, Remedy, Validation

SOURCES = (
    *("--bootstrap-server", "--command-config", "--snapshot", "--brokers", "--current"),
    *("--retiring", "--demoted", "--kafka-version"),
)
FILTERS = ("--topic", "--topic-regex", "--exclude-topic")
IF_ACCEPTED = "if you accept the risks above, "


def next_step(page: Page, sentence: str, command: Sequence[str] = ()) -> list[Line]:
    """Returns the end of a report: what to do next, and below it the command. The tables above leave room for it."""
    return [BLANK, *hanging_lines(page, Span("next: "), sentence), *command_lines(page, command, indent=2)]


def apply_step(
    page: Page,
    saved_as: str | None,
    server: str | None,
    *,
    seed: int | None = None,
    creates: bool = False,
    has_risks: bool = False,
    measured_throttle: int | None = None,
) -> list[Line]:
    """Returns how to execute a plan. `saved_as` is its file, if it has one, and `seed` repeats a random plan.

    `measured_throttle` is a throttle that is enough for the measured writes, if `apply` measures them too.
    """
    # For `place`, a disk limit is only a preference.
    limits = [] if creates else ["--throttle", "--max-disk-percent"]
    if measured_throttle is not None:
        limits.remove("--throttle")
    repeated = ["--command-config", "--retiring", "--demoted", *limits, *RULE_OPTIONS]
    options = ["--bootstrap-server", server or "HOST:PORT", *typed_arguments(repeated, RULE_SWITCHES)]
    if measured_throttle is not None:
        megabytes, rest = divmod(measured_throttle, 10**6)
        options += ["--throttle", str(measured_throttle) if rest else f"{megabytes}MB"]
        options += typed_arguments(["--measure-writes"], ()) or ["--measure-writes", "1m"]
    sentence = "create it with" if creates else "execute the plan with"
    if saved_as is None:
        same = "" if seed is None or is_typed("--seed") or is_typed("--best-of") else f"--seed {seed} "
        sentence = f"run this again with {same}--save plan.json, and then {sentence}"
    return next_step(
        page, IF_ACCEPTED * has_risks + sentence, ["podstripe", "apply", _argument(saved_as or "plan.json"), *options]
    )


def leader_canary_command(canary: LeaderCanary, server: str | None) -> list[str]:
    """Returns the command that deploys a build through this leader canary."""
    exemptions = typed_arguments(["--exempt-topic", "--exempt-prefix"], ())
    # deploy chooses the same broker by itself, but does not know which brokers the user has excluded.
    broker = ["--leader-canary-broker", str(canary.broker)] if is_typed("--exclude") else ["--leader-canary"]
    has_interval = exemptions or is_typed("--canary-interval") or is_typed("--max-exposure")
    return [
        *("podstripe", "deploy", "--bootstrap-server", server or "HOST:PORT"),
        *typed_arguments(["--command-config"], ()),
        *broker,
        *(["--canary-interval", str(canary.interval)] if has_interval else []),
        *exemptions,
        *("--exec", "./install NEW {broker}", "--undo", "./install OLD {broker}"),
    ]


def check_as_apply(cluster: Cluster, plan: Reassigned | Plan, max_disk_percent: int | None = None) -> Validation | None:
    """Checks the file of --save as `apply` does. Returns `None` if it would be too large to write or read."""
    try:
        return cluster.validate(
            cluster.save_plan(plan, allow_errors=True), for_apply=True, max_disk_percent=max_disk_percent
        )
    except LimitExceededError:
        return None


def rejection(page: Page, for_apply: Validation | None, shown: Sequence[Cause], *, is_saved: bool) -> list[Line]:
    """Returns why a plan cannot be saved or applied, or no line if it can. The report has the `shown` causes."""
    if for_apply is None:
        return next_step(page, "this plan is too large for apply, so plan fewer topics at a time")
    errors = [it for it in for_apply.causes if it.severity == "error"]
    unsaved = [] if is_saved else [it.code for it in shown if it.severity == "error"]
    if not errors:
        return next_step(page, f"resolve {', '.join(unsaved)} and plan again") if unsaved else []
    if [it.code for it in errors] == ["RULE_CONFLICT"]:
        return next_step(
            page,
            "apply would reject this plan until you run podstripe publish with the same settings. "
            "To keep the published rule, remove your settings and plan again",
        )
    codes: dict[str, str] = {it.code: it.code for it in shown}
    # The plan's own limit is the whole disk, or one that the user chose.
    can_consent = "DISK_FULL" not in codes and all(it.code in FOR_APPLY for it in errors)
    if "DISK_NEARLY_FULL" in codes:
        codes.setdefault("DISK_FULL", "DISK_NEARLY_FULL")
    reasons = ", ".join(codes.get(it.code, f"{it.code} ({it.message})") for it in errors)
    sentence = f"apply would reject this plan, so resolve {reasons} and plan again"
    if can_consent:
        options = dict.fromkeys(FOR_APPLY[it.code].for_command for it in errors)
        saving = "save it with --allow-errors, and " if unsaved else ""
        sentence += f". Or {saving}give apply {', and '.join(options)}"
    return next_step(page, sentence)


def connection(server: str | None) -> list[str]:
    """Returns the options that connect Kafka's tools, which do not read the settings."""
    config = typed_arguments(["--command-config"], ())
    if not config and (file := setting("command-config")):
        config = ["--command-config", file]
    return ["--bootstrap-server", server or "HOST:PORT", *config]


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
        *typed_arguments(
            [*inputs, "--log-dirs", "--measure-writes", *limits, *RULE_OPTIONS],
            [*RULE_SWITCHES, "--ignore-unknown-pod"],
        ),
        *(["--broker-list", ids(remedy.broker_ids)] if remedy.broker_ids else []),
        *(["--replication-factor", str(remedy.replication_factor)] if remedy.replication_factor else []),
        *(argument for topic in remedy.topics for argument in ("--topic", topic)),
        *(["--internal-topics"] if remedy.internal_topics else []),
        *(["--bytes-only"] if remedy.bytes_only else []),
        *("--save", "plan.json"),
    ]


def kafka_recipe(
    plan: str, rollback: str, throttle: int | None, notes: Sequence[Finding], server: str | None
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
