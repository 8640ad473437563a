//! One step of a run: apply the operator's intent, start or cancel moves, and keep the throttles in line with them.

use alloc::{format, string::String, vec::Vec};

use super::{
    adopt::in_progress,
    begin::{begin, new_run},
    creating::creation_step,
    focus::{carry_bytes, keep_skipped, next_topics},
    handovers,
    journal::{ApplyJournal, Phase, Run},
    leftovers::{clear, leftovers},
    outcome::{add_pace, progress},
    pace::Pace,
    request::ApplyRequest,
    result::{ApplyProgress, ApplyStep},
    resume::obstacles,
    survey::{Tracked, count_failures, survey},
    throttles::Throttled,
    transitions::{Intent, interrupted},
    work::Work,
    writes::raised_throttles,
};
use crate::{
    analysis::{Finding, FindingCode, Severity, Sizes, check_throttle},
    error::{Error, ErrorCode, count_of},
    execute::{SavedPlan, StepStatus, inspection::successors::Compared, observed::Observed},
    state::{Fact, Row, WriteRates},
};

/// Returns the next actions for applying a plan, or the reason to wait or stop.
///
/// The first step validates the plan and has no actions. See [`execute`](crate::execute) for the driver's duties.
///
/// # Errors
/// Returns `INVALID_REQUEST` if there is neither a plan nor a journal, or if the snapshot has no brokers or no ISR;
/// `CONFLICTING_POD_RULES`.
pub fn apply_step(request: &ApplyRequest) -> Result<ApplyStep, Error> {
    apply_step_with_sizes(request, Sizes::new(request.cluster.log_dirs.as_ref()))
}

/// Like [`apply_step`], with these sizes in place of the snapshot's.
pub(crate) fn apply_step_with_sizes(request: &ApplyRequest, mut sizes: Sizes) -> Result<ApplyStep, Error> {
    let cluster = request.cluster.without_probe_topic();
    let mut observed = Observed::new(&cluster, &request.topic_overrides)?;
    sizes.rates = WriteRates::new(&cluster.write_rates, cluster.topics.as_ref());
    observed.sizes = &sizes;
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
    match Intent::of(request, unfinished) {
        Intent::Start => start(request, &observed, earlier),
        Intent::Replace(run) if run.only_creates() => start(request, &observed, None),
        Intent::Replace(_) => {
            let message =
                "the journal holds an unfinished run of another plan; resume it with that plan, or cancel it";
            let finding = Finding::new(FindingCode::RunUnfinished, Severity::Error, message);
            Ok(ApplyStep::rejected([finding].into(), None))
        }
        Intent::Resume(run) => resume(request, &observed, run),
        Intent::Continue(run) => Ok(advance(request, &observed, run.clone())),
        Intent::Cancel(Some(run)) => Ok(advance(request, &observed, run.clone().cancelled())),
        Intent::Cancel(None) => Ok(cancel_without_journal(request, &observed)),
    }
}

/// Returns the first step of a new run. `earlier` is the closed run that had the same journal, if any.
fn start(request: &ApplyRequest, observed: &Observed<'_>, earlier: Option<&Run>) -> Result<ApplyStep, Error> {
    if request.plan.is_none() && !request.clear_throttles {
        let message = "plan: missing; expected a plan, or the journal of an unfinished run";
        return Err(Error::new(ErrorCode::InvalidRequest, message).with_field("plan"));
    }
    let empty = SavedPlan::of(None, Vec::new());
    let plan = request.plan.as_ref().unwrap_or(&empty);
    let changes_throttles = request.clear_throttles || earlier.is_some_and(|run| !run.rates.is_empty());
    match &request.created {
        Some(created) if plan.only_creates() && !changes_throttles => {
            creation_step(request, observed, plan, created)
        }
        _ => Ok(begin(request, observed, plan, earlier, &request.failures)?.step),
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
    if let Some(ApplyJournal(run)) = step.journal.as_ref().filter(|it| it.0.phase == Phase::Moving) {
        let mut rows = Vec::new();
        for topic in &run.topics {
            rows.extend(topic.moves.iter().map(|it| Row {
                topic: &topic.name,
                partition: it.partition,
                replicas: &it.to,
                log_dirs: None,
                removing: 0,
            }));
        }
        // Its moves are in progress, so a rejection would only leave them unwatched.
        findings.extend(check_throttle(
            &rows,
            observed.state,
            observed.sizes,
            run.chosen_throttle(),
            Severity::Warning,
        ));
    }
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
        return advance(request, observed, new_run(request, observed, plan, &targets).0.cancelled());
    }
    let others = match observed.partitions().filter(|(_, now)| now.is_moving()).count() {
        0 => String::new(),
        count => format!(", and does not cover the {} in progress", count_of("reassignment", count)),
    };
    ApplyStep::new(StepStatus::Cancelled, format!("this journal has no run to cancel{others}"))
        .with_findings(leftovers(observed), None)
}

/// Returns the next step of an open run.
fn advance(request: &ApplyRequest, observed: &Observed<'_>, mut run: Run) -> ApplyStep {
    run.adopt_options(request);
    count_failures(&mut run.topics, &request.failures);
    if let Some(unknown) = observed.lacks(&[Fact::Reassignments]) {
        return await_reassignments(request, observed, run, &unknown);
    }

    // The moves borrow the topics, while the rest of the run changes too.
    let mut topics = core::mem::take(&mut run.topics);
    let mut moves = survey(&mut topics, observed);
    keep_skipped(&run, &mut moves, observed);
    let mut work = Work::new(&mut run, observed, &mut moves, request.now);
    let progress = measure(&mut run, &moves, observed.sizes, &work, request.now);

    let throttled = if work.is_over {
        Throttled::default()
    } else {
        Throttled::of(&mut moves, &run, observed, request.now)
    };
    let raised_before = raised_throttles(&run);
    let mut throttling = throttled.actions(&mut run, &mut topics, observed, work.is_over);
    run.topics = topics;
    run.set_version();
    // Only a snapshot of all topics shows which throttles are unused.
    if work.is_over && throttling.is_empty() && request.clear_throttles && run.focused_since.is_none() {
        throttling = clear(observed);
    }
    // A throttle must be in place before its move starts.
    work.actions.splice(0..0, throttling);

    let Work { is_over, is_paused, is_watching, .. } = work;
    let newly_raised = raised_throttles(&run).filter(|raised| Some(raised) != raised_before.as_ref());
    let mut step = run.decide(request, observed, work, &progress);
    if let Some(finding) = newly_raised {
        step = step.with_findings([finding].into(), None);
    }
    let is_routine =
        run.phase == Phase::Moving && step.status == StepStatus::Running && !is_over && !is_paused;
    let next_topics = next_topics(&mut run, observed, request.now, is_routine, is_watching);
    ApplyStep { progress, next_topics, journal: Some(ApplyJournal(run)), ..step }
}

/// Waits, because without the list of reassignments a move in progress could be mistaken for a finished one.
fn await_reassignments(
    request: &ApplyRequest,
    observed: &Observed<'_>,
    mut run: Run,
    reason: &str,
) -> ApplyStep {
    // A survey advances the marks, so it gets a copy.
    let mut progress =
        progress(&survey(&mut run.topics.clone(), observed), observed.sizes, run.throttle, Pace::of(&run));
    progress.bytes = run.bytes.map(Into::into);
    if run.focused_since.take().is_some() {
        progress.bytes_left = None;
        progress.seconds_left = None;
    }
    let has_timed_out = run.has_timed_out(request, &Work::default());
    let step = if has_timed_out { interrupted(reason) } else { ApplyStep::new(StepStatus::Waiting, reason) };
    ApplyStep { progress, journal: Some(ApplyJournal(run)), ..step }
}

/// Returns the progress to report.
fn measure(run: &mut Run, moves: &[Tracked<'_, '_>], sizes: &Sizes, work: &Work, now: u64) -> ApplyProgress {
    let mut progress = progress(moves, sizes, run.throttle, Pace::of(run));
    carry_bytes(&mut progress, run, moves, sizes);
    add_pace(&mut progress, run, now);
    if run.phase != Phase::Moving || work.is_over {
        progress.bytes_left = Some(0_u64.into());
        progress.seconds_left = Some(0_u64.into());
    } else if work.copies.problem().is_some() {
        progress.seconds_left = None;
    }
    ApplyProgress { slowest: work.copies.slowest.clone(), ..progress }
}
