//! Validates a plan against the cluster, and creates the journal of its run.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use super::{
    adopt::adopt,
    create::{Tense, rejected_creations, summary_of_creations},
    directories::check_directories,
    goal::{unrecordable, with_follow_up, with_records, writes_records},
    handovers,
    journal::{ApplyJournal, Mark, Move, Phase, Run, TopicRun},
    leftovers::leftovers,
    outcome::progress,
    pace::Pace,
    request::{ActionFailure, ApplyRequest},
    result::ApplyStep,
    survey::{survey, topic_of},
    throttles::{shared_rates, standing_rate, unreadable},
};
use crate::{
    analysis::{
        COMFORTABLE_PERCENT, Consent, DEFAULT_SLOTS, DEFAULT_THROTTLE, DiskLimits, Finding, FindingCode,
        InputFindings, NotChecked, Proposal, Purpose, RECREATED, Reassignment, Review, Severity,
        check_throttle, implied_goal, staleness,
    },
    error::{Error, count_of, named},
    execute::{
        ClusterAction, SavedPlan, StepStatus,
        creation::{Remaining, requests_for},
        inspection::successors::Compared,
        observed::{Observed, partition},
        saved_plan::Target,
    },
    planning::ruled_cluster::RuledCluster,
    spelling::Name,
    state::{Fact, PlacementDetails, Plan, Row, missing},
    value::ToJson,
};

const CLEAR: &str = "remove the throttles that no reassignment uses";

/// The first step of a run.
pub(super) struct Begun {
    pub(super) step: ApplyStep,
    /// With the status `confirm`, all requests that create partitions.
    pub(super) requests: Vec<ClusterAction>,
}

/// Starts a run. `earlier` is the closed run that had the same journal, if any. `failures` are the rejected creations.
pub(super) fn begin(
    request: &ApplyRequest,
    observed: &Observed<'_>,
    plan: &SavedPlan,
    earlier: Option<&Run>,
    failures: &[ActionFailure],
) -> Result<Begun, Error> {
    let unknown = observed.lacks(&[Fact::Reassignments]).map(|unknown| {
        let message = format_args!("{unknown}; grant the Describe permission on the cluster");
        Finding::new(FindingCode::PartialView, Severity::Error, message)
    });
    if let Some(finding) = observed.other_cluster("plan", plan.cluster_id.as_deref()).or(unknown) {
        return Ok(Begun { step: ApplyStep::rejected([finding].into(), None), requests: Vec::new() });
    }
    let (ruled, details) = (observed.labelled(request.rules.as_ref())?, plan.details());
    let rows: Vec<Row<'_>> = plan.partitions.iter().filter(|it| it.is_new()).map(Target::row).collect();
    let remaining = if rows.is_empty() {
        Remaining::default()
    } else {
        ruled.judged(|judge| Remaining::of(&rows, &details, Some(observed.state), judge))?
    };
    let mut step = validate(request, observed, &ruled, plan, &remaining, earlier, failures)?;
    let mut requests = Vec::new();
    for creation in remaining.creations.iter().filter(|_| step.status == StepStatus::Confirm) {
        let mut own = requests_for(creation);
        step.creations.extend(own.first().cloned());
        requests.append(&mut own);
    }
    Ok(Begun { step, requests })
}

/// Returns the first step. The settled topics of `remaining` are left out of the plan.
fn validate(
    request: &ApplyRequest,
    observed: &Observed<'_>,
    ruled: &RuledCluster,
    plan: &SavedPlan,
    remaining: &Remaining<'_>,
    earlier: Option<&Run>,
    failures: &[ActionFailure],
) -> Result<ApplyStep, Error> {
    let digest = plan.digest();
    let mut findings = Vec::from_iter(observed.overruled(ruled, request.ignore_cluster_rule));
    let same_plan =
        earlier.filter(|run| run.plan == digest && run.cluster_id == observed.snapshot.cluster_id);
    let (targets, open) = resolve(plan, observed, same_plan, &remaining.settled, &mut findings);
    findings.extend(check_directories(plan, observed)?);
    findings.extend(unrecordable(request, &ruled.marks, &plan.goal));
    if findings.iter().any(|finding| finding.severity == Severity::Error) {
        return Ok(ApplyStep::rejected(findings, None));
    }
    let (mut run, adopted) = new_run(request, observed, plan, &targets);
    let pace = Pace::of(&run);
    let mut progress = progress(&survey(&mut run.topics, observed), observed.sizes, run.throttle, pace);
    progress.bytes = progress.bytes_left;
    run.bytes = progress.bytes.and_then(|bytes| bytes.get().try_into().ok());
    if open.is_empty() {
        return Ok(ApplyStep {
            progress,
            ..without_moves(request, observed, ruled, run, remaining.finding())?
        });
    }
    match handovers::compare(request, observed, &run) {
        Compared::Needs(work) => return Ok(handovers::asking_for(work)),
        Compared::Found(mut found) => findings.append(&mut found),
    }
    findings.extend(remaining.finding());
    let (new, moved): (Vec<&Target>, Vec<&Target>) =
        open.iter().filter_map(|at| targets.get(*at)).partition(|target| target.is_new());
    let rows: Vec<Row<'_>> = moved.iter().map(|target| target.row()).collect();
    if let Some(goal) = implied_goal(&rows, &observed.topics, &ruled.marks.retiring, &plan.goal) {
        run.goal = goal;
        run.set_version();
    }
    findings.extend(check_throttle(
        &rows,
        observed.state,
        observed.sizes,
        run.chosen_throttle(),
        Severity::Error,
    ));
    let purpose = Purpose::Apply(Consent { running_moves: adopted > 0, ..request.consent() });
    let mut step = ruled.judged(|judge| {
        // The default limit is for moves, so it does not apply to a plan that only creates.
        let max_percent = if moved.is_empty() { request.max_disk_percent } else { run.max_disk_percent };
        let limits = DiskLimits { capacities: request.cluster.disks.clone(), max_percent };
        let known = observed.known(judge, &limits);
        let all: Vec<Row<'_>> = moved.iter().chain(&new).map(|target| target.row()).collect();
        let mut review =
            Review::of(Proposal { creates: true, purpose, ..Proposal::new(&all, &plan.details()) }, &known)?;
        InputFindings::take(&mut Vec::new(), &ruled.cluster).add_to(&mut review.findings);
        if run.max_disk_percent.is_some() && review.not_checked.contains(&NotChecked::SIZES) {
            let message =
                "the size of a partition is unknown, so its move would wait; check that its brokers respond";
            review.findings.push(Finding::new(FindingCode::PartialView, Severity::Warning, message));
        }
        review.findings.extend(rejected_creations(failures).filter(|_| !new.is_empty()));
        let skips_validation = !new.is_empty() && known.ignores_validate_only();
        review.not_checked.retain(|check| *check != NotChecked::POLICIES);
        review.not_checked.extend(skips_validation.then_some(NotChecked::VALIDATION));
        // Only a driver can read the brokers' configs. Any other caller previews the plan, perhaps on a saved snapshot.
        let is_preview =
            run.raises_throttle && request.inspections.is_none() && observed.throttles.is_empty();
        review.not_checked.extend(is_preview.then_some(NotChecked::THROTTLES));
        review.findings.extend(unreadable_facts(observed, &moved, run.throttle.is_some() && !is_preview));
        review.findings.append(&mut findings);
        let has_error = |all: &[Finding]| all.iter().any(|finding| finding.severity == Severity::Error);
        if !has_error(&review.findings) {
            review.findings.extend(earlier_error(request));
        }
        let step = if has_error(&review.findings) {
            ApplyStep::rejected(review.findings, Some(judge))
        } else {
            ApplyStep::new(StepStatus::Confirm, summary(&moved, &new, adopted, request.clear_throttles))
                .with_findings(review.findings, Some(judge))
        };
        Ok(ApplyStep {
            not_checked: review.not_checked,
            disks: review.disks,
            skips_validation,
            progress,
            ..step
        })
    })?;
    if step.status == StepStatus::Rejected {
        return Ok(step);
    }
    step.message.extend(shared_rates(&run, observed));
    let rollback = rollback_of(&targets, ruled, &run)?;
    Ok(ApplyStep {
        plan: (!rows.is_empty()).then(|| Plan::of(&rows)),
        rollback: (!rows.is_empty()).then(|| rollback.to_json()),
        throttle: run.throttle.map(Into::into),
        ..with_records(step, request, observed, ruled, run)?
    })
}

/// Reports the error that the plan was made with. The cluster may not show it, as when the planner lacked the rule.
fn earlier_error(request: &ApplyRequest) -> Option<Finding> {
    let error = request.plan_error.as_ref().filter(|_| !request.accepts_a_risk())?;
    let message = format_args!(
        "the plan was made with an error: {error}. To run it anyway, save it with {}, and apply the saved plan",
        Name("allowErrors")
    );
    Some(Finding::new(FindingCode::ChangeRejected, Severity::Error, message))
}

/// Creates the journal of a run, and returns it with the number of moves that are in progress already.
pub(super) fn new_run(
    request: &ApplyRequest,
    observed: &Observed<'_>,
    plan: &SavedPlan,
    targets: &[Target],
) -> (Run, usize) {
    let mut topics: Vec<TopicRun> = targets
        .chunk_by(|left, right| left.topic == right.topic)
        .filter_map(|it| topic_run(it, plan))
        .collect();
    let adopted = topics.iter_mut().map(|topic| adopt(topic, observed)).sum();
    // A cancellation starts no copy, and must not depend on the permission to set a throttle.
    let needs_throttle =
        !request.unthrottled && !request.cancel && topics.iter().flat_map(|it| &it.moves).any(Move::copies);
    let default = request.default_throttle.unwrap_or(DEFAULT_THROTTLE);
    let standing = standing_rate(observed).filter(|rate| *rate < default);
    let chosen = request.throttle.or(plan.throttle.or(standing).filter(|_| needs_throttle));
    let raises_throttle = chosen.is_none() && needs_throttle;
    let mut run = Run {
        podstripe_apply: 0,
        cluster_id: observed.snapshot.cluster_id.clone(),
        plan: plan.digest(),
        phase: Phase::Moving,
        throttle: chosen.or(raises_throttle.then_some(default)),
        raises_throttle,
        max_moves_per_broker: request.max_moves_per_broker.unwrap_or(DEFAULT_SLOTS),
        max_disk_percent: request
            .max_disk_percent
            .or((!request.cluster.disks.is_empty()).then_some(COMFORTABLE_PERCENT)),
        baseline: observed.health(),
        bytes: None,
        pace: None,
        idle_since: None,
        quiet: 0,
        rates: request.journal.as_ref().map(|earlier| earlier.0.rates.clone()).unwrap_or_default(),
        topics,
        shares_slots: request.max_moves_per_broker.is_none(),
        may_block_writes: request.allow_blocked_writes,
        others: None,
        quiet_since: None,
        focused_since: None,
        skipped_bytes: None,
        goal: plan.goal.clone(),
        accepted: request.accept_changes.iter().cloned().collect(),
    };
    run.set_version();
    (run, adopted)
}

/// Returns the first step of a run that has no partition to change.
fn without_moves(
    request: &ApplyRequest,
    observed: &Observed<'_>,
    ruled: &RuledCluster,
    run: Run,
    settled: Option<Finding>,
) -> Result<ApplyStep, Error> {
    let is_creation = !request.clear_throttles && request.plan.as_ref().is_some_and(SavedPlan::only_creates);
    let leftovers = if is_creation { Vec::from_iter(settled) } else { leftovers(observed) };
    if request.clear_throttles && !leftovers.is_empty() {
        let step = ApplyStep::new(StepStatus::Confirm, CLEAR).with_findings(leftovers, None);
        return with_records(step, request, observed, ruled, run);
    }
    let question = ApplyStep::new(StepStatus::Confirm, "no partition has to change");
    let question = with_records(question, request, observed, ruled, run.clone())?;
    if writes_records(&question, observed) {
        return Ok(question);
    }
    Ok(if !run.rates.is_empty() {
        let step = ApplyStep::new(StepStatus::Running, "restoring the throttles of the previous run");
        ApplyStep { journal: Some(ApplyJournal(run)), ..step }
    } else if request.plan.is_none() {
        ApplyStep::new(StepStatus::Done, "no unused throttle was found")
    } else {
        let prefix = if is_creation { "nothing to create: " } else { "" };
        let step = ApplyStep::new(StepStatus::Done, format!("{prefix}the cluster already matches the plan"));
        with_follow_up(step.with_findings(leftovers, None), request, observed, &run.goal)
    })
}

/// Returns the targets that differ from their starting state, and the indexes of those not reached yet. Adds a finding
/// for each partition that is at neither.
fn resolve(
    plan: &SavedPlan,
    observed: &Observed<'_>,
    earlier: Option<&Run>,
    settled: &[&str],
    findings: &mut Vec<Finding>,
) -> (Vec<Target>, Vec<usize>) {
    let known = earlier.iter().flat_map(|run| &run.topics);
    let known: BTreeMap<_, _> = known
        .flat_map(|topic| {
            topic.moves.iter().map(move |entry| ((&topic.name, entry.partition), (topic, entry)))
        })
        .collect();
    let (mut targets, mut open) = (Vec::<Target>::new(), Vec::new());
    for given in &plan.partitions {
        if settled.binary_search(&given.topic.as_str()).is_ok() {
            continue;
        }
        let mut target = given.clone();
        if let (None, Some((topic, entry))) = (&given.from, known.get(&(&given.topic, given.partition))) {
            (target.from, target.topic_id) = (Some(entry.from.clone()), topic.id.clone());
        }
        let topic = topic_of(observed, &target.topic, target.topic_id.as_ref());
        let now = topic.and_then(|topic| partition(topic, target.partition));
        let settled = now.map(|now| Reassignment::of(now).cancelled());
        target.from = target.from.or_else(|| settled.clone());
        if !target.is_new() {
            target.topic_id = topic.and_then(|topic| topic.id.clone());
        }
        if target.from.as_ref() == Some(&target.replicas) && now.is_some() {
            continue;
        }
        let count = topic.map_or(0, |topic| topic.partitions.len());
        let follows = targets.last().is_some_and(|last| last.topic == target.topic && last.is_new());
        let change = match (now, &target.from) {
            (None, _) if target.is_new() && (follows || usize::try_from(target.partition) == Ok(count)) => {
                None
            }
            (None, _) if target.is_new() => {
                Some(format!("the topic has {}, so this is not the next one", count_of("partition", count)))
            }
            (None, _) if topic.is_none() && observed.topics.contains_key(target.topic.as_str()) => {
                Some(RECREATED.into())
            }
            (None, _) => Some("the partition does not exist, or this user may not describe it".into()),
            (Some(now), from) => staleness(now, from.as_ref().unwrap_or(&now.replicas), &target.replicas),
        };
        if let Some(change) = change {
            let is_repeated =
                target.is_new() && findings.last().is_some_and(|it| it.topic.as_ref() == Some(&target.topic));
            findings.extend((!is_repeated).then(|| about(&target, FindingCode::PlanStale, &change)));
        } else if now.is_none_or(|now| now.is_moving() || now.replicas != target.replicas) {
            open.push(targets.len());
        }
        targets.push(target);
    }
    (targets, open)
}

fn about(target: &Target, code: FindingCode, what: &str) -> Finding {
    let message = format_args!("{}-{}: {what}", target.topic, target.partition);
    Finding::new(code, Severity::Error, message).with_topic(&target.topic).with_partition(target.partition)
}

fn topic_run(targets: &[Target], plan: &SavedPlan) -> Option<TopicRun> {
    let first = targets.first()?;
    let entry = |target: &Target| Move {
        partition: target.partition,
        from: target.from.clone().unwrap_or_default(),
        to: target.replicas.clone(),
        mark: Mark::Planned,
        throttled: 0,
        failures: 0,
        error: None,
        keeps_throttle: false,
        low: None,
        growth: None,
    };
    let moves = targets.iter().map(entry).collect();
    let (name, id) = (first.topic.clone(), first.topic_id.clone());
    let configs = plan.topic_configs.get(&name).cloned().unwrap_or_default();
    Some(TopicRun { name, id, throttled_before: None, moves, configs })
}

/// Returns the facts that a run needs and cannot read.
fn unreadable_facts(observed: &Observed<'_>, moved: &[&Target], needs_rates: bool) -> Vec<Finding> {
    let (mut findings, mut copying) = (Vec::new(), Vec::new());
    for target in moved {
        let Some(topic) = observed.topics.get(target.topic.as_str()) else { continue };
        let Some(now) = partition(topic, target.partition) else { continue };
        let added = missing(&target.replicas, &now.replicas);
        if topic.configs.is_none() {
            let what = "its configs cannot be read; grant the DescribeConfigs permission on the topic";
            findings.push(about(target, FindingCode::PartialView, what));
        }
        if !added.is_empty() {
            copying.extend(now.replicas.iter().chain(&added));
        }
    }
    let hidden = unreadable(observed, copying.iter());
    if needs_rates && !hidden.is_empty() {
        let message = format!(
            "cannot read the throttles of {}, so they could not be restored; check that the brokers respond, and \
             grant the DescribeConfigs permission on the cluster. Or set unthrottled to copy at full speed",
            named(&hidden)
        );
        findings.push(Finding::new(FindingCode::PartialView, Severity::Error, message).with_brokers(hidden));
    }
    if let Some(unknown) = observed.lacks(&[Fact::HiddenTopics]) {
        let message = format_args!("{unknown}, so their health is not watched");
        findings.push(Finding::new(FindingCode::PartialView, Severity::Warning, message));
    }
    findings
}

fn summary(moved: &[&Target], new: &[&Target], adopted: usize, clears_throttles: bool) -> String {
    let mut parts = Vec::new();
    if !moved.is_empty() {
        let running =
            if adopted > 0 { format!(", including {adopted} already in progress") } else { String::new() };
        parts.push(format!("reassign {}{running}", count_of("partition", moved.len())));
    }
    parts.extend(summary_of_creations(new, Tense::Future));
    parts.extend(clears_throttles.then(|| CLEAR.into()));
    parts.join("; ")
}

/// Returns the plan that undoes a run, with the goal that restores the marks, and the throttle that was chosen.
fn rollback_of(targets: &[Target], ruled: &RuledCluster, run: &Run) -> Result<SavedPlan, Error> {
    let rollback = reversed(targets, run.cluster_id.clone());
    let rows: Vec<Row<'_>> = rollback.partitions.iter().map(Target::row).collect();
    let mut details = PlacementDetails::from(ruled.marks.undoing(&run.goal, &Plan::of(&rows)));
    details.throttle = run.chosen_throttle();
    rollback.with_details(&details)
}

/// Returns the plan that undoes the reassignments. Partitions cannot be removed from a topic.
fn reversed(targets: &[Target], cluster_id: Option<String>) -> SavedPlan {
    let reversed = |target: &Target| {
        let replicas = target.from.clone().filter(|from| !from.is_empty())?;
        Some(Target { replicas, from: Some(target.replicas.clone()), ..target.clone() })
    };
    SavedPlan::of(cluster_id, targets.iter().filter_map(reversed).collect())
}
