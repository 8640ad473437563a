//! Reads what a placement or a saved plan says about its topics, apart from their replicas.

use alloc::vec::Vec;

use super::{
    fields::{some_broker_ids, topic_name},
    new_configs::new_configs_from,
    plan::{SAVED_PLAN, TOPIC_CONFIGS},
};
use crate::{
    error::{Error, ErrorCode},
    limits::{MAX_NAME_BYTES, MAX_TOPICS},
    state::{Details, PlacementDetails, Unplaced},
    value::{Field, Value},
};

/// Returns whether plain data is a result of `place`.
pub(crate) fn is_placement(value: &Value) -> bool {
    value.at("seed").is_some() && matches!(value.at("topics"), Some(Value::List(_)))
}

/// Like [`details_from`], with all that the check of a placement needs. `podstripe/place` does not link this.
pub(crate) fn placement_details_from(field: &Field<'_>) -> Result<PlacementDetails, Error> {
    let mut details = details_from(field)?;
    let Some(Value::List(topics)) = field.value().at("topics").filter(|_| details.is_creation) else {
        return Ok(details);
    };
    let object = field.open_object("a placement")?;
    details.cluster_id =
        object.optional_text("clusterId", "the cluster's id", MAX_NAME_BYTES)?.map(Into::into);
    let is_manual = |topic: &Value| topic.at("manual") == Some(&Value::Bool(true));
    details.is_desired_state = object.has("existing")? && !topics.iter().any(is_manual);
    details.allows_protected_growth = object.flag_or("allowProtectedGrowth", false)?;
    details.max_disk_percent = object.optional_number("maxDiskPercent", 100, ErrorCode::InvalidRequest)?;
    for topic in topics {
        let is_new = topic.at("startPartition").is_none_or(|start| start.is_int(0));
        let error = topic
            .at("error")
            .filter(|error| !error.is_null())
            .map(|error| error.text_at("message").unwrap_or("it has an error"));
        if error.is_some()
            || is_new && matches!(topic.at("replicas"), Some(Value::List(rows)) if rows.is_empty())
        {
            details.unplaced.push(Unplaced::new(topic.text_at("name").unwrap_or_default(), error));
        }
    }
    Ok(details)
}

/// Reads the details of plain data. Any other plan has none.
pub(crate) fn details_from(field: &Field<'_>) -> Result<PlacementDetails, Error> {
    let (value, mut all) = (field.value(), Vec::new());
    if let Some(Value::List(rows)) = value.at("partitions") {
        let is_new = |row: &Value| matches!(row.at("from"), Some(Value::List(ids)) if ids.is_empty());
        let is_creation = rows.iter().all(is_new) && (!rows.is_empty() || value.at(SAVED_PLAN).is_some());
        if let Some(topics) = field.open_object("a plan")?.get(TOPIC_CONFIGS)? {
            for (name, configs) in topics.entries("configs by topic", MAX_TOPICS)? {
                all.push((
                    name.into(),
                    Details { configs: new_configs_from(&configs)?, ..Details::default() },
                ));
            }
        }
        return Ok(PlacementDetails::new(all, is_creation));
    }
    let is_creation = is_placement(value);
    let Some(Value::List(topics)) = value.at("topics") else {
        return Ok(PlacementDetails::new(all, is_creation));
    };
    if topics.iter().all(|topic| topic.at("replicas").is_none()) {
        return Ok(PlacementDetails::new(all, is_creation));
    }
    for topic in field.open_object("a placement")?.required("topics", "topics")?.list("topics", MAX_TOPICS)? {
        let (topic, mut details) = (topic.open_object("a topic")?, Details::default());
        if let Some(configs) = topic.get("configs")? {
            details.configs = new_configs_from(&configs)?;
        }
        details.partition_bytes = topic.optional_wide("partitionBytes")?.map(i64::unsigned_abs);
        if let Some(rows) = topic.get("existingReplicas")? {
            for row in rows.list("partitions", usize::MAX)? {
                details.existing_replicas.push(some_broker_ids(&row)?);
            }
        }
        all.push((topic_name(&topic.required("name", "the topic's name")?)?.into(), details));
    }
    Ok(PlacementDetails::new(all, is_creation))
}
