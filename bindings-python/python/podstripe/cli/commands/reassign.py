"""The commands that plan reassignments.

Each command is a function with the options of its goal, which returns them as the library's arguments. `_planning` adds
what all of them share: the options, the call and the report.
"""

from __future__ import annotations

from collections.abc import Callable
from inspect import cleandoc, signature
from typing import Annotated, Any

import typer

from ... import (
    Reassigned,
    balance_leaders as plan_leaders,
    change_replication_factor as plan_replication_factor,
    drain as plan_drain,
    fill as plan_fill,
    fix as plan_fix,
    impact as impact_of,
    isolate as plan_isolation,
    rebalance as plan_rebalance,
    save_plan,
)
from ..errors import CommandError, only_one_of
from ..framework.command import Result, command
from ..framework.options import RULES, declare, integer, option
from ..framework.request import ARGUMENTS, Given

Arguments = dict[str, Any]

ReplicationFactor = Annotated[
    int, typer.Option("--replication-factor", metavar="N", parser=integer, help="Replicas per partition.")
]
MAX_MOVES = option(
    int | None, "max_moves", "Maximum number of replica moves. [default: no limit]", metavar="N", parser=integer
)
INTERNAL_TOPICS = option(bool, "internal_topics", "Include Kafka's internal topics, such as __consumer_offsets.", False)
Partial = Annotated[
    bool, typer.Option("--partial", help="Skip partitions that cannot reach the goal and plan the rest.")
]

FEW_MOVES = "The plan moves as few replicas as possible. "
SHARED_HELP = """\
Reports the plan's changes and costs. Does not modify the cluster. Use - as a FILE to read standard input.

\b
Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
"""

BROKERS = ("broker_list", "pod", "rack")
REQUESTED: dict[object, tuple[str, ...]] = {
    plan_drain: ("LEADER_SKEW", "REPLICA_SKEW"),
    plan_replication_factor: ("REPLICATION_FACTOR_CHANGE",),
}
"""The findings of `validate` that only describe what the command was asked to do."""


def _planning(
    plan: Callable[..., Reassigned], *takes: str, moves: bool = True
) -> Callable[[Callable[..., Arguments]], Callable[..., int]]:
    """Make a command from a goal's function, with its own options and the shared ones. `plan` is the library's call.

    `moves` says whether replicas may move: there are limits then, and racks matter.
    """
    limits = ("max_moves", "internal_topics") if moves else ("internal_topics",)
    limit_options = (MAX_MOVES, INTERNAL_TOPICS) if moves else (INTERNAL_TOPICS,)

    def command_of(goal: Callable[..., Arguments]) -> Callable[..., int]:
        own = signature(goal, eval_str=True).parameters.values()

        def planned(given: Given, **options: Any) -> Result:
            shared = {name: options.pop(name) for name in limits}
            selected = only_one_of(
                {f"--{name.replace('_', '-')}": ARGUMENTS.get(name, name) in given.request for name in takes}
            )
            if takes and moves and selected is None:
                raise CommandError("expected one of --broker-list, --pod and --rack")
            if moves:
                # The user can be asked for racks.
                shared["require_racks"] = True
            return _plan(plan, given, {**shared, **goal(**options)})

        planned.__name__ = goal.__name__
        planned.__doc__ = (
            f"{cleandoc(goal.__doc__ or '')}\n\n{FEW_MOVES * (moves and plan is not plan_rebalance)}{SHARED_HELP}"
        )
        return command(
            needs=("brokers", "current"),
            takes=(
                *("racks", "pods", *takes, *RULES, "topic", "topic_regex", "exclude_topic"),
                "kafka_version",
                *(
                    "max_moves_per_broker",
                    "max_bytes",
                    "log_dirs",
                    "throttle",
                    "min_insync_replicas",
                    "max_disk_percent",
                )
                * moves,
            ),
            cluster=("brokers", "current", *("log_dirs",) * moves),
            ending=("fail_on", "as_json", "as_reassignment", "as_rollback", "everything", "save"),
            filters=False,
        )(declare(planned, [*own, *limit_options]))

    return command_of


def _plan(plan: Callable[..., Reassigned], given: Given, arguments: Arguments) -> Result:
    from ..reports.reassign import without_plan, write_plan_report
    from ..reports.sections.findings import finding_lines

    request = given.request
    throttle = request.pop("throttle", None)
    if given.topics.topic or given.topics.topic_regex:
        request["topics"] = given.topics.of({"current": request["current"]})["current"]
    elif given.topics:
        request["exclude_topics"] = given.topics.exclude_topic
    planned = plan(**request, **arguments)
    impact = None
    if given.wanted is None and planned.plan.partitions:
        shared = ("brokers", "current", "canary", "rules", "log_dirs", "kafka_version", "min_insync_replicas")
        known = {name: request[name] for name in shared if name in request}
        impact = impact_of(**known, plan=planned.plan, throttle=throttle)
    remarks = [] if given.wanted in (None, "--json") else finding_lines(planned)
    demotes = plan is plan_leaders and any(ARGUMENTS.get(name, name) in request for name in BROKERS)
    accepted = ("LEADER_SKEW",) if demotes else REQUESTED.get(plan, ())
    return Result(
        planned,
        lambda page: write_plan_report(page, given.brokers, planned, impact, throttle, accepted),
        formats={"--reassignment-json": planned.plan.to_json, "--rollback-json": planned.rollback.to_json},
        remarks=remarks if planned.plan.partitions else [*remarks, without_plan(planned)],
        keeps_output=not planned.plan.partitions and bool(planned.unreachable or planned.remaining),
        # A planner never adds a violation, so those that `validate` finds were there before.
        accepted=(*accepted, "ISOLATION_BROKEN"),
        saved=lambda: save_plan(request["current"], planned.plan),
    )


@_planning(plan_isolation)
def isolate(*, partial: Partial = False) -> Arguments:
    """Apply the canary rule to existing topics.

    Moves canary partitions into the canary pod and all other partitions out of it.

    \b
    Examples:
      podstripe isolate --brokers brokers.txt --pods pods.json \\
          --current describe.txt --canary-name canary --canary-interval 10
    """
    return {"partial": partial}


@_planning(plan_drain, *BROKERS)
def drain(*, partial: Partial = False) -> Arguments:
    """Move all replicas off the given brokers.

    Replicas of internal topics stay in place by default. Pass --internal-topics if you are decommissioning the brokers.

    \b
    Examples:
      podstripe drain --brokers brokers.txt --current describe.txt \\
          --broker-list 3 --internal-topics
      podstripe drain ... --rack a --max-moves 100
    """
    return {"partial": partial}


@_planning(plan_fill, *BROKERS)
def fill() -> Arguments:
    """Move replicas onto new brokers.

    Moves replicas until the given brokers have their share of the replicas, of each topic and of the bytes.

    \b
    Examples:
      podstripe fill --brokers brokers.txt --current describe.txt \\
          --broker-list 7,8
    """
    return {}


@_planning(plan_rebalance)
def rebalance() -> Arguments:
    """Even out bytes and topics within each pod.

    Makes the most useful moves first, and shows what each part of the budget achieves. Set the budget with --max-moves
    or --max-bytes. Without sizes, replica counts stand in for bytes.

    \b
    Examples:
      podstripe rebalance --bootstrap-server b:9092 --max-bytes 500GB
    """
    return {}


@_planning(plan_fix)
def fix(*, partial: Partial = False) -> Arguments:
    """Replace lost replicas and fix rack spread.

    A replica counts as lost if its broker is not registered or already hosts another replica of the partition.

    \b
    Examples:
      podstripe fix --brokers brokers.txt --current describe.txt
    """
    return {"partial": partial}


@_planning(plan_replication_factor)
def change_replication_factor(*, replication_factor: ReplicationFactor, partial: Partial = False) -> Arguments:
    """Change the replication factor of topics.

    \b
    Examples:
      podstripe change-replication-factor --brokers brokers.txt \\
          --current describe.txt --topic orders --replication-factor 3
    """
    return {"replication_factor": replication_factor, "partial": partial}


@_planning(plan_leaders, *BROKERS, moves=False)
def balance_leaders() -> Arguments:
    """Balance preferred leaders.

    Only reorders replicas, so no data is copied. The change takes effect after a leader election; see podstripe elect.
    Brokers selected with --broker-list, --pod or --rack are demoted to the end of every replica list.

    \b
    Examples:
      podstripe balance-leaders --brokers brokers.txt \\
          --current describe.txt --internal-topics
      podstripe balance-leaders ... --broker-list 3
    """
    return {}
