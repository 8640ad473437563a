"""`podstripe validate`."""

from __future__ import annotations

from ... import validate as check
from ..framework.command import Result, command
from ..framework.options import RULES, TOPICS
from ..framework.request import Given


@command(
    needs=("plan",),
    takes=(
        *("brokers", "racks", "pods", "current", "half", *TOPICS, *RULES, "min_insync_replicas", "kafka_version"),
        *("log_dirs", "max_disk_percent"),
    ),
    cluster=("brokers", "current", "log_dirs"),
)
def validate(given: Given) -> Result:
    """Check a plan before executing it.

    Finds duplicate replicas, unknown or ineligible brokers, isolation violations, partitions in too few racks, leader
    skew and more. Broker and rack checks need --brokers, isolation checks need --pods and a rule, and checks against
    the current assignment need --current. Disk checks need the capacities of a snapshot or a live cluster. Use - as a
    FILE to read standard input.

    \b
    Examples:
      podstripe validate plan.json --brokers brokers.txt --current describe.txt
      podstripe validate generate.txt --half proposed --brokers brokers.txt \\
          --pods pods.json --canary-name canary --canary-interval 10
      podstripe generate ... --reassignment-json | podstripe validate - ...
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.validate import write_validation

    checked = check(**given.request)
    return Result(checked, lambda page: write_validation(page, checked, given.brokers, given.isolated))
