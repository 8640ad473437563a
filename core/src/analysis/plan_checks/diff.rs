//! Two assignments side by side: what moves, what only changes its order, who leads.
//!
//! Replicas are compared as sets, because only a broker that had none has to copy data; their order is compared at the
//! first place, because that broker is the preferred leader:
//!
//! ```text
//! [0,2,1] -> [2,3,0]   moved       adds 3, removes 1, preferred leader 0 -> 2
//! [1,0,2] -> [0,1,2]   reordered   preferred leader 1 -> 0
//! [1,0,2] -> [1,2,0]   reordered
//! [1 /a]  -> [1 /b]    directories
//! ```

use alloc::{
    collections::BTreeSet,
    format,
    string::{String, ToString},
    sync::Arc,
    vec::Vec,
};
use core::cmp::Ordering;
use serde::Serialize;

use crate::{
    analysis::{BrokerIndex, DirectoryMove, DirectoryMoves, Finding, Overview},
    cluster::BrokerId,
    findings::Verdict,
    sorting::OrderBy as _,
    state::{Row, missing},
    value::brief,
};

/// The kind of change to a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum ChangeKind {
    /// The replicas are reordered, and no data moves.
    Reordered,
    /// Only log directories change.
    Directories,
    /// The set of brokers changes.
    Moved,
    /// The partition is only in the second assignment.
    Added,
    /// The partition is only in the first assignment.
    Removed,
}

/// The differences between two assignments.
///
/// ```json
/// {"summary": {"partitions": 3, "unchanged": 0, "partitionsWithDataMove": 2, "partitionsOrderOnly": 1,
///              "replicasAdded": 2, "replicasRemoved": 2, "preferredLeaderChanges": 3, "replicationFactorChanges": 0,
///              "directoryMoves": 0, "directoriesUnknown": 0, "onlyBefore": 0, "onlyAfter": 0},
///  "partitions": [{"topic": "first", "partition": 0, "change": "moved", "before": [0, 2, 1], "after": [2, 3, 0],
///                  "adds": [3], "removes": [1], "reason": "adds 3; removes 1; preferred leader 0 -> 2"}],
///  "brokers": [{"broker": 0, "leadersBefore": 1, "leadersAfter": 1, "replicasBefore": 3, "replicasAfter": 3}],
///  "findings": [], "notes": []}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Diff {
    /// Change counts across all partitions.
    pub summary: DiffSummary,
    /// The partitions that differ, by topic and partition.
    pub partitions: Vec<PartitionChange>,
    /// The load on each broker before and after, sorted by id.
    pub brokers: Vec<BrokerChange>,
    /// That the assignments differ, the doubts about the input, and with brokers, what prevents reaching the second one.
    pub findings: Vec<Finding>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// The differences in words.
    pub overview: Overview,
    /// `"fine"` if no finding is an error or a warning, and so if the assignments are the same.
    pub verdict: Verdict,
}

/// Change counts across all partitions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DiffSummary {
    /// Number of partitions in both assignments.
    pub partitions: u64,
    /// Number of unchanged partitions.
    pub unchanged: u64,
    /// Number of partitions that gain or lose a broker.
    pub partitions_with_data_move: u64,
    /// Number of partitions whose replicas are only reordered.
    pub partitions_order_only: u64,
    /// Number of new replicas to copy.
    pub replicas_added: u64,
    /// Number of replicas removed.
    pub replicas_removed: u64,
    /// Number of partitions whose preferred leader changes.
    pub preferred_leader_changes: u64,
    /// Number of partitions whose replication factor changes.
    pub replication_factor_changes: u64,
    /// Number of replicas that move to another log directory on the same broker.
    pub directory_moves: u64,
    /// Number of replicas with a target log directory whose current directory is unknown.
    pub directories_unknown: u64,
    /// Number of partitions only in the first assignment. A plan leaves these unchanged.
    pub only_before: u64,
    /// Number of partitions only in the second assignment.
    pub only_after: u64,
}

/// A partition that differs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PartitionChange {
    /// The topic.
    pub topic: Arc<str>,
    /// The partition's id.
    pub partition: i32,
    /// The kind of change to a partition.
    pub change: ChangeKind,
    /// The replicas in the first assignment, or `None` if it lacks the partition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub before: Option<Vec<BrokerId>>,
    /// The replicas in the second assignment, or `None` if it lacks the partition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<Vec<BrokerId>>,
    /// The brokers that gain a replica, in the new order. `None` unless both assignments have the partition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub adds: Option<Vec<BrokerId>>,
    /// The brokers that lose a replica, in the old order. `None` unless both assignments have the partition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub removes: Option<Vec<BrokerId>>,
    /// A human-readable description of the change.
    pub reason: String,
}

/// The load on a broker before and after a change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BrokerChange {
    /// The broker.
    pub broker: BrokerId,
    /// Number of preferred leaders before the change.
    #[serde(rename = "leadersBefore")]
    pub preferred_leaders_before: u64,
    /// Number of preferred leaders after the change.
    #[serde(rename = "leadersAfter")]
    pub preferred_leaders_after: u64,
    /// Number of replicas before the change.
    pub replicas_before: u64,
    /// Number of replicas after the change.
    pub replicas_after: u64,
}

/// Compares two assignments. Rows may be in any order, but each assignment must list a partition at most once.
///
/// If the second is a plan, partitions that it omits are unchanged and are not listed.
#[must_use]
pub fn diff(before: &[Row<'_>], after: &[Row<'_>], after_is_plan: bool) -> Diff {
    diff_with_recreated(before, after, after_is_plan, &BTreeSet::new())
}

/// Like [`diff`], but lists every partition of the `recreated` topics as removed and added.
pub(crate) fn diff_with_recreated(
    before: &[Row<'_>],
    after: &[Row<'_>],
    after_is_plan: bool,
    recreated: &BTreeSet<&str>,
) -> Diff {
    compare_rows([before, after], after_is_plan, recreated, true)
}

/// Like [`diff`] for a plan, but does not list the changed partitions.
pub(super) fn diff_totals(before: &[Row<'_>], plan: &[Row<'_>]) -> Diff {
    compare_rows([before, plan], true, &BTreeSet::new(), false)
}

#[cfg_attr(hot_paths, optimize(speed))]
fn compare_rows(
    [before, after]: [&[Row<'_>]; 2],
    after_is_plan: bool,
    recreated: &BTreeSet<&str>,
    lists: bool,
) -> Diff {
    let mut diff = Diff::default();
    let index = BrokerIndex::new(before.iter().chain(after).flat_map(|row| row.replicas).copied());
    diff.brokers =
        index.ids().iter().map(|id| BrokerChange { broker: *id, ..BrokerChange::default() }).collect();
    let (before, after) = (sorted(before), sorted(after));
    let (mut before, mut after) = (before.iter().peekable(), after.iter().peekable());
    loop {
        let order = match (before.peek(), after.peek()) {
            (None, None) => break,
            (Some(_), None) => Ordering::Less,
            (None, Some(_)) => Ordering::Greater,
            (Some(before), Some(after))
                if before.topic == after.topic && recreated.contains(before.topic) =>
            {
                Ordering::Less
            }
            (Some(before), Some(after)) => before.key().cmp(&after.key()),
        };
        let before = if order == Ordering::Greater { None } else { before.next() };
        let after = if order == Ordering::Less { None } else { after.next() };
        // A plan does not say what becomes of the partitions that it leaves out.
        let stays = after_is_plan && after.is_none();
        diff.count_brokers(&index, before, if stays { before } else { after });
        match (before, after) {
            (Some(before), Some(after)) => diff.compare(before, after, lists),
            (Some(before), None) => {
                diff.summary.only_before += 1;
                if !stays {
                    let mut change = diff.change(before, ChangeKind::Removed, "only before".into());
                    change.before = Some(before.replicas.into());
                    diff.partitions.push(change);
                }
            }
            (None, Some(after)) => {
                diff.summary.only_after += 1;
                let mut change = diff.change(after, ChangeKind::Added, "only after".into());
                change.after = Some(after.replicas.into());
                diff.partitions.push(change);
            }
            (None, None) => {}
        }
    }
    diff
}

fn sorted<'a, 'r>(rows: &'a [Row<'r>]) -> Vec<&'a Row<'r>> {
    let mut rows: Vec<_> = rows.iter().collect();
    // The small sort of the WebAssembly build does not detect sorted input.
    if !rows.is_sorted_by_key(|row| row.key()) {
        rows.order_by_key(|row| row.key());
    }
    rows
}

impl Diff {
    #[cfg_attr(hot_paths, optimize(speed))]
    fn count_brokers(&mut self, index: &BrokerIndex, before: Option<&&Row<'_>>, after: Option<&&Row<'_>>) {
        for (at, broker) in before.map_or(&[][..], |row| row.replicas).iter().enumerate() {
            if let Some(load) = index.place(*broker).and_then(|at| self.brokers.get_mut(at)) {
                load.replicas_before += 1;
                load.preferred_leaders_before += u64::from(at == 0);
            }
        }
        for (at, broker) in after.map_or(&[][..], |row| row.replicas).iter().enumerate() {
            if let Some(load) = index.place(*broker).and_then(|at| self.brokers.get_mut(at)) {
                load.replicas_after += 1;
                load.preferred_leaders_after += u64::from(at == 0);
            }
        }
    }

    /// A partition of both sides.
    fn compare(&mut self, before: &Row<'_>, after: &Row<'_>, lists: bool) {
        let summary = &mut self.summary;
        summary.partitions += 1;
        let dir_of = |broker| {
            let at = before.replicas.iter().position(|id| *id == broker)?;
            before.log_dirs?.get(at).cloned()
        };
        let moves = DirectoryMoves::new(after, |broker| before.replicas.contains(&broker), dir_of);
        summary.directory_moves += moves.known.len() as u64;
        summary.directories_unknown += moves.unknown.len() as u64;
        let moves = moves.known;
        let is_same = before.replicas == after.replicas;
        if is_same && moves.is_empty() {
            summary.unchanged += 1;
            return;
        }
        let adds = missing(after.replicas, before.replicas);
        let removes = missing(before.replicas, after.replicas);
        let leaders = before.replicas.first().zip(after.replicas.first());
        let leader_change = leaders.filter(|(before, after)| before != after);
        summary.replicas_added += adds.len() as u64;
        summary.replicas_removed += removes.len() as u64;
        summary.preferred_leader_changes += u64::from(leader_change.is_some());
        summary.replication_factor_changes += u64::from(before.factor() != after.factor());
        let kind = if is_same {
            ChangeKind::Directories
        } else if adds.is_empty() && removes.is_empty() {
            summary.partitions_order_only += 1;
            ChangeKind::Reordered
        } else {
            summary.partitions_with_data_move += 1;
            ChangeKind::Moved
        };
        if !lists {
            return;
        }
        let mut change = self.change(before, kind, reason(&adds, &removes, leader_change, &moves));
        change.before = Some(before.replicas.into());
        change.after = Some(after.replicas.into());
        change.adds = Some(adds);
        change.removes = Some(removes);
        self.partitions.push(change);
    }

    /// A change of the partition of a row; its replicas are for the caller to fill in.
    fn change(&self, row: &Row<'_>, change: ChangeKind, reason: String) -> PartitionChange {
        let last = self.partitions.last().map(|last| &last.topic).filter(|topic| &***topic == row.topic);
        PartitionChange {
            topic: last.map_or_else(|| row.topic.into(), Arc::clone),
            partition: row.partition,
            change,
            before: None,
            after: None,
            adds: None,
            removes: None,
            reason,
        }
    }
}

/// Why a partition of both sides is listed: "adds 3; removes 1; preferred leader 0 -> 2".
fn reason(
    adds: &[BrokerId],
    removes: &[BrokerId],
    leader_change: Option<(&BrokerId, &BrokerId)>,
    moves: &[DirectoryMove],
) -> String {
    let mut parts = Vec::new();
    if !adds.is_empty() {
        parts.push(format!("adds {}", joined(adds)));
    }
    if !removes.is_empty() {
        parts.push(format!("removes {}", joined(removes)));
    }
    if let Some((before, after)) = leader_change {
        parts.push(format!("preferred leader {before} -> {after}"));
    }
    for DirectoryMove { broker, from_dir, to_dir, .. } in moves {
        parts.push(format!("broker {broker}: {} -> {}", brief(from_dir), brief(to_dir)));
    }
    if parts.is_empty() { "followers reordered".into() } else { parts.join("; ") }
}

/// All ids, however many: the reader of a change may act on them.
fn joined(ids: &[BrokerId]) -> String {
    ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}
