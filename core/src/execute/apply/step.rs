//! One step of a run: start or cancel moves, keep the throttles in line with them, and decide when the run ends.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};

use super::{
    begin::begin,
    cancel::cancellations,
    journal::{AGREEING, ApplyJournal, Mark, Phase, Run},
    outcome::{add_pace, conclusion, progress, unfinished},
    request::ApplyRequest,
    result::ApplyStep,
    survey::{Position, Tracked, can_finish, count_failures, survey},
    throttles::{forget_restored, restore_rates, set_rates, update_lists},
    window::Window,
};
use crate::{
    analysis::{DiskLimits, Feasibility, Finding, FindingCode, Ledger, Severity, Sizes, is_electable},
    error::{Error, ErrorCode, count_of},
    execute::{ActionKind, ClusterAction, StepStatus, action::MAX_ACTIONS, observed::Observed},
    state::{Fact, missing},
};

const MAX_WAIT_SECONDS: u32 = 900;
/// The extra time for cleaning up, which may begin just before the wait runs out.
const CLEANUP_SECONDS: u64 = 60;

/// Returns the next actions for applying a plan, or the reason to wait or stop.
///
/// The first step validates the plan and has no actions. See [`execute`](crate::execute) for the driver's duties.
///
/// # Errors
/// Returns `INVALID_REQUEST` if there is neither a plan nor a journal, or if the snapshot has no brokers or no ISR;
/// `CONFLICTING_POD_RULES`.
pub fn apply_step(request: &ApplyRequest) -> Result<ApplyStep, Error> {
    let cluster = request.cluster.without_probe_topic();
    let observed = Observed::new(&cluster)?;
    if request.max_disk_percent.is_some()
        && request.journal.as_ref().is_none_or(|journal| journal.0.max_disk_percent.is_none())
        && request.cluster.disks.is_empty()
    {
        let field = crate::spelling::Name("maxDiskPercent");
        let message = format_args!("{field}: no disk capacity is known, so the limit cannot be checked");
        return Err(Error::new(ErrorCode::InvalidRequest, message).with_field(field));
    }
    let earlier = request.journal.as_ref().map(|journal| &journal.0);
    let unfinished = earlier.filter(|run| run.phase != Phase::Closed || !run.rates.is_empty());
    if let Some(finding) =
        unfinished.and_then(|run| observed.other_cluster("journal", run.cluster_id.as_deref()))
    {
        return Ok(ApplyStep::rejected([finding].into(), None));
    }
    match (unfinished, &request.plan) {
        (None, _) if request.cancel => {
            let others = match observed.partitions().filter(|(_, now)| now.is_moving()).count() {
                0 => String::new(),
                count => format!(", and does not cover the {} in progress", count_of("reassignment", count)),
            };
            Ok(ApplyStep::new(StepStatus::Cancelled, format!("this journal has no run to cancel{others}")))
        }
        (Some(run), _) if request.cancel => Ok(advance(request, &observed, run.clone())),
        (Some(run), Some(plan)) if run.phase != Phase::Closed && run.plan != plan.digest() => {
            let message =
                "the journal holds an unfinished run of another plan; resume it with that plan, or cancel it";
            Ok(ApplyStep::rejected(
                [Finding::new(FindingCode::RunUnfinished, Severity::Error, message)].into(),
                None,
            ))
        }
        (Some(run), _) if run.phase != Phase::Closed => Ok(advance(request, &observed, run.clone())),
        (_, Some(plan)) => begin(request, &observed, plan, earlier),
        (_, None) => {
            let message = "plan: missing; expected a plan, or the journal of an unfinished run";
            Err(Error::new(ErrorCode::InvalidRequest, message).with_field("plan"))
        }
    }
}

/// What the moves of a run need in this step.
#[derive(Default)]
struct Work {
    actions: Vec<ClusterAction>,
    /// Whether a copy is under way that the run needs to finish.
    is_progressing: bool,
    /// Why moves wait.
    obstacle: Option<String>,
    /// Whether no move will start, finish or be cancelled any more.
    is_over: bool,
}

fn advance(request: &ApplyRequest, observed: &Observed<'_>, mut run: Run) -> ApplyStep {
    adopt_options(&mut run, request);
    let mut topics = core::mem::take(&mut run.topics);
    count_failures(&mut topics, &request.failures);
    let sizes = Sizes::new(request.cluster.log_dirs.as_ref());
    // Without the list of reassignments, a move in progress could be mistaken for a finished one.
    if let Some(unknown) = observed.lacks(&[Fact::Reassignments]) {
        let mut progress = progress(&survey(&mut topics.clone(), observed), &sizes, run.throttle);
        (progress.bytes, run.topics) = (run.bytes.map(Into::into), topics);
        let is_late = is_late(&mut run, request, false, false);
        let step = if is_late { interrupted(&unknown) } else { ApplyStep::new(StepStatus::Waiting, unknown) };
        return ApplyStep { progress, journal: Some(ApplyJournal(run)), ..step };
    }
    let mut moves = survey(&mut topics, observed);
    let has_arrived = moves.iter().any(|tracked| tracked.has_arrived);
    let mut work = if run.phase == Phase::Moving {
        move_on(&run, observed, &sizes, &mut moves)
    } else {
        let actions = cancellations(&mut moves, observed);
        Work { is_over: actions.is_empty(), actions, ..Work::default() }
    };
    let elections = elections(&mut moves, observed);
    work.is_over &= elections.is_empty();
    let mut progress = progress(&moves, &sizes, run.throttle);
    add_pace(&mut progress, &mut run, request.now);
    if run.phase != Phase::Moving || work.is_over {
        (progress.bytes_left, progress.seconds_left) = (Some(0_u64.into()), Some(0_u64.into()));
    }
    let findings = if work.is_over { unfinished(&moves) } else { Vec::new() };
    let (mut brokers, mut throttled) = (BTreeSet::new(), BTreeSet::new());
    for Tracked { name, entry, position, .. } in &moves {
        let copies = || !entry.from.is_empty() && !missing(&entry.to, &entry.from).is_empty();
        if run.throttle.is_some() && !work.is_over && *position == Position::Running && copies() {
            brokers.extend(entry.from.iter().chain(&entry.to));
            throttled.insert((String::from(*name), entry.partition));
        }
    }
    let mut actions = match run.throttle {
        Some(rate) if !work.is_over => set_rates(&mut run.rates, observed, &brokers, rate),
        _ => Vec::new(),
    };
    for topic in &mut topics {
        let range = throttled.range((topic.name.clone(), 0)..=(topic.name.clone(), i32::MAX));
        let active: BTreeSet<i32> = range.map(|(_, partition)| *partition).collect();
        update_lists(topic, observed, |partition| active.contains(&partition), &mut actions);
    }
    if work.is_over {
        actions.extend(restore_rates(&run.rates, observed));
    }
    actions.extend(work.actions.drain(..).chain(elections));
    let lists_remain = topics.iter().flat_map(|topic| &topic.moves).any(|entry| entry.throttled > 0);
    run.topics = topics;
    run.quiet = if work.is_over && actions.is_empty() { run.quiet.saturating_add(1) } else { 0 };
    let failure =
        request.failures.first().map(|failure| format!("Kafka rejected a change ({})", failure.error));
    let is_progressing = work.is_progressing || has_arrived;
    let step = if run.quiet >= AGREEING && !lists_remain {
        forget_restored(&mut run.rates, observed);
        let step = conclusion(&run, &progress, findings);
        run.phase = Phase::Closed;
        step
    } else if !is_late(&mut run, request, is_progressing, work.is_over) {
        ApplyStep { actions, ..status(&run, &work, progress.moving) }
    } else if run.phase == Phase::Moving && !work.is_over {
        let reason = work.obstacle.or(failure).unwrap_or_else(|| "Kafka did not act on the changes".into());
        (run.phase, run.idle_since) = (Phase::GivingUp(reason.clone()), None);
        ApplyStep { actions, ..ApplyStep::new(StepStatus::Running, format!("giving up: {reason}")) }
    } else {
        interrupted(&failure.unwrap_or_else(|| "the moves or throttles could not be restored".into()))
    };
    ApplyStep { progress, journal: Some(ApplyJournal(run)), ..step }
}

fn adopt_options(run: &mut Run, request: &ApplyRequest) {
    run.throttle = request.throttle.or(run.throttle);
    run.max_moves_per_broker = request.max_moves_per_broker.unwrap_or(run.max_moves_per_broker);
    run.max_disk_percent = request.max_disk_percent.or(run.max_disk_percent);
    if request.first {
        (run.idle_since, run.pace, run.quiet) = (None, None, 0);
        run.topics.iter_mut().flat_map(|topic| &mut topic.moves).for_each(|entry| entry.failures = 0);
    }
    if request.cancel && run.phase != Phase::Cancelling {
        if run.phase == Phase::Closed {
            // Only its rates are left to restore.
            run.topics.clear();
        }
        (run.phase, run.idle_since, run.quiet) = (Phase::Cancelling, None, 0);
    }
}

/// Tracks how long nothing has progressed, and returns whether that is too long.
fn is_late(run: &mut Run, request: &ApplyRequest, is_progressing: bool, is_over: bool) -> bool {
    run.idle_since = if is_progressing { None } else { run.idle_since.or(Some(request.now)) };
    let grace = if is_over || run.phase != Phase::Moving { CLEANUP_SECONDS } else { 0 };
    let limit = u64::from(request.max_wait_seconds.unwrap_or(MAX_WAIT_SECONDS)) + grace;
    run.idle_since.is_some_and(|since| request.now.saturating_sub(since) >= limit)
}

/// Ends the driver with the run still open.
fn interrupted(reason: &str) -> ApplyStep {
    let message = format!("{reason}; moves and throttles may still be in place, so apply or cancel again");
    ApplyStep::new(StepStatus::Stopped, message)
}

fn status(run: &Run, work: &Work, moving: u64) -> ApplyStep {
    match &work.obstacle {
        _ if work.is_over => ApplyStep::new(StepStatus::Running, "cleaning up"),
        _ if run.phase != Phase::Moving => ApplyStep::new(StepStatus::Running, "cancelling"),
        Some(obstacle) => ApplyStep::new(StepStatus::Waiting, obstacle),
        None if moving > 0 => {
            ApplyStep::new(StepStatus::Running, format!("changing {}", count_of("partition", moving)))
        }
        None if work.is_progressing => {
            ApplyStep::new(StepStatus::Waiting, "other reassignments must finish first")
        }
        None => ApplyStep::new(StepStatus::Running, "electing preferred leaders"),
    }
}

/// Starts pending moves, unless the cluster is less healthy than when the run began.
fn move_on(run: &Run, observed: &Observed<'_>, sizes: &Sizes, moves: &mut [Tracked<'_, '_>]) -> Work {
    let has = |position| moves.iter().any(|tracked| tracked.position == position);
    // Whoever cancels a move by hand wants the run to stop.
    let may_start = has(Position::Pending) && !has(Position::Reverted);
    let mut work = Work { is_over: !may_start, ..Work::default() };
    for tracked in moves.iter().filter(|it| matches!(it.position, Position::Running | Position::Foreign)) {
        let Some((_, now)) = tracked.current else { continue };
        work.is_over = false;
        if can_finish(observed, now) {
            work.is_progressing = true;
        } else if work.obstacle.is_none() {
            let blocks = Feasibility::in_flight(now, observed.version, |id| observed.status(id)).blocks;
            work.obstacle =
                blocks.first().map(|it| format!("{}: {}", tracked.label(), it.message(observed.version)));
        }
    }
    if !may_start {
        return work;
    }
    if let Some(trouble) = run.baseline.decline(observed).or_else(|| observed.lacks(&[Fact::Brokers])) {
        return Work { obstacle: Some(format!("paused because {trouble}")), ..work };
    }
    let snapshot = observed.snapshot;
    let limits = DiskLimits::new(snapshot.disks.clone());
    let window = Window {
        observed,
        sizes,
        ledger: Ledger::new(observed.state, sizes, &limits),
        slots: run.max_moves_per_broker,
        max_disk_percent: run.max_disk_percent,
        is_throttled: run.throttle.is_some(),
    };
    let started = window.fill(moves);
    work.is_progressing |= started.is_queued && started.actions.is_empty();
    if !work.is_progressing && started.actions.is_empty() {
        work.obstacle = work.obstacle.or(started.obstacle);
    }
    Work { actions: started.actions, ..work }
}

/// Elects the preferred leaders of the partitions that the run has moved.
fn elections(moves: &mut [Tracked<'_, '_>], observed: &Observed<'_>) -> Vec<ClusterAction> {
    let mut actions = Vec::new();
    for Tracked { name, entry, current, .. } in moves.iter_mut().filter(|it| it.entry.mark == Mark::Moved) {
        let is_due = current.is_some_and(|(_, now)| {
            now.replicas == entry.to
                && !now.is_moving()
                && is_electable(now, &entry.to, |id| observed.is_live(id))
        });
        if !is_due {
            entry.advance(Mark::Done);
        } else if !entry.has_failed() && actions.len() < MAX_ACTIONS {
            // Each attempt counts, because an election can be undone without an error.
            entry.failures += 1;
            actions.push(ClusterAction::on(ActionKind::Elect, name, entry.partition));
        }
    }
    actions
}
