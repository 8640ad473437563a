//! A placement or a plan that a caller holds as plain data, as what Kafka's tools and clients take.
//!
//! In a runtime without objects of ours (JavaScript's answers are plain), the answer itself comes back, or any list of
//! topics with replicas, such as one that was kept as JSON.

use alloc::{format, string::String, vec::Vec};

use crate::{
    api::request::inputs::{check_not_withheld, error_in},
    error::{Error, ErrorCode},
    formats::{
        self, SAVED_PLAN, check_rows, details_from, origin_from, placed_client_call, placed_rows, plan_from,
        rows_of_topic, topic_name,
    },
    limits::{MAX_NAME_BYTES, MAX_TOPICS},
    planning::{
        export::{refuse_error, refuse_loss},
        place::result::whole_assignment,
    },
    state::{PLAN_ORIGIN, Plan, PlanOrigin},
    value::{ToJson as _, Top, Value},
};

/// Formats the topics of a placement, `{"topics": [{"name", "startPartition", "replicas"}]}`, or the partitions of a
/// plan, `{"partitions": [{"topic", "partition", "replicas"}]}`, as a plan for `kafka-reassign-partitions`: see
/// [`formats::reassignment_json`]. The replicas of a topic may be a flat list, as from `placeFlat`, if
/// `replicationFactor` is set. A planner's plan keeps its origin.
///
/// # Errors
/// Returns `INVALID_REQUEST`, with the field path; `EXPORT_REFUSED`, unless the options have `allowErrors`.
pub fn reassignment_json(placement: &Value, options: &Value) -> Result<String, Error> {
    let plan = exported(placement, options, &|_| false)?;
    let text = formats::reassignment_json(plan.rows());
    Ok(match (text.strip_suffix('}'), &plan.origin) {
        (Some(fields), Some(origin)) => format!("{fields},\"{PLAN_ORIGIN}\":{}}}", origin.0.to_json()),
        _ => text,
    })
}

/// Formats a placement or plan as plans appear in results, omitting unknown log directories.
///
/// # Errors
/// Returns `INVALID_REQUEST`, with the field path; `EXPORT_REFUSED`, unless the options have `allowErrors`.
pub fn plan_json(placement: &Value, options: &Value) -> Result<String, Error> {
    Ok(exported(placement, options, &|_| false)?.to_json())
}

/// Formats one topic of a placement or plan as the `--replica-assignment` argument of `kafka-topics`. The name is
/// optional if there is only one topic.
///
/// # Errors
/// Returns `INVALID_REQUEST`, with the field path; `EXPORT_REFUSED`, unless the options have `allowErrors`.
pub fn replica_assignment(placement: &Value, topic: &Value, options: &Value) -> Result<String, Error> {
    let top = Top::new("topic", topic);
    let topic = match topic {
        Value::Null => None,
        _ => Some(top.field().text("the topic's name", MAX_NAME_BYTES)?),
    };
    let plan = exported(placement, options, &|other| topic.is_some_and(|name| name != other))?;
    let (rows, details) =
        (rows_of_topic(&plan.rows(), topic)?, details_from(&Top::new("placement", placement).field())?);
    whole_assignment(&rows, &details.of(rows.first().map_or("", |row| row.topic)).existing_replicas)
}

/// Returns the argument of a client's call: see [`formats::client_call`].
///
/// # Errors
/// Returns `INVALID_REQUEST`, with the field path; `EXPORT_REFUSED`, unless the options have `allowErrors`.
pub fn client_call(
    placement: &Value,
    client: &Value,
    call: &Value,
    options: &Value,
) -> Result<String, Error> {
    let (client, call) = (Top::new("client", client), Top::new("call", call));
    let client = client.field().text("the client's name", MAX_NAME_BYTES)?;
    let call = call.field().text("the call's name", MAX_NAME_BYTES)?;
    let plan = exported(placement, options, &|_| true)?;
    let details = details_from(&Top::new("placement", placement).field())?;
    placed_client_call(client, call, &plan.rows(), &details, placement.at("existing").is_some())
}

/// Reads what is to be exported, in a format that keeps the configs of some topics.
fn exported(result: &Value, options: &Value, keeps_configs: &dyn Fn(&str) -> bool) -> Result<Plan, Error> {
    let mut plan = planned(result)?;
    let top = Top::new("options", options);
    if options.is_null() || !top.field().object("options", &["allowErrors"])?.flag_or("allowErrors", false)? {
        check_export(result, keeps_configs)?;
    }
    plan.origin = plan.origin.and_then(PlanOrigin::without_error);
    Ok(plan)
}

/// Rejects the export of plain data that has an error, or configs that the format does not keep.
pub(crate) fn check_export(result: &Value, keeps_configs: &dyn Fn(&str) -> bool) -> Result<(), Error> {
    refuse_error(error_in(result))?;
    refuse_loss(&details_from(&Top::new("placement", result).field())?, keeps_configs)
}

/// Like [`check_export`], for an input that may be the JSON of a result or of a plan that podstripe has made.
pub(crate) fn check_export_of_text(text: &str, keeps_configs: &dyn Fn(&str) -> bool) -> Result<(), Error> {
    match own_result(text).map(|result| check_export(&result, keeps_configs)) {
        Some(Err(error)) if error.code() == ErrorCode::ExportRefused => Err(error),
        // The reader reports any other fault, with the right field.
        _ => Ok(()),
    }
}

/// Parses a text if it is the JSON of a result or of a plan that podstripe has made.
pub(crate) fn own_result(text: &str) -> Option<Value> {
    let is_own = ["\"seed\"", SAVED_PLAN, PLAN_ORIGIN].iter().any(|mark| text.contains(mark));
    is_own.then(|| Value::from_json("text", text.trim_start_matches('\u{feff}')).ok()).flatten()
}

/// Reads a placement, a plan, or a planner's result. The rows of one topic are adjacent, in the order of the source.
pub(crate) fn planned(value: &Value) -> Result<Plan, Error> {
    let top = Top::new("placement", value);
    let what = "a placement {topics} or a plan {partitions}";
    let result = top.field().open_object(what)?;
    check_not_withheld(&top.field())?;
    let root = result.get("plan")?.or(result.get("proposed")?).unwrap_or(top.field());
    let object = root.open_object(what)?;
    if let Some(rows) = object.get("partitions")? {
        if matches!(rows.value(), Value::List(rows) if rows.is_empty()) {
            // A plan of ours that has nothing to do. Kafka's tool would refuse it, and so do the readers of its files.
            return Ok(Plan { origin: origin_from(&root)?, ..Plan::default() });
        }
        let plan = plan_from(&root, &mut Vec::new())?;
        check_rows("placement", &plan)?;
        return Ok(plan);
    }
    let mut plan = Plan::default();
    for topic in object.required("topics", "a list of topics")?.list("topics", MAX_TOPICS)? {
        let object = topic.open_object("a topic {name, startPartition, replicas}")?;
        if object.has("error")? {
            continue;
        }
        let name = topic_name(&object.required("name", "the topic's name")?)?;
        placed_rows(&object, &mut |partition, replicas| plan.add(name, partition, replicas))?;
    }
    check_rows("placement", &plan)?;
    Ok(plan)
}
