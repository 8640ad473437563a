"""`podstripe validate`."""

from __future__ import annotations

from functools import partial
from typing import Annotated

from ..framework.cluster import ClusterOptions, GroupsFile
from ..framework.command import FINDINGS, Result, command
from ..framework.groups import Without
from ..framework.run import Run
from ..framework.shared import Half, MaxDiskPercent, PlanFile


@command(*FINDINGS)
def validate(
    run: Run,
    options: Annotated[ClusterOptions, Without(GroupsFile)],
    plan: PlanFile = None,
    half: Half = None,
    max_disk_percent: MaxDiskPercent = None,
) -> Result:
    """Check a plan before executing it.

    Finds duplicate replicas, unknown or ineligible brokers, isolation violations, partitions in too few racks, leader
    skew and more. Broker and rack checks need --brokers, isolation checks need --pods and a rule, and checks against
    the current assignment need --current. Disk checks need the capacities of a snapshot or a live cluster. Use - as a
    FILE to read standard input.

    \b
    Examples:
      podstripe validate plan.json --bootstrap-server b:9092
      podstripe validate plan.json --brokers brokers.txt --current describe.txt
      podstripe validate generate.txt --half proposed --brokers brokers.txt \\
          --pods pods.json --canary-name canary --canary-interval 10
      podstripe generate ... --reassignment-json | podstripe validate - ...
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.validate import write_validation

    cluster, moves = options.load_with_plan(run, run.read_argument("plan", plan), "validate")
    check = partial(cluster.validate, moves, half=half, max_disk_percent=max_disk_percent)
    checked = check()
    is_one_plan = half is None and "Proposed partition" not in str(moves)
    file = str(plan) if plan is not None and is_one_plan and plan.is_file() else None
    server = options.source.bootstrap_server
    return Result(checked, lambda page: write_validation(page, checked, check(for_apply=True), cluster, file, server))
