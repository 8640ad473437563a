//! The call that plans the way out of a cause.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};
use serde::Serialize;

use crate::{analysis::FindingCode, cluster::BrokerId, state::is_internal};

/// Topics that are named in a remedy. It has to fit a command line that a person reads.
const MOST_TOPICS: usize = 20;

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
    /// The call: `drain`, `fill`, `fix`, `isolate`, `changeReplicationFactor`, `balanceLeaders` or `elect`.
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
}

crate::schema::named_schema!(struct RemedyCall, "RemedyCall", {
    "description": "A call that plans a fix.",
    "enum": ["drain", "fill", "fix", "isolate", "changeReplicationFactor", "balanceLeaders", "elect"],
});

/// What an audit knows besides its findings.
#[derive(Clone, Debug, Default)]
pub(crate) struct Aims {
    /// How many replicas every partition is to have, if the caller says so.
    pub(crate) replication_factor: Option<u64>,
    /// The highest `min.insync.replicas` of the topics whose writes need every replica.
    pub(crate) highest_min_isr: u64,
    /// The brokers with less than an even share of replicas, where one has far more.
    pub(crate) least_loaded: Vec<BrokerId>,
}

/// What mends a cause, of which this is known: how many findings it has of each code, the brokers at fault, and the topics
/// that its findings name.
pub(crate) fn remedy(
    cause: FindingCode,
    findings: &BTreeMap<FindingCode, u64>,
    brokers: &[BrokerId],
    topics: &BTreeSet<&str>,
    aims: &Aims,
) -> Option<Remedy> {
    let call = |call| Remedy { call, ..Remedy::default() };
    let sorted = |ids: &[BrokerId]| {
        let mut ids = ids.to_vec();
        ids.sort_unstable();
        ids.dedup();
        ids
    };
    let mut remedy = match cause {
        // What is offline has nothing to copy from: only the broker itself brings it back.
        FindingCode::BrokerNotRegistered | FindingCode::BrokerFenced
            if [FindingCode::UnderMinIsr, FindingCode::UnderReplicated]
                .iter()
                .any(|code| findings.contains_key(code)) =>
        {
            Remedy { broker_ids: sorted(brokers), ..call("drain") }
        }
        FindingCode::DuplicateReplica | FindingCode::RacksNarrow => call("fix"),
        FindingCode::IsolationBroken => call("isolate"),
        FindingCode::ReplicationFactor => {
            Remedy { replication_factor: Some(aims.replication_factor?), ..call("changeReplicationFactor") }
        }
        FindingCode::MinIsrNeedsAllReplicas if topics.len() <= MOST_TOPICS => {
            return Some(Remedy {
                replication_factor: Some(aims.highest_min_isr + 1),
                topics: topics.iter().copied().map(Into::into).collect(),
                ..call("changeReplicationFactor")
            });
        }
        FindingCode::ReplicaSkew => {
            return Some(Remedy { broker_ids: sorted(&aims.least_loaded), ..call("fill") });
        }
        FindingCode::LeaderSkew => {
            return Some(Remedy { internal_topics: Some(true), ..call("balanceLeaders") });
        }
        FindingCode::LeadersNotPreferred => return Some(call("elect")),
        _ => return None,
    };
    let has_internal = topics.iter().any(|topic| is_internal(topic));
    remedy.internal_topics = has_internal.then_some(true);
    Some(remedy)
}
