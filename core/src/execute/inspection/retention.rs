//! The records that a topic's configs require every replica to keep.
//!
//! A topic's limits come from the snapshot, and so from any broker. An inherited limit is replaced by the leader's
//! former default, or by a shorter one that the user has accepted. So no other broker's default can excuse a loss.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};

use super::{
    configs::Configs,
    guards::{CLEANUP, Guard, RETENTION_SIZE, RETENTION_TIME, limit},
};
use crate::{
    cluster::BrokerId,
    execute::observed::Observed,
    sorting::CollectByInsertion as _,
    state::{CLEANUP_POLICY, PROBE_TOPIC, RETENTION_BYTES, RETENTION_MILLIS, SEGMENT_BYTES, TopicState},
};

/// A witness is chosen so that it has this long to live, or a tenth of the retention if that is longer.
const LIFETIME_MILLIS: u64 = 60_000;
/// The allowed difference between the clocks of the driver and a broker.
const SKEW_MILLIS: u64 = 30_000;

/// Kafka's default time between two deletions of expired segments.
const CHECK_INTERVAL_MILLIS: u64 = 300_000;

/// The limits of one topic. `u64::MAX` is unlimited.
#[derive(Clone, Copy)]
pub(super) struct Retention {
    millis: u64,
    bytes: u64,
    /// The most bytes that a log keeps before its start offset.
    pub(super) segment_bytes: u64,
    pub(super) is_compacted: bool,
}

impl Retention {
    /// Covers no record, so it reveals no loss. A known loss can still be seen to end.
    pub(super) const UNKNOWN: Self =
        Self { millis: 0, bytes: u64::MAX, segment_bytes: u64::MAX, is_compacted: true };

    /// Returns the oldest timestamp of a new witness.
    pub(super) fn since_millis(&self, now_millis: u64) -> u64 {
        now_millis.saturating_sub(self.millis.saturating_sub(LIFETIME_MILLIS.max(self.millis / 10)))
    }

    /// Returns whether replicas can differ greatly in size just because each cleans its log in its own time.
    pub(super) const fn is_volatile(&self) -> bool {
        self.is_compacted || self.millis < 2 * CHECK_INTERVAL_MILLIS
    }

    /// Returns whether no record ever expires. Compaction removes records too, but never moves the start of a log.
    pub(super) const fn never_expires(&self) -> bool {
        self.millis == u64::MAX
    }

    /// Returns whether a log has reached the size limit, or `None` if that depends on an unknown size.
    pub(super) fn is_full(&self, bytes: Option<u64>) -> Option<bool> {
        Some(self.bytes < u64::MAX && bytes? >= self.bytes)
    }

    /// Returns whether either limit is lower than the other's.
    pub(super) const fn is_shorter_than(&self, other: &Self) -> bool {
        self.millis < other.millis || self.bytes < other.bytes
    }

    /// Returns whether a record with this timestamp is too young to be deleted.
    pub(super) const fn keeps(&self, timestamp: u64, now_millis: u64) -> bool {
        timestamp.saturating_add(self.millis) > now_millis.saturating_add(SKEW_MILLIS)
    }
}

/// The brokers' configs, and the changes to them that the user has accepted.
#[derive(Clone, Copy)]
pub(super) struct Permitted<'a> {
    pub(super) former: &'a Configs,
    pub(super) current: &'a Configs,
    pub(super) accepted: &'a BTreeSet<String>,
    /// Whether the configs of some broker may not be read.
    pub(super) is_denied: bool,
    /// Whether some broker has run with another cleanup policy.
    pub(super) has_other_policy: bool,
}

/// The brokers' defaults for one limit.
struct Defaults {
    /// The default that each broker must honour.
    permitted: BTreeMap<BrokerId, u64>,
    shortest: Option<u64>,
    /// Every value that a broker has had.
    known: Vec<u64>,
    /// Whether a shorter default is accepted, and could not be read.
    is_open: bool,
}

impl Defaults {
    fn new(guard: &Guard, Permitted { former, current, accepted, is_denied, .. }: Permitted<'_>) -> Self {
        let before = former.brokers().filter_map(|id| Some((id, guard.number(former, id)?)));
        let mut permitted: BTreeMap<BrokerId, u64> = before.collect_by_insertion();
        let after: Vec<u64> = current.brokers().filter_map(|id| guard.number(current, id)).collect();
        let known: BTreeSet<u64> = permitted.values().chain(&after).copied().collect_by_insertion();
        let is_accepted = guard.is_among(accepted);
        if is_accepted && let Some(&lowest) = after.iter().min() {
            for value in permitted.values_mut() {
                *value = lowest.min(*value);
            }
        }
        let shortest = permitted.values().copied().min();
        Self { permitted, shortest, known: known.into_iter().collect(), is_open: is_accepted && is_denied }
    }

    fn applied_to(
        &self,
        topic: &TopicState,
        config: &str,
        leader: Option<BrokerId>,
        observed: &Observed<'_>,
    ) -> Option<u64> {
        let value = limit(topic.any_config(config)?)?;
        let default = leader.and_then(|id| self.permitted.get(&id).copied()).or(self.shortest);
        match observed.inherits(topic, config) {
            Some(false) => Some(value),
            _ if self.is_open => None,
            // Without the source, a value that equals some broker's default is taken as inherited.
            None if !self.known.contains(&value) => Some(value),
            _ => default.or(Some(value)),
        }
    }
}

/// A broker whose default deletes records sooner than before its restart, without the user's consent.
#[derive(Clone, Copy)]
pub(super) struct Shortened {
    pub(super) broker: BrokerId,
    /// The topic config that inherits the default.
    pub(super) config: &'static str,
}

/// Answers what each topic must keep.
pub(super) struct Retentions {
    pub(super) shortened: Vec<Shortened>,
    millis: Defaults,
    bytes: Defaults,
    has_other_policy: bool,
}

impl Retentions {
    pub(super) fn new(permitted: Permitted<'_>) -> Self {
        Self {
            shortened: Vec::new(),
            millis: Defaults::new(&RETENTION_TIME, permitted),
            bytes: Defaults::new(&RETENTION_SIZE, permitted),
            has_other_policy: CLEANUP.is_among(permitted.accepted)
                && (permitted.has_other_policy || permitted.is_denied),
        }
    }

    /// Collects the defaults of brokers that have no former state.
    pub(super) fn of_brokers(configs: &Configs) -> Self {
        let accepted = &BTreeSet::new();
        Self::new(Permitted {
            former: configs,
            current: configs,
            accepted,
            is_denied: false,
            has_other_policy: false,
        })
    }

    /// Returns the brokers whose shortened default may apply to a topic.
    pub(super) fn shortened_on(&self, topic: &TopicState, observed: &Observed<'_>) -> Vec<BrokerId> {
        let applies =
            |it: &&Shortened| topic.name != PROBE_TOPIC && observed.inherits(topic, it.config) != Some(false);
        self.shortened.iter().filter(applies).map(|it| it.broker).collect()
    }

    /// Returns whether the brokers have different defaults.
    pub(super) fn is_uneven(&self) -> bool {
        self.millis.known.len() > 1 || self.bytes.known.len() > 1
    }

    /// Returns whether the snapshot has a topic's time limit, which only inspecting drivers read.
    pub(super) fn is_stated(topic: &TopicState) -> bool {
        topic.any_config(RETENTION_MILLIS).is_some()
    }

    /// Returns a topic's limits, or `None` if it is tiered, keeps its records only briefly, or has unknown limits.
    ///
    /// The same goes for one that both compacts and expires. Compaction can remove the witness that keeps a segment alive.
    /// Without a known `leader`, the shortest defaults apply.
    pub(super) fn of(
        &self,
        topic: &TopicState,
        leader: Option<BrokerId>,
        observed: &Observed<'_>,
    ) -> Option<Retention> {
        // A snapshot omits an empty policy, which keeps all records.
        let has_own_policy = observed.inherits(topic, CLEANUP_POLICY) == Some(false);
        let policy = topic.config(CLEANUP_POLICY).or(has_own_policy.then_some(""))?;
        let mut retention = Retention {
            millis: u64::MAX,
            bytes: u64::MAX,
            segment_bytes: limit(topic.any_config(SEGMENT_BYTES)?)?,
            is_compacted: topic.is_compacted() || self.has_other_policy,
        };
        if self.has_other_policy || policy.split(',').any(|it| it.trim() == "delete") {
            retention.millis = self.millis.applied_to(topic, RETENTION_MILLIS, leader, observed)?;
            retention.bytes = self.bytes.applied_to(topic, RETENTION_BYTES, leader, observed)?;
        }
        let is_opaque = topic.drops_local_segments() || retention.is_compacted && retention.millis < u64::MAX;
        (!is_opaque && topic.name != PROBE_TOPIC && retention.millis > LIFETIME_MILLIS).then_some(retention)
    }
}
