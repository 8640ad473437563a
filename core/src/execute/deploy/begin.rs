//! Checks that a deployment can run to its end, and creates its journal.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};
use xxhash_rust::xxh3::xxh3_64;

use super::{
    coordination::missing_safeguards,
    demotions::{adopt_suspects, other_deployment},
    deployment::{Deployment, Member, MemberState},
    evidence::{coordinators_outside, is_unprobed, probing},
    inventory::Inventory,
    leader_canary::{choose, left_restricted, released_seconds},
    probation::{Probation, ProbationPhase},
    request::DeployRequest,
    result::DeployStep,
    signs::{missing_facts, order},
    state::{Position, Stage, State},
};
use crate::{
    analysis::{
        Finding, FindingCode, InputFindings, Judge, LeaderCanary, Rollout, Severity, brokers_by_pod,
        canary_brokers, ignored_rules, unknown_name,
    },
    cluster::BrokerId,
    error::{Error, ErrorCode, are, count_of, named},
    execute::{StepStatus, observed::Observed},
    sorting::OrderBy as _,
    spelling::Name,
    state::missing,
};

pub(super) fn digest(build: &str) -> String {
    format!("{:016x}", xxh3_64(build.as_bytes()))
}

/// Returns the first step. `earlier` is the ended deployment that had the same journal, if any.
pub(super) fn begin(
    request: &DeployRequest,
    observed: &Observed<'_>,
    earlier: Option<&Deployment>,
) -> Result<DeployStep, Error> {
    let ruled = observed.labelled(request.rules.as_ref())?;
    ruled.judged(|judge| {
        let canary = leader_canary(request, observed, judge, earlier)?;
        let mut rollout = order(request, observed.state, judge, Some(request.pod_order.clone()), canary.as_ref())?;
        let brokers = members(request, judge, &rollout);
        let mut findings = core::mem::take(&mut rollout.findings);
        for finding in &mut findings {
            let is_error = match finding.code {
                FindingCode::NoIsolatedPartition if finding.severity == Severity::Info => false,
                FindingCode::QuorumInPod | FindingCode::NoIsolatedPartition | FindingCode::HandBackUnavailable => !request.allow_uncontained,
                FindingCode::IsolationBroken => false,
                // Half a deployment is worse than none.
                _ => !rollout.waiting.is_empty(),
            };
            if is_error {
                finding.severity = Severity::Error;
            }
        }
        findings.extend(observed.overruled(&ruled, request.ignore_cluster_rule));
        findings.extend(risks(request, observed, judge, &brokers));
        findings.extend(without_hand_back(observed, judge, &brokers));
        if canary.is_none() {
            // A leader canary needs only the rule's interval and exemptions, and not its pod.
            ignored_rules(judge, &mut findings);
            if let Some(finding) = not_isolated(request, observed, judge)? {
                // The rollout's finding has the exact exposure.
                match findings.iter_mut().find(|it| it.code == FindingCode::IsolationBroken) {
                    Some(reported) => reported.severity = finding.severity,
                    None => findings.push(finding),
                }
            }
            findings.extend(uncontained(request, observed, judge, &brokers, rollout.waiting.is_empty()));
        }
        InputFindings::take(&mut Vec::new(), &ruled.cluster).add_to(&mut findings);
        let mut deployment = new_deployment(request, observed, brokers, earlier);
        deployment.probation = canary.as_ref().map(|it| Probation::new(it, ProbationPhase::Planned));
        if canary.is_some() {
            findings.extend(left_restricted(&deployment, observed, judge));
        }
        findings.extend(adopt_suspects(&mut deployment, observed, request.retry));
        findings.extend(other_deployment(&deployment, observed, request.retry));
        let count = count_of("broker", deployment.ids(|member| member.state == MemberState::Pending).len());
        let canaries = deployment.ids(|member| member.canary);
        let mut message = if canaries.is_empty() {
            format!("restart {count}")
        } else if canary.is_some() {
            format!(
                "restart {count}, and before the others watch {} for {} s as a leader canary and for {} s with its \
                 usual share",
                named(&canaries),
                request.soak(),
                released_seconds(request)
            )
        } else {
            format!(
                "restart {count}, and watch {} for {} s before the others",
                named(&canaries),
                request.soak()
            )
        };
        let collects_evidence = request.has_probe || request.watches_traffic || request.inspects_brokers;
        if collects_evidence && request.deadline() < request.evidence_deadline() {
            let limit = request.evidence_deadline();
            message =
                format!("{message}; wait up to {limit} s for evidence, although the deadline is shorter");
        }
        if request.has_probe {
            message += "; probe all brokers as a client throughout";
        }
        if request.watches_traffic {
            message += "; compare the applications' traffic on both builds";
        }
        let probing = probing(request, observed, &deployment);
        let name = if canary.is_some() { "the leader canary" } else { "the canary pod" };
        // A leader canary that an earlier deployment has handed back gets its coordinators again after the soak.
        if canary.is_none() || deployment.reordered.is_empty() {
            findings.extend(probing.as_ref().and_then(|work| coordinators_outside(work, &canaries, name)));
        }
        let step = DeployStep::checked(message, findings);
        let remaining = deployment.ids(|_| true);
        let probing = probing.filter(|_| step.status == StepStatus::Confirm);
        let journal = (step.status == StepStatus::Confirm).then(|| deployment.into());
        Ok(DeployStep { steps: rollout.steps, remaining, journal, probing, leader_canary: canary, ..step })
    })
}

/// Returns the leader canary, if one is asked for.
fn leader_canary(
    request: &DeployRequest,
    observed: &Observed<'_>,
    judge: &Judge<'_>,
    earlier: Option<&Deployment>,
) -> Result<Option<LeaderCanary>, Error> {
    if !request.wants_leader_canary() {
        return Ok(None);
    }
    if !request.inspects_brokers {
        let field = Name("leaderCanary");
        let message = format!("{field} needs {}, because it reorders replicas", Name("inspectsBrokers"));
        return Err(Error::new(ErrorCode::InvalidRequest, message).with_field(field));
    }
    let earlier = earlier.filter(|it| it.cluster_id == request.cluster.cluster_id);
    // A broker that still has a failed build is the first to need the next one.
    let failed = earlier.filter(|it| it.state.has_failed()).map(|it| it.ids(|member| member.touched));
    let failed = failed.into_iter().flatten().find(|id| judge.is_active(*id));
    choose(request, observed, judge, request.leader_canary_broker.or(failed), earlier).map(Some)
}

fn new_deployment(
    request: &DeployRequest,
    observed: &Observed<'_>,
    mut brokers: Vec<Member>,
    earlier: Option<&Deployment>,
) -> Deployment {
    // The brokers of a failed deployment keep its build, so an undo has to include them.
    let earlier = earlier.filter(|it| it.cluster_id == request.cluster.cluster_id);
    let failed = earlier.filter(|it| it.state.has_failed());
    let touched = failed.map(|earlier| earlier.ids(|member| member.touched)).unwrap_or_default();
    for member in &mut brokers {
        member.touched = touched.binary_search(&member.id).is_ok();
        member.host = request.hosts.get(&member.id).cloned();
        if let Some(earlier) =
            failed.and_then(|it| it.brokers.iter().find(|it| it.id == member.id && it.touched))
        {
            member.host = earlier.host.clone().or(member.host.take());
            member.is_doubted = earlier.is_doubted;
        }
    }
    let is_promoted = !brokers.iter().any(|member| member.canary);
    let new_id = || digest(&format!("{} {}", request.now, request.build));
    Deployment {
        journal_id: earlier.map_or_else(new_id, |it| it.journal_id.clone()),
        cluster_id: request.cluster.cluster_id.clone(),
        build: digest(&request.build),
        state: State::Deploying { position: Position::new(Stage::Gate, is_promoted), experiment: None },
        since: request.now,
        agreeing: 0,
        checked: None,
        baseline: observed.health(),
        brokers,
        soaked: false,
        calm_since: None,
        evidence: None,
        // Applications may have started or ended since the earlier deployment measured them.
        traffic: None,
        history: earlier.and_then(|it| Some(it.history.clone()?.inherited(&touched))),
        latest: Vec::new(),
        upcoming: Vec::new(),
        reordered: earlier.map(|it| it.reordered.clone()).unwrap_or_default(),
        inventory: Inventory::of(observed.state),
        probation: None,
        outage: None,
        address: request.address.clone(),
        is_paused: false,
    }
}

fn members(request: &DeployRequest, judge: &Judge<'_>, rollout: &Rollout) -> Vec<Member> {
    let canaries = match &rollout.leader_canary {
        Some(canary) => [canary.broker].into(),
        None => canary_brokers(judge, Some(&request.pod_order)),
    };
    let live = rollout.steps.iter().flat_map(|step| &step.brokers).map(|id| (*id, MemberState::Pending));
    let others = rollout.down.iter().chain(rollout.waiting.iter().map(|waiting| &waiting.broker));
    let member = |(id, state)| {
        let pod = judge.broker(id).and_then(|broker| broker.pod.clone());
        Member::new(id, pod, state == MemberState::Pending && canaries.binary_search(&id).is_ok(), state)
    };
    let mut members: Vec<Member> =
        live.chain(others.map(|id| (*id, MemberState::Skipped))).map(member).collect();
    members.order_by_key(|member| !member.canary);
    members
}

fn risks(
    request: &DeployRequest,
    observed: &Observed<'_>,
    judge: &Judge<'_>,
    members: &[Member],
) -> Vec<Finding> {
    let mut findings = missing_safeguards(request);
    let mut add = |code, severity, message: String| findings.push(Finding::new(code, severity, message));
    let pods = brokers_by_pod(judge.cluster().brokers());
    for name in request.pod_order.iter().filter(|name| !pods.iter().any(|pod| pod.name == Some(name))) {
        add(FindingCode::UnknownPod, Severity::Error, unknown_name("pod", name, &pods));
    }
    if let Some(missing) = missing_facts(request, observed) {
        let message = format!(
            "{missing}, so no restart is known to be safe; check the brokers and this user's permissions"
        );
        add(FindingCode::PartialView, Severity::Error, message);
    }
    let down: Vec<_> = members.iter().map(|member| member.id).filter(|id| !observed.is_live(*id)).collect();
    if !down.is_empty() {
        let message = format!("{} {} down and will keep the old build", named(&down), are(down.len()));
        add(FindingCode::OfflineBroker, Severity::Warning, message);
    }
    let apart = if request.watches_traffic { "apart from the applications' offsets, " } else { "" };
    let unprobed: Vec<_> = members.iter().map(|it| it.id).filter(|id| is_unprobed(observed, *id)).collect();
    if request.has_probe && !unprobed.is_empty() {
        let message = format!("{apart}only replication is watched on cordoned {}", named(&unprobed));
        let canaries: Vec<_> = members.iter().filter(|it| it.canary).map(|it| it.id).collect();
        let is_untested = !canaries.is_empty() && missing(&canaries, &unprobed).is_empty();
        add(
            FindingCode::ProbeUnavailable,
            if is_untested { Severity::Error } else { Severity::Warning },
            message,
        );
    }
    findings
}

/// Reports the partitions whose replicas Kafka would not let the deployment reorder.
fn without_hand_back(observed: &Observed<'_>, judge: &Judge<'_>, members: &[Member]) -> Option<Finding> {
    let is_restarted =
        |id: &BrokerId| members.iter().any(|it| it.id == *id && it.state == MemberState::Pending);
    let (mut brokers, mut partitions) = (BTreeSet::new(), 0_u64);
    for (_, now) in observed.partitions() {
        let mut refused = now.replicas.iter().copied().filter(|id| judge.is_refused(*id)).peekable();
        if refused.peek().is_some() && now.replicas.len() > 1 && now.replicas.iter().any(is_restarted) {
            brokers.extend(refused);
            partitions += 1;
        }
    }
    let brokers: Vec<BrokerId> = brokers.into_iter().collect();
    let message = format!(
        "Kafka rejects a new replica order for {} on cordoned or unregistered {}, so a bad build may keep leading \
         there until it is undone; uncordon or drain first",
        count_of("partition", partitions),
        named(&brokers)
    );
    (partitions > 0).then(|| {
        Finding::new(FindingCode::HandBackUnavailable, Severity::Warning, message).with_brokers(brokers)
    })
}

/// Reports the partitions that the canary pod hosts, although they are not meant for it.
///
/// Without a rule, a partition is meant for the pod if all its replicas are there.
fn not_isolated(
    request: &DeployRequest,
    observed: &Observed<'_>,
    judge: &Judge<'_>,
) -> Result<Option<Finding>, Error> {
    let pod = canary_brokers(judge, Some(&request.pod_order));
    let is_inside = |id: &BrokerId| pod.binary_search(id).is_ok();
    let has_rule = !judge.eligibility().active_rules().is_empty();
    let mut exposed = 0_u64;
    for (topic, now) in observed.partitions().filter(|(_, now)| now.replicas.iter().any(is_inside)) {
        let is_meant = if has_rule {
            judge.confines(judge.set_for(&topic.name, now.partition)?)
        } else {
            now.replicas.iter().all(is_inside)
        };
        exposed += u64::from(!is_meant);
    }
    let advice = if has_rule { "run isolate first" } else { "give the canary rule and run isolate first" };
    let message = format!(
        "the canary pod is not isolated, so a bad build can also reach {} of the other brokers; {advice}",
        count_of("partition", exposed)
    );
    let severity = if request.allow_uncontained { Severity::Warning } else { Severity::Error };
    Ok((exposed > 0).then(|| Finding::new(FindingCode::IsolationBroken, severity, message)))
}

/// Reports a deployment in which no canary partition would meet the build first.
fn uncontained(
    request: &DeployRequest,
    observed: &Observed<'_>,
    judge: &Judge<'_>,
    members: &[Member],
    is_complete: bool,
) -> Option<Finding> {
    let severity = |is_error| if is_error { Severity::Error } else { Severity::Warning };
    let is_canary = |id: &i32| members.iter().any(|member| member.canary && member.id == *id);
    if !members.iter().any(|member| member.canary) {
        let needs_canary = request.soak_seconds.is_some() || request.has_check || request.canary_only;
        let message = "there is no canary pod, so the build is not watched before it reaches every broker; use a \
                       leader canary, which needs no pod, or give the pods and the canary rule";
        let severity = severity(needs_canary || !request.allow_uncontained);
        return is_complete.then(|| Finding::new(FindingCode::CanaryNotDeployed, severity, message));
    }
    let has_no_rule = judge.eligibility().active_rules().is_empty();
    let has_canary_partition = observed.partitions().any(|(topic, now)| {
        now.replicas.first().is_some_and(is_canary)
            && (has_no_rule || judge.set_for(&topic.name, now.partition).is_ok_and(|set| judge.confines(set)))
    });
    let message = "the canary pod leads no canary partition, so no canary traffic tests the build; isolate some \
                   topics first";
    (!has_canary_partition).then(|| {
        Finding::new(FindingCode::NoIsolatedPartition, severity(!request.allow_uncontained), message)
    })
}
