"""The commands that plan reassignments. They share their options and their report."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial as with_arguments
from inspect import cleandoc
from typing import Annotated, Any

from ... import Cluster, Reassigned
from ..._answer import unbuilt
from ..._reads import DEFAULT_THROTTLE
from ..errors import CommandError
from ..framework.cluster import ClusterOptions, GroupsFile, MinIsr
from ..framework.command import EXPORTS, FINDINGS, AsRollback, Result, command
from ..framework.completion import broker_ids
from ..framework.groups import Without
from ..framework.options import FILTERS, LIMITS, number, option
from ..framework.run import Run
from ..framework.shared import BrokerSelection, MaxBytes, MaxDiskPercent, MaxMovesPerBroker, Throttle
from ..framework.topic_filter import ExcludeInternal, TopicFilter
from ..io.output import has_own_stderr

MaxMoves = Annotated[int | None, number("--max-moves", "Maximum number of replica moves. [default: no limit]", LIMITS)]
InternalTopics = Annotated[
    bool, option("--internal-topics", "Include Kafka's internal topics, such as __consumer_offsets.", FILTERS)
]
Partial = Annotated[bool, option("--partial", "Skip partitions that cannot reach the goal and plan the rest.")]
To = Annotated[list[int] | None, broker_ids("--to", "Move replicas only to these brokers, such as a replacement.")]
NewBrokers = Annotated[
    list[int] | None, broker_ids("--new-brokers", "Empty brokers that are new, not drained, and so may get replicas.")
]

FEW_MOVES = "The plan moves as few replicas as possible. "
SHARED_HELP = """\
Reports the plan's changes, costs and risks. Does not modify the cluster. Use - as a FILE to read standard input.

\b
Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
"""


@dataclass(frozen=True)
class Limits:
    """The limits of a plan, named as in the library."""

    max_moves_per_broker: MaxMovesPerBroker = None
    max_bytes: MaxBytes = None
    max_disk_percent: MaxDiskPercent = None
    max_moves: MaxMoves = None


@dataclass(frozen=True)
class PlannerOptions:
    """The options of every planner. The topic filter selects the topics that may change; all count as load."""

    cluster: Annotated[ClusterOptions, Without(GroupsFile, TopicFilter)]
    topics: Annotated[TopicFilter, Without(ExcludeInternal)]
    limits: Limits
    throttle: Throttle = None
    internal_topics: InternalTopics = False


def _planner(help: str = "") -> Callable[[Callable[..., Result]], Callable[..., int]]:
    """Like `command`, with the planners' output options. Appends `help` and the shared paragraphs to the help."""

    def decorate(function: Callable[..., Result]) -> Callable[..., int]:
        function.__doc__ = f"{cleandoc(function.__doc__ or '')}\n\n{help}{SHARED_HELP}"
        return command(*FINDINGS, AsRollback, *EXPORTS)(function)

    return decorate


def _required(selection: BrokerSelection) -> BrokerSelection:
    if selection.flag() is None:
        raise CommandError("expected one of --broker-list, --pod and --rack")
    return selection


def _plan(
    run: Run,
    options: PlannerOptions,
    planner: Callable[..., Reassigned],
    selection: BrokerSelection | None = None,
    *,
    moves: bool = True,
    **goal: Any,
) -> Result:
    """Calls a planner with the options of its goal. `moves` is whether replicas may move."""
    from ..reports.reassign import outruns_kafkas_tool, write_plan_report
    from ..reports.sections.findings import finding_lines
    from ..reports.sections.next_steps import kafka_recipe, recipe_lines

    cluster = options.cluster.load(run, "reassign")
    topics, throttle = options.topics, options.throttle
    if topics.topic or topics.topic_regex:
        goal["topics"] = topics.names({"current": cluster})["current"]
    else:
        goal["exclude_topics"] = topics.exclude_topic
    if selection is not None:
        goal |= selection.arguments(cluster.brokers)
    if moves:
        goal |= {"throttle": throttle or None, **vars(options.limits)}
    planned = planner(cluster, **goal, internal_topics=options.internal_topics)
    is_empty = not unbuilt(planned.plan, "partitions")
    impact = None if run.format or is_empty else cluster.impact(planned.plan, throttle=throttle)
    remarks = [] if run.format in (None, "--json") else finding_lines(planned)
    server = options.cluster.source.bootstrap_server
    limit = goal.get("max_disk_percent")
    is_for_tool = run.format == "--reassignment-json" and not planned.counts["error"]
    is_refused = is_empty and planned.counts["error"] > 0
    failure = None
    if is_refused and run.format not in (None, "--json"):
        failure = planned.overview.headline
    elif is_empty:
        remarks.append(planned.overview.headline)
    elif is_for_tool and throttle and outruns_kafkas_tool(cluster.impact(planned.plan, throttle=throttle)):
        remarks.append("at this throttle, Kafka's tool would never finish; use a higher one, or apply or batches")
    elif is_for_tool and has_own_stderr():
        for_tool = (throttle or DEFAULT_THROTTLE) if moves else None
        recipe = kafka_recipe(str(run.output or "plan.json"), "rollback.json", for_tool, planned.notes, server)
        remarks += ["to get the rollback: run this again with --rollback-json > rollback.json", *recipe_lines(recipe)]
    return Result(
        planned,
        lambda page: write_plan_report(page, cluster, planned, impact, throttle, run.saved_as, server, limit),
        formats={"--reassignment-json": planned.plan.to_json, "--rollback-json": planned.rollback.to_json},
        remarks=remarks,
        # An empty plan would pass for "nothing to do".
        text=None if failure is None else "",
        failure=failure,
        keeps_output=is_refused or (is_empty and planned.remaining > 0),
        saved=with_arguments(cluster.save_plan, planned),
    )


@_planner(FEW_MOVES)
def isolate(run: Run, options: PlannerOptions, partial: Partial = False) -> Result:
    """Apply the canary rule to existing topics.

    Moves canary partitions into the canary pod and all other partitions out of it.

    \b
    Examples:
      podstripe isolate --bootstrap-server b:9092 --save plan.json
      podstripe isolate --brokers brokers.txt --pods pods.json \\
          --current describe.txt --canary-name canary --canary-interval 10
    """
    return _plan(run, options, Cluster.isolate, partial=partial)


@_planner(FEW_MOVES)
def drain(
    run: Run,
    options: PlannerOptions,
    selection: BrokerSelection,
    partial: Partial = False,
    to: To = None,
    new_brokers: NewBrokers = None,
) -> Result:
    """Move all replicas off the given brokers.

    Includes internal topics, unless you select topics. Afterwards the brokers are retiring: once that is recorded,
    no other plan gives them replicas. If another broker is empty, say whether it is new (--new-brokers or --to) or
    drained (--retiring).

    \b
    Examples:
      podstripe drain --bootstrap-server b:9092 --broker-list 3 \\
          --save plan.json
      podstripe drain --brokers brokers.txt --current describe.txt \\
          --broker-list 3
      podstripe drain ... --rack a --max-moves 100
      podstripe drain ... --broker-list 3 --to 7
    """
    return _plan(
        run, options, Cluster.drain, _required(selection), partial=partial, to=to, new_brokers=new_brokers or None
    )


@_planner(FEW_MOVES)
def fill(run: Run, options: PlannerOptions, selection: BrokerSelection) -> Result:
    """Move replicas onto new brokers.

    Moves replicas until the given brokers have their share of the replicas, of each topic and of the bytes, and a new
    rack has every partition that could use it. Then it evens out the leaders. A retiring or demoted broker returns to
    service if you give its id, or if its whole rack or pod is out of service.

    \b
    Examples:
      podstripe fill --bootstrap-server b:9092 --broker-list 7,8
      podstripe fill --brokers brokers.txt --current describe.txt \\
          --broker-list 7,8
    """
    return _plan(run, options, Cluster.fill, _required(selection))


@_planner()
def rebalance(
    run: Run,
    options: PlannerOptions,
    spread_topics: Annotated[
        bool, option("--spread-topics", "Also copy partitions above the median size to spread their topics.")
    ] = False,
    bytes_only: Annotated[
        bool, option("--bytes-only", "Stop once the bytes are even, and leave racks, topics, counts and leaders.")
    ] = False,
) -> Result:
    """Even out bytes, replicas and leaders in each pod.

    Also spreads partitions over all racks. Makes the most useful moves first; --all shows what each part of the budget
    achieves. Set the budget with --max-moves or --max-bytes. Without sizes, replica counts stand in for bytes.

    \b
    Examples:
      podstripe rebalance --bootstrap-server b:9092 --bytes-only
      podstripe rebalance --bootstrap-server b:9092 --max-bytes 500GB
    """
    return _plan(run, options, Cluster.rebalance, spread_topics=spread_topics, bytes_only=bytes_only)


@_planner(FEW_MOVES)
def fix(run: Run, options: PlannerOptions, partial: Partial = False, new_brokers: NewBrokers = None) -> Result:
    """Replace lost replicas and fix rack spread.

    A replica counts as lost if its broker is not registered or already hosts another replica of the partition.

    \b
    Examples:
      podstripe fix --bootstrap-server b:9092 --save plan.json
      podstripe fix --brokers brokers.txt --current describe.txt
    """
    return _plan(run, options, Cluster.fix, partial=partial, new_brokers=new_brokers or None)


@_planner(FEW_MOVES)
def change_replication_factor(
    run: Run,
    options: PlannerOptions,
    replication_factor: Annotated[int, number("--replication-factor", "Replicas per partition.")],
    allow_fewer_replicas: Annotated[
        bool, option("--allow-fewer-replicas", "Also lower the factor of topics that are not named.")
    ] = False,
    partial: Partial = False,
    new_brokers: NewBrokers = None,
) -> Result:
    """Change the replication factor of topics.

    Only the topics that you select with --topic or --topic-regex lose replicas.

    \b
    Examples:
      podstripe change-replication-factor --bootstrap-server b:9092 \\
          --topic orders --replication-factor 3
      podstripe change-replication-factor --brokers brokers.txt \\
          --current describe.txt --topic orders --replication-factor 3
    """
    return _plan(
        run,
        options,
        Cluster.change_replication_factor,
        replication_factor=replication_factor,
        allow_fewer_replicas=allow_fewer_replicas,
        partial=partial,
        new_brokers=new_brokers or None,
    )


@_planner()
def balance_leaders(
    run: Run,
    options: Annotated[PlannerOptions, Without(Limits, Throttle, MinIsr)],
    selection: BrokerSelection,
) -> Result:
    """Balance preferred leaders, or demote brokers.

    Only reorders replicas, so no data is copied. With sizes, it also balances the bytes that each broker leads. The
    change takes effect after a leader election; see podstripe elect.
    With --topic, it evens out only the leaders of those topics.
    Brokers selected with --broker-list, --pod or --rack are demoted to the end of every replica list, until you fill
    them.

    \b
    Examples:
      podstripe balance-leaders --bootstrap-server b:9092 --save plan.json
      podstripe balance-leaders --brokers brokers.txt \\
          --current describe.txt --internal-topics
      podstripe balance-leaders ... --broker-list 3
    """
    return _plan(run, options, Cluster.balance_leaders, selection, moves=False)
