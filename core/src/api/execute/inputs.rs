//! The fields that these requests share.

use alloc::{string::ToString as _, vec::Vec};

use crate::{
    api::{
        model::{carried::settings_in, cluster::ClusterModel},
        request::{
            declared::{Declared, fields},
            inputs::{
                brokers_from_input, check_not_withheld, plan_from_input, state_from_input, version_from_text,
            },
        },
    },
    error::Error,
    execute::SavedPlan,
    formats::{Format, Half, SAVED_PLAN, is_snapshot, read_snapshot},
    limits::MAX_TEXT_BYTES,
    planning::ruled_cluster::RuledCluster,
    state::{Settings, Snapshot, missing},
    value::{Field, Object, Top, Value, checked_text},
};

/// Reads `cluster`, a snapshot as text. `kafkaVersion` replaces the release in it.
pub(super) fn cluster_from(object: &Object<'_>) -> Result<Snapshot, Error> {
    let field = object.required("cluster", "a snapshot")?;
    let text = field.text("a snapshot", MAX_TEXT_BYTES)?;
    let mut snapshot = read_snapshot(&field.path(), text)?.into_snapshot();
    let topics = snapshot.topics.iter_mut().flat_map(|state| &mut state.topics);
    for now in topics.flat_map(|topic| &mut topic.partitions).filter(|now| !now.adding.is_empty()) {
        // The controller lists a reassignment before a broker's metadata shows its new replicas.
        now.replicas.extend(missing(&now.adding, &now.replicas));
    }
    if let Some(field) = object.get("kafkaVersion")? {
        snapshot.kafka_version = match field.value() {
            Value::Text(text) if is_snapshot(text) => {
                read_snapshot(&field.path(), text)?.snapshot.kafka_version
            }
            _ => Some(version_from_text(&field)?.to_string()),
        };
    }
    Ok(snapshot)
}

/// Reads `now`, in seconds.
pub(super) fn now_from(object: &Object<'_>) -> Result<u64, Error> {
    time_from(&object.required("now", "the current time in seconds")?, "seconds")
}

/// Reads a point in time.
pub(super) fn time_from(field: &Field<'_>, unit: &str) -> Result<u64, Error> {
    field.wide_integer()?.try_into().map_err(|_| field.expected(format_args!("{unit}, at least 0")))
}

/// Reads `brokers` with the rules. A snapshot with rules, as `brokers` or as `cluster`, supplies both.
pub(super) fn rules_from(object: &Object<'_>) -> Result<Option<RuledCluster>, Error> {
    let (mut model, mut carried) = (ClusterModel::default(), Vec::new());
    // A driver passes a new snapshot in every step, and most have no settings.
    let has_settings =
        |field: &Field<'_>| matches!(field.value(), Value::Text(text) if text.contains("\"settings\""));
    let (cluster, brokers) = (object.get("cluster")?.filter(has_settings), object.get("brokers")?);
    for field in cluster.iter().chain(&brokers) {
        carried.extend(settings_in(field)?);
    }
    if let Some(brokers) = brokers.or(cluster.filter(|_| carried.iter().any(Settings::has_rules))) {
        model.set_brokers(brokers_from_input(&brokers, &mut Vec::new())?)?;
    }
    model.read_settings_over(carried, object)?;
    Ok(Some(model.cluster))
}

/// Reads a saved plan, a result of `place` or of a planner, the output of `--generate`, or any other plan.
pub(super) fn saved_plan_from(field: &Field<'_>) -> Result<SavedPlan, Error> {
    check_not_withheld(field)?;
    let own = match field.value() {
        Value::Text(text) if Format::of(text) == Some(Format::Generate) => {
            let proposed = SavedPlan::new(plan_from_input(field, Some(Half::Proposed), &mut Vec::new())?)?;
            Some(proposed.starting_from(&state_from_input(field, &mut Vec::new())?, None)?)
        }
        Value::Text(text) if text.contains(SAVED_PLAN) || text.contains("\"seed\"") => {
            let path = field.path();
            let value = Value::from_json(&path, checked_text(&path, text, MAX_TEXT_BYTES)?)?;
            SavedPlan::from_field(&Top::of_text(&path, &value).field())?
        }
        Value::Map(_) => SavedPlan::from_field(&field.open_object("a plan")?.get("plan")?.unwrap_or(*field))?,
        _ => None,
    };
    own.map_or_else(|| SavedPlan::new(plan_from_input(field, None, &mut Vec::new())?), Ok)
}

pub(super) const OBSERVATION: &[Declared] = fields! {
    /// A snapshot of the cluster as it is now.
    cluster: "snapshot",
    /// The current time in seconds, on a clock that continues across restarts of the driver.
    now: "wide",
    /// The brokers with their pods, for the rules.
    brokers: "brokers",
};

pub(super) const OVERRIDE: &[Declared] = fields! {
    /// Whether to go on although the cluster's published rule is unknown, or differs from the given one.
    ignore_cluster_rule: "flag",
};

pub(super) const RUN: &[Declared] = fields! {
    /// The stored journal of the previous step.
    journal: "text",
    /// Whether this is a driver's first call.
    first: "flag",
    /// Whether to cancel the run.
    cancel: "flag",
    /// The controller's release, if that differs from the snapshot's.
    kafka_version: "text",
};
