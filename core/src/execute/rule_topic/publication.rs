//! The records of the rule and of the retiring and demoted brokers.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::{
    lease_record::{LeaseRecord, PREFIX},
    log::{RuleLog, RuleRecord, Stored, VERSION},
};
use crate::{
    cluster::BrokerId,
    formats::publication_in,
    placement::{IsolationRules, RULE_TOPIC},
    state::{Marks, PodMembers, Published, as_rules},
    value::ToJson as _,
};

const RULE: &str = "rule";
const DRAINED: &str = "drained/";
/// The fields that each kind of mark has besides its version.
const RETIRING: &str = "";
const DEMOTED: &str = r#","demoted":true"#;
const SUSPECT: &str = r#","demoted":true,"suspect":true"#;

enum Content {
    Rule(Published),
    Retiring(BrokerId),
    Demoted(BrokerId),
    /// Demoted by a deployment.
    Suspect(BrokerId),
    Lease,
}

fn content_of(stored: Stored<'_>) -> Result<Content, String> {
    if stored.key == RULE {
        let known = ["podstripeRule", "pods", "rules", "by", "at"];
        stored
            .read("podstripeRule", |field| publication_in(&field.object("a rule", &known)?))
            .map(Content::Rule)
    } else if let Some(Ok(broker)) = stored.key.strip_prefix(DRAINED).map(str::parse) {
        stored.read("podstripeDrained", |field| {
            let mark = field.open_object("a mark")?;
            Ok(match (mark.flag_or("demoted", false)?, mark.flag_or("suspect", false)?) {
                (true, true) => Content::Suspect(broker),
                (true, false) => Content::Demoted(broker),
                (false, _) => Content::Retiring(broker),
            })
        })
    } else if stored.key.starts_with(PREFIX) {
        LeaseRecord::read(stored).map(|_| Content::Lease)
    } else {
        Err(stored.fault("has an unknown key, so another program or a newer podstripe has written it"))
    }
}

impl RuleLog {
    /// Returns what the topic declares, `None` if it has no record of a rule, or why a record cannot be read.
    pub(crate) fn publication(&self) -> Result<Option<Published>, String> {
        let (mut published, mut drained, mut demoted, mut suspects) =
            (None, Vec::new(), Vec::new(), Vec::new());
        for stored in self.stored() {
            match content_of(stored)? {
                Content::Rule(rule) => published = Some(rule),
                Content::Retiring(broker) => drained.push(broker),
                Content::Demoted(broker) => demoted.push(broker),
                Content::Suspect(broker) => suspects.push(broker),
                Content::Lease => {}
            }
        }
        demoted.extend(&suspects);
        if let Some(published) = &mut published {
            published.set_marks(Marks::new(&drained, &demoted).suspecting(&suspects));
        }
        Ok(published)
    }

    /// Returns the published pods and rules, which may be unknown. A topic that never had a record declares none.
    pub(crate) fn published(&self) -> Published {
        match self.publication() {
            Ok(Some(published)) => published,
            Ok(None) if self.is_unused() => Published::default(),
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

    /// Returns whether a rule has been published or withdrawn, even if that record cannot be read.
    pub(crate) fn has_rule_record(&self) -> bool {
        self.stored().any(|it| it.key == RULE)
    }

    /// Returns a text that changes with every publication.
    pub(crate) fn revision(&self) -> String {
        self.stored().find(|it| it.key == RULE).map_or("none".into(), |it| format!("{}", it.offset))
    }

    /// Returns the records that demote a deployment's `suspects`, and that restore the `cleared` brokers.
    ///
    /// An operator's mark is neither replaced nor removed. Nothing is written to a topic that cannot be read.
    pub(super) fn suspect_records(&self, suspects: &[BrokerId], cleared: &[BrokerId]) -> Vec<RuleRecord> {
        if suspects.is_empty() && cleared.is_empty() {
            return Vec::new();
        }
        let Ok(Some(published)) = self.publication() else { return Vec::new() };
        let marks = published.marks();
        let new = suspects.iter().filter(|id| !marks.contains(**id));
        let mut records: Vec<RuleRecord> = new.map(|id| mark_record(*id, Some(SUSPECT))).collect();
        let restored = marks.suspects.iter().filter(|id| cleared.contains(id) && !suspects.contains(id));
        records.extend(restored.map(|id| mark_record(*id, None)));
        records
    }

    /// Returns tombstones for the unreadable records, except the rule's, which a publication replaces.
    pub(crate) fn repairs(&self) -> Vec<RuleRecord> {
        self.tombstones(|stored| stored.key != RULE && content_of(stored).is_err())
    }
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

/// Returns the records that change the marks of brokers.
///
/// A demoted broker has the same key as a retiring one. Older releases reject an unknown key, and would stop working. As it
/// is, they only give the broker no replicas.
pub(crate) fn mark_records(before: &Marks, after: &Marks) -> Vec<RuleRecord> {
    let (new, old) = (after.without(before), before.without(after));
    let mut records: Vec<RuleRecord> =
        new.retiring.iter().map(|id| mark_record(*id, Some(RETIRING))).collect();
    records.extend(new.demoted.iter().map(|id| mark_record(*id, Some(DEMOTED))));
    let restored = old.retiring.iter().chain(&old.demoted).filter(|id| !after.contains(**id));
    records.extend(restored.map(|id| mark_record(*id, None)));
    records
}

/// Returns the record of a broker's mark, or its tombstone if there are no `fields`.
fn mark_record(broker: BrokerId, fields: Option<&str>) -> RuleRecord {
    RuleRecord {
        key: format!("{DRAINED}{broker}"),
        value: fields.map(|fields| format!("{{\"podstripeDrained\":{VERSION}{fields}}}")),
    }
}
