//! The records of the brokers that are retiring, demoted or suspect.
//!
//! All three states share one key per broker. Older releases reject an unknown key, and would stop working. As it is, they
//! only give the broker no replicas.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};
use core::ops::Not;
use serde::{Deserialize, Serialize};

use super::log::{RuleRecord, Stored, VERSION};
use crate::{
    cluster::BrokerId,
    formats::suspect_in,
    state::{Marks, Published, Suspect},
    value::ToJson as _,
};

pub(super) const DRAINED: &str = "drained/";

/// What an operator has decided about a broker.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Service {
    Full,
    Demoted,
    Retiring,
}

impl Service {
    fn of(marks: &Marks, broker: BrokerId) -> Self {
        if marks.is_retiring(broker) {
            Self::Retiring
        } else if marks.can_restore(broker) {
            Self::Demoted
        } else {
            Self::Full
        }
    }
}

/// The state of one broker. Plans change only `service`, and deployments change only `suspect`.
pub(super) struct Mark {
    service: Service,
    suspect: Option<Suspect>,
}

impl Mark {
    pub(super) fn read(stored: Stored<'_>, broker: BrokerId) -> Result<Self, String> {
        stored.read("podstripeDrained", |field| {
            let object = field.open_object("a mark")?;
            let service = if object.flag_or("inService", false)? {
                Service::Full
            } else if object.flag_or("demoted", false)? {
                Service::Demoted
            } else {
                Service::Retiring
            };
            let suspect = match object.get("suspect")? {
                Some(field) => Some(suspect_in(&field.open_object("a suspect")?, broker)?),
                None => None,
            };
            Ok(Self { service, suspect })
        })
    }

    pub(super) fn add_to(self, published: &mut Published, broker: BrokerId) {
        match self.service {
            Service::Full => {}
            Service::Demoted => published.demoted.push(broker),
            Service::Retiring => published.drained.push(broker),
        }
        published.suspects.extend(self.suspect);
    }
}

/// Returns the record of a broker's state, which is a tombstone if there is nothing to record.
fn record(broker: BrokerId, service: Service, suspect: Option<&Suspect>) -> RuleRecord {
    #[derive(Serialize)]
    struct Cause<'s> {
        build: &'s str,
        journal: &'s str,
    }
    #[derive(Serialize)]
    #[serde(rename_all = "camelCase")]
    struct Versioned<'s> {
        podstripe_drained: u8,
        #[serde(skip_serializing_if = "Not::not")]
        demoted: bool,
        #[serde(skip_serializing_if = "Not::not")]
        in_service: bool,
        #[serde(skip_serializing_if = "Option::is_none")]
        suspect: Option<Cause<'s>>,
    }
    let (demoted, in_service) = (service == Service::Demoted, service == Service::Full);
    let value = Versioned {
        podstripe_drained: VERSION,
        demoted,
        in_service,
        suspect: suspect.map(|it| Cause { build: &it.build, journal: &it.journal }),
    };
    RuleRecord {
        key: format!("{DRAINED}{broker}"),
        value: (!in_service || suspect.is_some()).then(|| value.to_json()),
    }
}

/// Returns the records that make these the retiring and demoted brokers.
pub(crate) fn mark_records(published: &Published, after: &Marks) -> Vec<RuleRecord> {
    let before = published.marks();
    let lists = [&before.retiring, &before.demoted, &after.retiring, &after.demoted];
    let mut records = Vec::new();
    for broker in lists.into_iter().flatten().copied().collect::<BTreeSet<_>>() {
        let service = Service::of(after, broker);
        if service != Service::of(&before, broker) {
            records.push(record(broker, service, published.suspect(broker)));
        }
    }
    records
}

/// What a deployment knows about its brokers. Its driver passes this to the lease as text.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(in crate::execute) struct Demotions {
    /// The id of the deployment's journal.
    pub(in crate::execute) journal: String,
    /// The digest of the deployment's build.
    pub(in crate::execute) build: String,
    /// The brokers that must not lead.
    pub(in crate::execute) suspects: Vec<BrokerId>,
    /// The brokers that are no longer suspects of this journal.
    pub(in crate::execute) cleared: Vec<BrokerId>,
    /// The brokers that now run this build and may lead, whichever journal made them suspects.
    pub(in crate::execute) replaced: Vec<BrokerId>,
}

impl Demotions {
    /// Returns the records that bring the published suspects up to date.
    pub(super) fn records(&self, published: &Published) -> Vec<RuleRecord> {
        let marks = published.marks();
        let mut records = Vec::new();
        for &broker in &self.suspects {
            let suspect = Suspect { broker, build: self.build.clone(), journal: self.journal.clone() };
            if published.suspect(broker) != Some(&suspect) {
                records.push(record(broker, Service::of(&marks, broker), Some(&suspect)));
            }
        }
        for Suspect { broker, journal, .. } in &published.suspects {
            if self.replaced.contains(broker) || *journal == self.journal && self.cleared.contains(broker) {
                records.push(record(*broker, Service::of(&marks, *broker), None));
            }
        }
        records
    }
}
