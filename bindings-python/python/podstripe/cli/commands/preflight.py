"""`podstripe preflight`."""

from __future__ import annotations

from typing import Annotated

import podstripe

from ..errors import CommandError
from ..framework.cluster import ClusterOptions, GroupsFile, KafkaVersion, MeasureWrites, MinIsr
from ..framework.command import FINDINGS, Result, command
from ..framework.groups import Without
from ..framework.marks import MarkOptions
from ..framework.options import number, numbers, option
from ..framework.run import Run
from ..framework.shared import MaxDiskPercent, WhatIfOptions
from ..framework.topic_filter import TopicFilter


@command(*FINDINGS)
def preflight(
    run: Run,
    options: Annotated[
        ClusterOptions, Without(MeasureWrites, GroupsFile, MarkOptions, TopicFilter, MinIsr, KafkaVersion)
    ],
    what_if: WhatIfOptions,
    max_disk_percent: MaxDiskPercent = None,
    topic: Annotated[list[str] | None, option("--topic", "Planned topic. Can be repeated.", metavar="NAME")] = None,
    partitions: Annotated[int | None, number("--partitions", "Number of partitions per --topic.")] = None,
    factors: Annotated[
        list[int] | None,
        numbers(
            "--replication-factor",
            "Replication factors to check. With --topic, the replication factor of those topics. [default: 3]",
            metavar="N[,N]",
        ),
    ] = None,
    without_internal_topics: Annotated[
        bool, option("--without-internal-topics", "Exclude __consumer_offsets and __transaction_state.")
    ] = False,
) -> Result:
    """Check pods and the canary rule before use.

    Shows whether there are enough brokers for each replication factor, what happens to new topics while a whole pod is
    fenced or shutting down, each topic's exposure, the resulting load, and whether each pod's disks hold its data.
    Topics come from --current or --topic. A topic's exposure is below the target if its partition count is not a
    multiple of the interval. Use - as a FILE to read standard input.

    \b
    Examples:
      podstripe preflight --bootstrap-server b:9092
      podstripe preflight --brokers brokers.txt --pods pods.json \\
          --canary-name canary --canary-interval 10
      podstripe preflight --brokers brokers.txt --pods pods.json \\
          --canary-name canary --canary-interval 10 \\
          --topic orders --partitions 20 --replication-factor 3
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.preflight import write_preflight

    cluster = options.load(run, "preflight")
    if topic and factors is not None and len(factors) > 1:
        raise CommandError("--replication-factor: expected one number with --topic")
    if partitions is not None and not topic:
        raise CommandError("--partitions needs --topic")
    report = cluster.preflight(
        topics=[podstripe.Topic(name, partitions, factors[0] if factors else None) for name in topic or ()] or None,
        replication_factors=factors,
        internal_topics=False if without_internal_topics else None,
        what_if=what_if.argument(),
        max_disk_percent=max_disk_percent,
    )
    return Result(report, lambda page: write_preflight(page, report))
