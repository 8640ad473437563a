//! Former names of `analysis`.

use alloc::vec::Vec;

use crate::{
    analysis::{
        BrokerIndex, ChangeKind, Condition, DiffSummary, Extent, FactorFit, IntervalLoad, MissingReplica,
        Outcome, PartitionChange, PodLoad, PodReadiness, PodState, Severity, Start, TopicExposure,
        TopicKinds, TouchedTopic, WhatIf, WhatIfChoices, largest_factor, what_if_rows,
    },
    cluster::{Broker, BrokerId},
    state::{ClusterState, PartitionState},
};

renamed! {
    Change<'a> = PartitionChange;
    EvenStep = IntervalLoad;
    Exposure = TopicExposure;
    Extremes = Extent;
    FactorRow = FactorFit;
    FetchStart = Start;
    MissingLog<'a> = MissingReplica;
    PodRow = PodReadiness;
    RoomLoad = PodLoad;
    Summary = DiffSummary;
    TopicReach = TouchedTopic;
}

macro_rules! variant_names {
    ($($owner:ty { $($variant:ident = $name:literal),* })*) => {$(
        impl $owner {
            /// Returns the name that JSON uses for this variant.
            #[deprecated = "serialize the value instead"]
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }
        }
    )*};
}

variant_names! {
    ChangeKind { Reordered = "reordered", Directories = "directories", Moved = "moved", Added = "added", Removed = "removed" }
    Outcome { Confined = "confined", Fails = "fails", Spills = "spills" }
    PodState { Now = "now", AllFenced = "allFenced", AllShuttingDown = "allShuttingDown" }
    Severity { Info = "info", Warning = "warning", Error = "error" }
}

/// Returns the brokers that are registered or hold a replica.
#[deprecated = "use `BrokerIndex::new`"]
#[must_use]
pub fn hosts(brokers: &[Broker], state: &ClusterState) -> BrokerIndex {
    let partitions = state.topics.iter().flat_map(|topic| &topic.partitions);
    let holders = partitions.flat_map(|partition| partition.replicas.iter().copied());
    BrokerIndex::new(brokers.iter().map(|broker| broker.id).chain(holders))
}

/// Returns the condition of a partition.
#[deprecated = "use `Condition::of`"]
pub fn partition_conditions(
    now: &PartitionState,
    min_isr: u32,
    is_up: &dyn Fn(BrokerId) -> bool,
) -> Condition {
    Condition::of(now, min_isr, is_up)
}

/// Returns the load for each combination of canary interval and pod size.
#[deprecated = "use the `what_if` option of `api::blast_radius` or `api::preflight`"]
#[must_use]
pub fn what_if(
    state: &ClusterState,
    brokers: u64,
    intervals: Option<&[u64]>,
    pod_sizes: Option<&[u64]>,
) -> Vec<WhatIf> {
    let mut kinds = TopicKinds::default();
    for topic in &state.topics {
        kinds.add(topic.partitions.len() as u64, largest_factor(topic) as u64, false);
    }
    let choices = WhatIfChoices { intervals: intervals.map(Vec::from), pod_sizes: pod_sizes.map(Vec::from) };
    what_if_rows(&kinds, brokers, &choices)
}
