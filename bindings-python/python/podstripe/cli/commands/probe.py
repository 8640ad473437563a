"""`podstripe probe`."""

from __future__ import annotations

from typing import Annotated

from ..errors import FOUND, INCONCLUSIVE, naming
from ..framework.cluster import KafkaVersion
from ..framework.groups import Without
from ..framework.options import numbers, seconds
from ..framework.probe_options import ProbeOptions, naming_thresholds
from ..framework.session import Session, Yes, changing, interruptible
from ..layout.page import say


@changing
def probe(
    *,
    duration_seconds: Annotated[int | None, seconds("--duration", "Minimum time to probe. [default: 1m]")] = None,
    canaries: Annotated[
        list[int] | None,
        numbers("--broker-list", "Brokers with the new build. [default: the canary pod]", metavar="IDS"),
    ] = None,
    probing: ProbeOptions,
    session: Annotated[Session, Without(Yes, KafkaVersion)],
) -> int:
    """Test the canary brokers as a client.

    Writes to and reads from every broker, and compares errors, damaged records and latency of the canary brokers with
    those of the others. Run it after your operator or playbook has restarted the canary pod. It creates the topic
    __podstripe_probe and deletes it at the end.

    \b
    Examples:
      podstripe probe --bootstrap-server b:9092 --pods pods.json \\
          --canary-name canary --canary-interval 10 --duration 10m
      podstripe probe --bootstrap-server b:9092 --broker-list 4,5,6
    \b
    Exit codes: 0 good, 1 bad, 3 inconclusive,
    2 bad input, no permission or no connection, 130 interrupted.
    """
    from ..reports.execution import ProbeLog

    log = ProbeLog(session.as_json)
    with (
        interruptible(lambda: "the probe has no verdict"),
        naming_thresholds(),
        naming({"canaries": "--broker-list"} if canaries else {}),
        session.connect(("brokers", "topics")) as (_, shared),
        probing.client(shared["admin"], session.server, session.command_config, session.timeout) as client,
    ):
        from ...kafka import probe as run

        step = run(
            probe_client=client,
            progress=log.write_progress,
            canaries=canaries,
            duration_seconds=duration_seconds,
            thresholds=probing.thresholds,
            **shared,
        )
    if session.dry_run:
        say("the probe can run; nothing was changed")
        return 0
    log.write_end(step)
    return 0 if step.status == "done" else FOUND if step.evidence.status == "bad" else INCONCLUSIVE
