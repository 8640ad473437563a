//! What `place` answers.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{
    exposure::{Exposure, PodIndex},
    report::{Balance, Check, ExistingTopic},
    request::{Algorithm, BALANCED, PlaceRequest},
    topic::{TopicAnswer, TopicPlacement},
};
use crate::{
    analysis::{BrokerIndex, BrokerLoad},
    cluster::{BrokerId, Cluster},
    error::Error,
    findings::{Finding, problems},
    formats::{self, check_whole, one_topic, placed_client_call},
    placement::{Eligibility, EligibleSet, IsolationRules, Spread},
    planning::export::{refuse_error, refuse_loss},
    sorting::OrderBy as _,
    state::{Details, PlacementDetails, Plan, Row, Unplaced},
};

/// The assignment of each topic, the seed that reproduces it, and any warnings.
///
/// The serialized form includes the replica lists and broker load:
///
/// ```json
/// {"seed": "42", "algorithm": "striped", "spread": "controller",
///  "eligible": [{"pod": null, "brokers": [1, 2, 3]}, {"pod": "canary", "brokers": [4, 5, 6]}],
///  "topics": [{"name": "orders", "startPartition": 0, "replicationFactor": 3,
///              "replicas": [[3, 1, 2], [1, 2, 3]],
///              "specs": [{"start": 0, "count": 2, "pod": null, "eligible": 0}],
///              "exposure": [{"pod": "canary", "confined": {"part": 0, "whole": 2, "percent": "0"},
///                            "exposed": {"part": 0, "whole": 2, "percent": "0"}}]}],
///  "load": [{"broker": 1, "rack": null, "pod": "stable", "leaders": 1, "replicas": 2}],
///  "warnings": []}
/// ```
///
/// A topic that failed with `errors: "report"` has only `name` and `error`. A spec's `eligible` is an index into the
/// result's `eligible`, so each broker set is written only once.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Placement {
    /// The seed, or `None` if another source of randomness was used.
    pub seed: Option<i64>,
    /// Kafka's placement algorithm. It has no meaning if `balance` is set; see [`algorithm_name`](Self::algorithm_name).
    pub algorithm: Algorithm,
    /// How partitions were grouped for placement.
    pub spread: Spread,
    /// The broker sets that the specs refer to. The first is for partitions without a rule.
    pub eligible: Vec<EligibleSet>,
    /// The pods whose rules are in effect.
    pub isolated_pods: Vec<String>,
    /// The topics, in the order of the request.
    pub topics: Vec<TopicAnswer>,
    /// The errors and warnings among the findings. While the [`check`](Self::check) is deferred, only the placer's.
    pub warnings: Vec<Finding>,
    /// Notes about the input that cast no doubt on the result.
    pub notes: Vec<Finding>,
    /// The cluster's load before and after, if the brokers were chosen by it and not by Kafka's placer.
    pub balance: Option<Balance>,
    /// The desired topics that the cluster already has, or `None` if the request has no desired topics.
    pub existing: Option<Vec<ExistingTopic>>,
    /// The cluster that the placement was made for, if its id is known.
    pub cluster_id: Option<String>,
    pub(crate) allows_protected_growth: bool,
    pub(crate) max_disk_percent: Option<u32>,
    pub(crate) check: Check,
    pub(crate) allows_errors: bool,
    /// Whether the JSON has the check and the cluster id. That of a bare request is the same as from `podstripe/place`.
    pub(crate) shows_check: bool,
    pub(crate) brokers: Cluster,
}

/// The check and the cluster id do not count, so a cluster's placement equals that on its brokers and rules.
impl PartialEq for Placement {
    fn eq(&self, other: &Self) -> bool {
        (self.seed, self.algorithm, self.spread) == (other.seed, other.algorithm, other.spread)
            && (&self.brokers, &self.eligible, &self.isolated_pods)
                == (&other.brokers, &other.eligible, &other.isolated_pods)
            && (&self.topics, &self.balance, &self.existing)
                == (&other.topics, &other.balance, &other.existing)
            && (&self.warnings, &self.notes) == (&other.warnings, &other.notes)
    }
}

impl Eq for Placement {}

/// Consecutive partitions that were placed together over one set of brokers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Spec<'a> {
    /// The id of the first partition.
    pub start: u32,
    /// Number of partitions.
    pub count: u32,
    /// The pod that the partitions are confined to, or `None` for partitions without a rule.
    pub pod: Option<&'a str>,
    /// The eligible brokers. Only their index, `eligible`, is serialized.
    #[serde(skip)]
    pub eligible_brokers: &'a [BrokerId],
    /// The index of the broker set in [`Placement::eligible`].
    pub eligible: usize,
}

impl Placement {
    /// Creates a result without a seed and brokers.
    pub(crate) fn new(
        request: &PlaceRequest,
        rules: &IsolationRules,
        eligibility: &Eligibility<'_>,
        topics: Vec<TopicAnswer>,
        findings: Vec<Finding>,
    ) -> Self {
        Self {
            seed: None,
            algorithm: request.algorithm,
            spread: request.spread,
            eligible: eligibility.sets().to_vec(),
            isolated_pods: eligibility.active_rules().iter().map(|rule| rule.pod.clone()).collect(),
            topics,
            warnings: problems(&findings),
            notes: Vec::new(),
            balance: None,
            existing: None,
            brokers: Cluster::default(),
            cluster_id: None,
            shows_check: false,
            allows_protected_growth: false,
            max_disk_percent: None,
            check: Check::Deferred { rules: rules.clone(), rack_aware: request.rack_aware, findings },
            allows_errors: false,
        }
    }

    /// Returns `"balanced"`, or the name of Kafka's algorithm.
    #[must_use]
    pub const fn algorithm_name(&self) -> &'static str {
        if self.balance.is_some() { BALANCED } else { self.algorithm.name() }
    }

    /// Returns the cluster id, configs and expected sizes, which [`to_plan`](Self::to_plan) leaves out.
    #[must_use]
    pub fn details(&self) -> PlacementDetails {
        let topics = self.placed().map(|(name, topic)| {
            let (configs, partition_bytes) = (topic.configs.clone(), topic.partition_bytes);
            (name.into(), Details { configs, partition_bytes, existing_replicas: Vec::new() })
        });
        let mut details = PlacementDetails::new(topics.collect(), true);
        details.cluster_id.clone_from(&self.cluster_id);
        details.is_desired_state = self.existing.is_some() && !self.placed().any(|(_, topic)| topic.manual);
        details.allows_protected_growth = self.allows_protected_growth;
        details.max_disk_percent = self.max_disk_percent;
        for TopicAnswer { name, outcome } in &self.topics {
            match outcome {
                Err(error) => details.unplaced.push(Unplaced::new(name, Some(error.message()))),
                Ok(placed) if placed.assignment.flat().is_empty() && placed.assignment.start() == 0 => {
                    details.unplaced.push(Unplaced::new(name, None));
                }
                Ok(_) => {}
            }
        }
        details
    }

    /// Returns a topic's placement, if it has one.
    #[must_use]
    pub fn topic(&self, name: &str) -> Option<&TopicPlacement> {
        self.topics.iter().find(|topic| topic.name == name)?.outcome.as_ref().ok()
    }

    /// Returns the placed topics in request order.
    pub fn placed(&self) -> impl Iterator<Item = (&str, &TopicPlacement)> {
        self.topics.iter().filter_map(|topic| Some((topic.name.as_str(), topic.outcome.as_ref().ok()?)))
    }

    /// Returns the brokers in the request.
    #[must_use]
    pub const fn brokers(&self) -> &Cluster {
        &self.brokers
    }

    /// Returns a topic's specs with their pods and brokers.
    #[must_use]
    pub fn specs<'a>(&'a self, topic: &'a TopicPlacement) -> impl ExactSizeIterator<Item = Spec<'a>> {
        topic.specs.iter().map(|spec| {
            let set = self.eligible.get(spec.set);
            Spec {
                start: spec.start,
                count: spec.count,
                pod: set.and_then(|set| set.pod.as_deref()),
                eligible_brokers: set.map_or(&[], |set| &set.brokers),
                eligible: spec.set,
            }
        })
    }

    /// Returns the load on each broker, sorted by id, including brokers without replicas.
    #[must_use]
    pub fn load(&self) -> Vec<BrokerLoad> {
        let brokers = self.brokers.brokers();
        let index = BrokerIndex::new(brokers.iter().map(|broker| broker.id));
        let mut loads: Vec<BrokerLoad> = brokers.iter().map(BrokerLoad::new).collect();
        loads.order_by_key(|load| load.broker);
        for (_, topic) in self.placed() {
            for (_, replicas) in topic.assignment.partitions() {
                for (place, broker) in replicas.iter().enumerate() {
                    if let Some(load) = index.place(*broker).and_then(|at| loads.get_mut(at)) {
                        load.replicas += 1;
                        load.preferred_leaders += u64::from(place == 0);
                    }
                }
            }
        }
        loads
    }

    /// Returns a topic's exposure to each isolated pod.
    #[must_use]
    pub fn exposure<'a>(&'a self, topic: &TopicPlacement) -> Vec<Exposure<'a>> {
        self.pod_index().exposure(&self.isolated_pods, topic)
    }

    /// Which isolated pod each broker is in.
    pub(crate) fn pod_index(&self) -> PodIndex {
        PodIndex::new(self.brokers.brokers(), &self.isolated_pods, &self.eligible)
    }

    /// Lets the exports succeed although the placement has an error, or although they leave out its configs.
    #[must_use]
    pub fn allow_errors(self) -> Self {
        Self { allows_errors: true, ..self }
    }

    /// Rejects the export of a placement that has an error, or whose configs the format cannot hold.
    fn check_export(&self, holds_configs: impl Fn(&str) -> bool) -> Result<(), Error> {
        if self.allows_errors {
            return Ok(());
        }
        refuse_error(self.first_error().as_deref())?;
        refuse_loss(&self.details(), &holds_configs)
    }

    /// Returns the placed topics as a reassignment plan, exactly as Kafka's tool prints it. See
    /// [`formats::reassignment_json`].
    ///
    /// # Errors
    /// Returns `EXPORT_REFUSED` if the placement has an error or configs; see [`allow_errors`](Self::allow_errors).
    pub fn to_reassignment_json(&self) -> Result<String, Error> {
        self.check_export(|_| false)?;
        Ok(formats::reassignment_json(self.rows()))
    }

    /// Passes the reassignment plan to `write` in chunks, so that it need not fit in memory.
    ///
    /// # Errors
    /// The outer error is that of [`to_reassignment_json`](Self::to_reassignment_json), and the inner one the first of `write`.
    pub fn write_reassignment_json<E>(
        &self,
        write: impl FnMut(&str) -> Result<(), E>,
    ) -> Result<Result<(), E>, Error> {
        self.check_export(|_| false)?;
        let mut topics: Vec<_> = self.placed().collect();
        topics.order_by_key(|(topic, _)| *topic);
        Ok(formats::write_reassignment(topics.into_iter().flat_map(rows_of), write))
    }

    /// Returns the placed partitions as a plan, for `ClusterModel::validate` and `ClusterModel::after`.
    #[must_use]
    pub fn to_plan(&self) -> Plan {
        Plan::of(&self.rows())
    }

    /// Returns all placed partitions in request order.
    #[must_use]
    pub fn rows(&self) -> Vec<Row<'_>> {
        self.placed().flat_map(rows_of).collect()
    }

    /// Returns one topic as the `--replica-assignment` argument of `kafka-topics`. `topic` may be `None` if there is
    /// only one. See [`formats::replica_assignment`].
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` if the topic is unknown or ambiguous, or if the placement extends a topic whose partitions
    /// are unknown, because the argument starts at partition 0. Returns the topic's error if it was not placed, and
    /// `EXPORT_REFUSED` if the placement has an error or the topic has configs.
    pub fn to_replica_assignment(&self, topic: Option<&str>) -> Result<String, Error> {
        let name = one_topic("topic", self.topics.iter().map(|topic| topic.name.as_str()), topic)?;
        let failed = self.topics.iter().find(|topic| topic.name == name);
        if let Some(Err(error)) = failed.map(|topic| &topic.outcome) {
            return Err(error.clone());
        }
        let rows: Vec<Row<'_>> = self.rows().into_iter().filter(|row| row.topic == name).collect();
        let text = whole_assignment(&rows, self.topic(name).map_or(&[], |topic| &topic.existing_replicas))?;
        self.check_export(|other| other != name).map(|()| text)
    }

    /// Returns the placed topics as the argument of a client call. See [`formats::client_call`].
    ///
    /// For desired topics, a creation has only the new topics, and a growth only those that exist.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` if the client or call is unknown or does not support these topics, and
    /// `EXPORT_REFUSED` if the placement has an error.
    pub fn to_client_call(&self, client: &str, call: &str) -> Result<String, Error> {
        let text = placed_client_call(client, call, &self.rows(), &self.details(), self.existing.is_some())?;
        self.check_export(|_| true).map(|()| text)
    }
}

/// Returns the `--replica-assignment` of a topic: the replicas of its existing partitions, and then the new ones.
pub(crate) fn whole_assignment(new: &[Row<'_>], existing: &[Vec<BrokerId>]) -> Result<String, Error> {
    let topic = new.first().map_or("", |row| row.topic);
    let mut rows = Vec::new();
    for (replicas, partition) in existing.iter().zip(0..) {
        rows.push(Row { topic, partition, replicas, log_dirs: None, removing: 0 });
    }
    rows.extend_from_slice(new);
    check_whole("placement", &rows)?;
    Ok(formats::replica_assignment(rows))
}

fn rows_of<'a>((topic, placed): (&'a str, &'a TopicPlacement)) -> impl Iterator<Item = Row<'a>> {
    placed.assignment.partitions().map(move |(partition, replicas)| {
        let partition = i32::try_from(partition).unwrap_or(i32::MAX);
        Row { topic, partition, replicas, log_dirs: None, removing: 0 }
    })
}
