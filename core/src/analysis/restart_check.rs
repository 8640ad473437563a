//! Decides whether one broker may be stopped now.
//!
//! A rollout says which brokers could restart if nothing else happens. Someone who restarts them one after another also needs
//! the previous broker to be back, so this check waits for the whole cluster.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};
use serde::Serialize;

use super::{
    Counts, Finding, FindingCode, Judge, NotChecked, Overview, Problems, Rollout, Severity, Verdict, lagging,
    plan_checks::receivers::END_DEPLOYMENT, with_replicas,
};
use crate::{
    cluster::BrokerId,
    error::{are, count_of, listed, named},
    placement::RULE_TOPIC,
    state::{ClusterState, Published, Quorum, ids_where, missing},
    value::brief,
};

/// The findings of a rollout that speak against every restart.
const DOUBTS: [FindingCode; 5] = [
    FindingCode::IsrUnknown,
    FindingCode::MinIsrUnknown,
    FindingCode::PartialView,
    FindingCode::QuorumUnknown,
    FindingCode::RuleUnknown,
];

/// Whether a broker may be stopped now.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RestartCheck {
    /// The broker.
    pub broker: BrokerId,
    /// Whether it may be stopped now.
    pub allowed: bool,
    /// Why it may not, or `None` if it may.
    pub reason: Option<String>,
    /// The overall result: fine if the restart is allowed.
    pub verdict: Verdict,
    /// The number of findings of each severity.
    pub counts: Counts,
    /// All reasons against the restart.
    pub findings: Vec<Finding>,
    /// Checks that were skipped because of missing input.
    pub not_checked: Vec<NotChecked>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// The answer in words.
    pub overview: Overview,
}

/// The cluster in which a broker is to restart.
#[derive(Clone, Copy)]
pub(crate) struct RestartFacts<'a> {
    pub(crate) current: &'a ClusterState,
    pub(crate) judge: &'a Judge<'a>,
    pub(crate) quorum: Option<&'a Quorum>,
    pub(crate) published: Option<&'a Published>,
}

impl RestartCheck {
    /// Checks one broker of a rollout.
    pub(crate) fn new(broker: BrokerId, order: Rollout, facts: RestartFacts<'_>) -> Self {
        let mut findings = Vec::from_iter(unfinished_deployment(facts, &order));
        // A broker that is down serves nobody, and the others may be waiting for it.
        if facts.judge.is_up(broker) {
            let others = other_brokers(broker, facts);
            let own = own_obstacles(broker, &order, others.is_empty());
            findings.extend(others.into_iter().chain(own));
        } else {
            findings.extend(facts.quorum.and_then(|quorum| needed_voter(broker, quorum)));
        }
        let applies = |it: &&Finding| match it.code {
            // A restart is how a suspect gets a good build.
            FindingCode::SuspectBroker => !it.brokers.contains(&broker),
            FindingCode::ReplicaLacksData => {
                it.brokers.iter().any(|id| *id != broker) && facts.judge.is_up(broker)
            }
            code => DOUBTS.contains(&code) && facts.judge.is_up(broker),
        };
        findings.extend(
            order.findings.iter().filter(|it| it.severity != Severity::Info).filter(applies).cloned(),
        );
        let reason = findings.first().map(|finding| finding.message.clone());
        let counts = Counts::ordered(&mut findings);
        let headline = match &reason {
            None => format!("yes: broker {broker} may restart now"),
            Some(_) => format!("no: broker {broker} must not restart now"),
        };
        let mut not_checked = order.not_checked;
        not_checked.retain(|check| {
            ![NotChecked::ISOLATION, NotChecked::RACKS, NotChecked::STOPPED_RACKS].contains(check)
        });
        let overview = Overview::new(
            headline,
            Vec::new(),
            not_checked.clone(),
            Problems { findings: &findings, causes: &[] },
        );
        let (allowed, verdict) = (reason.is_none(), counts.verdict());
        Self { broker, allowed, reason, verdict, counts, findings, not_checked, notes: order.notes, overview }
    }
}

/// Reports a deployment that has not ended, or that the input cannot rule out.
fn unfinished_deployment(facts: RestartFacts<'_>, order: &Rollout) -> Option<Finding> {
    let Some(published) = facts.published else {
        let is_reported = order.findings.iter().any(|it| it.code == FindingCode::RuleUnknown);
        let message = format_args!(
            "the input lists topic {RULE_TOPIC} without its records, so a deployment may be unfinished; ask the live cluster"
        );
        let is_unread = facts.current.topic(RULE_TOPIC).is_some() && !is_reported;
        return is_unread.then(|| Finding::new(FindingCode::RuleUnknown, Severity::Warning, message));
    };
    published.deployments.first()?;
    let message =
        format_args!("a deployment is unfinished; wait for it. If it is not running, {END_DEPLOYMENT}");
    Some(Finding::new(FindingCode::RunUnfinished, Severity::Error, message))
}

/// Reports a fenced broker whose controller still votes, if the quorum has no majority without it.
fn needed_voter(broker: BrokerId, quorum: &Quorum) -> Option<Finding> {
    let voting = missing(&quorum.voters, quorum.lagging.as_ref()?);
    // A quorum of fewer than three never survives a restart, so waiting would not help.
    let is_needed =
        voting.contains(&broker) && quorum.voters.len() > 2 && 2 * (voting.len() - 1) <= quorum.voters.len();
    let message =
        format_args!("broker {broker} is fenced, but the controller quorum has no majority without its vote");
    is_needed.then(|| {
        Finding::new(FindingCode::QuorumAtRisk, Severity::Error, message).with_brokers([broker].into())
    })
}

/// Reports the other brokers that are down or catching up. One without replicas can stay down without harm.
fn other_brokers(
    broker: BrokerId,
    RestartFacts { current, judge, quorum, .. }: RestartFacts<'_>,
) -> Vec<Finding> {
    let stopping = ids_where(judge.cluster().brokers(), |it| it.in_controlled_shutdown);
    let (mut down, mut behind) = (with_replicas(current, stopping.iter()), BTreeSet::new());
    for now in current.topics.iter().flat_map(|topic| &topic.partitions) {
        down.extend(now.replicas.iter().filter(|id| !judge.is_up(**id)));
        behind.extend(lagging(now, |id| judge.is_up(id)));
    }
    behind.extend(
        quorum.and_then(|it| it.lagging.as_ref()).into_iter().flatten().filter(|id| judge.is_up(**id)),
    );
    let states = [
        (down.iter().filter(|id| **id != broker).copied().collect(), FindingCode::OfflineBroker, "down"),
        (
            behind.difference(&down).filter(|id| **id != broker).copied().collect(),
            FindingCode::RestartBlocked,
            "still catching up",
        ),
    ];
    let finding = |(ids, code, state): (Vec<BrokerId>, _, _)| {
        let message = format!("{} {} {state}", named(&ids), are(ids.len()));
        (!ids.is_empty()).then(|| Finding::new(code, Severity::Warning, message).with_brokers(ids))
    };
    states.into_iter().filter_map(finding).collect()
}

/// Reports why the rollout has no step for the broker, if it has none. `is_healthy` is whether all others are in sync.
fn own_obstacles(broker: BrokerId, order: &Rollout, is_healthy: bool) -> Vec<Finding> {
    let Some(waiting) = order.waiting.iter().find(|it| it.broker == broker) else { return Vec::new() };
    if waiting.count == 0 {
        let blocks =
            |it: &&Finding| matches!(it.code, FindingCode::QuorumAtRisk | FindingCode::CanaryNotDeployed);
        return order.findings.iter().filter(blocks).cloned().collect();
    }
    let (code, advice) = if is_healthy {
        (FindingCode::RestartNeedsDowntime, "; waiting does not help, so add replicas or allow downtime")
    } else {
        (FindingCode::RestartBlocked, "")
    };
    let message = format!(
        "stopping broker {broker} would leave {} with too few replicas in sync, such as {}{advice}",
        count_of("partition", waiting.count),
        listed(waiting.partitions.iter().take(3).map(|it| format!("{}-{}", brief(&it.topic), it.partition)))
    );
    [Finding::new(code, Severity::Warning, message).with_brokers([broker].into())].into()
}
