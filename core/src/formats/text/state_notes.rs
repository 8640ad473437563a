//! What is unusual in a cluster as it stands, said once for every format that shows it.
//!
//! None of it is a fault of the text: a listing may be filtered, a broker may be down, a reassignment may be half done. But
//! each changes what a plan made from the text would do, so each is said.

use alloc::{format, vec::Vec};
use core::fmt::Display;

use crate::{
    error::{count_of, listed, words},
    findings::{Finding, FindingCode},
    state::{ClusterState, Leader, PartitionState, TopicState, repeated},
};

/// What kcat cannot show of brokers: it prints Kafka's Metadata response, from which fenced brokers are missing.
/// `is_filtered` tells whether it ran with `-t`.
pub(crate) fn kcat_notes(is_filtered: bool, notes: &mut Vec<Finding>) {
    notes.push(Finding::note(FindingCode::RacksUnknown, "kcat shows no racks, so racks are unknown"));
    notes.push(live_brokers_note("kcat"));
    if is_filtered {
        let message =
            "kcat listed one topic, so the other topics are unknown; run it without -t to include them";
        notes.push(Finding::note(FindingCode::TopicsFiltered, message));
    }
}

/// What no tool can show that asks for Kafka's metadata.
pub(crate) fn live_brokers_note(tool: &str) -> Finding {
    let what = "lists live brokers only: one that is down but still registered is missing here";
    Finding::note(FindingCode::FencedBrokersMissing, format_args!("{tool} {what}"))
}

/// Adds what is to be known about these topics.
pub(crate) fn state_notes(state: &ClusterState, notes: &mut Vec<Finding>) {
    let topics = state.topics.iter();
    let partitions =
        topics.clone().flat_map(|topic| topic.partitions.iter().map(move |partition| (topic, partition)));

    let shown = |topic: &TopicState| i32::try_from(topic.partitions.len()).ok();
    let missing = topics
        .clone()
        .filter(|topic| topic.partition_count.is_some() && topic.partition_count != shown(topic));
    let missing = missing.map(|topic| {
        let (shown, count) = (topic.partitions.len(), topic.partition_count.unwrap_or_default());
        words(move |to| write!(to, "{} ({shown} of {count})", topic.name))
    });
    let what = "not all partitions are shown, the listing may be filtered";
    note(FindingCode::PartitionsMissing, what, missing, notes);

    let offline = partitions.clone().filter(|(_, partition)| partition.leader == Leader::None);
    let count = offline.clone().count();
    let what = format!("{} without a leader", count_of("partition", count));
    note(
        FindingCode::PartitionsOffline,
        what,
        offline.map(|(topic, partition)| name(topic, partition)),
        notes,
    );

    let moving = partitions.clone().filter(|(_, partition)| partition.is_moving()).count();
    let of_topics = topics.clone().filter(|topic| topic.partitions.iter().any(PartitionState::is_moving));
    let what = format!("{} being reassigned, with old and new replicas", count_of("partition", moving));
    note(FindingCode::ReassignmentInFlight, what, of_topics.map(|topic| &topic.name), notes);

    let mixed = topics.clone().filter(|topic| topic.replica_counts().groups() > 1);
    let mixed = mixed.map(|topic| words(move |to| write!(to, "{} {}", topic.name, topic.replica_counts())));
    let what = "partitions of one topic have different numbers of replicas";
    note(FindingCode::MixedReplicationFactors, what, mixed, notes);

    let doubled = partitions.clone().filter_map(|(topic, partition)| {
        let broker = *repeated(&partition.replicas).first()?;
        Some(words(move |to| write!(to, "{} (broker {broker})", name(topic, partition))))
    });
    note(FindingCode::DuplicateReplicas, "replica lists contain a broker twice", doubled, notes);

    // During a reassignment the first replica may be one that is still catching up.
    let settled = partitions.filter(|(_, partition)| !partition.is_moving());
    let (mut settled_count, mut moved) = (0_usize, 0_usize);
    for (_, partition) in settled {
        settled_count += 1;
        let first = partition.replicas.first();
        moved += usize::from(matches!(partition.leader, Leader::Broker(leader) if first != Some(&leader)));
    }
    if moved * 2 > settled_count {
        notes.push(Finding::note(
            FindingCode::LeadersNotPreferred,
            format_args!(
                "{moved} of {settled_count} partitions are not led by their first replica; a preferred \
                 election restores that, unless the brokers are so old that they list replicas in any order"
            ),
        ));
    }
}

/// Says what there is, if it is anywhere.
fn note(
    code: FindingCode,
    what: impl Display,
    found: impl Iterator<Item: Display> + Clone,
    notes: &mut Vec<Finding>,
) {
    if found.clone().next().is_some() {
        notes.push(Finding::note(code, format_args!("{what}: {}", listed(found))));
    }
}

/// `orders-0`.
fn name(topic: &TopicState, partition: &PartitionState) -> impl Display {
    words(move |to| write!(to, "{}-{}", topic.name, partition.partition))
}
