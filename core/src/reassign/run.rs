//! Runs the planner for a goal, and validates its plan.

use alloc::{borrow::Cow, collections::BTreeSet, format, string::String, vec::Vec};

use super::{
    answer::{PartitionMove, Reassigned},
    budget::Budget,
    change::Change,
    fullness::{Fullness, Room},
    goal::{Goal, Limits},
    input::PlanInput,
    internal_topics::{needs_internal_topics, without_coordinators},
    load::Loads,
    obstacles::Obstacles,
    planner::Planner,
    podless::{avoidable, podless_bystanders, podless_replicas},
    pools::Pools,
    receivers::{filled_unnamed, kept_while_down, left_empty, moved_by_cordon},
    search::{rebalance::Rebalanced, removals::polish, setup::Scope},
};
use crate::{
    analysis::{
        Counts, CurrentUse, Diff, DiskUse, Doubt, Finding, FindingCode, Judge, KafkaVersion, Known, Ledger,
        PlanOptions, Proposal, Purpose, Review, Severity, Sizes, by_name, hollow_in_plan, hollow_replicas,
        is_shared, large_partition, leaders_left_skewed, percent_tenths, plan_totals, topics_of, unknowns,
    },
    cluster::{Broker, BrokerId, Rack},
    error::{Error, are, count_of, listed, named},
    state::{ClusterState, NO_SIZES, PlacementDetails, Plan, PlanGoal, is_internal, missing},
};

/// Returns a plan that reaches a goal with few moves.
///
/// Retiring brokers get replicas only if the caller names them. So do other doubtful ones, unless the goal needs them.
pub(crate) fn plan(judge: &Judge<'_>, input: &PlanInput<'_>) -> Result<Reassigned, Error> {
    let sizes = if *input.goal == Goal::BalanceLeaders { &NO_SIZES } else { input.sizes };
    let ledger = Ledger::new(input.current, sizes, input.disks);
    let higher = ledger.percent_over_default().filter(|_| input.is_optional());
    let higher = higher.map(|percent| (percent, ledger.clone()));
    let planned = plan_within(judge, input, sizes, ledger.preferred_percent(), ledger)?;
    let Some((percent, ledger)) = higher.filter(|_| planned.summary.replicas_added == 0) else {
        return Ok(planned);
    };
    // If all disks are nearly full, only moves over the default limit can relieve the fullest. The review warns of those.
    let exceeding = plan_within(judge, input, sizes, percent, ledger)?;
    Ok(if fullest_disk(&exceeding) < fullest_disk(&planned) { exceeding } else { planned })
}

/// Returns the highest disk use after a plan, in whole percent.
fn fullest_disk(planned: &Reassigned) -> Option<i128> {
    planned
        .disks
        .iter()
        .filter_map(|disk| disk.percent_after.as_deref())
        .map(|it| percent_tenths(it) / 10)
        .max()
}

/// Returns the limits with the defaults of the goal.
fn limits_for(judge: &Judge<'_>, input: &PlanInput<'_>, stated: &PlanGoal) -> Limits {
    let limits = input.limits;
    Limits {
        internal_topics: limits.internal_topics || needs_internal_topics(judge, input, stated),
        to: limits.to.clone().filter(|_| matches!(input.goal, Goal::Drain(_))),
        ..limits.clone()
    }
}

/// Makes a plan whose receivers stay below `percent` of their disks where they can.
fn plan_within(
    before: &Judge<'_>,
    input: &PlanInput<'_>,
    sizes: &Sizes,
    percent: u32,
    ledger: Ledger,
) -> Result<Reassigned, Error> {
    let PlanInput { goal, kafka_version, min_isr, .. } = *input;
    let stated = &input.stated_goal(before);
    let judge = &before.pursuing(stated);
    let replaces = !input.is_optional() && *goal != Goal::BalanceLeaders;
    let podless = if replaces { avoidable(judge) } else { Vec::new() };
    let doubts = &input.doubts(judge, &ledger).with(&podless, Doubt::NoPod);
    let (options, limits) = (PlanOptions { min_isr, kafka_version }, &limits_for(judge, input, stated));
    let (mut current, mut positions) = (Cow::Borrowed(input.current), usize::MAX);
    let mut closed = judge.index().ids().to_vec();
    closed.retain(|id| match goal {
        _ if input.rebalances => doubts.against_using(*id).is_some(),
        Goal::BalanceLeaders => doubts.against_leading(*id).is_some(),
        _ => limits.to.as_ref().is_some_and(|to| !to.contains(id)),
    });
    if *goal == Goal::BalanceLeaders {
        positions = 1;
        if limits.topics.is_some() {
            let topics = current.topics.iter().filter(|topic| limits.selects(topic)).cloned().collect();
            current = Cow::Owned(ClusterState { topics });
        }
    }
    let room = Room { ledger: &ledger, percent, is_optional: input.is_optional() };
    let mut loads = Loads::new(judge.index());
    for partition in current.topics.iter().flat_map(|topic| &topic.partitions) {
        loads.add(&partition.target());
    }
    let mut planner = Planner {
        judge,
        topics: by_name(&current.topics),
        sizes: input.sizes,
        limits,
        options,
        pools: Pools::new(judge, doubts, loads, &closed, limits.max_moves_per_broker),
        fullness: Fullness::new(judge.index(), &current, sizes, room, doubts, positions),
        is_unattended: input.is_unattended,
        budget: Budget::new(limits),
        changes: Vec::new(),
        obstacles: Obstacles::new(goal),
        last_topic: None.into(),
    };
    let mut rebalanced = None;
    match goal {
        _ if input.rebalances => rebalanced = Some(planner.rebalance()?),
        Goal::Fill(brokers) => planner.fill(brokers)?,
        Goal::BalanceLeaders => planner.balance_leaders(input.demote, input.sizes)?,
        _ => {
            planner.replace(goal)?;
            if !input.counts_only {
                planner.search(Scope::Replacements, polish);
                planner.order_replacements(stated);
            }
        }
    }
    let mut result = unchecked(planner, input.rebalances);
    let Diff { summary, brokers, .. } = plan_totals(&result.plan.rows(), input.current);
    (result.summary, result.brokers) = (summary, brokers);
    if !stated.is_none() {
        // Full disks can leave work too, but then nobody has asked for a partial plan.
        let is_cut = result.remaining > 0 && (limits.partial || limits.bound_moves());
        let partial = is_cut || (limits.partial && !result.unreachable.is_empty());
        result.goal = Some(PlanGoal { partial, ..stated.clone() });
    }
    if input.counts_only {
        return Ok(result);
    }
    if input.is_optional() && !limits.internal_topics && !limits.has_topic_filter() {
        result.findings.extend(without_coordinators(judge, input, &result));
    }
    if let Some(rebalanced) = rebalanced {
        result.findings.extend(shorter_plan(&rebalanced));
        result.progress = rebalanced.progress;
    }
    result.findings.extend(left_empty(judge, input, &result));
    checked(result, before, input, sizes, ledger)
}

/// Adds the review of the plan, and the findings of its goal.
fn checked(
    mut result: Reassigned,
    judge: &Judge<'_>,
    input: &PlanInput<'_>,
    sizes: &Sizes,
    ledger: Ledger,
) -> Result<Reassigned, Error> {
    let PlanInput { current, goal, kafka_version, min_isr, .. } = *input;
    // A plan that is withheld pursues no goal, and its error says why.
    let is_withheld = !result.unreachable.is_empty() && !input.limits.partial;
    let details = if is_withheld { PlacementDetails::NONE } else { result.details() };
    let rows = result.plan.rows();
    let known = Known {
        judge: Some(judge),
        current: Some(current),
        sizes: Some(sizes),
        disks: Some(input.disks),
        min_isr,
        // The newest release also stands for an unknown one.
        version: input.known.version.or((kafka_version != KafkaVersion::NEWEST).then_some(kafka_version)),
        ..input.known
    };
    let large = input.is_optional().then(|| large_partition(judge, current, sizes, &ledger)).flatten();
    let change =
        Proposal { disks: DiskUse::Before(ledger), purpose: Purpose::Plan, ..Proposal::new(&rows, &details) };
    let mut review = Review::of(change, &known)?;
    if input.rebalances {
        // It narrows no partition. If a rack is too small, its own finding counts all that stay narrow.
        if result.findings.iter().any(|it| it.code == FindingCode::RacksNarrow) {
            review.findings.retain(|it| it.code != FindingCode::RacksNarrow);
        }
        result.findings.extend(podless_bystanders(judge));
    }
    if input.is_optional() {
        review
            .findings
            .extend(CurrentUse::new(input.disks).left_full(&review.disks).into_iter().chain(large));
    }
    // Even an empty plan claims that the racks are right. Only the order of replicas does not depend on them.
    if *goal != Goal::BalanceLeaders && review.findings.iter().all(|it| it.code != FindingCode::RacksUnknown)
    {
        review.findings.extend(unknowns::all_racks(judge));
        if *goal == Goal::Fix && judge.knows_racks() {
            let is_unknown = |broker: &Broker| broker.rack == Rack::Unknown && !broker.fenced;
            review.findings.extend(unknowns::racks(judge.cluster().brokers(), is_unknown));
        }
    }
    result.findings.extend(filled_unnamed(judge, input, &result));
    result.findings.extend(moved_by_cordon(judge, &result));
    if matches!(goal, Goal::Fix | Goal::Fill(_)) && !input.rebalances {
        result.findings.extend(kept_while_down(judge, &result));
    }
    if *goal == Goal::Isolate {
        result.findings.extend(podless_replicas(judge, current, &result.plan)?);
        result.findings.extend(unknown_exemptions(judge, current));
    }
    if *goal == Goal::BalanceLeaders {
        // Its review has no sizes, because nothing is copied.
        review.findings.extend(hollow_in_plan(&rows, &topics_of(current), input.sizes));
        result.findings.extend(passed_over(input));
    }
    if *goal == Goal::BalanceLeaders && input.demote.is_empty() && input.limits.topics.is_none() {
        result.findings.extend(leaders_left_skewed(&rows, judge, current)?);
    }
    let causes = review.causes(Some(judge));
    let Review { mut findings, not_checked, disks } = review;
    findings.splice(..0, result.findings);
    let counts = Counts::ordered(&mut findings);
    Ok(Reassigned { verdict: counts.verdict(), counts, findings, causes, not_checked, disks, ..result })
}

/// Reports the smaller replicas that cannot take over a leader. This matters with write rates, because it happens to
/// busy topics with a short retention.
fn passed_over(input: &PlanInput<'_>) -> Option<Finding> {
    input.sizes.traffic()?;
    let mut finding = hollow_replicas(input.current, input.sizes, Severity::Info)?;
    finding.message.push_str(
        ". This plan gives them no leader; if records have just expired, plan again in five minutes",
    );
    Some(finding)
}

/// Reports the exempt topics that the cluster does not have.
fn unknown_exemptions(judge: &Judge<'_>, current: &ClusterState) -> Option<Finding> {
    let topics = topics_of(current);
    let exempt =
        judge.eligibility().active_rules().iter().flat_map(|rule| rule.matcher.exemptions().topics());
    let unknown: Vec<String> = exempt
        .filter(|name| topics.get(name.as_str()).is_none() && !is_internal(name) && !is_shared(name, None))
        .cloned()
        .collect();
    let message = format!("the rule exempts topics that the input does not list: {}", listed(&unknown));
    (!unknown.is_empty()).then(|| Finding::new(FindingCode::UnknownExemption, Severity::Info, message))
}

/// Points to the plan for the bytes alone, if it has at most half of the moves.
fn shorter_plan(rebalanced: &Rebalanced) -> Option<Finding> {
    let (short, all) = (rebalanced.byte_moves?, rebalanced.progress.last()?.moves);
    let message = if short == 0 {
        "the bytes are as even as moves can make them, so this plan only evens out topics and counts".into()
    } else {
        format!(
            "{short} of the {all} moves even out the bytes; the others only even out topics and replica counts. Set \
             bytesOnly to plan only those {short}"
        )
    };
    (all > 0 && 2 * short <= all).then(|| Finding::new(FindingCode::ShorterPlan, Severity::Info, message))
}

/// Returns the plan, its rollback, and what kept it from the goal.
fn unchecked(planner: Planner<'_>, is_optional: bool) -> Reassigned {
    let Planner { judge, limits, pools, mut changes, obstacles, .. } = planner;
    let (unreachable, remaining) = (obstacles.unreachable(judge, &pools), obstacles.remaining);
    let mut findings = obstacles.findings(judge, &unreachable, limits.to.as_deref());
    let obstacle = obstacles.first_reason(judge);
    let left = count_of("partition", remaining);
    if !unreachable.is_empty() && !limits.partial && !changes.is_empty() {
        let message = format!(
            "no plan is returned because it would not reach the goal; set partial to plan for {} that can",
            count_of("partition", changes.len())
        );
        findings.push(Finding::new(FindingCode::PlanWithheld, Severity::Info, message));
        changes.clear();
    } else if remaining > 0 && !changes.is_empty() {
        let message = if limits.bound_moves() {
            format!("a limit cut the plan short, with {left} left. Plan again after it has run")
        } else {
            format!("the receiving disks have no room for {left} more. Add disk space to move those too")
        };
        findings.push(Finding::new(FindingCode::LimitReached, Severity::Info, message));
    } else if remaining > 0 && findings.iter().all(|finding| finding.code != FindingCode::LimitTooLow) {
        let message = format!(
            "no move fits the limits or the disks, with {left} left. Raise the limits, or add disk space"
        );
        let severity = if is_optional { Severity::Info } else { Severity::Warning };
        findings.push(Finding::new(FindingCode::LimitTooLow, severity, message));
    }
    changes.sort_unstable_by_key(|change| (change.topic_index, change.now.partition));
    let rollback = Plan::new(changes.iter().map(|change| change.now.planned(&change.topic.name)).collect());
    let moves = changes.iter().map(move_of).collect();
    let plan = Plan::new(changes.into_iter().map(Change::into_entry).collect());
    let notes = execution_notes(judge, [(&plan, &rollback)]);
    Reassigned {
        findings,
        plan,
        rollback,
        remaining,
        unreachable,
        notes,
        moves,
        obstacle,
        ..Reassigned::default()
    }
}

fn move_of(change: &Change<'_>) -> PartitionMove {
    let (before, after) = (change.now.target().into_owned(), change.brokers());
    let added = missing(&after, &change.now.replicas);
    let copies = added.len() as i128;
    PartitionMove {
        topic: change.topic.name.clone(),
        partition: change.now.partition,
        bytes: change.size.or((copies == 0).then_some(0)).map(|size| (i128::from(size) * copies).into()),
        removed: missing(&change.now.replicas, &after),
        added,
        before,
        after,
    }
}

/// Returns notes on what would be rejected or time out, because of the brokers in the rollbacks of these plans.
///
/// Each pair is a plan and its rollback, with the same partitions in the same order.
pub(crate) fn execution_notes<'p>(
    judge: &Judge<'_>,
    pairs: impl IntoIterator<Item = (&'p Plan, &'p Plan)>,
) -> Vec<Finding> {
    let mut ids = BTreeSet::new();
    for (plan, rollback) in pairs {
        for (planned, restored) in plan.entries.iter().zip(&rollback.entries) {
            let returns_to_cordon = |id: BrokerId| judge.is_cordoned(id) && !planned.replicas.contains(&id);
            let replicas = restored.replicas.iter().copied();
            ids.extend(
                replicas.filter(|id| judge.is_refused(*id) || !judge.is_up(*id) || returns_to_cordon(*id)),
            );
        }
    }
    let refused: Vec<_> =
        ids.iter().copied().filter(|id| judge.is_refused(*id) || judge.is_cordoned(*id)).collect();
    let down: Vec<_> = ids.iter().copied().filter(|id| !judge.is_up(*id)).collect();
    let mut notes = Vec::new();
    if !refused.is_empty() {
        let who = if refused.iter().any(|id| judge.is_refused(*id)) { "Kafka" } else { "apply" };
        let message = format!(
            "{who} would reject the rollback, because it names unregistered or cordoned {}",
            named(&refused)
        );
        notes.push(Finding::note(FindingCode::RollbackRejected, message));
    }
    if !down.is_empty() {
        let message = format!(
            "{} {} down, so kafka-reassign-partitions --throttle times out and starts nothing; use podstripe apply, or \
             execute without a throttle",
            named(&down),
            are(down.len())
        );
        notes.push(Finding::note(FindingCode::SourceBrokerDown, message));
    }
    notes
}
