//! Topics that a rule does not apply to.

use alloc::{collections::BTreeSet, string::String, vec::Vec};

/// The topic in which a cluster keeps its published rule and its lease.
pub const RULE_TOPIC: &str = "__podstripe_rule";

/// The topics that a rule exempts. None of their partitions matches the rule, so all stay out of its pod.
///
/// ```
/// use podstripe_placement::placement::{Exemptions, Matcher};
/// let exempt = Exemptions::INTERNAL.with_prefixes(&["connect-"]);
/// let matcher = Matcher::interval(10).with_exemptions(exempt);
/// assert!(matcher.exemptions().contains("connect-offsets") && !matcher.exemptions().contains("orders"));
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Exemptions {
    /// INVARIANT: ascending.
    topics: Vec<String>,
    /// INVARIANT: ascending, and none starts with another.
    prefixes: Vec<String>,
    internal: bool,
}

impl Exemptions {
    /// No topics, as in KIP-1095.
    pub const NONE: Self = Self { topics: Vec::new(), prefixes: Vec::new(), internal: false };

    /// Kafka's internal topics.
    pub const INTERNAL: Self = Self { topics: Vec::new(), prefixes: Vec::new(), internal: true };

    /// Sets the topics that are exempt by name.
    #[must_use]
    pub fn with_topics(mut self, topics: &[&str]) -> Self {
        self.topics = sorted(topics);
        self
    }

    /// Sets the prefixes of exempt topic names.
    #[must_use]
    pub fn with_prefixes(mut self, prefixes: &[&str]) -> Self {
        self.prefixes = sorted(prefixes);
        self.prefixes.dedup_by(|longer, kept| longer.starts_with(kept.as_str()));
        self
    }

    /// Returns the topics that are exempt by name, sorted.
    #[must_use]
    pub fn topics(&self) -> &[String] {
        &self.topics
    }

    /// Returns the prefixes of exempt topic names, sorted.
    #[must_use]
    pub fn prefixes(&self) -> &[String] {
        &self.prefixes
    }

    /// Returns whether Kafka's internal topics are exempt.
    #[must_use]
    pub const fn has_internal(&self) -> bool {
        self.internal
    }

    /// Returns whether a rule with these exemptions keeps a whole topic out of its pod. It always does for [`RULE_TOPIC`].
    #[must_use]
    pub fn keeps_out(&self, topic: &str) -> bool {
        topic == RULE_TOPIC || self.contains(topic)
    }

    /// Returns whether a topic is exempt.
    #[must_use]
    pub fn contains(&self, topic: &str) -> bool {
        // Source: `org.apache.kafka.common.internals.Topic.isInternal`.
        (self.internal
            && matches!(topic, "__consumer_offsets" | "__transaction_state" | "__share_group_state"))
            || floor(&self.topics, topic) == Some(topic)
            || floor(&self.prefixes, topic).is_some_and(|prefix| topic.starts_with(prefix))
    }
}

/// Sorts by insertion into a type of set that the rules already use, so that no further sort is linked in.
fn sorted(names: &[&str]) -> Vec<String> {
    let mut set = BTreeSet::<&str>::new();
    set.extend(names);
    set.into_iter().map(Into::into).collect()
}

/// Returns the last of the sorted names that does not come after `topic`.
fn floor<'n>(names: &'n [String], topic: &str) -> Option<&'n str> {
    let after = names.partition_point(|name| name.as_str() <= topic);
    names.get(after.checked_sub(1)?).map(String::as_str)
}
