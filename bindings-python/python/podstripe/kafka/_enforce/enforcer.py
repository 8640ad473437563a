"""One check of `enforce`: clean up after an earlier run, audit, plan with `isolate`, and hand the plan to `apply`."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from ... import ApplyStep, Finding, Reassigned, apply_step
from .._execute.apply import apply
from .._execute.error import ExecutionError, LeaseError
from .budget import Budget
from .connection import Connection
from .event import EnforceEvent
from .holds import Holds
from .survey import Policy, Survey, published_in

REJECTED_SECONDS = 2
"""The first delay for a topic whose plan was rejected. It is short, because the plan may only have been stale."""
STOPPED_SECONDS = 600
"""The first delay for a topic whose move failed, or was cancelled by someone who wants it left alone."""
CLEANUP_SECONDS = 60


class Enforcer:
    """Checks a cluster and moves what breaks the rules. `limits` are options of `apply`."""

    def __init__(
        self,
        connection: Connection,
        policy: Policy,
        budget: Budget,
        journal: Path,
        limits: dict[str, Any],
        report: Callable[[EnforceEvent], None],
        *,
        dry_run: bool,
        timeout: float,
    ) -> None:
        self._connection, self._policy, self._budget, self._journal = connection, policy, budget, journal
        self._limits, self._report, self._dry_run, self._timeout = limits, report, dry_run, timeout
        self._holds = Holds()
        self._needs_cleanup = not dry_run and journal.exists()
        self.has_started = False
        """Whether the cluster has been read, and the rules and limits were valid for it."""
        self.lacks_lease = False
        """Whether the latest check had to wait for another run."""

    def check(self, *, may_move: bool = True) -> EnforceEvent:
        """Returns the state of the cluster, or the outcome of the run that it called for."""
        self.lacks_lease = False
        try:
            return self._check(may_move)
        except LeaseError as error:
            if error.option == "ignore_cluster_rule":
                raise
            reason, self.lacks_lease = error.reason, True
        return EnforceEvent("waiting", reason, self._survey().violations)

    def _check(self, may_move: bool) -> EnforceEvent:
        cleanup = self.clean_up(gives_way=True)
        survey = self._survey()
        self._holds.forget_deleted(survey.topic_ids)
        if survey.state == "partialView":
            return EnforceEvent("waiting", survey.message, findings=survey.findings)
        if survey.state == "violated":
            return _obstacle(survey) or self._correct(survey, may_move)
        if cleanup is not None and cleanup.status != "cancelled":
            return EnforceEvent(
                "waiting", f"the previous run is not cleaned up: {cleanup.message}", 0, cleanup.findings
            )
        if survey.state == "pending":
            return EnforceEvent("waiting", survey.message, len(survey.findings), survey.findings)
        findings = (*survey.findings, *(_throttles_left(cleanup) if cleanup else ()))
        return EnforceEvent("compliant" if survey.state == "compliant" else "incomplete", survey.message, 0, findings)

    def clean_up(self, *, gives_way: bool = False) -> ApplyStep | None:
        """Cancels an unfinished run and restores its throttles. Returns the last step, if there was a run.

        The run is not resumed, because the rules or the cluster may have changed since it was planned. With
        `gives_way`, the cleanup needs the lease.
        """
        if not self._needs_cleanup:
            return None

        had_run = False

        def report(step: ApplyStep) -> None:
            nonlocal had_run
            had_run = True
            self._report(EnforceEvent("cleaning", f"ending an unfinished run: {step.message}"))

        # A run can end with findings, such as a deleted topic, and still leave nothing for the second call.
        for _ in range(2):
            step = self._apply(
                None, cancel=True, progress=report, max_wait_seconds=CLEANUP_SECONDS, gives_way=gives_way
            )
            if step.status == "rejected":
                raise ExecutionError(f"{self._journal}: {step.findings[0].message}")
            if step.status == "cancelled":
                self._needs_cleanup = bool(_throttles_left(step))
                if had_run:
                    self._report(EnforceEvent("cleaned", "the unfinished run has ended", findings=step.findings))
                break
        return step

    def _survey(self) -> Survey:
        """Local settings must agree with the cluster's rule at the start. From then on, that rule replaces them."""
        snapshot, unreachable = self._connection.read()
        if self.has_started and not self._policy.ignore_cluster_rule:
            published = published_in(snapshot)
            self._policy = self._policy.following() if published and published.rules else self._policy
        survey = Survey(self._policy, snapshot, unreachable, is_throttled=self._limits["throttle"] is not None)
        if not self.has_started:
            # On a compliant cluster, a bad limit would otherwise go unnoticed until the first new topic.
            apply_step(survey.snapshot, 0, cancel=True, **self._limits)
            if survey.topic_ids:
                survey.plan(self._budget.capacity, ())
            if survey.published and survey.published.rules and not self._policy.ignore_cluster_rule:
                self._policy = self._policy.following()
            self.has_started = True
        return survey

    def _correct(self, survey: Survey, may_move: bool) -> EnforceEvent:
        """Applies a plan. If `apply` rejects some of its topics, it plans again without them."""
        held = self._holds.active()
        while may_move and (planned := survey.plan(self._budget.available(), held)).plan.partitions:
            step, declined = self._run(survey, planned)
            if step.status != "rejected":
                return declined or self._outcome(survey, planned, step)
            if not (rejected := self._hold(survey, _errors(step.findings, planned), REJECTED_SECONDS)):
                message = f"the plan was rejected: {step.findings[0].message}"
                return EnforceEvent("waiting", message, survey.violations, step.findings)
            held |= rejected
        return self._remainder(survey, held, may_move)

    def _run(self, survey: Survey, planned: Reassigned) -> tuple[ApplyStep, EnforceEvent | None]:
        """Returns the last step of `apply`, and the reason if the validated plan was not started."""
        declined: EnforceEvent | None = None

        def confirm(step: ApplyStep) -> bool:
            nonlocal declined
            if step.progress.bytes is None:
                declined = EnforceEvent("waiting", "the size of a planned partition is unknown", survey.violations)
                return False
            # `apply` accepts the health that it found as normal, and a broker may have stopped since the survey.
            latest = self._survey()
            if latest.published != survey.published:
                declined = EnforceEvent("waiting", "the rule or the marked brokers have changed", survey.violations)
            if declined := declined or _obstacle(latest):
                return False
            self._budget.spend(step.progress.bytes)
            self._report(replace(_planned(survey, planned, step), status="moving"))
            return True

        def report(step: ApplyStep) -> None:
            message = f"{step.progress.done} of {step.progress.partitions} done: {step.message}"
            self._report(EnforceEvent("waiting" if step.status == "waiting" else "moving", message, survey.violations))

        needed_cleanup, self._needs_cleanup = self._needs_cleanup, not self._dry_run
        # `apply` decides whether it may run.
        plan = survey.cluster.save_plan(planned.plan, allow_errors=True)
        step = self._apply(plan, confirm=confirm, progress=report, gives_way=True, **survey.rules, **self._limits)
        if step.status in ("confirm", "rejected") or (step.status == "done" and not _throttles_left(step)):
            self._needs_cleanup = needed_cleanup
        return step, declined

    def _apply(self, plan: str | None, **options: Any) -> ApplyStep:
        def warn(message: str) -> None:
            self._report(EnforceEvent("waiting", message))

        options |= {"warn": warn, "raise_errors": False, "ignore_cluster_rule": self._policy.ignore_cluster_rule}
        admin = self._connection.admin
        return apply(admin, plan, self._journal, dry_run=self._dry_run, timeout=self._timeout, **options)

    def _outcome(self, survey: Survey, planned: Reassigned, step: ApplyStep) -> EnforceEvent:
        if self._dry_run:
            return _planned(survey, planned, step)
        if step.status == "done":
            self._holds.release(row.topic for row in planned.plan.partitions)
            return EnforceEvent("moved", step.message, survey.violations, step.findings, moved=step.progress.done)
        if step.status == "cancelled":
            message = "the moves were cancelled, because another run has asked for the lease"
            return EnforceEvent("waiting", message, survey.violations, moved=step.progress.done)
        failed = _errors(step.findings, planned)
        if not failed and step.progress.done < step.progress.partitions:
            # A run that gave up may name no topic.
            failed = {row.topic: list(step.findings) for row in planned.plan.partitions}
        self._hold(survey, failed, STOPPED_SECONDS)
        return EnforceEvent("failed", step.message, survey.violations, step.findings, moved=step.progress.done)

    def _hold(self, survey: Survey, topics: dict[str, list[Finding]], seconds: float) -> dict[str, list[Finding]]:
        for topic, findings in topics.items():
            self._holds.add(topic, survey.topic_ids[topic], seconds, findings)
        return topics

    def _remainder(self, survey: Survey, held: dict[str, Sequence[Finding]], may_move: bool) -> EnforceEvent:
        """Explains the violations that stay. The whole budget is assumed, so that only a real excess is reported."""
        planned = survey.plan(self._budget.capacity, held)
        reasons = [finding for findings in held.values() for finding in findings]
        reasons += [finding for finding in planned.findings if finding.severity != "info"]
        findings = (*reasons, *survey.findings)
        if planned.plan.partitions:
            message = "waiting for the byte budget to refill" if may_move else "the next call can move more partitions"
            return EnforceEvent("waiting", message, survey.violations, findings)
        if doubt := next((it for it in reasons if it.code == "DOUBTFUL_BROKER"), None):
            return EnforceEvent("waiting", doubt.message, survey.violations, findings)
        message = reasons[0].message if reasons else f"the moves of topic {min(held, default='')} failed recently"
        if survey.avoided:
            message += f"; these brokers are retiring or have no pod: {', '.join(map(str, survey.avoided))}"
        return EnforceEvent("incomplete", f"some partitions cannot move: {message}", survey.violations, findings)


def _obstacle(survey: Survey) -> EnforceEvent | None:
    if survey.obstacle is None:
        return None
    return EnforceEvent("waiting", survey.obstacle, survey.violations, survey.unhealthy)


def _planned(survey: Survey, planned: Reassigned, step: ApplyStep) -> EnforceEvent:
    # The planner and `apply` make the same checks.
    by_message = {finding.message: finding for finding in (*planned.findings, *step.findings)}
    findings = tuple(finding for finding in by_message.values() if finding.severity != "info")
    return EnforceEvent(
        "planned", step.message, survey.violations, findings, planned.plan.partitions, step.progress.bytes
    )


def _throttles_left(step: ApplyStep) -> tuple[Finding, ...]:
    return tuple(finding for finding in step.findings if finding.code == "THROTTLE_LEFT_BEHIND")


def _errors(findings: Iterable[Finding], planned: Reassigned) -> dict[str, list[Finding]]:
    """Returns the errors about each topic of a plan that has any."""
    topics = {row.topic for row in planned.plan.partitions}
    errors: dict[str, list[Finding]] = {}
    for finding in findings:
        if finding.severity == "error" and finding.topic is not None and finding.topic in topics:
            errors.setdefault(finding.topic, []).append(finding)
    return errors
