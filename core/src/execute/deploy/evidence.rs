//! Applies the probe to a deployment: which samples and offsets describe which build, and when they are enough to go on.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};

use super::{
    bystanders::is_disturbed,
    deployment::{Deployment, Member},
    experiment::experiment,
    leader_canary::assign_traffic,
    request::DeployRequest,
    trust::Trusts,
    turn::Turn,
};
use crate::{
    analysis::{Finding, FindingCode, Severity},
    cluster::BrokerId,
    error::listed,
    execute::{
        ProbeOutcome, ProbeReason, ProbeSample, ProbeStatus, ProbeVerdict, ProbeWork, ProbedBroker,
        TrafficWork,
        observed::Observed,
        probe::{
            coordinators::{feature_targets, lacks_coordinators},
            features::NO_COORDINATOR,
            memory::Memory,
            topic::{Apart, is_clear_of},
            trial::{Builds, Phase, Trial},
        },
    },
    sorting::CollectByInsertion as _,
    state::{PartitionState, TopicState},
    value::brief,
};

/// How long after a snapshot shows a new leader that broker may still reject requests.
const METADATA_LAG_SECONDS: u64 = 2;

/// Returns the driver's work, or `None` if it should not probe.
pub(super) fn probing(
    request: &DeployRequest,
    observed: &Observed<'_>,
    deployment: &Deployment,
) -> Option<ProbeWork> {
    let pods: BTreeMap<BrokerId, Option<&str>> =
        deployment.brokers.iter().map(|member| (member.id, member.pod.as_deref())).collect_by_insertion();
    let apart = apart(deployment, observed);
    let group_of = |id| (pods.get(&id).copied().flatten().filter(|_| apart.is_none()), false);
    if !request.has_probe || deployment.state.is_undoing() {
        return None;
    }
    let mut work = ProbeWork::new(&request.cluster, observed, &request.thresholds, group_of, apart, |id| {
        pods.contains_key(&id)
    });
    if request.tests_features {
        let ids = pods.keys().copied().filter(|id| !is_unprobed(observed, *id));
        let old = deployment.ids(|member| !member.touched);
        let new =
            deployment.ids(|it| it.has_new_build() && it.serving_since.is_some_and(|at| at <= request.now));
        work.features =
            feature_targets(observed, ids, |id| old.contains(&id), |id| new.contains(&id), "deploy");
    }
    Some(work)
}

/// Returns the place of a leader canary in the probe's topic.
fn apart(deployment: &Deployment, observed: &Observed<'_>) -> Option<Apart> {
    let broker = deployment.probation.as_ref()?.broker;
    // Until the promotion, a broker with the build of an earlier deployment has no samples that count.
    let is_usable =
        |it: &Member| !is_unprobed(observed, it.id) && (!it.touched || deployment.state.is_promoted());
    let others = deployment.ids(|it| it.id != broker && is_usable(it));
    // A broker that was down from the start has no partition.
    let follows = others.into_iter().find(|id| deployment.baseline.was_live(*id))?;
    Some(Apart { broker, follows })
}

const fn is_watching(request: &DeployRequest, deployment: &Deployment) -> bool {
    request.watches_traffic && !deployment.state.is_undoing()
}

/// Returns the offsets to read, or `None` if the driver should read none.
pub(super) fn watching(
    request: &DeployRequest,
    observed: &Observed<'_>,
    deployment: &Deployment,
    memory: &mut Memory,
) -> Option<TrafficWork> {
    let mut canaries = deployment.ids(|member| member.canary);
    if canaries.is_empty() {
        canaries.extend(deployment.brokers.first().map(|member| member.id));
    }
    let is_own = |topic: &TopicState, now: &PartitionState| match &deployment.probation {
        Some(it) => {
            it.is_chosen(&topic.name, now.partition)
                || deployment.original_order(topic, now).first() == Some(&it.broker)
        }
        None => now.replicas.first().is_some_and(|id| canaries.binary_search(id).is_ok()),
    };
    is_watching(request, deployment)
        .then(|| memory.traffic.plan(observed, deployment.traffic.as_ref(), &is_own))
}

/// Returns whether a broker cannot get a partition of the probe's topic.
pub(super) fn is_unprobed(observed: &Observed<'_>, id: BrokerId) -> bool {
    observed.brokers.iter().any(|broker| broker.id == id && broker.cordoned)
}

/// Returns the verdict on the brokers that have the new build, or `None` if there are none.
pub(super) fn assess(
    request: &DeployRequest,
    observed: &Observed<'_>,
    deployment: &mut Deployment,
    work: Option<&ProbeWork>,
    memory: &mut Memory,
) -> Option<ProbeVerdict> {
    if work.is_none() && !is_watching(request, deployment) {
        return None;
    }
    for member in deployment.brokers.iter_mut().filter(|it| it.has_new_build() && it.serving_since.is_none())
    {
        let work = work.filter(|_| !is_unprobed(observed, member.id));
        if work.is_none_or(|work| work.target(member.id).is_some_and(|target| target.leads)) {
            member.serving_since = Some(request.now.saturating_add(METADATA_LAG_SECONDS));
        }
    }
    let millis = |seconds: u64| seconds.saturating_mul(1000);
    let new = deployment.brokers.iter().filter(|member| member.has_new_build());
    // The evidence that the promotion needs can come only while the brokers lead.
    let trusts = Trusts::new(deployment);
    let is_leading =
        deployment.state.experiment().is_none() && new.clone().all(|it| trusts.of_broker(it.id).may_lead());
    let builds = Builds {
        new: new.map(|member| (member.id, member.serving_since.map_or(u64::MAX, millis))).collect(),
        old: Some(deployment.ids(|it| !it.touched && observed.is_live(it.id)).into_iter().collect()),
        calm_millis: match deployment.calm_since {
            _ if deployment.is_restarting() || is_disturbed(deployment, request, observed) => u64::MAX,
            since => millis(since.unwrap_or(0).saturating_add(1)),
        },
        phase: match deployment.must_soak() && !deployment.is_restarting() && is_leading {
            _ if deployment.state.is_promoted() => Phase::Promoted,
            true => Phase::Soak,
            false => Phase::Pod,
        },
    };
    let (now, limits) = (millis(request.now), &request.thresholds);
    let trial = Trial { builds: &builds, now, limits, disregarded: &request.disregard };
    let mut verdict = match work {
        None => trial.probe(None, &[], memory),
        Some(work) => {
            let samples = counted(request, &builds, work);
            let builds = &probed(request, observed, deployment, &builds, work);
            let trial = Trial { builds, ..trial };
            let mut verdict = trial.probe(Some(samples.iter().collect()), &work.features, memory);
            if let Some(apart) = apart(deployment, observed) {
                trial.judge_follower(apart, &samples, memory, &mut verdict);
            }
            verdict
        }
    };
    if is_watching(request, deployment) {
        assign_traffic(deployment, observed);
        // The failed build of an earlier deployment may have stopped some traffic too.
        let is_late = deployment.has_restarted() || deployment.brokers.iter().any(|member| member.is_doubted);
        memory.traffic.take(&request.offsets, &mut deployment.traffic, trial, is_late);
        verdict.add_traffic(trial.traffic(memory, deployment.traffic.as_ref()));
    }
    if deployment.history.is_some() && deployment.state.failure().is_none() {
        experiment(deployment, request, &mut verdict);
    }
    if deployment.is_restricted() && !request.canary_only {
        // A leader canary is tested as a coordinator once it has its usual share.
        verdict.warnings.retain(|warning| !warning.ends_with(NO_COORDINATOR));
    }
    verdict.add_holds(&deployment.holds());
    (!verdict.brokers.is_empty()).then_some(verdict)
}

/// Returns the brokers that the probe compares. The new build delays the writes of each partition that it replicates, so
/// the leaders of those are part of the baseline only if there are no others.
fn probed(
    request: &DeployRequest,
    observed: &Observed<'_>,
    deployment: &Deployment,
    builds: &Builds,
    work: &ProbeWork,
) -> Builds {
    let touched = deployment.ids(|member| member.touched);
    let old = || builds.old.iter().flatten().filter_map(|id| work.target(*id));
    let clear =
        old().filter(|target| is_clear_of(&request.cluster, target, |id| touched.binary_search(&id).is_ok()));
    let clear: BTreeSet<BrokerId> = clear.map(|target| target.broker).collect();
    Builds {
        new: builds
            .new
            .iter()
            .filter(|(id, _)| !is_unprobed(observed, **id))
            .map(|(id, at)| (*id, *at))
            .collect(),
        old: Some(if clear.is_empty() { old().map(|target| target.broker).collect() } else { clear }),
        calm_millis: builds.calm_millis,
        phase: builds.phase,
    }
}

/// Returns the recent samples that describe one of the two builds.
fn counted(request: &DeployRequest, builds: &Builds, work: &ProbeWork) -> Vec<ProbeSample> {
    let oldest = request.now.saturating_sub(work.history_seconds.into()).saturating_mul(1000);
    let counts = |it: &&ProbeSample| {
        it.at_millis >= oldest && (builds.is_old(it.broker) || builds.is_new(it.broker, it.at_millis))
    };
    // A restart delays the writes of its peers, moves its load to them, and moves coordinators.
    let calmed = |sample: &ProbeSample| match sample.outcome {
        _ if sample.at_millis >= builds.calm_millis => Some(sample.clone()),
        ProbeOutcome::Ok => Some(ProbeSample { latency_millis: None, ..sample.clone() }),
        ProbeOutcome::Timeout => None,
        ProbeOutcome::Error if sample.feature.is_some() => None,
        _ => Some(sample.clone()),
    };
    request.samples.iter().filter(counts).filter_map(calmed).collect()
}

/// Returns a broker whose samples do not yet allow the next restart.
///
/// Latency is awaited in the canary pod only. After that, a restart does not wait for a warm-up.
pub(super) fn missing_evidence<'t>(turn: &Turn<'t, '_>) -> Option<&'t ProbedBroker> {
    let is_enough = |it: &ProbedBroker| {
        it.status == ProbeStatus::Good || turn.deployment.state.is_promoted() && it.reason.is_serving()
    };
    turn.evidence?.brokers.iter().find(|broker| !is_enough(broker))
}

/// Explains why the deployment holds, and how to end that.
pub(super) fn hold(turn: &Turn<'_, '_>) -> Option<String> {
    turn.comparison_hold().or_else(|| traffic_hold(turn)).or_else(|| follower_hold(turn))
}

fn follower_hold(turn: &Turn<'_, '_>) -> Option<String> {
    turn.evidence?.brokers.iter().find(|it| it.reason == ProbeReason::SlowFollower)?;
    let Apart { broker, follows } = apart(turn.deployment, turn.observed)?;
    Some(format!(
        "held: writes are slow where broker {broker} follows broker {follows}; unless broker {follows} has trouble of \
         its own, the build is a slow follower, so cancel the deployment with an undo command"
    ))
}

fn traffic_hold(turn: &Turn<'_, '_>) -> Option<String> {
    let traffic = turn.evidence?.traffic.as_ref()?;
    let problem = traffic.problems.iter().find(|problem| problem.reason.holds())?;
    let names: Vec<String> = traffic.held.iter().map(|name| format!("{}", brief(name))).collect();
    Some(format!(
        "held: broker {} {}; to undo the deployment, cancel it with an undo command; to go on before the traffic is \
         back, run it again and disregard {}",
        problem.broker,
        problem.message,
        listed(&names)
    ))
}

/// Before the first restart, explains what is not yet known about the old build.
pub(super) fn missing_baseline(turn: &Turn<'_, '_>) -> Option<String> {
    if turn.deployment.has_restarted() {
        return None;
    }
    // The probe may fail on the build of an earlier deployment, which this one is meant to replace.
    let failure = if turn.deployment.is_begun() { None } else { failing_probe(turn) };
    let is_measuring = is_watching(turn.request, turn.deployment) && turn.deployment.traffic.is_none();
    failure.or_else(|| is_measuring.then(|| "measuring the applications' traffic".into()))
}

/// Explains which broker the probe does not work on. That would be blamed on the build.
fn failing_probe(turn: &Turn<'_, '_>) -> Option<String> {
    turn.probing?;
    let expected = |id| turn.observed.is_live(id) && !is_unprobed(turn.observed, id);
    let ids: Vec<BrokerId> = turn.deployment.ids(|member| member.is_pending() && expected(member.id));
    let latest = |id: BrokerId| {
        turn.request
            .samples
            .iter()
            .filter(|it| it.broker == id && it.feature.is_none())
            .max_by_key(|sample| sample.at_millis)
    };
    ids.into_iter().find_map(|id| match latest(id) {
        None => Some("starting the probe".into()),
        Some(sample) if sample.outcome == ProbeOutcome::Ok => None,
        Some(sample) => {
            let detail = sample.detail.as_ref().map(|detail| format!(" ({detail})")).unwrap_or_default();
            Some(format!("the probe fails on broker {id} before any restart{detail}"))
        }
    })
}

/// Warns if the canary pod cannot test the new build as a coordinator.
pub(super) fn coordinators_outside(work: &ProbeWork, canaries: &[BrokerId], canary: &str) -> Option<Finding> {
    let kinds = match lacks_coordinators(&work.features, canaries) {
        [true, true] => "group or transaction",
        [true, false] => "group",
        [false, true] => "transaction",
        [false, false] => return None,
    };
    let message = format!(
        "{canary} has no {kinds} coordinator, so the build's coordinators first run on a stable broker; the \
         deployment waits there until the probe has tested them"
    );
    (!canaries.is_empty())
        .then(|| Finding::new(FindingCode::CoordinatorsOutsidePod, Severity::Warning, message))
}

/// After the canary pod, returns the first of these brokers that would be a kind of coordinator that has not been tested.
/// It restarts alone.
pub(super) fn untested_coordinator(turn: &Turn<'_, '_>, ids: &[BrokerId]) -> Option<BrokerId> {
    let features = &turn.probing.filter(|_| turn.deployment.state.is_promoted())?.features;
    let untested = lacks_coordinators(features, &turn.deployment.ids(Member::has_new_build));
    let mut targets = features.iter().filter(|target| ids.contains(&target.broker));
    Some(targets.find(|it| it.coordinates().into_iter().zip(untested).any(|(is, lacks)| is && lacks))?.broker)
}
