//! The part of the throttle that new writes use while replicas are copied.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    vec::Vec,
};

use super::copy_time::{CopyMove, Direction, MEGABYTE, sufficient_throttle, throttled_writes};
use crate::{
    analysis::{
        Finding, FindingCode, Severity, Sizes, TopicSizes, Topics, in_sync, leader_of, located, size_text,
    },
    cluster::BrokerId,
    error::{count_of, listed, named},
    sorting::CollectByInsertion as _,
    state::{ClusterState, PartitionState, Row, THROTTLED_REPLICAS, missing},
};

/// The throttle of a plan that has none, in bytes per second.
pub(crate) const DEFAULT_THROTTLE: u64 = 100_000_000;
/// The slots that each broker has by default for sending replicas, and for receiving them.
pub(crate) const DEFAULT_SLOTS: u32 = 5;
/// The most small replicas in one slot.
pub(crate) const SLOT_SHARES: u64 = 200;
/// The bytes that a slot is assumed to copy in a second without a throttle.
const UNTHROTTLED_BYTES: u64 = 16 << 20;

/// Returns the shares of a slot that one replica takes. A slot holds one large replica, or as many small ones as can be
/// copied in a second.
pub(crate) fn slot_shares(size: Option<u64>, throttle: Option<u64>) -> u64 {
    let full = throttle.unwrap_or(UNTHROTTLED_BYTES).max(1);
    size.map_or(SLOT_SHARES, |size| size.saturating_mul(SLOT_SHARES).div_ceil(full)).clamp(1, SLOT_SHARES)
}

/// Moves run together only while their writes use at most one part in this many of a broker's throttle. The copies then
/// take at most a third longer than they would one by one.
const SHARED_PARTS: u64 = 4;

/// Returns what remains to be copied to the `added` brokers.
pub(crate) fn copies_of(now: &PartitionState, added: &[BrokerId], sizes: TopicSizes<'_>) -> Vec<CopyMove> {
    let size = sizes.partition(now).unwrap_or(0);
    let copy = |&dest| CopyMove {
        leader: leader_of(now, &now.replicas).unwrap_or(dest),
        dest,
        bytes: size.saturating_sub(sizes.replica(now, dest).unwrap_or(0)),
        write_rate: sizes.write_rate(now).unwrap_or(0),
    };
    added.iter().map(copy).collect()
}

/// Reports the moves that cannot finish under a throttle with `severity`, and those whose write rate is unknown.
/// Without any rates, it reports nothing.
pub(crate) fn check_throttle(
    rows: &[Row<'_>],
    state: &ClusterState,
    sizes: &Sizes,
    throttle: Option<u64>,
    severity: Severity,
) -> Vec<Finding> {
    let (Some(throttle), Some(_)) = (throttle, &sizes.rates) else { return Vec::new() };
    let topics = Topics::named_in(rows, Some(state));
    let mut endless = Vec::new();
    let mut unknown = Vec::new();
    let mut most_used = 0;
    let others = Listed::new(state, sizes);
    let mut starved = BTreeSet::new();
    for row in rows {
        let Some((topic, now)) = located(&topics, row) else { continue };
        // A replica that is being added still has to catch up.
        let adds = missing(row.replicas, &missing(&now.replicas, &now.adding));
        if adds.is_empty() {
            continue;
        }
        let label = || format!("{}-{}", row.topic, row.partition);
        match sizes.of(topic).write_rate(now).map(|rate| throttled_writes(now, adds.len(), rate)) {
            None => unknown.push(label()),
            Some(used) if used >= throttle => {
                endless.push(label());
                most_used = most_used.max(used);
            }
            Some(_) if others.all.0.is_empty() => {}
            Some(_) => {
                let own = ThrottleUse::of(now, &adds, sizes.of(topic));
                let idle = others.by_partition.get(&row.key());
                for (link, writes) in own.0 {
                    // The move's own figure includes what its partition uses already.
                    let rest = others.all.on(link).saturating_sub(idle.map_or(0, |idle| idle.on(link)));
                    starved.extend((writes.saturating_add(rest) >= throttle).then_some(link));
                }
            }
        }
    }
    let mut findings = Vec::new();
    if !endless.is_empty() {
        let message = format!(
            "at {}/s, {} would never finish, because replicating new writes uses the whole throttle: {}; a throttle of \
             {}MB is enough",
            size_text(throttle.into()),
            count_of("move", endless.len()),
            listed(&endless),
            sufficient_throttle(most_used.into()) / MEGABYTE
        );
        findings.push(Finding::new(FindingCode::ThrottleTooLow, severity, message));
    }
    for (direction, preposition) in [(Direction::Out, "from"), (Direction::In, "to")] {
        let brokers: Vec<_> = starved.iter().filter(|link| link.1 == direction).map(|link| link.0).collect();
        if brokers.is_empty() {
            continue;
        }
        let message = format!(
            "moves {preposition} {} would never finish, because writes to other throttled partitions use the rest of \
             the throttle; raise it, or run podstripe apply --clear-throttles first. A list of * needs kafka-configs",
            named(&brokers)
        );
        findings.push(
            Finding::new(FindingCode::ThrottleLeftBehind, Severity::Warning, message).with_brokers(brokers),
        );
    }
    if !unknown.is_empty() {
        let message =
            format!("the throttle is not checked for {}, whose write rate is unknown", listed(&unknown));
        findings.push(Finding::new(FindingCode::WriteRateUnknown, Severity::Info, message));
    }
    findings
}

/// What the listed replicas of partitions that are not moving use of the throttles, including the partitions of a plan
/// while they wait for their turn.
///
/// Kafka never delays a replica that is in sync, but it counts its bytes on both the leader and the follower.
#[derive(Default)]
struct Listed<'a> {
    all: ThrottleUse,
    by_partition: BTreeMap<(&'a str, i32), ThrottleUse>,
}

impl<'a> Listed<'a> {
    fn new(state: &'a ClusterState, sizes: &Sizes) -> Self {
        let mut listed = Self::default();
        for topic in &state.topics {
            let [leaders, followers]: [BTreeSet<&str>; 2] = THROTTLED_REPLICAS.map(|name| {
                topic
                    .config(name)
                    .into_iter()
                    .flat_map(|list| list.split(','))
                    .map(str::trim)
                    .collect_by_insertion()
            });
            if leaders.is_empty() && followers.is_empty() {
                continue;
            }
            for now in topic.partitions.iter().filter(|now| !now.is_moving()) {
                let (leader, mut own) = (leader_of(now, &now.replicas), ThrottleUse::default());
                let rate = sizes.of(topic).write_rate(now).unwrap_or(0);
                for &id in in_sync(now).iter() {
                    let (list, direction, writes) = if Some(id) == leader {
                        (&leaders, Direction::Out, throttled_writes(now, 0, rate))
                    } else {
                        (&followers, Direction::In, rate)
                    };
                    if list.contains("*") || list.contains(format!("{}:{id}", now.partition).as_str()) {
                        own.0.insert((id, direction), writes);
                    }
                }
                listed.all.add(&own);
                listed.by_partition.insert((topic.name.as_str(), now.partition), own);
            }
        }
        listed
    }
}

/// The bytes per second that the writes of moving partitions use of each broker's throttles.
#[derive(Clone, Debug, Default)]
pub(crate) struct ThrottleUse(BTreeMap<(BrokerId, Direction), u64>);

impl ThrottleUse {
    /// Returns the use of one move. It is empty without write rates.
    pub(crate) fn of(now: &PartitionState, adds: &[BrokerId], sizes: TopicSizes<'_>) -> Self {
        sizes.rates.map(|rates| Self::at_rate(now, adds, rates.estimated(now.partition))).unwrap_or_default()
    }

    /// Returns the use of one move whose partition gets this many bytes per second.
    pub(crate) fn at_rate(now: &PartitionState, adds: &[BrokerId], rate: u64) -> Self {
        let mut own = BTreeMap::new();
        if !adds.is_empty() {
            let sent = throttled_writes(now, adds.len(), rate);
            own.extend(leader_of(now, &now.replicas).map(|id| ((id, Direction::Out), sent)));
            own.extend(adds.iter().map(|id| ((*id, Direction::In), rate)));
        }
        Self(own)
    }

    pub(crate) fn on(&self, link: (BrokerId, Direction)) -> u64 {
        self.0.get(&link).copied().unwrap_or(0)
    }

    /// Returns whether another move may start. However busy it is, it may run alone.
    pub(crate) fn has_room(&self, other: &Self, throttle: u64) -> bool {
        let fits = |(link, writes): (_, &u64)| {
            self.0.get(link).is_none_or(|used| used.saturating_add(*writes) <= throttle / SHARED_PARTS)
        };
        other.0.iter().all(fits)
    }

    pub(crate) fn add(&mut self, other: &Self) {
        for (&link, &writes) in &other.0 {
            let used = self.0.entry(link).or_default();
            *used = used.saturating_add(writes);
        }
    }
}
