"""Runs the probe on its own."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from ..._calls import probe_step
from .cluster import Cluster
from .error import ExecutionError
from .observer import ProbeObserver
from .prober import TOPIC, Prober, delete_topic
from .routing import avoiding

if TYPE_CHECKING:
    from ... import ProbeStep


def probe(
    admin: Any,
    *,
    probe_client: Any = None,
    progress: Callable[[ProbeStep], None] | None = None,
    dry_run: bool = False,
    timeout: float = 30,
    **options: Any,
) -> ProbeStep:
    """Writes to and reads from every broker, and compares the canary brokers with the others.

    Returns the last step, whose `status` is `"done"` only if the build is good; its `evidence` has the figures. The
    `options` are those of `podstripe.probe_step`, such as `brokers` and `canary`, or `canaries`.

    `admin` is a kafka-python `KafkaAdminClient`, which creates the probe's topic and deletes it afterwards. The probe
    uses the listener and credentials of `probe_client`, another such client, or else those of `admin`. `progress`
    receives every step. With `dry_run`, the permissions are checked and the first step is returned.

    Raises `ExecutionError` without a permission, or if the cluster does not respond for `timeout` seconds.
    """
    cluster, started = Cluster(admin, timeout), int(time.time())
    prober, observer = Prober(cluster, probe_client), ProbeObserver(TOPIC)

    def decide() -> ProbeStep:
        snapshot = cluster.ask(observer.snapshot)
        return probe_step(snapshot, int(time.time()), started=started, samples=prober.samples(), **options)

    canaries: list[int] = []
    with avoiding(admin, lambda: canaries):
        # The first read may go to a canary that hides the topic, so it serves only to find the canaries.
        canaries += (row.broker for row in decide().evidence.brokers)
        step = decide()
        # A topic that exists already may be in use by a deployment.
        owns_topic = not step.probing.targets
        try:
            if problem := prober.obstacle(step.probing, canaries):
                raise ExecutionError(f"cannot probe: {problem}")
            while not dry_run and step.status == "running":
                if progress is not None:
                    progress(step)
                prober.follow(step.probing)
                cluster.pause()
                step = decide()
            return step
        finally:
            prober.stop()
            if prober.has_started and owns_topic:
                delete_topic(cluster)
