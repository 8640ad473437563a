//! Whether a reassignment of a partition can start and finish, as Kafka's controller decides it, and what blocks it.
//!
//! # The question
//! The controller takes a plan whose brokers are all registered and not cordoned, adds the new replicas, and completes when
//! [enough of them are in sync](Reassignment::completed). It never gives up. So a plan that waits for a broker which cannot
//! catch up stays in flight until somebody cancels it, and whoever judges plans must know before.
//!
//! # The answer
//! Who can be in sync in the end is every replica on a live broker, if there is one to copy from; else the ISR as it is.
//! The rule for completion is monotone in the ISR, so it is enough to ask it once, for that largest ISR:
//!
//! ```text
//! [1 2 3] -> [1 2 6], 1 fenced     largest ISR 2 3 6     4.2: waits for 1      4.3: completes with 2 6
//! [1 2 3] -> [4 2 3], 4 fenced     largest ISR 1 2 3     waits for 4 in every release
//! [7 8]   -> [1 2],   7 8 gone     ISR 7                 nobody to copy from
//! ```
//!
//! A live replica counts as one that will catch up. Whether it does in time depends on throttles and load.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use serde::Serialize;

use super::condition::in_sync;
use crate::{
    analysis::{Completed, FindingCode, KafkaVersion, Reassignment},
    cluster::{Broker, BrokerId},
    error::{are, listed, named, plural},
    sorting::CollectByInsertion as _,
    state::{Leader, PartitionState, missing},
};

/// The status of a broker in a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrokerStatus {
    /// Not registered.
    NotRegistered,
    /// Registered.
    Registered {
        /// Whether the broker is unfenced.
        live: bool,
        /// Whether all its log directories are cordoned.
        cordoned: bool,
    },
}

impl BrokerStatus {
    /// The status of a broker that can accept replicas.
    pub const LIVE: Self = Self::Registered { live: true, cordoned: false };

    /// Returns the status of a broker. Pass `None` for an unregistered broker.
    #[must_use]
    pub fn of(broker: Option<&Broker>) -> Self {
        broker.map_or(Self::NotRegistered, |broker| Self::Registered {
            live: !broker.fenced,
            cordoned: broker.cordoned,
        })
    }

    /// Those of the brokers in a list. Without any, every broker counts as live.
    pub(crate) fn among(brokers: &[Broker]) -> impl Fn(BrokerId) -> Self {
        let by_id: BTreeMap<BrokerId, &Broker> =
            brokers.iter().map(|broker| (broker.id, broker)).collect_by_insertion();
        move |id| if by_id.is_empty() { Self::LIVE } else { Self::of(by_id.get(&id).copied()) }
    }

    /// Returns whether the broker is registered and unfenced.
    #[must_use]
    pub const fn is_live(self) -> bool {
        matches!(self, Self::Registered { live: true, .. })
    }
}

/// The reason that a reassignment cannot finish.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum BlockKind {
    /// Kafka rejects the plan because it adds a replica to an unregistered broker.
    NotRegistered,
    /// The plan adds a replica to a broker whose log directories are all cordoned. From 4.4, Kafka also rejects a plan that
    /// only keeps a replica there. Source: `ReplicationControlManager.validateManualPartitionAssignment`.
    Cordoned,
    /// No in-sync replica is on a live broker.
    NothingToCopyFrom,
    /// A new replica is on a broker that is not live.
    NewReplicaUnavailable,
    /// A retained replica is on a broker that is not live, and this Kafka version waits for it.
    KeptReplicaUnavailable,
    /// The plan conflicts with a reassignment in progress.
    CancelFirst,
    /// The plan removes no replicas, but keeps some that the reassignment in progress removes. Kafka still removes
    /// them.
    StillRemoved,
    /// No in-sync replica would remain.
    NothingLeft,
}

/// A problem that blocks a reassignment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Block {
    /// The kind of problem.
    pub kind: BlockKind,
    /// The affected brokers.
    pub brokers: Vec<BrokerId>,
}

/// The predicted outcome of reassigning a partition.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Feasibility {
    /// The controller's replica lists after the plan is submitted.
    pub submitted: Reassignment,
    /// Whether the controller changes anything.
    pub changes: bool,
    /// The final replicas and ISR, or `None` if the reassignment cannot finish.
    pub completed: Option<Completed>,
    /// The problems that prevent the reassignment from reaching its target, if any.
    pub blocks: Vec<Block>,
}

impl Feasibility {
    /// Evaluates a target assignment for a partition.
    #[must_use]
    pub fn new(
        now: &PartitionState,
        target: &[BrokerId],
        version: KafkaVersion,
        status: impl Fn(BrokerId) -> BrokerStatus,
    ) -> Self {
        let lists = Reassignment::of(now);
        let submitted = lists.retargeted(target);
        // One that has a replica was registered, and may be missing only because metadata shows live brokers.
        let mut unregistered = missing(target, &now.replicas);
        unregistered.retain(|id| status(*id) == BrokerStatus::NotRegistered);
        let is_cordoned =
            |id: &BrokerId| matches!(status(*id), BrokerStatus::Registered { cordoned: true, .. });
        // Even where Kafka would accept it, a cordoned broker gets no new replica.
        let may_stay = |id: &BrokerId| version.accepts_cordoned() && now.replicas.contains(id);
        let cordoned = target.iter().filter(|id| is_cordoned(id) && !may_stay(id)).copied().collect();
        let refusals = [(BlockKind::NotRegistered, unregistered), (BlockKind::Cordoned, cordoned)];
        let blocks: Vec<Block> = refusals
            .into_iter()
            .filter(|(_, brokers)| !brokers.is_empty())
            .map(|(kind, brokers)| Block { kind, brokers })
            .collect();
        if !blocks.is_empty() {
            return Self { submitted: lists, changes: false, completed: None, blocks };
        }
        let changes = submitted != lists;
        let mut judged = Self { changes, ..Self::of_lists(now, submitted, version, &status) };
        if let Some(completed) = judged.completed.as_ref().filter(|_| changes) {
            let removed = missing(target, &completed.replicas);
            if !removed.is_empty() {
                judged.blocks.push(Block { kind: BlockKind::StillRemoved, brokers: removed });
            }
        }
        judged
    }

    /// Evaluates the reassignment in progress.
    #[must_use]
    pub fn in_flight(
        now: &PartitionState,
        version: KafkaVersion,
        status: impl Fn(BrokerId) -> BrokerStatus,
    ) -> Self {
        Self::of_lists(now, Reassignment::of(now), version, &status)
    }

    fn of_lists(
        now: &PartitionState,
        submitted: Reassignment,
        version: KafkaVersion,
        status: &dyn Fn(BrokerId) -> BrokerStatus,
    ) -> Self {
        let is_live = |id: &BrokerId| status(*id).is_live();
        let in_sync = in_sync(now);
        // The controller elects any live member of the ISR, so a partition without a leader has none.
        let has_source = now.leader != Leader::None && in_sync.iter().any(is_live);
        let isr: Vec<BrokerId> = if has_source {
            submitted.replicas.iter().filter(|id| is_live(id)).copied().collect()
        } else {
            in_sync.to_vec()
        };
        if !submitted.is_in_flight() {
            let completed = Some(Completed { replicas: submitted.replicas.clone(), isr });
            return Self { submitted, changes: false, completed, blocks: Vec::new() };
        }
        let completed = submitted.completed(&isr, version);
        let mut blocks = Vec::new();
        if completed.is_none() {
            let mut block = |kind, brokers: Vec<BrokerId>| {
                if !brokers.is_empty() {
                    blocks.push(Block { kind, brokers });
                }
            };
            let both = submitted.adding.iter().filter(|id| submitted.removing.contains(id));
            let both: Vec<BrokerId> = both.copied().collect();
            let kept = missing(&submitted.replicas, &submitted.removing);
            let new = missing(&submitted.adding, &isr);
            let old = missing(&missing(&kept, &submitted.adding), &isr);
            if !version.waits_for_all_targets() && !both.is_empty() {
                block(BlockKind::CancelFirst, both);
            } else if !has_source && (!new.is_empty() || old.iter().any(is_live)) {
                // With an empty ISR, those that may be elected without loss bring it back (KIP-966).
                let lost = if in_sync.is_empty() {
                    now.elr.clone().unwrap_or_default()
                } else {
                    in_sync.into_owned()
                };
                block(BlockKind::NothingToCopyFrom, lost);
            } else {
                block(BlockKind::NewReplicaUnavailable, new);
                if version.waits_for_all_targets() || submitted.adding.len() < submitted.removing.len() {
                    block(BlockKind::KeptReplicaUnavailable, old);
                }
            }
            if blocks.is_empty() {
                let kind = if has_source { BlockKind::NothingLeft } else { BlockKind::NothingToCopyFrom };
                let brokers = if has_source { submitted.removing.clone() } else { Vec::new() };
                blocks.push(Block { kind, brokers });
            }
        }
        Self { submitted, changes: false, completed, blocks }
    }

    /// Returns whether the reassignment finishes.
    #[must_use]
    pub const fn finishes(&self) -> bool {
        self.completed.is_some()
    }
}

impl Block {
    /// Returns the corresponding finding code.
    #[must_use]
    pub const fn code(&self) -> FindingCode {
        match self.kind {
            BlockKind::NotRegistered => FindingCode::UnknownBroker,
            BlockKind::NothingToCopyFrom => FindingCode::NothingToCopyFrom,
            BlockKind::Cordoned | BlockKind::NewReplicaUnavailable => FindingCode::UnavailableBroker,
            BlockKind::KeptReplicaUnavailable => FindingCode::KeptReplicaUnavailable,
            BlockKind::CancelFirst | BlockKind::StillRemoved => FindingCode::CancelFirst,
            BlockKind::NothingLeft => FindingCode::NothingLeftInSync,
        }
    }

    /// Returns a description of the problem for the given Kafka version.
    #[must_use]
    pub fn message(&self, version: KafkaVersion) -> String {
        let brokers = named(&self.brokers);
        let are = are(self.brokers.len());
        match self.kind {
            BlockKind::NotRegistered => format!("{brokers} {are} not registered, so Kafka rejects the plan"),
            BlockKind::Cordoned if version.accepts_cordoned() => {
                format!("{brokers} {are} cordoned, and must get no new replica")
            }
            BlockKind::Cordoned => format!("{brokers} {are} cordoned, so Kafka rejects the plan"),
            BlockKind::NothingToCopyFrom if self.brokers.is_empty() => {
                "no replica is in sync, so there is nothing to copy from and the reassignment cannot finish"
                    .into()
            }
            BlockKind::NothingToCopyFrom => format!(
                "the in-sync replica{} on {brokers} {are} offline, so there is nothing to copy from: the \
                 reassignment cannot finish until one is back. If none returns, only an unclean leader election helps, \
                 and it loses the records that the other replicas lack",
                plural(self.brokers.len())
            ),
            BlockKind::NewReplicaUnavailable => {
                format!(
                    "{brokers} {are} not live, so the new replica{} cannot catch up and the reassignment cannot finish",
                    plural(self.brokers.len())
                )
            }
            BlockKind::KeptReplicaUnavailable => format!(
                "{brokers} {are} not live and keep{} a replica; Kafka {version} waits for it, so the reassignment cannot finish",
                if self.brokers.len() == 1 { "s" } else { "" }
            ),
            BlockKind::CancelFirst => format!(
                "with the reassignment in progress, {brokers} would be both added and removed, which Kafka \
                 {version} never completes; run kafka-reassign-partitions --cancel first"
            ),
            BlockKind::StillRemoved => format!(
                "the reassignment in progress will still remove the replica{} on {brokers}, which the plan \
                 keeps; run kafka-reassign-partitions --cancel first",
                plural(self.brokers.len())
            ),
            BlockKind::NothingLeft => format!(
                "without {} no in-sync replica would remain, so the reassignment cannot finish",
                listed(&self.brokers)
            ),
        }
    }
}
