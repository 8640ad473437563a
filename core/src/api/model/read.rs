//! Reads the inputs and arguments of a call, and merges each with its rank.

use alloc::{format, string::ToString as _, vec::Vec};

use crate::{
    analysis::KafkaVersion,
    api::request::{
        inputs::{ids_from_input, is_in_effect, log_from, replicas_by_partition, version_from_text},
        place::rules_from,
    },
    error::{Error, ErrorCode, count_of},
    formats::{Format, Hints, Input, Readers, is_cluster, refused},
    placement::IsolationRules,
    planning::place::checks::checked_rules,
    state::{
        ClusterFacts, ClusterState, Leader, Marks, Origin, Overrides, Part, PartitionState, Quorum, Rank,
        Subject,
    },
    value::{Field, Object, Top, Value, opens_json, shown},
};

/// The maximum number of inputs.
pub(super) const MAX_INPUTS: usize = 1000;

pub(crate) const BROKERS: &[Subject] = &[Subject::Part(Part::Brokers), Subject::Settings];

/// The arguments that describe a cluster, the weakest first, with what each stands for.
const ARGUMENTS: [(&str, &[Subject]); 6] = [
    ("current", &[Subject::Part(Part::Topics), Subject::Settings]),
    ("brokers", BROKERS),
    ("logDirs", &[Subject::Part(Part::LogDirs)]),
    ("groups", &[Subject::Part(Part::Groups)]),
    ("voters", &[Subject::Quorum]),
    ("kafkaVersion", &[Subject::Version]),
];
const OVERRIDES: [&str; 4] = ["canary", "rules", "rackAware", "minInsyncReplicas"];

/// Reads an input of any kind, including the records of the rule topic.
pub(crate) fn read_any(field: &Field<'_>, readers: &Readers) -> Result<Input, Error> {
    match field.value() {
        Value::Text(text) => read_any_text(&field.path(), text, readers),
        value if value.at("records").and(value.at("end")).is_some() => read_log(field),
        _ => readers.input(field, Hints::default()),
    }
}

/// Like [`read_any`], for a text that `source` names.
pub(crate) fn read_any_text(source: &str, text: &str, readers: &Readers) -> Result<Input, Error> {
    let json = text.trim_start_matches('\u{feff}');
    // No other format begins with one of these fields.
    if opens_json(json) && matches!(json.split('"').nth(1), Some("records" | "end")) {
        return read_log(&Top::of_text(source, &Value::from_json(source, json)?).field());
    }
    (readers.text)(source, text, Hints::default())
}

fn read_log(field: &Field<'_>) -> Result<Input, Error> {
    let mut facts = ClusterFacts::default();
    facts.pending.rule_topic = Some(log_from(field)?.published());
    Ok(Input::whole(Format::Snapshot, "the records of the rule topic", facts))
}

/// Merges the input with this index. `field` names it in errors.
pub(crate) fn add_input<'a>(
    facts: &mut ClusterFacts<'a>,
    input: ClusterFacts<'a>,
    field: &str,
    index: usize,
) -> Result<(), Error> {
    if let Some(version) =
        input.pending.overrides.kafka_version.as_deref().filter(|it| KafkaVersion::parse(it).is_none())
    {
        let given = shown(version);
        let what = format_args!("kafka-version: expected a release such as 3.9, got {given}");
        return Err(refused(field, ErrorCode::InvalidConfig, what, &given));
    }
    facts.merge(input, Rank::Input { field, name: &format!("input {}", index + 1) })
}

/// Returns whether a request says anything about its cluster.
pub(super) fn has_arguments(object: &Object<'_>) -> Result<bool, Error> {
    for name in ARGUMENTS.iter().map(|(name, _)| *name).chain(OVERRIDES) {
        if object.has(name)? {
            return Ok(true);
        }
    }
    Ok(object.get("plan")?.is_some_and(|plan| is_cluster(plan.value())))
}

/// Merges the arguments of a call.
pub(super) fn add_arguments(
    facts: &mut ClusterFacts<'_>,
    object: &Object<'_>,
    readers: &Readers,
) -> Result<(), Error> {
    // A bad number is reported before a large input is parsed.
    min_isr_in(object)?;
    add_parts(facts, object, &ARGUMENTS, readers)?;
    // A cluster that stands for a plan brings its rule, if there is no other.
    if let Some(plan) =
        object.get("plan")?.filter(|it| !facts.snapshot.settings.has_rules() && is_cluster(it.value()))
    {
        let read = readers.input(&plan, Hints::default())?.take_facts();
        if read.snapshot.settings.has_rules() {
            facts.merge(read, Rank::Argument(&[]))?;
        }
    }
    add_overrides(facts, object, readers)
}

/// Merges these arguments. A value that is given for several of them is read once.
pub(crate) fn add_parts(
    facts: &mut ClusterFacts<'_>,
    object: &Object<'_>,
    arguments: &[(&'static str, &[Subject])],
    readers: &Readers,
) -> Result<(), Error> {
    let mut given: Vec<(Field<'_>, Vec<Subject>)> = Vec::new();
    for (name, subjects) in arguments {
        let Some(field) = object.get(name)? else { continue };
        let is_whole = || is_cluster(field.value()) || field.value().at("brokers").is_some();
        match given.iter_mut().find(|(other, _)| other.value() == field.value() && is_whole()) {
            Some((_, known)) => known.extend_from_slice(subjects),
            None => given.push((field, subjects.to_vec())),
        }
    }
    for (field, subjects) in given {
        let mut read =
            read_argument(&field, subjects.first().copied(), object.flag_or("allowEmpty", false)?, readers)?;
        if subjects.contains(&Subject::Part(Part::Brokers)) && !read.has(Part::Brokers) {
            // The reader of brokers names what the value holds instead.
            readers.input(&object.required("brokers", "the brokers")?, Hints::of(Part::Brokers))?;
        }
        if subjects.contains(&Subject::Part(Part::Topics)) && !matches!(field.value(), Value::List(_)) {
            keep_other_partitions(facts, &mut read, &field)?;
        }
        facts.merge(read, Rank::Argument(&subjects))?;
    }
    Ok(())
}

/// Keeps a plan that stands for the topics from replacing a listing that has more partitions.
fn keep_other_partitions(
    facts: &ClusterFacts<'_>,
    read: &mut ClusterFacts<'_>,
    field: &Field<'_>,
) -> Result<(), Error> {
    let is_plan = |state: &&ClusterState| {
        let is_bare = |now: &PartitionState| now.leader == Leader::Unknown && now.isr.is_none();
        state.topics.iter().all(|it| it.partition_count.is_none() && it.partitions.iter().all(is_bare))
    };
    let plan = read.topics.as_deref().filter(|it| !it.topics.is_empty() && !read.scope.is_snapshot());
    let Some((known, plan)) = facts.topics.as_deref().zip(plan.filter(is_plan)) else { return Ok(()) };
    let (all, planned) = (known.rows(), plan.rows());
    let replicas = replicas_by_partition(&planned);
    let omitted = all.iter().filter(|row| replicas.get(&(row.topic, row.partition)).is_none()).count();
    if omitted > 0 && !is_in_effect(&planned, &all) {
        let what = format_args!(
            "this is a plan, and would hide {} of the cluster; to preview it, pass it as the plan of validate or \
             impact, or to a cluster's method after",
            count_of("other partition", omitted)
        );
        return Err(refused(&field.path(), ErrorCode::InvalidRequest, what, &"a plan"));
    }
    if omitted > 0 && !is_plan(&known) {
        read.topics = None;
    }
    Ok(())
}

fn read_argument(
    field: &Field<'_>,
    subject: Option<Subject>,
    allow_empty: bool,
    readers: &Readers,
) -> Result<ClusterFacts<'static>, Error> {
    let (value, mut facts) = (field.value(), ClusterFacts::default());
    match (subject, value) {
        (Some(Subject::Part(Part::Topics)), Value::Text(text)) if allow_empty && text.trim().is_empty() => {
            facts.topics.get_or_insert_default();
        }
        (Some(Subject::Part(part)), _) => {
            facts = readers.input(field, Hints::of(part))?.take_facts();
            // A program that passes objects as the topics says that they are all.
            if part == Part::Topics && !matches!(value, Value::Text(_)) && !is_cluster(value) {
                facts.scope.topics = Origin::Data;
            }
        }
        _ if is_cluster(value) => facts = readers.input(field, Hints::default())?.take_facts(),
        (Some(Subject::Quorum), Value::Map(_)) => facts = quorum_in(field, readers)?,
        (Some(Subject::Quorum), Value::Text(text)) if text.trim_start().starts_with('{') => {
            facts = quorum_in(field, readers)?;
        }
        (Some(Subject::Quorum), Value::Text(text))
            if text.trim().contains(['\n', ':', '.', '/'])
                || text.ends_with('\n') && text.contains(char::is_alphabetic) =>
        {
            facts = (readers.quorum)(&field.path(), text)?;
        }
        (Some(Subject::Quorum), _) => facts.snapshot.quorum = Some(Quorum::new(ids_from_input(field)?)),
        _ => facts.pending.overrides.kafka_version = Some(version_from_text(field)?.to_string()),
    }
    Ok(facts)
}

/// Reads a client's description of the quorum.
fn quorum_in(field: &Field<'_>, readers: &Readers) -> Result<ClusterFacts<'static>, Error> {
    let read =
        readers.input(field, Hints::default()).ok().filter(|input| input.facts.snapshot.quorum.is_some());
    Ok(read
        .ok_or_else(|| field.expected(format_args!("a list of broker ids, or a description of the quorum")))?
        .take_facts())
}

/// Merges the argument `racks` or `pods`. A rule in `server.properties` comes with its pods.
pub(crate) fn add_labels(
    facts: &mut ClusterFacts<'_>,
    name: &str,
    text: &str,
    readers: &Readers,
) -> Result<(), Error> {
    let (labels, mut read) = (readers.labels)(name, text)?;
    let has_rule = name == "pods" && !read.scope.is_snapshot();
    if name == "pods" {
        read.pending.pods.push(labels);
    } else {
        read.pending.racks = Some(labels);
    }
    // A map may name only some of the brokers.
    read.snapshot.brokers.take_if(|_| !facts.has(Part::Brokers));
    facts.merge(read, Rank::Argument(if has_rule { &[Subject::Settings] } else { &[] }))
}

/// Merges `canary`, `rules`, `rackAware`, `minInsyncReplicas`, `retiring` and `demoted`. A cluster may stand for the rules.
pub(crate) fn add_overrides(
    facts: &mut ClusterFacts<'_>,
    object: &Object<'_>,
    readers: &Readers,
) -> Result<(), Error> {
    let (canary, rules, mut read) = (object.get("canary")?, object.get("rules")?, ClusterFacts::default());
    read.pending.overrides = match canary.into_iter().chain(rules).find(|field| is_cluster(field.value())) {
        Some(field) if canary.is_some() && rules.is_some() => {
            let what = format_args!("a cluster supplies all rules; give only one of canary and rules");
            return Err(field.error(ErrorCode::InvalidRequest, what));
        }
        Some(field) => {
            Overrides { rules: rules_in(&field, readers)?, states_exemptions: true, ..settings_in(object)? }
        }
        None => overrides_in(object)?,
    };
    let ids = |name| object.get(name)?.as_ref().map_or(Ok(Vec::new()), ids_from_input);
    read.snapshot.settings.add_marks(&Marks::new(&ids("retiring")?, &ids("demoted")?));
    facts.merge(read, Rank::Argument(&[]))
}

/// Reads the overrides where no cluster may stand for the rules.
pub(crate) fn overrides_in(object: &Object<'_>) -> Result<Overrides, Error> {
    let (canary, rules) = rules_from(object)?;
    Ok(Overrides {
        rules: gives_rules(object)?.then(|| checked_rules(canary.as_ref(), &rules)).transpose()?,
        states_exemptions: states_exemptions(object)?,
        ..settings_in(object)?
    })
}

/// Returns whether `canary` or one of the `rules` has the field `exempt`, even if that is empty.
pub(crate) fn states_exemptions(object: &Object<'_>) -> Result<bool, Error> {
    let states = |rule: &Value| rule.at("exempt").is_some_and(|it| !it.is_null());
    let in_list = |rules: Field<'_>| matches!(rules.value(), Value::List(all) if all.iter().any(states));
    Ok(object.get("canary")?.is_some_and(|it| states(it.value()))
        || object.get("rules")?.is_some_and(in_list))
}

/// Returns whether a request replaces the cluster's rules. An empty list does not: it is what a script passes that has no
/// rules of its own. Only an interval of 0 removes a rule.
fn gives_rules(object: &Object<'_>) -> Result<bool, Error> {
    let is_empty = |rules: &Value| matches!(rules, Value::List(all) if all.is_empty());
    Ok(object.has("canary")? || object.get("rules")?.is_some_and(|it| !is_empty(it.value())))
}

fn settings_in(object: &Object<'_>) -> Result<Overrides, Error> {
    let rack_aware = object.get("rackAware")?.map(|flag| flag.flag()).transpose()?;
    Ok(Overrides { rack_aware, min_isr: min_isr_in(object)?, ..Overrides::default() })
}

fn min_isr_in(object: &Object<'_>) -> Result<Option<u32>, Error> {
    object.optional_number("minInsyncReplicas", i32::MAX, ErrorCode::InvalidRequest)
}

/// Returns the rules of a cluster that is given as `canary` or `rules`, or `None` for other input.
pub(crate) fn rules_in(field: &Field<'_>, readers: &Readers) -> Result<Option<IsolationRules>, Error> {
    if !is_cluster(field.value()) {
        return Ok(None);
    }
    let settings = readers.input(field, Hints::default())?.facts.snapshot.settings;
    if settings.has_rules() {
        return Ok(Some(settings.rules));
    }
    let what = format_args!("this cluster has no rule; load it with one, or adopt a recommendation");
    Err(field.error(ErrorCode::InvalidRequest, what))
}

/// Rejects rules that a call gives for a cluster without brokers.
pub(super) fn check_rules(facts: &ClusterFacts<'_>, object: &Object<'_>) -> Result<(), Error> {
    let is_given = gives_rules(object)?;
    check_has_brokers(
        facts.has(Part::Brokers) || facts.implies_brokers(),
        facts.pending.overrides.rules.as_ref().filter(|_| is_given),
        object,
    )
}

pub(crate) fn check_has_brokers(
    has_brokers: bool,
    rules: Option<&IsolationRules>,
    object: &Object<'_>,
) -> Result<(), Error> {
    if has_brokers || rules.is_none_or(|rules| rules.as_slice().is_empty()) {
        return Ok(());
    }
    Err(object.missing("brokers", "the brokers with their pods, because rules are given"))
}
