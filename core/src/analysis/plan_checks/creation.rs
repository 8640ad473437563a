//! The checks of a creation or growth: those of Kafka's controller, and whether the result is usable.
//!
//! Sources: `createTopics`, `createPartitions` and `validateManualPartitionAssignment` in `ReplicationControlManager`,
//! `Topic.hasCollision`, `ControllerApis.createTopics`, and `ZkAdminManager.createPartitions`.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use super::{
    change::Known,
    config_values::{intended_name, is_redpanda_value, malformed_value},
    outcome::Review,
};
use crate::{
    analysis::{
        Finding, FindingCode, Judge, NotChecked, Severity, Topics, known_min_isr, located,
        partitions::blocked_writes::has_too_few_replicas, protected_topic,
    },
    cluster::BrokerId,
    error::{count_of, listed, named},
    limits::MAX_REQUEST_RECORDS,
    sorted_map::SortedMap,
    state::{
        ClusterState, Coverage, Details, Fact, Leader, MIN_ISR, PartitionState, PlacementDetails, Row,
        TopicState, Unplaced, repeated,
    },
};

/// Ends the warning about two new topics whose names differ only in `.` and `_`.
pub(crate) const COLLISION_IN_PLAN: &str = "in this plan, so Kafka may reject the later one";

/// The new partitions of one topic.
#[derive(Clone, Copy)]
pub(crate) struct Creation<'a> {
    pub(crate) topic: &'a str,
    /// Sorted by partition, and not empty.
    pub(crate) rows: &'a [Row<'a>],
    /// The topic, if it is known to exist.
    pub(crate) existing: Option<&'a TopicState>,
    pub(crate) details: &'a Details,
}

/// Splits sorted rows into creations and moves. A topic that is not listed is created only if `creates_topics`.
pub(crate) fn split<'a>(
    rows: &'a [Row<'a>],
    topics: &Topics<'a>,
    details: &'a PlacementDetails,
    creates_topics: bool,
) -> (Vec<Creation<'a>>, Vec<Row<'a>>) {
    let (mut creations, mut moves) = (Vec::new(), Vec::new());
    for rows in rows.chunk_by(|left, right| left.topic == right.topic) {
        let Some(Row { topic, .. }) = rows.first() else { continue };
        let existing = topics.get(topic);
        let count = match existing {
            // A placement never moves. Only what an earlier attempt has created is left out of it.
            _ if details.is_creation => {
                let is_done = |row: &&Row<'_>| {
                    located(topics, row).is_some_and(|(_, now)| now.replicas == row.replicas)
                };
                rows.iter().take_while(is_done).count()
            }
            Some(state) => {
                let count = state.known_partition_count();
                rows.partition_point(|row| count.is_none_or(|count| row.partition < count))
            }
            None if creates_topics => 0,
            None => rows.len(),
        };
        let (old, new) = rows.split_at(count);
        moves.extend_from_slice(old);
        if !new.is_empty() {
            creations.push(Creation { topic, rows: new, existing, details: details.of(topic) });
        }
    }
    (creations, moves)
}

/// Returns the finding for a partition that an earlier attempt has created.
pub(super) fn already_created(row: &Row<'_>) -> Finding {
    let message = format_args!("{}-{}: already exists with these replicas", row.topic, row.partition);
    let finding = Finding::new(FindingCode::NoOp, Severity::Info, message).with_topic(row.topic);
    Finding { partition: Some(row.partition), ..finding }
}

/// Returns the creations that Kafka would accept. Each of the others gets one error.
pub(super) fn check_creations<'c>(
    creations: &'c [Creation<'c>],
    details: &PlacementDetails,
    cluster: &Known<'_>,
    review: &mut Review,
) -> Vec<&'c Creation<'c>> {
    for Unplaced { topic, reason } in &details.unplaced {
        let finding =
            Finding::new(FindingCode::CreationRejected, Severity::Error, format_args!("{topic}: {reason}"));
        review.findings.push(finding.with_topic(topic));
    }
    let (mut accepted, mut fragile) = (Vec::new(), Vec::new());
    if creations.is_empty() {
        return accepted;
    }
    let collisions = collisions(creations, cluster.current);
    let default = cluster.default_min_isr();
    for creation in creations {
        let Some(Row { topic, replicas, partition, .. }) = creation.rows.first() else { continue };
        let about = |code, severity, what: String| {
            Finding::new(code, severity, format_args!("{topic}: {what}")).with_topic(topic)
        };
        if let Some((code, what, brokers)) = rejection(creation, cluster, collisions.get(topic)) {
            let finding = about(code, Severity::Error, format!("Kafka rejects this, because {what}"));
            let gap = first_gap(creation, cluster).filter(|_| code == FindingCode::UnknownPartition);
            review.findings.push(Finding {
                partition: gap.map(|(_, partition)| partition),
                brokers,
                ..finding
            });
            continue;
        }
        accepted.push(creation);
        review.findings.extend(protected_topic(
            topic,
            creation.existing,
            *partition > 0,
            details.allows_protected_growth,
        ));
        review.findings.extend(creation.existing.and_then(|it| maybe_compacted(it, details, cluster)));
        if let Some(Collision { other, .. }) = collisions.get(topic) {
            let what = format!("its name collides with {other} {COLLISION_IN_PLAN}");
            review.findings.push(about(FindingCode::CreationRejected, Severity::Warning, what));
        }
        review
            .findings
            .extend(creation.existing.and_then(|state| growth_while_moving(state, replicas.len())));
        for (name, value) in &creation.details.configs {
            if *partition == 0
                && !cluster.is_redpanda()
                && let Some(what) = malformed_value(name, value)
            {
                let what = format!("{what}; only Redpanda accepts that value");
                review.findings.push(about(FindingCode::CreationRejected, Severity::Warning, what));
            }
            if let Some(intended) = intended_name(name) {
                let what =
                    format!("Kafka has no topic config {name}, and rejects it; did you mean {intended}?");
                review.findings.push(about(FindingCode::CreationRejected, Severity::Warning, what));
            }
        }
        if records(creation) > MAX_REQUEST_RECORDS {
            let what = format!(
                "Kafka rejects a request for more than {MAX_REQUEST_RECORDS} partitions and configs; use apply, which sends several"
            );
            review.findings.push(about(FindingCode::RequestTooLarge, Severity::Warning, what));
        }
        let (min_isr, knows_count) = match creation.existing {
            Some(state) => (known_min_isr(state, default), state.known_partition_count().is_some()),
            None => (own_min_isr(creation).flatten().or(default), cluster.coverage == Coverage::Complete),
        };
        if !knows_count && cluster.current.is_some() {
            review.skip(NotChecked::EXISTING);
        }
        if !knows_count && *partition == 0 && cluster.sizes.is_some_and(|it| !it.logs_of(topic).is_empty()) {
            let what = "the log directories have a topic of this name; Kafka rejects this if it still exists";
            review.findings.push(about(FindingCode::CreationRejected, Severity::Warning, what.into()));
        }
        let Some(min_isr) = min_isr else {
            review.skip(NotChecked::MIN_ISR);
            continue;
        };
        if let Some(what) = blocked_writes(creation, cluster, min_isr) {
            review.findings.push(about(FindingCode::CannotTakeWrites, Severity::Warning, what));
        } else if min_isr > 1 && replicas.len() <= min_isr as usize {
            fragile.push(topic);
        }
    }
    if !fragile.is_empty() {
        let message = format_args!(
            "{}: the replication factor is not above {MIN_ISR}, so writes with acks=all fail while any one of a partition's \
             brokers is down",
            listed(&fragile)
        );
        review.findings.push(Finding::new(FindingCode::MinIsrNeedsAllReplicas, Severity::Info, message));
    }
    let total: usize = creations.iter().map(records).sum();
    if total > MAX_REQUEST_RECORDS && review.findings.iter().all(|it| it.code != FindingCode::RequestTooLarge)
    {
        let message = "these topics are too many for one request to Kafka; apply sends several";
        review.findings.push(Finding::new(FindingCode::RequestTooLarge, Severity::Info, message));
    }
    review.skip(NotChecked::POLICIES);
    accepted
}

/// Returns the number of metadata records that a creation writes.
fn records(creation: &Creation<'_>) -> usize {
    let is_new = creation.rows.first().is_some_and(|row| row.partition == 0);
    // With eligible leader replicas, setting the min ISR also writes a record that clears them.
    let configs = creation.details.configs.len() + usize::from(own_min_isr(creation).is_some());
    creation.rows.len() + if is_new { 1 + configs } else { 0 }
}

/// Returns the topic's own min ISR if it sets one, which is `None` if the value is invalid.
#[expect(clippy::option_option, reason = "a missing value differs from an invalid one")]
fn own_min_isr(creation: &Creation<'_>) -> Option<Option<u32>> {
    let (_, value) = creation.details.configs.iter().find(|(name, _)| name == MIN_ISR)?;
    Some(value.trim().parse().ok().filter(|count: &i32| *count > 0).map(i32::unsigned_abs))
}

/// Returns the id that Kafka would give a partition, and the other one that it has, for the first such partition.
fn first_gap(creation: &Creation<'_>, cluster: &Known<'_>) -> Option<(i32, i32)> {
    let first = creation.rows.first()?.partition;
    let next = match creation.existing {
        Some(topic) => {
            let listed = topic.partitions.last().map_or(0, |last| last.partition.saturating_add(1));
            topic.known_partition_count().unwrap_or(first.max(listed))
        }
        None if cluster.has_all_topics() => 0,
        None => first,
    };
    let ids = next..=i32::MAX;
    ids.zip(creation.rows).map(|(id, row)| (id, row.partition)).find(|(id, partition)| id != partition)
}

/// Returns the first reason for which the controller rejects a creation.
fn rejection(
    creation: &Creation<'_>,
    cluster: &Known<'_>,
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
    let mut configs = creation.details.configs.iter().filter(|(name, value)| !is_redpanda_value(name, value));
    if first.partition == 0
        && let Some(what) = configs.find_map(|(name, value)| malformed_value(name, value))
    {
        return reject(what);
    }
    if first.partition > 0 && cluster.uses_zookeeper() {
        if existing.is_some_and(|topic| topic.partitions.iter().any(PartitionState::is_moving)) {
            return reject("in ZooKeeper mode a topic cannot grow while it is being reassigned".into());
        }
        if let Some(id) = creation.rows.iter().flat_map(|row| row.replicas).find(|id| !cluster.is_live(**id))
        {
            return reject(format!("in ZooKeeper mode a topic cannot grow onto stopped broker {id}"));
        }
    }
    let model = existing.and_then(|topic| topic.partitions.first()).filter(|it| it.partition == 0);
    // `growth_while_moving` reports new partitions that have the target's replica count instead of the current one.
    let factor = match model {
        Some(model) if model.target_count() != first.replicas.len() => model.replicas.len(),
        _ => first.replicas.len(),
    };
    for row in creation.rows {
        if let Some((code, what, brokers)) = invalid_replicas(row.replicas, cluster.judge) {
            return Some((code, format!("partition {} {what}", row.partition), brokers));
        }
        if row.replicas.len() != factor {
            return reject(format!(
                "partition {} has {}, but partition {} has {factor}",
                row.partition,
                count_of("replica", row.replicas.len()),
                model.filter(|it| it.replicas.len() == factor).map_or(first.partition, |it| it.partition)
            ));
        }
    }
    None
}

/// Reports a reassignment that can keep a topic from growing by partitions with `factor` replicas.
///
/// A `KRaft` controller requires as many replicas as one existing partition has at the moment. It takes the first in a hash
/// table, which is partition 0 for many partition counts. So partition 0 gives a warning and any other an info. In both
/// cases, `apply` asks Kafka.
fn growth_while_moving(topic: &TopicState, factor: usize) -> Option<Finding> {
    let first = topic.partitions.first()?;
    if first.replicas.len() == factor && first.target_count() != factor && first.is_moving() {
        let message = format!(
            "{}: the new partitions get the extra replicas of a reassignment; place them again",
            topic.name
        );
        return Some(
            Finding::new(FindingCode::CreationRejected, Severity::Error, message).with_topic(&topic.name),
        );
    }
    let other = topic.partitions.iter().find(|it| it.replicas.len() != factor)?;
    if !topic.partitions.iter().any(PartitionState::is_moving) {
        return None;
    }
    let (code, severity) = if other.partition == 0 {
        (FindingCode::CreationRejected, Severity::Warning)
    } else {
        (FindingCode::ReassignmentInFlight, Severity::Info)
    };
    let message = format!(
        "{}: Kafka may reject this, because partition {} has {} instead of {factor} while the topic is being \
         reassigned; wait until that has finished",
        topic.name,
        other.partition,
        count_of("replica", other.replicas.len())
    );
    Some(Finding::new(code, severity, message).with_topic(&topic.name))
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
    replicas.iter().all(|id| !judge.is_active(*id)).then(|| {
        let what = format!("is only on brokers that are fenced or shutting down: {}", listed(replicas));
        (FindingCode::UnavailableBroker, what, replicas.into())
    })
}

/// Returns what keeps the new partitions from taking writes with `acks=all`.
fn blocked_writes(creation: &Creation<'_>, cluster: &Known<'_>, min_isr: u32) -> Option<String> {
    let (factor, min_isr) = (creation.rows.first()?.replicas.len(), min_isr as usize);
    // An unknown release may be an old one.
    if cluster.version.map_or(factor < min_isr, |version| has_too_few_replicas(factor, min_isr, version)) {
        let is_assumed =
            cluster.min_isr.is_none() && creation.existing.is_none() && own_min_isr(creation).is_none();
        let source = if is_assumed { " for most topics, and so presumably for this one," } else { "" };
        return Some(format!(
            "{MIN_ISR} is {min_isr}{source} but the replication factor is {factor}, so before Kafka 3.7 every write with acks=all \
             fails; set the topic's {MIN_ISR}, or add replicas"
        ));
    }
    let live = |row: &&Row<'_>| row.replicas.iter().filter(|id| cluster.is_live(**id)).count();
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
) -> SortedMap<&'a str, Collision<'a>> {
    let (mut by_key, mut found) = (BTreeMap::<String, Vec<&str>>::new(), Vec::new());
    let new = creations.iter().filter(|it| it.existing.is_none()).filter_map(|it| it.rows.first());
    for name in new.map(|row| row.topic).filter(|name| name.contains(['.', '_'])) {
        let alike = by_key.entry(name.replace('.', "_")).or_default();
        found.extend(alike.first().map(|other| (name, Collision { other, exists: false })));
        alike.push(name);
    }
    let lengths: SortedMap<usize, ()> = by_key.keys().map(|key| (key.len(), ())).collect();
    let existing = current.filter(|_| !by_key.is_empty()).map_or(&[][..], |state| &state.topics);
    let mut key = String::new();
    for topic in existing.iter().filter(|it| lengths.get(&it.name.len()).is_some()) {
        key.clear();
        key.extend(topic.name.chars().map(|letter| if letter == '.' { '_' } else { letter }));
        let alike = by_key.get(&key).into_iter().flatten();
        found.extend(alike.map(|name| (*name, Collision { other: &topic.name, exists: true })));
    }
    found.into()
}

/// Reports the growth of a topic that is listed without its configs.
fn maybe_compacted(topic: &TopicState, details: &PlacementDetails, known: &Known<'_>) -> Option<Finding> {
    // A topic that a what-if has created has no leader, and no other configs than those it shows.
    let is_live = topic.partitions.first().is_some_and(|now| now.leader != Leader::Unknown);
    let is_unknown = is_live && topic.configs.is_none() && (known.is_listing || known.lacks(Fact::Configs));
    let message = format_args!(
        "{}: the input does not show whether this topic is compacted, and growing such a topic leaves old values \
         behind; add its configs, or place it with allowProtectedGrowth",
        topic.name
    );
    (is_unknown && !details.allows_protected_growth)
        .then(|| Finding::new(FindingCode::ProtectedTopic, Severity::Error, message).with_topic(&topic.name))
}
