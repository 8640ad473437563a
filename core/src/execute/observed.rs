//! One snapshot of the cluster, indexed for a step, and its health compared with an earlier one.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use serde::{Deserialize, Serialize};

use crate::{
    analysis::{
        BrokerIndex, BrokerStatus, Condition, DiskLimits, Finding, FindingCode, Judge, KafkaVersion, Known,
        Severity, Sizes, Topics, min_isr, other_cluster, other_rule, place_of, topics_of,
    },
    cluster::{Broker, BrokerId, Cluster, Rack},
    error::{Error, ErrorCode, are, count_of, named},
    formats::nothing,
    planning::ruled_cluster::RuledCluster,
    sorting::CollectByInsertion as _,
    state::{
        BrokerThrottle, ClusterState, Coverage, Fact, Marks, NO_SIZES, PartitionState, Settings, Snapshot,
        TopicState, ids_where, lists_unread_rule,
    },
};

/// The brokers and topics of a snapshot.
pub(super) struct Observed<'a> {
    pub(super) snapshot: &'a Snapshot,
    pub(super) brokers: &'a [Broker],
    pub(super) state: &'a ClusterState,
    pub(super) topics: Topics<'a>,
    pub(super) version: KafkaVersion,
    /// Only `apply` has sizes.
    pub(super) sizes: &'a Sizes,
    by_id: BTreeMap<BrokerId, &'a Broker>,
    live: BrokerIndex,
    pub(super) throttles: BTreeMap<BrokerId, &'a BrokerThrottle>,
    /// The configs that each topic sets itself, where the driver has said so.
    overrides: &'a BTreeMap<String, Vec<String>>,
}

impl<'a> Observed<'a> {
    /// Fails unless the snapshot has brokers, and topics with their ISR.
    pub(super) fn new(
        snapshot: &'a Snapshot,
        overrides: &'a BTreeMap<String, Vec<String>>,
    ) -> Result<Self, Error> {
        let brokers = snapshot.brokers.as_deref().filter(|brokers| !brokers.is_empty());
        let brokers = brokers.ok_or_else(|| nothing("cluster", "broker"))?;
        let state = snapshot.topics.as_ref().filter(|state| state.shows_isr()).ok_or_else(|| {
            let message = "cluster: expected a snapshot that has the topics with their in-sync replicas";
            Error::new(ErrorCode::InvalidRequest, message).with_field("cluster")
        })?;
        Ok(Self {
            snapshot,
            overrides,
            sizes: &NO_SIZES,
            brokers,
            state,
            topics: topics_of(state),
            version: snapshot.kafka_version.as_deref().and_then(KafkaVersion::parse).unwrap_or_default(),
            by_id: brokers.iter().map(|broker| (broker.id, broker)).collect(),
            throttles: snapshot.throttles.iter().map(|throttle| (throttle.broker, throttle)).collect(),
            live: BrokerIndex::new(ids_where(brokers, |broker| !broker.fenced)),
        })
    }

    pub(super) fn is_live(&self, broker: BrokerId) -> bool {
        self.live.place(broker).is_some()
    }

    pub(super) fn is_shutting_down(&self, broker: BrokerId) -> bool {
        self.by_id.get(&broker).is_some_and(|it| it.in_controlled_shutdown)
    }

    /// Returns whether a topic has a config from its broker's defaults, or `None` if the source is unknown.
    pub(super) fn inherits(&self, topic: &TopicState, config: &str) -> Option<bool> {
        Some(self.overrides.get(&topic.name)?.iter().all(|name| name != config))
    }

    pub(super) fn status(&self, broker: BrokerId) -> BrokerStatus {
        BrokerStatus::of(self.by_id.get(&broker).copied())
    }

    pub(super) fn partitions(&self) -> impl Iterator<Item = (&'a TopicState, &'a PartitionState)> + use<'a> {
        self.state.topics.iter().flat_map(|topic| topic.partitions.iter().map(move |now| (topic, now)))
    }

    /// Returns the facts that a plan is checked against.
    pub(super) fn known<'k>(&'k self, judge: &'k Judge<'k>, disks: &'k DiskLimits) -> Known<'k> {
        let Snapshot { settings, kafka_version, .. } = self.snapshot;
        Known {
            judge: Some(judge),
            current: Some(self.state),
            coverage: if self.snapshot.has_all_topics() { Coverage::Complete } else { Coverage::Partial },
            has_implied_topics: false,
            is_listing: false,
            has_no_rule: false,
            sizes: Some(self.sizes),
            disks: Some(disks),
            min_isr: settings.min_insync_replicas,
            version: kafka_version.as_deref().and_then(KafkaVersion::parse),
            details: Some(self.snapshot),
            totals: None,
            cache: None,
        }
    }

    /// Returns whether the reassignments could not be listed. One in progress then looks like a longer replica list.
    pub(super) fn hides_moves(&self) -> bool {
        self.snapshot.lacks(Fact::Reassignments)
    }

    /// Describes the first of these facts that could not be read, if any.
    pub(super) fn lacks(&self, facts: &[Fact]) -> Option<String> {
        let unknown = self.snapshot.unknown.iter().find(|unknown| facts.contains(&unknown.what))?;
        Some(format!("cannot read {} ({})", unknown.what.what(), unknown.why))
    }

    /// Returns an error if a plan or journal names another cluster.
    pub(super) fn other_cluster(&self, what: &str, expected: Option<&str>) -> Option<Finding> {
        other_cluster(what, expected?, self.snapshot.cluster_id.as_deref().unwrap_or("unknown"))
    }

    /// Returns the brokers that the cluster or `labels` have as retiring or demoted.
    pub(super) fn marks(&self, labels: Option<&RuledCluster>) -> Marks {
        self.snapshot.settings.marks().with(labels.map_or(&Marks::default(), |it| &it.marks))
    }

    /// Returns the observed brokers under the rules, pods and racks of `labels`.
    pub(super) fn labelled(&self, labels: Option<&RuledCluster>) -> Result<RuledCluster, Error> {
        let given = labels.iter().flat_map(|labels| labels.cluster.brokers());
        let given: BTreeMap<BrokerId, &Broker> =
            given.map(|broker| (broker.id, broker)).collect_by_insertion();
        let mut brokers = self.brokers.to_vec();
        for broker in &mut brokers {
            let Some(label) = given.get(&broker.id) else { continue };
            broker.pod.clone_from(&label.pod);
            if label.rack != Rack::Unknown {
                broker.rack = label.rack.clone();
            }
        }
        let mut ruled = RuledCluster::new(Cluster::new(brokers)?);
        (ruled.marks, ruled.version) = (self.marks(labels), self.version);
        if let Some(labels) = labels {
            (ruled.rules, ruled.rack_aware) = (labels.rules.clone(), labels.rack_aware);
        } else if let Some(published) = &self.snapshot.settings.published {
            ruled.rules = published.rules.clone();
        }
        Ok(ruled)
    }

    /// Returns a finding if the cluster's own rule is unknown, or differs from that of a run. It is an error unless the
    /// user has chosen to ignore that rule, or the driver has not tried to read it.
    pub(super) fn overruled(&self, ruled: &RuledCluster, is_ignored: bool) -> Option<Finding> {
        let Some(published) = &self.snapshot.settings.published else {
            let settings = Settings { rules: ruled.rules.clone(), ..Settings::default() };
            let note = settings.rule_note(self.brokers, lists_unread_rule(Some(self.state), &[]))?;
            return Some(Finding::new(FindingCode::RuleUnknown, Severity::Warning, note.message));
        };
        other_rule(published, ruled.cluster.brokers(), &ruled.rules, is_ignored)
    }

    pub(super) fn health(&self) -> Baseline {
        self.health_of(self.state)
    }

    /// Returns the health of the brokers, and of these partitions.
    pub(super) fn health_of(&self, state: &ClusterState) -> Baseline {
        let mut health = Baseline { live: self.live.ids().into(), ..Baseline::default() };
        for topic in &state.topics {
            let min_isr = min_isr(topic, None);
            for now in &topic.partitions {
                let condition = Condition::of(now, min_isr, |id| self.is_live(id));
                health.offline += u64::from(condition.offline());
                health.under_min_isr += u64::from(condition.under_min_isr() && !condition.blocked_by_move());
                health.under_replicated += u64::from(condition.under_replicated());
            }
        }
        health
    }
}

/// Returns a partition of a topic by its id.
pub(super) fn partition(topic: &TopicState, id: i32) -> Option<&PartitionState> {
    topic.partitions.get(place_of(topic, id)?)
}

/// The health of a cluster at one time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Baseline {
    live: Vec<BrokerId>,
    pub(super) offline: u64,
    under_min_isr: u64,
    pub(super) under_replicated: u64,
}

impl Baseline {
    /// Describes how the health of the brokers or of these partitions has become worse, if it has.
    pub(super) fn decline(&self, state: &ClusterState, observed: &Observed<'_>) -> Option<String> {
        self.decline_with(&self.down(observed), &observed.health_of(state))
    }

    pub(super) fn was_live(&self, broker: BrokerId) -> bool {
        self.live.contains(&broker)
    }

    /// Returns the brokers that were live and no longer are.
    pub(super) fn down(&self, observed: &Observed<'_>) -> Vec<BrokerId> {
        self.live.iter().copied().filter(|id| !observed.is_live(*id)).collect()
    }

    /// Like [`decline`](Self::decline), where `down` are the stopped brokers that matter, and `now` is the health.
    pub(super) fn decline_with(&self, down: &[BrokerId], now: &Self) -> Option<String> {
        if !down.is_empty() {
            return Some(format!("{} went down", named(down)));
        }
        let counts = [
            (self.offline, now.offline, "offline"),
            (self.under_min_isr, now.under_min_isr, "below min ISR"),
            (self.under_replicated, now.under_replicated, "under-replicated"),
        ];
        let (before, now, what) = counts.into_iter().find(|(before, now, _)| now > before)?;
        let are = are(usize::try_from(now).unwrap_or(usize::MAX));
        Some(format!("{} {are} {what}, up from {before}", count_of("partition", now)))
    }
}
