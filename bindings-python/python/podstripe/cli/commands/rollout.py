"""`podstripe rollout`."""

from __future__ import annotations

from typing import Annotated

from ..framework.cluster import ClusterOptions, GroupsFile, KafkaVersion, LogDirsFile, MeasureWrites
from ..framework.command import FINDINGS, Result, command
from ..framework.groups import Without
from ..framework.marks import MarkOptions
from ..framework.options import number, option, percentage
from ..framework.rules import DisableRackAware
from ..framework.run import Run
from ..framework.shared import Plot, Voters
from ..framework.topic_filter import TopicFilter

Margin = Annotated[int | None, number("--margin", "In-sync replicas to keep above min ISR. [default: 0]")]
PodOrder = Annotated[
    list[str] | None,
    option("--pod", "Pod to restart first. Repeat to set the order. [default: the canary pod]", metavar="NAME"),
]
AllowDowntime = Annotated[
    bool, option("--allow-downtime", "Also schedule restarts that are never safe, as with replication factor 1.")
]
MaxExposure = Annotated[
    int | None,
    percentage(
        "--max-exposure",
        "Fail if a larger share of partitions is in the canary pod, or led by a leader canary. [default: no limit]",
    ),
]
LeaderCanary = Annotated[
    bool, option("--leader-canary", "Start with one broker that leads only canary partitions. Needs no pod.")
]
LeaderCanaryBroker = Annotated[
    int | None, number("--leader-canary-broker", "Use this broker as the leader canary.", metavar="ID")
]


@command(*FINDINGS)
def rollout(
    run: Run,
    options: Annotated[
        ClusterOptions,
        Without(MeasureWrites, LogDirsFile, MarkOptions, GroupsFile, TopicFilter, DisableRackAware, KafkaVersion),
    ],
    strict: Annotated[
        bool,
        option(
            "--strict/--no-strict", "Never restart two replicas of a partition together, even if min ISR allows it."
        ),
    ] = True,
    margin: Margin = None,
    at_once: Annotated[int | None, number("--at-once", "Maximum brokers per step. [default: no limit]")] = None,
    pod_order: PodOrder = None,
    controller: Annotated[
        int | None, number("--controller", "Active controller. [default: read from the cluster]", metavar="ID")
    ] = None,
    plot: Plot = None,
    voters: Voters = None,
    allow_downtime: AllowDowntime = False,
    max_exposure_percent: MaxExposure = None,
    leader_canary: LeaderCanary = False,
    leader_canary_broker: LeaderCanaryBroker = None,
) -> Result:
    """Plan a rolling restart.

    Starts with the canary pod or a leader canary, and groups each pod's brokers into steps that can restart together.
    No step stops two replicas of a partition, takes one below min ISR, or stops a majority of the quorum voters. The
    active controller comes last. Brokers that cannot restart yet are listed first, with the reason. Use - as a FILE
    to read standard input.

    While the whole canary pod is down, later pods get no step. Broken isolation is a warning that states the real
    exposure, and so is a quorum that has no majority without the canary pod. With files, pass --voters to check the
    quorum.

    \b
    Examples:
      podstripe rollout --bootstrap-server b:9092
      podstripe rollout --brokers brokers.txt --pods pods.json \\
          --current describe.txt --canary-name canary --canary-interval 10
      podstripe rollout ... --at-once 2
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.rollout import write_rollout

    cluster = options.load(run, "rollout", voters=voters)
    order = cluster.rollout(
        rule="strict" if strict else "exact",
        margin=margin,
        at_once=at_once,
        pod_order=pod_order,
        controller=controller,
        allow_downtime=allow_downtime,
        max_exposure_percent=max_exposure_percent,
        leader_canary=leader_canary,
        leader_canary_broker=leader_canary_broker,
    )
    if plot is not None:
        from ..reports.plot import plot_rollout

        plot_rollout(order, cluster.brokers, plot)
    return Result(order, lambda page: write_rollout(page, order))
