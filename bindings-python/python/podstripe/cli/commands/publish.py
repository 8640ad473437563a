"""`podstripe publish`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated

from ..errors import FOUND, CommandError, naming
from ..framework.cluster import KafkaVersion, RacksFile
from ..framework.groups import Without, flags_of, options_of
from ..framework.options import option
from ..framework.rules import DisableRackAware, RuleOptions
from ..framework.run import Run
from ..framework.session import (
    AllowFewerRacks,
    IgnoreClusterRule,
    Session,
    TakeOver,
    changing,
    executing,
    interruptible,
)
from ..io.files import read_document
from ..io.live import connected
from ..io.settings import is_typed
from ..layout.page import say

if TYPE_CHECKING:
    from ... import PublishStep


@changing
def publish(
    *,
    withdraw: Annotated[bool, option("--withdraw", "Remove the published pods and rules.")] = False,
    allow_fewer_exemptions: Annotated[
        bool, option("--allow-fewer-exemptions", "Let the rule end an exemption that is published.")
    ] = False,
    allow_fewer_racks: AllowFewerRacks = False,
    take_over: TakeOver = False,
    ignore_cluster_rule: IgnoreClusterRule = False,
    session: Annotated[Session, Without(RacksFile, KafkaVersion, DisableRackAware)],
) -> int:
    """Store the pods and rule in the cluster.

    Shows the change and asks, then writes it to the compacted topic __podstripe_rule, which it creates if necessary.
    From then on, every command finds the rule without any file, and only one apply, deploy or enforce changes the
    cluster at a time. Pods or rules that are not given stay as they are, and so do the exemptions of a canary
    rule that states none.
    No partition moves.
    The topic also records retiring and demoted brokers, with or without a rule. apply does that for its own plans.

    \b
    Examples:
      podstripe publish --bootstrap-server b:9092 --pods pods.json \\
          --canary-name canary --canary-interval 10
      podstripe publish --bootstrap-server b:9092 --retiring 3
      podstripe publish --bootstrap-server b:9092 --withdraw
    \b
    Exit codes: 0 success, 1 rejected or declined,
    2 bad input, no permission, no connection or no lease, 130 interrupted.
    """
    from ..reports.publish import PublishLog

    run, options, log = Run("publish"), session.cluster, PublishLog(session.as_json)
    of_rule, of_marks = ("--pods", *flags_of(options_of(RuleOptions)).values()), ("--retiring", "--demoted")
    contents = (*of_rule, *of_marks)
    if not withdraw and any(map(is_typed, of_marks)) and not any(map(is_typed, of_rule)):
        # The settings in this folder may have an older rule than the cluster.
        given = options.marks.arguments()
    elif not withdraw:
        given = options.rules.arguments(run) | {"pods": run.read("pods", "--pods", options.pods, read_document)}
        given |= options.marks.arguments()
    elif flag := next(filter(is_typed, contents), None):
        raise CommandError(f"--withdraw and {flag} cannot be used together")
    else:
        given = {}

    def confirm(step: PublishStep) -> bool:
        log.write_review(step)
        return session.ask("Withdraw it?" if withdraw else "Publish this?")

    with (
        interruptible(lambda: "run podstripe config to see what the cluster has"),
        naming(run.names),
        connected(session.server, session.command_config, session.timeout) as live,
        executing(),
    ):
        from ...kafka import publish as store

        step = store(
            live.admin,
            withdraw=withdraw,
            cluster_id=options.source.cluster_id,
            confirm=confirm,
            dry_run=session.dry_run,
            take_over=take_over,
            ignore_cluster_rule=ignore_cluster_rule,
            timeout=live.seconds,
            warn=say,
            raise_errors=False,
            allow_fewer_exemptions=allow_fewer_exemptions,
            allow_fewer_racks=allow_fewer_racks,
            **given,
        )
    if step.status != "confirm":
        log.write_end(step)
        return 0 if step.status == "done" else FOUND
    if session.dry_run:
        log.write_review(step)
    say("nothing was changed")
    return 0 if session.dry_run else FOUND
