//! `rollout`: the order of a deployment.

use alloc::{string::String, vec::Vec};

use crate::{
    analysis::{
        self, GroupRule, InputFindings, Rollout, Safeguards, brokers_by_pod, failed_directories,
        unknown_name, unknowns,
    },
    api::{
        model::{
            cluster::ClusterModel,
            options::{COUNT, FLAG, Kind, NATURAL, PERCENT, Reading, options},
            unknowns::Needs,
        },
        request::{adapter::adapter, declared::Signature, parts},
    },
    cluster::BrokerId,
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::{ClusterState, LogDirs, Part, Quorum},
    value::{Field, Value, quoted},
};

options! {
    /// Options for [`ClusterModel::rollout`].
    pub struct RolloutOptions {
        /// With "strict", the default, no two brokers in a step share a partition. With "exact", they may if it keeps its
        /// minimum ISR, which can be a single replica.
        rule: GroupRule = GROUP_RULE,
        /// The number of in-sync replicas to keep above the minimum.
        margin: u32 = NATURAL,
        /// The maximum number of brokers that are down at once.
        at_once: Option<u32> = COUNT,
        /// The pods to deploy first, in order.
        pod_order: Option<Vec<String>> = Kind::new("names", pods_from),
        /// The active controller's broker, which comes last, or last in the canary pod. Defaults to the quorum's leader.
        controller: Option<BrokerId> = Kind::new("integer", |field, _| field.id()),
        /// Whether to schedule restarts that are unsafe even on a healthy cluster, as with a replication factor of 1.
        allow_downtime: bool = FLAG,
        /// The highest acceptable share of partitions with a replica in the canary pod. More is an error.
        max_exposure_percent: Option<u32> = PERCENT,
        /// Whether to start with one broker that leads only canary partitions, which needs no pod. The limit of the
        /// exposure then applies to the partitions that it leads.
        leader_canary: bool = FLAG,
        /// The broker of the leader canary. This implies `leaderCanary`.
        leader_canary_broker: Option<BrokerId> = Kind::new("integer", |field, _| field.id()),
    }
}

impl RolloutOptions {
    fn order(&self, min_isr: Option<u32>) -> analysis::RolloutOptions {
        let Self { rule, margin, at_once, controller, .. } = *self;
        analysis::RolloutOptions { min_isr, rule, margin, at_once, pods: self.pod_order.clone(), controller }
    }
}

const GROUP_RULE: Kind<GroupRule> = Kind::new("groupRule", |field, _| {
    field.choice(&[("exact", GroupRule::Exact), ("strict", GroupRule::Strict)])
});

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a rollout request",
    groups: &[
        parts::BROKERS,
        parts::CURRENT,
        parts::MIN_ISR,
        parts::VOTERS,
        RolloutOptions::FIELDS,
        parts::RULES,
        parts::RACK_AWARE,
    ],
    required: &["brokers", "current"],
};

const PARTS: [Part; 2] = [Part::Topics, Part::Brokers];

impl ClusterModel<'_> {
    /// Orders the brokers for a deployment: canary pod first, in groups that can restart together.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without brokers or partitions; `CONFLICTING_POD_RULES`.
    pub fn rollout(&self, options: &RolloutOptions) -> Result<Rollout, Error> {
        let (_, cluster, current) = (self.current()?, self.ruled_brokers()?, self.partitions()?);
        let mut notes = self.notes_needing(Needs::AllTopics, &PARTS);
        notes.extend(self.unlisted_brokers_in_sync());
        let leader_canary = if options.leader_canary || options.leader_canary_broker.is_some() {
            Some(self.leader_canary(options.leader_canary_broker, options.controller.as_slice(), None)?)
        } else {
            // Only a leader canary has a use for a rule whose pod does not exist.
            notes.extend(cluster.ignored_rules()?);
            None
        };
        if current.topics.iter().any(|topic| topic.partial)
            || notes.iter().any(|note| note.code == FindingCode::PartitionsMissing)
        {
            let message = "the listing is filtered or truncated, so a step may interrupt partitions that it does not \
         show; describe all topics";
            notes.push(Finding::note(FindingCode::PartialView, message));
        }
        let is_partial = notes.iter().any(|note| note.code == FindingCode::PartialView);
        let RolloutOptions { allow_downtime, max_exposure_percent, .. } = *options;
        let safeguards = Safeguards {
            quorum: self.details.quorum.as_ref(),
            allow_downtime,
            is_partial,
            max_exposure_percent,
            leader_canary: leader_canary.as_ref(),
        };
        let mut order = cluster.judged(|judge| {
            analysis::rollout::rollout(current, judge, &options.order(self.min_isr), safeguards)
        })?;
        let one_at_a_time = "each partition loses one replica at a time, which may still block its writes";
        (order.verdict, order.counts) = InputFindings::take(&mut notes, &cluster.cluster)
            .with(failed_directories(self.sizes()))
            .with(cluster.judged(|judge| Ok(analysis::suspect_brokers(judge, current)))?)
            .with(
                self.sizes()
                    .and_then(|sizes| analysis::hollow_replicas(current, sizes, analysis::Severity::Warning)),
            )
            .with(unknowns::min_isr(&current.topics, self.min_isr, one_at_a_time))
            .with(unknowns::isr(&current.topics, "a step may stop the only replicas that are in sync"))
            .with(
                safeguards
                    .quorum
                    .is_none()
                    .then(|| unknowns::quorum("a step may stop a majority of its voters")),
            )
            .add_to(&mut order.findings);
        order.notes = notes;
        order.summarize();
        Ok(order)
    }
}

adapter! {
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
    pub struct RolloutRequest from |model, options: RolloutOptions| {
        facts {
            current, cluster, notes(&PARTS), quorum,
            /// Failed directories are reported.
            log_dirs,
        }
        /// Constraints on the restart order.
        pub options: analysis::RolloutOptions = analysis::RolloutOptions::default() => options.order(model.min_isr),
        /// Whether to schedule restarts that interrupt service even on a healthy cluster, as with a replication factor of 1.
        pub allow_downtime: bool = false => options.allow_downtime,
        /// The highest acceptable share of partitions with a replica on the canary pod. More is an error.
        pub max_exposure_percent: Option<u32> = None => options.max_exposure_percent,
        /// Whether to start with one broker that leads only canary partitions.
        pub leader_canary: bool = false => options.leader_canary,
        /// The broker of the leader canary. This implies `leader_canary`.
        pub leader_canary_broker: Option<BrokerId> = None => options.leader_canary_broker,
    }

    /// Creates a request for the order with the fewest steps.
    pub fn new(cluster: RuledCluster, current: ClusterState);
    pub fn from_value() = |base, request| base.with_request(&SIGNATURE, request);

    setter!(fn with_options, options: analysis::RolloutOptions);

    /// Sets the cluster's `min.insync.replicas`.
    #[must_use]
    pub const fn with_min_insync_replicas(mut self, min_insync_replicas: u32) -> Self {
        self.options.min_isr = Some(min_insync_replicas);
        self
    }
}

fn pods_from(field: &Field<'_>, reading: &mut Reading<'_>) -> Result<Vec<String>, Error> {
    let pods = brokers_by_pod(reading.model.brokers());
    let name = |field: Field<'_>| -> Result<String, Error> {
        let name = field.text("a pod's name", MAX_NAME_BYTES)?;
        if pods.iter().any(|pod| pod.name == Some(name)) {
            return Ok(name.into());
        }
        let message = alloc::format!("{}: {}", field.path(), unknown_name("pod", name, &pods));
        Err(Error::new(ErrorCode::InvalidRequest, message).with_field(field.path()).with_value(&quoted(name)))
    };
    field.list("pods", MAX_BROKERS)?.map(name).collect()
}

/// Computes a restart order for the brokers of a cluster.
///
/// # Errors
/// Returns `INVALID_REQUEST` without brokers or partitions; `CONFLICTING_POD_RULES`.
pub fn rollout(request: &RolloutRequest) -> Result<Rollout, Error> {
    let analysis::RolloutOptions { min_isr, rule, margin, at_once, ref pods, controller } = request.options;
    let RolloutRequest { allow_downtime, max_exposure_percent, leader_canary, leader_canary_broker, .. } =
        *request;
    let pod_order = pods.clone();
    let options = RolloutOptions {
        rule,
        margin,
        at_once,
        pod_order,
        controller,
        allow_downtime,
        max_exposure_percent,
        leader_canary,
        leader_canary_broker,
    };
    request.facts().model().with_min_insync_replicas(min_isr).rollout(&options)
}
