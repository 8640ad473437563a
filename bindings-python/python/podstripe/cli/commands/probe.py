"""`podstripe probe`."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from ..errors import FOUND, INCONCLUSIVE, CommandError, naming, only_one_of
from ..framework.cluster import KafkaVersion
from ..framework.groups import Without
from ..framework.marks import MarkOptions
from ..framework.options import PROBE, file, numbers, seconds
from ..framework.probe_options import ProbeOptions, naming_thresholds
from ..framework.session import Session, changing, interruptible
from ..framework.shared import Yes
from ..io.files import read_text
from ..layout.page import say


@changing
def probe(
    *,
    duration_seconds: Annotated[int | None, seconds("--duration", "Minimum time to probe. [default: 1m]")] = None,
    canaries: Annotated[
        list[int] | None,
        numbers("--broker-list", "Brokers with the new build. [default: the canary pod]", metavar="IDS"),
    ] = None,
    baseline: Annotated[
        Path | None, file("--baseline", "The state before the rollout, from --save-baseline.", PROBE)
    ] = None,
    save_baseline: Annotated[
        Path | None, file("--save-baseline", "Before the rollout, only save the traffic, configs and replicas.", PROBE)
    ] = None,
    probing: ProbeOptions,
    session: Annotated[Session, Without(Yes, MarkOptions, KafkaVersion)],
) -> int:
    """Test the canary brokers as a client.

    Writes to and reads from every broker, and compares errors, damaged records and latency of the canary brokers with
    those of the others. Compares the applications' traffic too. Run it with --save-baseline before your operator or
    playbook restarts the canary pod, and with --baseline afterwards, which also compares their configs and replicas. It
    creates the topic __podstripe_probe and deletes it at the end.

    \b
    Examples:
      podstripe probe --bootstrap-server b:9092 --broker-list 4,5,6
      podstripe probe --bootstrap-server b:9092 --pods pods.json \\
          --canary-name canary --canary-interval 10 --duration 10m
      podstripe probe --bootstrap-server b:9092 --broker-list 4,5,6 \\
          --save-baseline before.json
    \b
    Exit codes: 0 good, 1 bad, 3 inconclusive,
    2 bad input, no permission or no connection, 130 interrupted.
    """
    from ..reports.deployment import ProbeLog

    saving = {"--save-baseline": save_baseline is not None}
    only_one_of({"--no-traffic": probing.traffic is False, "--baseline": baseline is not None} | saving)
    only_one_of({"--duration": duration_seconds is not None} | saving)
    if save_baseline is not None and not save_baseline.resolve().parent.is_dir():
        raise CommandError(f"--save-baseline: the folder of {save_baseline} does not exist")
    log, stored = ProbeLog(session.as_json), None if baseline is None else read_text("--baseline", baseline)
    with (
        interruptible(lambda: "the probe has no verdict"),
        naming_thresholds(),
        naming({"canaries": "--broker-list"} if canaries else {}),
        naming({"baseline": str(baseline)} if baseline else {}),
        session.connect("probeStep") as (_, shared),
        probing.client(shared["admin"], session.server, session.command_config, session.timeout) as client,
    ):
        from ...kafka import probe as run
        from ...kafka._execute.journal import write_durably

        step = run(
            probe_client=client,
            progress=log.write_progress,
            canaries=canaries,
            duration_seconds=duration_seconds,
            thresholds=probing.thresholds,
            traffic=probing.traffic is not False,
            disregard=probing.disregard,
            accept_changes=probing.accept_changes,
            baseline=stored,
            measures_baseline=save_baseline is not None,
            **shared,
        )
        if save_baseline is not None and step.baseline is not None:
            write_durably(save_baseline, step.baseline)
    if session.dry_run:
        say("the probe can run; nothing was changed")
        return 0
    log.write_end(step, save_baseline)
    return 0 if step.status == "done" else FOUND if step.evidence.status == "bad" else INCONCLUSIVE
