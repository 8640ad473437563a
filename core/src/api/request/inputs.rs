//! Reads topics and plans, as text in any format or as plain data.
//!
//! An input that holds something else is rejected with an error that says what it holds.

use alloc::{borrow::Cow, string::String, vec::Vec};
use core::num::NonZeroU64;

use super::written_plan::written_plan;
use crate::{
    analysis::KafkaVersion,
    cluster::BrokerId,
    error::{Error, ErrorCode},
    execute::{RuleLog, SavedPlan},
    findings::Finding,
    formats::{
        Content, GenerateOutput, Half, Hints, ORIGIN_KEYS, Readers, SAVED_PLAN, origin_from, own_json,
        parse_broker_list, parse_topics_to_move, part_of_result, placement_details_from, plan_from,
        read_input, reject_empty, topic_name, topics_to_move_from,
    },
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_TEXT_BYTES, MAX_TOPICS},
    sorted_map::SortedMap,
    state::{ClusterFacts, ClusterState, Part, PlacementDetails, Plan, PlanGoal, PlanOrigin, Row},
    value::{Field, Object, Top, Value},
};

/// A current or planned assignment.
#[derive(Clone, Debug)]
pub enum StateOrPlan {
    /// The current topics.
    State(ClusterState),
    /// A plan, which may cover only some partitions.
    Plan(Plan),
}

impl StateOrPlan {
    pub(crate) fn rows(&self) -> Vec<Row<'_>> {
        match self {
            Self::State(state) => state.rows(),
            Self::Plan(plan) => plan.rows(),
        }
    }
}

/// Reads `half`, which selects a plan in the output of `--generate`.
pub(crate) fn half_from(object: &Object<'_>) -> Result<Option<Half>, Error> {
    object.optional_choice("half", &[("current", Half::Current), ("proposed", Half::Proposed)])
}

/// Like [`half_from`], but selects the proposed plan by default if the current half is already in effect.
pub(crate) fn half_beside<'r>(
    object: &Object<'_>,
    name: &'static str,
    current: &dyn Fn() -> Vec<Row<'r>>,
) -> Result<Option<Half>, Error> {
    let half = half_from(object)?;
    let has_two =
        |it: &Field<'_>| matches!(it.value(), Value::Text(text) if text.contains("Proposed partition"));
    let Some(field) = object.get(name)?.filter(|it| half.is_none() && has_two(it)) else { return Ok(half) };
    Ok(match read_input(&field, Hints::default())?.other {
        Some(Content::Plans(GenerateOutput { current: Some(before), proposed: Some(_) })) => {
            is_in_effect(&before.rows(), &current()).then_some(Half::Proposed)
        }
        _ => None,
    })
}

pub(crate) fn replicas_by_partition<'r>(rows: &[Row<'r>]) -> SortedMap<(&'r str, i32), &'r [BrokerId]> {
    rows.iter().map(|row| ((row.topic, row.partition), row.replicas)).collect()
}

/// Returns whether each partition of a plan already has its replicas.
pub(crate) fn is_in_effect(plan: &[Row<'_>], current: &[Row<'_>]) -> bool {
    let current = replicas_by_partition(current);
    plan.iter().all(|row| current.get(&(row.topic, row.partition)) == Some(&row.replicas))
}

fn has_items(list: Option<&Value>) -> bool {
    matches!(list, Some(Value::List(items)) if !items.is_empty())
}

/// Returns the plan of a planner's result, or else the value itself.
fn plan_in(result: &Value) -> &Value {
    ["plan", "proposed"].iter().find_map(|name| result.at(name).filter(|it| !it.is_null())).unwrap_or(result)
}

/// Returns the text of the origin of a plan, or of a result's plan.
pub(crate) fn origin_in(result: &Value) -> Option<&str> {
    ORIGIN_KEYS.iter().find_map(|key| plan_in(result).text_at(key))
}

/// Returns the first error of a placement, of a planner's result, or of the plan of one.
pub(crate) fn error_in(result: &Value) -> Option<&str> {
    let items = |name| if let Some(Value::List(items)) = result.at(name) { items.as_slice() } else { &[] };
    origin_in(result).and_then(PlanOrigin::split_error).map(|(error, _)| error).or_else(|| {
        let mut findings = items("findings").iter().chain(items("warnings"));
        let failed = || items("topics").iter().find_map(|topic| topic.at("error").filter(|it| !it.is_null()));
        let error = findings.find(|it| it.text_at("severity") == Some("error")).or_else(failed);
        // A stored result of 0.7 has no origin, and the bindings leave out its findings.
        let is_counted =
            result.at("counts").and_then(|counts| counts.at("error")).is_some_and(|it| !it.is_int(0));
        error.and_then(|it| it.text_at("message")).or(is_counted.then_some("see its findings"))
    })
}

/// Rejects a planner's result that has no plan because of an error. It must not pass for "nothing to do".
pub(crate) fn check_not_withheld(result: &Field<'_>) -> Result<(), Error> {
    let value = result.value();
    let is_empty = matches!(plan_in(value).at("partitions"), Some(Value::List(rows)) if rows.is_empty());
    let unreachable = || has_items(value.at("unreachable")).then_some("its goal cannot be reached");
    if is_empty && let Some(error) = error_in(value).or_else(unreachable) {
        let what = format_args!("this result has no plan: {error}");
        return Err(result.error(ErrorCode::InvalidRequest, what));
    }
    Ok(())
}

/// Reads the current topics, or a plan that stands for them, with the other facts of the input.
pub(crate) fn current_from(field: &Field<'_>) -> Result<(ClusterState, ClusterFacts<'static>), Error> {
    let mut facts = read_input(field, Hints::of(Part::Topics))?.take_facts();
    Ok((take_topics(&mut facts), facts))
}

/// Takes the topics, without that of a running probe.
fn take_topics(facts: &mut ClusterFacts<'_>) -> ClusterState {
    facts.remove_unlisted_topics();
    let mut state = facts.topics.take().map(Cow::into_owned).unwrap_or_default();
    state.remove_probe_topic();
    state
}

/// Reads a plan, or topics that stand for one.
pub(crate) fn plan_from_input(
    field: &Field<'_>,
    half: Option<Half>,
    notes: &mut Vec<Finding>,
) -> Result<Plan, Error> {
    read_plan(field, half, notes, Readers::ALL)
}

fn read_plan(
    field: &Field<'_>,
    half: Option<Half>,
    notes: &mut Vec<Finding>,
    readers: &Readers,
) -> Result<Plan, Error> {
    let (read, facts) = assignment_from(field, half, readers)?;
    notes.extend(facts.notes.collect(&[Part::Topics]));
    Ok(match read {
        StateOrPlan::Plan(plan) => plan,
        StateOrPlan::State(state) => state.to_plan(),
    })
}

/// Reads topics or a plan, with the other facts of the input. The notes about either are those of the topics.
pub(crate) fn assignment_from(
    field: &Field<'_>,
    half: Option<Half>,
    readers: &Readers,
) -> Result<(StateOrPlan, ClusterFacts<'static>), Error> {
    let mut hints = Hints { half, ..Hints::default() };
    if !matches!(field.value(), Value::Text(_)) {
        reject_empty(field, "topics or a plan")?;
        check_not_withheld(field)?;
        let parts: &[&str] = match half {
            Some(Half::Current) => &["topics", "current", "plan"],
            _ => &["proposed", "plan", "topics"],
        };
        let part = part_of_result(field, "an assignment", parts).unwrap_or(*field);
        if part.value().at("partitions").is_some_and(|rows| !rows.is_null()) {
            let mut facts = ClusterFacts::default();
            let plan = match written_plan(part.value()) {
                // A planner had nothing to do. Any other empty plan is a mistake.
                _ if field.value().at("rollback").is_some() && !has_items(part.value().at("partitions")) => {
                    Plan { origin: origin_from(&part)?.or(Some(PlanOrigin::empty())), ..Plan::default() }
                }
                Some(plan) => plan,
                None => plan_from(&part, facts.notes.of(Part::Topics))?,
            };
            return Ok((StateOrPlan::Plan(plan), facts));
        }
        hints.part = Some(Part::Topics);
    }
    let (path, mut input) = (field.path(), readers.input(field, hints)?);
    let plan = input.take_plan(&path)?;
    let mut facts = input.take_facts();
    Ok((plan.map_or_else(|| StateOrPlan::State(take_topics(&mut facts)), StateOrPlan::Plan), facts))
}

/// Reads a plan. Unlike [`plan_from_input`], this accepts the empty plan of a planner that has nothing to do.
pub(crate) fn plan_or_nothing(
    field: &Field<'_>,
    half: Option<Half>,
    notes: &mut Vec<Finding>,
    readers: &Readers,
) -> Result<Plan, Error> {
    check_not_withheld(field)?;
    let plan = field.value().at("plan").unwrap_or(field.value());
    if half.is_none() && matches!(plan.at("partitions"), Some(Value::List(rows)) if rows.is_empty()) {
        return Ok(Plan { origin: origin_from(&Top::new("plan", plan).field())?, ..Plan::default() });
    }
    read_plan(field, half, notes, readers)
}

/// Reads the details of a placement or saved plan, and returns whether it is one that has nothing to create.
pub(crate) fn details_of_input(field: &Field<'_>) -> Result<(PlacementDetails, bool), Error> {
    let read = |field: &Field<'_>| {
        let details = match field.value().at(SAVED_PLAN) {
            Some(_) => SavedPlan::read_saved(field, false)?.details(),
            None if field.value().at("rollback").is_some() => goal_of_result(field)?.into(),
            None => placement_details_from(field)?,
        };
        let rows = field.value().at("partitions").or(field.value().at("topics"));
        let has_no_replicas = |row: &Value| match row.at("replicas") {
            Some(Value::List(ids)) => ids.is_empty(),
            _ => row.at("error").is_some_and(|error| !error.is_null()),
        };
        let is_empty = details.is_creation
            && matches!(rows, Some(Value::List(rows)) if rows.iter().all(has_no_replicas));
        Ok((details, is_empty))
    };
    match field.value() {
        Value::Text(text) if text.contains("\"seed\"") || text.contains(SAVED_PLAN) => {
            let path = field.path();
            read(&Top::of_text(&path, &own_json(&path, text).unwrap_or(Value::Null)).field())
        }
        _ => read(field),
    }
}

/// Reads the goal of a planner's result, for stored results whose plan has no origin. Any other input has none.
pub(crate) fn goal_of_result(field: &Field<'_>) -> Result<PlanGoal, Error> {
    if field.value().at("rollback").is_none() {
        return Ok(PlanGoal::NONE);
    }
    field.open_object("a result")?.get("goal")?.as_ref().map_or(Ok(PlanGoal::NONE), PlanGoal::read)
}

/// Reads the rollback of a planner's result, likewise. For any other input, it is empty.
pub(crate) fn rollback_of_result(field: &Field<'_>) -> Result<Plan, Error> {
    if !has_items(field.value().at("rollback").and_then(|rollback| rollback.at("partitions"))) {
        return Ok(Plan::default());
    }
    let rollback = field.open_object("a result")?.required("rollback", "a plan")?;
    plan_from_input(&rollback, None, &mut Vec::new())
}

/// Reads topic names: a list, or a topics-to-move file.
pub(crate) fn topics_from_input(field: &Field<'_>, notes: &mut Vec<Finding>) -> Result<Vec<String>, Error> {
    if let Value::Text(text) = field.value() {
        return parse_topics_to_move(&field.path(), text, notes);
    }
    if let Value::Map(_) = field.value() {
        return topics_to_move_from(field, notes);
    }
    let mut names = Vec::new();
    for topic in field.list("topics", MAX_TOPICS)? {
        names.push(topic_name(&topic)?.into());
    }
    Ok(names)
}

/// Reads broker ids whose order does not matter: a list, a set, or text as `--broker-list` takes it.
pub(crate) fn ids_from_input(field: &Field<'_>) -> Result<Vec<BrokerId>, Error> {
    if let Value::Text(text) = field.value() {
        return parse_broker_list(&field.path(), text);
    }
    field.ids_in_any_order("broker ids", MAX_BROKERS)
}

/// Reads a Kafka release, such as `"4.2"`.
pub(crate) fn version_from_text(field: &Field<'_>) -> Result<KafkaVersion, Error> {
    let version = KafkaVersion::parse(field.text("a Kafka release", MAX_NAME_BYTES)?);
    version.ok_or_else(|| field.expected(format_args!("a Kafka release, such as 4.2 or 4.3.1")))
}

/// Reads a size or rate of at least 1. `what` is its unit.
pub(crate) fn positive(field: &Field<'_>, what: &str) -> Result<NonZeroU64, Error> {
    let number = u64::try_from(field.size()?).ok().and_then(NonZeroU64::new);
    number.ok_or_else(|| field.expected(format_args!("{what}, at least 1")))
}

/// Reads a point in time.
pub(crate) fn time_from(field: &Field<'_>, unit: &str) -> Result<u64, Error> {
    field.wide_integer()?.try_into().map_err(|_| field.expected(format_args!("{unit}, at least 0")))
}

/// Reads `{records: [{offset, key, value}], end}`.
pub(crate) fn log_from(field: &Field<'_>) -> Result<RuleLog, Error> {
    let object = field.object("the rule topic", &["records", "end"])?;
    let mut log = RuleLog::new(time_from(&object.required("end", "the end offset")?, "an offset")?);
    for record in object.required("records", "a list of records")?.list("records", MAX_TOPICS)? {
        let record = record.object("a record", &["offset", "key", "value"])?;
        log.add(
            time_from(&record.required("offset", "the record's offset")?, "an offset")?,
            record.optional_text("key", "the record's key", MAX_TEXT_BYTES)?.unwrap_or_default(),
            record.optional_text("value", "the record's value", MAX_TEXT_BYTES)?,
        );
    }
    Ok(log)
}
