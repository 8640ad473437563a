//! The plan by the places of its partitions, and who leads them.

use core::fmt;

use super::{
    facts::Facts,
    input::Input,
    places::{Places, RowTable},
};
use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode, listed},
    state::{PartitionState, PlanEntry, missing, repeated},
};

/// The plan's replicas by place.
#[derive(Debug)]
pub(super) struct Targets<'a> {
    entries: &'a [PlanEntry],
    rows: RowTable,
}

impl<'a> Targets<'a> {
    /// Joins a plan.
    ///
    /// # Errors
    /// Naming the row: `UNKNOWN_TOPIC_OR_PARTITION`; `INVALID_REQUEST` for a broker twice in a list;
    /// `BROKER_ID_NOT_REGISTERED`, as Kafka would refuse it or never finish; `REASSIGNMENT_IN_PROGRESS` for a partition
    /// of which only those replicas are shown that are being added.
    pub(super) fn new(input: &Input<'a>, places: &Places<'a>, facts: &Facts<'_>) -> Result<Self, Error> {
        let entries = input.plan.entries.as_slice();
        let mut rows = if entries.is_empty() { RowTable::default() } else { RowTable::new(places) };
        let mut last = 0;
        for (at, entry) in entries.iter().enumerate() {
            let place = joined(entry, places, &mut last, facts).map_err(|error| {
                let field =
                    if input.names_rows { alloc::format!("plan.partitions[{at}]") } else { "plan".into() };
                error.led_by(format_args!("{field}: ")).with_field(field)
            })?;
            rows.replace(place, at);
        }
        Ok(Self { entries, rows })
    }

    /// What the plan says of a partition.
    pub(super) fn get(&self, place: usize) -> Option<&'a PlanEntry> {
        self.entries.get(self.rows.get(place)?)
    }
}

/// The place of an entry's partition.
fn joined(
    entry: &PlanEntry,
    places: &Places<'_>,
    last: &mut usize,
    facts: &Facts<'_>,
) -> Result<usize, Error> {
    let fault = |code, what: fmt::Arguments<'_>| {
        Error::new(code, format_args!("partition {} {what}", entry.partition))
            .with_topic(&entry.topic)
            .with_number("partition", entry.partition)
    };
    let about = |error: Error, broker: BrokerId| error.with_value(&broker).with_number("broker", broker);
    let Some(found) = places.find(last, &entry.topic, entry.partition) else {
        let code = ErrorCode::UnknownTopicOrPartition;
        return Err(fault(code, format_args!("is not in the current assignment")));
    };
    let twice = repeated(&entry.replicas);
    if let Some(first) = twice.first() {
        let twice = listed(&twice);
        let what = format_args!("has broker {twice} more than once in its replica list");
        return Err(about(fault(ErrorCode::InvalidRequest, what), *first));
    }
    let PartitionState { replicas, adding, .. } = found.partition;
    // One that has a replica may be missing only because it is down.
    let is_unknown = |id: &&BrokerId| facts.get(**id).is_none() && !replicas.contains(id);
    if let Some(unknown) = entry.replicas.iter().find(is_unknown) {
        let what = format_args!(
            "is assigned to broker {unknown}, which is not registered, so Kafka rejects the plan"
        );
        return Err(about(fault(ErrorCode::BrokerIdNotRegistered, what), *unknown));
    }
    if !adding.is_empty() && !replicas.is_empty() && missing(replicas, adding).is_empty() {
        let what = format_args!("is being reassigned, and the input shows none of its original replicas");
        return Err(fault(ErrorCode::ReassignmentInProgress, what));
    }
    Ok(found.place)
}

/// Who leads afterwards: the same broker while it has a replica, else the preferred leader. A plan gives no leader to a
/// partition that has none.
pub(super) fn leader_after(leader: Option<BrokerId>, target: &[BrokerId]) -> Option<BrokerId> {
    let leader = leader?;
    if target.contains(&leader) { Some(leader) } else { target.first().copied() }
}
