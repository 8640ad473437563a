//! The partitions of a plan whose reassignment could not finish.

use alloc::vec::Vec;

use crate::{
    analysis::{
        BrokerStatus, Feasibility, Finding, KafkaVersion, located, partitions::checks::About, topics_of,
    },
    cluster::Broker,
    state::{ClusterState, Row},
};

/// What keeps them from finishing. Partitions that are not in the listing, or stay as they are, are passed over.
#[must_use]
pub(crate) fn unfinishable(
    current: &ClusterState,
    plan: &[Row<'_>],
    brokers: &[Broker],
    version: KafkaVersion,
) -> Vec<Finding> {
    let status = BrokerStatus::among(brokers);
    let topics = topics_of(current);
    let mut findings = Vec::new();
    for row in plan {
        let now = located(&topics, row).map(|(_, now)| now);
        let Some(now) = now.filter(|now| now.replicas != row.replicas) else { continue };
        let judged = Feasibility::new(now, row.replicas, version, &status);
        About { row, findings: &mut findings }.blocks(&judged, version);
    }
    findings
}
