//! Finds a partition that is too large for any plan to even out the disks.

use alloc::{format, vec::Vec};

use super::ledger::Ledger;
use crate::{
    analysis::{
        Finding, FindingCode, Judge, Severity,
        fair_share::{
            Holding, Shares,
            tolerance::{FAIR, NEARLY_FAIR, tiny_bytes},
        },
        place_of, size_text,
    },
    error::named,
    state::{ClusterState, Sizes},
    value::brief,
};

/// Reports the largest partition, if one replica of it clearly exceeds the share of every broker.
pub(crate) fn large_partition(
    judge: &Judge<'_>,
    current: &ClusterState,
    sizes: &Sizes,
    ledger: &Ledger,
) -> Option<Finding> {
    let holdings: Vec<Holding> = judge.index().ids().iter().filter_map(|id| ledger.holding(*id)).collect();
    let share = Shares::new(&holdings, Holding::default()).disks.iter().map(|disk| disk.share).max()?;
    let capacity = holdings.iter().filter_map(|holding| holding.capacity).max();
    let tiny = tiny_bytes(capacity, sizes.count() as i128 / holdings.len() as i128);
    let (mut most, mut largest) = ((share * NEARLY_FAIR / FAIR).max(share + tiny), None);
    for topic in &current.topics {
        let sizes = sizes.of(topic);
        for log in sizes.logs {
            if i128::from(log.size) > most
                && let Some(now) = place_of(topic, log.partition).and_then(|at| topic.partitions.get(at))
                && let Some(size) = sizes.partition(now).map(i128::from).filter(|size| *size > most)
            {
                (most, largest) = (size, Some((topic, now)));
            }
        }
    }
    let (topic, now) = largest?;
    let message = format!(
        "{}-{} on {} has {}, but a broker's share of all data is {}, so no plan can even out the disks",
        brief(&topic.name),
        now.partition,
        named(&now.replicas),
        size_text(most),
        size_text(share)
    );
    let finding = Finding::new(FindingCode::LargePartition, Severity::Info, message);
    Some(finding.with_topic(&topic.name).with_partition(now.partition).with_brokers(now.replicas.clone()))
}
