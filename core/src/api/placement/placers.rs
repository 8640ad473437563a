//! The decisions of a placement that are not Kafka's, and so may differ between releases.

use super::expected::{ReplicaBytesFn, local_bytes};
use crate::{
    cluster::{Broker, BrokerId},
    error::named,
    findings::{Finding, FindingCode},
    planning::place::request::{Algorithm, PlaceRequest},
    reassign::{self, BalanceFn},
    state::{ids_where, is_stopped_in_unknown_rack},
};

/// The decisions of one release. `deprecated::balance` has those that older pickles need.
#[derive(Clone, Copy)]
pub(crate) struct Placers {
    pub(crate) balance: BalanceFn,
    pub(crate) replica_bytes: ReplicaBytesFn,
    /// Leaves out the stopped brokers that the input does not list, where Kafka's placer would misuse them.
    pub(crate) omit_stopped: fn(&mut PlaceRequest) -> Option<Finding>,
}

impl Placers {
    pub(super) const CURRENT: Self = Self {
        balance: reassign::balance,
        replica_bytes: local_bytes,
        omit_stopped: |request| match request.algorithm {
            Algorithm::Classic => omit_all_stopped(request),
            Algorithm::Striped => omit_stopped_in_unknown_racks(request),
        },
    };
}

/// The classic placer has no notion of fencing, so it would even make stopped brokers leaders. A pod without a live
/// broker keeps its members, because its rule would otherwise be ignored.
fn omit_all_stopped(request: &mut PlaceRequest) -> Option<Finding> {
    let omitted =
        ids_where(&request.brokers, |broker| broker.fenced && peers(request, broker).any(|it| !it.fenced));
    omit(request, &omitted, "stopped")
}

/// The striped placer would treat an unknown rack as one more rack, and favour its brokers as followers.
pub(crate) fn omit_stopped_in_unknown_racks(request: &mut PlaceRequest) -> Option<Finding> {
    let has_racks = request.rack_aware && request.brokers.iter().any(|broker| broker.rack.name().is_some());
    omit_unless_needed(
        request,
        &|it| has_racks && is_stopped_in_unknown_rack(it),
        "stopped in an unknown rack",
    )
}

pub(crate) fn omit_retiring(request: &mut PlaceRequest, retiring: &[BrokerId]) -> Option<Finding> {
    omit_unless_needed(request, &|it| retiring.contains(&it.id), "retiring")
}

/// Leaves out the unwanted brokers, unless their pod needs them for the largest replication factor.
fn omit_unless_needed(
    request: &mut PlaceRequest,
    is_unwanted: &dyn Fn(&Broker) -> bool,
    reason: &str,
) -> Option<Finding> {
    let factors = request.topics.iter().map(|topic| usize::try_from(topic.replication_factor).unwrap_or(0));
    let factor = factors.max()?;
    let omitted = ids_where(&request.brokers, |broker| {
        let mut others = peers(request, broker).filter(|it| it.is_usable() && !is_unwanted(it));
        is_unwanted(broker) && others.nth(factor.saturating_sub(1)).is_some()
    });
    omit(request, &omitted, reason)
}

/// Returns the brokers of a broker's pod, or all if it has none.
fn peers<'r>(request: &'r PlaceRequest, broker: &Broker) -> impl Iterator<Item = &'r Broker> {
    request.brokers.iter().filter(|it| broker.pod.is_none() || it.pod == broker.pod)
}

fn omit(request: &mut PlaceRequest, sorted_ids: &[BrokerId], reason: &str) -> Option<Finding> {
    request.brokers.retain(|broker| sorted_ids.binary_search(&broker.id).is_err());
    let message = format_args!("{}: {reason}, so no replica is placed there", named(sorted_ids));
    (!sorted_ids.is_empty()).then(|| Finding::note(FindingCode::FencedBrokersMissing, message))
}
