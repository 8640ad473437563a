//! Drives `apply_step` on a simulated cluster.

use std::collections::VecDeque;

use podstripe::{
    api::{ApplyRequest, apply_step},
    execute::{ActionFailure, ActionKind, ApplyJournal, ApplyStep, ClusterAction, SavedPlan},
    state::{ClusterState, PartitionState, Plan, PlanEntry},
};

use super::simulator::Kafka;

pub(super) const MAX_LAG: usize = 10;

/// Replaces what Metadata reports, and keeps the controller's reassignments.
fn show_older_replicas(state: &mut ClusterState, older: &ClusterState) {
    for (topic, old) in state.topics.iter_mut().zip(&older.topics) {
        for (now, old) in topic.partitions.iter_mut().zip(&old.partitions) {
            (now.replicas, now.isr, now.leader) = (old.replicas.clone(), old.isr.clone(), old.leader);
            now.replicas.extend(now.adding.iter().filter(|id| !old.replicas.contains(id)));
        }
    }
}

pub(super) fn plan(topic: &str, rows: &[(i32, &[i32])]) -> Plan {
    let entry = |(partition, replicas): &(i32, &[i32])| PlanEntry {
        topic: topic.into(),
        partition: *partition,
        replicas: replicas.to_vec(),
        log_dirs: None,
    };
    Plan::new(rows.iter().map(entry).collect())
}

pub(super) fn saved(plan: Plan, kafka: &Kafka) -> SavedPlan {
    let current = kafka.snapshot().topics.unwrap();
    SavedPlan::new(plan).unwrap().starting_from(&current, Some(kafka.id)).unwrap()
}

pub(super) struct Driver {
    pub(super) kafka: Kafka,
    pub(super) plan: SavedPlan,
    /// The options, and what the driver has in memory.
    pub(super) request: ApplyRequest,
    /// What the driver has on disk.
    pub(super) journal: Option<String>,
    pub(super) performed: Vec<ClusterAction>,
    /// By how many snapshots the broker that lists the replicas is behind the controller.
    pub(super) lag: usize,
    /// The latest states of the topics, newest first.
    history: VecDeque<ClusterState>,
    /// The topics that the last step asked for. Empty means all.
    pub(super) next_topics: Vec<String>,
}

impl Driver {
    pub(super) fn new(kafka: Kafka, plan: SavedPlan) -> Self {
        let mut request = ApplyRequest::new(kafka.snapshot(), 0);
        (request.first, request.throttle, request.max_wait_seconds) = (true, Some(100), Some(20));
        Self {
            kafka,
            plan,
            request,
            journal: None,
            performed: Vec::new(),
            lag: 0,
            history: VecDeque::new(),
            next_topics: Vec::new(),
        }
    }

    pub(super) fn moving(kafka: Kafka, rows: &[(i32, &[i32])]) -> Self {
        let plan = saved(plan("t", rows), &kafka);
        Self::new(kafka, plan)
    }

    /// Loses everything that is not on disk.
    pub(super) fn restart(&mut self) {
        (self.request.first, self.request.failures) = (true, Vec::new());
        self.next_topics.clear();
    }

    pub(super) fn observe(&mut self) {
        self.request.cluster = self.kafka.snapshot();
        let state = self.request.cluster.topics.as_mut().unwrap();
        self.history.push_front(state.clone());
        self.history.truncate(MAX_LAG + 1);
        if self.lag > 0 {
            show_older_replicas(state, self.history.get(self.lag).or(self.history.back()).unwrap());
        }
        if !self.next_topics.is_empty() {
            state.topics.retain(|topic| {
                self.next_topics.contains(&topic.name)
                    || topic.partitions.iter().any(PartitionState::is_moving)
            });
        }
    }

    pub(super) fn decide(&mut self) -> ApplyStep {
        let request = &mut self.request;
        request.now = self.kafka.now;
        request.plan = request.first.then(|| self.plan.clone());
        request.journal = self.journal.as_deref().map(|text| ApplyJournal::from_text(text).unwrap());
        let step = apply_step(request).unwrap();
        (request.first, request.failures) = (step.status.is_final(), Vec::new());
        self.next_topics.clone_from(&step.next_topics);
        step
    }

    pub(super) fn store(&mut self, step: &ApplyStep) {
        self.journal = step.journal.as_ref().map(ApplyJournal::to_text).or(self.journal.take());
    }

    /// Performs actions in order. `rejects` chooses the ones that fail without effect.
    pub(super) fn perform(
        &mut self,
        actions: &[ClusterAction],
        mut rejects: impl FnMut(&ClusterAction) -> bool,
    ) {
        for action in actions {
            self.performed.push(action.clone());
            let Err(error) =
                (if rejects(action) { Err("POLICY_VIOLATION") } else { self.kafka.perform(action) })
            else {
                continue;
            };
            let mut failure = ActionFailure::default();
            (failure.broker, failure.partition) = (action.broker, action.partition);
            (failure.topic, failure.error) = (action.topic.clone(), error.into());
            self.request.failures.push(failure);
            if action.kind == ActionKind::SetConfig {
                break;
            }
        }
    }

    pub(super) fn step_rejecting(&mut self, rejects: impl FnMut(&ClusterAction) -> bool) -> ApplyStep {
        self.observe();
        let step = self.decide();
        self.store(&step);
        self.perform(&step.actions, rejects);
        self.kafka.tick();
        step
    }

    pub(super) fn step(&mut self) -> ApplyStep {
        self.step_rejecting(|_| false)
    }

    pub(super) fn steps(&mut self, count: usize) -> ApplyStep {
        (0..count).map(|_| self.step()).reduce(|_, last| last).unwrap()
    }

    pub(super) fn finish(&mut self) -> ApplyStep {
        (0..100_000).map(|_| self.step()).find(|step| step.status.is_final()).expect("the run ends")
    }
}
