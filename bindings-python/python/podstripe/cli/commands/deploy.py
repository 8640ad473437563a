"""`podstripe deploy`."""

from __future__ import annotations

from contextlib import ExitStack
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from ..errors import FOUND, CommandError, naming, only_one_of
from ..framework.groups import Without
from ..framework.marks import MarkOptions
from ..framework.options import PROBE, file, number, option, seconds
from ..framework.probe_options import ProbeOptions, naming_thresholds
from ..framework.session import (
    AllowSuspectLeaders,
    AllowUncoordinated,
    IgnoreClusterRule,
    Session,
    TakeOver,
    changing,
    resumable,
)
from ..framework.shared import Voters
from ..io.paused import DEPLOY_JOURNAL
from ..layout.listing import ids
from ..layout.page import say
from .rollout import AllowDowntime, LeaderCanary, LeaderCanaryBroker, Margin, MaxExposure, PodOrder

if TYPE_CHECKING:
    from ... import DeployStep


@changing
def deploy(
    *,
    restart: Annotated[
        str | None, option("--exec", "Installs the build on {broker} and restarts it. Required.", metavar="COMMAND")
    ] = None,
    leader_canary: LeaderCanary = False,
    leader_canary_broker: LeaderCanaryBroker = None,
    soak_seconds: Annotated[int | None, seconds("--soak", "Time to watch the canary. [default: 10m]")] = None,
    check: Annotated[
        str | None,
        option(
            "--check",
            "Runs every 30 s of the soak, at its end, and after each later restart; must exit with 0.",
            metavar="COMMAND",
        ),
    ] = None,
    undo: Annotated[
        str | None, option("--undo", "Restores the old build on {broker} after a failure.", metavar="COMMAND")
    ] = None,
    verify: Annotated[
        str | None, option("--verify", "Exits with 0 if the restarted {broker} runs the new build.", metavar="COMMAND")
    ] = None,
    pause_seconds: Annotated[int | None, seconds("--pause", "Time between two restarts. [default: 0s]")] = None,
    deadline_seconds: Annotated[
        int | None,
        seconds("--deadline", "Time for a broker to restart and catch up, and for each wait. [default: 15m]"),
    ] = None,
    canary_only: Annotated[
        bool, option("--canary-only", "Stop after the soak. A later call tests the canary again, and goes on.")
    ] = False,
    retry: Annotated[
        bool, option("--retry", "Repeat the step that failed or was interrupted, instead of starting again.")
    ] = False,
    cancel: Annotated[
        bool, option("--cancel", "End the deployment, run --undo if given, and restore the replica order.")
    ] = False,
    allow_suspect_leaders: AllowSuspectLeaders = False,
    journal: Annotated[Path, file("--journal", "State of the deployment.")] = DEPLOY_JOURNAL,
    at_once: Annotated[int | None, number("--at-once", "Maximum brokers per step. [default: 1]")] = None,
    margin: Margin = None,
    pod_order: PodOrder = None,
    voters: Voters = None,
    allow_downtime: AllowDowntime = False,
    allow_uncontained: Annotated[
        bool,
        option("--allow-uncontained", "Deploy although no isolated canary would contain a bad build."),
    ] = False,
    max_exposure_percent: MaxExposure = None,
    allow_uncoordinated: AllowUncoordinated = False,
    probe: Annotated[
        bool, option("--probe/--no-probe", "Test every broker as a client, and stop on a bad verdict.", PROBE)
    ] = True,
    probing: ProbeOptions,
    take_over: TakeOver = False,
    ignore_cluster_rule: IgnoreClusterRule = False,
    session: Annotated[Session, Without(MarkOptions)],
) -> int:
    """Deploy a build, canary first.

    The canary is a pod, or with --leader-canary one broker that leads only canary partitions during the soak. That
    broker then gets its usual share of leaders back, and is judged once more.

    Runs your command for each broker in the order of rollout, when a restart keeps min ISR and the quorum. A restarted
    broker leads only once it is in sync, and its configs and replicas show no danger to the data. Probes all brokers as
    a client, and compares the applications' traffic on both builds. If the new build may be doing harm, moves
    leadership to the old build. After the canary, watches the cluster and asks before it goes on. The same command
    resumes after an interruption, and starts over after a failure. Commands are not run by a shell; {broker}, {host}
    and {pod} are replaced in them. Creates the topic __podstripe_rule if necessary, so that other runs see this one.

    \b
    Examples:
      podstripe deploy --bootstrap-server b:9092 --leader-canary \\
          --exec './install {broker}'
      podstripe deploy --bootstrap-server b:9092 --pods pods.json \\
          --canary-name canary --canary-interval 10 --soak 30m \\
          --exec './install 4.4.1 {broker}' --undo './install 4.4.0 {broker}'
    \b
    Exit codes: 0 success, 1 rejected, declined or failed,
    2 bad input, no permission, no connection or no lease, 130 interrupted.
    """
    from ..reports.deployment import DeployLog

    only_one_of({"--retry": retry, "--cancel": cancel})
    has_probe_options = probing.has_connection or bool(probing.thresholds and not probing.traffic)
    only_one_of({"--no-probe": not probe, "the probe's options": has_probe_options})
    only_one_of({"--no-traffic": probing.traffic is False, "--baseline-time": "baseline_seconds" in probing.thresholds})
    if restart is None and not cancel:
        raise CommandError("Missing option '--exec'; see podstripe deploy --help")
    log = DeployLog(session.as_json, has_undo=undo is not None, has_retry=retry)

    def confirm(step: DeployStep) -> bool:
        log.write_review(step, canary_only=canary_only)
        if step.awaits_promotion:
            return not canary_only and session.ask("Deploy to the other brokers?")
        return session.ask("Start the deployment?")

    with resumable(journal, lambda: _state(log.last)), naming({"journal": str(journal)}), ExitStack() as stack:
        stack.enter_context(naming_thresholds())
        if cancel and undo is not None:
            shared = stack.enter_context(session.connect_for_undo())
        else:
            _, shared = stack.enter_context(session.connect("deployStep"))
        if not cancel:
            client = probing.client(shared["admin"], session.server, session.command_config, session.timeout)
            shared |= {"probe": probe, "probe_client": stack.enter_context(client)}
            shared |= {"traffic": probing.traffic, "disregard": probing.disregard}
        from ...kafka import deploy as run
        from ...kafka._execute.outcome import has_succeeded

        step = run(
            restart=restart,
            journal=journal,
            check=check,
            undo=undo,
            verify=verify,
            pause_seconds=pause_seconds,
            thresholds=probing.thresholds,
            canary_only=canary_only,
            allow_uncontained=allow_uncontained,
            allow_uncoordinated=allow_uncoordinated,
            address=session.server,
            allow_unseen_cluster=session.yes,
            max_exposure_percent=max_exposure_percent,
            confirm=confirm,
            progress=log.write_progress,
            soak_seconds=soak_seconds,
            deadline_seconds=deadline_seconds,
            retry=retry,
            cancel=cancel,
            allow_suspect_leaders=allow_suspect_leaders,
            at_once=at_once,
            margin=margin,
            pod_order=pod_order,
            voters=voters,
            allow_downtime=allow_downtime,
            take_over=take_over,
            ignore_cluster_rule=ignore_cluster_rule,
            accept_changes=probing.accept_changes,
            leader_canary=leader_canary,
            leader_canary_broker=leader_canary_broker,
            warn=say,
            raise_errors=False,
            **shared,
        )
    if session.dry_run and step.status == "cancelled" and step.journal is not None and not session.as_json:
        say(f"would cancel the deployment of {journal}")
    elif step.status != "confirm":
        log.write_end(step)
    elif session.dry_run:
        log.write_review(step, canary_only=canary_only)
    if session.dry_run:
        say("nothing was changed")
        return FOUND if step.status == "rejected" else 0
    if step.status == "confirm":
        again = "run deploy again without --canary-only" if canary_only else "run deploy again"
        say(f"{_state(step)}; {again} to go on" if step.awaits_promotion else "nothing was changed")
        if step.is_restricted:
            say("until then, the replica order stays changed, so apply no other plan; deploy --cancel restores it")
    return 0 if has_succeeded(step, cancel=cancel, canary_only=canary_only) else FOUND


def _state(step: DeployStep | None) -> str | None:
    from ..reports.deployment import without_advice

    if step is None:
        return None
    confirmed = [id for id in step.deployed if id not in step.unconfirmed]
    unknown = f"; unknown build on: {ids(step.unconfirmed)}" if step.unconfirmed else ""
    return f"{without_advice(step.message)} (new build on: {ids(confirmed) or 'none'}{unknown})"
