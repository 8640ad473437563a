"""`podstripe deploy`."""

from __future__ import annotations

from contextlib import ExitStack
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from ..errors import FOUND, CommandError, naming, only_one_of
from ..framework.options import Voters, duration, integer
from ..framework.probe_options import HEADING, ProbeOptions
from ..framework.session import Session, changing, resumable
from ..layout.listing import ids
from ..layout.page import say
from .rollout import AllowDowntime, Margin, MaxExposure, PodOrder

if TYPE_CHECKING:
    from ... import DeployStep

Restart = Annotated[
    str | None,
    typer.Option("--exec", metavar="COMMAND", help="Installs the build on {broker} and restarts it. Required."),
]
Check = Annotated[
    str | None,
    typer.Option(
        "--check",
        metavar="COMMAND",
        help="Runs every 30 s of the soak, at its end, and after each later restart; must exit with 0.",
    ),
]
Undo = Annotated[
    str | None, typer.Option("--undo", metavar="COMMAND", help="Restores the old build on {broker} after a failure.")
]
Verify = Annotated[
    str | None,
    typer.Option("--verify", metavar="COMMAND", help="Exits with 0 if the restarted {broker} runs the new build."),
]
Probe = Annotated[
    bool | None,
    typer.Option(
        "--probe/--no-probe",
        help="Test every broker as a client, and stop on a bad verdict. [default: if permitted]",
        show_default=False,
        rich_help_panel=HEADING,
    ),
]
Pause = Annotated[
    int | None,
    typer.Option("--pause", metavar="DURATION", parser=duration, help="Time between two restarts. [default: 0s]"),
]
AllowUncontained = Annotated[
    bool,
    typer.Option(
        "--allow-uncontained", help="Deploy without a canary partition, or with the quorum's majority in the pod."
    ),
]
Soak = Annotated[
    int | None,
    typer.Option("--soak", metavar="DURATION", parser=duration, help="Time to watch the canary pod. [default: 10m]"),
]
Deadline = Annotated[
    int | None,
    typer.Option(
        "--deadline",
        metavar="DURATION",
        parser=duration,
        help="Time for a broker to restart and catch up, and for each wait. [default: 15m]",
    ),
]
AtOnce = Annotated[
    int | None, typer.Option("--at-once", metavar="N", parser=integer, help="Maximum brokers per step. [default: 1]")
]
CanaryOnly = Annotated[
    bool, typer.Option("--canary-only", help="Stop after the soak. A later call soaks again, and goes on.")
]
Retry = Annotated[
    bool, typer.Option("--retry", help="Repeat the step that failed or was interrupted, instead of starting again.")
]
Cancel = Annotated[bool, typer.Option("--cancel", help="End the deployment, and run --undo if it is given.")]
JournalFile = Annotated[Path, typer.Option("--journal", metavar="FILE", help="State of the deployment.")]


@changing
def deploy(
    session: Session,
    probing: ProbeOptions,
    *,
    restart: Restart = None,
    soak: Soak = None,
    check: Check = None,
    undo: Undo = None,
    verify: Verify = None,
    pause: Pause = None,
    deadline: Deadline = None,
    canary_only: CanaryOnly = False,
    retry: Retry = False,
    cancel: Cancel = False,
    journal: JournalFile = Path("deploy.journal"),
    at_once: AtOnce = None,
    margin: Margin = None,
    pod: PodOrder = None,
    voters: Voters = None,
    allow_downtime: AllowDowntime = False,
    allow_uncontained: AllowUncontained = False,
    max_exposure: MaxExposure = None,
    probe: Probe = None,
) -> int:
    """Deploy a build, canary pod first.

    Runs your command for each broker in the order of rollout, when a restart keeps min ISR and the quorum. Waits until
    the broker has restarted and is back in sync, and probes all brokers as a client. After the canary pod, watches the
    cluster and asks before it goes on. Run the same command again to resume. Commands are not run by a shell; {broker},
    {host} and {pod} are replaced in them.

    \b
    Examples:
      podstripe deploy --bootstrap-server b:9092 --pods pods.json \\
          --canary-name canary --canary-interval 10 --soak 30m \\
          --exec './install 4.4.1 {broker}' --undo './install 4.4.0 {broker}'
    \b
    Exit codes: 0 success, 1 rejected, declined or failed,
    2 bad input, no permission or no connection, 130 interrupted.
    """
    from ..reports.execution import DeployLog

    only_one_of({"--retry": retry, "--cancel": cancel})
    has_probe_options = probing.has_connection or bool(probing.thresholds)
    only_one_of({"--no-probe": probe is False, "the probe's options": has_probe_options})
    if restart is None and not cancel:
        raise CommandError("Missing option '--exec'; see podstripe deploy --help")
    log = DeployLog(session.as_json)

    def confirm(step: DeployStep) -> bool:
        log.write_review(step)
        if step.awaits_promotion:
            return not canary_only and session.ask("Deploy to the other brokers?")
        return session.ask("Start the deployment?")

    with resumable(journal, lambda: _state(log.last)), naming({"journal": str(journal)}), ExitStack() as stack:
        if cancel and undo is not None:
            shared = stack.enter_context(session.connect_for_undo())
        else:
            _, shared = stack.enter_context(session.connect(("brokers", "topics")))
        if not cancel:
            client = probing.client(shared["admin"], session.server, session.config, session.timeout)
            shared |= {"probe": "auto" if probe is None else probe, "probe_client": stack.enter_context(client)}
        from ...kafka import deploy as run

        step = run(
            restart=restart,
            journal=journal,
            check=check,
            undo=undo,
            verify=verify,
            pause_seconds=pause,
            thresholds=probing.thresholds,
            canary_only=canary_only,
            allow_uncontained=allow_uncontained,
            max_exposure_percent=max_exposure,
            confirm=confirm,
            progress=log.write_progress,
            soak_seconds=soak,
            deadline_seconds=deadline,
            retry=retry,
            cancel=cancel,
            at_once=at_once,
            margin=margin,
            pod_order=pod,
            voters=voters,
            allow_downtime=allow_downtime,
            **shared,
        )
    if step.status != "confirm":
        log.write_end(step)
    elif session.dry_run:
        log.write_review(step)
    if session.dry_run:
        say("nothing was changed")
        return FOUND if step.status == "rejected" else 0
    if step.status == "confirm":
        say(f"{_state(step)}; run deploy again to go on" if step.awaits_promotion else "nothing was changed")
        return 0 if step.awaits_promotion and canary_only else FOUND
    return 0 if step.status == ("cancelled" if cancel else "done") else FOUND


def _state(step: DeployStep | None) -> str | None:
    if step is None:
        return None
    confirmed = [id for id in step.deployed if id not in step.unconfirmed]
    unknown = f"; unknown build on: {ids(step.unconfirmed)}" if step.unconfirmed else ""
    return f"{step.message} (new build on: {ids(confirmed) or 'none'}{unknown})"
