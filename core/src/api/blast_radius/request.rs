//! `blastRadius`: what a set of brokers reaches, and every pod and every rack beside it.

use alloc::{string::String, vec::Vec};

use crate::{
    analysis::{self, BlastOptions, BlastRadius, IndirectReach, WhatIfChoices},
    api::request::{
        broker_set::Failing,
        inputs::{
            brokers_from_objects, groups_from_input, has_all_topics, log_dirs_from_input, quorum_from_input,
            state_from_input, state_from_objects,
        },
        object::requested,
        place::RULES,
        what_if::what_if_from,
    },
    cluster::Cluster,
    error::{Error, ErrorCode},
    formats::{SnapshotText, nothing},
    limits::{MAX_NAME_BYTES, MAX_TOPICS},
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::{ClusterState, Group, LogDirs, Quorum},
    value::{Field, Note, Object, Value},
};

/// Request for [`blast_radius`].
///
/// ```
/// use podstripe::{
///     api::{BlastRadiusRequest, Failing, RuledCluster, blast_radius},
///     cluster::{Broker, Cluster},
///     state::{ClusterState, PartitionState, TopicState},
/// };
///
/// let cluster = Cluster::new((1..=3).map(|id| Broker::new(id).with_rack(format!("r{id}"))).collect())?;
/// let mut topic = TopicState { name: "orders".into(), ..TopicState::default() };
/// topic.partitions.push(PartitionState { replicas: vec![1, 2], ..PartitionState::default() });
/// let current = ClusterState { topics: vec![topic] };
/// let request = BlastRadiusRequest::new(current)
///     .with_cluster(RuledCluster::new(cluster))
///     .with_failing(Failing::Rack("r1".into()));
/// let found = blast_radius(&request)?;
/// assert_eq!(found.radius.map(|radius| radius.led.part), Some(1));
/// assert_eq!(found.racks[1].hosted.part, 1);
/// # Ok::<(), podstripe::Error>(())
/// ```
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct BlastRadiusRequest {
    /// The current topics.
    pub current: ClusterState,
    /// The brokers, which supply pods and racks, and the rules, which affect only listed partitions and what-if rows.
    pub cluster: RuledCluster,
    /// The brokers to analyse, in addition to every pod and every rack.
    pub failing: Option<Failing>,
    /// The `min.insync.replicas` for topics that do not show their own. Defaults to 1.
    pub min_insync_replicas: Option<u32>,
    /// The contents of the brokers' log directories.
    pub log_dirs: Option<LogDirs>,
    /// Alternative intervals and pod sizes to compare.
    pub what_if: WhatIfChoices,
    /// Whether to list the condition of every partition.
    pub list_partitions: bool,
    /// The groups whose coordinators to report.
    pub group_ids: Vec<String>,
    /// Notes from parsing the inputs, copied to the result.
    pub notes: Vec<Note>,
    /// The cluster's groups, which are named if they are affected.
    pub groups: Vec<Group>,
    /// The controller quorum, if known.
    pub quorum: Option<Quorum>,
}

impl BlastRadiusRequest {
    /// Creates a request for these topics, without broker information.
    #[must_use]
    pub fn new(current: ClusterState) -> Self {
        Self {
            current,
            cluster: RuledCluster::new(Cluster::default()),
            failing: None,
            min_insync_replicas: None,
            log_dirs: None,
            what_if: WhatIfChoices::default(),
            list_partitions: false,
            group_ids: Vec::new(),
            notes: Vec::new(),
            groups: Vec::new(),
            quorum: None,
        }
    }

    setter!(fn with_cluster, cluster: RuledCluster);
    setter!(fn with_failing, failing: Some(Failing));
    setter!(const fn with_min_insync_replicas, min_insync_replicas: Some(u32));
    setter!(fn with_log_dirs, log_dirs: Some(LogDirs));
    setter!(fn with_what_if, what_if: WhatIfChoices);
    setter!(const fn with_list_partitions, list_partitions: bool);
    setter!(fn with_group_ids, group_ids: Vec<String>);
    setter!(fn with_groups, groups: Vec<Group>);
    setter!(fn with_quorum, quorum: Some(Quorum));

    /// Reads a request from plain data.
    ///
    /// Requires `current`, and optionally `brokers`, one of `pod`, `rack` and `brokerIds`, `minInsyncReplicas`,
    /// `logDirs` (the output of `kafka-log-dirs`), `groupIds`, `listPartitions` and `whatIf`:
    /// `{"intervals": [10], "podSizes": [3]}`. The blast radius depends only on replica locations: `canary` and `rules`
    /// only determine which pod each listed partition is confined to, and which topics the what-if rows exempt.
    /// `groups` and `voters` default to those of a snapshot given as `current`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        requested(request, "a blast radius request", &[&KNOWN, &RULES], |object| {
            let mut notes = Vec::new();
            let current = object.required("current", "the current topics")?;
            let current = state_from_input(&current, &mut notes)?;
            let cluster = RuledCluster::from_object(&object, &mut notes)?;
            let mut request = Self::with_options(&object, current, cluster)?;
            if let Some(dirs) = object.get("logDirs")? {
                request.log_dirs = Some(log_dirs_from_input(&dirs, &mut notes)?);
            }
            request.groups = groups_in(&object, &mut notes)?;
            Ok(Self { notes, quorum: quorum_from_input(&object)?, ..request })
        })
    }

    /// Like [`from_value`](Self::from_value), but does not link the readers of text formats, for small binaries.
    ///
    /// `current` and `brokers` must be objects, and `logDirs`, `groups` and `voters` are not accepted.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_objects(request: &Value) -> Result<Self, Error> {
        let known: Vec<_> =
            KNOWN.into_iter().filter(|name| !["logDirs", "groups", "voters"].contains(name)).collect();
        requested(request, "a blast radius request", &[&known, &RULES], |object| {
            let mut notes = Vec::new();
            let current = object.required("current", "the current topics")?;
            let current = state_from_objects(&current, &mut notes)?;
            let cluster = RuledCluster::from_object_with(&object, brokers_from_objects)?;
            Ok(Self { notes, ..Self::with_options(&object, current, cluster)? })
        })
    }

    /// Creates a request, and reads the fields that never hold a tool's output.
    fn with_options(
        object: &Object<'_>,
        current: ClusterState,
        cluster: RuledCluster,
    ) -> Result<Self, Error> {
        Ok(Self {
            failing: Failing::from_object(object, &cluster.cluster)?,
            min_insync_replicas: object.optional_number(
                "minInsyncReplicas",
                i32::MAX,
                ErrorCode::InvalidRequest,
            )?,
            what_if: what_if_from(object, &cluster.cluster)?.unwrap_or_default(),
            group_ids: match object.get("groupIds")? {
                Some(field) => {
                    field.list("group ids", MAX_TOPICS)?.map(group_id).collect::<Result<_, Error>>()?
                }
                None => Vec::new(),
            },
            list_partitions: object.flag_or("listPartitions", false)?,
            cluster,
            ..Self::new(current)
        })
    }
}

const KNOWN: [&str; 12] = [
    "current",
    "brokers",
    "pod",
    "rack",
    "brokerIds",
    "minInsyncReplicas",
    "logDirs",
    "whatIf",
    "listPartitions",
    "groupIds",
    "groups",
    "voters",
];

/// Reads `groups`, or else the groups of a snapshot in `current`.
fn groups_in(object: &Object<'_>, notes: &mut Vec<Note>) -> Result<Vec<Group>, Error> {
    if !object.has("groups")?
        && let Some(field) = object.get("current")?
        && let Value::Text(text) = field.value()
        && has_all_topics(&field)?.is_some()
    {
        return Ok(SnapshotText::open(&field.path(), text)?.groups_if_read(notes)?.unwrap_or_default());
    }
    groups_from_input(object, notes)
}

fn group_id(field: Field<'_>) -> Result<String, Error> {
    field.text("the group's id", MAX_NAME_BYTES).map(Into::into)
}

/// Counts the partitions that a set of brokers can affect.
///
/// # Errors
/// Returns `INVALID_REQUEST` for a pod or rack that no broker declares, listing the valid ones;
/// `BROKER_ID_NOT_REGISTERED` for an id that is not in the cluster and has no replicas; `CONFLICTING_POD_RULES` for
/// listed partitions; for groups, those of [`group_coordinators`](analysis::group_coordinators).
pub fn blast_radius(request: &BlastRadiusRequest) -> Result<BlastRadius, Error> {
    let BlastRadiusRequest { current, cluster: ruled, failing, .. } = request;
    let cluster = &ruled.cluster;
    if current.topics.iter().all(|topic| topic.partitions.is_empty()) {
        return Err(nothing("current", "partition"));
    }
    let brokers = cluster.brokers();
    let failing = failing.as_ref().map(|failing| failing.resolve(cluster, current)).transpose()?;
    let options = BlastOptions {
        min_isr: request.min_insync_replicas,
        log_dirs: request.log_dirs.as_ref(),
        what_if: &request.what_if,
    };
    let asked = failing.as_ref().map_or_else(Vec::new, |set| set.brokers.clone());
    let mut found = analysis::blast_radius_under(ruled.rules.as_slice(), current, brokers, failing, options);
    if found.set.is_some() {
        let ids = request.groups.iter().map(|group| &group.id).chain(&request.group_ids);
        let (ids, quorum) = (ids.map(String::as_str).collect(), request.quorum.as_ref());
        found.indirect =
            Some(ruled.judged(|judge| {
                Ok(IndirectReach::new(judge, current, &asked, options.min_isr, &ids, quorum))
            })?);
    }
    if request.list_partitions {
        found.partitions = ruled.judged(|judge| {
            analysis::topic_conditions(current, judge, &asked, request.min_insync_replicas)
        })?;
    }
    found.groups = analysis::group_coordinators(current, brokers, &request.group_ids)?;
    found.notes.splice(0..0, request.notes.iter().cloned().chain(ruled.ignored_rules()?));
    Ok(found)
}
