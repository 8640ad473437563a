//! A plan held against a cluster, before anybody executes it.
//!
//! [`FindingCode`] says what is found. What Kafka would refuse or never finish is an error; what it would do, and nobody wants, is a warning.
//!
//! An audit of what stands when the plan has been executed finds nothing that neither an audit of today nor this check
//! finds. So skew is that of all partitions, those of the plan in their new places; what is skewed already, on the same
//! broker, is not the plan's doing. Without the current assignment or the brokers, the plan's own partitions are weighed:
//! nobody may lead more than twice an even share of them.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec,
    vec::Vec,
};

use super::skews::new_skews;
use crate::{
    analysis::{
        Block, BlockKind, BrokerIndex, BrokerStatus, DirectoryMove, DirectoryMoves, Feasibility, Finding,
        FindingCode, Judge, KafkaVersion, Severity, Topics,
        balance::Extent,
        blocked_writes, brokers_by_pod, located, min_isr,
        partitions::checks::{
            self, About, PODLESS, marked_for_deletion, needs_all_replicas, skewed, unavailable,
        },
        pod_dependency::pod_dependency,
        redundancy::reduced_redundancy,
        special_topics::special_topics,
        topics_of,
    },
    cluster::{Broker, BrokerId},
    error::{Error, count_of, listed, named},
    sorting::OrderBy as _,
    state::{ClusterState, PartitionState, ReplicaCounts, Row, missing},
    value::brief,
};

/// Options for checking a plan.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PlanOptions {
    /// The `min.insync.replicas` for topics without their own setting. `None` means 1.
    pub min_isr: Option<u32>,
    /// The Kafka version that executes the plan.
    pub kafka_version: KafkaVersion,
}

/// Checks a plan, skipping checks whose input is missing.
///
/// # Errors
/// Returns `CONFLICTING_POD_RULES` if the rules of two pods match the same partition.
pub fn check_plan(
    plan: &[Row<'_>],
    judge: Option<&Judge<'_>>,
    current: Option<&ClusterState>,
    options: PlanOptions,
) -> Result<Vec<Finding>, Error> {
    let mut all = Vec::new();
    let findings = &mut all;
    let topics = current.map(topics_of);
    let (mut unchanged, mut podless, mut directories) = (0, BTreeMap::new(), Vec::new());
    let mut in_flight = false;
    for row in plan {
        let now = topics.as_ref().map(|topics| partition_of(topics, row));
        let before = now.flatten().map(|now| missing(&now.replicas, &now.adding)).unwrap_or_default();
        let mut about = About { row, findings };
        about.duplicates();
        if let Some(None) = now {
            about.add(
                FindingCode::UnknownPartition,
                Severity::Error,
                "the current assignment has no such partition",
                &[],
            );
        }
        if let Some(judge) = judge {
            brokers(&mut about, judge, &before, &mut podless);
            let set = judge.set_for(row.topic, row.partition)?;
            about.misplaced(judge, set, [FindingCode::IsolationBroken; 2]);
            // A broker that has not started yet is an error, and its rack is unknown.
            if row.replicas.iter().all(|id| judge.broker(*id).is_some() || before.contains(id)) {
                about.narrow(judge, set);
            }
        }
        if let Some(Some((topic, now))) = topics.as_ref().map(|topics| located(topics, row)) {
            let min_isr = min_isr(topic, options.min_isr);
            let status = |id| judge.map_or(BrokerStatus::LIVE, |judge| judge.status(id));
            let feasibility = Feasibility::new(now, row.replicas, options.kafka_version, status);
            unchanged += usize::from(!changes(&mut about, now, &feasibility, &mut directories));
            in_flight |= now.is_moving();
            ends(&mut about, now, &feasibility, min_isr, options.kafka_version);
            let is_live = |id| status(id).is_live();
            if let Some(what) = blocked_writes(now, row.replicas, min_isr, options.kafka_version, is_live) {
                about.add(FindingCode::MoveBlocksWrites, Severity::Warning, what, &[]);
            }
        }
    }
    let topics = topics.unwrap_or_default();
    mixed_factors(plan, &topics, findings);
    of_topics(plan, &topics, options.min_isr, findings);
    findings.extend(special_topics(plan, judge, &topics, false)?);
    if let Some(judge) = judge {
        findings.extend(reduced_redundancy(plan, judge, &topics, options.min_isr)?);
        findings.extend(pod_dependency(plan, judge, &topics, options.min_isr)?);
    }
    if let Some(judge) = judge.filter(|judge| judge.eligibility().active_rules().is_empty()) {
        leaves_pods(plan, judge, &topics, findings);
    }
    for (id, count) in podless {
        let message = format!("broker {id} {PODLESS}; the plan gives it {}", count_of("replica", count));
        findings.push(
            Finding::new(FindingCode::PodlessBroker, Severity::Warning, message).with_brokers([id].into()),
        );
    }
    match (judge, current) {
        (Some(judge), Some(current)) => new_skews(plan, judge, current, findings)?,
        _ => leader_skew(plan, judge, findings)?,
    }
    let is_idle = unchanged == plan.len() && unchanged > 0;
    if !directories.is_empty() {
        let message = format!(
            "the plan names log directories, but the current directory of {} is unknown: {}",
            count_of("replica", directories.len()),
            listed(&directories)
        );
        let severity = if is_idle { Severity::Warning } else { Severity::Info };
        findings.push(Finding::new(FindingCode::DirectoriesUnknown, severity, message));
    }
    if is_idle {
        let but = if directories.is_empty() { "" } else { ", although log directories may differ" };
        let message = if in_flight {
            format!(
                "every partition in the plan already has these replicas or is being reassigned to them{but}"
            )
        } else {
            format!(
                "every partition in the plan already has these replicas{but}; is it the saved current assignment?"
            )
        };
        findings.push(Finding::new(FindingCode::PlanChangesNothing, Severity::Warning, message));
    }
    Ok(all)
}

fn partition_of<'a>(topics: &Topics<'a>, row: &Row<'_>) -> Option<&'a PartitionState> {
    located(topics, row).map(|(_, partition)| partition)
}

/// What is wrong with the brokers of a partition. Counts the replicas that brokers without a pod are to get.
fn brokers(
    about: &mut About<'_>,
    judge: &Judge<'_>,
    before: &[BrokerId],
    podless: &mut BTreeMap<BrokerId, u64>,
) {
    let has_rules = !judge.eligibility().active_rules().is_empty();
    let new: BTreeSet<BrokerId> = missing(about.row.replicas, before).into_iter().collect();
    for id in about.row.replicas {
        let kept = !new.contains(id);
        let broker = judge.broker(*id);
        if !kept && has_rules && broker.is_some_and(|broker| broker.pod.is_none()) {
            *podless.entry(*id).or_default() += 1;
        }
        let Some(state) = broker.map_or(Some("not registered"), unavailable) else { continue };
        let (code, severity, what) = match (broker, kept) {
            (None, true) => (
                FindingCode::MissingBrokerKept,
                Severity::Warning,
                "it keeps its existing replica, and Kafka rejects the plan unless the broker is only down",
            ),
            (None, false) => (
                FindingCode::UnknownBroker,
                Severity::Error,
                "Kafka rejects a plan that puts a new replica there",
            ),
            _ if judge.is_refused(*id) => {
                (FindingCode::UnavailableBroker, Severity::Error, "Kafka rejects a plan with a replica there")
            }
            (Some(Broker { cordoned: true, .. }), false) => {
                (FindingCode::UnavailableBroker, Severity::Error, "it must get no new replica")
            }
            (_, true) => {
                (FindingCode::UnavailableBrokerKept, Severity::Info, "it keeps its existing replica")
            }
            (_, false) => {
                (FindingCode::UnavailableBroker, Severity::Error, "a new replica there would never catch up")
            }
        };
        about.add(code, severity, format!("broker {id} is {state}; {what}"), &[*id]);
    }
}

/// How a partition differs from what it is now. Says whether the plan changes anything; adds the replicas to `directories`
/// that may change theirs.
fn changes(
    about: &mut About<'_>,
    now: &PartitionState,
    feasibility: &Feasibility,
    directories: &mut Vec<String>,
) -> bool {
    let row = about.row;
    let same_lists = !feasibility.changes && now.replicas.starts_with(row.replicas);
    let contradicts = |block: &Block| matches!(block.kind, BlockKind::CancelFirst | BlockKind::StillRemoved);
    let contradicts = feasibility.blocks.iter().any(contradicts);
    if now.is_moving() && !same_lists && !contradicts {
        let dropped = missing(&now.adding, row.replicas);
        let dropped = if dropped.is_empty() {
            String::new()
        } else {
            format!("; the data already copied to {} is deleted", named(&dropped))
        };
        about.add(
            FindingCode::ReassignmentInFlight,
            Severity::Warning,
            format!("it is being reassigned now; this plan replaces that reassignment{dropped}"),
            &now.adding,
        );
    }
    about.observers(&now.observers);
    // The merged list of a reassignment in flight names it, and not so many replicas.
    let is_same = now.replicas == row.replicas || now.is_moving() && same_lists;
    let (has, gets) = (now.target_count(), row.replicas.len());
    if has != gets && !is_same {
        about.add(
            FindingCode::ReplicationFactorChange,
            Severity::Warning,
            format!("from {} to {gets}", count_of("replica", has)),
            &[],
        );
    }
    let dirs = now.log_dirs.as_deref().unwrap_or_default();
    let dir_of = |broker| {
        let place = now.replicas.iter().position(|id| *id == broker)?;
        dirs.get(place).cloned()
    };
    let moves = DirectoryMoves::new(row, |broker| now.replicas.contains(&broker), dir_of);
    for DirectoryMove { broker, from_dir, to_dir, .. } in &moves.known {
        let what =
            format!("on broker {broker}, its replica moves from {} to {}", brief(from_dir), brief(to_dir));
        about.add(FindingCode::DirectoryMove, Severity::Info, what, &[*broker]);
    }
    directories.extend(
        moves.unknown.iter().map(|broker| format!("{}-{} on broker {broker}", row.topic, row.partition)),
    );
    if !is_same || !moves.known.is_empty() {
        return true;
    }
    let what = if now.is_moving() {
        "the same reassignment is already in progress, so Kafka changes nothing"
    } else {
        "already has these replicas"
    };
    about.add(FindingCode::NoOp, Severity::Info, what, &[]);
    false
}

/// How the reassignment of a partition ends, if it does.
fn ends(
    about: &mut About<'_>,
    now: &PartitionState,
    feasibility: &Feasibility,
    min_isr: u32,
    version: KafkaVersion,
) {
    for block in &feasibility.blocks {
        // What is wrong with the brokers themselves is said already, broker by broker.
        if !matches!(
            block.kind,
            BlockKind::NotRegistered | BlockKind::Cordoned | BlockKind::NewReplicaUnavailable
        ) {
            about.add(block.code(), Severity::Error, block.message(version), &block.brokers);
        }
    }
    if let Some(completed) = feasibility.completed.as_ref().filter(|_| feasibility.changes) {
        about.completed(now, completed, min_isr);
    }
}

/// What there is to say of a topic of the plan, once.
fn of_topics(plan: &[Row<'_>], topics: &Topics<'_>, given: Option<u32>, findings: &mut Vec<Finding>) {
    let mut fewest: BTreeMap<&str, usize> = BTreeMap::new();
    for row in plan {
        let entry = fewest.entry(row.topic).or_insert(usize::MAX);
        *entry = row.replicas.len().min(*entry);
    }
    for (name, replicas) in fewest {
        let Some(topic) = topics.get(name) else { continue };
        if topic.marked_for_deletion {
            findings.push(marked_for_deletion(name));
        }
        let min_isr = min_isr(topic, given);
        if min_isr > 1 && replicas <= min_isr as usize {
            findings.push(needs_all_replicas(name, min_isr, replicas));
        }
    }
}

/// Partitions that are in one pod now, or in none, and have a replica in another when the plan has been executed.
fn leaves_pods(plan: &[Row<'_>], judge: &Judge<'_>, topics: &Topics<'_>, findings: &mut Vec<Finding>) {
    let pod_of = |id: &BrokerId| judge.broker(*id).and_then(|broker| broker.pod.as_deref());
    for pod in brokers_by_pod(judge.cluster().brokers()).iter().map(|it| it.name) {
        let stays = |id: &BrokerId| pod_of(id).is_none_or(|other| Some(other) == pod);
        let is_member = |id: &BrokerId| judge.broker(*id).is_some() && pod_of(id) == pod;
        let mut partitions = Vec::new();
        for row in plan.iter().filter(|row| !row.replicas.iter().all(stays)) {
            let changed = partition_of(topics, row).filter(|now| now.replicas != row.replicas);
            let target = changed.map(PartitionState::target).unwrap_or_default();
            if target.iter().any(is_member) && target.iter().all(stays) {
                partitions.push(format!("{}-{}", row.topic, row.partition));
            }
        }
        if partitions.is_empty() {
            continue;
        }
        let message = format!(
            "brokers have pods but no rule is given: {} {} {}: {}",
            count_of("partition", partitions.len()),
            if partitions.len() == 1 { "leaves" } else { "leave" },
            pod.map_or_else(|| "the brokers without a pod".into(), |pod| format!("pod {}", brief(pod))),
            listed(&partitions)
        );
        findings.push(Finding::new(FindingCode::LeavesPod, Severity::Warning, message));
    }
}

/// Topics whose partitions differ in their number of replicas when the plan has been executed.
fn mixed_factors(plan: &[Row<'_>], topics: &Topics<'_>, findings: &mut Vec<Finding>) {
    let mut rows: Vec<&Row<'_>> = plan.iter().collect();
    rows.order_by_key(|row| row.key());
    for rows in rows.chunk_by(|left, right| left.topic == right.topic) {
        let Some(topic) = rows.first().map(|row| row.topic) else { continue };
        let mut counts: Vec<(usize, i32)> =
            rows.iter().map(|row| (row.replicas.len(), row.partition)).collect();
        for now in topics.get(topic).map(|topic| topic.partitions.as_slice()).unwrap_or_default() {
            if rows.binary_search_by_key(&now.partition, |row| row.partition).is_err() {
                counts.push((now.target_count(), now.partition));
            }
        }
        checks::mixed_factors(topic, &ReplicaCounts::new(counts), findings);
    }
}

/// Whether the plan's preferred leaders are skewed: of the partitions of one set, over the brokers that have replicas of
/// them.
fn leader_skew(
    plan: &[Row<'_>],
    judge: Option<&Judge<'_>>,
    findings: &mut Vec<Finding>,
) -> Result<(), Error> {
    let mut sets: Vec<Vec<&[BrokerId]>> = Vec::new();
    for row in plan {
        let set = judge.map_or(Ok(0), |judge| judge.set_for(row.topic, row.partition))?;
        sets.resize(sets.len().max(set + 1), Vec::new());
        if let Some(rows) = sets.get_mut(set) {
            rows.push(row.replicas);
        }
    }
    for rows in sets.iter().filter(|rows| !rows.is_empty()) {
        let index = BrokerIndex::new(rows.iter().copied().flatten().copied());
        let mut leaders = vec![0_u64; index.ids().len()];
        for leader in rows.iter().filter_map(|replicas| replicas.first()) {
            if let Some(count) = index.place(*leader).and_then(|at| leaders.get_mut(at)) {
                *count += 1;
            }
        }
        let extent = Extent::of(index.ids().iter().copied().zip(leaders));
        if extent.is_skewed() {
            let broker = extent.max_broker;
            let message = skewed(extent.max, extent.total, "preferred leaders", broker, extent.even());
            findings.push(
                Finding::new(FindingCode::LeaderSkew, Severity::Warning, message)
                    .with_brokers([broker].into()),
            );
        }
    }
    Ok(())
}
