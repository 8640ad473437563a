//! The decisions of a placement that are not Kafka's, and so may differ between releases.

use alloc::vec::Vec;

use super::expected::{ReplicaBytesFn, local_bytes};
use crate::{
    analysis::{Doubt, Doubts},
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
    /// Whether unknown racks or rules are an error, and doubtful brokers are left out.
    pub(crate) needs_facts: bool,
}

impl Placers {
    pub(super) const CURRENT: Self = Self {
        balance: reassign::balance,
        replica_bytes: local_bytes,
        needs_facts: true,
        omit_stopped: |request| match request.algorithm {
            Algorithm::Classic => omit_all_stopped(request),
            Algorithm::Striped => omit_stopped_in_unknown_racks(request),
        },
    };
}

/// The classic placer has no notion of fencing, so it would even make stopped brokers leaders. A pod without a live
/// broker keeps its members, because its rule would otherwise be ignored.
fn omit_all_stopped(request: &mut PlaceRequest) -> Option<Finding> {
    let brokers = &request.brokers;
    let omitted = ids_where(brokers, |broker| broker.fenced && peers(brokers, broker).any(|it| !it.fenced));
    omit(request, &omitted, "stopped")
}

/// The striped placer would treat an unknown rack as one more rack, and favour its brokers as followers.
pub(crate) fn omit_stopped_in_unknown_racks(request: &mut PlaceRequest) -> Option<Finding> {
    let has_racks = request.rack_aware && request.brokers.iter().any(|broker| broker.rack.name().is_some());
    let is_unwanted = |broker: &Broker| has_racks && is_stopped_in_unknown_rack(broker);
    let (brokers, demand) = (&request.brokers, Demand { rack_aware: false, ..Demand::of(request) });
    let omitted = ids_where(brokers, |it| is_unwanted(it) && is_spare(brokers, it, &is_unwanted, demand));
    omit(request, &omitted, "stopped in an unknown rack")
}

/// The doubts that keep a broker from new partitions. A broker with a later doubt is the lesser evil, so it counts as one
/// of the others for those before it.
pub(super) const AGAINST_PLACING: [Doubt; 7] = [
    Doubt::Retiring,
    Doubt::NoDirectory,
    Doubt::LooksStopped,
    Doubt::Full,
    Doubt::LooksDrained,
    Doubt::Suspect,
    Doubt::Demoted,
];

/// What the brokers that are not left out must suffice for.
#[derive(Clone, Copy)]
pub(super) struct Demand {
    /// The largest replication factor, if there is anything to place.
    pub(super) factor: Option<i16>,
    pub(super) rack_aware: bool,
}

impl Demand {
    pub(super) fn of(request: &PlaceRequest) -> Self {
        let factor = request.topics.iter().map(|topic| topic.replication_factor).max();
        Self { factor, rack_aware: request.rack_aware }
    }
}

/// Leaves out the brokers that have one of the `reasons`, while enough others remain.
pub(super) fn omit_doubtful(
    brokers: &mut Vec<Broker>,
    demand: Demand,
    doubts: &Doubts,
    reasons: &[Doubt],
) -> Vec<Finding> {
    let mut findings = Vec::new();
    for &doubt in reasons {
        let is_unwanted = |broker: &Broker| doubts.of(broker.id).contains(&doubt);
        // A rack whose brokers all retire is meant to go.
        let demand = Demand { rack_aware: demand.rack_aware && doubt != Doubt::Retiring, ..demand };
        let omitted = ids_where(brokers, |it| is_unwanted(it) && is_spare(brokers, it, &is_unwanted, demand));
        brokers.retain(|broker| omitted.binary_search(&broker.id).is_err());
        findings.extend(left_out(omitted, doubt));
    }
    findings
}

/// Reports the brokers that get no replica because of a doubt.
pub(super) fn left_out(brokers: Vec<BrokerId>, doubt: Doubt) -> Option<Finding> {
    let what = format_args!("{}, so no replica is placed there", doubt.label());
    Finding::info(FindingCode::UnusableBrokers, what).about(brokers)
}

/// Returns whether the wanted brokers of a broker's pod meet the demand.
fn is_spare(
    brokers: &[Broker],
    broker: &Broker,
    is_unwanted: &dyn Fn(&Broker) -> bool,
    demand: Demand,
) -> bool {
    let Some(factor) = demand.factor.map(|it| usize::try_from(it).unwrap_or(0)) else { return false };
    let others: Vec<&Broker> =
        peers(brokers, broker).filter(|it| it.is_usable() && !is_unwanted(it)).collect();
    let has_racks = || {
        let mut racks = Vec::new();
        for other in &others {
            if racks.len() < factor && !racks.contains(&&other.rack) {
                racks.push(&other.rack);
            }
        }
        racks.len() == factor || racks.contains(&&broker.rack)
    };
    others.len() >= factor.max(1) && (!demand.rack_aware || others.iter().any(|it| !it.fenced) && has_racks())
}

/// Returns the brokers of a broker's pod, or all if it has none.
fn peers<'b>(brokers: &'b [Broker], broker: &Broker) -> impl Iterator<Item = &'b Broker> {
    brokers.iter().filter(|it| broker.pod.is_none() || it.pod == broker.pod)
}

fn omit(request: &mut PlaceRequest, sorted_ids: &[BrokerId], reason: &str) -> Option<Finding> {
    request.brokers.retain(|broker| sorted_ids.binary_search(&broker.id).is_err());
    let message = format_args!("{}: {reason}, so no replica is placed there", named(sorted_ids));
    (!sorted_ids.is_empty()).then(|| Finding::note(FindingCode::FencedBrokersMissing, message))
}
