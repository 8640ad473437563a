//! Reports the progress of a run, and what it left undone.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use super::{
    journal::{Mark, Phase, Run},
    leftovers::leftovers,
    pace::Pace,
    result::{ApplyProgress, ApplyStep},
    survey::{Position, Tracked},
    window::{Link, links},
};
use crate::{
    analysis::{BrokerStatus, CopyLoad, Finding, FindingCode, Severity, Sizes, copies_of, with_replicas},
    error::{count_of, named},
    execute::{StepStatus, observed::Observed},
    state::{Fact, missing},
    value::ToJson as _,
};

/// Counts the moves, and the bytes and the time that the unfinished ones need under the run's limits.
pub(super) fn progress(
    moves: &[Tracked<'_, '_>],
    sizes: &Sizes,
    throttle: Option<u64>,
    pace: Pace,
) -> ApplyProgress {
    let mut shares: BTreeMap<Link, u64> = BTreeMap::new();
    let count = |position| moves.iter().filter(|tracked| tracked.position == position).count() as u64;
    let (mut load, mut bytes_left, mut is_known) = (CopyLoad::default(), 0, true);
    for tracked in moves.iter().filter(|it| matches!(it.position, Position::Pending | Position::Running)) {
        let Some((topic, now)) = tracked.current else { continue };
        let sizes = sizes.of(topic);
        let (added, size) = (missing(&tracked.entry.to, &tracked.entry.from), sizes.partition(now));
        links(now, &added)
            .for_each(|(link, count)| *shares.entry(link).or_default() += count * pace.cost(size));
        let copies = copies_of(now, &added, sizes);
        is_known &= size.is_some() || copies.is_empty();
        bytes_left += copies.iter().map(|copy| i128::from(copy.bytes)).sum::<i128>();
        load.add(now, &copies);
    }
    let rounds = pace.seconds(shares.into_values().max().unwrap_or(0));
    ApplyProgress {
        partitions: moves.len() as u64,
        done: count(Position::Done),
        moving: count(Position::Running),
        bytes: None,
        bytes_left: is_known.then(|| bytes_left.into()),
        seconds_left: throttle
            .filter(|_| is_known)
            .and_then(|throttle| load.paced(throttle))
            .map(|seconds| seconds.max(rounds.into())),
        ..ApplyProgress::default()
    }
}

/// Adds the total bytes and the achieved rate, and raises the time left if copying has been slower than the throttle.
pub(super) fn add_pace(progress: &mut ApplyProgress, run: &mut Run, now: u64) {
    progress.bytes = run.bytes.map(Into::into);
    let Some(left) = progress.bytes_left.and_then(|left| u64::try_from(left.get()).ok()) else { return };
    let (since, left_then) = *run.pace.get_or_insert((now, left));
    let elapsed = u128::from(now.saturating_sub(since));
    let rate = left_then.saturating_sub(left).checked_div(now.saturating_sub(since));
    progress.bytes_per_second = rate.filter(|rate| *rate > 0).map(Into::into);
    let seconds = (u128::from(left) * elapsed).checked_div(left_then.saturating_sub(left).into());
    let seconds = seconds.and_then(|seconds| u64::try_from(seconds).ok());
    progress.seconds_left = progress.seconds_left.max(seconds.map(Into::into));
}

/// Returns a finding for each move that was not completed for a reason of its own.
pub(super) fn unfinished(moves: &[Tracked<'_, '_>]) -> Vec<Finding> {
    let finding = |tracked: &Tracked<'_, '_>| {
        let entry = &tracked.entry;
        let replicas = tracked.current.map(|(_, now)| now.replicas.to_json());
        let error = entry.error.as_deref().unwrap_or("no reason given");
        let (code, what): (_, String) = match tracked.position {
            Position::Done if entry.mark == Mark::Moved && entry.has_failed() => (
                FindingCode::MoveFailed,
                format!("moved, but its preferred leader could not be elected ({error})"),
            ),
            Position::Done | Position::Pending => return None,
            Position::Reverted if entry.mark != Mark::Cancelled => {
                (FindingCode::PlanStale, "someone else cancelled its reassignment".into())
            }
            Position::Reverted => {
                let replicas = replicas.filter(|replicas| *replicas != entry.from.to_json())?;
                (
                    FindingCode::MoveFailed,
                    format!("cancelled, but its replicas are now in the order {replicas} ({error})"),
                )
            }
            Position::Failed => (FindingCode::MoveFailed, format!("Kafka rejected the change ({error})")),
            Position::Running if entry.has_failed() => (
                FindingCode::MoveFailed,
                format!("still moving, because Kafka rejected the cancellation ({error})"),
            ),
            Position::Running => (
                FindingCode::MoveFailed,
                "still moving, because cancelling could take it below min ISR".into(),
            ),
            Position::Foreign => (FindingCode::PlanStale, "someone else is reassigning it".into()),
            Position::Changed => match replicas {
                Some(replicas) => {
                    (FindingCode::PlanStale, format!("someone else changed its replicas to {replicas}"))
                }
                None => (FindingCode::PlanStale, "the topic's partition count has changed".into()),
            },
            Position::Gone => {
                (FindingCode::PlanStale, "its topic was deleted or is no longer visible".into())
            }
        };
        let finding = Finding::new(code, Severity::Error, format_args!("{}: {what}", tracked.label()));
        Some(finding.with_topic(tracked.name).with_partition(entry.partition))
    };
    let mut findings: Vec<_> =
        moves.iter().filter_map(|it| Some((finding(it)?, it.entry.from.is_empty()))).collect();
    // Kafka creates the new partitions of a topic together.
    findings.dedup_by(|(next, is_new), (first, was_new)| *is_new && *was_new && next.topic == first.topic);
    findings.into_iter().map(|(finding, _)| finding).collect()
}

/// Reports the rates that could not be restored, and forgets those of unregistered brokers. Returns whether the run
/// fails for it, which it does unless the brokers are down and hold no replicas.
fn report_unrestored(run: &mut Run, observed: &Observed<'_>, findings: &mut Vec<Finding>) -> bool {
    let mut brokers: Vec<_> = run.rates.iter().map(|rate| rate.broker).collect();
    brokers.sort_unstable();
    brokers.dedup();
    let hosts = with_replicas(observed.state, brokers.iter());
    let lists_all = observed.lacks(&[Fact::FencedBrokers]).is_none();
    let (gone, down): (Vec<_>, Vec<_>) = brokers.into_iter().partition(|id| {
        lists_all && observed.status(*id) == BrokerStatus::NotRegistered && !hosts.contains(id)
    });
    run.rates.retain(|rate| !gone.contains(&rate.broker));
    let fails = down.iter().any(|id| hosts.contains(id) || observed.is_live(*id));
    let remedies = [
        (down, "apply or cancel again with this journal later"),
        (gone, "if an unregistered broker returns, run podstripe apply --clear-throttles"),
    ];
    for (brokers, remedy) in remedies.into_iter().filter(|(brokers, _)| !brokers.is_empty()) {
        let message = format!("cannot reach {} to restore the throttle rates; {remedy}", named(&brokers));
        findings.push(
            Finding::new(FindingCode::ThrottleLeftBehind, Severity::Warning, message).with_brokers(brokers),
        );
    }
    fails
}

/// Returns the last step of a run, whose `findings` are those of its unfinished moves.
pub(super) fn conclusion(
    run: &mut Run,
    observed: &Observed<'_>,
    progress: &ApplyProgress,
    mut findings: Vec<Finding>,
    raised_throttles: Option<Finding>,
) -> ApplyStep {
    let has_unfinished = !findings.is_empty();
    let is_clean = !report_unrestored(run, observed, &mut findings) && !has_unfinished;
    findings.extend(leftovers(observed));
    findings.extend(raised_throttles);
    let count = if progress.partitions == 0 {
        "no partition had to change".into()
    } else {
        format!("{} of {} reached the target", progress.done, count_of("partition", progress.partitions))
    };
    let (status, message) = match &run.phase {
        Phase::GivingUp(reason) => (StepStatus::Stopped, format!("{count}; gave up waiting: {reason}")),
        Phase::Cancelling if is_clean => (StepStatus::Cancelled, count),
        _ if is_clean && progress.done == progress.partitions => (StepStatus::Done, count),
        _ => (StepStatus::Stopped, count),
    };
    ApplyStep::new(status, message).with_findings(findings, None)
}
