"""`podstripe place`."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Annotated, Literal

from ..errors import CommandError
from ..framework.command import EXPORTS, REPORT, AsAssignment, Ignore, Result, command
from ..framework.options import LIMITS, OUTPUT, number, option
from ..framework.run import Run
from ..framework.shared import PlacerOptions
from ..framework.topic_configs import TopicConfig, configs_of
from ..framework.topics import BrokerChoice, NewTopics, PlacementCluster, with_cluster_defaults
from ..io.settings import RULE_OPTIONS, RULE_SWITCHES, typed_arguments
from ..layout.page import say
from ..layout.remarks import warning_lines

if TYPE_CHECKING:
    from ... import Placement


@command(Ignore, *REPORT, *EXPORTS, AsAssignment)
def place(
    run: Run,
    options: PlacementCluster,
    placer: PlacerOptions,
    new: NewTopics,
    choice: BrokerChoice,
    best_of: Annotated[
        int | None,
        number("--best-of", "Try N seeds and use the most balanced placement. Prints the chosen seed. [default: 1]"),
    ] = None,
    max_disk_percent: Annotated[
        int | None,
        number("--max-disk-percent", "Disk use above which a broker is avoided. [default: 90]", LIMITS),
    ] = None,
    allow_protected_growth: Annotated[
        bool, option("--allow-protected-growth", "Grow a topic although Kafka or a shared service would break.")
    ] = False,
    topic_config: TopicConfig = None,
    fail_on: Annotated[
        Literal["error", "difference", "warning", "never"],
        option(
            "--fail-on",
            "Exit with 1 on findings of this severity or higher. difference is like error, but also fails if the "
            "cluster may differ from the files.",
            OUTPUT,
        ),
    ] = "warning",
) -> Result:
    """Place new topics and partitions.

    Places them as Kafka's controller would, or with --balance by the cluster's load. Avoids doubtful brokers, such as
    retiring or full ones. Shows each partition's replicas, each broker's load, and each topic's exposure to the canary
    pod. Reports what Kafka would reject. Does not modify the cluster. Use - as a FILE to read standard input.

    A topics file is the desired state: missing topics are created, shorter ones grow, and the others are left alone.
    Other differences are shown with the commands that resolve them. A topic may list its own replicaAssignment.

    Kafka's tools do not show pods, so pass --pods. kcat also omits racks, so its output needs --racks or
    --disable-rack-aware.

    \b
    Examples:
      podstripe place --bootstrap-server b:9092 --topic orders \\
          --partitions 12 --replication-factor 3 --balance --save plan.json
    \b
      Without a connection, and with a canary rule:
      kafka-cluster.sh list-endpoints --include-fenced-brokers \\
          --bootstrap-server b:9092 > brokers.txt
      podstripe place --brokers brokers.txt --pods pods.json --topic orders \\
          --partitions 20 --replication-factor 3 \\
          --canary-name canary --canary-interval 10
    \b
      Create or grow the topics of a file:
      podstripe place --bootstrap-server b:9092 --topics-file topics.yaml \\
          --balance --save plan.json
      podstripe apply plan.json --bootstrap-server b:9092
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.place import infos_of, write_placement
    from ..reports.sections.differences import Arguments, resolving_commands
    from ..reports.sections.next_steps import connection

    topics = new.arguments(run, configs_of(topic_config))
    cluster = new.load(
        run, options, needs_sizes=choice.balance or max_disk_percent is not None or new.expected_bytes is not None
    )
    new.require_one("--replica-assignment supports", run.format == "--replica-assignment")
    call = partial(
        cluster.place,
        **topics,
        **vars(placer),
        **choice.arguments(),
        best_of=best_of,
        max_disk_percent=max_disk_percent,
        allow_protected_growth=allow_protected_growth,
    )
    placement = with_cluster_defaults(call, options.source)
    if run.format == "--replica-assignment" and len(placement.topics) != 1:
        raise CommandError(f"--replica-assignment supports one topic; the files change {len(placement.topics)}")
    remarks = [] if placer.seed is not None and best_of is None else [f"seed {placement.seed}"]
    if run.format is not None:
        remarks += warning_lines([*placement.warnings, *infos_of(placement)], is_brief=True)
    run.fail_on = "error" if fail_on == "difference" else fail_on
    server = options.source.bootstrap_server
    given = Arguments(connection(server), typed_arguments(RULE_OPTIONS, RULE_SWITCHES))
    commands = list(resolving_commands(placement.existing or (), given))
    for line in commands if run.format is not None else ():
        say(f"to resolve a difference: {line}")
    return Result(
        placement,
        lambda page: write_placement(page, cluster, placement, commands, run.saved_as, server),
        streams={"--reassignment-json": placement.write_reassignment_json},
        formats={"--replica-assignment": placement.to_replica_assignment},
        remarks=remarks,
        failure=_difference(placement, is_saved=run.saved_as is not None) if fail_on == "difference" else None,
        saved=partial(cluster.save_plan, placement),
    )


def _difference(placement: Placement, *, is_saved: bool) -> str | None:
    """Returns why the cluster may not match the files. Missing partitions count, unless their plan is saved."""
    codes = {it.code for it in placement.warnings}
    if "TOPIC_DIFFERS" in codes or (placement.existing is not None and placement.topics and not is_saved):
        return "the cluster differs from the files"
    if "CONFIGS_UNKNOWN" in codes:
        return "some configs of the files could not be compared with the cluster"
    if "PARTIAL_VIEW" in codes:
        return "the cluster's topics are not all known, so the files could not be compared"
    return None
