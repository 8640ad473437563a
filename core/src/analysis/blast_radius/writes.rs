//! The share of the writes that a set of brokers can hurt.

use crate::{
    analysis::Share,
    cluster::BrokerId,
    state::{ClusterState, Sizes},
};

/// Returns the bytes per second that go to partitions with a replica on these sorted brokers, as a share of all writes.
/// Returns `None` without usable write rates.
pub(crate) fn hosted_writes(
    state: &ClusterState,
    sizes: Option<&Sizes>,
    brokers: &[BrokerId],
) -> Option<Share> {
    let rates = sizes?.traffic()?;
    let mut share = Share::default();
    for topic in &state.topics {
        let rates = rates.of(&topic.name);
        for now in &topic.partitions {
            let rate = rates.estimated(now.partition);
            share.whole += rate;
            if now.replicas.iter().any(|id| brokers.binary_search(id).is_ok()) {
                share.part += rate;
            }
        }
    }
    Some(share)
}
