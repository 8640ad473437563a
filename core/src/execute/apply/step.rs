//! One step of a run: start or cancel moves, keep the throttles in line with them, and decide when the run ends.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};

use super::{
    adopt::in_progress,
    backlog::{Copies, others_progress, watch},
    begin::{begin, new_run},
    cancel::cancellations,
    creating::creation_step,
    elect::elections,
    focus::{carry_bytes, has_skipped, keep_skipped, next_topics},
    goal::with_follow_up,
    handovers,
    journal::{AGREEING, ApplyJournal, Mark, Phase, Run, TopicRun},
    leftovers::{clear, leftovers},
    outcome::{add_pace, conclusion, progress, unfinished},
    pace::Pace,
    request::ApplyRequest,
    result::ApplyStep,
    resume::obstacles,
    survey::{Position, Tracked, can_finish, count_failures, survey},
    throttles::{forget_restored, restore_rates, set_rates, update_lists},
    window::Window,
};
use crate::{
    analysis::{DiskLimits, Feasibility, Finding, FindingCode, Ledger, Severity, Sizes, with_replicas},
    cluster::BrokerId,
    error::{Error, ErrorCode, count_of},
    execute::{ClusterAction, SavedPlan, StepStatus, inspection::successors::Compared, observed::Observed},
    state::{Fact, missing},
};

const MAX_WAIT_SECONDS: u32 = 900;
/// The extra time for cleaning up, which may begin just before the wait runs out.
const CLEANUP_SECONDS: u64 = 60;
/// How long a problem must last before a run ends with it. Reassignments come from the controller, but replicas from any
/// broker, and one that lags makes a finished move look cancelled or changed.
const SETTLE_SECONDS: u64 = 30;
const OTHERS_FIRST: &str = "other reassignments must finish first";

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
    let start = |plan: &SavedPlan, earlier: Option<&Run>| {
        let is_creation =
            plan.only_creates() && !request.clear_throttles && earlier.is_none_or(|run| run.rates.is_empty());
        match request.created.as_ref().filter(|_| is_creation) {
            Some(created) => creation_step(request, &observed, plan, created),
            None => Ok(begin(request, &observed, plan, earlier, &request.failures)?.step),
        }
    };
    match (unfinished, &request.plan) {
        (None, _) if request.cancel => Ok(cancel_without_journal(request, &observed)),
        (Some(run), _) if request.cancel => Ok(advance(request, &observed, run.clone())),
        (Some(run), Some(plan)) if run.only_creates() && run.plan != plan.digest() => start(plan, None),
        (Some(run), Some(plan)) if run.phase != Phase::Closed && run.plan != plan.digest() => {
            let message =
                "the journal holds an unfinished run of another plan; resume it with that plan, or cancel it";
            Ok(ApplyStep::rejected(
                [Finding::new(FindingCode::RunUnfinished, Severity::Error, message)].into(),
                None,
            ))
        }
        (Some(run), _) if run.phase != Phase::Closed => {
            if request.first && run.phase == Phase::Moving {
                return resume(request, &observed, run);
            }
            Ok(advance(request, &observed, run.clone()))
        }
        (_, Some(plan)) => start(plan, earlier),
        (_, None) if request.clear_throttles => start(&SavedPlan::of(None, Vec::new()), earlier),
        (_, None) => {
            let message = "plan: missing; expected a plan, or the journal of an unfinished run";
            Err(Error::new(ErrorCode::InvalidRequest, message).with_field("plan"))
        }
    }
}

/// Returns a driver's first step for a run that has begun.
fn resume(request: &ApplyRequest, observed: &Observed<'_>, run: &Run) -> Result<ApplyStep, Error> {
    let mut findings = obstacles(request, observed, run)?;
    match handovers::compare(request, observed, run) {
        Compared::Needs(work) => return Ok(handovers::asking_for(work)),
        Compared::Found(mut found) => findings.append(&mut found),
    }
    if findings.iter().any(|it| it.severity == Severity::Error) {
        return Ok(
            ApplyStep::new(StepStatus::Rejected, "the run was not resumed").with_findings(findings, None)
        );
    }
    let mut step = advance(request, observed, run.clone());
    if findings.is_empty() {
        return Ok(step);
    }
    findings.append(&mut step.findings);
    Ok(step.with_findings(findings, None))
}

/// Cancels the moves in progress that match the plan, if there is one.
fn cancel_without_journal(request: &ApplyRequest, observed: &Observed<'_>) -> ApplyStep {
    let empty = SavedPlan::of(None, Vec::new());
    let plan = request.plan.as_ref().unwrap_or(&empty);
    if let Some(finding) = observed.other_cluster("plan", plan.cluster_id.as_deref()) {
        return ApplyStep::rejected([finding].into(), None);
    }
    if let Some(unknown) = observed.lacks(&[Fact::Reassignments]).filter(|_| request.plan.is_some()) {
        return interrupted(&unknown);
    }
    let targets = in_progress(plan, observed);
    if !targets.is_empty() || request.clear_throttles {
        return advance(request, observed, new_run(request, observed, plan, &targets).0);
    }
    let others = match observed.partitions().filter(|(_, now)| now.is_moving()).count() {
        0 => String::new(),
        count => format!(", and does not cover the {} in progress", count_of("reassignment", count)),
    };
    ApplyStep::new(StepStatus::Cancelled, format!("this journal has no run to cancel{others}"))
        .with_findings(leftovers(observed), None)
}

/// What the moves of a run need in this step.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent fact")]
struct Work {
    actions: Vec<ClusterAction>,
    copies: Copies,
    /// Whether a move waits for someone else's reassignment, or for a slot.
    is_queued: bool,
    /// Whether the cluster is less healthy than when the run began.
    is_paused: bool,
    /// Whether moves remain to be started.
    may_start: bool,
    /// Why moves wait.
    obstacle: Option<String>,
    /// Whether no move will start, finish or be cancelled any more.
    is_over: bool,
}

fn advance(request: &ApplyRequest, observed: &Observed<'_>, mut run: Run) -> ApplyStep {
    adopt_options(&mut run, request);
    let mut topics = core::mem::take(&mut run.topics);
    count_failures(&mut topics, &request.failures);
    let (sizes, pace) = (Sizes::new(request.cluster.log_dirs.as_ref()), Pace::of(&run));
    // Without the list of reassignments, a move in progress could be mistaken for a finished one.
    if let Some(unknown) = observed.lacks(&[Fact::Reassignments]) {
        let mut progress = progress(&survey(&mut topics.clone(), observed), &sizes, run.throttle, pace);
        if run.focused_since.is_some() {
            (progress.bytes_left, progress.seconds_left) = (None, None);
        }
        (progress.bytes, run.topics, run.focused_since) = (run.bytes.map(Into::into), topics, None);
        let is_late = is_late(&mut run, request, false, false);
        let step = if is_late { interrupted(&unknown) } else { ApplyStep::new(StepStatus::Waiting, unknown) };
        return ApplyStep { progress, journal: Some(ApplyJournal(run)), ..step };
    }
    let mut moves = survey(&mut topics, observed);
    keep_skipped(&run, &mut moves, observed);
    let has_arrived = moves.iter().any(|tracked| tracked.has_arrived);
    let mut has_progressed = has_arrived;
    let mut work = if run.phase == Phase::Moving {
        let others_progress = others_progress(&mut run, &moves, observed, &sizes);
        let work = move_on(&run, observed, &sizes, &mut moves, request.now);
        has_progressed |= work.copies.has_shrunk || work.is_queued && others_progress;
        work
    } else {
        let actions = cancellations(&mut moves, observed);
        Work { is_over: actions.is_empty(), actions, ..Work::default() }
    };
    let elections = elections(&mut moves, observed, &sizes, pace);
    work.is_over &= elections.actions.is_empty();
    has_progressed |= elections.has_new;
    let mut progress = progress(&moves, &sizes, run.throttle, pace);
    carry_bytes(&mut progress, &mut run, &moves, &sizes);
    let is_watching = work.copies.is_active && work.actions.is_empty() && !has_arrived;
    add_pace(&mut progress, &mut run, request.now);
    if run.phase != Phase::Moving || work.is_over {
        (progress.bytes_left, progress.seconds_left) = (Some(0_u64.into()), Some(0_u64.into()));
    } else if work.copies.problem().is_some() {
        progress.seconds_left = None;
    }
    progress.slowest.clone_from(&work.copies.slowest);
    let findings = if work.is_over { unfinished(&moves) } else { Vec::new() };
    let is_in_doubt = !findings.is_empty() || moves.iter().any(|tracked| tracked.entry.mark == Mark::Moved);
    let throttled =
        if work.is_over { Throttled::default() } else { Throttled::of(&moves, run.throttle.is_some()) };
    let mut actions = throttled.actions(&mut run, &mut topics, observed, work.is_over);
    let lists_remain = topics.iter().flat_map(|topic| &topic.moves).any(|entry| entry.throttled > 0);
    if work.is_over && actions.is_empty() && request.clear_throttles && run.focused_since.is_none() {
        actions = clear(observed);
    }
    actions.extend(work.actions.drain(..).chain(elections.actions));
    run.topics = topics;
    let is_quiet = work.is_over && actions.is_empty();
    run.quiet = if is_quiet { run.quiet.saturating_add(1) } else { 0 };
    run.quiet_since = is_quiet.then(|| run.quiet_since.unwrap_or(request.now));
    let is_settled = !is_in_doubt
        || run.quiet_since.is_some_and(|since| request.now.saturating_sub(since) >= SETTLE_SECONDS);
    let failure =
        request.failures.first().map(|failure| format!("Kafka rejected a change ({})", failure.error));
    let is_late = is_late(&mut run, request, has_progressed, work.is_over) && !work.copies.is_active;
    let step = if run.quiet >= AGREEING && !lists_remain && (is_settled || is_late) {
        forget_restored(&mut run.rates, observed);
        let step = conclusion(&mut run, observed, &progress, findings);
        run.phase = Phase::Closed;
        with_follow_up(step, request, observed, &run.goal)
    } else if is_quiet && !is_settled && !is_late {
        ApplyStep::new(StepStatus::Running, "waiting for the brokers' metadata to settle")
    } else if !is_late {
        ApplyStep { actions, ..status(&run, &work, progress.moving) }
    } else if run.phase == Phase::Moving && !work.is_over {
        let queue = work.is_queued.then(|| format!("{OTHERS_FIRST}, but they make no progress"));
        let reason = work.obstacle.take().or(failure).or(queue);
        let reason = reason.unwrap_or_else(|| "Kafka did not act on the changes".into());
        (run.phase, run.idle_since) = (Phase::GivingUp(reason.clone()), None);
        ApplyStep { actions, ..ApplyStep::new(StepStatus::Running, format!("giving up: {reason}")) }
    } else {
        let failure = failure.unwrap_or_else(|| "the moves or throttles could not be restored".into());
        match &run.phase {
            Phase::GivingUp(reason) => interrupted(&format!("gave up waiting: {reason}; {failure}")),
            _ => interrupted(&failure),
        }
    };
    let is_routine =
        run.phase == Phase::Moving && step.status == StepStatus::Running && !work.is_over && !work.is_paused;
    let next_topics = next_topics(&mut run, observed, request.now, is_routine, is_watching);
    ApplyStep { progress, next_topics, journal: Some(ApplyJournal(run)), ..step }
}

/// The brokers and partitions that need a throttle now.
#[derive(Default)]
struct Throttled {
    brokers: BTreeSet<BrokerId>,
    partitions: BTreeSet<(String, i32)>,
}

impl Throttled {
    fn of(moves: &[Tracked<'_, '_>], has_throttle: bool) -> Self {
        let mut throttled = Self::default();
        for Tracked { name, entry, position, .. } in moves {
            let copies = || !entry.from.is_empty() && !missing(&entry.to, &entry.from).is_empty();
            if (has_throttle || entry.keeps_throttle) && *position == Position::Running && copies() {
                throttled.brokers.extend(entry.from.iter().chain(&entry.to));
                throttled.partitions.insert((String::from(*name), entry.partition));
            }
        }
        throttled
    }

    /// Returns the actions that set these throttles, and remove the run's others.
    fn actions(
        &self,
        run: &mut Run,
        topics: &mut [TopicRun],
        observed: &Observed<'_>,
        is_over: bool,
    ) -> Vec<ClusterAction> {
        let rates = run.throttle.map(|rate| set_rates(&mut run.rates, observed, &self.brokers, rate));
        let mut actions = rates.unwrap_or_default();
        for topic in topics {
            let range = self.partitions.range((topic.name.clone(), 0)..=(topic.name.clone(), i32::MAX));
            let active: BTreeSet<i32> = range.map(|(_, partition)| *partition).collect();
            update_lists(topic, observed, |partition| active.contains(&partition), &mut actions);
        }
        if is_over {
            actions.extend(restore_rates(&run.rates, observed));
        }
        actions
    }
}

fn adopt_options(run: &mut Run, request: &ApplyRequest) {
    run.set_version();
    run.throttle = request.throttle.or(run.throttle.filter(|_| !request.unthrottled));
    run.shares_slots &= request.max_moves_per_broker.is_none();
    run.may_block_writes |= request.allow_blocked_writes;
    run.max_moves_per_broker = request.max_moves_per_broker.unwrap_or(run.max_moves_per_broker);
    run.max_disk_percent = request.max_disk_percent.or(run.max_disk_percent);
    if request.first {
        (run.idle_since, run.pace, run.quiet) = (None, None, 0);
        (run.others, run.quiet_since, run.focused_since) = (None, None, None);
        for entry in run.topics.iter_mut().flat_map(|topic| &mut topic.moves) {
            (entry.failures, entry.low) = (0, None);
            entry.keeps_throttle &= !request.unthrottled;
        }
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
        None if work.is_queued => ApplyStep::new(StepStatus::Waiting, OTHERS_FIRST),
        None if work.may_start => ApplyStep::new(StepStatus::Running, "choosing the next moves"),
        None => ApplyStep::new(StepStatus::Running, "electing preferred leaders"),
    }
}

/// Describes how the cluster is less healthy than when the run began, if it is.
fn decline(run: &Run, observed: &Observed<'_>) -> Option<String> {
    let mut down = run.baseline.down(observed);
    if run.focused_since.is_none() {
        // An empty broker can stop without harm, but only a snapshot of all topics shows that it is empty.
        down = with_replicas(observed.state, down.iter()).into_iter().collect();
    }
    run.baseline.decline_with(&down, observed.state, observed)
}

/// Starts pending moves. While the cluster is less healthy than when the run began, it starts only those that repair it.
// Inlined, it makes its caller larger than a method of the JVM may be.
#[inline(never)]
fn move_on(
    run: &Run,
    observed: &Observed<'_>,
    sizes: &Sizes,
    moves: &mut [Tracked<'_, '_>],
    time: u64,
) -> Work {
    let copies = watch(moves, observed, sizes, time);
    let has = |position| moves.iter().any(|tracked| tracked.position == position);
    // Whoever cancels a move by hand wants the run to stop.
    let may_start = has(Position::Pending) && !has(Position::Reverted);
    let is_over = !may_start && !has(Position::Running) && !has(Position::Foreign);
    let obstacle = copies.problem().filter(|_| !copies.is_active);
    let mut work = Work { copies, may_start, obstacle, is_over, ..Work::default() };
    for tracked in moves.iter().filter(|tracked| tracked.position == Position::Foreign) {
        let Some((_, now)) = tracked.current else { continue };
        if can_finish(observed, now) {
            work.is_queued = true;
        } else if work.obstacle.is_none() {
            let blocks = Feasibility::in_flight(now, observed.version, |id| observed.status(id)).blocks;
            work.obstacle =
                blocks.first().map(|it| format!("{}: {}", tracked.label(), it.message(observed.version)));
        }
    }
    if !may_start {
        return work;
    }
    let (decline, unknown) = (decline(run, observed), observed.lacks(&[Fact::Brokers]));
    let pause = decline.as_ref().or(unknown.as_ref()).map(|trouble| format!("paused because {trouble}"));
    work.is_paused = pause.is_some();
    if unknown.is_some() {
        return Work { obstacle: pause, ..work };
    }
    if has_skipped(moves) {
        return Work { obstacle: pause.or(work.obstacle), ..work };
    }
    let snapshot = observed.snapshot;
    let limits = DiskLimits::new(snapshot.disks.clone());
    let window = Window {
        observed,
        sizes,
        ledger: Ledger::new(observed.state, sizes, &limits),
        pace: Pace::of(run),
        max_disk_percent: run.max_disk_percent,
        is_throttled: run.throttle.is_some(),
        may_block_writes: run.may_block_writes,
        repairs_only: work.is_paused,
    };
    let started = window.fill(moves);
    work.is_queued |= started.is_queued;
    if started.actions.is_empty() && !started.is_queued {
        // A failed directory also makes the cluster less healthy, and is the more useful thing to say.
        let has_stopped_broker = !run.baseline.down(observed).is_empty();
        let waiting = started.obstacle.filter(|_| !work.copies.is_active);
        work.obstacle = pause.clone().filter(|_| has_stopped_broker).or(work.obstacle).or(pause).or(waiting);
    }
    Work { actions: started.actions, ..work }
}
