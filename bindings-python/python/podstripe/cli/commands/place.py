"""`podstripe place`."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Annotated, Literal

from ..._summary import UNSHOWN
from ..errors import CommandError
from ..framework.command import REPORT, AsAssignment, AsPlan, Result, SaveFile, command
from ..framework.options import LIMITS, OUTPUT, number, option
from ..framework.run import Run
from ..framework.shared import PlacerOptions
from ..framework.topic_configs import TopicConfig, configs_of
from ..framework.topics import BrokerChoice, NewTopics, PlacementCluster, with_cluster_defaults
from ..io.settings import RULE_OPTIONS, RULE_SWITCHES, typed_arguments
from ..layout.page import say

if TYPE_CHECKING:
    from ... import Placement

EXPECTED = ("KEYS_MOVE", "RACK_RETIRING", UNSHOWN)
"""The warnings that only describe what was asked for."""


@command(*REPORT, AsPlan, AsAssignment, SaveFile)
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
        number("--max-disk-percent", "Disk use above which --balance avoids a broker. [default: 90]", LIMITS),
    ] = None,
    allow_protected_growth: Annotated[
        bool, option("--allow-protected-growth", "Grow a topic although Kafka or a shared service would break.")
    ] = False,
    topic_config: TopicConfig = None,
    fail_on: Annotated[
        Literal["error", "difference", "warning", "never"],
        option(
            "--fail-on",
            "Exit with 1 on errors, and with difference or warning also on those. KEYS_MOVE and "
            "NO_ISOLATED_PARTITION do not count.",
            OUTPUT,
        ),
    ] = "never",
) -> Result:
    """Place new topics and partitions.

    Places them as Kafka's controller would, or with --balance by the cluster's load. Shows each partition's replicas,
    each broker's load, and each topic's exposure to the canary pod. Warns about what Kafka would reject. Does not
    modify the cluster. Use - as a FILE to read standard input.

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
    Exit codes: 0 placed, 1 a protected topic would grow or --fail-on applies,
    2 bad input.
    """
    from ..reports.place import write_placement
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
        require_racks=True,
        allow_protected_growth=allow_protected_growth,
    )
    placement = with_cluster_defaults(call, options.source)
    if run.format == "--replica-assignment" and len(placement.topics) != 1:
        raise CommandError(f"--replica-assignment supports one topic; the files change {len(placement.topics)}")
    remarks = [] if placer.seed is not None and best_of is None else [f"seed {placement.seed}"]
    if any(topic.configs for topic in placement.topics.values()):
        remarks.append("this output cannot hold the topics' configs; use --save and apply")
    server = options.source.bootstrap_server
    given = Arguments(connection(server), typed_arguments(RULE_OPTIONS, RULE_SWITCHES))
    commands = list(resolving_commands(placement.existing or (), given))
    for line in commands if run.format is not None else ():
        say(f"to resolve a difference: {line}")
    # The findings of a very large placement take time, so its warnings are looked at first.
    findings = placement.findings if any(it.code == "PROTECTED_TOPIC" for it in placement.warnings) else ()
    return Result(
        placement,
        lambda page: write_placement(page, cluster, placement, commands, run.saved_as, server),
        shows_warnings=True,
        streams={"--reassignment-json": placement.write_reassignment_json},
        formats={"--replica-assignment": placement.to_replica_assignment},
        remarks=remarks,
        failed=any((it.code, it.severity) == ("PROTECTED_TOPIC", "error") for it in findings),
        failure=_failure(placement, fail_on, is_saved=run.saved_as is not None),
        saved=lambda: cluster.save_plan(placement),
    )


def _failure(placement: Placement, fail_on: str, *, is_saved: bool) -> str | None:
    """Returns why --fail-on applies, if it does. Missing partitions are a difference, unless their plan is saved."""
    if fail_on == "never":
        return None
    codes, severities = {it.code for it in placement.warnings}, {it.severity for it in placement.findings}
    if "error" in severities:
        return "the placement has errors"
    if fail_on == "error":
        return None
    is_pending = placement.existing is not None and bool(placement.topics) and not is_saved
    if "TOPIC_DIFFERS" in codes or (is_pending and fail_on == "difference"):
        return "the cluster differs from the files"
    if any(note.code == "CONFIGS_UNKNOWN" for note in placement.notes):
        return "some configs of the files could not be compared with the cluster"
    if fail_on == "difference" and "PARTIAL_VIEW" in codes:
        return "the cluster's topics are not all known, so the files could not be compared"
    if fail_on == "warning" and ("warning" in severities or codes.difference(EXPECTED)):
        return "the placement has warnings"
    return None
