//! The part of the throttle that new writes use while replicas are copied.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    vec::Vec,
};

use super::copy_time::{CopyMove, Direction, MEGABYTE, sufficient_throttle, throttled_writes};
use crate::{
    analysis::{Finding, FindingCode, Severity, Sizes, TopicSizes, Topics, leader_of, located, size_text},
    cluster::BrokerId,
    error::{count_of, listed, named},
    sorting::CollectByInsertion as _,
    state::{ClusterState, PartitionState, Row, THROTTLED_REPLICAS, missing},
};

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
    let others = used_by_other_partitions(rows, state, sizes);
    let mut starved = BTreeSet::new();
    for row in rows {
        let Some((topic, now)) = located(&topics, row) else { continue };
        // A replica that is being added still has to catch up.
        let copies = missing(row.replicas, &missing(&now.replicas, &now.adding)).len();
        if copies == 0 {
            continue;
        }
        let label = || format!("{}-{}", row.topic, row.partition);
        match sizes.of(topic).write_rate(now).map(|rate| throttled_writes(now, copies, rate)) {
            None => unknown.push(label()),
            Some(used) if used >= throttle => {
                endless.push(label());
                most_used = most_used.max(used);
            }
            Some(used) => {
                let is_starved = |id: &BrokerId| {
                    others.get(id).is_some_and(|other| used.saturating_add(*other) >= throttle)
                };
                starved.extend(leader_of(now, &now.replicas).filter(is_starved));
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
    if !starved.is_empty() {
        let brokers: Vec<_> = starved.into_iter().collect();
        let message = format!(
            "moves from {} would never finish, because writes to other throttled partitions use the rest of the \
             throttle; raise it, or run podstripe apply --clear-throttles first",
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

/// Returns the bytes per second of each leader's throttle that go to throttled partitions which do not move.
fn used_by_other_partitions(
    rows: &[Row<'_>],
    state: &ClusterState,
    sizes: &Sizes,
) -> BTreeMap<BrokerId, u64> {
    let [leader_list, _] = THROTTLED_REPLICAS;
    let planned: BTreeSet<_> = rows.iter().map(Row::key).collect_by_insertion();
    let mut used: BTreeMap<BrokerId, u64> = BTreeMap::new();
    for topic in &state.topics {
        let Some(list) = topic.config(leader_list) else { continue };
        let entries: BTreeSet<&str> = list.split(',').map(str::trim).collect_by_insertion();
        for now in topic.partitions.iter().filter(|now| !now.is_moving()) {
            let Some(leader) = leader_of(now, &now.replicas) else { continue };
            let is_throttled =
                entries.contains("*") || entries.contains(format!("{}:{leader}", now.partition).as_str());
            if is_throttled && !planned.contains(&(topic.name.as_str(), now.partition)) {
                let writes = throttled_writes(now, 0, sizes.of(topic).write_rate(now).unwrap_or(0));
                let sum = used.entry(leader).or_default();
                *sum = sum.saturating_add(writes);
            }
        }
    }
    used
}

/// The bytes per second that the writes of moving partitions use of each broker's throttles.
#[derive(Clone, Debug, Default)]
pub(crate) struct ThrottleUse(BTreeMap<(BrokerId, Direction), u64>);

impl ThrottleUse {
    /// Returns the use of one move. It is empty without write rates.
    pub(crate) fn of(now: &PartitionState, adds: &[BrokerId], sizes: TopicSizes<'_>) -> Self {
        let mut own = BTreeMap::new();
        if let Some(rates) = sizes.rates
            && !adds.is_empty()
        {
            let rate = rates.estimated(now.partition);
            let sent = throttled_writes(now, adds.len(), rate);
            own.extend(leader_of(now, &now.replicas).map(|id| ((id, Direction::Out), sent)));
            own.extend(adds.iter().map(|id| ((*id, Direction::In), rate)));
        }
        Self(own)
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
