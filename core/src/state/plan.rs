//! A plan: which replicas some partitions are to have.

use alloc::{collections::BTreeMap, string::String, vec::Vec};
use serde::{Serialize, Serializer};

use crate::{cluster::BrokerId, sorting::OrderBy as _};

/// The target replicas of a set of partitions, in input order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plan {
    /// The partitions, without duplicates.
    pub entries: Vec<PlanEntry>,
    /// The starting state, goal and throttle of a plan that podstripe has made.
    pub origin: Option<PlanOrigin>,
}

/// The starting state, goal and throttle of a plan, as an opaque text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlanOrigin(pub(crate) String);

/// The entries of each topic of a plan, sorted by partition.
pub(crate) type EntriesByTopic<'a> = BTreeMap<&'a str, Vec<&'a PlanEntry>>;

/// Version 1 of what `kafka-reassign-partitions` takes; a plan has no other.
impl Serialize for Plan {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let podstripe_origin = self.origin.as_ref().map(|origin| origin.0.as_str());
        PlanData { version: 1, partitions: &self.entries, podstripe_origin }.serialize(serializer)
    }
}

crate::schema::schema_as!(Plan => PlanData<'static, Vec<PlanEntry>>);

/// A reassignment plan in the format of `kafka-reassign-partitions`.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename = "Plan", rename_all = "camelCase")]
struct PlanData<'a, P> {
    /// The format version.
    #[cfg_attr(feature = "schema", schemars(extend("const" = 1)))]
    version: u8,
    /// The partitions and their target replicas.
    partitions: P,
    /// The starting state, goal and throttle of a plan that podstripe has made, as an opaque text. Keep it with the
    /// partitions. Kafka's tools ignore it.
    #[serde(skip_serializing_if = "Option::is_none")]
    podstripe_origin: Option<&'a str>,
}

/// One partition of a plan.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename = "PlanPartition")]
pub struct PlanEntry {
    /// The topic.
    pub topic: String,
    /// The partition's id.
    pub partition: i32,
    /// The replicas, preferred leader first.
    pub replicas: Vec<BrokerId>,
    /// The log directory of each replica, or "any". `None` if the input has no directories.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log_dirs: Option<Vec<String>>,
}

/// A borrowed view of a partition and its replicas, used to write plans.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row<'a> {
    /// The topic.
    pub topic: &'a str,
    /// The partition's id.
    pub partition: i32,
    /// The replicas, preferred leader first.
    pub replicas: &'a [BrokerId],
    /// The log directory of each replica. `None` means "any" for all of them.
    pub log_dirs: Option<&'a [String]>,
    /// The number of replicas that a reassignment in progress is removing.
    pub removing: usize,
}

impl PlanEntry {
    /// What the entry is known and ordered by.
    pub(crate) fn key(&self) -> (&str, i32) {
        (&self.topic, self.partition)
    }

    /// Returns a borrowed view of the entry.
    #[must_use]
    pub fn row(&self) -> Row<'_> {
        Row {
            topic: &self.topic,
            partition: self.partition,
            replicas: &self.replicas,
            log_dirs: self.log_dirs.as_deref(),
            removing: 0,
        }
    }
}

impl Plan {
    /// Creates a plan without an origin.
    #[must_use]
    pub const fn new(entries: Vec<PlanEntry>) -> Self {
        Self { entries, origin: None }
    }

    /// Adds a partition whose log directories are not known.
    pub(crate) fn add(&mut self, topic: &str, partition: i32, replicas: Vec<BrokerId>) {
        self.entries.push(PlanEntry { topic: topic.into(), partition, replicas, log_dirs: None });
    }

    /// Creates a plan from rows.
    #[must_use]
    pub fn of(rows: &[Row<'_>]) -> Self {
        let entry = |row: &Row<'_>| PlanEntry {
            topic: row.topic.into(),
            partition: row.partition,
            replicas: row.replicas.into(),
            log_dirs: row.log_dirs.map(Into::into),
        };
        Self::new(rows.iter().map(entry).collect())
    }

    /// Returns all partitions.
    #[must_use]
    pub fn rows(&self) -> Vec<Row<'_>> {
        self.entries.iter().map(PlanEntry::row).collect()
    }

    /// Groups the entries by topic. If a partition is listed twice, its last entry counts.
    pub(crate) fn by_topic(&self) -> EntriesByTopic<'_> {
        let mut topics = EntriesByTopic::new();
        for run in self.entries.chunk_by(|left, right| left.topic == right.topic) {
            let Some(first) = run.first() else { continue };
            topics.entry(&first.topic).or_default().extend(run);
        }
        for entries in topics.values_mut() {
            if !entries.is_sorted_by(|left, right| left.partition < right.partition) {
                entries.reverse();
                entries.order_by_key(|entry| entry.partition);
                entries.dedup_by_key(|entry| entry.partition);
            }
        }
        topics
    }
}

impl<'a> Row<'a> {
    /// Returns the replication factor after any reassignment in progress completes.
    #[must_use]
    pub const fn factor(&self) -> usize {
        self.replicas.len().saturating_sub(self.removing)
    }

    /// Returns the sort key of Kafka's tools: topic, then partition.
    #[must_use]
    pub const fn key(&self) -> (&'a str, i32) {
        (self.topic, self.partition)
    }
}

/// The first partition that is there a second time, and where.
pub(crate) fn partition_repeated<'k>(
    keys: impl Iterator<Item = (&'k str, i32)> + Clone,
) -> Option<(usize, (&'k str, i32))> {
    // As most tools print them.
    if keys.clone().is_sorted_by(|left, right| left < right) {
        return None;
    }
    let mut keys: Vec<_> = keys.zip(0..).collect();
    keys.sort_unstable();
    let same_key = keys.chunk_by(|(left, _), (right, _)| left == right);
    let second = same_key.filter_map(|same| same.get(1)).min_by_key(|(_, at)| *at);
    second.map(|(key, at)| (*at, *key))
}

/// Brings rows into the order of Kafka's tools.
pub(crate) fn sort_rows(rows: &mut [Row<'_>]) {
    rows.sort_by_key(Row::key);
}

/// Rows that serialise as the plan that `kafka-reassign-partitions` prints: sorted by topic and partition, with "any" for
/// each log directory that is not known.
pub(crate) struct PrintedPlan<'a> {
    rows: Vec<Row<'a>>,
    origin: Option<PlanOrigin>,
}

impl<'a> PrintedPlan<'a> {
    pub(crate) fn new(rows: impl IntoIterator<Item = Row<'a>>) -> Self {
        let mut rows: Vec<Row<'_>> = rows.into_iter().collect();
        sort_rows(&mut rows);
        Self { rows, origin: None }
    }

    pub(crate) fn with_origin(self, origin: Option<PlanOrigin>) -> Self {
        Self { origin, ..self }
    }
}

impl Serialize for PrintedPlan<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let podstripe_origin = self.origin.as_ref().map(|origin| origin.0.as_str());
        PlanData { version: 1, partitions: PrintedRows(&self.rows), podstripe_origin }.serialize(serializer)
    }
}

crate::schema::schema_as!(PrintedPlan<'_> => Plan);

struct PrintedRows<'a>(&'a [Row<'a>]);

impl Serialize for PrintedRows<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0.iter().map(|row| PrintedRow {
            topic: row.topic,
            partition: row.partition,
            replicas: row.replicas,
            log_dirs: PrintedDirs(row),
        }))
    }
}

#[derive(Serialize)]
#[serde(rename = "PlanPartition")]
struct PrintedRow<'a> {
    topic: &'a str,
    partition: i32,
    replicas: &'a [BrokerId],
    log_dirs: PrintedDirs<'a>,
}

struct PrintedDirs<'a>(&'a Row<'a>);

impl Serialize for PrintedDirs<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let known = self.0.log_dirs.unwrap_or_default();
        let dir = |at| known.get(at).map_or("any", String::as_str);
        serializer.collect_seq((0..self.0.replicas.len()).map(dir))
    }
}
