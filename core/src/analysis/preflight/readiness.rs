//! The pods, and how many of their brokers are ready to take replicas.

use alloc::{collections::BTreeSet, string::String, vec::Vec};
use serde::Serialize;

use super::{
    super::{Share, brokers_by_pod},
    capacity::Count,
};
use crate::{cluster::Cluster, placement::IsolationRules};

/// Broker counts for a pod, or for the brokers without one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PodReadiness {
    /// The pod, or `None` for brokers without one.
    pub pod: Option<String>,
    /// Whether the pod has a rule.
    pub has_rule: bool,
    /// Number of registered brokers.
    pub brokers: u64,
    /// Number of brokers that accept new replicas: neither shutting down nor cordoned.
    pub usable: u64,
    /// Number of usable brokers that are unfenced and can lead.
    pub unfenced: u64,
    /// Number of racks with usable brokers. Brokers without a rack count as one rack.
    pub racks: u64,
    /// The pod's share of all brokers.
    pub share_of_brokers: Share,
}

impl PodReadiness {
    /// The pods by name; last, the brokers without one.
    pub(super) fn of_all(cluster: &Cluster, rules: &IsolationRules) -> Vec<Self> {
        let whole = cluster.brokers().len() as u64;
        let mut pods = Vec::new();
        for group in brokers_by_pod(cluster.brokers()) {
            let mut count = Count::default();
            let mut racks = BTreeSet::new();
            for broker in group.brokers.iter().filter(|broker| broker.is_usable()) {
                count.add(broker.fenced);
                racks.insert(broker.rack.name());
            }
            let brokers = group.brokers.len() as u64;
            pods.push(Self {
                pod: group.name.map(Into::into),
                has_rule: rules.as_slice().iter().any(|rule| Some(rule.pod.as_str()) == group.name),
                brokers,
                usable: count.brokers,
                unfenced: count.unfenced,
                racks: racks.len() as u64,
                share_of_brokers: Share { part: brokers, whole },
            });
        }
        pods
    }
}
