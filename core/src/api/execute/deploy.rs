//! Reads the request of `deployStep`.

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use super::{
    inputs::{OBSERVATION, OVERRIDE, RULE_TOPIC, RUN, cluster_from, now_from},
    inspections::{self, TOPIC_OVERRIDES, accepted_from, inspections_from, overrides_from},
    offsets::{self, disregard_from, memory_from, readings_from},
    probe::{samples_from, thresholds_from},
};
use crate::{
    api::request::{
        declared::{Declared, Signature, fields},
        inputs::ids_from_input,
        parts,
    },
    cluster::BrokerId,
    error::{Error, ErrorCode},
    execute::{CommandState, DeployJournal, DeployRequest},
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_PARTITIONS, MAX_TEXT_BYTES, MAX_TOPICS},
    value::{Field, Object, Value},
};

const FIELDS: &[Declared] = fields! {
    /// Identifies the build. Only the same build resumes a journal.
    build: "text",
    /// The commands that this driver started most recently.
    commands: "commands",
    /// The pods to deploy first, in order.
    pod_order: "names",
    /// The maximum number of brokers down at once. Defaults to 1.
    at_once: "integer",
    /// The number of in-sync replicas to keep above the minimum.
    margin: "integer",
    /// Whether to restart brokers that interrupt service even on a healthy cluster.
    allow_downtime: "flag",
    /// The quorum's voters, if the snapshot lacks them.
    voters: "integers",
    /// How long to watch the canary pod. Defaults to 600.
    soak_seconds: "integer",
    /// The time limit of each restart and each wait. Defaults to 900.
    deadline_seconds: "integer",
    /// Whether the driver has a check command.
    has_check: "flag",
    /// Whether the driver has an undo command.
    has_undo: "flag",
    /// Whether the user agrees to go on after the soak.
    promote: "flag",
    /// Whether to repeat the step that failed or was interrupted.
    retry: "flag",
    /// Whether the driver runs the probe.
    has_probe: "flag",
    /// The probe's recent samples.
    samples: "samples",
    /// The limits of the probe's verdict.
    thresholds: "thresholds",
    /// Why the driver cannot run the probe. The deployment is then rejected.
    probe_problem: "text",
    /// Whether the driver has a command that confirms a broker's build.
    has_verify: "flag",
    /// How long to wait between two restarts.
    pause_seconds: "integer",
    /// Whether brokers outside the canary pod must not be restarted.
    canary_only: "flag",
    /// Whether to deploy although the canary pod cannot contain a bad build.
    allow_uncontained: "flag",
    /// The highest acceptable share of partitions with a replica in the canary pod.
    max_exposure_percent: "integer",
    /// The brokers' hosts, for the commands.
    hosts: "hosts",
    /// The brokers that did not answer while the snapshot was taken.
    unreachable: "integers",
    /// Each topic's leader epochs, in partition order. They show restarts that fall between two snapshots.
    leader_epochs: "leaderEpochs",
};

const LEADER_CANARY: &[Declared] = fields! {
    /// Whether the canary is one broker that leads only canary partitions, in place of a pod. It needs `inspectsBrokers`.
    leader_canary: "flag",
    /// The broker of the leader canary. This implies `leaderCanary`.
    leader_canary_broker: "integer",
};

const SAFEGUARDS: &[Declared] = fields! {
    /// The bootstrap servers, separated by commas. The journal records them whenever they lead to its cluster.
    address: "text",
    /// Whether an undo may start although the cluster cannot be read, and the journal has not recorded `address`.
    allow_unseen_cluster: "flag",
    /// With `cancel` and no undo command, whether brokers may lead again although their build has failed or is in doubt.
    allow_suspect_leaders: "flag",
    /// With `cancel` and no journal, whether to clear the cluster's records of all deployments and suspects.
    take_over: "flag",
};

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a deployStep request",
    groups: &[
        OBSERVATION,
        RUN,
        FIELDS,
        parts::RULES,
        parts::RACK_AWARE,
        OVERRIDE,
        offsets::FIELDS,
        offsets::DISREGARD,
        inspections::FIELDS,
        TOPIC_OVERRIDES,
        LEADER_CANARY,
        RULE_TOPIC,
        SAFEGUARDS,
    ],
    required: &["cluster", "now", "build"],
};

impl DeployRequest {
    /// Reads a request from plain data, with the names of its fields in camelCase.
    ///
    /// `cluster` and `journal` are text. The pods and rules are in `brokers`, `canary`, `rules` and `rackAware`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        SIGNATURE.open(request, |object| {
            let number = |name| object.optional_number(name, i32::MAX, ErrorCode::InvalidRequest);
            let text = |name, what| {
                Ok::<_, Error>(object.optional_text(name, what, MAX_NAME_BYTES)?.map(String::from))
            };
            let journal = object.optional_text("journal", "a journal", MAX_TEXT_BYTES)?;
            let pod = |field: Field<'_>| field.text("a pod's name", MAX_NAME_BYTES).map(String::from);
            let (cluster, rules) = cluster_from(&object)?;
            Ok(Self {
                cluster,
                now: now_from(&object)?,
                build: object.text("build", "a name for the build", MAX_TEXT_BYTES)?.into(),
                journal: journal.map(DeployJournal::from_text).transpose()?,
                first: object.flag_or("first", false)?,
                commands: list_from(object.get("commands")?, "commands", command_from)?,
                rules,
                pod_order: list_from(object.get("podOrder")?, "pods", pod)?,
                at_once: number("atOnce")?,
                margin: object.optional_id("margin")?.map_or(0, i32::unsigned_abs),
                allow_downtime: object.flag_or("allowDowntime", false)?,
                voters: object.get("voters")?.as_ref().map(ids_from_input).transpose()?,
                soak_seconds: object.optional_id("soakSeconds")?.map(i32::unsigned_abs),
                deadline_seconds: number("deadlineSeconds")?,
                has_check: object.flag_or("hasCheck", false)?,
                has_undo: object.flag_or("hasUndo", false)?,
                promote: object.flag_or("promote", false)?,
                retry: object.flag_or("retry", false)?,
                cancel: object.flag_or("cancel", false)?,
                has_probe: object.flag_or("hasProbe", false)?,
                samples: samples_from(&object)?,
                thresholds: thresholds_from(&object)?,
                probe_problem: text("probeProblem", "a reason")?,
                has_verify: object.flag_or("hasVerify", false)?,
                pause_seconds: object.optional_id("pauseSeconds")?.map_or(0, i32::unsigned_abs),
                canary_only: object.flag_or("canaryOnly", false)?,
                allow_uncontained: object.flag_or("allowUncontained", false)?,
                max_exposure_percent: object.optional_number(
                    "maxExposurePercent",
                    100,
                    ErrorCode::InvalidRequest,
                )?,
                hosts: list_from(object.get("hosts")?, "hosts", host_from)?
                    .into_iter()
                    .filter(is_host_name)
                    .collect(),
                unreachable: object.get("unreachable")?.as_ref().map_or(Ok(Vec::new()), ids_from_input)?,
                leader_epochs: epochs_from(&object)?,
                ignore_cluster_rule: object.flag_or("ignoreClusterRule", false)?,
                memory: memory_from(&object)?,
                tests_features: object.flag_or("testsFeatures", false)?,
                watches_traffic: object.flag_or("watchesTraffic", false)?,
                offsets: readings_from(&object)?,
                disregard: disregard_from(&object)?,
                inspects_brokers: object.flag_or("inspectsBrokers", false)?,
                inspections: inspections_from(&object)?,
                accept_changes: accepted_from(&object)?,
                topic_overrides: overrides_from(&object)?,
                leader_canary: object.flag_or("leaderCanary", false)?,
                leader_canary_broker: object.optional_id("leaderCanaryBroker")?,
                creates_rule_topic: object.flag_or("createsRuleTopic", false)?,
                rule_topic_problem: text("ruleTopicProblem", "a reason")?,
                address: text("address", "the bootstrap servers")?,
                allow_unseen_cluster: object.flag_or("allowUnseenCluster", false)?,
                allow_suspect_leaders: object.flag_or("allowSuspectLeaders", false)?,
                take_over: object.flag_or("takeOver", false)?,
            })
        })
    }
}

fn list_from<T>(
    field: Option<Field<'_>>,
    what: &str,
    read: impl Fn(Field<'_>) -> Result<T, Error>,
) -> Result<Vec<T>, Error> {
    field.map_or(Ok(Vec::new()), |field| field.list(what, MAX_BROKERS)?.map(read).collect())
}

fn command_from(field: Field<'_>) -> Result<CommandState, Error> {
    let command = field.object("a command", &["broker", "exitCode"])?;
    Ok(CommandState::new(command.optional_id("broker")?, command.optional_wide("exitCode")?))
}

fn host_from(field: Field<'_>) -> Result<(BrokerId, String), Error> {
    let entry = field.object("a broker's host", &["broker", "host"])?;
    Ok((entry.id("broker", "the broker's id")?, entry.text("host", "a host name", MAX_NAME_BYTES)?.into()))
}

/// A broker chooses the host that it advertises. One that a command could take for an option or for code stays unknown.
fn is_host_name((_, host): &(BrokerId, String)) -> bool {
    let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || ".-_:%[]".contains(letter);
    !host.is_empty() && !host.starts_with('-') && host.chars().all(is_allowed)
}

fn epochs_from(object: &Object<'_>) -> Result<BTreeMap<String, Vec<i32>>, Error> {
    let Some(field) = object.get("leaderEpochs")? else { return Ok(BTreeMap::new()) };
    let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
    let topics = field.entries("leader epochs by topic", MAX_TOPICS)?;
    topics.map(|(topic, epochs)| Ok((topic.into(), epochs.ids("leader epochs", most)?))).collect()
}
