//! Compares the topics of a file with those of the cluster.

use alloc::{
    collections::BTreeSet,
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::report::{ExistingTopic, TopicDifference};
use crate::{
    cluster::BrokerId,
    error::listed,
    findings::{Finding, FindingCode},
    formats::Joined,
    sorting::CollectByInsertion as _,
    state::{DesiredTopic, TopicState},
    value::brief,
};

const ASSIGNMENT: &str = "replicaAssignment";

/// The topics of a file that exist.
#[derive(Debug, Default)]
pub(crate) struct Comparison {
    pub(crate) existing: Vec<ExistingTopic>,
    /// The names of the configs that the inputs do not show.
    unknown: BTreeSet<String>,
}

impl Comparison {
    /// Adds a topic that has `count` partitions.
    pub(crate) fn add(&mut self, desired: &DesiredTopic, topic: &TopicState, count: i32) {
        let mut differences = Vec::new();
        let mut differ = |name: &str, current: String, desired: String| {
            differences.push(TopicDifference { name: name.into(), current, desired });
        };
        if let Some(wanted) = desired.partitions.filter(|wanted| *wanted < count) {
            differ("partitions", count.to_string(), wanted.to_string());
        }
        if let Some(wanted) = desired.replication_factor.map(|it| usize::from(it.unsigned_abs()))
            && let Some(other) =
                topic.partitions.iter().map(|now| now.target().len()).find(|it| *it != wanted)
        {
            differ("replicationFactor", other.to_string(), wanted.to_string());
        }
        if let Some(lists) = &desired.replica_assignment {
            let text = |replicas: &[BrokerId]| Joined(replicas, ":").to_string();
            let pairs =
                topic.partitions.iter().zip(lists).map(|(now, wanted)| (text(&now.target()), text(wanted)));
            let (current, wanted): (Vec<_>, Vec<_>) = pairs.unzip();
            if current != wanted {
                differ(ASSIGNMENT, current.join(","), wanted.join(","));
            }
        }
        for (name, wanted) in &desired.configs {
            match topic.any_config(name) {
                Some(value) if is_same(value, wanted) => {}
                Some(value) => differ(name, value.into(), wanted.clone()),
                // Inputs leave out empty values.
                None if wanted.is_empty() && topic.configs.is_some() => {}
                None => drop(self.unknown.insert(name.clone())),
            }
        }
        self.existing.push(ExistingTopic { name: topic.name.clone(), differences });
    }

    /// Reports the differences, and the configs that could not be compared.
    pub(crate) fn findings(&self) -> Vec<Finding> {
        let mut findings = Vec::new();
        for ExistingTopic { name, differences } in
            self.existing.iter().filter(|it| !it.differences.is_empty())
        {
            let message =
                format!("topic {name}: {}; this is left as it is", listed(differences.iter().map(describe)));
            findings.push(
                Finding::warning(FindingCode::TopicDiffers, message).with_topics([name.clone()].into()),
            );
        }
        let message = format!(
            "not compared, because the inputs do not show them for every existing topic: {}; check their spelling, \
             and read all configs from the live cluster, or add the output of kafka-configs --describe --all",
            listed(self.unknown.iter().map(|name| brief(name)))
        );
        findings.extend(
            (!self.unknown.is_empty()).then(|| Finding::warning(FindingCode::ConfigsUnknown, message)),
        );
        findings
    }
}

/// Returns a difference in words. Of replica lists, it shows the first that differs.
fn describe(TopicDifference { name, current, desired }: &TopicDifference) -> String {
    if name == ASSIGNMENT {
        let lists = current.split(',').zip(desired.split(',')).enumerate();
        let mut differing = lists.filter(|(_, (now, wanted))| now != wanted);
        if let Some((partition, (now, wanted))) = differing.next() {
            let first = format!("partition {partition} is on {} instead of {}", brief(now), brief(wanted));
            return match differing.count() {
                0 => first,
                more => format!("{first} (and {more} more)"),
            };
        }
    }
    format!("{} is {} instead of {}", brief(name), brief(current), brief(desired))
}

/// Returns whether Kafka reads two values of a config as the same. It prints lists, booleans and numbers in one form.
pub(crate) fn is_same(left: &str, right: &str) -> bool {
    let items = |value: &str| {
        let normal = |item: &str| {
            let item = item.trim().to_ascii_lowercase();
            let item = without_exponent(&item).unwrap_or(item);
            let is_decimal = item.contains('.') && item.bytes().all(|it| it.is_ascii_digit() || it == b'.');
            if is_decimal { item.trim_matches('0').trim_end_matches('.').into() } else { item }
        };
        // A decimal zero has become empty.
        value
            .split(',')
            .map(normal)
            .map(|it: String| if it == "0" { String::new() } else { it })
            .collect_by_insertion::<BTreeSet<_>>()
    };
    left == right || items(left) == items(right)
}

/// Writes out a small number in Java's notation, such as `1.0e-4`.
fn without_exponent(number: &str) -> Option<String> {
    let (mantissa, exponent) = number.split_once("e-")?;
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let zeros = usize::from(exponent.parse::<u8>().ok()?).checked_sub(whole.len())?;
    Some(["0.", &"0".repeat(zeros), whole, fraction].concat())
}
