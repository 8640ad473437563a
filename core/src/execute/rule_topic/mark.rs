//! The records of the brokers that are retiring, demoted, suspect, or in an unfinished deployment.
//!
//! All these states share one key per broker. Older releases reject an unknown key, and would stop working. As it is, they
//! only give the broker no replicas.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};
use core::ops::Not;
use serde::{Deserialize, Serialize};

use super::log::{RuleRecord, Stored, VERSION};
use crate::{
    cluster::BrokerId,
    formats::{deployment_in, suspect_in},
    state::{Marks, Published, Suspect, UnfinishedDeployment},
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

/// The state of one broker. Plans change only `service`, and deployments change only the rest.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Mark {
    service: Service,
    suspect: Option<Suspect>,
    deployment: Option<UnfinishedDeployment>,
}

impl Mark {
    fn of(published: &Published, broker: BrokerId) -> Self {
        Self {
            service: Service::of(&published.marks(), broker),
            suspect: published.suspect(broker).cloned(),
            deployment: published.deployments.iter().find(|it| it.broker == broker).cloned(),
        }
    }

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
            let deployment = match object.get("deployment")? {
                Some(field) => Some(deployment_in(&field.open_object("a deployment")?, broker)?),
                None => None,
            };
            Ok(Self { service, suspect, deployment })
        })
    }

    pub(super) fn add_to(self, published: &mut Published, broker: BrokerId) {
        match self.service {
            Service::Full => {}
            Service::Demoted => published.demoted.push(broker),
            Service::Retiring => published.drained.push(broker),
        }
        published.suspects.extend(self.suspect);
        published.deployments.extend(self.deployment);
    }

    /// Returns the record of a broker in this state, which is a tombstone if there is nothing to record.
    fn record(&self, broker: BrokerId) -> RuleRecord {
        #[derive(Serialize)]
        struct Cause<'s> {
            build: &'s str,
            journal: &'s str,
        }
        #[derive(Serialize)]
        struct Deployment<'s> {
            journal: &'s str,
            restricted: bool,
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
            #[serde(skip_serializing_if = "Option::is_none")]
            deployment: Option<Deployment<'s>>,
        }
        let value = Versioned {
            podstripe_drained: VERSION,
            demoted: self.service == Service::Demoted,
            in_service: self.service == Service::Full,
            suspect: self.suspect.as_ref().map(|it| Cause { build: &it.build, journal: &it.journal }),
            deployment: self
                .deployment
                .as_ref()
                .map(|it| Deployment { journal: &it.journal, restricted: it.restricted }),
        };
        let is_plain = value.in_service && value.suspect.is_none() && value.deployment.is_none();
        RuleRecord { key: format!("{DRAINED}{broker}"), value: (!is_plain).then(|| value.to_json()) }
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
            records.push(Mark { service, ..Mark::of(published, broker) }.record(broker));
        }
    }
    records
}

/// What a deployment knows about its brokers. Its driver passes this to the lease as text.
#[derive(Default, Serialize, Deserialize)]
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
    /// The broker whose record says that this deployment is unfinished, or `None` if it has ended.
    pub(in crate::execute) unfinished_on: Option<BrokerId>,
    /// Whether that broker is a leader canary that has not passed the soak.
    pub(in crate::execute) is_restricted: bool,
}

impl Demotions {
    /// Returns the records that bring the published suspects and deployments up to date.
    pub(super) fn records(&self, published: &Published) -> Vec<RuleRecord> {
        let mut brokers: BTreeSet<BrokerId> =
            self.suspects.iter().copied().chain(self.unfinished_on).collect();
        brokers.extend(published.suspects.iter().map(|it| it.broker));
        brokers.extend(published.deployments.iter().map(|it| it.broker));
        let changed = |broker| {
            let before = Mark::of(published, broker);
            let after = self.updated(before.clone(), broker);
            (after != before).then(|| after.record(broker))
        };
        brokers.into_iter().filter_map(changed).collect()
    }

    fn updated(&self, mut mark: Mark, broker: BrokerId) -> Mark {
        let (journal, is_replaced) = (self.journal.clone(), self.replaced.contains(&broker));
        if self.suspects.contains(&broker) {
            mark.suspect = Some(Suspect { broker, build: self.build.clone(), journal: journal.clone() });
        } else {
            mark.suspect.take_if(|it| is_replaced || it.journal == journal && self.cleared.contains(&broker));
        }
        if self.unfinished_on == Some(broker) {
            mark.deployment = Some(UnfinishedDeployment { broker, journal, restricted: self.is_restricted });
        } else {
            // A broker that has left the cluster is never replaced, so its record ends with the next whole deployment.
            let is_complete = self.unfinished_on.is_none() && !self.replaced.is_empty();
            mark.deployment.take_if(|it| it.journal == journal || is_replaced || is_complete);
        }
        mark
    }
}
