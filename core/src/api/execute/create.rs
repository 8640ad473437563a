//! `createStep`: the requests that create a placement, for a driver without a journal.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};
use serde::Serialize;

use crate::{
    analysis::{
        Consent, Counts, Creation, Finding, FindingCode, Proposal, Purpose, Severity, unless_accepted,
    },
    api::{
        model::cluster::ClusterModel,
        placement::export::planned,
        request::{
            declared::{Declared, Signature, fields},
            parts,
        },
    },
    error::{Error, listed},
    execute::{ClusterAction, Remaining, StepStatus, requests_for},
    formats::{is_placement, or_file_name, placement_details_from},
    sorting::CollectByInsertion as _,
    state::{Published, sort_rows},
    value::{Top, Value},
};

const FIELDS: &[Declared] = fields! {
    /// A result of `place` or `addPartitions`.
    placement: "savedPlan",
    /// Whether to go on although the cluster's rule is unknown, or is not that of the placement.
    ignore_cluster_rule: "flag",
};

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a createStep request",
    groups: &[FIELDS, parts::BROKERS, parts::CURRENT],
    required: &["placement", "brokers", "current"],
};

/// The requests that create a placement on a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) struct CreateStep {
    /// `confirm` if a topic has actions, `done` if the cluster has all the partitions, or else `rejected`.
    status: StepStatus,
    /// The findings of `validate`, and any about the rule. The reason for a rejection comes first.
    findings: Vec<Finding>,
    /// The topics, in the order of the placement. Empty if an error applies to all of them.
    topics: Vec<TopicStep>,
}

/// What to do for one topic. With neither actions nor an error, the cluster already has its partitions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) struct TopicStep {
    /// The topic name.
    name: String,
    /// The requests to send, in order. A topic has several only if it exceeds the limit of one request.
    actions: Vec<ClusterAction>,
    /// Why the topic cannot be created or grown.
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<String>,
}

/// Returns the step for a request as plain data.
pub(crate) fn create_step(cluster: &ClusterModel<'_>, request: &Value) -> Result<CreateStep, Error> {
    SIGNATURE.open(request, |object| {
        let field = object.required("placement", "a result of place")?;
        let parsed = match field.value() {
            Value::Text(text) => {
                let source = field.path();
                Some(Value::from_json(&source, text).map_err(|error| or_file_name(&source, text, error))?)
            }
            _ => None,
        };
        let placement = parsed.as_ref().unwrap_or(field.value());
        if !is_placement(placement) {
            return Err(field.expected(format_args!("a result of place (only apply moves replicas)")));
        }
        let ignores_rule = object.flag_or("ignoreClusterRule", false)?;
        cluster.borrowed().with_arguments(&object)?.create(placement, ignores_rule)
    })
}

impl ClusterModel<'_> {
    fn create(&self, placement: &Value, ignores_rule: bool) -> Result<CreateStep, Error> {
        self.listed_brokers()?;
        self.current()?;
        let (plan, details) =
            (planned(placement)?, placement_details_from(&Top::new("placement", placement).field())?);
        let mut rows = plan.rows();
        sort_rows(&mut rows);
        let remaining = self.cluster.judged(|judge| Remaining::of(&rows, &details, self.topics(), judge))?;
        let new: Vec<_> = remaining.creations.iter().flat_map(|creation| creation.rows).copied().collect();
        let purpose = Purpose::Create(Consent { broken_rule: ignores_rule, ..Consent::default() });
        let mut checked = self.review(Proposal { purpose, ..Proposal::new(&new, &details) }, None)?.findings;
        let mut findings =
            Vec::from_iter(self.rule_finding(placement, &checked, unless_accepted(ignores_rule)));
        findings.extend(self.earlier_errors(placement));
        if !ignores_rule {
            findings.extend(pod_errors(placement, &checked));
        }
        // The first finding has reported an unknown rule.
        checked.retain(|it| it.code != FindingCode::RuleUnknown);
        findings.append(&mut checked);
        findings.extend(remaining.finding());
        Counts::ordered(&mut findings);
        // The error of one topic does not stop the others.
        if let Some(at) = findings.iter().position(|it| it.severity == Severity::Error && it.topic.is_none())
        {
            findings.swap(0, at);
            return Ok(CreateStep { status: StepStatus::Rejected, findings, topics: Vec::new() });
        }
        let topics = topic_steps(placement, &remaining.creations, &findings);
        let status = if topics.iter().any(|topic| !topic.actions.is_empty()) {
            StepStatus::Confirm
        } else if topics.iter().any(|topic| topic.error.is_some()) {
            StepStatus::Rejected
        } else {
            StepStatus::Done
        };
        Ok(CreateStep { status, findings, topics })
    }

    /// Returns the errors that follow from how a placement was made, and that this cluster may not show.
    fn earlier_errors(&self, placement: &Value) -> Vec<Finding> {
        let mut findings = Vec::new();
        let lacks_all_racks =
            |it: &Value| it.text_at("code") == Some("RACKS_UNKNOWN") && it.at("brokers").is_none();
        if items(placement, "warnings").iter().any(lacks_all_racks) {
            let message = "the placement was made without the brokers' racks, so replicas may share one; give \
                           racks, or set rackAware to false, and place again";
            findings.push(Finding::new(FindingCode::RacksUnknown, Severity::Error, message));
        }
        if let Some(message) =
            message_in(placement, "warnings", "DISK_FULL").filter(|_| self.details.disks.is_empty())
        {
            findings.push(Finding::new(FindingCode::DiskFull, Severity::Error, message));
        }
        findings
    }

    /// Returns a finding unless the placement is known to follow the rule that the cluster has now.
    fn rule_finding(&self, placement: &Value, checked: &[Finding], severity: Severity) -> Option<Finding> {
        let of = |code| checked.iter().filter(move |finding| finding.code == code);
        let unknown_now = of(FindingCode::RuleUnknown).next().map(|finding| finding.message.as_str());
        if let Some(message) = message_in(placement, "warnings", "RULE_UNKNOWN").or(unknown_now) {
            return Some(Finding::new(FindingCode::RuleUnknown, severity, message));
        }
        let broken: BTreeSet<_> =
            of(FindingCode::IsolationBroken).filter_map(|it| it.topic.as_ref()).collect();
        let is_published = self.published.as_ref().is_some_and(Published::has_rules);
        let message = match message_in(placement, "notes", "RULE_REPLACED").filter(|_| is_published) {
            Some(what_if) => format!("the placement was not made under the published rule ({what_if})"),
            None if broken.is_empty() => return None,
            None => format!(
                "the placement of {} breaks the cluster's rule; read the cluster, and place again",
                listed(&broken)
            ),
        };
        Some(Finding::new(FindingCode::RuleConflict, severity, message))
    }
}

/// Returns a step for each topic that was placed, that failed, or that a topics file found to exist.
fn topic_steps(placement: &Value, creations: &[Creation<'_>], findings: &[Finding]) -> Vec<TopicStep> {
    let creations: BTreeMap<_, _> = creations.iter().map(|it| (it.topic, it)).collect_by_insertion();
    let errors = findings.iter().rev().filter(|finding| finding.severity == Severity::Error);
    let errors: BTreeMap<_, _> =
        errors.filter_map(|it| Some((it.topic.as_deref()?, it.message.as_str()))).collect_by_insertion();
    let mut seen = BTreeSet::new();
    let step = |topic: &Value| {
        let name = topic.text_at("name")?;
        let failure = topic.at("error").and_then(|error| error.text_at("message"));
        let error = failure.or(errors.get(name).copied()).map(String::from);
        let actions = creations.get(name).filter(|_| error.is_none()).map(|it| requests_for(it));
        let step = TopicStep { name: name.into(), actions: actions.unwrap_or_default(), error };
        seen.insert(step.name.clone()).then_some(step)
    };
    items(placement, "topics").iter().chain(items(placement, "existing")).filter_map(step).collect()
}

/// Returns the errors about the pods and the rule that a placement was made with, unless the cluster shows them too.
fn pod_errors(placement: &Value, checked: &[Finding]) -> Vec<Finding> {
    let mut findings = Vec::new();
    for code in [FindingCode::PodsWithoutRule, FindingCode::RuleIgnored, FindingCode::PodlessBroker] {
        if let Some(error) = finding_in(placement, "warnings", code.name())
            && error.text_at("severity") == Some("error")
            && checked.iter().all(|it| it.code != code)
        {
            findings.push(Finding::new(code, Severity::Error, error.text_at("message").unwrap_or_default()));
        }
    }
    findings
}

fn items<'v>(result: &'v Value, list: &str) -> &'v [Value] {
    if let Some(Value::List(items)) = result.at(list) { items } else { &[] }
}

/// Returns the message of the first warning or note with this code.
fn message_in<'v>(result: &'v Value, list: &str, code: &str) -> Option<&'v str> {
    finding_in(result, list, code)?.text_at("message")
}

/// Returns the first finding with this code, which is the most severe.
fn finding_in<'v>(result: &'v Value, list: &str, code: &str) -> Option<&'v Value> {
    items(result, list).iter().find(|item| item.text_at("code") == Some(code))
}
