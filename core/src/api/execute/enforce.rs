//! The decisions of `enforce`: whether a cluster follows its rules, whether moves may start, and which ones.
//!
//! Only the Python driver uses them, so they are not among the named calls.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{Audit, Finding, FindingCode},
    api::{
        audit::current::AuditOptions,
        model::cluster::ClusterModel,
        reassign::planners::{ISOLATE, PlanOptions},
    },
    cluster::{BrokerId, Cluster},
    error::Error,
    reassign::{Goal, Reassigned},
    state::ids_where,
    value::Value,
};

const VOID_RULE: &[FindingCode] = &[FindingCode::RuleIgnored, FindingCode::VacuousIsolation];
const VIOLATIONS: &[FindingCode] = &[FindingCode::CanaryOutsidePod, FindingCode::OrdinaryInsidePod];
const UNPROVEN: &[FindingCode] = &[FindingCode::PodlessBroker, FindingCode::UnknownBroker];
const UNHEALTHY: &[FindingCode] = &[
    FindingCode::OfflineBroker,
    FindingCode::UnknownBroker,
    FindingCode::OfflinePartition,
    FindingCode::UnderMinIsr,
    FindingCode::UnderReplicated,
];

/// The state of a cluster. The first that applies counts.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
enum State {
    RuleUnknown,
    RuleConflict,
    NoRule,
    PartialView,
    Violated,
    /// Another run is moving the only misplaced partitions.
    Pending,
    Unproven,
    Compliant,
}

#[derive(Serialize)]
struct Compliance {
    state: State,
    message: String,
    findings: Vec<Finding>,
    /// The number of partitions that break the rules, without the excluded topics.
    violations: u64,
}

/// Flattening makes it a map, which needs no public class in a binding.
#[derive(Serialize)]
struct Survey {
    #[serde(flatten)]
    compliance: Compliance,
    /// Why no move may start now, if there is a reason.
    obstacle: Option<String>,
    unhealthy: Vec<Finding>,
    avoided: Vec<BrokerId>,
}

/// Returns the findings that have one of these codes, in the order of the codes.
fn with_codes(audit: &Audit, codes: &[FindingCode]) -> Vec<Finding> {
    codes.iter().flat_map(|code| audit.findings.iter().filter(|it| it.code == *code)).cloned().collect()
}

impl Compliance {
    fn new(state: State, message: impl Into<String>) -> Self {
        Self { state, message: message.into(), findings: Vec::new(), violations: 0 }
    }

    /// `whole` is the audit of all topics, and `included` that of those which are not excluded.
    fn of(whole: &Audit, included: &Audit) -> Self {
        if let Some(finding) = with_codes(whole, VOID_RULE).first() {
            return Self::new(State::NoRule, format!("cannot enforce the rules: {}", finding.message));
        }
        if whole.isolation.brokers.part == 0 {
            let message = "there is no rule to enforce; give a canary pod and an interval above 0 or a rule, or publish one";
            return Self::new(State::NoRule, message);
        }
        let violations = included.isolation.violations;
        let findings = with_codes(whole, &[FindingCode::PartialView]);
        if let Some(first) = findings.first() {
            return Self { state: State::PartialView, message: first.message.clone(), findings, violations };
        }
        if violations > 0 {
            let findings = with_codes(included, VIOLATIONS);
            return Self {
                findings,
                violations,
                ..Self::new(State::Violated, "some partitions break the rules")
            };
        }
        let findings = with_codes(included, &[FindingCode::IsolationPending]);
        if let Some(first) = findings.first() {
            return Self { state: State::Pending, message: first.message.clone(), findings, violations };
        }
        let doubts = with_codes(included, UNPROVEN);
        if let Some(first) = doubts.first()
            && included.health.partitions > 0
        {
            let message = format!("isolation is not proven: {}", first.message);
            return Self { state: State::Unproven, message, findings: doubts, violations };
        }
        let podless = with_codes(whole, &[FindingCode::PodlessBroker]);
        Self { findings: podless, ..Self::new(State::Compliant, "every partition follows the rules") }
    }
}

impl ClusterModel<'_> {
    /// Returns the state of the cluster under its rules. `unreachable` are the live brokers that did not respond.
    #[doc(hidden)]
    pub fn enforcement_survey(
        &self,
        excluded: &[String],
        unreachable: &[BrokerId],
        is_throttled: bool,
        ignores_cluster_rule: bool,
    ) -> Result<impl Serialize + use<>, Error> {
        let options = AuditOptions::default().allow_empty(true);
        let whole = self.inspect(&options)?;
        let compliance = match self.unusable_rule() {
            Some(compliance) if !ignores_cluster_rule => compliance,
            _ if excluded.iter().all(|name| self.topic(name).is_none()) => Compliance::of(&whole, &whole),
            _ => {
                let mut included = self.current()?.clone();
                included.topics.retain(|topic| !excluded.contains(&topic.name));
                let included = ClusterModel::of(Some(&self.cluster), Some(&included), &[]);
                Compliance::of(&whole, &included.inspect(&options)?)
            }
        };
        let unhealthy = with_codes(&whole, UNHEALTHY);
        let obstacle = if matches!(compliance.state, State::PartialView) {
            Some(compliance.message.clone())
        } else if let Some(finding) = unhealthy.first() {
            Some(format!("the cluster is unhealthy: {}", finding.message))
        } else if let Some(id) = unreachable.iter().min() {
            Some(format!("broker {id} does not respond"))
        } else if is_throttled && whole.health.moving > 0 {
            // A broker has one rate for all reassignments.
            Some("another reassignment is in progress, and the throttle could change its rate".into())
        } else {
            None
        };
        Ok(Survey { compliance, obstacle, unhealthy, avoided: self.avoided_brokers() })
    }

    /// Like `isolate` with this request, but plans only the moves that are safe to start unattended. None goes to a doubtful
    /// broker.
    #[doc(hidden)]
    pub fn enforcement_plan(&self, request: &Value) -> Result<Reassigned, Error> {
        let (mut model, mut options): (_, PlanOptions) = self.with_request(&ISOLATE, request)?;
        // A topic may be excluded before it exists.
        options.exclude_topics.retain(|name| self.topic(name).is_some());
        let avoided = self.avoided_brokers();
        let mut brokers = self.brokers().to_vec();
        for broker in &mut brokers {
            broker.cordoned |= avoided.contains(&broker.id);
        }
        model.cluster.cluster = Cluster::new(brokers)?;
        let mut task = model.task(Goal::Isolate, &options.partial(true))?;
        task.is_unattended = true;
        model.run(&task)
    }

    /// Reports a published rule that cannot be read, or that differs from the one in use.
    fn unusable_rule(&self) -> Option<Compliance> {
        let published = self.published.as_ref()?;
        if let Some(problem) = &published.problem {
            return Some(Compliance::new(
                State::RuleUnknown,
                format!("the cluster's rule is unknown: {problem}"),
            ));
        }
        Some(Compliance::new(State::RuleConflict, published.difference(self.brokers(), &self.cluster.rules)?))
    }

    /// Returns the brokers that get no replica, because they have no pod or are retiring.
    fn avoided_brokers(&self) -> Vec<BrokerId> {
        ids_where(self.brokers(), |it| it.pod.is_none() || self.cluster.marks.is_retiring(it.id))
    }
}
