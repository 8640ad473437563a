//! The call that plans the way out of a cause.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};
use serde::Serialize;

use crate::{analysis::FindingCode, cluster::BrokerId, state::is_internal};

/// The most topics that a remedy names. It has to fit a command line.
const MOST_TOPICS: usize = 1000;
/// Kafka's default replication factor for its internal topics.
const USUAL_FACTOR: u64 = 3;

/// A suggested fix: a planning call and its arguments other than the brokers, current topics and rules.
///
/// ```json
/// {"call": "drain", "brokerIds": [3], "internalTopics": true}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Remedy {
    /// The call: `drain`, `fill`, `fix`, `isolate`, `changeReplicationFactor`, `balanceLeaders`, `elect` or `rebalance`.
    #[cfg_attr(feature = "schema", schemars(with = "RemedyCall"))]
    pub call: &'static str,
    /// The brokers to drain or fill, sorted by id.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub broker_ids: Vec<BrokerId>,
    /// The target replication factor, or `None` if the call takes none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replication_factor: Option<u64>,
    /// The topics to change. Empty means all topics.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub topics: Vec<String>,
    /// Whether to include internal topics. `None` uses the call's default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub internal_topics: Option<bool>,
    /// Whether `rebalance` stops once the bytes are even. `None` uses the call's default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bytes_only: Option<bool>,
}

impl Remedy {
    /// Returns the remedy for a disk that is fuller than the others.
    pub(crate) fn even_bytes() -> Self {
        Self { call: "rebalance", bytes_only: Some(true), ..Self::default() }
    }

    /// Returns the remedy for a broker that has too many preferred leaders.
    pub(crate) fn even_leaders() -> Self {
        Self { call: "balanceLeaders", internal_topics: Some(true), ..Self::default() }
    }
}

crate::schema::named_schema!(struct RemedyCall, "RemedyCall", {
    "description": "A call that plans a fix.",
    "enum": ["drain", "fill", "fix", "isolate", "changeReplicationFactor", "balanceLeaders", "elect", "rebalance"],
});

/// What an audit knows besides its findings.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub(crate) struct Aims {
    /// How many replicas every partition is to have, if the caller says so.
    pub(crate) replication_factor: Option<u64>,
    /// Whether a partition has more than that.
    pub(crate) lowers_factor: bool,
    /// The highest `min.insync.replicas` of the topics whose writes need every replica.
    pub(crate) highest_min_isr: u64,
    /// The brokers that can take replicas from one that has far more than its share.
    pub(crate) least_loaded: Vec<BrokerId>,
    /// Whether that takes moves of internal topics.
    pub(crate) fills_internal: bool,
    /// Whether other replicas can take leaders from a broker that has far more than its share.
    pub(crate) can_balance_leaders: bool,
    /// Whether electing the preferred leaders would overload a broker.
    pub(crate) is_election_harmful: bool,
    /// The replication factor that most partitions have, for each topic in which they differ.
    pub(crate) usual_factors: Vec<(String, u64)>,
    /// The brokers that are listed as running, and look stopped.
    pub(crate) stopped: Vec<BrokerId>,
    /// The running brokers that may be out of sync only because of a reassignment that the input does not show.
    pub(crate) copying: BTreeSet<BrokerId>,
    /// The codes of the skews that neither the bytes nor the disks explain.
    pub(crate) skews: Vec<FindingCode>,
    /// Whether the controller quorum has no majority.
    pub(crate) is_quorum_lost: bool,
    /// The number of registered brokers.
    pub(crate) brokers: u64,
}

impl FindingCode {
    /// Returns the call that a [`Remedy`] for this cause names, or `None` if the cause never has one.
    #[must_use]
    pub const fn remedy_call(self) -> Option<&'static str> {
        Some(match self {
            Self::BrokerNotRegistered | Self::BrokerFenced | Self::DrainIncomplete => "drain",
            Self::DuplicateReplica | Self::RacksNarrow => "fix",
            Self::IsolationBroken => "isolate",
            Self::ReplicationFactor
            | Self::MinIsrNeedsAllReplicas
            | Self::SingleReplica
            | Self::UnreplicatedTopic => "changeReplicationFactor",
            Self::ReplicaSkew | Self::UnderusedBroker => "fill",
            Self::DirectoryNearlyFull | Self::DiskSkew | Self::DiskUseHigh => "rebalance",
            Self::LeaderSkew | Self::HotLeader => "balanceLeaders",
            Self::LeadersNotPreferred => "elect",
            _ => return None,
        })
    }
}

/// Returns the candidate remedy for a cause, given its findings by code, the brokers at fault and the affected topics.
pub(crate) fn remedy(
    cause: FindingCode,
    findings: &BTreeMap<FindingCode, u64>,
    brokers: &[BrokerId],
    topics: &BTreeSet<&str>,
    aims: &Aims,
) -> Option<Remedy> {
    let call = Remedy { call: cause.remedy_call()?, ..Remedy::default() };
    let sorted = |ids: &[BrokerId]| ids.iter().copied().collect::<BTreeSet<_>>().into_iter().collect();
    let internal_topics = topics.iter().any(|topic| is_internal(topic)).then_some(true);
    match cause {
        // An offline partition has nothing to copy from, so only its broker brings it back.
        FindingCode::BrokerNotRegistered | FindingCode::BrokerFenced => {
            let can_copy = !findings.contains_key(&FindingCode::OfflinePartition) && !topics.is_empty();
            can_copy.then(|| Remedy { broker_ids: sorted(brokers), internal_topics, ..call })
        }
        FindingCode::ReplicationFactor if aims.replication_factor.is_some() => {
            // Only topics that are named lose replicas.
            let topics =
                topics.iter().copied().map(Into::into).take(if aims.lowers_factor { MOST_TOPICS } else { 0 });
            Some(Remedy {
                replication_factor: aims.replication_factor,
                topics: topics.collect(),
                internal_topics,
                ..call
            })
        }
        // A plan sets one factor, so topics with another one need a further plan.
        FindingCode::ReplicationFactor => {
            let (_, factor) = aims.usual_factors.first()?;
            let alike = aims.usual_factors.iter().filter(|(_, other)| other == factor);
            let topics = alike.map(|(topic, _)| topic.clone()).take(MOST_TOPICS).collect();
            Some(Remedy { replication_factor: Some(*factor), topics, ..call })
        }
        FindingCode::MinIsrNeedsAllReplicas | FindingCode::SingleReplica | FindingCode::UnreplicatedTopic => {
            let factor = if cause == FindingCode::MinIsrNeedsAllReplicas {
                aims.highest_min_isr + 1
            } else {
                USUAL_FACTOR.min(aims.brokers).max(2)
            };
            Some(Remedy {
                replication_factor: Some(factor),
                topics: topics.iter().copied().map(Into::into).take(MOST_TOPICS).collect(),
                ..call
            })
        }
        FindingCode::ReplicaSkew => (!aims.least_loaded.is_empty()).then(|| Remedy {
            broker_ids: sorted(&aims.least_loaded),
            internal_topics: aims.fills_internal.then_some(true),
            ..call
        }),
        FindingCode::DiskSkew => Some(Remedy::even_bytes()),
        FindingCode::LeadersNotPreferred if aims.is_election_harmful => None,
        FindingCode::UnderusedBroker | FindingCode::DrainIncomplete => {
            Some(Remedy { broker_ids: sorted(brokers), ..call })
        }
        FindingCode::LeaderSkew => aims.can_balance_leaders.then(Remedy::even_leaders),
        _ => Some(Remedy { internal_topics, ..call }),
    }
}
