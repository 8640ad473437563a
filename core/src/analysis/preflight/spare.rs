//! Whether the brokers that partitions may use leave a spare one: for the ordinary rolling restart.
//!
//! A broker in controlled shutdown takes no new replica. So where a pod has as many brokers as a topic has replicas, nothing
//! can be created or grown there while any one of them shuts down. Once it is down, it is fenced and takes followers again:
//!
//! ```text
//! KIP-1095's cluster, interval 10, RF 3    {1 2 3}  {4 5 6}      spare 0 on both sides
//! broker 4 shuts down                      {1 2 3}  {5 6}        creating a topic of 10 partitions fails
//! broker 4 is down                         {1 2 3}  {4 5 6}      4 gets a replica, which it copies when it is back
//! ```

use alloc::{format, string::String, vec::Vec};

use super::{
    super::{Finding, FindingCode, Severity},
    capacity::{Capacity, fails_from},
};
use crate::error::count_of;

/// What there is to say of one set of brokers, for the largest replication factor that it holds.
pub(super) fn add_findings(findings: &mut Vec<Finding>, capacity: &Capacity<'_>, factor: u32) {
    let Some(first) = capacity.first else { return };
    let (what, brokers) = (capacity.named(), capacity.count.brokers);
    let has = count_of("broker", brokers);
    let (spare, wanted) = (brokers.saturating_sub(factor.into()), u64::from(factor));
    let fails = fails_from(u64::from(first) + 1, None);
    let mut ids = capacity.ids.to_vec();
    ids.sort_unstable();
    let mut add = |code, severity, message: String| {
        findings.push(Finding::new(code, severity, message).with_brokers(ids.clone()));
    };
    if capacity.count.unfenced < wanted && capacity.count.unfenced > 0 {
        let message = format!(
            "{what} has {has}, {} of them fenced, RF {factor}: topics are created with replicas on fenced brokers; \
             start those brokers first",
            brokers - capacity.count.unfenced
        );
        add(FindingCode::FencedBrokersNeeded, Severity::Warning, message);
    }
    if spare == 0 {
        let message = format!(
            "{what} has {has}, RF {factor}: while any one of them shuts down, {fails}; one more broker \
             would leave a spare"
        );
        add(FindingCode::NoSpareBroker, Severity::Warning, message);
    } else if capacity.racks > 1 && brokers - capacity.largest_rack < wanted {
        let message = format!(
            "{what} has {has}, {} of them in one rack, RF {factor}: while that rack is unavailable, {fails}",
            capacity.largest_rack
        );
        add(FindingCode::NoSpareRack, Severity::Info, message);
    }
}
