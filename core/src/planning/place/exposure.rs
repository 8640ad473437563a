//! How much of a topic each isolated pod can hurt.

use alloc::{string::String, vec, vec::Vec};
use serde::Serialize;

use super::topic::TopicPlacement;
use crate::{
    analysis::{BrokerIndex, Share},
    cluster::{Broker, BrokerId},
    placement::EligibleSet,
};

/// A topic's exposure to a pod.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Exposure<'a> {
    /// The pod.
    pub pod: &'a str,
    /// Share of the new partitions that a rule confines to the pod.
    pub confined: Share,
    /// Share of the whole topic that a rule confines to the pod. `None` unless partitions are added to an existing
    /// topic.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub confined_of_all: Option<Share>,
    /// Share of the new partitions with a replica in the pod.
    pub exposed: Share,
    /// The confined partitions that have a replica on a broker without a pod, which belongs to every pod.
    pub outside: Share,
}

/// Which isolated pod each broker is in.
pub(crate) struct PodIndex {
    index: BrokerIndex,
    /// By place in the index.
    pods: Vec<Option<usize>>,
    /// By eligible set.
    sets: Vec<PodsOfSet>,
    /// By eligible set: the isolated pod that its partitions are confined to.
    confined_to: Vec<Option<usize>>,
}

/// Which isolated pods the brokers of a set are in.
enum PodsOfSet {
    /// All in one, or none in any.
    Alike(Option<usize>),
    Mixed,
}

impl PodIndex {
    pub(crate) fn new(brokers: &[Broker], isolated: &[String], eligible: &[EligibleSet]) -> Self {
        let index = BrokerIndex::new(brokers.iter().map(|broker| broker.id));
        let mut pods = vec![None; brokers.len()];
        for broker in brokers {
            if let Some(pod) = index.place(broker.id).and_then(|at| pods.get_mut(at)) {
                *pod = isolated.iter().position(|of| Some(of) == broker.pod.as_ref());
            }
        }
        let confined_to =
            eligible.iter().map(|set| isolated.iter().position(|pod| Some(pod) == set.pod.as_ref()));
        let mut index = Self { index, pods, sets: Vec::new(), confined_to: confined_to.collect() };
        index.sets = eligible.iter().map(|set| index.pods_of(&set.brokers)).collect();
        index
    }

    fn pods_of(&self, brokers: &[BrokerId]) -> PodsOfSet {
        let pod = brokers.first().and_then(|first| self.pod_of(*first));
        let are_alike = brokers.iter().all(|broker| self.pod_of(*broker) == pod);
        if are_alike { PodsOfSet::Alike(pod) } else { PodsOfSet::Mixed }
    }

    fn pod_of(&self, broker: BrokerId) -> Option<usize> {
        self.pods.get(self.index.place(broker)?).copied().flatten()
    }

    /// The exposure of a topic to each of the isolated pods: one pass over the specs, and over the replicas of those whose
    /// brokers are not all alike.
    pub(crate) fn exposure<'a>(
        &self,
        isolated_pods: &'a [String],
        topic: &TopicPlacement,
    ) -> Vec<Exposure<'a>> {
        if isolated_pods.is_empty() {
            return Vec::new();
        }
        let whole = topic.specs.iter().map(|spec| u64::from(spec.count)).sum();
        let mut exposed = vec![0; isolated_pods.len()];
        let mut outside = exposed.clone();
        // By pod: the last partition that was counted.
        let mut counted = vec![u32::MAX; isolated_pods.len()];
        for spec in &topic.specs {
            // Where all brokers are in one pod, or none is in any, its partitions need no look.
            if !topic.manual
                && let Some(PodsOfSet::Alike(pod)) = self.sets.get(spec.set)
            {
                if let Some(exposed) = pod.and_then(|pod| exposed.get_mut(pod)) {
                    *exposed += u64::from(spec.count);
                }
                continue;
            }
            let rule = self.confined_to.get(spec.set).copied().flatten();
            for (replicas, partition) in topic.assignment.rows(spec.start, spec.count).zip(spec.start..) {
                if let Some(outside) = rule.and_then(|rule| outside.get_mut(rule)) {
                    *outside += u64::from(replicas.iter().any(|broker| self.pod_of(*broker) != rule));
                }
                for broker in replicas {
                    let Some(pod) = self.pod_of(*broker) else { continue };
                    if let (Some(exposed), Some(last)) = (exposed.get_mut(pod), counted.get_mut(pod))
                        && *last != partition
                    {
                        *exposed += 1;
                        *last = partition;
                    }
                }
            }
        }
        let end = topic.specs.last().map_or(0, |spec| spec.start + spec.count);
        let of_all = |at| {
            let confined: &Vec<u32> = topic.confined_of_all.as_ref()?;
            Some(Share { part: u64::from(*confined.get(at)?), whole: end.into() })
        };
        let pods =
            isolated_pods.iter().zip(&topic.confined).zip(exposed.into_iter().zip(outside)).enumerate();
        pods.map(|(at, ((pod, confined), (exposed, outside)))| Exposure {
            confined_of_all: of_all(at),
            pod,
            confined: Share { part: (*confined).into(), whole },
            exposed: Share { part: exposed, whole },
            outside: Share { part: outside, whole },
        })
        .collect()
    }
}
