//! The checks of a creation or growth: those of Kafka's controller, and whether the result is usable.
//!
//! Sources: `createTopics`, `createPartitions` and `validateManualPartitionAssignment` in `ReplicationControlManager`,
//! `Topic.hasCollision`, and `ControllerApis.createTopics`.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};

use crate::{
    analysis::{
        Finding, FindingCode, Judge, KafkaVersion, Ledger, NotChecked, Severity, Share, default_min_isr,
        known_min_isr, partitions::blocked_writes::CAPS_MIN_ISR,
    },
    cluster::BrokerId,
    error::{count_of, listed, named},
    limits::MAX_REQUEST_RECORDS,
    state::{ClusterState, Details, MIN_ISR, Row, TopicState, repeated},
};

/// The new partitions of one topic.
#[derive(Clone, Copy)]
pub(crate) struct Creation<'a> {
    /// Sorted by partition.
    pub(crate) rows: &'a [Row<'a>],
    /// The topic, if it exists.
    pub(crate) existing: Option<&'a TopicState>,
    pub(crate) details: &'a Details,
}

/// What is known about the cluster that is to create the partitions.
#[derive(Clone, Copy)]
pub(crate) struct Controller<'a> {
    pub(crate) judge: Option<&'a Judge<'a>>,
    pub(crate) current: Option<&'a ClusterState>,
    /// Whether a topic that `current` lacks is known not to exist.
    pub(crate) has_all_topics: bool,
    /// The brokers' `min.insync.replicas`.
    pub(crate) min_isr: Option<u32>,
    pub(crate) version: Option<KafkaVersion>,
}

/// Checks creations, and adds their expected sizes to the ledger. A topic that Kafka would reject gets one error.
pub(crate) fn check_creations(
    creations: &[Creation<'_>],
    cluster: Controller<'_>,
    ledger: &mut Ledger,
    not_checked: &mut Vec<NotChecked>,
) -> Vec<Finding> {
    let (mut findings, mut receivers, mut fragile) = (Vec::new(), BTreeMap::new(), Vec::new());
    let collisions = collisions(creations, cluster.current);
    let default = default_min_isr(cluster.current, cluster.min_isr);
    for creation in creations {
        let Some(Row { topic, replicas, .. }) = creation.rows.first() else { continue };
        let mut add = |code, severity, what: String, brokers| {
            let finding = Finding::new(code, severity, format_args!("{topic}: {what}"));
            findings.push(finding.with_topic(topic).with_brokers(brokers));
        };
        if let Some((code, what, brokers)) = rejection(creation, cluster, collisions.get(topic)) {
            add(code, Severity::Error, format!("Kafka rejects this, because {what}"), brokers);
            if let Some(finding) = findings.last_mut().filter(|_| code == FindingCode::UnknownPartition) {
                finding.partition = first_gap(creation, cluster).map(|(_, partition)| partition);
            }
            continue;
        }
        if let Some(Collision { other, .. }) = collisions.get(topic) {
            let what =
                format!("its name collides with {other} in this plan, so Kafka may reject the later one");
            add(FindingCode::CreationRejected, Severity::Warning, what, Vec::new());
        }
        if records(creation) > MAX_REQUEST_RECORDS {
            let what = format!(
                "Kafka rejects a request for more than {MAX_REQUEST_RECORDS} partitions and configs; use apply, which sends several"
            );
            add(FindingCode::RequestTooLarge, Severity::Warning, what, Vec::new());
        }
        let mut down = BTreeSet::new();
        for id in creation.rows.iter().flat_map(|row| row.replicas) {
            down.extend(Some(*id).filter(|id| !is_live(cluster.judge, *id)));
            let bytes: &mut u64 = receivers.entry(*id).or_default();
            *bytes = bytes.saturating_add(creation.details.partition_bytes.unwrap_or(0));
        }
        let down = Vec::from_iter(down);
        if !down.is_empty() {
            let what =
                format!("partitions on {} start under-replicated, because of a stopped broker", named(&down));
            add(FindingCode::UnavailableBroker, Severity::Warning, what, down);
        }
        match creation
            .existing
            .map_or_else(|| own_min_isr(creation).flatten().or(default), |it| known_min_isr(it, default))
        {
            Some(min_isr) => match blocked_writes(creation, cluster, min_isr) {
                Some(what) => add(FindingCode::CannotTakeWrites, Severity::Warning, what, Vec::new()),
                None if creation.existing.is_none() && min_isr > 1 && replicas.len() <= min_isr as usize => {
                    fragile.push(topic);
                }
                None => {}
            },
            None if not_checked.contains(&NotChecked::MIN_ISR) => {}
            None => not_checked.push(NotChecked::MIN_ISR),
        }
    }
    if !fragile.is_empty() {
        let message = format_args!(
            "{}: the replication factor is not above {MIN_ISR}, so writes with acks=all fail while any one of a partition's \
             brokers is down",
            listed(&fragile)
        );
        findings.push(Finding::new(FindingCode::MinIsrNeedsAllReplicas, Severity::Info, message));
    }
    let total: usize = creations.iter().map(records).sum();
    if total > MAX_REQUEST_RECORDS && findings.iter().all(|it| it.code != FindingCode::RequestTooLarge) {
        let message = "these topics are too many for one request to Kafka; apply sends several";
        findings.push(Finding::new(FindingCode::RequestTooLarge, Severity::Info, message));
    }
    not_checked.extend((!creations.is_empty()).then_some(NotChecked::POLICIES));
    findings.extend(full_disks(&receivers, ledger));
    findings
}

fn is_live(judge: Option<&Judge<'_>>, broker: BrokerId) -> bool {
    judge.is_none_or(|judge| judge.is_active(broker))
}

/// Returns the number of metadata records that a creation writes.
fn records(creation: &Creation<'_>) -> usize {
    let is_new = creation.rows.first().is_some_and(|row| row.partition == 0);
    creation.rows.len() + if is_new { 1 + creation.details.configs.len() } else { 0 }
}

/// Returns the topic's own min ISR if it sets one, which is `None` if the value is invalid.
#[expect(clippy::option_option, reason = "a missing value differs from an invalid one")]
fn own_min_isr(creation: &Creation<'_>) -> Option<Option<u32>> {
    let (_, value) = creation.details.configs.iter().find(|(name, _)| name == MIN_ISR)?;
    Some(value.trim().parse().ok().filter(|count: &i32| *count > 0).map(i32::unsigned_abs))
}

/// Returns the id that Kafka would give a partition, and the other one that it has, for the first such partition.
fn first_gap(creation: &Creation<'_>, cluster: Controller<'_>) -> Option<(i32, i32)> {
    let count =
        creation.existing.map_or(cluster.has_all_topics.then_some(0), TopicState::known_partition_count);
    let ids = count.unwrap_or(creation.rows.first()?.partition)..=i32::MAX;
    ids.zip(creation.rows).map(|(id, row)| (id, row.partition)).find(|(id, partition)| id != partition)
}

/// Returns the first reason for which the controller rejects a creation.
fn rejection(
    creation: &Creation<'_>,
    cluster: Controller<'_>,
    collision: Option<&Collision<'_>>,
) -> Option<(FindingCode, String, Vec<BrokerId>)> {
    let (first, existing) = (creation.rows.first()?, creation.existing);
    let reject = |what: String| Some((FindingCode::CreationRejected, what, Vec::new()));
    if let Some((next, partition)) = first_gap(creation, cluster) {
        let what = match existing {
            _ if partition < next => {
                return reject(format!("the topic already exists, with {}", count_of("partition", next)));
            }
            None if next == 0 => format!("the topic does not exist, and its partitions start at {partition}"),
            _ => format!("the next partition is {next}, not {partition}"),
        };
        return Some((FindingCode::UnknownPartition, what, Vec::new()));
    }
    if first.topic == "__cluster_metadata" {
        return reject("the name is reserved".into());
    }
    if let Some(Collision { other, .. }) = collision.filter(|it| it.exists) {
        return reject(format!("the name collides with topic {other}: metrics do not tell '.' from '_'"));
    }
    if existing.is_some_and(|topic| topic.marked_for_deletion) {
        return reject("the topic is being deleted".into());
    }
    if first.partition == 0 && own_min_isr(creation) == Some(None) {
        return reject(format!("{MIN_ISR} must be an integer of at least 1"));
    }
    let model = existing.and_then(|topic| topic.partitions.first()).filter(|it| it.partition == 0);
    let factor = model.map_or(first.replicas.len(), |it| it.replicas.len());
    for row in creation.rows {
        if let Some((code, what, brokers)) = invalid_replicas(row.replicas, cluster.judge) {
            return Some((code, format!("partition {} {what}", row.partition), brokers));
        }
        if row.replicas.len() != factor {
            let is_moving = model.is_some_and(|it| it.is_moving() && it.target().len() == row.replicas.len());
            return reject(format!(
                "partition {} has {}, but partition {} has {factor}{}",
                row.partition,
                count_of("replica", row.replicas.len()),
                model.map_or(first.partition, |it| it.partition),
                if is_moving { " while it is being reassigned; wait until that has finished" } else { "" }
            ));
        }
    }
    None
}

fn invalid_replicas(
    replicas: &[BrokerId],
    judge: Option<&Judge<'_>>,
) -> Option<(FindingCode, String, Vec<BrokerId>)> {
    let twice = repeated(replicas);
    if !twice.is_empty() {
        return Some((FindingCode::DuplicateReplica, format!("has {} twice", named(&twice)), twice));
    }
    let judge = judge?;
    if let Some(id) = replicas.iter().find(|id| judge.is_refused(**id)) {
        let (code, state) = match judge.broker(*id) {
            Some(_) => (FindingCode::UnavailableBroker, "cordoned"),
            None => (FindingCode::UnknownBroker, "not registered"),
        };
        return Some((code, format!("is on broker {id}, which is {state}"), [*id].into()));
    }
    replicas.iter().all(|id| !is_live(Some(judge), *id)).then(|| {
        let what = format!("is only on brokers that are fenced or shutting down: {}", listed(replicas));
        (FindingCode::UnavailableBroker, what, replicas.into())
    })
}

/// Returns what keeps the new partitions from taking writes with `acks=all`.
fn blocked_writes(creation: &Creation<'_>, cluster: Controller<'_>, min_isr: u32) -> Option<String> {
    let (factor, min_isr) = (creation.rows.first()?.replicas.len(), min_isr as usize);
    if factor < min_isr && cluster.version.is_none_or(|version| version < CAPS_MIN_ISR) {
        return Some(format!(
            "{MIN_ISR} is {min_isr} but the replication factor is {factor}, so before Kafka 3.7 every write with acks=all \
             fails; set the topic's {MIN_ISR}, or add replicas"
        ));
    }
    let live = |row: &&Row<'_>| row.replicas.iter().filter(|id| is_live(cluster.judge, **id)).count();
    let short = creation.rows.iter().filter(|row| live(row) < min_isr.min(factor)).count();
    (short > 0).then(|| {
        format!(
            "writes with acks=all to {} fail until their stopped brokers are back",
            count_of("partition", short)
        )
    })
}

/// Another topic whose name differs only in `.` and `_`.
struct Collision<'a> {
    other: &'a str,
    exists: bool,
}

fn collisions<'a>(
    creations: &[Creation<'a>],
    current: Option<&'a ClusterState>,
) -> BTreeMap<&'a str, Collision<'a>> {
    let (mut by_key, mut found) = (BTreeMap::<String, Vec<&str>>::new(), BTreeMap::new());
    let new = creations.iter().filter(|it| it.existing.is_none()).filter_map(|it| it.rows.first());
    for name in new.map(|row| row.topic).filter(|name| name.contains(['.', '_'])) {
        let alike = by_key.entry(name.replace('.', "_")).or_default();
        found.extend(alike.first().map(|other| (name, Collision { other, exists: false })));
        alike.push(name);
    }
    let lengths: BTreeSet<usize> = by_key.keys().map(String::len).collect();
    for topic in current.iter().flat_map(|state| &state.topics).filter(|it| lengths.contains(&it.name.len()))
    {
        let alike = by_key.get(&topic.name.replace('.', "_")).into_iter().flatten();
        found.extend(alike.map(|name| (*name, Collision { other: &topic.name, exists: true })));
    }
    found
}

/// Returns at most one error and one warning about the disks that get replicas, with the bytes that each gets.
fn full_disks(receivers: &BTreeMap<BrokerId, u64>, ledger: &mut Ledger) -> Vec<Finding> {
    let (mut full, mut nearly_full) = (Vec::new(), Vec::new());
    for (id, bytes) in receivers {
        ledger.reserve(*id, *bytes);
        let is_over = |percent| ledger.room(*id, percent).is_some_and(|room| room < 0);
        if is_over(ledger.allowed_percent()) {
            full.push(*id);
        } else if is_over(ledger.preferred_percent()) {
            nearly_full.push(*id);
        }
    }
    let finding = |(code, severity, limit, brokers): (_, _, u32, Vec<BrokerId>)| {
        let usage = |id: &BrokerId| {
            let (used, total) = ledger.usage(*id).unwrap_or_default();
            format!("broker {id} at {}%", Share::of_wide(used, total.unwrap_or(0)).percent())
        };
        let message = format!(
            "new partitions are on disks that would be over {limit}% full: {}; free space there, or use other brokers",
            listed(brokers.iter().map(usage))
        );
        (!brokers.is_empty()).then(|| Finding::new(code, severity, message).with_brokers(brokers))
    };
    let groups = [
        (FindingCode::DiskFull, Severity::Error, ledger.allowed_percent(), full),
        (FindingCode::DiskNearlyFull, Severity::Warning, ledger.preferred_percent(), nearly_full),
    ];
    groups.into_iter().filter_map(finding).collect()
}
