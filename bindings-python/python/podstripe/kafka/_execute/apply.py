"""Applies a plan to a live cluster."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping
from os import PathLike
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..._calls import apply_step
from .cluster import Cluster
from .journal import opened, write_durably

if TYPE_CHECKING:
    from ... import ApplyStep
    from ...typing import PlanLike

ACTIVE = ("confirm", "running", "waiting")


def rollback_path(journal: Path) -> Path:
    """Returns the rollback file of a run: `plan.rollback.json` for `plan.journal`."""
    return journal.with_name(f"{journal.name.removesuffix('.journal')}.rollback.json")


def apply(
    admin: Any,
    plan: PlanLike | None,
    journal: str | PathLike[str],
    *,
    confirm: Callable[[ApplyStep], bool] | None = None,
    progress: Callable[[ApplyStep], None] | None = None,
    dry_run: bool = False,
    topic_configs: Mapping[str, str] | None = None,
    timeout: float = 30,
    **options: Any,
) -> ApplyStep:
    """Executes a plan, or creates the partitions of a placement, through a kafka-python `KafkaAdminClient`.

    Returns the last step, whose `status` is `"done"` on success. The `options` are those of `podstripe.apply_step`,
    such as `throttle`. With `cancel=True`, `plan` may be `None`.

    The state of the run is kept in the file `journal`, and a call with the same file resumes it. Before the first
    change, the rollback is written next to it: `plan.rollback.json` for `plan.journal`.

    `confirm` receives the validated plan of a new run and may decline it; `progress` receives every later step. With
    `dry_run`, the first step is returned and nothing is written or changed. `topic_configs` apply to created topics.

    Raises `ExecutionError` without a permission, or if the cluster does not respond for `timeout` seconds.
    """
    cluster = Cluster(admin, timeout, topic_configs)
    with opened(Path(journal), read_only=dry_run) as stored:

        def decide(**given: Any) -> ApplyStep:
            return apply_step(cluster.observe(sizes=True), int(time.time()), journal=stored.text, **options, **given)

        step = decide(plan=plan, first=True)
        if dry_run:
            return step
        if step.status == "confirm":
            if step.plan is not None:
                cluster.require_alter()
            if confirm is not None and not confirm(step):
                return step
            if step.rollback is not None:
                write_durably(rollback_path(stored.path), step.rollback)
            stored.store(step.journal)
            # The question may have taken a while.
            step = decide(first=True)
        while True:
            stored.store(step.journal)
            if step.status not in ACTIVE:
                return step
            if progress is not None:
                progress(step)
            failures = cluster.perform(step.actions)
            cluster.pause()
            step = decide(failures=failures)
