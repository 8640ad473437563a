//! Writes isolation rules as data and in messages.

use alloc::{format, string::String, vec::Vec};
use serde::{Serialize, Serializer};

use crate::{
    error::listed,
    placement::{Exemptions, IsolationRule, IsolationRules},
    value::quoted,
};

/// Describes rules for a message.
pub(crate) fn rules_text(rules: &IsolationRules) -> String {
    let describe = |IsolationRule { pod, matcher }: &IsolationRule| {
        let ranges = matcher.as_ranges().unwrap_or_default().iter();
        let ranges = ranges.map(|range| format!("{}-{}", range.start, range.end - 1));
        let partitions = matcher
            .every()
            .map_or_else(|| format!("partitions {}", listed(ranges)), |it| format!("interval {it}"));
        let exempt = matcher.exemptions();
        let mut names = Vec::from_iter(exempt.has_internal().then(|| String::from("internal topics")));
        names.extend(
            exempt.topics().iter().cloned().chain(exempt.prefixes().iter().map(|it| format!("{it}*"))),
        );
        let except = if names.is_empty() { String::new() } else { format!(", except {}", listed(&names)) };
        format!("pod {} with {partitions}{except}", quoted(pod))
    };
    match rules.as_slice() {
        [] => "no rule".into(),
        rules => format!("{}", listed(rules.iter().map(describe))),
    }
}

/// An isolation rule, in the form that `rules` accepts.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename = "Rule")]
pub(crate) struct RuleData<'a> {
    /// The pod.
    pod: &'a str,
    /// The canary interval: every Nth partition of each topic is confined to the pod.
    #[serde(skip_serializing_if = "Option::is_none")]
    interval: Option<u32>,
    /// The confined partitions of a rule without an interval, as pairs of the first id and the exclusive end.
    #[serde(skip_serializing_if = "Option::is_none")]
    ranges: Option<Vec<[u32; 2]>>,
    /// The topics that stay out of the pod.
    #[serde(skip_serializing_if = "Option::is_none")]
    exempt: Option<ExemptionsData<'a>>,
}

/// The topics that a rule does not apply to.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename = "Exemptions")]
pub(crate) struct ExemptionsData<'a> {
    /// The topics that are exempt by name, sorted.
    topics: &'a [String],
    /// The prefixes of exempt topic names, sorted.
    prefixes: &'a [String],
    /// Whether Kafka's internal topics are exempt.
    internal: bool,
}

impl<'a> From<&'a IsolationRule> for RuleData<'a> {
    fn from(IsolationRule { pod, matcher }: &'a IsolationRule) -> Self {
        let exempt = Some(matcher.exemptions()).filter(|exempt| **exempt != Exemptions::NONE);
        // No partition has the id 2^31 - 1, and readers accept no higher end.
        let id = |id: u32| id.min(i32::MAX.unsigned_abs());
        Self {
            pod,
            interval: matcher.every(),
            ranges: matcher.as_ranges().map(|all| all.iter().map(|it| [id(it.start), id(it.end)]).collect()),
            exempt: exempt.map(ExemptionsData::from),
        }
    }
}

impl<'a> From<&'a Exemptions> for ExemptionsData<'a> {
    fn from(exempt: &'a Exemptions) -> Self {
        Self { topics: exempt.topics(), prefixes: exempt.prefixes(), internal: exempt.has_internal() }
    }
}

/// Serializes exemptions, for `serialize_with`.
#[expect(clippy::ref_option, reason = "serde passes a reference to the field")]
pub(crate) fn as_exemptions<S: Serializer>(
    exempt: &Option<Exemptions>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    exempt.as_ref().map(ExemptionsData::from).serialize(serializer)
}

/// Serializes a rule, for `serialize_with`.
pub(crate) fn as_rule<S: Serializer>(rule: &IsolationRule, serializer: S) -> Result<S::Ok, S::Error> {
    RuleData::from(rule).serialize(serializer)
}

/// Serializes rules, for `serialize_with`.
pub(crate) fn as_rules<S: Serializer>(rules: &IsolationRules, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(rules.as_slice().iter().map(RuleData::from))
}
