//! What a report could not check for want of an input, so that its silence is not taken for "fine".

use serde::Serialize;

/// A check that was skipped because of missing input.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NotChecked {
    /// The check that was skipped.
    pub what: &'static str,
    /// The input that the check requires.
    pub needs: &'static str,
}

impl NotChecked {
    /// The checks that a placement can skip. Its stored form refers to them by position, so add new ones last.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) const OF_PLACEMENTS: &[Self] = &[
        Self::BROKERS,
        Self::RACKS,
        Self::STOPPED_RACKS,
        Self::STOPPED_BROKERS,
        Self::ISOLATION,
        Self::IN_SYNC,
        Self::CURRENT,
        Self::EXISTING,
        Self::MIN_ISR,
        Self::POLICIES,
        Self::CAPACITY,
        Self::DISKS,
        Self::REASSIGNMENTS,
    ];

    /// Whether brokers are registered and live.
    pub(crate) const BROKERS: Self = Self { what: "brokers", needs: "the brokers of the cluster" };
    /// What `apply` refuses, which depends on the reassignments in progress.
    pub(crate) const APPLY: Self =
        Self { what: "whether apply accepts the plan", needs: "a complete snapshot" };
    /// Whether racks are spread over.
    pub(crate) const RACKS: Self = Self { what: "racks", needs: "brokers with their racks" };
    /// The rack spread of partitions on stopped brokers.
    pub(crate) const STOPPED_RACKS: Self = Self { what: "racks of stopped brokers", needs: "a rack map" };
    /// Whether a deployed build has changed the records that its brokers store.
    pub(crate) const STORED_RECORDS: Self = Self {
        what: "the contents of stored records",
        needs: "a check of your own, as podstripe never reads them",
    };
    /// Whether a rollout keeps a majority of the controllers running.
    pub(crate) const QUORUM: Self = Self { what: "the controller quorum", needs: "the ids of its voters" };
    /// Whether the quorum is healthy, and survives the failure of a broker or rack.
    pub(crate) const QUORUM_HEALTH: Self =
        Self { what: "the controller quorum", needs: "a snapshot, or the output of kafka-metadata-quorum" };
    /// Whether the voters that are not brokers are running.
    pub(crate) const VOTERS: Self =
        Self { what: "whether dedicated controllers are running", needs: "a new snapshot of the cluster" };
    /// Whether the quorum survives the failure of a rack, if some voters are not brokers.
    pub(crate) const VOTER_RACKS: Self = Self {
        what: "whether the controller quorum survives a rack failure",
        needs: "a check of your own, as Kafka reports no racks of dedicated controllers",
    };
    /// Whether isolation holds.
    pub(crate) const ISOLATION: Self =
        Self { what: "isolation", needs: "a canary pod and interval, or other rules" };
    /// Whether replicas are in sync.
    pub(crate) const IN_SYNC: Self = Self {
        what: "in-sync replicas",
        needs: "topics with their ISR, as kafka-topics --describe shows them",
    };
    /// Whether a plan changes what there is, and can finish.
    pub(crate) const CURRENT: Self =
        Self { what: "what the plan changes, and whether it can finish", needs: "the current assignment" };
    /// The same for the partitions that a partial listing omits.
    pub(crate) const UNLISTED: Self =
        Self { what: "what the plan changes in unlisted partitions", needs: "the current assignment" };
    /// Whether the second assignment of a diff can be reached.
    pub(crate) const FINISHING: Self =
        Self { what: "whether the moves can finish", needs: "the brokers and the current assignment" };
    /// Whether new partitions follow those that the cluster has.
    pub(crate) const EXISTING: Self =
        Self { what: "whether the new partitions exist already", needs: "a snapshot with all topics" };
    /// Whether a plan reaches its goal in the whole cluster.
    pub(crate) const OTHER_TOPICS: Self =
        Self { what: "topics that the listing may omit", needs: "a snapshot with all topics" };
    /// Whether a plan overrides a reassignment in progress.
    pub(crate) const REASSIGNMENTS: Self =
        Self { what: "reassignments in progress", needs: "a snapshot; apply checks them too" };
    /// Whether Kafka waits for a replica that a move keeps, as it does before 4.3.
    pub(crate) const WAITING: Self =
        Self { what: "whether the moves wait for a broker that looks stopped", needs: "the Kafka version" };
    /// Whether a whole rack is down.
    pub(crate) const STOPPED_BROKERS: Self =
        Self { what: "whether stopped brokers are in other racks", needs: "a snapshot with all topics" };
    /// Whether replicas change their log directory.
    pub(crate) const DIRECTORIES: Self = Self {
        what: "moves between log directories",
        needs: "the directories of replicas, as kafka-log-dirs shows them",
    };
    /// How large the topics' load is.
    pub(crate) const TOPICS: Self = Self { what: "the load on pods", needs: "current or planned topics" };
    /// Minimums that no topic shows.
    pub(crate) const MIN_ISR: Self =
        Self { what: "min.insync.replicas", needs: "the cluster's setting, or topics with their configs" };
    /// What only Kafka can check about a creation.
    pub(crate) const POLICIES: Self = Self {
        what: "topic configs, policies and permissions",
        needs: "Kafka's answer, which apply asks for",
    };
    /// The same where Kafka cannot be asked.
    pub(crate) const VALIDATION: Self =
        Self { needs: "Kafka 3.3 or later, or ZooKeeper mode", ..Self::POLICIES };
    /// Whether a run can restore the throttles that it replaces.
    pub(crate) const THROTTLES: Self =
        Self { what: "the brokers' throttles", needs: "a snapshot with the brokers' configs" };
    /// How many bytes are copied.
    pub(crate) const CAPACITY: Self =
        Self { what: "disk capacity", needs: "a new snapshot or live cluster of Kafka 3.3 or later" };
    pub(crate) const DISKS: Self =
        Self { what: "disk space", needs: "the current assignment and log directories" };
    pub(crate) const SIZES: Self =
        Self { what: "bytes, disks and time", needs: "the sizes of replicas, as kafka-log-dirs shows them" };
}
