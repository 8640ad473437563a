//! `publishStep`: what to write to a cluster so that it knows its pods and rules.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{Counts, Finding, FindingCode, Severity, Verdict, first_unknown, ignored_rules},
    api::{
        execute::publish_risks::ended_exemptions,
        model::cluster::ClusterModel,
        request::{
            declared::{Declared, Signature, fields},
            inputs::log_from,
            parts,
        },
    },
    cluster::{Broker, BrokerId},
    error::{Error, ErrorCode, named},
    execute::{
        ClusterAction, REQUIRED_CONFIGS, RuleLog, RuleRecord, RuleTopicSetup, StepStatus, mark_records,
        rule_record,
    },
    formats::refused,
    limits::{MAX_NAME_BYTES, MAX_RECORD_BYTES},
    placement::RULE_TOPIC,
    state::{
        ClusterState, Marks, Published, RuleSource, ids_where, pod_members, rules_text, same_rules,
        unfit_topic,
    },
    value::{Object, Value, brief, cut, quoted},
};

const FIELDS: &[Declared] = fields! {
    /// The rule topic, read just now to its end. Omit it if the topic does not exist.
    log: "ruleLog",
    /// Whether to withdraw the rules.
    withdraw: "flag",
    /// The `revision` of the step that the user has confirmed.
    revision: "text",
    /// Whether to replace records that cannot be read.
    ignore_cluster_rule: "flag",
    /// Whether the rules may end an exemption that is published.
    allow_fewer_exemptions: "flag",
    /// Whether the pods may spread partitions over fewer racks than the cluster could.
    allow_fewer_racks: "flag",
    /// Who publishes, for readers to display.
    by: "text",
    /// The current time, for readers to display.
    at: "text",
};

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a publishStep request",
    groups: &[parts::BROKERS, parts::CURRENT, parts::RULES, FIELDS],
    required: &["brokers"],
};

/// The next step of publishing or withdrawing a cluster's pods and rules.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) struct PublishStep {
    /// `confirm` if there is something to write, `done` if there is not, or `rejected`.
    pub status: StepStatus,
    /// What will happen, or has happened.
    pub message: String,
    /// The differences from what the cluster has now, one sentence each.
    pub changes: Vec<String>,
    /// Identifies what the cluster has now. Pass it to the call whose `records` are written.
    pub revision: String,
    /// The action that creates the rule topic, if it does not exist.
    pub creation: Option<ClusterAction>,
    /// The configs of the topic. Without a `creation`, set them on the existing topic once the `moves` have finished.
    pub topic_configs: BTreeMap<&'static str, String>,
    /// The tombstones of unreadable records. Write them before taking the lease.
    pub repairs: Vec<RuleRecord>,
    /// The records to write while holding the lease.
    pub records: Vec<RuleRecord>,
    /// The overall result of the findings: fine if there are no warnings or errors.
    pub verdict: Verdict,
    /// The number of findings of each severity.
    pub counts: Counts,
    /// The obstacles and risks.
    pub findings: Vec<Finding>,
    /// The reassignments that replicate an existing topic outside the isolated pods, before it gets its first rule.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub moves: Vec<ClusterAction>,
    /// The names of the `topicConfigs` that the rule depends on. Leave out any other that the cluster rejects.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub required_configs: Vec<&'static str>,
    /// Whether the topic has records that cannot be read, which `ignoreClusterRule` replaces.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(extend("const" = true)))]
    pub has_unreadable_records: bool,
}

/// Returns the step for a request as plain data.
pub(crate) fn publish_step(cluster: &ClusterModel<'_>, request: &Value) -> Result<PublishStep, Error> {
    SIGNATURE.open(request, |object| cluster.borrowed().with_arguments(&object)?.publish(&object))
}

impl ClusterModel<'_> {
    fn publish(&self, object: &Object<'_>) -> Result<PublishStep, Error> {
        self.ruled_brokers()?;
        let text = |name| object.optional_text(name, "a text", MAX_NAME_BYTES);
        let log = object.get("log")?.as_ref().map(log_from).transpose()?;
        let withdraws = object.flag_or("withdraw", false)?;
        let label = |name| Ok::<_, Error>(text(name)?.map(|it| cut(it).into()));
        let mut new = Published { by: label("by")?, at: label("at")?, ..Published::default() };
        let mut findings = Vec::new();
        let given = if withdraws { Marks::default() } else { self.settings().own_marks() };
        // The topic can record brokers on a cluster that has no rule.
        let only_marks = !given.is_empty() && self.rules().is_empty();
        if !withdraws && !only_marks {
            (new.rules, new.pods) = (self.cluster.rules.clone(), pod_members(self.brokers()));
            findings = self.risks()?;
        }
        let revision = log.as_ref().unwrap_or(&RuleLog::default()).revision();
        let holds_rule = log.as_ref().is_some_and(RuleLog::has_rule_record);
        if holds_rule && !withdraws {
            findings.extend(self.topic_risks());
        }
        let mut reject = |code, message: String| findings.push(Finding::new(code, Severity::Error, message));
        let stored = log.as_ref().map_or(Ok(None), RuleLog::publication);
        if let (Err(problem), false) = (&stored, object.flag_or("ignoreClusterRule", false)?) {
            reject(FindingCode::RuleUnknown, format!("the cluster's rule is unknown: {problem}"));
        }
        let old = stored.clone().ok().flatten();
        if text("revision")?.is_some_and(|confirmed| confirmed != revision) {
            let by = old.as_ref().and_then(|it| it.by.as_deref()).unwrap_or("someone else");
            reject(FindingCode::PlanStale, format!("{by} has published meanwhile; review the change again"));
        }
        let step =
            PublishStep { revision, has_unreadable_records: stored.is_err(), ..PublishStep::default() };
        let mut changes = changes(old.as_ref().unwrap_or(&Published::default()), &new);
        let keeps_rule = old.is_some() && changes.is_empty();
        if !keeps_rule && !new.rules.as_slice().is_empty() {
            let allows = |name| object.flag_or(name, false);
            let allows_fewer = allows("allowFewerExemptions")?;
            findings.extend(old.as_ref().and_then(|old| ended_exemptions(old, &new, allows_fewer)));
            findings.extend(self.small_pods(allows("allowFewerRacks")?)?);
        }
        let marked = old.as_ref().map(Published::marks).unwrap_or_default();
        let marks = marked.with(&given);
        let added = marks.without(&marked);
        self.check_known("retiring", &added.retiring)?;
        self.check_known("demoted", &added.demoted)?;
        let recorded = describe_marks(&added);
        changes.extend(recorded.iter().cloned());
        changes.extend(stored.err().map(|problem| format!("discard what cannot be read: {problem}")));
        let (counts, is_unchanged) = (
            Counts::ordered(&mut findings),
            changes.is_empty() && log.as_ref().is_none_or(RuleLog::is_unused) == old.is_none(),
        );
        let step = PublishStep { verdict: counts.verdict(), counts, findings, ..step };
        if step.counts.error > 0 {
            return Ok(PublishStep {
                status: StepStatus::Rejected,
                message: "nothing was published".into(),
                ..step
            });
        }
        if is_unchanged {
            let message = if only_marks {
                "the cluster already records these brokers".into()
            } else {
                format!("the cluster already has {}", rules_text(&new.rules))
            };
            return Ok(PublishStep { status: StepStatus::Done, message, ..step });
        }
        let record = rule_record(&new);
        if let Some(size) = record.value.as_ref().map(String::len).filter(|size| *size > MAX_RECORD_BYTES) {
            let what =
                format_args!("the pods and rules take {size} bytes, but the limit is {MAX_RECORD_BYTES}");
            return Err(refused("rules", ErrorCode::LimitExceeded, what, &size));
        }
        let mut step = PublishStep {
            status: StepStatus::Confirm,
            message: if withdraws {
                "withdraw the rule".into()
            } else if (only_marks || keeps_rule) && !recorded.is_empty() {
                recorded.join("; ")
            } else {
                format!("publish {}", rules_text(&new.rules))
            },
            changes,
            repairs: log.as_ref().map(RuleLog::repairs).unwrap_or_default(),
            records: (!keeps_rule)
                .then_some(record)
                .into_iter()
                .chain(mark_records(old.as_ref().unwrap_or(&Published::default()), &marks))
                .collect(),
            ..step
        };
        if !holds_rule {
            self.prepare_topic(&mut step, log.is_some())?;
        }
        if !step.topic_configs.is_empty() {
            step.required_configs = REQUIRED_CONFIGS.into();
            step.changes.extend(
                step.creation.is_none().then(|| format!("make topic {RULE_TOPIC} a compacted topic")),
            );
        }
        Ok(step)
    }

    /// Rejects a record for a broker that the cluster does not have, which no plan could remove again.
    fn check_known(&self, field: &'static str, ids: &[BrokerId]) -> Result<(), Error> {
        let no_topics = ClusterState::default();
        let state = self.topics().unwrap_or(&no_topics);
        let Some(id) = first_unknown(ids, self.brokers(), state) else { return Ok(()) };
        let what =
            format_args!("the cluster has no broker {id}. Correct the id, or remove it from your settings");
        Err(refused(field, ErrorCode::BrokerIdNotRegistered, what, &id).with_number("broker", id))
    }

    /// Returns what speaks against publishing this cluster's pods and rules.
    fn risks(&self) -> Result<Vec<Finding>, Error> {
        if self.rules().is_empty() {
            let message =
                "canary: missing; expected the rule to publish. To remove a published rule, withdraw it";
            return Err(Error::new(ErrorCode::InvalidRequest, message).with_field("canary"));
        }
        let mut findings = Vec::new();
        self.cluster.judged(|judge| {
            ignored_rules(judge, &mut findings);
            Ok(())
        })?;
        let mut add = |code, severity, message: String| findings.push(Finding::new(code, severity, message));
        if !self.brokers().iter().any(|broker| self.is_stable(broker)) {
            let message =
                format!("no usable broker has a pod without a rule, so none can hold topic {RULE_TOPIC}");
            add(FindingCode::NoWorkingPod, Severity::Error, message);
        }
        let podless = ids_where(self.brokers(), |broker| broker.pod.is_none());
        if !podless.is_empty() {
            let message =
                format!("no pod is given for {}, where any partition may then be placed", named(&podless));
            add(FindingCode::PodlessBroker, Severity::Warning, message);
        }
        let declared = self.published.as_ref().filter(|it| it.source == RuleSource::Brokers);
        if let Some(difference) = declared.and_then(|it| it.difference(self.brokers(), &self.cluster.rules)) {
            let message = format!("{difference}; the broker configs set those, so change them there");
            add(FindingCode::RuleConflict, Severity::Error, message);
        }
        Ok(findings)
    }

    fn is_stable(&self, broker: &Broker) -> bool {
        let is_outside = |pod: &String| self.rules().iter().all(|it| it.pod != *pod);
        broker.is_usable()
            && !self.cluster.marks.is_retiring(broker.id)
            && (self.rules().is_empty() || broker.pod.as_ref().is_some_and(is_outside))
    }

    /// Adds what creates the rule topic, or what makes one fit that holds no rule yet.
    fn prepare_topic(&self, step: &mut PublishStep, exists: bool) -> Result<(), Error> {
        let topic = self.topic(RULE_TOPIC).filter(|_| exists);
        // A move to a stopped broker would not finish.
        let is_candidate = |broker: &&Broker| self.is_stable(broker) && !(exists && broker.fenced);
        let stable: Vec<Broker> = self.brokers().iter().filter(is_candidate).cloned().collect();
        if exists && (topic.is_none() || stable.is_empty()) {
            if topic.and_then(unfit_topic).is_some() {
                step.topic_configs = [("cleanup.policy", "compact".into())].into();
            }
            return Ok(());
        }
        let setup = RuleTopicSetup::new(stable, &self.cluster.marks, self.topics(), topic)?;
        if setup.creation.is_some() || !setup.moves.is_empty() {
            step.changes.push(setup.describe());
        }
        (step.creation, step.moves, step.topic_configs) = (setup.creation, setup.moves, setup.topic_configs);
        Ok(())
    }

    /// Returns the findings about a rule topic that is in use.
    fn topic_risks(&self) -> Vec<Finding> {
        let Some(topic) = self.topic(RULE_TOPIC) else { return Vec::new() };
        let unfit = unfit_topic(topic)
            .map(|problem| Finding::new(FindingCode::RuleUnknown, Severity::Error, problem));
        let is_single = topic.partitions.first().is_some_and(|now| now.replicas.len() == 1);
        let message = format_args!(
            "topic {RULE_TOPIC} has one replica, so one broker can block every run; raise its replication factor"
        );
        let has_room = self.brokers().iter().filter(|broker| self.is_stable(broker)).nth(1).is_some();
        unfit
            .into_iter()
            .chain(
                (is_single && has_room)
                    .then(|| Finding::new(FindingCode::SingleReplica, Severity::Warning, message)),
            )
            .collect()
    }
}

fn describe_marks(marks: &Marks) -> Vec<String> {
    let states = [(&marks.retiring, "retiring"), (&marks.demoted, "demoted")];
    let given = states.into_iter().filter(|(ids, _)| !ids.is_empty());
    given.map(|(ids, state)| format!("record {} as {state}", named(ids))).collect()
}

fn changes(old: &Published, new: &Published) -> Vec<String> {
    let mut changes = Vec::new();
    if !same_rules(&old.rules, &new.rules) {
        changes.push(format!("change from {} to {}", rules_text(&old.rules), rules_text(&new.rules)));
    }
    let mut moved: BTreeMap<(Option<&str>, Option<&str>), Vec<BrokerId>> = BTreeMap::new();
    for id in old.pods.values().chain(new.pods.values()).flatten() {
        moved.entry((old.pod_of(*id), new.pod_of(*id))).or_default().push(*id);
    }
    for ((before, after), mut ids) in moved.into_iter().filter(|((before, after), _)| before != after) {
        ids.sort_unstable();
        ids.dedup();
        let (ids, pod) = (named(&ids), |name: &str| format!("{}", quoted(&format!("{}", brief(name)))));
        changes.push(match (before, after) {
            (Some(before), Some(after)) => {
                format!("move {ids} from pod {} to pod {}", pod(before), pod(after))
            }
            (None, after) => format!("put {ids} in pod {}", pod(after.unwrap_or_default())),
            (Some(before), None) => format!("remove {ids} from pod {}", pod(before)),
        });
    }
    changes
}
