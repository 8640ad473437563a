"""`podstripe can-restart`."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING, Annotated

from ..errors import CommandError, Unreachable
from ..framework.cluster import ClusterOptions, GroupsFile, KafkaVersion, LogDirsFile, MeasureWrites
from ..framework.command import REPORT, Result, command
from ..framework.groups import Without
from ..framework.marks import MarkOptions
from ..framework.options import argument, seconds
from ..framework.rules import DisableRackAware
from ..framework.run import Run
from ..framework.shared import Voters
from ..framework.topic_filter import TopicFilter
from ..layout.page import Page, Tone, say
from ..reports.sections.findings import write_problems
from .rollout import AllowDowntime, Margin

if TYPE_CHECKING:
    from ... import RestartCheck

POLL_SECONDS = 2


@command(*REPORT)
def can_restart(
    run: Run,
    broker: Annotated[int, argument("The id of the broker.")],
    options: Annotated[
        ClusterOptions,
        Without(MeasureWrites, LogDirsFile, MarkOptions, GroupsFile, TopicFilter, DisableRackAware, KafkaVersion),
    ],
    wait: Annotated[int | None, seconds("--wait", "Keep asking for this long, such as 15m. [default: 0s]")] = None,
    margin: Margin = None,
    voters: Voters = None,
    allow_downtime: AllowDowntime = False,
) -> Result:
    """Ask whether a broker may be stopped now.

    For a playbook or a Kubernetes hook. Only reads, and follows the rules of rollout. The answer is also no while
    another broker is down or catching up, while a deployment is unfinished, or if a fact cannot be read.

    \b
    Examples:
      podstripe can-restart 3 --bootstrap-server b:9092
      podstripe can-restart 3 --bootstrap-server b:9092 --wait 15m
    \b
    Exit codes: 0 yes, 1 no, 2 bad input or no connection.
    """
    if wait and options.source.bootstrap_server is None:
        raise CommandError("--wait needs --bootstrap-server")
    deadline, told = time.monotonic() + (wait or 0), None
    while True:
        try:
            cluster = options.load(run, "canRestart", voters=voters)
        except Unreachable as error:
            # The bootstrap server may be the broker that has just been restarted.
            if time.monotonic() >= deadline:
                raise
            reason = str(error)
        else:
            check = cluster.can_restart(broker, margin=margin, allow_downtime=allow_downtime)
            if check.reason is None or _needs_downtime(check) or time.monotonic() >= deadline:
                break
            reason = check.reason
        if reason != told:
            say(f"waiting: {(told := reason)}")
        time.sleep(POLL_SECONDS)
    return Result(check, lambda page: _write(page, check))


def _needs_downtime(check: RestartCheck) -> bool:
    return any(finding.code == "RESTART_NEEDS_DOWNTIME" for finding in check.findings)


def _write(page: Page, check: RestartCheck) -> None:
    page.paragraph(check.overview.headline, Tone.GOOD if check.allowed else Tone.BAD)
    write_problems(page, check, check.not_checked)
    if _needs_downtime(check):
        page.paragraph("pass --allow-downtime if these partitions may be unavailable", Tone.QUIET)
