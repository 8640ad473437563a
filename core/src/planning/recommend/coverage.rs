//! Measures which topics a canary rule covers.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use super::result::Coverage;
use crate::{
    analysis::{Share, largest_factor},
    state::{COMPRESSION, TopicState},
    value::brief,
};

/// Returns the coverage of the topics that are not exempt. `without` names those that get no canary, and is sorted.
pub(crate) fn coverage<'a>(topics: impl Iterator<Item = &'a TopicState>, without: &[String]) -> Coverage {
    let (mut share, mut kinds) = (Share::default(), BTreeMap::new());
    for topic in topics.filter(|topic| !topic.partitions.is_empty()) {
        let is_covered = without.binary_search(&topic.name).is_err();
        share.part += u64::from(is_covered);
        share.whole += 1;
        for kind in kinds_of(topic) {
            *kinds.entry(kind).or_insert(false) |= is_covered;
        }
    }
    let kinds_without: Vec<String> =
        kinds.into_iter().filter(|(_, is_covered)| !is_covered).map(|(kind, _)| kind).collect();
    Coverage { topics: share, kinds_without }
}

/// Returns the properties of a topic that run different code on a broker.
fn kinds_of(topic: &TopicState) -> impl Iterator<Item = String> {
    // With "producer", the default, the broker keeps whichever codec it receives.
    let codec = topic.config(COMPRESSION).filter(|codec| *codec != "producer");
    [
        topic.is_compacted().then(|| "compacted".into()),
        topic.is_tiered().then(|| "tiered".into()),
        codec.map(|codec| format!("compression {}", brief(codec))),
        Some(format!("replication factor {}", largest_factor(topic))),
    ]
    .into_iter()
    .flatten()
}
