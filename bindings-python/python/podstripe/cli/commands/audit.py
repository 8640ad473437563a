"""`podstripe audit`."""

from __future__ import annotations

from typing import Annotated

from ..errors import naming
from ..framework.cluster import ClusterOptions, GroupsFile
from ..framework.command import FINDINGS, Result, command
from ..framework.groups import Without
from ..framework.options import number, option
from ..framework.run import Run
from ..io.paused import warn_of_leader_canary


@command(*FINDINGS)
def audit(
    run: Run,
    options: Annotated[ClusterOptions, Without(GroupsFile)],
    replication_factor: Annotated[
        int | None, number("--replication-factor", "Expected replication factor of every topic. [default: not checked]")
    ] = None,
    allow_empty: Annotated[
        bool,
        option(
            "--allow-empty",
            "Accept empty input, such as kafka-topics --unavailable-partitions prints for a healthy cluster.",
        ),
    ] = False,
    max_disk_percent: Annotated[
        int | None, number("--max-disk-percent", "Warn about log directories that are fuller. [default: 90]")
    ] = None,
) -> Result:
    """Audit a cluster.

    Checks availability, the fullest disk, the busiest leader, what the failure of one broker or rack would stop, and
    the canary rule. Also finds partitions in too few racks, and brokers with far more or less than their share. Gives
    the command that plans each fix. Use - as a FILE to read standard input.

    \b
    Examples:
      podstripe audit --bootstrap-server b:9092
      podstripe audit --brokers brokers.txt --current describe.txt
      podstripe audit --brokers brokers.txt --current describe.txt \\
          --pods pods.json --canary-name canary --canary-interval 10
      kafka-topics.sh --describe ... | podstripe audit --current - \\
          --brokers brokers.txt --min-insync-replicas 2
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.audit import write_audit

    with naming(run.names, when_empty="--allow-empty"):
        cluster = options.load(run, "audit", allow_empty=allow_empty)
        report = cluster.audit(
            replication_factor=replication_factor, allow_empty=allow_empty, max_disk_percent=max_disk_percent
        )
    if any(it.code == "LEADER_SKEW" for it in report.causes):
        warn_of_leader_canary()
    return Result(report, lambda page: write_audit(page, report, cluster))
