"""Deploys a build to a live cluster."""

from __future__ import annotations

import shlex
import time
from collections.abc import Callable
from os import PathLike
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..._steps import deploy_step
from .apply import ACTIVE
from .cluster import Cluster
from .commands import Command, Commands, arguments_of
from .journal import opened

if TYPE_CHECKING:
    from ... import DeployStep


def deploy(
    admin: Any,
    restart: Command | None,
    journal: str | PathLike[str],
    *,
    check: Command | None = None,
    undo: Command | None = None,
    confirm: Callable[[DeployStep], bool] | None = None,
    progress: Callable[[DeployStep], None] | None = None,
    dry_run: bool = False,
    timeout: float = 30,
    **options: Any,
) -> DeployStep:
    """Runs a restart command for each broker, canary pod first, and watches through a `KafkaAdminClient`.

    Returns the last step, whose `status` is `"done"` on success. The `options` are those of `podstripe.deploy_step`,
    such as `brokers`, `canary` and `soak_seconds`. With `cancel=True`, `restart` may be `None`.

    A command is a list of arguments, or a string that is split into them. No shell runs it. `{broker}` and `{pod}` are
    replaced in `restart` and in `undo`, which runs after a failure. `check` runs during the soak and must exit with 0.

    The state is kept in the file `journal`, and a call with the same file resumes the deployment. `confirm` is asked
    before the first restart and after the soak. Without it, the deployment ends after the soak unless `promote=True`.
    `progress` receives the other steps. With `dry_run`, the first step is returned and nothing is written or run.

    Raises `ExecutionError` without a permission, or if the cluster does not respond for `timeout` seconds.
    """
    if restart is None and not options.get("cancel"):
        raise TypeError("expected a restart command, or cancel=True")
    given = {"restart": restart, "undo": undo, "check": check}
    templates = {
        kind: arguments_of(kind, command, per_broker=kind != "check")
        for kind, command in given.items()
        if command is not None
    }
    commands, cluster = Commands(templates), Cluster(admin, timeout)
    options |= {"has_check": check is not None, "has_undo": undo is not None}
    with opened(Path(journal), read_only=dry_run) as stored:

        def decide(first: bool = False) -> DeployStep:
            # A command that is seen to have ended must have ended before the snapshot.
            states = commands.states()
            snapshot, build = cluster.observe(sizes=False), shlex.join(templates.get("restart", ()))
            return deploy_step(
                snapshot, int(time.time()), build, journal=stored.text, first=first, commands=states, **options
            )

        step = decide(first=True)
        if dry_run:
            return step
        if step.status in ACTIVE:
            cluster.require_alter()
        if step.status == "confirm" and not step.awaits_promotion:
            if confirm is not None and not confirm(step):
                return step
            stored.store(step.journal)
            step = decide(first=True)
        while True:
            stored.store(step.journal)
            if step.status not in ACTIVE:
                commands.stop()
                return step
            if step.awaits_promotion:
                if confirm is None or not confirm(step):
                    return step
                options["promote"] = True
            else:
                if progress is not None:
                    progress(step)
                commands.start([action for action in step.actions if action.kind != "elect"])
                cluster.perform([action for action in step.actions if action.kind == "elect"])
                cluster.pause()
            step = decide()
