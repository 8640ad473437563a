"""`podstripe apply`."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from ..._file_names import backup_path, journal_of, rollback_path, rollback_problem, set_aside_rollback
from ..errors import FOUND, CommandError, naming
from ..framework.cluster import MeasureWrites
from ..framework.options import LIMITS, argument, file, number, option, seconds
from ..framework.session import (
    AcceptLosses,
    AllowFewerRacks,
    AllowSuspectLeaders,
    AllowUncoordinated,
    IgnoreClusterRule,
    Session,
    TakeOver,
    changing,
    resumable,
)
from ..framework.shared import RunThrottle, throttle_arguments
from ..framework.topic_configs import TopicConfig, configs_of
from ..io.files import STANDARD_INPUT, name_of, read_text
from ..layout.grid import counted
from ..layout.page import say

if TYPE_CHECKING:
    from ... import ApplyStep, Impact


def _required(context: typer.Context, plan: Path | None) -> Path | None:
    if plan is None and not (context.params.get("clear_throttles") or context.resilient_parsing):
        context.fail("Missing argument 'PLAN'")
    return plan


@changing
def apply(
    plan: Annotated[
        Path | None, argument("Plan from --save, the JSON of place, or a plan for Kafka's tool.", callback=_required)
    ] = None,
    *,
    throttle: RunThrottle = None,
    max_moves_per_broker: Annotated[
        int | None,
        number(
            "--max-moves-per-broker",
            "Replicas that a broker sends, and receives, at a time. [default: 5, or more if they are small]",
            LIMITS,
        ),
    ] = None,
    max_disk_percent: Annotated[
        int | None,
        number("--max-disk-percent", "Highest allowed disk use. [default: 90, or 100 for new topics]", LIMITS),
    ] = None,
    max_wait_seconds: Annotated[
        int | None,
        seconds("--max-wait", "Give up and clean up when no move has progressed for this long. [default: 15m]", LIMITS),
    ] = None,
    cancel: Annotated[bool, option("--cancel", "Cancel this run's moves and restore the throttles.")] = False,
    journal: Annotated[
        Path | None, file("--journal", "State of the run. [default: plan.journal for plan.json]")
    ] = None,
    allow_replication_factor_change: Annotated[
        bool, option("--allow-replication-factor-change", "Let a plain plan change replication factors.")
    ] = False,
    allow_isolation_violations: Annotated[
        bool, option("--allow-isolation-violations", "Let the plan break the rules, as a rollback may.")
    ] = False,
    topic_config: TopicConfig = None,
    allow_blocked_writes: Annotated[
        bool, option("--allow-blocked-writes", "Let moves block acks=all writes while they copy.")
    ] = False,
    allow_fewer_racks: AllowFewerRacks = False,
    allow_suspect_leaders: AllowSuspectLeaders = False,
    allow_retiring_brokers: Annotated[
        bool, option("--allow-retiring-brokers", "Let the plan give replicas to a retiring broker.")
    ] = False,
    accept_changes: AcceptLosses = None,
    clear_throttles: Annotated[
        bool,
        option(
            "--clear-throttles", "Finally remove all throttles that no reassignment uses. Needs no plan.", is_eager=True
        ),
    ] = False,
    allow_uncoordinated: AllowUncoordinated = False,
    take_over: TakeOver = False,
    ignore_cluster_rule: IgnoreClusterRule = False,
    measure_writes: MeasureWrites = None,
    session: Session,
) -> int:
    """Execute a plan, or create placed topics.

    Changes the cluster. Validates the plan, shows its cost and asks. Then saves the rollback, moves a few replicas per
    broker at a time, elects preferred leaders and restores the throttles. Pauses if the cluster's health gets worse.
    Raises its default throttle if writes need more. A drain fails if its broker still has a replica at the end.
    Run the same command again to resume. A plan that only creates or grows topics waits for no other run.

    \b
    Examples:
      podstripe apply plan.json --bootstrap-server b:9092
      podstripe apply plan.json --bootstrap-server b:9092 --cancel
    \b
    Exit codes: 0 success, 1 rejected, declined or stopped early,
    2 bad input, no permission, no connection or no lease, 130 interrupted.
    """
    from ..reports.execution import ApplyLog

    if plan is not None and journal is None and not _has_own_journal(plan) and not cancel:
        read_text("", plan)
        raise CommandError("a plan from a pipe needs --journal, so that the run can be resumed")
    journal = journal or (Path("throttles.journal") if plan is None else journal_of(plan))
    text = None if plan is None else _plan_for_cancel(plan) if cancel else _new_plan(plan, journal, session.dry_run)
    configs = configs_of(topic_config)
    # A cancellation must not wait, even if --cancel was added to the original command.
    period = None if cancel else measure_writes
    log = ApplyLog(session.as_json)
    names = {"journal": str(journal)} | ({} if plan is None else {"plan": name_of(plan)})
    with (
        resumable(journal, lambda: _state(log.last), lambda: not (log.last and log.last.is_creation)),
        naming(names),
        session.connect("applyStep", published=not cancel, measure_writes=period) as (cluster, shared),
    ):
        from ...kafka import apply as run
        from ...kafka._execute.outcome import has_succeeded

        def costs(step: ApplyStep) -> Impact | None:
            return None if step.plan is None or session.as_json else cluster.impact(step.plan, throttle=step.throttle)

        def rollback_files(step: ApplyStep) -> str:
            path = rollback_path(journal)
            backup = None if step.rollback is None else backup_path(path, step.rollback)
            return f"{path}; the earlier one will be kept as {backup}" if backup else str(path)

        def confirm(step: ApplyStep) -> bool:
            log.write_review(step, cluster, costs(step), rollback_files(step))
            return session.ask("Create these partitions?" if step.is_creation else "Apply this plan?")

        step = run(
            plan=text,
            journal=journal,
            confirm=confirm,
            progress=log.write_progress,
            topic_configs=configs,
            cancel=cancel,
            max_moves_per_broker=max_moves_per_broker,
            max_disk_percent=max_disk_percent,
            max_wait_seconds=max_wait_seconds,
            allow_replication_factor_change=allow_replication_factor_change,
            allow_isolation_violations=allow_isolation_violations,
            allow_blocked_writes=allow_blocked_writes,
            allow_fewer_racks=allow_fewer_racks,
            allow_suspect_leaders=allow_suspect_leaders,
            allow_retiring_brokers=allow_retiring_brokers,
            accept_changes=accept_changes,
            clear_throttles=clear_throttles,
            warn=say,
            allow_uncoordinated=allow_uncoordinated,
            take_over=take_over,
            ignore_cluster_rule=ignore_cluster_rule,
            raise_errors=False,
            **throttle_arguments(throttle),
            **shared,
        )
        if step.status != "confirm":
            log.write_end(step)
        elif session.dry_run:
            log.write_review(step, cluster, costs(step), rollback_files(step))
    if session.dry_run or step.status == "confirm":
        say("nothing was changed")
        return FOUND if step.status in ("rejected", "stopped") or not session.dry_run else 0
    return 0 if has_succeeded(step, cancel=cancel) else FOUND


def _has_own_journal(plan: Path) -> bool:
    """Returns whether a journal can be named after a plan: a file, or a JSON file that has been deleted."""
    return plan != STANDARD_INPUT and (plan.is_file() or (plan.suffix == ".json" and not plan.exists()))


def _new_plan(plan: Path, journal: Path, dry_run: bool) -> str:
    """Returns the plan to run. The rollback of another plan is renamed now, because connecting may fail too."""
    if problem := rollback_problem(plan, journal):
        raise CommandError(problem)
    text = ""
    try:
        return (text := read_text("", plan))
    finally:
        if not dry_run and (kept := set_aside_rollback(journal, text)):
            say(f"the earlier {rollback_path(journal)} is now {kept}")


def _plan_for_cancel(plan: Path) -> str | None:
    """Returns the plan if it can be read. Cancelling needs it only if the journal is unusable."""
    with suppress(CommandError):
        return read_text("", plan) if plan.is_file() else None
    return None


def _state(step: ApplyStep | None) -> str | None:
    if step is None:
        return None
    done, total = step.progress.done, counted("partition", step.progress.partitions)
    if step.is_creation:
        return f"at least {done} of {total} exist"
    return f"{done} of {total} done; Kafka goes on moving {step.progress.moving}, and any throttles stay in place"
