//! `snapshot`: what Kafka's clients say of a cluster, as one document that every report takes.

use alloc::{collections::BTreeMap, format, string::String, sync::Arc, vec::Vec};

use super::{
    declared_pods::read_declared_pods, described_brokers::add_described_brokers,
    log_readings::rates_from_readings,
};
use crate::{
    analysis::{KafkaVersion, sizes_after},
    api::{
        model::read::{add_input, add_parts},
        request::{
            declared::{Declared, Signature, fields},
            inputs::{check_not_withheld, log_from, plan_from_input},
        },
    },
    cluster::BrokerId,
    error::{Error, count_of, listed},
    formats::{
        Format, Hints, Readers, Record, add_configs, broker_configs_from, described_quorum_from, disks_from,
        facts_json, names_from, read_input, snapshot_json, throttles_from, topic_configs_from, topic_name,
        unknown_from,
    },
    limits::{MAX_NAME_BYTES, MAX_PARTITIONS},
    setter::setter,
    state::{
        ClusterFacts, ClusterState, Fact, Origin, Part, PlacementDetails, Plan, Published, Rank, Snapshot,
        Subject, TopicState, Unknown,
    },
    value::{Object, Value},
};

const FIELDS: &[Declared] = fields! {
    /// A snapshot to rewrite. The facts below take precedence over it.
    snapshot: "text",
    /// Whether to replace the names of topics, groups and log directories.
    redact: "flag",
    /// The cluster's id.
    cluster_id: "text",
    /// The brokers.
    brokers: "brokerObjects",
    /// The newest `metadata.version` that a broker supports, which identifies its release.
    metadata_version: "wide",
    /// The topics with their partitions.
    topics: "object",
    /// All topic names, including those that the user may not describe.
    topic_names: "names",
    /// The configs, by topic and name.
    configs: "configs",
    /// The partitions that are being reassigned.
    reassignments: "reassignments",
    /// The brokers' log directories.
    log_dirs: "object",
    /// Log directories without replicas, to detect cordoned brokers.
    empty_log_dirs: "object",
    /// The groups with the topics that they read.
    groups: "groupObjects",
    /// What could not be read.
    unknown: "unknownFacts",
    /// The release, for brokers without a `metadata.version`.
    kafka_version: "text",
    /// The metadata partition of a response to `DescribeQuorum`.
    quorum: "object",
    /// Capacities, in the form that a snapshot stores.
    disks: "object",
    /// Broker throttles, in the form that a snapshot stores.
    throttles: "object",
    /// A plan. The snapshot then shows the topics just after it starts.
    during_plan: "plan",
    /// A plan. The snapshot then shows the topics once it completes. Replica sizes and free space move too.
    after_plan: "plan",
    /// The rule topic, if it exists. Its pods and rules become those of the snapshot.
    rule_log: "ruleLog",
    /// Why the rule topic cannot be read, in place of `ruleLog`.
    rule_problem: "text",
    /// The `Pod` field and the configs of KIP-1095, for each broker.
    pod_sources: "podSources",
    /// The brokers' configs, by id and name. They show racks, and directories that `server.properties` cordons.
    broker_configs: "configs",
    /// Like `podSources`, with all configs that podstripe uses. It also stands for `throttles` and `brokerConfigs`.
    described_brokers: "podSources",
    /// Readings of one replica of each partition, from which its write rate is derived. Each is the time in
    /// milliseconds, the start offset, the end offset and the bytes on disk.
    log_readings: "logReadings",
};

pub(crate) const SIGNATURE: Signature =
    Signature { what: "a snapshot request", groups: &[FIELDS], required: &[] };

/// Request for [`snapshot()`].
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct SnapshotRequest {
    /// The cluster state that was read.
    pub read: Snapshot,
    /// Whether to redact names.
    pub redact: bool,
}

impl SnapshotRequest {
    /// Creates a request for the given cluster state.
    #[must_use]
    pub const fn new(read: Snapshot) -> Self {
        Self { read, redact: false }
    }

    setter!(const fn with_redact, redact: bool);

    /// Reads a request from plain data: `redact`, a `snapshot` as text, and facts as clients return them.
    /// The npm package's `SnapshotRequest` documents each field.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` with the field path, or an error from parsing the snapshot.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let (facts, _, redact) = facts_from(request)?;
        Ok(Self { read: facts.into_snapshot(), redact })
    }
}

/// The fields that each stand for a part.
const PARTS: [(&str, &[Subject]); 4] = [
    ("topics", &[Subject::Part(Part::Topics), Subject::Settings]),
    ("brokers", &[Subject::Part(Part::Brokers), Subject::Settings]),
    ("logDirs", &[Subject::Part(Part::LogDirs)]),
    ("groups", &[Subject::Part(Part::Groups)]),
];

/// Returns the facts, how much to record about their inputs, and whether to redact them.
fn facts_from(request: &Value) -> Result<(ClusterFacts<'static>, Record, bool), Error> {
    SIGNATURE.open(request, |object| {
        let (mut facts, redact) = (ClusterFacts::default(), object.flag_or("redact", false)?);
        if let Some(field) = object.get("snapshot")? {
            let hints = Hints { format: Some(Format::Snapshot), ..Hints::default() };
            add_input(&mut facts, read_input(&field, hints)?.take_facts(), "snapshot", 0)?;
        }
        let only_rewrites = ["snapshot", "redact", "duringPlan", "afterPlan"];
        let mut has_more = false;
        for field in FIELDS.iter().filter(|field| !only_rewrites.contains(&field.name)) {
            has_more |= object.has(field.name)?;
        }
        let record = match facts.scope.is_recorded {
            false => Record::Least,
            true if has_more || redact => Record::Kinds,
            true => Record::Notes,
        };
        if has_more {
            add_described(&mut facts, &object)?;
        }
        for (name, completes) in [("duringPlan", false), ("afterPlan", true)] {
            if let Some(field) = object.get(name)? {
                check_not_withheld(&field)?;
                project(&mut facts, &plan_from_input(&field, None, &mut Vec::new())?, completes);
            }
        }
        Ok((facts, record, redact))
    })
}

/// Runs [`snapshot()`] on plain data, without building the public form of the log directories.
pub(crate) fn snapshot_from_value(request: &Value) -> Result<String, Error> {
    let (mut facts, record, redact) = facts_from(request)?;
    if redact {
        facts.redact();
    }
    Ok(facts_json(&facts, record))
}

/// Moves the cluster to the start or the end of a plan. Partitions that only the plan names are added.
fn project(
    ClusterFacts { snapshot, topics, sizes, .. }: &mut ClusterFacts<'_>,
    plan: &Plan,
    completes: bool,
) {
    if topics.is_none() {
        snapshot.unknown.push(Unknown::topics_beside_plan());
    }
    let state = topics.get_or_insert_default().to_mut();
    state.add_missing(ClusterState::from_plan(plan));
    if let Some(sizes) = sizes.as_mut().filter(|_| completes) {
        *sizes = Arc::new(sizes_after(state, plan, &PlacementDetails::NONE, sizes, &mut snapshot.disks));
    }
    *state = if completes { state.after(plan) } else { state.during(plan) };
}

/// Adds what clients have described, and sorts it so that every client gives the same snapshot.
fn add_described(facts: &mut ClusterFacts<'_>, object: &Object<'_>) -> Result<(), Error> {
    add_parts(facts, object, &PARTS, Readers::ALL)?;
    if facts.scope.topics == Origin::Data || !facts.has(Part::Topics) {
        facts.scope.topics = Origin::Snapshot;
    }
    // No broker may have answered.
    facts.sizes.take_if(|sizes| sizes.brokers.is_empty());
    if let Some(dirs) = object.get("emptyLogDirs")? {
        let mut read = read_input(&dirs, Hints::of(Part::LogDirs))?.take_facts();
        (read.sizes, read.listing, read.snapshot.disks) = (None, None, Vec::new());
        facts.merge(read, Rank::Argument(&[]))?;
    }
    facts.merge(details_in(object)?, Rank::Input { field: "clusterId", name: "the request" })?;
    if let Some(field) = object.get("unknown")? {
        let unknown = unknown_from(&field)?;
        // The caller knows better why stopped brokers are missing.
        facts.snapshot.unknown.retain(|known| {
            known.what != Fact::FencedBrokers || unknown.iter().all(|it| it.what != known.what)
        });
        facts.add_unknown(unknown);
    }
    facts.pending.declared_rule = read_declared_pods(object, &mut facts.snapshot)?;
    facts.resolve(false)?;
    facts.sort();
    let Some(state) = &mut facts.topics else { return Ok(()) };
    add_reassignments(state.to_mut(), object)?;
    let unknown = left_out(state.to_mut(), object)?;
    if let Some(field) = object.get("logReadings")? {
        facts.snapshot.write_rates = rates_from_readings(&field, state)?;
    }
    facts.add_unknown(unknown);
    Ok(())
}

/// Reads the fields that list no broker or topic.
fn details_in(object: &Object<'_>) -> Result<ClusterFacts<'static>, Error> {
    let reported = object.optional_wide("metadataVersion")?.and_then(KafkaVersion::of_metadata_version);
    let inferred =
        object.optional_text("kafkaVersion", "a release", MAX_NAME_BYTES)?.and_then(KafkaVersion::parse);
    // A client infers the release from the supported requests, which do not show the patch.
    let inferred = inferred.map(|version| KafkaVersion::new(version.major, version.minor));
    let mut facts = ClusterFacts::from(Snapshot {
        cluster_id: object.optional_text("clusterId", "the cluster's id", MAX_NAME_BYTES)?.map(Into::into),
        kafka_version: reported.or(inferred).map(|version| format!("{version}")),
        quorum: object.get("quorum")?.map(|field| described_quorum_from(&field)).transpose()?,
        disks: object.get("disks")?.map_or(Ok(Vec::new()), |field| disks_from(&field))?,
        throttles: object.get("throttles")?.map_or(Ok(Vec::new()), |field| throttles_from(&field))?,
        ..Snapshot::default()
    });
    if let Some(configs) = object.get("configs")? {
        add_configs(&mut facts, topic_configs_from(&configs)?);
    }
    if let Some(configs) = object.get("brokerConfigs")? {
        add_configs(&mut facts, broker_configs_from(&configs)?);
    }
    if let Some(brokers) = object.get("describedBrokers")? {
        add_described_brokers(&brokers, &mut facts)?;
    }
    let log = object.get("ruleLog")?.as_ref().map(log_from).transpose()?;
    let problem = object.optional_text("ruleProblem", "a reason", MAX_NAME_BYTES)?;
    facts.pending.rule_topic =
        problem.map(|it| Published::unknown(it.into())).or(log.map(|log| log.published()));
    Ok(facts)
}

/// The field `reassignments`: `[{topic, partition, adding, removing}]`.
fn add_reassignments(state: &mut ClusterState, object: &Object<'_>) -> Result<(), Error> {
    let Some(field) = object.get("reassignments")? else { return Ok(()) };
    let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
    let mut moving = BTreeMap::new();
    for entry in field.list("partitions being reassigned", most)? {
        let entry = entry.open_object("a partition {topic, partition, adding, removing}")?;
        let topic = topic_name(&entry.required("topic", "the topic's name")?)?;
        let ids = |names: [&'static str; 2]| match entry.first_of(&names)? {
            Some(ids) => ids.ids("broker ids", i16::MAX.unsigned_abs().into()),
            None => Ok(Vec::<BrokerId>::new()),
        };
        let moves = (ids(["adding", "addingReplicas"])?, ids(["removing", "removingReplicas"])?);
        moving.insert((topic, entry.id("partition", "the partition's id")?), moves);
    }
    for topic in &mut state.topics {
        for partition in &mut topic.partitions {
            if let Some((adding, removing)) = moving.remove(&(topic.name.as_str(), partition.partition)) {
                partition.adding = adding;
                partition.removing = removing;
            }
        }
    }
    Ok(())
}

/// Takes out topics of which nothing is shown, and says what is missing of which topics.
fn left_out(state: &mut ClusterState, object: &Object<'_>) -> Result<Vec<Unknown>, Error> {
    let is_shown = |topic: &TopicState| !topic.partitions.is_empty();
    let empty =
        state.topics.iter().filter(|topic| !is_shown(topic)).map(|topic| topic.name.clone()).collect();
    state.topics.retain(is_shown);
    let topics = &state.topics;
    let mut missing: Vec<(Fact, Vec<String>)> = [(Fact::Topics, empty)].into();
    if let Some(names) = object.get("topicNames")? {
        let is_there = |name: &String| topics.binary_search_by(|topic| topic.name.cmp(name)).is_ok();
        let mut hidden = names_from(&names)?;
        hidden.retain(|name| !is_there(name));
        missing.push((Fact::HiddenTopics, hidden));
    }
    if object.has("configs")? {
        let without = topics.iter().filter(|topic| topic.configs.is_none()).map(|topic| topic.name.clone());
        missing.push((Fact::Configs, without.collect()));
    }
    missing.retain(|(_, names)| !names.is_empty());
    let why = |names: &[String]| format!("{}: {}", count_of("topic", names.len()), listed(names));
    Ok(missing.iter().map(|(what, names)| Unknown { what: *what, why: why(names) }).collect())
}

/// Writes the cluster state as one document: see [`snapshot_json`].
#[must_use]
pub fn snapshot(request: &SnapshotRequest) -> String {
    if request.redact { snapshot_json(&request.read.redacted()) } else { snapshot_json(&request.read) }
}
