//! What a placement calls for to be known before it is used. Nothing here changes it.

use alloc::{format, vec, vec::Vec};

use super::{
    request::{Algorithm, PlaceRequest},
    topic::TopicAnswer,
    uneven_racks::uneven_racks,
};
use crate::{
    analysis::{BrokerIndex, VACUOUS, brokers_by_pod, unknown_name},
    cluster::{Broker, Cluster},
    error::{listed, plural},
    findings::{Finding, FindingCode, Severity},
    placement::{Eligibility, IsolationRules},
    state::ids_where,
    value::brief,
};

/// What the brokers and rules alone call for.
pub(crate) fn of_cluster(request: &PlaceRequest, cluster: &Cluster, rules: &IsolationRules) -> Vec<Finding> {
    let mut warnings = Vec::new();
    if request.rack_aware && cluster.racks_unknown() {
        warnings.push(Finding::warning(
            FindingCode::RacksUnknown,
            "racks are unknown: this input does not include them, so replicas of one partition may share a rack",
        ));
    }
    let is_striped = request.algorithm == Algorithm::Striped;
    let has_rack = |broker: &Broker| broker.rack.name().is_some();
    let mut about = |matching: &dyn Fn(&Broker) -> bool, finding: Finding| {
        warnings.extend(finding.about(ids_where(cluster.brokers(), matching)));
    };
    if is_striped && request.rack_aware && cluster.brokers().iter().any(has_rack) {
        about(
            &|broker| !has_rack(broker),
            Finding::warning(
                FindingCode::RacksIncomplete,
                "no rack; brokers without a rack count as one additional rack",
            ),
        );
    }
    if is_striped {
        about(
            &|broker| !broker.is_usable(),
            Finding::info(
                FindingCode::UnusableBrokers,
                "shutting down or cordoned, so no replica is placed there",
            ),
        );
    }
    if !rules.as_slice().is_empty() {
        about(
            &|broker| broker.pod.is_none() && (broker.is_usable() || !is_striped),
            Finding::warning(
                FindingCode::PodlessBrokers,
                "no pod, and therefore part of every pod; isolation is partial",
            ),
        );
    }
    warnings
}

/// What the placer and its result call for.
pub(crate) fn of_placement(
    request: &PlaceRequest,
    eligibility: &Eligibility<'_>,
    topics: &[TopicAnswer],
) -> Vec<Finding> {
    let mut warnings = Vec::new();
    let pods = brokers_by_pod(&request.brokers);
    for rule in eligibility.ignored_rules() {
        let message = if pods.iter().any(|pod| pod.name == Some(&rule.pod)) {
            format!("pod {}: no usable broker declares it, so its rule is ignored", brief(&rule.pod))
        } else {
            format!("a rule is ignored: {}", unknown_name("pod", &rule.pod, &pods))
        };
        warnings.push(Finding::new(FindingCode::RuleIgnored, Severity::Error, message).with_pod(&rule.pod));
    }
    if eligibility.is_vacuous() {
        warnings.push(Finding::warning(FindingCode::VacuousIsolation, VACUOUS));
    }
    let (mut empty, mut unmatched, mut grown) = (Vec::new(), Vec::new(), Vec::new());
    for topic in topics {
        let Ok(outcome) = &topic.outcome else { continue };
        if outcome.specs.iter().all(|spec| spec.count == 0) {
            empty.push(topic.name.clone());
            continue;
        }
        if outcome.assignment.start() > 0 {
            grown.push(topic.name.clone());
        }
        if outcome.confined.iter().all(|count| *count == 0) && !eligibility.exempts(&topic.name) {
            unmatched.push(topic.name.clone());
        }
    }
    if eligibility.active_rules().is_empty() {
        unmatched.clear();
    }
    for (code, severity, names, what) in [
        (FindingCode::EmptyTopic, Severity::Error, empty, "no partitions; Kafka rejects such a topic"),
        (
            FindingCode::KeysMove,
            Severity::Info,
            grown,
            "adding partitions changes the partition of existing keys, and cannot be undone",
        ),
        (
            FindingCode::NoIsolatedPartition,
            Severity::Info,
            unmatched,
            "no new partition matches a rule, so none is placed in an isolated pod",
        ),
    ] {
        if !names.is_empty() {
            let message = format!("topic{} {}: {what}", plural(names.len()), listed(&names));
            warnings.push(Finding::new(code, severity, message).with_topics(names));
        }
    }
    if request.rack_aware {
        let sets = eligibility.sets().iter().enumerate();
        let has_more = eligibility.sets().len() > 1;
        warnings.extend(sets.filter_map(|(at, set)| uneven_racks(request, (at, set), has_more, topics)));
    }
    warnings
}

/// Warns of the fenced brokers that received replicas.
pub(crate) fn on_fenced(cluster: &Cluster, topics: &[TopicAnswer]) -> Option<Finding> {
    let fenced = BrokerIndex::of(ids_where(cluster.brokers(), |broker: &Broker| broker.fenced));
    let mut used = vec![false; fenced.ids().len()];
    let mut left = used.len();
    for id in topics.iter().flat_map(|topic| &topic.outcome).flat_map(|placed| placed.assignment.flat()) {
        if left == 0 {
            break;
        }
        if let Some(used) = fenced.place(*id).and_then(|at| used.get_mut(at)) {
            left -= usize::from(!*used);
            *used = true;
        }
    }
    let what = "fenced, but assigned replicas; those partitions start under-replicated";
    Finding::warning(FindingCode::UnavailableBrokersListed, what)
        .about(fenced.ids().iter().zip(used).filter(|(_, used)| *used).map(|(id, _)| *id).collect())
}

/// Reports brokers in several pods that no rule keeps apart. The rule may have been lost, unless the interval is given as 0.
pub(crate) fn pods_without_rule(request: &PlaceRequest) -> Option<Finding> {
    // Some users name only the canary pod, so the running brokers without a pod count as another.
    let mut pods = request.brokers.iter().filter(|it| it.pod.is_some() || !it.fenced).map(|it| &it.pod);
    let first = pods.next()?;
    let message =
        "the brokers are in several pods and no rule is given; give it, or give a canary interval of 0";
    (!request.states_rules() && pods.any(|pod| pod != first))
        .then(|| Finding::new(FindingCode::PodsWithoutRule, Severity::Error, message))
}
