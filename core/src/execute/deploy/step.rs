//! One step of a deployment: apply the operator's intent, and run stages until one has something to report.

use alloc::{format, string::String, vec::Vec};

use super::{
    begin::{begin, digest},
    coordination::{missing_safeguards, with_rule_topic},
    demotions::{demotions, forgetting},
    deployment::{Deployment, Member, MemberState},
    evidence::{assess, probing, watching},
    hand_back::{distrust_failed_build, hand_back, with_leadership},
    handed_back::Reorder,
    leadership::{Leadership, forget_restored},
    probation::Probation,
    request::DeployRequest,
    restore::restore_order,
    result::DeployStep,
    signs::{record_epochs, silence},
    state::{Position, Stage, State, UndoCause},
    transitions::{Event, Intent},
    turn::{ELECTING, Outcome, Turn, running},
    unreadable::{unknown_address, unreliable, why_unreadable, without_cluster},
};
use crate::{
    analysis::{Finding, FindingCode, Severity},
    error::{Error, count_of, named},
    execute::{ProbeMemory, ProbeStatus, StepStatus, observed::Observed, probe::memory::Memory},
    state::{ids_where, missing},
    value::ToJson as _,
};

/// The cluster, or why it cannot be read.
type View<'a> = Result<Observed<'a>, String>;

/// Returns the next actions of a deployment, or the reason to wait or stop.
///
/// The first step checks the cluster and has no actions. A deployment that has failed starts again from the canary
/// pod unless `retry` is set. See [`execute`](crate::execute) for the driver's duties.
///
/// # Errors
/// Returns `INVALID_REQUEST` if the snapshot has no ISR, or no brokers and no reason for that, or if a leader canary is
/// not possible; `CONFLICTING_POD_RULES`.
pub fn deploy_step(request: &DeployRequest) -> Result<DeployStep, Error> {
    let stored = request.journal.as_ref().map(Deployment::from);
    let intent = Intent::of(request, stored.as_ref().map(|it| &it.state));
    if intent == Intent::Cancel && stored.is_none() {
        return Ok(cancel_without_journal(request));
    }
    let cluster = request.cluster.without_probe_topic();
    let view = match why_unreadable(&cluster) {
        Some(why) => Err(why),
        None => Ok(Observed::new(&cluster, &request.topic_overrides)?),
    };
    let step = match (stored, &view) {
        (Some(deployment), _) if intent != Intent::Start => proceed(deployment, intent, request, &view)?,
        (earlier, Ok(observed)) => begin(request, observed, earlier.as_ref())?,
        (_, Err(why)) => DeployStep::new(StepStatus::Stopped, why),
    };
    match &view {
        Ok(observed) => with_rule_topic(step, request, observed),
        Err(_) => Ok(step),
    }
}

fn cancel_without_journal(request: &DeployRequest) -> DeployStep {
    if request.has_undo {
        let message = "nothing was undone: without the journal, it is unknown which brokers have the new build; \
                       give the journal, or deploy the old build, without the probe if that fails";
        return DeployStep::new(StepStatus::Stopped, message);
    }
    if let Some(brokers) = request.cluster.brokers.as_ref().filter(|_| request.take_over) {
        let demotions = Some(forgetting(brokers.iter().map(|it| it.id).collect()).to_json());
        let message = "the cluster has forgotten its unfinished deployments and suspects; no build or replica order was changed";
        return DeployStep { demotions, ..DeployStep::new(StepStatus::Cancelled, message) };
    }
    if request.cluster.settings.published.as_ref().is_some_and(|it| !it.deployments.is_empty()) {
        let message = "nothing was cancelled: the cluster's unfinished deployment needs its own journal. If that is lost, \
                       set takeOver to make the cluster forget it";
        return DeployStep::new(StepStatus::Stopped, message);
    }
    let message =
        "this journal has no deployment to cancel; one that was started elsewhere needs its own journal";
    DeployStep::new(StepStatus::Cancelled, message)
}

/// Returns the next step of the journal's deployment.
fn proceed(
    mut deployment: Deployment,
    intent: Intent,
    request: &DeployRequest,
    view: &View<'_>,
) -> Result<DeployStep, Error> {
    let observed = view.as_ref().ok();
    if let Some(finding) = mismatch(&deployment, intent, request, observed)? {
        return Ok(DeployStep::checked(String::new(), [finding].into()));
    }
    for member in deployment.brokers.iter_mut().filter(|member| member.host.is_none()) {
        member.host = request.hosts.get(&member.id).cloned();
    }
    if observed.is_some() && request.address.is_some() {
        deployment.address.clone_from(&request.address);
    }
    deployment.take_inspections(request, observed);
    if let Some(message) = missing_capability(&deployment, intent, request) {
        return Ok(with_summary(DeployStep::new(StepStatus::Stopped, message), deployment, observed));
    }
    match intent {
        Intent::Resume => deployment.resume(request),
        Intent::Retry => deployment.retry(observed, request.now),
        Intent::Cancel => deployment.cancel(request, observed),
        Intent::Start | Intent::Continue => {}
    }
    if let Some(rejection) = view.as_ref().err().and_then(|why| unknown_address(&deployment, request, why)) {
        return Ok(rejection);
    }
    let step = match deployment.state {
        State::Restoring { since, .. } => restore_order(&mut deployment, observed, since, request.now),
        // Only a cancellation without an undo command leads here.
        State::Ended(_) => DeployStep::new(StepStatus::Cancelled, "the deployment is cancelled"),
        _ => run_stages(&mut deployment, intent, request, view)?,
    };
    Ok(with_summary(step, deployment, observed))
}

/// Returns an error if the cluster, the build or the rule is not that of the deployment, or if a safeguard is missing.
fn mismatch(
    deployment: &Deployment,
    intent: Intent,
    request: &DeployRequest,
    observed: Option<&Observed<'_>>,
) -> Result<Option<Finding>, Error> {
    let other_cluster = observed.and_then(|it| it.other_cluster("journal", deployment.cluster_id.as_deref()));
    if other_cluster.is_some() || !matches!(intent, Intent::Resume | Intent::Retry) {
        return Ok(other_cluster);
    }
    if deployment.build != digest(&request.build) {
        let message = "the journal holds an unfinished deployment with another command; resume it with that command, \
                       or cancel it";
        return Ok(Some(Finding::new(FindingCode::RunUnfinished, Severity::Error, message)));
    }
    let is_requested = |it: &Probation| request.leader_canary_broker.is_none_or(|id| id == it.broker);
    if request.wants_leader_canary() && !deployment.probation.as_ref().is_some_and(is_requested) {
        let message = "the journal holds an unfinished deployment with another canary; resume it with its options, or \
                       cancel it";
        return Ok(Some(Finding::new(FindingCode::RunUnfinished, Severity::Error, message)));
    }
    // An undo is a repair, which no rule prevents.
    let (Some(observed), None) = (observed, deployment.state.undo()) else { return Ok(None) };
    let finding = observed.overruled(&observed.labelled(request.rules.as_ref())?, false);
    let finding = finding.filter(|it| it.severity == Severity::Error && !request.ignore_cluster_rule);
    Ok(finding.or_else(|| missing_safeguards(request).into_iter().next()))
}

/// Explains what the deployment needs and this driver lacks, if anything.
fn missing_capability(
    deployment: &Deployment,
    intent: Intent,
    request: &DeployRequest,
) -> Option<&'static str> {
    if (deployment.history.is_some() || deployment.is_restricted()) && !request.inspects_brokers {
        return Some("replica lists are reordered, which needs a driver that inspects brokers");
    }
    let needs_undo = match intent {
        Intent::Start | Intent::Cancel => false,
        Intent::Resume | Intent::Continue => deployment.state.is_undoing(),
        Intent::Retry => deployment.state.undo().is_some(),
    };
    (needs_undo && !request.has_undo)
        .then_some("the deployment is being undone, which needs the undo command")
}

/// Runs stages until one has something to report.
fn run_stages(
    deployment: &mut Deployment,
    intent: Intent,
    request: &DeployRequest,
    view: &View<'_>,
) -> Result<DeployStep, Error> {
    let observed = view.as_ref().ok();
    // The metadata of a cluster without a controller is frozen, so no leadership is changed on it.
    let reliable = observed.filter(|it| unreliable(it).is_none());
    let probing = observed.and_then(|it| probing(request, it, deployment));
    let mut memory = Memory::resume(if intent == Intent::Continue { request.memory.as_ref() } else { None });
    // Every cycle of stages starts a command or waits for evidence, and both are reported, so the loop ends.
    while deployment.state.ending().is_none() {
        let evidence = observed.and_then(|it| assess(request, it, deployment, probing.as_ref(), &mut memory));
        let outcome = match view {
            Ok(observed) => {
                Turn { request, observed, deployment, probing: probing.as_ref(), evidence: evidence.as_ref() }
                    .run(intent)?
            }
            Err(why) => without_cluster(deployment, intent, request, why),
        };
        // The report of an ended deployment shows the verdict at the time of its end or its failure.
        if matches!(outcome, Outcome::Fail(_) | Outcome::Advance(Event::NoBrokerLeft))
            && deployment.evidence.is_none()
        {
            deployment.evidence.clone_from(&evidence);
        }
        let mut electing = Vec::new();
        let step = match outcome {
            Outcome::Report(step) => step,
            Outcome::Advance(event) => {
                deployment.advance(event, request.now);
                continue;
            }
            Outcome::Elect(ids) => {
                let is_handing_back =
                    reliable.is_some_and(|it| Leadership::new(deployment, it, &ids).is_handing_back());
                electing = ids;
                DeployStep::new(
                    StepStatus::Running,
                    if is_handing_back { "reordering replicas" } else { ELECTING },
                )
            }
            Outcome::Fail(failure) => {
                let step = deployment.fail(failure, request, reliable);
                if !matches!(deployment.state, State::Failing { .. }) {
                    // It has ended or is being undone, so the driver stops probing.
                    return Ok(with_leadership(step, deployment, reliable, &[], request.now));
                }
                step
            }
        };
        let step = with_leadership(step, deployment, reliable, &electing, request.now);
        let watching = observed.and_then(|it| watching(request, it, deployment, &mut memory));
        let memory = (probing.is_some() || watching.is_some()).then_some(ProbeMemory(memory));
        return Ok(DeployStep { probing, evidence, watching, memory, ..step });
    }
    if let Some(observed) = observed {
        forget_restored(deployment, observed);
    }
    Ok(conclusion(deployment))
}

impl Turn<'_, '_> {
    /// Runs the current stage, unless the build has failed or an undo has no reliable snapshot.
    fn run(mut self, intent: Intent) -> Result<Outcome, Error> {
        if let State::Undoing { undo, .. } = &mut self.deployment.state {
            match unreliable(self.observed) {
                Some(why) => return Ok(without_cluster(self.deployment, intent, self.request, &why)),
                None => undo.unreadable_since = None,
            }
        }
        if matches!(self.deployment.state, State::Deploying { .. }) {
            self.check_build();
        }
        if let Some(failure) = self.deployment.state.failure().cloned() {
            return Ok(self.fail_after_commands(failure));
        }
        if !self.deployment.is_restarting() {
            record_epochs(self.deployment, self.request, self.observed);
        }
        Ok(match self.deployment.state.stage() {
            Some(Stage::Gate) => self.gate()?,
            Some(Stage::Restart) => self.restart(),
            Some(Stage::Verify) => self.verify(),
            Some(Stage::Elect) => self.elect(),
            Some(Stage::Settle) => self.settle(),
            None if self.deployment.state.position() == Some(Position::Approval) => self.approval()?,
            None => self.soak(),
        })
    }

    /// Begins to fail if the verdict is bad, or if a broker with the new build stays silent.
    fn check_build(&mut self) {
        self.deployment.evidence =
            self.evidence.filter(|verdict| verdict.status == ProbeStatus::Bad).cloned();
        let failure = match &self.deployment.evidence {
            Some(verdict) => Some(verdict.message.clone()),
            None => silence(self.deployment, self.request, self.observed),
        };
        if let Some(failure) = failure {
            let is_soaking = self.deployment.state.position() == Some(Position::Soak);
            self.deployment.begin_failing(if is_soaking {
                format!("the soak failed: {failure}")
            } else {
                failure
            });
        }
    }

    /// Lets the running commands end, because half an installation would leave a broker in an unknown state.
    fn fail_after_commands(&mut self, failure: String) -> Outcome {
        distrust_failed_build(self.deployment);
        let is_busy = |member: &Member| member.is_restarting() && self.request.is_busy(member.id);
        if self.elapsed() < self.request.deadline() && self.deployment.brokers.iter().any(is_busy) {
            return running(format!("{failure}; waiting for the running command"), Vec::new());
        }
        Outcome::Fail(failure)
    }
}

/// Returns the last step of a deployment or an undo that has no broker left.
fn conclusion(deployment: &Deployment) -> DeployStep {
    match deployment.state.undo().map(|undo| &undo.cause) {
        None => {
            let count = deployment.ids(|member| member.state == MemberState::Finished).len();
            DeployStep::new(StepStatus::Done, format!("deployed to {}", count_of("broker", count)))
        }
        Some(UndoCause::Cancelled) => DeployStep::new(StepStatus::Cancelled, "the deployment was undone"),
        Some(UndoCause::Failed(failure)) => {
            DeployStep::new(StepStatus::Stopped, format!("{failure}; the deployment was undone"))
        }
    }
}

/// Adds the brokers by build, the reports and the journal to a step.
fn with_summary(mut step: DeployStep, deployment: Deployment, observed: Option<&Observed<'_>>) -> DeployStep {
    let demotions = demotions(&deployment, step.status).to_json();
    let deployed = deployment.ids(|member| member.touched);
    let current = observed.map(|it| ids_where(it.brokers, |_| true)).unwrap_or_default();
    let mut all = [deployment.ids(|_| true), current].concat();
    all.sort_unstable();
    let left_out = missing(&all, &deployment.ids(|member| member.state == MemberState::Finished));
    if step.status == StepStatus::Done && !left_out.is_empty() {
        let message =
            format!("{}, but not to {}, which joined later or did not run", step.message, named(&left_out));
        step = DeployStep::new(StepStatus::Stopped, message);
    }
    // A hand-back in progress would name partitions that are about to be helped.
    let mut entries = deployment.reordered.values().flat_map(|it| it.values());
    if deployment.history.is_some() && (step.status.is_final() || entries.all(Reorder::is_settled)) {
        step.hand_back = observed.and_then(|it| hand_back(&deployment, it, step.status.is_final()));
    }
    DeployStep {
        comparison: deployment.history.as_ref().map(|it| it.report(observed, &deployment.holds())),
        remaining: missing(&all, &deployed),
        deployed,
        unconfirmed: deployment.ids(|member| member.touched && !member.confirmed),
        evidence: deployment.evidence.clone().or(step.evidence),
        is_undoing: deployment.state.is_undoing(),
        is_restricted: deployment.is_restricted()
            && deployment.state.position().is_some()
            && !deployment.reordered.is_empty(),
        demotions: Some(demotions),
        journal: Some(deployment.into()),
        ..step
    }
}
