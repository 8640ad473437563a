//! The blast radius of brokers without which the controller quorum has no majority.
//!
//! Only the controller elects leaders and shrinks an ISR. Without it, the partitions that the brokers lead go offline, and
//! the others that they host wait for them on every write with `acks=all`.

use core::mem::take;

use super::report::BlastRadius;
use crate::{
    analysis::{PartitionHealth, Share},
    cluster::BrokerId,
    sorting::OrderBy as _,
};

impl BlastRadius {
    /// Corrects the counts of the sets for which `stops_quorum` holds.
    pub(crate) fn stop_elections(&mut self, stops_quorum: &dyn Fn(&[BrokerId]) -> bool) {
        for it in self.pods.iter_mut().chain(&mut self.racks).filter(|set| stops_quorum(&set.brokers)) {
            let working = it.hosted.part - it.already_below_min_isr.part;
            stall([&mut it.offline, &mut it.below_min_isr, &mut it.at_min_isr], it.led.part, working);
        }
        let is_stopped = self.set.as_ref().is_some_and(|set| stops_quorum(&set.brokers));
        let Some(it) = self.radius.as_mut().filter(|_| is_stopped) else { return };
        let working = it.hosted.part - it.already_below_min_isr.part;
        stall([&mut it.offline, &mut it.below_min_isr, &mut it.at_min_isr], it.led.part, working);
        for topic in &mut self.partitions {
            for ((without, now), led) in topic.without.iter_mut().zip(&topic.now).zip(&topic.led) {
                if *led {
                    *without = PartitionHealth::Offline;
                } else if *without > now.unwrap_or(PartitionHealth::InSync) {
                    *without = PartitionHealth::UnderMinIsr.max(*without);
                }
            }
        }
        let Some(it) = &mut self.indirect else { return };
        let all = [&mut it.group_coordinators, &mut it.transaction_coordinators, &mut it.share_coordinators];
        for reach in all.into_iter().flatten() {
            reach.unavailable.part += take(&mut reach.failover.part);
        }
        if let Some(groups) = &mut it.groups {
            groups.unavailable.append(&mut groups.failover);
            groups.unavailable.order_by_key(Clone::clone);
        }
    }
}

/// `working` is the number of hosted partitions that accept writes now.
fn stall([offline, below_min_isr, at_min_isr]: [&mut Share; 3], led: u64, working: u64) {
    offline.part = offline.part.max(led);
    below_min_isr.part = working;
    at_min_isr.part = 0;
}
