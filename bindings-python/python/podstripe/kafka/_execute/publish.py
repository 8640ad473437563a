"""Stores the pods and rules in a live cluster."""

from __future__ import annotations

import time
import warnings
from collections.abc import Callable, Mapping
from contextlib import closing
from dataclasses import asdict, replace
from functools import partial
from typing import TYPE_CHECKING, Any

from ... import Canary
from ..._calls import load, publish_step
from .._admin import AdminLike
from .._rule_topic import RuleTopic
from .cluster import Cluster
from .error import ExecutionError
from .lease import POLL_SECONDS, Lease, identity
from .outcome import failure, has_succeeded
from .preparation import Preparation, retrying

if TYPE_CHECKING:
    from ... import PublishStep
    from ...typing import CanaryLike, IdsLike, RulesLike, TextLike


def publish(
    admin: AdminLike,
    *,
    pods: TextLike | Mapping[Any, Any] | None = None,
    canary: CanaryLike | None = None,
    rules: RulesLike | None = None,
    withdraw: bool = False,
    cluster_id: str | None = None,
    confirm: Callable[[PublishStep], bool] | None = None,
    dry_run: bool = False,
    take_over: bool = False,
    ignore_cluster_rule: bool = False,
    timeout: float = 30,
    warn: Callable[[str], None] = warnings.warn,
    retiring: IdsLike | None = None,
    demoted: IdsLike | None = None,
    raise_errors: bool = True,
    allow_fewer_exemptions: bool = False,
    allow_fewer_racks: bool = False,
) -> PublishStep:
    """Stores pods and rules in the cluster through a kafka-python `KafkaAdminClient`, so that every client finds them.

    `pods`, `canary`, `rules` and `cluster_id` are as for `podstripe.load`. What is not given stays as it is published,
    including the pod and the exemptions of `canary`. To end an exemption, pass `allow_fewer_exemptions`. A pod in too
    few racks needs `allow_fewer_racks`.
    `retiring` and `demoted` add to the brokers that the cluster records as such, and need no rule.
    With `withdraw`, the cluster has no rule afterwards. The first call creates the topic `__podstripe_rule`, or
    replicates and compacts one that holds no rule yet.

    Returns the last step. `confirm` receives the change and may decline it. With `dry_run`, that step is returned.
    `take_over`, `warn` and `raise_errors` are as for `apply`. With `ignore_cluster_rule`, records that cannot be read
    are replaced.

    Raises `RunFailedError` if the change is declined, or if someone else has published meanwhile. Raises
    `ExecutionError` without a permission or the lease, or if the cluster does not respond for `timeout` seconds.
    """
    if withdraw and any(given is not None for given in (pods, canary, rules, retiring, demoted)):
        raise TypeError("withdraw cannot be used together with pods, canary, rules, retiring or demoted")
    cluster = Cluster(admin, timeout)
    topic = RuleTopic(cluster.admin)
    by, at = identity()
    lease = Lease("publish", lambda: None, warn, take_over=take_over, publishes=True)

    def observe() -> Callable[..., PublishStep]:
        now = cluster.observe(sizes=False)
        rule = None if canary is None else _with_published_pod(canary, now)
        # A rule without exemptions would keep those of the rule that it replaces.
        base = load(now, canary={"interval": 0}) if allow_fewer_exemptions and (rule or rules) else now
        wanted = load(
            base, pods=pods, canary=rule, rules=rules, cluster_id=cluster_id, retiring=retiring, demoted=demoted
        )
        if problem := cluster.rule_facts.get("ruleProblem"):
            raise ExecutionError(problem)
        return partial(
            publish_step,
            wanted,
            withdraw=withdraw,
            ignore_cluster_rule=ignore_cluster_rule,
            allow_fewer_exemptions=allow_fewer_exemptions,
            allow_fewer_racks=allow_fewer_racks,
            by=by,
            at=at,
        )

    def checked(last: PublishStep) -> PublishStep:
        if raise_errors and not dry_run and not has_succeeded(last):
            raise failure(last)
        return last

    decide = observe()
    step = decide(log=cluster.rule_facts.get("ruleLog"))
    if step.status != "confirm":
        return checked(step)
    preparation = Preparation(cluster, step, warn)
    preparation.check()
    if dry_run or (confirm is not None and not confirm(step)):
        return checked(step)
    if not preparation.run():
        # A consumer may have created the topic, with the cluster's defaults.
        log = retrying(cluster, topic.read)
        cluster.forget_rule()
        decide = observe()
        preparation = Preparation(cluster, decide(log=log, revision=step.revision), warn)
        preparation.check()
        preparation.run()

    def repair() -> None:
        topic.read()
        topic.write(step.repairs)

    def write() -> PublishStep | None:
        log = topic.read()
        if all(any((it["key"], it["value"]) == (own.key, own.value) for it in log["records"]) for own in step.records):
            return replace(step, status="done")
        latest = decide(log=log, revision=step.revision)
        if latest.status != "confirm":
            return latest
        if not lease.confirm(latest.records):
            time.sleep(POLL_SECONDS)
        return None

    retrying(cluster, repair)
    with closing(lease):
        lease.take(cluster)
        while (last := retrying(cluster, write)) is None:
            continue
    return checked(last)


def _with_published_pod(canary: CanaryLike, snapshot: str) -> CanaryLike:
    """Returns a rule with the published pod, if it names none."""
    if not isinstance(canary, Canary | Mapping):
        return canary
    given: dict[str, Any] = dict(asdict(canary) if isinstance(canary, Canary) else canary)
    settings = load(snapshot).summary.settings
    published = settings.published.rules if settings and settings.published else ()
    rules = [it for it in published if it.interval and given.get("pod") in (None, it.pod)]
    if len(rules) != 1:
        return canary
    return given | {"pod": rules[0].pod}
