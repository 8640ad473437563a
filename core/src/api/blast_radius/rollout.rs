//! `rollout`: the order of a deployment.

use alloc::{string::String, vec::Vec};

use crate::{
    analysis::{
        self, GroupRule, InputFindings, Rollout, RolloutOptions, Safeguards, brokers_by_pod, unknown_name,
    },
    api::request::{
        inputs::{quorum_from_input, state_from_input},
        object::requested,
        place::RULES,
    },
    error::{Error, ErrorCode},
    formats::nothing,
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::{ClusterState, Quorum},
    value::{Note, NoteCode, Object, Value, quoted},
};

/// Request for [`rollout()`].
///
/// ```
/// use podstripe::{
///     api::{RolloutRequest, RuledCluster, rollout},
///     cluster::{Broker, Cluster},
///     state::{ClusterState, PartitionState, TopicState},
/// };
///
/// let row = |partition, replicas| PartitionState { partition, replicas, ..PartitionState::default() };
/// let partitions = vec![row(0, vec![1, 2, 3]), row(1, vec![2, 3, 4])];
/// let current = ClusterState { topics: vec![TopicState { name: "t".into(), partitions, ..TopicState::default() }] };
/// let cluster = RuledCluster::new(Cluster::new((1..=4).map(Broker::new).collect())?);
/// let order = rollout(&RolloutRequest::new(cluster, current).with_min_insync_replicas(2))?;
/// let groups: Vec<&[i32]> = order.steps.iter().map(|step| step.brokers.as_slice()).collect();
/// assert_eq!(groups, [&[1, 4][..], &[2], &[3]]);
/// # Ok::<(), podstripe::Error>(())
/// ```
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct RolloutRequest {
    /// The brokers and isolation rules.
    pub cluster: RuledCluster,
    /// The current topics.
    pub current: ClusterState,
    /// Constraints on the restart order.
    pub options: RolloutOptions,
    /// Notes from parsing the inputs, copied to the result.
    pub notes: Vec<Note>,
    /// The controller quorum. It is not checked if this is `None`.
    pub quorum: Option<Quorum>,
    /// Whether to schedule restarts that interrupt service even on a healthy cluster, as with a replication factor of 1.
    pub allow_downtime: bool,
    /// The highest acceptable share of partitions with a replica on the canary pod. More is an error.
    pub max_exposure_percent: Option<u32>,
}

impl RolloutRequest {
    /// Creates a request for the order with the fewest steps.
    #[must_use]
    pub fn new(cluster: RuledCluster, current: ClusterState) -> Self {
        Self {
            cluster,
            current,
            options: RolloutOptions::default(),
            notes: Vec::new(),
            quorum: None,
            allow_downtime: false,
            max_exposure_percent: None,
        }
    }

    /// Sets the cluster's `min.insync.replicas`.
    #[must_use]
    pub const fn with_min_insync_replicas(mut self, min_insync_replicas: u32) -> Self {
        self.options.min_isr = Some(min_insync_replicas);
        self
    }

    setter!(fn with_options, options: RolloutOptions);

    /// Reads a request from plain data.
    ///
    /// Requires `brokers` and `current`, which may be text or plain data, and optionally `canary`, `rules`,
    /// `rackAware`, `minInsyncReplicas`, `rule` (`exact` or `strict`), `margin`, `atOnce`, `podOrder`, `controller`,
    /// `voters`, `allowDowntime` and `maxExposurePercent`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let own = [
            "brokers",
            "current",
            "minInsyncReplicas",
            "rule",
            "margin",
            "atOnce",
            "podOrder",
            "controller",
            "voters",
            "allowDowntime",
            "maxExposurePercent",
        ];
        requested(request, "a rollout request", &[&own, &RULES], |object| {
            let mut notes = Vec::new();
            let current = state_from_input(&object.required("current", "the current topics")?, &mut notes)?;
            let cluster = RuledCluster::required(&object, &mut notes)?;
            let number = |name| object.optional_number(name, i32::MAX, ErrorCode::InvalidRequest);
            let rules = [("exact", GroupRule::Exact), ("strict", GroupRule::Strict)];
            let options = RolloutOptions {
                min_isr: number("minInsyncReplicas")?,
                rule: object.optional_choice("rule", &rules)?.unwrap_or_default(),
                margin: object.optional_id("margin")?.map_or(0, i32::unsigned_abs),
                at_once: number("atOnce")?,
                pods: pods_from(&object, &cluster)?,
                controller: object.optional_id("controller")?,
            };
            let quorum = quorum_from_input(&object)?;
            Ok(Self {
                cluster,
                current,
                options,
                notes,
                quorum,
                allow_downtime: object.flag_or("allowDowntime", false)?,
                max_exposure_percent: object.optional_number(
                    "maxExposurePercent",
                    100,
                    ErrorCode::InvalidRequest,
                )?,
            })
        })
    }
}

fn pods_from(object: &Object<'_>, cluster: &RuledCluster) -> Result<Option<Vec<String>>, Error> {
    let Some(field) = object.get("podOrder")? else { return Ok(None) };
    let pods = brokers_by_pod(cluster.cluster.brokers());
    let name = |field: crate::value::Field<'_>| -> Result<String, Error> {
        let name = field.text("a pod's name", MAX_NAME_BYTES)?;
        if pods.iter().any(|pod| pod.name == Some(name)) {
            return Ok(name.into());
        }
        let message = alloc::format!("{}: {}", field.path(), unknown_name("pod", name, &pods));
        Err(Error::new(ErrorCode::InvalidRequest, message).with_field(field.path()).with_value(&quoted(name)))
    };
    field.list("pods", MAX_BROKERS)?.map(name).collect::<Result<_, Error>>().map(Some)
}

/// Computes a restart order for the brokers of a cluster.
///
/// # Errors
/// Returns `INVALID_REQUEST` without brokers or partitions; `CONFLICTING_POD_RULES`.
pub fn rollout(request: &RolloutRequest) -> Result<Rollout, Error> {
    let RolloutRequest { cluster, current, options, notes, quorum, allow_downtime, max_exposure_percent } =
        request;
    if cluster.cluster.brokers().is_empty() {
        return Err(nothing("brokers", "broker"));
    }
    if current.topics.iter().all(|topic| topic.partitions.is_empty()) {
        return Err(nothing("current", "partition"));
    }
    let mut notes: Vec<Note> = notes.iter().cloned().chain(cluster.ignored_rules()?).collect();
    if current.topics.iter().any(|topic| topic.partial)
        || notes.iter().any(|note| note.code == NoteCode::PartitionsMissing)
    {
        let message = "the listing is filtered or truncated, so a step may interrupt partitions that it does not \
         show; describe all topics";
        notes.push(Note::new(NoteCode::PartialView, message));
    }
    let is_partial = notes.iter().any(|note| note.code == NoteCode::PartialView);
    let safeguards = Safeguards {
        quorum: quorum.as_ref(),
        allow_downtime: *allow_downtime,
        is_partial,
        max_exposure_percent: *max_exposure_percent,
    };
    let mut order = cluster.judged(|judge| analysis::guarded_rollout(current, judge, options, safeguards))?;
    order.notes = notes;
    (order.verdict, order.counts) =
        InputFindings::take(&mut order.notes, &cluster.cluster).add_to(&mut order.findings);
    Ok(order)
}
