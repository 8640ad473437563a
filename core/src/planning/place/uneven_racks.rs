//! The warning that racks are uneven. Kafka's placer keeps racks apart first and brokers even second, so the brokers of
//! a small rack carry more: with racks of two, two and one, the one has a replica of every partition.

use alloc::{format, string::String, vec::Vec};

use super::{
    request::{Algorithm, PlaceRequest},
    topic::TopicAnswer,
};
use crate::{
    analysis::{BrokerIndex, NamedBrokers, brokers_by_rack, set_words, times},
    cluster::BrokerId,
    error::{count_of, plural},
    findings::{Finding, FindingCode, Severity},
    placement::EligibleSet,
    state::ids_where,
    value::brief,
};

/// The warning that a set's racks differ in size, with what that did to the most and the least loaded broker.
///
/// `set` is the set and its place among all sets, of which there are several or this one alone.
pub(crate) fn uneven_racks(
    request: &PlaceRequest,
    (at, set): (usize, &EligibleSet),
    several: bool,
    topics: &[TopicAnswer],
) -> Option<Finding> {
    let index = BrokerIndex::new(set.brokers.iter().copied());
    let mut racks = brokers_by_rack(&request.brokers);
    for rack in &mut racks {
        rack.brokers.retain(|broker| index.place(broker.id).is_some());
    }
    // Among equals, the first small rack and the last large one, where "no rack" comes first.
    let racks = racks.iter().filter(|rack| !rack.brokers.is_empty());
    let smallest = racks.clone().min_by_key(|rack| (rack.brokers.len(), rack.name))?;
    let largest = racks.clone().max_by_key(|rack| (rack.brokers.len(), rack.name))?;
    let (few, many) = (smallest.ids(), &largest.brokers);
    // A difference of less than a quarter drowns in what chance does to brokers anyway.
    if (many.len() - few.len()) * 4 < many.len() {
        return None;
    }

    let Counted { partitions, replicas } = count(at, &index, topics)?;
    // A fenced broker leads nothing and comes last in its rack: it is no measure of the racks.
    let fenced =
        ids_where(&request.brokers, |broker| broker.fenced && request.algorithm == Algorithm::Striped);
    let compared = BrokerIndex::new(racks.clone().flat_map(NamedBrokers::ids));
    let is_compared = |id: &BrokerId| compared.place(*id).is_some() && fenced.binary_search(id).is_err();
    let counted = replicas.iter().zip(index.ids()).filter(|(_, id)| is_compared(id));
    // Only a difference between a small rack and a larger one is due to the racks.
    let in_small_racks =
        BrokerIndex::new(racks.filter(|rack| rack.brokers.len() == few.len()).flat_map(NamedBrokers::ids));
    let (small, larger): (Vec<_>, Vec<_>) = counted.partition(|(_, id)| in_small_racks.place(**id).is_some());
    // Of equals, the lowest id.
    let (most, most_at) = *small.iter().rev().max_by_key(|(count, _)| **count)?;
    let (least, least_at) = *larger.iter().min_by_key(|(count, _)| **count)?;
    // The racks may be uneven and the brokers not: where each has a replica of every partition, say. A difference of one
    // replica is only rounding.
    let surplus = most.saturating_sub(*least);
    if surplus < 2 || surplus * 4 < *most {
        return None;
    }

    let rack_of = |id: BrokerId| {
        rack_name(request.brokers.iter().find(|broker| broker.id == id).and_then(|broker| broker.rack.name()))
    };
    let less = match least {
        0 => format!("while broker {least_at} ({}) has none", rack_of(*least_at)),
        _ => format!(
            "{} times as many as broker {least_at} ({}) with {least}",
            times(*most, *least),
            rack_of(*least_at)
        ),
    };
    let message = format!(
        "{}racks are uneven, {} has {} and {} has {}; broker {most_at} ({}) hosts {most} of {partitions} \
         partition{}, {less}: rack spread takes priority over broker balance",
        set_words(set, several),
        rack_name(smallest.name),
        count_of("broker", few.len()),
        rack_name(largest.name),
        count_of("broker", many.len()),
        rack_of(*most_at),
        plural(usize::try_from(partitions).unwrap_or(usize::MAX)),
    );
    // Racks that are as even as the number of brokers allows differ by a factor of two at most.
    let severity = if many.len() > 2 * few.len() { Severity::Warning } else { Severity::Info };
    let warning = Finding::new(FindingCode::UnevenRacks, severity, message).with_brokers(few);
    Some(match &set.pod {
        Some(pod) => warning.with_pod(pod),
        None => warning,
    })
}

/// What a set's brokers have of the partitions that were placed on it.
struct Counted {
    partitions: u64,
    /// By place of the broker in the index.
    replicas: Vec<u64>,
}

/// Counts the replicas of the partitions on the set at this place; none if there are no such partitions.
fn count(at: usize, index: &BrokerIndex, topics: &[TopicAnswer]) -> Option<Counted> {
    let mut counted = Counted { partitions: 0, replicas: alloc::vec![0; index.ids().len()] };
    for placed in
        topics.iter().filter_map(|topic| topic.outcome.as_ref().ok()).filter(|placed| !placed.manual)
    {
        for spec in placed.specs.iter().filter(|spec| spec.set == at) {
            counted.partitions += u64::from(spec.count);
            for broker in placed.assignment.rows(spec.start, spec.count).flatten() {
                if let Some(count) = index.place(*broker).and_then(|place| counted.replicas.get_mut(place)) {
                    *count += 1;
                }
            }
        }
    }
    (counted.partitions > 0).then_some(counted)
}

fn rack_name(rack: Option<&str>) -> String {
    rack.map_or_else(|| "no rack".into(), |name| format!("rack {}", brief(name)))
}
