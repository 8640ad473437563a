"""`podstripe audit`."""

from __future__ import annotations

from typing import Annotated

import typer

from ... import audit as look_over
from ..framework.command import Result, command
from ..framework.options import RULES, TOPICS, integer
from ..framework.request import Given

ReplicationFactor = Annotated[
    int | None,
    typer.Option(
        "--replication-factor",
        metavar="N",
        parser=integer,
        help="Expected replication factor of every topic. [default: not checked]",
    ),
]
AllowEmpty = Annotated[
    bool,
    typer.Option(
        "--allow-empty",
        help="Accept empty input, such as kafka-topics --unavailable-partitions prints for a healthy cluster.",
    ),
]


@command(
    needs=("brokers", "current"),
    takes=("racks", "pods", *TOPICS, *RULES, "min_insync_replicas", "kafka_version"),
    cluster=("brokers", "current"),
)
def audit(given: Given, *, replication_factor: ReplicationFactor = None, allow_empty: AllowEmpty = False) -> Result:
    """Audit a cluster.

    Finds partitions that violate the canary rule, are offline, under min ISR or under-replicated, or span too few
    racks. Also finds brokers with too many leaders or replicas. Use - as a FILE to read standard input.

    \b
    Examples:
      podstripe audit --brokers brokers.txt --current describe.txt
      podstripe audit --brokers brokers.txt --current describe.txt \\
          --pods pods.json --canary-name canary --canary-interval 10
      kafka-topics.sh --describe ... | podstripe audit --current - \\
          --brokers brokers.txt --min-insync-replicas 2
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.audit import write_audit

    audited = look_over(**given.request, replication_factor=replication_factor, allow_empty=allow_empty)
    return Result(audited, lambda page: write_audit(page, audited, given.brokers, given.isolated))
