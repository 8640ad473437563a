//! The input of one step of a deployment.

use alloc::{borrow::Cow, collections::BTreeMap, string::String, vec::Vec};

use super::journal::DeployJournal;
use crate::{
    cluster::BrokerId,
    execute::{Inspection, OffsetReading, ProbeMemory, ProbeSample, ProbeThresholds},
    planning::ruled_cluster::RuledCluster,
    state::{Quorum, Snapshot},
};

/// Request for [`deploy_step`](crate::api::deploy_step). Give the same options in every call.
#[derive(Clone, Debug)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent option")]
pub struct DeployRequest {
    /// The cluster as it is now. If it cannot be read, a snapshot without brokers whose `unknown` says why.
    pub cluster: Snapshot,
    /// The current time in seconds, on a clock that continues across restarts of the driver.
    pub now: u64,
    /// Identifies the build, for example by the restart command. Only the same build resumes a journal.
    pub build: String,
    /// The journal of the previous step, if there is one.
    pub journal: Option<DeployJournal>,
    /// Whether this is a driver's first call. A soak then starts again, even if it had passed.
    pub first: bool,
    /// The commands that this driver started most recently.
    pub commands: Vec<CommandState>,
    /// The pods, racks and rules. Pods with a rule are the canary.
    pub rules: Option<RuledCluster>,
    /// The pods to restart first, in order. Without a rule, the first is the canary.
    pub pod_order: Vec<String>,
    /// The most brokers that restart together. Defaults to 1.
    pub at_once: Option<u32>,
    /// The number of replicas above min ISR that must stay in sync.
    pub margin: u32,
    /// Whether to restart brokers that interrupt service even on a healthy cluster.
    pub allow_downtime: bool,
    /// The quorum's voters, for a cluster that does not show them.
    pub voters: Option<Vec<BrokerId>>,
    /// How long to watch the canary pod, in seconds. Defaults to 600.
    pub soak_seconds: Option<u32>,
    /// The time limit of each restart and each wait, in seconds. Defaults to 900.
    pub deadline_seconds: Option<u32>,
    /// Whether the driver has a check command.
    pub has_check: bool,
    /// Whether the driver has an undo command.
    pub has_undo: bool,
    /// Whether the user agrees to go on after the soak.
    pub promote: bool,
    /// In a driver's first call, whether to repeat the step that failed or was interrupted.
    pub retry: bool,
    /// In a driver's first call, whether to end the deployment, and undo it if there is an undo command.
    pub cancel: bool,
    /// Whether the driver runs the probe. No broker is then restarted without evidence on the earlier ones.
    pub has_probe: bool,
    /// The probe's recent samples.
    pub samples: Vec<ProbeSample>,
    /// The limits of the probe's verdict.
    pub thresholds: ProbeThresholds,
    /// Why the driver cannot run the probe. The deployment is then rejected.
    pub probe_problem: Option<String>,
    /// Whether the driver has a command that confirms the build of a restarted broker.
    pub has_verify: bool,
    /// How long to wait between two restarts, in seconds.
    pub pause_seconds: u32,
    /// Whether brokers outside the canary pod must not be restarted.
    pub canary_only: bool,
    /// Whether to deploy although the canary pod cannot contain a bad build.
    pub allow_uncontained: bool,
    /// The highest acceptable share of partitions with a replica on the canary pod, or that a leader canary leads.
    pub max_exposure_percent: Option<u32>,
    /// The brokers' host names, for the commands.
    pub hosts: BTreeMap<BrokerId, String>,
    /// The brokers that did not answer the driver while it took the snapshot.
    pub unreachable: Vec<BrokerId>,
    /// Each topic's leader epochs, indexed by partition id. They show restarts that fall between two snapshots.
    pub leader_epochs: BTreeMap<String, Vec<i32>>,
    /// Whether to go on although the cluster's published rule is unknown, or differs from `rules`.
    pub ignore_cluster_rule: bool,
    /// The memory of the previous step. Without it, the verdict describes only the recent samples.
    pub memory: Option<ProbeMemory>,
    /// Whether the driver tests the features in each step's `probing`.
    pub tests_features: bool,
    /// Whether the driver reads the offsets in each step's `watching`. The first restart then waits for a baseline.
    pub watches_traffic: bool,
    /// The readings since the previous step.
    pub offsets: Vec<OffsetReading>,
    /// The topics and groups whose traffic does not count. A topic includes its groups.
    pub disregard: Vec<String>,
    /// Whether the driver reads each step's `inspecting`, and performs `reassign` actions. Without it, brokers are neither
    /// checked for changes nor kept from leading.
    pub inspects_brokers: bool,
    /// The answers to `inspecting` since the previous step.
    pub inspections: Vec<Inspection>,
    /// The dangerous changes that are intended: the name of a broker config, `records`, or `records:` and a topic.
    pub accept_changes: Vec<String>,
    /// The names of the configs that each topic of the snapshot sets itself, by the source that Kafka states. For a topic
    /// that is not listed, a retention that equals some broker's default is taken as inherited.
    pub topic_overrides: BTreeMap<String, Vec<String>>,
    /// Whether the canary is one broker that leads only canary partitions, in place of a pod. It needs `inspects_brokers`.
    /// The interval and the exemptions are those of `rules`, whose pod need not exist. The default interval is 10.
    pub leader_canary: bool,
    /// The broker of the leader canary. This implies `leader_canary`.
    pub leader_canary_broker: Option<BrokerId>,
    /// Whether the cluster has no rule topic in use, and the driver can create the one in the step's `rule_topic`.
    pub creates_rule_topic: bool,
    /// Why the driver cannot create that topic. The deployment is then rejected.
    pub rule_topic_problem: Option<String>,
    /// The bootstrap servers, separated by commas. The journal records them whenever they lead to its cluster.
    pub address: Option<String>,
    /// Whether an undo may start although the cluster cannot be read, and the journal has not recorded `address`.
    pub allow_unseen_cluster: bool,
    /// With `cancel` and no undo command, whether brokers may lead again although their build has failed or is in doubt.
    pub allow_suspect_leaders: bool,
    /// With `cancel` and no journal, whether to clear the cluster's records of all deployments and suspects.
    pub take_over: bool,
}

impl DeployRequest {
    /// Creates a request with the default options.
    #[must_use]
    pub fn new(cluster: Snapshot, now: u64, build: impl Into<String>) -> Self {
        Self {
            cluster,
            now,
            build: build.into(),
            journal: None,
            first: false,
            commands: Vec::new(),
            rules: None,
            pod_order: Vec::new(),
            at_once: None,
            margin: 0,
            allow_downtime: false,
            voters: None,
            soak_seconds: None,
            deadline_seconds: None,
            has_check: false,
            has_undo: false,
            promote: false,
            retry: false,
            cancel: false,
            has_probe: false,
            samples: Vec::new(),
            thresholds: ProbeThresholds::default(),
            probe_problem: None,
            has_verify: false,
            pause_seconds: 0,
            canary_only: false,
            allow_uncontained: false,
            max_exposure_percent: None,
            hosts: BTreeMap::new(),
            unreachable: Vec::new(),
            leader_epochs: BTreeMap::new(),
            ignore_cluster_rule: false,
            memory: None,
            tests_features: false,
            watches_traffic: false,
            offsets: Vec::new(),
            disregard: Vec::new(),
            inspects_brokers: false,
            inspections: Vec::new(),
            accept_changes: Vec::new(),
            topic_overrides: BTreeMap::new(),
            leader_canary: false,
            leader_canary_broker: None,
            creates_rule_topic: false,
            rule_topic_problem: None,
            address: None,
            allow_unseen_cluster: false,
            allow_suspect_leaders: false,
            take_over: false,
        }
    }

    pub(super) const fn wants_leader_canary(&self) -> bool {
        self.leader_canary || self.leader_canary_broker.is_some()
    }

    /// Returns the controller quorum, if the cluster or the user has stated it.
    pub(super) fn quorum(&self) -> Option<Cow<'_, Quorum>> {
        let given = || self.voters.clone().map(Quorum::new).map(Cow::Owned);
        self.cluster.quorum.as_ref().map(Cow::Borrowed).or_else(given)
    }

    pub(super) fn soak(&self) -> u64 {
        self.soak_seconds.unwrap_or(600).into()
    }

    pub(super) fn deadline(&self) -> u64 {
        self.deadline_seconds.unwrap_or(900).into()
    }

    /// Returns the time limit of a wait for evidence, which a short deadline does not make impossible.
    pub(super) fn evidence_deadline(&self) -> u64 {
        self.deadline().max(self.thresholds.history_seconds().into())
    }

    /// Returns a partition's leader epoch, if it is known.
    pub(super) fn leader_epoch(&self, topic: &str, partition: i32) -> Option<i32> {
        let epoch = self.leader_epochs.get(topic)?.get(usize::try_from(partition).ok()?);
        epoch.copied().filter(|epoch| *epoch >= 0)
    }

    /// Returns whether the command for a broker is running.
    pub(super) fn is_busy(&self, broker: BrokerId) -> bool {
        self.command(Some(broker)).is_some_and(|command| command.exit_code.is_none())
    }

    /// Returns the state of the command for a broker, or of the check command.
    pub(super) fn command(&self, broker: Option<BrokerId>) -> Option<CommandState> {
        self.commands.iter().find(|command| command.broker == broker).copied()
    }
}

/// A command that the driver has started.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct CommandState {
    /// The broker, or `None` for the check command.
    pub broker: Option<BrokerId>,
    /// The exit code, or `None` while it runs.
    pub exit_code: Option<i64>,
}

impl CommandState {
    /// Creates the state of a command.
    #[must_use]
    pub const fn new(broker: Option<BrokerId>, exit_code: Option<i64>) -> Self {
        Self { broker, exit_code }
    }
}
