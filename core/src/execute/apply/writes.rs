//! The part of the throttle that new writes use while replicas are copied.

use alloc::{collections::BTreeMap, format, vec::Vec};

use super::{
    journal::{Run, Side},
    survey::{Position, survey},
};
use crate::{
    analysis::{
        CopyLoad, CopyMove, Finding, FindingCode, MEGABYTE, Severity, TopicSizes, leader_of, size_text,
        throttled_writes,
    },
    cluster::BrokerId,
    error::{count_of, listed},
    execute::observed::Observed,
    state::{PartitionState, missing},
};

/// Moves run together only while their writes use at most one part in this many of a broker's throttle. The copies then
/// take at most a third longer than they would one by one.
const SHARED_PARTS: u64 = 4;

/// Returns what remains to be copied to the `added` brokers.
pub(super) fn copies_of(now: &PartitionState, added: &[BrokerId], sizes: TopicSizes<'_>) -> Vec<CopyMove> {
    let size = sizes.partition(now).unwrap_or(0);
    let copy = |&dest| CopyMove {
        leader: leader_of(now, &now.replicas).unwrap_or(dest),
        dest,
        bytes: size.saturating_sub(sizes.replica(now, dest).unwrap_or(0)),
        write_rate: sizes.write_rate(now).unwrap_or(0),
    };
    added.iter().map(copy).collect()
}

/// Reports the moves that cannot finish under the run's throttle with `severity`, and those whose write rate is unknown.
pub(super) fn check_throttle(run: &Run, observed: &Observed<'_>, severity: Severity) -> Vec<Finding> {
    let Some(throttle) = run.throttle.filter(|_| observed.sizes.rates.is_some()) else { return Vec::new() };
    let mut endless = Vec::new();
    let mut unknown = Vec::new();
    let mut enough = None;
    // A survey advances the marks, so it gets a copy.
    for tracked in survey(&mut run.topics.clone(), observed) {
        let added = missing(&tracked.entry.to, &tracked.entry.from);
        let will_copy =
            !added.is_empty() && matches!(tracked.position, Position::Pending | Position::Running);
        let Some((topic, now)) = tracked.current.filter(|_| will_copy) else { continue };
        let sizes = observed.sizes.of(topic);
        let mut load = CopyLoad::default();
        load.add(now, &copies_of(now, &added, sizes));
        if sizes.write_rate(now).is_none() {
            unknown.push(tracked.label());
        } else if load.paced(throttle).is_none() {
            endless.push(tracked.label());
            enough = enough.max(load.sufficient_throttle());
        }
    }
    let mut findings = Vec::new();
    if let Some(enough) = enough {
        let message = format!(
            "at {}/s, {} would never finish, because replicating new writes uses the whole throttle: {}; a throttle of \
             {}MB is enough",
            size_text(throttle.into()),
            count_of("move", endless.len()),
            listed(&endless),
            enough.get() / MEGABYTE
        );
        findings.push(Finding::new(FindingCode::ThrottleTooLow, severity, message));
    }
    if !unknown.is_empty() {
        let message =
            format!("the throttle is not checked for {}, whose write rate is unknown", listed(&unknown));
        findings.push(Finding::new(FindingCode::WriteRateUnknown, Severity::Info, message));
    }
    findings
}

/// The bytes per second that the writes of moving partitions use of each broker's throttles.
#[derive(Default)]
pub(super) struct ThrottleUse(BTreeMap<(BrokerId, Side), u64>);

impl ThrottleUse {
    /// Returns the use of one move. It is empty without write rates.
    pub(super) fn of(now: &PartitionState, adds: &[BrokerId], sizes: TopicSizes<'_>) -> Self {
        let mut own = BTreeMap::new();
        if let Some(rates) = sizes.rates.filter(|_| !adds.is_empty()) {
            let rate = rates.estimated(now.partition);
            let sent = throttled_writes(now, adds.len(), rate);
            own.extend(leader_of(now, &now.replicas).map(|id| ((id, Side::Leader), sent)));
            own.extend(adds.iter().map(|id| ((*id, Side::Follower), rate)));
        }
        Self(own)
    }

    /// Returns whether another move may start. However busy it is, it may run alone.
    pub(super) fn has_room(&self, other: &Self, throttle: u64) -> bool {
        let fits = |(link, writes): (_, &u64)| {
            self.0.get(link).is_none_or(|used| used.saturating_add(*writes) <= throttle / SHARED_PARTS)
        };
        other.0.iter().all(fits)
    }

    pub(super) fn add(&mut self, other: Self) {
        for (link, writes) in other.0 {
            let used = self.0.entry(link).or_default();
            *used = used.saturating_add(writes);
        }
    }
}
