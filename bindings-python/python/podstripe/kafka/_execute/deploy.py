"""Deploys a build to a live cluster."""

from __future__ import annotations

import shlex
import time
import warnings
from collections.abc import Callable, Sequence
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field
from functools import partial
from os import PathLike
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..._calls import deploy_step
from ..._file_names import numbered_path
from ..._native import is_deployed
from ..._reads import PROBE_TOPIC
from .._admin import AdminLike, Connect
from .apply import ACTIVE
from .commands import Command, Commands, arguments_of
from .error import ExecutionError
from .journal import Journal, opened
from .lease import Lease, is_overruled
from .outcome import failure, has_succeeded
from .preparation import Preparation
from .prober import Prober, delete_topic
from .view import View, unreadable
from .watch import Watch

if TYPE_CHECKING:
    from ... import DeployStep

LEADERSHIP = ("reassign", "elect")
"""The actions that go to Kafka. The others start commands."""


def deploy(
    admin: AdminLike | Connect,
    restart: Command | None,
    journal: str | PathLike[str],
    *,
    check: Command | None = None,
    undo: Command | None = None,
    confirm: Callable[[DeployStep], bool] | None = None,
    progress: Callable[[DeployStep], None] | None = None,
    dry_run: bool = False,
    timeout: float = 30,
    verify: Command | None = None,
    probe: bool = True,
    probe_client: AdminLike | None = None,
    take_over: bool = False,
    warn: Callable[[str], None] = warnings.warn,
    traffic: bool | None = None,
    allow_uncoordinated: bool = False,
    raise_errors: bool = True,
    **options: Any,
) -> DeployStep:
    """Runs a restart command for each broker, canary first, and watches through a `KafkaAdminClient`.

    Returns the last step. The `options` are those of `podstripe.deploy_step`, such as `brokers`, `canary` and
    `soak_seconds`. With `cancel=True`, `restart` may be `None`.

    The canary is a pod, or with `leader_canary=True` one broker that leads only canary partitions during the soak.

    A command is a list of arguments, or a string that is split into them. No shell runs it. `{broker}`, `{host}` and
    `{pod}` are replaced in `restart`, in `verify`, which confirms a restarted broker's build, and in `undo`, which runs
    after a failure. `check` runs during the soak and after each later restart. All must exit with 0.

    Every broker is tested as a client throughout, and a bad verdict fails the deployment. If that is not permitted, the
    deployment is rejected, unless `probe=False`. The probe uses the listener and credentials of `probe_client`, another
    `KafkaAdminClient`, or else those of `admin`.

    With `traffic`, the applications' offsets are compared on both builds, and a bad verdict fails the deployment. The
    default is to do that together with the probe. An application that stops as soon as it reaches the new build holds
    the deployment, unless `disregard` names its topic or group.

    A restarted broker leads only after its configs and replicas have been compared with those before the restart. A
    change that endangers data holds the deployment, unless `accept_changes` names it. A hold or a failure moves the
    suspect brokers to the end of their replica lists, and the order is restored when they are cleared. Until then,
    the rule topic records them, so that other plans do not let them lead. Cancelling does not clear them, except
    with `undo` or `allow_suspect_leaders=True`.

    The state is kept in the file `journal`, and a call with the same file resumes the deployment. `confirm` is asked
    before the first restart and after the soak. Without it, pass `promote=True` to go on after the soak, or
    `canary_only=True` to end there. `progress` receives the other steps. With `dry_run`, the first step is returned
    and nothing is written or run.

    A published rule and the cluster's lease apply as they do to `apply`, which describes `take_over`, `warn` and
    `ignore_cluster_rule`. An undo waits for neither. If the cluster has no rule topic, the deployment creates it, so
    that other runs see its lease and its suspects. With `allow_uncoordinated`, it does not.

    To undo a build that has made the cluster unreachable, pass a function that connects as `admin`. It is called until
    it succeeds. The undo starts without it only if `address` has a bootstrap server that the journal has recorded, or
    with `allow_unseen_cluster=True`.

    Raises `RunFailedError`, whose `result` is the last step, if the deployment is rejected, declined, held, failed or
    not promoted. With `raise_errors=False` or `dry_run`, that step is returned. Raises `ExecutionError` without a
    permission, or if the cluster does not respond for `timeout` seconds and no undo can run.
    """
    if restart is None and not options.get("cancel"):
        raise TypeError("expected a restart command, or cancel=True")
    for name, value in {"probe": probe, "allow_uncoordinated": allow_uncoordinated}.items():
        if not isinstance(value, bool):
            raise TypeError(f"{name}: expected True or False, got {value!r}")
    if traffic not in (True, False, None):
        raise TypeError(f"traffic: expected True, False or None, got {traffic!r}")
    given = {"restart": restart, "undo": undo, "check": check, "verify": verify}
    templates = {
        kind: arguments_of(kind, command, per_broker=kind != "check")
        for kind, command in given.items()
        if command is not None
    }
    options |= {f"has_{kind}": kind in templates for kind in ("check", "undo", "verify")}
    is_cancelling = bool(options.get("cancel"))
    has_probe = (probe or probe_client is not None) and not is_cancelling
    options |= {"build": shlex.join(templates.get("restart", ())), "has_probe": has_probe}
    options |= {"tests_features": True, "watches_traffic": has_probe if traffic is None else traffic}
    options |= {"inspects_brokers": True, "take_over": take_over}
    with opened(Path(journal), read_only=dry_run) as stored, ExitStack() as stack:
        if not (dry_run or is_cancelling) and stored.text is not None and is_deployed(stored.text):
            stack.callback(_set_aside_unless_replaced, stored, stored.text, warn)
        is_optional = bool(options.get("ignore_cluster_rule"))
        lease = Lease("deploy", stored.identify, warn, take_over=take_over, is_optional=is_optional)
        driver = _Driver(View(admin, timeout, stack), stored, Commands(templates), options, lease, warn)
        driver.may_create_rule_topic = not allow_uncoordinated
        stack.callback(driver.clean_up, dry_run)
        step = driver.begin(probe_client)
        if dry_run:
            return step
        try:
            step = driver.run(step, confirm, progress)
        except KeyboardInterrupt:
            # The terminal's signal does not reach the commands, which have their own sessions.
            driver.commands.stop()
            raise
    if raise_errors and not has_succeeded(step, cancel=is_cancelling, canary_only=bool(options.get("canary_only"))):
        raise failure(step)
    return step


def _set_aside_unless_replaced(journal: Journal, earlier: str, warn: Callable[[str], None]) -> None:
    """Renames the journal of the previous deployment if this one has not started. An undo would otherwise undo that."""
    if journal.text == earlier:
        with suppress(OSError):
            kept = journal.path.rename(numbered_path(journal.path))
            warn(f"the journal of the previous deployment is now {kept}; to undo that deployment, use this journal")


@dataclass
class _Driver:
    view: View
    journal: Journal
    commands: Commands
    options: dict[str, Any]
    lease: Lease
    warn: Callable[[str], None]
    prober: Prober | None = None
    watch: Watch = field(default_factory=Watch)
    reported: set[str] = field(default_factory=set)
    preparation: Preparation | None = None
    """Set by `begin` if the deployment has to create the rule topic."""
    may_create_rule_topic: bool = True

    def begin(self, probe_client: AdminLike | None) -> DeployStep:
        """Returns the first step, once it is known whether the probe can run and the rule topic can be created."""
        if self.journal.text is not None:
            # The brokers with the new build must be known before the first read, so that it can avoid them.
            # Only a cancellation lists those of an ended deployment. Neither step is stored or performed.
            peek = partial(
                deploy_step, unreadable("not read yet"), 0, "", journal=self.journal.text, inspects_brokers=True
            )
            self.view.deployed = peek(first=True, cancel=True).deployed
            unfinished = peek()
            self.view.reads_rule = not (unfinished.is_undoing or self.options.get("cancel"))
            if self.options.get("cancel") and self.options["has_undo"] and not unfinished.is_undoing:
                self._warn_of_interrupted(unfinished.unconfirmed)
        step = self.decide(first=True)
        if (cluster := self.view.cluster) is None:
            return step
        problems: dict[str, Any] = {}
        if step.probing is not None:
            self.prober = Prober(cluster, probe_client)
            if problem := self.prober.obstacle(step.probing, self.view.deployed):
                problems |= {"has_probe": False, "probe_problem": problem}
        if step.rule_topic is not None:
            self.preparation = Preparation(cluster, step.rule_topic, self.warn)
            if problem := self.preparation.obstacle():
                problems["rule_topic_problem"] = problem
        self.options |= problems
        return self.decide(first=True) if problems else step

    def _warn_of_interrupted(self, brokers: Sequence[int]) -> None:
        """A command outlives a driver that was killed, and an undo does not wait for it."""
        for broker in brokers:
            self.warn(
                f"the restart of broker {broker} was interrupted, and podstripe cannot check that its command has "
                "ended. If it still runs, stop it now, or it may install the new build after the undo"
            )

    def decide(self, *, first: bool = False) -> DeployStep:
        # A command that is seen to have ended must have ended before the snapshot.
        states, cluster = self.commands.states(), self.view.read()
        if self.view.error is not None and not (self.options["has_undo"] and self.view.deployed):
            raise self.view.error
        samples = None if self.prober is None else self.prober.samples()
        known: dict[str, Any] = {"journal": self.journal.text, "first": first, "commands": states, "samples": samples}
        if (connected := self.view.cluster) is not None:
            servers = connected.admin.config["bootstrap_servers"]
            self.options.setdefault("address", servers if isinstance(servers, str) else ",".join(servers))
            is_missing = self.view.reads_rule and not connected.has_rule_topic
            known["creates_rule_topic"] = self.may_create_rule_topic and is_missing
        step = deploy_step(now=int(time.time()), **cluster, **known, **self.watch.arguments(), **self.options)
        self.watch.remember(step)
        if self.view.error is not None and step.status == "stopped":
            self.journal.store(step.journal)
            raise ExecutionError(step.message) from self.view.error
        self.view.deployed = step.deployed or self.view.deployed
        return step

    def run(
        self,
        step: DeployStep,
        confirm: Callable[[DeployStep], bool] | None,
        progress: Callable[[DeployStep], None] | None,
    ) -> DeployStep:
        """Runs the deployment from its first step to its last."""
        if step.status in ACTIVE and self.view.cluster is not None and not self.options.get("cancel"):
            self.view.cluster.require_alter()
        if (
            (step.status in ACTIVE or step.status == "rejected")
            and not is_overruled(step.findings)
            and self._take_lease(step)
        ):
            step = self.decide(first=True)
        is_new = step.status == "confirm" and not step.awaits_promotion
        if is_new and confirm is not None and not confirm(step):
            return step
        if step.rule_topic is not None and self.preparation is not None and self.view.cluster is not None:
            self.preparation.run()
            self.lease.take_new(self.view.cluster)
            self.may_create_rule_topic = False
            # Another run may have been quicker. If not, the deployment starts as it was confirmed.
            if (latest := self.decide(first=True)).status not in ACTIVE:
                return latest
            step = step if is_new else latest
        if is_new:
            self.journal.store(step.journal)
            step = self.decide(first=True)
        is_first = True
        while True:
            # The journal records a restart as begun, so the lease is confirmed first.
            if step.status in ACTIVE and not self._may_act(step):
                time.sleep(1)
                # Only a first step resumes or retries, so one that is discarded is asked for again.
                step = self.decide(first=is_first)
                continue
            self.journal.store(step.journal)
            if step.demotions is not None:
                self.lease.demote(self.view.cluster, step.demotions)
            is_first = False
            if step.status not in ACTIVE:
                self.commands.stop()
                return step
            if step.awaits_promotion:
                if confirm is None or not confirm(step) or self.options.get("canary_only"):
                    return step
                self.options["promote"] = True
            else:
                if progress is not None:
                    progress(step)
                self._act(step)
            step = self.decide()

    def _take_lease(self, step: DeployStep) -> bool:
        """Returns whether the lease was taken just now. A repair only asks for it in the background."""
        if step.is_undoing and self.view.reads_rule:
            self.lease.check()
            self.view.reads_rule = False
        if (cluster := self.view.cluster) is None:
            return False
        if self.view.reads_rule:
            return self.lease.take(cluster)
        self.lease.offer(cluster)
        return False

    def _may_act(self, step: DeployStep) -> bool:
        if self._take_lease(step):
            return False
        if not self.view.reads_rule:
            return True
        self.lease.check()
        return all(action.kind != "restart" for action in step.actions) or self.lease.confirm()

    def _act(self, step: DeployStep) -> None:
        self.commands.start([action for action in step.actions if action.kind not in LEADERSHIP])
        if (cluster := self.view.cluster) is None:
            return time.sleep(1)
        # The build may be the cause of an error, so it must not keep the undo from running.
        tolerated = [ExecutionError] if self.options["has_undo"] and step.deployed else []
        # Stopping the probe can take seconds, which a hand-back must not wait for.
        with suppress(*tolerated):
            self._report(cluster.perform([action for action in step.actions if action.kind == "reassign"]))
            cluster.perform([action for action in step.actions if action.kind == "elect"])
        self.watch.follow(step, cluster.admin)
        if self.prober is not None and step.probing is None:
            self.prober.stop()
        elif self.prober is not None and step.probing is not None:
            with suppress(*tolerated):
                self.prober.follow(step.probing)
        return cluster.pause()

    def _report(self, rejections: list[dict[str, Any]]) -> None:
        """Warns once about each reason for which Kafka rejects a replica order, such as a cordoned broker."""
        for it in rejections:
            if it["error"] not in self.reported:
                self.reported.add(it["error"])
                self.warn(f"Kafka rejects a new replica order for {it['topic']}-{it['partition']}: {it['error']}")

    def clean_up(self, dry_run: bool) -> None:
        """Deletes the probe's topic and releases the lease. Cancelling also deletes a topic that was left over."""
        self.watch.stop()
        if self.prober is not None:
            self.prober.stop()
        cluster = self.view.cluster
        # After a takeover, the other run may be using the topic.
        if cluster is not None and cluster.observer is not None and not dry_run and not self.lease.is_lost:
            # Without a journal, the topic may belong to someone else's deployment.
            cancels_own = self.options.get("cancel") and self.journal.text is not None
            is_left_over = cancels_own and cluster.observer.has_topic(PROBE_TOPIC)
            if is_left_over or (self.prober is not None and self.prober.has_started):
                delete_topic(cluster)
        self.lease.close()
