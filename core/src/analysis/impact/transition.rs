//! What becomes of a partition that the plan names, from the submission to the end.

use alloc::{sync::Arc, vec::Vec};

use super::partition_at::PartitionAt;
use crate::{
    analysis::{
        Block, BlockKind, BrokerStatus, Completed, Feasibility, KafkaVersion, Reassignment,
        partitions::condition::in_sync,
    },
    cluster::BrokerId,
    state::{PartitionState, missing},
};

/// How the plan is run.
#[derive(Clone, Copy, Debug)]
pub(super) struct Mode {
    pub(super) version: KafkaVersion,
    /// Whether it is given to `--cancel`, which ends what is in flight of its partitions.
    pub(super) cancels: bool,
}

/// The replicas of a partition of the plan as they change.
pub(super) struct Transition<'s> {
    pub(super) topic: &'s Arc<str>,
    pub(super) partition: i32,
    /// All that are listed now: C.
    pub(super) now: &'s [BrokerId],
    /// All that are listed from the submission on.
    pub(super) during: Vec<BrokerId>,
    /// What the plan wants, or what it ends with if that is something else: T.
    pub(super) target: Vec<BrokerId>,
    /// Whether the reassignment finishes.
    pub(super) finishes: bool,
    /// New replicas.
    pub(super) adds: Vec<BrokerId>,
    /// Replicas that a reassignment in flight is copying already, and goes on to copy.
    pub(super) continues: Vec<BrokerId>,
    /// Replicas that go.
    pub(super) removes: Vec<BrokerId>,
    /// Those of them that were not copied to the end.
    pub(super) partial: Vec<BrokerId>,
    /// Who leads it now.
    pub(super) leader: Option<BrokerId>,
    /// Why it does not finish, or not as planned; empty if it does.
    pub(super) blocks: Vec<Block>,
    /// What a new plan that finishes leaves.
    pub(super) completed: Option<Completed>,
}

impl<'s> Transition<'s> {
    pub(super) fn new(
        topic: &'s Arc<str>,
        state: &'s PartitionState,
        leader: Option<BrokerId>,
        planned: &[BrokerId],
        mode: Mode,
        status: impl Fn(BrokerId) -> BrokerStatus,
    ) -> Self {
        let now = state.replicas.as_slice();
        let copying: &[BrokerId] = match &state.isr {
            Some(isr) if !state.adding.is_empty() => &missing(&state.adding, isr),
            _ => &state.adding,
        };
        let Run { during, target, finishes, blocks, completed } =
            if mode.cancels { cancelled(state) } else { submitted(state, planned, mode.version, status) };
        let removes = missing(now, &target);
        // A plan that sticks to what is in flight stops none of its copies.
        let kept = if finishes { &target } else { &during };
        let continues = kept.iter().filter(|id| copying.contains(id)).copied().collect();
        Self {
            topic,
            partition: state.partition,
            now,
            during,
            adds: missing(&target, now),
            continues,
            partial: removes.iter().filter(|id| copying.contains(id)).copied().collect(),
            removes,
            target,
            finishes,
            leader,
            blocks,
            completed,
        }
    }

    /// The replicas in the end: the target, if that is reached.
    pub(super) fn after(&self) -> &[BrokerId] {
        if self.finishes { &self.target } else { &self.during }
    }

    /// The partition.
    pub(super) fn name(&self) -> PartitionAt {
        PartitionAt { topic: self.topic.clone(), partition: self.partition }
    }
}

/// How a submission goes on.
struct Run {
    during: Vec<BrokerId>,
    target: Vec<BrokerId>,
    finishes: bool,
    blocks: Vec<Block>,
    completed: Option<Completed>,
}

/// What a cancellation leaves. It ends at once, unless nothing in sync would be left.
fn cancelled(state: &PartitionState) -> Run {
    let target = Reassignment::of(state).cancelled();
    let is_clean = in_sync(state).iter().any(|id| target.contains(id));
    if is_clean || !state.is_moving() {
        return Run { during: target.clone(), target, finishes: true, blocks: Vec::new(), completed: None };
    }
    let block = Block { kind: BlockKind::NothingLeft, brokers: state.adding.clone() };
    Run { during: state.replicas.clone(), target, finishes: false, blocks: [block].into(), completed: None }
}

/// What the controller makes of the plan.
fn submitted(
    state: &PartitionState,
    planned: &[BrokerId],
    version: KafkaVersion,
    status: impl Fn(BrokerId) -> BrokerStatus,
) -> Run {
    let feasibility = Feasibility::new(state, planned, version, status);
    let finishes = feasibility.finishes();
    let submitted = feasibility.submitted;
    // Where all that is needed is in sync already, it completes as it is submitted.
    let at_once = submitted.completed(&in_sync(state), version);
    let target = feasibility.completed.as_ref().map_or(planned, |completed| &completed.replicas).to_vec();
    let during = at_once.map_or(submitted.replicas, |completed| completed.replicas);
    let completed = feasibility.completed.filter(|_| feasibility.changes);
    Run { during, target, finishes, blocks: feasibility.blocks, completed }
}
