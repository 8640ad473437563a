//! Which brokers to make a pod of, where only its size is given.
//!
//! Brokers that are in the pod already stay, so that a pod can grow by steps. The others are taken from the racks in turn,
//! so that the pod is in as many racks as it can be; live brokers come before fenced ones, then the lowest ids.
//!
//! ```text
//! rack a: 1 2 3    rack b: 4 5    rack c: 6      pod of 4: 1 4 6, then 2 of the largest rack
//! ```

use alloc::{
    collections::BTreeMap,
    format,
    string::{String, ToString as _},
    vec::Vec,
};
use core::cmp::Reverse;

use crate::{
    cluster::{Broker, BrokerId},
    sorting::OrderBy as _,
};

/// The brokers of a pod of this size, ascending; none if fewer can take replicas.
fn choose_pod(brokers: &[Broker], pod: &str, size: usize) -> Option<Vec<BrokerId>> {
    let is_member = |broker: &Broker| broker.pod.as_deref() == Some(pod);
    let mut racks: BTreeMap<Option<&str>, Vec<&Broker>> = BTreeMap::new();
    for broker in brokers.iter().filter(|broker| broker.is_usable()) {
        racks.entry(broker.rack.name()).or_default().push(broker);
    }
    let mut ranked = Vec::with_capacity(brokers.len());
    for rack in racks.values_mut() {
        let in_rack = rack.len();
        rack.order_by_key(|broker| (!is_member(broker), broker.fenced, broker.id));
        for (turn, broker) in rack.iter().enumerate() {
            ranked.push((!is_member(broker), broker.fenced, turn, Reverse(in_rack), broker.id));
        }
    }
    ranked.sort_unstable();
    let mut chosen: Vec<BrokerId> = ranked.get(..size)?.iter().map(|(.., id)| *id).collect();
    chosen.sort_unstable();
    Some(chosen)
}

/// Returns the brokers with a pod of this size, or `None` if fewer can take replicas.
pub(crate) fn with_pod_of(brokers: &[Broker], pod: &str, size: usize) -> Option<Vec<Broker>> {
    Some(with_members(brokers, pod, &choose_pod(brokers, pod, size)?))
}

/// Returns the brokers with exactly the `chosen` ones, which are sorted, in the pod. A broker without a pod belongs to
/// every pod, so the others get one too, unless they have another already.
pub(crate) fn with_members(brokers: &[Broker], pod: &str, chosen: &[BrokerId]) -> Vec<Broker> {
    let others: String = if pod == OTHERS { format!("not {pod}") } else { OTHERS.to_string() };
    let placed = brokers.iter().map(|broker| {
        let mut broker = broker.clone();
        if chosen.binary_search(&broker.id).is_ok() {
            broker.pod = Some(pod.to_string());
        } else if broker.pod.as_deref().is_none_or(|own| own == pod) {
            broker.pod = Some(others.clone());
        }
        broker
    });
    placed.collect()
}

/// The pod of the brokers that are in no other.
const OTHERS: &str = "stable";

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    fn brokers(racks: &[&str]) -> Vec<Broker> {
        (1..).zip(racks).map(|(id, rack)| Broker::new(id).with_rack(*rack)).collect()
    }

    #[test]
    fn racks_take_turns() {
        let cluster = brokers(&["a", "a", "a", "b", "b", "c"]);
        assert_eq!(choose_pod(&cluster, "canary", 3), Some(vec![1, 4, 6]));
        assert_eq!(choose_pod(&cluster, "canary", 4), Some(vec![1, 2, 4, 6]));
        assert_eq!(choose_pod(&cluster, "canary", 7), None);
    }

    #[test]
    fn members_stay_and_brokers_that_take_no_replica_are_left_out() {
        let mut cluster = brokers(&["a", "a", "b", "b", "c"]);
        cluster[1].pod = Some("canary".into());
        cluster[2].cordoned = true;
        cluster[4].fenced = true;
        assert_eq!(choose_pod(&cluster, "canary", 1), Some(vec![2]));
        assert_eq!(choose_pod(&cluster, "canary", 3), Some(vec![1, 2, 4]));
        assert_eq!(choose_pod(&cluster, "canary", 5), None);
    }

    #[test]
    fn every_broker_gets_a_pod_and_other_pods_stay() {
        let mut cluster = brokers(&["a", "b", "c", "d"]);
        cluster[2].pod = Some("blue".into());
        cluster[3].pod = Some("canary".into());
        let placed = with_pod_of(&cluster, "canary", 1).unwrap();
        let pods: Vec<_> = placed.iter().filter_map(|broker| broker.pod.as_deref()).collect();
        assert_eq!(pods, ["stable", "stable", "blue", "canary"]);
        assert_eq!(with_pod_of(&cluster, "stable", 1).unwrap()[1].pod.as_deref(), Some("not stable"));
    }
}
