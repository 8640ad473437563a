//! Places topics by the cluster's load.

use alloc::{borrow::Cow, collections::BTreeSet, vec::Vec};

use super::{
    checks::{check_racks, check_topics},
    diagnostics::{of_cluster, of_placement, pods_without_rule},
    manual::ManualTopics,
    report::Balance,
    request::{OnError, PlaceRequest},
    result::Placement,
    run::{check_steps, specs_of, topic_placement},
    selection::{Selection, specs_within},
    topic::{TopicAnswer, TopicPlacement},
};
use crate::{
    analysis::{Doubts, Judge, Ledger, Sizes, Totals},
    cluster::BrokerId,
    error::Error,
    findings::{Finding, FindingCode},
    placement::{EligibleSet, IsolationRules, Spread},
    reassign::{BalanceFn, BalanceRequest, Balanced, NewPartitions},
    state::{ClusterState, TopicState},
};

/// The steps that a broker costs for each topic, and a replica for each replica of its partition.
const BROKER_STEPS: u64 = 100;
const REPLICA_STEPS: u64 = 40;

/// The cluster whose load counts.
pub(crate) struct Loaded<'a> {
    pub(crate) judge: &'a Judge<'a>,
    pub(crate) rules: &'a IsolationRules,
    pub(crate) current: &'a ClusterState,
    pub(crate) sizes: &'a Sizes,
    pub(crate) totals: &'a Totals,
    pub(crate) ledger: Ledger,
    pub(crate) doubts: &'a Doubts,
}

/// Places the request's topics. `known` has the current state and the stated replica size of each.
pub(crate) fn place_balanced(
    request: &PlaceRequest,
    manual: &ManualTopics,
    known: &[(Option<&TopicState>, Option<u64>)],
    selection: &Selection,
    cluster: Loaded<'_>,
    balance: BalanceFn,
) -> Result<Placement, Error> {
    let (judge, eligibility) = (cluster.judge, cluster.judge.eligibility());
    check_size(request)?;
    if request.require_racks && request.rack_aware {
        check_racks(judge.cluster())?;
    }
    let candidates = selection.candidates(judge, |broker| !broker.cordoned);
    let mut plans = Vec::new();
    for (index, topic) in request.topics.iter().enumerate() {
        let plan = match manual.get(index) {
            Some(Ok(_)) => {
                specs_of(request, index, topic, eligibility).map_err(|it| it.with_topic(&topic.name))
            }
            Some(Err(error)) => Err(error.clone().with_topic(&topic.name)),
            None => specs_within(request, index, topic, judge, &candidates),
        };
        match (plan, request.errors) {
            (Err(error), OnError::Fail) => return Err(error),
            (plan, _) => plans.push(plan),
        }
    }
    let stated: Vec<u128> = known.iter().filter_map(|(_, bytes)| bytes.map(u128::from)).collect();
    let mean =
        stated.iter().sum::<u128>().checked_div(stated.len() as u128).and_then(|it| it.try_into().ok());
    let mut placeable = Vec::new();
    for (index, ((topic, &(existing, bytes)), plan)) in
        request.topics.iter().zip(known).zip(&plans).enumerate()
    {
        let (name, replication_factor) = (topic.name.as_str(), topic.replication_factor);
        if let Ok(specs) = plan {
            let manual = manual.get(index).and_then(|lists| lists.as_ref().ok());
            placeable.push(NewPartitions { name, existing, specs, replication_factor, bytes, manual });
        }
    }
    let Balanced { assignments, before, after } = balance(BalanceRequest {
        topics: &placeable,
        expected_mean: mean,
        judge,
        current: cluster.current,
        sizes: cluster.sizes,
        totals: cluster.totals,
        ledger: cluster.ledger,
        doubts: cluster.doubts,
        candidates: &candidates,
        seed: request.seed,
    });
    let (mut assignments, mut topics) = (assignments.into_iter(), Vec::new());
    for (index, (topic, plan)) in request.topics.iter().zip(plans).enumerate() {
        let outcome = plan.and_then(|specs| {
            let assignment = assignments.next().ok_or_else(|| Error::internal("a topic was not balanced"))?;
            let manual = manual.get(index).is_some();
            Ok(TopicPlacement { manual, ..topic_placement(topic, specs, assignment, eligibility) })
        });
        topics.push(TopicAnswer { name: topic.name.clone(), outcome });
    }
    let mut warnings = of_cluster(request, judge.cluster(), cluster.rules);
    // The warnings below name the stopping brokers that do get replicas.
    warnings.retain(|warning| warning.code != FindingCode::UnusableBrokers);
    // A retiring broker gets nothing, so it does not make its rack larger.
    let mut in_service = Cow::Borrowed(request);
    if !judge.marks().retiring.is_empty() {
        in_service.to_mut().brokers.retain(|broker| !judge.marks().is_retiring(broker.id));
    }
    warnings.extend(of_placement(&in_service, eligibility, &topics));
    warnings.extend(pods_without_rule(request));
    warnings.extend(forced(judge, &topics));
    let eligible = eligibility.sets().iter().zip(&candidates);
    Ok(Placement {
        seed: Some(request.seed),
        spread: Spread::Grouped,
        eligible: eligible
            .map(|(set, ids)| EligibleSet { pod: set.pod.clone(), brokers: ids.clone() })
            .collect(),
        balance: Some(Balance { before, after, disks: Vec::new() }),
        brokers: judge.cluster().clone(),
        ..Placement::new(request, cluster.rules, eligibility, topics, warnings)
    })
}

fn check_size(request: &PlaceRequest) -> Result<(), Error> {
    let replicas = check_topics(request)?;
    let factor =
        request.topics.iter().map(|topic| topic.replication_factor.unsigned_abs()).max().unwrap_or(0);
    let setup = request.topics.len() as u64 * request.brokers.len() as u64 * BROKER_STEPS;
    check_steps("topics", setup + replicas * u64::from(factor) * REPLICA_STEPS, "Kafka's placer")
}

/// Warns about the stopped brokers that the placer has given replicas.
fn forced(judge: &Judge<'_>, topics: &[TopicAnswer]) -> Option<Finding> {
    let chosen = topics.iter().flat_map(|topic| &topic.outcome).filter(|placed| !placed.manual);
    let replicas = chosen.flat_map(|placed| placed.assignment.flat());
    let down: BTreeSet<BrokerId> = replicas.copied().filter(|id| !judge.is_active(*id)).collect();
    let what = "down or stopping, but the rules and racks leave no other broker; those partitions start under-replicated";
    Finding::warning(FindingCode::UnavailableBrokersListed, what).about(down.into_iter().collect())
}
