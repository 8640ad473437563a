//! Runs the planner for a goal, and validates its plan.

use alloc::{collections::BTreeSet, format, vec::Vec};

use super::{
    answer::Reassigned,
    budget::Budget,
    change::Change,
    fullness::Fullness,
    goal::{Goal, Limits},
    load::Loads,
    obstacles::Obstacles,
    planner::Planner,
    pools::Pools,
    search::{removals::polish, setup::Scope},
};
use crate::{
    analysis::{
        BrokerChange, Counts, Diff, DiskLimits, Finding, FindingCode, Judge, KafkaVersion, Ledger,
        PlanOptions, Review, Severity, Sizes, by_name, diff, leaders_left_skewed,
    },
    cluster::BrokerId,
    error::{Error, are, count_of, named},
    state::{ClusterState, LogDirs, Plan, Row},
    value::{Note, NoteCode},
};

/// The input for planning a reassignment.
#[derive(Clone, Copy, Debug)]
pub struct PlanFor<'a> {
    /// The current topics.
    pub current: &'a ClusterState,
    /// The cluster and its rules.
    pub judge: &'a Judge<'a>,
    /// The goal of a plan.
    pub goal: &'a Goal,
    /// Limits on the size and scope of a plan.
    pub limits: &'a Limits,
    /// The replica sizes, by which brokers are balanced.
    pub log_dirs: Option<&'a LogDirs>,
    /// The Kafka version that executes the plan.
    pub kafka_version: KafkaVersion,
}

/// Returns the plan with the fewest moves.
///
/// # Errors
/// Returns `CONFLICTING_POD_RULES` if the rules of two pods match the same partition.
pub fn reassign(asked: &PlanFor<'_>) -> Result<Reassigned, Error> {
    plan(asked, &Extras::default())
}

/// The inputs that the exhaustive [`PlanFor`] and [`Goal`] cannot gain.
#[derive(Debug, Default)]
pub(crate) struct Extras {
    pub(crate) disks: DiskLimits,
    pub(crate) min_isr: Option<u32>,
    /// The brokers that lose their preferred leadership when leaders are balanced, sorted.
    pub(crate) demote: Vec<BrokerId>,
    /// Whether to rebalance instead of pursuing the goal.
    pub(crate) rebalances: bool,
    /// Whether only the counts are wanted. The local search and the validation, which take most of the time, are skipped.
    pub(crate) counts_only: bool,
}

pub(crate) fn plan(asked: &PlanFor<'_>, extras: &Extras) -> Result<Reassigned, Error> {
    let PlanFor { current, judge, goal, limits, log_dirs, kafka_version } = *asked;
    let options = PlanOptions { min_isr: extras.min_isr, kafka_version };
    let (excluded, log_dirs, positions) = match goal {
        Goal::Drain(brokers) => (brokers.as_slice(), log_dirs, usize::MAX),
        Goal::BalanceLeaders => (extras.demote.as_slice(), None, 1),
        _ => (&[][..], log_dirs, usize::MAX),
    };
    let sizes = Sizes::new(log_dirs);
    let ledger = Ledger::new(current, log_dirs, &sizes, &extras.disks);
    let mut loads = Loads::new(judge.index());
    for partition in current.topics.iter().flat_map(|topic| &topic.partitions) {
        loads.add(&partition.target());
    }
    let mut planner = Planner {
        judge,
        topics: by_name(&current.topics),
        sizes: &sizes,
        limits,
        options,
        pools: Pools::new(judge, loads, excluded, limits.max_moves_per_broker),
        fullness: Fullness::new(judge.index(), current, &sizes, &ledger, positions),
        budget: Budget::new(limits),
        changes: Vec::new(),
        obstacles: Obstacles::default(),
    };
    let mut progress = Vec::new();
    match goal {
        _ if extras.rebalances => progress = planner.rebalance()?,
        Goal::Fill(brokers) => planner.fill(brokers)?,
        Goal::BalanceLeaders => planner.balance_leaders(excluded)?,
        _ => {
            planner.replace(goal)?;
            if !extras.counts_only {
                planner.search(Scope::Replacements, polish);
            }
        }
    }
    let mut result = unchecked(planner);
    let Diff { summary, brokers, .. } = compare(current, &result.plan);
    if extras.counts_only {
        return Ok(Reassigned { summary, brokers, ..result });
    }
    let rows = result.plan.rows();
    let mut review = Review::new(&rows, Some(judge), Some(current), options)?;
    review.check_disks(&rows, current, &sizes, ledger);
    if *goal == Goal::BalanceLeaders && excluded.is_empty() {
        result.findings.extend(leaders_left_skewed(&rows, judge, current)?);
    }
    let causes = review.causes(Some(judge));
    let Review { mut findings, not_checked, disks } = review;
    findings.splice(..0, result.findings);
    let counts = Counts::ordered(&mut findings);
    Ok(Reassigned {
        verdict: counts.verdict(),
        counts,
        findings,
        summary,
        brokers,
        causes,
        not_checked,
        disks,
        progress,
        ..result
    })
}

/// Returns the plan, its rollback, and what kept it from the goal.
fn unchecked(planner: Planner<'_>) -> Reassigned {
    let Planner { judge, limits, pools, mut changes, obstacles, .. } = planner;
    let (unreachable, remaining) = (obstacles.unreachable(judge, &pools), obstacles.remaining);
    let mut findings = obstacles.findings(judge, &unreachable);
    let left = count_of("partition", remaining);
    if !unreachable.is_empty() && !limits.partial && !changes.is_empty() {
        let message = format!(
            "no plan is returned because it would not reach the goal; set partial to plan for {} that can",
            count_of("partition", changes.len())
        );
        findings.push(Finding::new(FindingCode::PlanWithheld, Severity::Info, message));
        changes.clear();
    } else if remaining > 0 && !changes.is_empty() {
        let message = format!("a limit cut the plan short, with {left} left. Plan again after it has run");
        findings.push(Finding::new(FindingCode::LimitReached, Severity::Info, message));
    } else if remaining > 0 && findings.iter().all(|finding| finding.code != FindingCode::LimitTooLow) {
        let message = format!(
            "no move fits the limits or the disks, with {left} left. Raise the limits, or add disk space"
        );
        findings.push(Finding::new(FindingCode::LimitTooLow, Severity::Warning, message));
    }
    changes.sort_unstable_by_key(|change| (change.topic_index, change.now.partition));
    let rollback =
        Plan { entries: changes.iter().map(|change| change.now.planned(&change.topic.name)).collect() };
    let plan = Plan { entries: changes.into_iter().map(Change::into_entry).collect() };
    let notes = execution_notes(judge, [&rollback]);
    Reassigned { findings, plan, rollback, remaining, unreachable, notes, ..Reassigned::default() }
}

/// Returns notes on what Kafka would reject or time out on, because of the brokers in these rollbacks.
pub(crate) fn execution_notes<'p>(
    judge: &Judge<'_>,
    rollbacks: impl IntoIterator<Item = &'p Plan>,
) -> Vec<Note> {
    let replicas = rollbacks.into_iter().flat_map(|plan| &plan.entries).flat_map(|entry| &entry.replicas);
    let ids: BTreeSet<_> =
        replicas.copied().filter(|id| judge.is_refused(*id) || !judge.is_up(*id)).collect();
    let refused: Vec<_> = ids.iter().copied().filter(|id| judge.is_refused(*id)).collect();
    let down: Vec<_> = ids.iter().copied().filter(|id| !judge.is_up(*id)).collect();
    let mut notes = Vec::new();
    if !refused.is_empty() {
        let message = format!(
            "Kafka would reject the rollback, because it names unregistered or cordoned {}",
            named(&refused)
        );
        notes.push(Note::new(NoteCode::RollbackRejected, message));
    }
    if !down.is_empty() {
        let message = format!(
            "{} {} down, so kafka-reassign-partitions --throttle times out and starts nothing; use podstripe apply, or \
             execute without a throttle",
            named(&down),
            are(down.len())
        );
        notes.push(Note::new(NoteCode::SourceBrokerDown, message));
    }
    notes
}

/// What each broker carries before a plan and after it.
pub(crate) fn broker_changes(current: &ClusterState, plan: &Plan) -> Vec<BrokerChange> {
    compare(current, plan).brokers
}

/// What a plan changes in the topics as they stand.
fn compare(current: &ClusterState, plan: &Plan) -> Diff {
    let topics = current.topics.iter();
    let partitions = topics.flat_map(|topic| topic.partitions.iter().map(move |now| (topic, now)));
    let targets: Vec<_> = partitions.clone().map(|(_, now)| now.target()).collect();
    let rows: Vec<Row<'_>> = partitions
        .zip(&targets)
        .map(|((topic, now), replicas)| Row {
            topic: &topic.name,
            partition: now.partition,
            replicas,
            log_dirs: now.log_dirs.as_deref().filter(|_| !now.is_moving()),
            removing: 0,
        })
        .collect();
    diff(&rows, &plan.rows(), true)
}
