//! The fields that these requests share.

use alloc::{string::String, vec::Vec};

use crate::{
    api::{
        model::{
            cluster::ClusterModel,
            read::{BROKERS, add_input, add_overrides, add_parts},
        },
        placement::export::own_result,
        request::{
            declared::{Declared, fields},
            inputs::{
                check_not_withheld, current_from, error_in, goal_of_result, origin_in, plan_from_input,
                rollback_of_result, time_from,
            },
        },
    },
    error::Error,
    execute::SavedPlan,
    formats::{Format, Half, Hints, Readers, SAVED_PLAN, read_text},
    limits::MAX_TEXT_BYTES,
    planning::ruled_cluster::RuledCluster,
    state::{ClusterFacts, PlanOrigin, Snapshot, Subject, missing},
    value::{Field, Object, Top, Value, checked_text},
};

/// Reads `cluster`, a snapshot as text, and the brokers and rules that the other fields make of it.
pub(super) fn cluster_from(object: &Object<'_>) -> Result<(Snapshot, Option<RuledCluster>), Error> {
    labelled(facts_from(object)?, object)
}

/// Reads `cluster` alone.
pub(super) fn facts_from(object: &Object<'_>) -> Result<ClusterFacts<'static>, Error> {
    let field = object.required("cluster", "a snapshot")?;
    let hints = Hints { format: Some(Format::Snapshot), ..Hints::default() };
    Ok(read_text("cluster", field.text("a snapshot", MAX_TEXT_BYTES)?, hints)?.take_facts())
}

/// Returns the snapshot, and the brokers and rules that the other fields make of it.
pub(super) fn labelled(
    observed: ClusterFacts<'_>,
    object: &Object<'_>,
) -> Result<(Snapshot, Option<RuledCluster>), Error> {
    let Snapshot { brokers, settings, kafka_version, .. } = &observed.snapshot;
    let labels = Snapshot {
        brokers: brokers.clone(),
        settings: settings.clone(),
        kafka_version: kafka_version.clone(),
        ..Snapshot::default()
    };
    let labels = ClusterFacts { scope: observed.scope, ..labels.into() };
    let model = ClusterModel::default().changed(|facts| {
        add_input(facts, labels, "cluster", 0)?;
        add_parts(
            facts,
            object,
            &[("brokers", BROKERS), ("kafkaVersion", &[Subject::Version])],
            Readers::ALL,
        )?;
        // `brokers` may be those of a cluster that was read before the run recorded its marks.
        if settings.published.is_some() {
            facts.snapshot.settings.published.clone_from(&settings.published);
        }
        add_overrides(facts, object, Readers::ALL)
    })?;
    let mut snapshot = observed.into_snapshot();
    if object.has("kafkaVersion")? {
        snapshot.kafka_version = model.known_version();
    }
    let topics = snapshot.topics.iter_mut().flat_map(|state| &mut state.topics);
    for now in topics.flat_map(|topic| &mut topic.partitions).filter(|now| !now.adding.is_empty()) {
        // The controller lists a reassignment before a broker's metadata shows its new replicas.
        now.replicas.extend(missing(&now.adding, &now.replicas));
    }
    Ok((snapshot, Some(model.cluster)))
}

/// Reads `now`, in seconds.
pub(super) fn now_from(object: &Object<'_>) -> Result<u64, Error> {
    time_from(&object.required("now", "the current time in seconds")?, "seconds")
}

/// Reads a saved plan, a result of `place` or of a planner, the output of `--generate`, or any other plan.
pub(super) fn saved_plan_from(field: &Field<'_>) -> Result<SavedPlan, Error> {
    check_not_withheld(field)?;
    let own = match field.value() {
        value if is_generated(value) => {
            let proposed = SavedPlan::new(plan_from_input(field, Some(Half::Proposed), &mut Vec::new())?)?;
            Some(proposed.starting_from(&current_from(field)?.0, None)?)
        }
        Value::Text(text) if text.contains(SAVED_PLAN) || text.contains("\"seed\"") => {
            let path = field.path();
            let value = Value::from_json(&path, checked_text(&path, text, MAX_TEXT_BYTES)?)?;
            SavedPlan::from_field(&Top::of_text(&path, &value).field())?
        }
        Value::Map(_) => SavedPlan::from_field(&field.open_object("a plan")?.get("plan")?.unwrap_or(*field))?,
        _ => None,
    };
    let plan = own.map_or_else(|| SavedPlan::new(plan_from_input(field, None, &mut Vec::new())?), Ok)?;
    if plan.has_starting_state() && !plan.is_empty() {
        return Ok(plan);
    }
    // The stored results of earlier releases have both beside the plan.
    plan.planned_from(&rollback_of_result(field)?).with_details(&goal_of_result(field)?.into())
}

/// Returns the error that a plan was made with, unless `apply` avoids it by pacing the moves.
pub(super) fn error_of_plan(plan: &Value) -> Option<String> {
    match plan {
        Value::Text(text) => error_of_plan(&own_result(text)?),
        _ if origin_in(plan).is_some_and(PlanOrigin::fails_only_at_once) => None,
        _ => error_in(plan).map(Into::into),
    }
}

/// Returns whether an input is a result of `generate`, or the output of `--generate`.
fn is_generated(value: &Value) -> bool {
    match value {
        Value::Text(text) => Format::of(text) == Some(Format::Generate),
        _ => ["current", "proposed"].iter().all(|name| value.at(name).is_some_and(|it| !it.is_null())),
    }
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

pub(super) const RULE_TOPIC: &[Declared] = fields! {
    /// Whether the cluster has no rule topic in use, and the driver can create the one in the step's `ruleTopic`.
    creates_rule_topic: "flag",
    /// Why the driver cannot create that topic. A deployment, or a plan that retires a broker, is then rejected.
    rule_topic_problem: "text",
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
