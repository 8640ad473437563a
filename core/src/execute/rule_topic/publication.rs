//! The record of the rule, and what all records declare together.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use serde::Serialize;

use super::{
    lease_record::{LeaseRecord, PREFIX},
    log::{RuleLog, RuleRecord, Stored, VERSION},
    mark::{DRAINED, Mark},
};
use crate::{
    cluster::BrokerId,
    formats::publication_in,
    placement::{IsolationRules, RULE_TOPIC},
    state::{PodMembers, Published, as_rules},
    value::ToJson as _,
};

const RULE: &str = "rule";

enum Content {
    Rule(Published),
    Mark(BrokerId, Mark),
    Lease,
}

fn content_of(stored: Stored<'_>) -> Result<Content, String> {
    if stored.key == RULE {
        let known = ["podstripeRule", "pods", "rules", "by", "at"];
        stored
            .read("podstripeRule", |field| publication_in(&field.object("a rule", &known)?))
            .map(Content::Rule)
    } else if let Some(Ok(broker)) = stored.key.strip_prefix(DRAINED).map(str::parse) {
        Mark::read(stored, broker).map(|mark| Content::Mark(broker, mark))
    } else if stored.key.starts_with(PREFIX) {
        LeaseRecord::read(stored).map(|_| Content::Lease)
    } else {
        Err(stored.fault("has an unknown key, so another program or a newer podstripe has written it"))
    }
}

impl RuleLog {
    /// Returns what the topic declares, `None` if it has no record of a rule, or why a record cannot be read.
    pub(crate) fn publication(&self) -> Result<Option<Published>, String> {
        let (mut published, mut marks) = (None, BTreeMap::new());
        for stored in self.stored() {
            match content_of(stored)? {
                Content::Rule(rule) => published = Some(rule),
                Content::Mark(broker, mark) => {
                    marks.insert(broker, mark);
                }
                Content::Lease => {}
            }
        }
        if let Some(published) = &mut published {
            for (broker, mark) in marks {
                mark.add_to(published, broker);
            }
        }
        Ok(published)
    }

    /// Returns the published pods and rules, which may be unknown. A topic that never had a record declares none.
    pub(crate) fn published(&self) -> Published {
        match self.publication() {
            Ok(Some(published)) => published,
            Ok(None) if self.is_unused() || self.awaits_first_rule() => Published::default(),
            Ok(None) => {
                Published::unknown(format!("topic {RULE_TOPIC} holds no rule; publish one, or withdraw it"))
            }
            Err(problem) => Published::unknown(problem),
        }
    }

    /// Returns whether the topic never had a record, such as one that a consumer has created by looking for it.
    pub(crate) fn is_unused(&self) -> bool {
        self.end == 0 && self.stored().next().is_none()
    }

    /// Returns whether the topic's first lease has been claimed, but no rule has followed. That run may have been killed.
    pub(super) fn awaits_first_rule(&self) -> bool {
        !self.has_key(RULE) && self.stored().any(|it| is_first_lease(it.key))
    }

    /// Returns whether a rule has been published or withdrawn, even if that record cannot be read.
    pub(crate) fn has_rule_record(&self) -> bool {
        self.stored().any(|it| it.key == RULE)
    }

    /// Returns a text that changes with every publication. The empty rule that a lease writes is none.
    pub(crate) fn revision(&self) -> String {
        let empty = rule_record(&Published::default()).value;
        self.stored()
            .find(|it| it.key == RULE && Some(it.value) != empty.as_deref())
            .map_or("none".into(), |it| format!("{}", it.offset))
    }

    /// Returns tombstones for the unreadable records, except the rule's, which a publication replaces.
    pub(crate) fn repairs(&self) -> Vec<RuleRecord> {
        self.tombstones(|stored| stored.key != RULE && content_of(stored).is_err())
    }
}

/// Returns whether a key is that of a lease which was claimed in an empty topic.
pub(super) fn is_first_lease(key: &str) -> bool {
    key.strip_prefix(PREFIX).is_some_and(|rest| rest.starts_with("0/"))
}

/// Returns the record that publishes pods and rules.
pub(crate) fn rule_record(published: &Published) -> RuleRecord {
    #[derive(Serialize)]
    #[serde(rename_all = "camelCase")]
    struct Versioned<'p> {
        podstripe_rule: u8,
        pods: &'p PodMembers,
        #[serde(serialize_with = "as_rules")]
        rules: &'p IsolationRules,
        by: Option<&'p str>,
        at: Option<&'p str>,
    }
    let Published { pods, rules, by, at, .. } = published;
    let value = Versioned { podstripe_rule: VERSION, pods, rules, by: by.as_deref(), at: at.as_deref() };
    RuleRecord { key: RULE.into(), value: Some(value.to_json()) }
}
