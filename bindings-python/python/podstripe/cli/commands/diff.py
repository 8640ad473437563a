"""`podstripe diff`."""

from __future__ import annotations

from ... import diff as compare
from ..._answer import unbuilt
from ..framework.command import Result, command
from ..framework.options import TOPICS
from ..framework.request import Given


@command(needs=("before", "after"), takes=("half", "brokers", *TOPICS, "kafka_version"), cluster=("brokers",))
def diff(given: Given) -> Result:
    """Compare two assignments or plans.

    Shows each changed partition with the reason, then each broker's load before and after. Both inputs can be in any
    format that lists replicas: --describe, --generate or kcat output, or a plan. One of them can be - for standard
    input; --half applies to AFTER. With --brokers, also reports problems that prevent a plan from completing.

    \b
    Examples:
      podstripe diff describe.txt plan.json
      podstripe diff describe.txt generate.txt --half proposed
      podstripe generate ... --reassignment-json | podstripe diff describe.txt -
    \b
    Exit codes: 0 no difference, 1 differences (see --fail-on), 2 bad input.
    """
    from ..reports.diff import write_diff

    found = compare(**given.request)
    return Result(found, lambda page: write_diff(page, found), found=bool(unbuilt(found, "partitions")))
