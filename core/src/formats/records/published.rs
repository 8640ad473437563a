//! Reads the pods and rules that a cluster declares.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};

use super::rules::rules_in;
use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode},
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
    state::{PodMembers, Published, RuleSource, Suspect, UnfinishedDeployment},
    value::{Field, Object, brief},
};

const SOURCES: [(&str, RuleSource); 2] = [("topic", RuleSource::Topic), ("brokers", RuleSource::Brokers)];

/// Reads the field `published` of a snapshot's settings.
pub(super) fn published_from(field: &Field<'_>) -> Result<Published, Error> {
    let known =
        ["source", "rules", "pods", "drained", "demoted", "suspects", "deployments", "by", "at", "problem"];
    let object = field.object("a published rule", &known)?;
    Ok(Published {
        source: object.required("source", "the rule's source")?.choice(&SOURCES)?,
        drained: object.broker_ids("drained")?,
        demoted: object.broker_ids("demoted")?,
        suspects: object.get("suspects")?.map_or(Ok(Vec::new()), |it| suspects_from(&it))?,
        deployments: object.get("deployments")?.map_or(Ok(Vec::new()), |it| deployments_from(&it))?,
        problem: object.optional_text("problem", "a reason", MAX_NAME_BYTES)?.map(Into::into),
        ..publication_in(&object)?
    })
}

/// Reads `rules`, `pods`, `by` and `at`.
pub(crate) fn publication_in(object: &Object<'_>) -> Result<Published, Error> {
    Ok(Published {
        rules: rules_in(object)?,
        pods: pods_from(&object.required("pods", "the brokers of each pod")?)?,
        by: label_in(object, "by")?,
        at: label_in(object, "at")?,
        ..Published::default()
    })
}

/// Reads a text that is only displayed, and shortens and escapes it.
fn label_in(object: &Object<'_>, name: &'static str) -> Result<Option<String>, Error> {
    Ok(object.optional_text(name, "a text", MAX_NAME_BYTES)?.map(|text| format!("{}", brief(text))))
}

fn suspects_from(field: &Field<'_>) -> Result<Vec<Suspect>, Error> {
    let mut suspects = Vec::new();
    for item in field.list("suspects", MAX_BROKERS)? {
        let object = item.object("a suspect", &["broker", "build", "journal"])?;
        suspects.push(suspect_in(&object, object.id("broker", "a broker id")?)?);
    }
    Ok(suspects)
}

/// Reads `build` and `journal`.
pub(crate) fn suspect_in(object: &Object<'_>, broker: BrokerId) -> Result<Suspect, Error> {
    Ok(Suspect {
        broker,
        build: object.text("build", "a digest", MAX_NAME_BYTES)?.into(),
        journal: object.text("journal", "an id", MAX_NAME_BYTES)?.into(),
    })
}

fn deployments_from(field: &Field<'_>) -> Result<Vec<UnfinishedDeployment>, Error> {
    let mut deployments = Vec::new();
    for item in field.list("deployments", MAX_BROKERS)? {
        let object = item.object("a deployment", &["broker", "journal", "restricted"])?;
        deployments.push(deployment_in(&object, object.id("broker", "a broker id")?)?);
    }
    Ok(deployments)
}

/// Reads `journal` and `restricted`.
pub(crate) fn deployment_in(object: &Object<'_>, broker: BrokerId) -> Result<UnfinishedDeployment, Error> {
    Ok(UnfinishedDeployment {
        broker,
        journal: object.text("journal", "an id", MAX_NAME_BYTES)?.into(),
        restricted: object.flag_or("restricted", false)?,
    })
}

fn pods_from(field: &Field<'_>) -> Result<PodMembers, Error> {
    let (mut pods, mut seen) = (PodMembers::new(), BTreeSet::new());
    for (pod, members) in field.entries("the brokers of each pod", MAX_BROKERS)? {
        if pod.len() > MAX_NAME_BYTES {
            return Err(field.expected(format_args!("pod names of at most {MAX_NAME_BYTES} bytes")));
        }
        let ids: Vec<_> = members.ids("broker ids", MAX_BROKERS)?;
        if let Some(id) = ids.iter().find(|id| !seen.insert(**id)) {
            return Err(members.error(ErrorCode::InvalidRequest, format_args!("broker {id} is listed twice")));
        }
        let all = pods.entry(pod.into()).or_default();
        all.extend(ids);
        all.sort_unstable();
    }
    Ok(pods)
}
