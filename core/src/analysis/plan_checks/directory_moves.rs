//! Replicas that a plan moves between log directories of the broker that has them (KIP-113).

use alloc::{collections::BTreeMap, string::String, sync::Arc, vec::Vec};
use core::num::NonZeroU64;
use serde::Serialize;

use crate::{cluster::BrokerId, state::Row, value::Decimal};

/// What a plan says where any directory will do.
const ANY: &str = "any";

/// A replica move between log directories, throttled by `--replica-alter-log-dirs-throttle`. It does not affect leaders
/// or consumer groups.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DirectoryMove {
    /// The topic.
    pub topic: Arc<str>,
    /// The partition's id.
    pub partition: i32,
    /// The broker.
    pub broker: BrokerId,
    /// The source directory.
    pub from_dir: String,
    /// The destination directory.
    pub to_dir: String,
    /// Bytes to copy, or `None` if a size is unknown.
    pub bytes: Option<Decimal>,
}

/// The data added to a log directory before any source log is removed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DirectoryPeak {
    /// The broker.
    pub broker: BrokerId,
    /// The directory.
    pub log_dir: String,
    /// Bytes added, or `None` if a size is unknown.
    pub extra: Option<Decimal>,
}

/// The total cost of moves between log directories.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DirectoryCost {
    /// The destination directories, sorted by broker and name.
    pub peaks: Vec<DirectoryPeak>,
    /// The minimum time in seconds, with brokers copying in parallel. `None` without a throttle or if a size is
    /// unknown.
    pub seconds: Option<Decimal>,
}

impl DirectoryCost {
    /// The cost of these moves, under a throttle in bytes a second for each broker; none if there are none.
    pub(crate) fn new(moves: &[DirectoryMove], throttle: Option<NonZeroU64>) -> Option<Self> {
        let add = |sum: &mut Option<u64>, bytes: Option<u64>| {
            *sum = sum.and_then(|sum| Some(sum.saturating_add(bytes?)));
        };
        let (mut by_dir, mut by_broker) = (BTreeMap::new(), BTreeMap::new());
        for of in moves {
            let bytes = of.bytes.and_then(|bytes| u64::try_from(bytes.get()).ok());
            add(by_dir.entry((of.broker, of.to_dir.as_str())).or_insert(Some(0)), bytes);
            add(by_broker.entry(of.broker).or_insert(Some(0)), bytes);
        }
        let longest: Option<Vec<u64>> = by_broker.into_values().collect();
        let longest = longest.and_then(|bytes| bytes.into_iter().max());
        let peak = |((broker, log_dir), extra): ((BrokerId, &str), Option<u64>)| DirectoryPeak {
            broker,
            log_dir: log_dir.into(),
            extra: extra.map(Into::into),
        };
        (!moves.is_empty()).then(|| Self {
            peaks: by_dir.into_iter().map(peak).collect(),
            seconds: throttle.and_then(|rate| Some(longest?.div_ceil(rate.get()).into())),
        })
    }
}

/// What a plan does to the directories of a partition's replicas.
#[derive(Debug, Default)]
pub(crate) struct DirectoryMoves {
    /// Those that change.
    pub(crate) known: Vec<DirectoryMove>,
    /// The brokers whose replica is to be in a named directory, and may be there already.
    pub(crate) unknown: Vec<BrokerId>,
}

impl DirectoryMoves {
    /// `now` gives the directory of a broker's replica, if it is known, and `has_replica` whether a broker has one.
    pub(crate) fn new(
        row: &Row<'_>,
        has_replica: impl Fn(BrokerId) -> bool,
        now: impl Fn(BrokerId) -> Option<String>,
    ) -> Self {
        let mut moves = Self::default();
        let dirs = row.log_dirs.unwrap_or_default();
        for (broker, to) in row.replicas.iter().zip(dirs) {
            if to == ANY || !has_replica(*broker) {
                continue;
            }
            match now(*broker).filter(|from| from != ANY) {
                None => moves.unknown.push(*broker),
                Some(from) if from == *to => {}
                Some(from_dir) => moves.known.push(DirectoryMove {
                    topic: row.topic.into(),
                    partition: row.partition,
                    broker: *broker,
                    from_dir,
                    to_dir: to.clone(),
                    bytes: None,
                }),
            }
        }
        moves
    }
}
