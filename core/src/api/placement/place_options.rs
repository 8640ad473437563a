//! The options of `place`, `addPartitions` and `explain`.

use alloc::{format, string::String, vec::Vec};

use super::wanted::Wanted;
use crate::{
    api::{
        model::options::{COUNT, DISK_PERCENT, FACTOR, FLAG, IDS, Kind, NATURAL, options},
        request::{
            declared::{Declared, Signature, fields},
            parts,
            place::{BROKER_ORDERS, ON_ERROR},
        },
    },
    cluster::{BrokerId, BrokerOrder},
    error::{Error, ErrorCode},
    findings::Finding,
    formats::{new_configs_from, refused},
    placement::Spread,
    planning::place::{
        request::{Algorithm, BALANCED, OnError, TopicRequest},
        selection::Selection,
    },
    spelling::Name,
    state::DesiredTopic,
    value::Value,
};

options! {
    /// Options for [`ClusterModel::place`](crate::api::ClusterModel::place).
    pub struct PlaceOptions {
        /// The seed, which the result includes. Python and JavaScript draw one by default.
        seed: Option<i64> = Kind::new("seed", |field, _| field.wide_integer()),
        /// The number of consecutive seeds to try. The most balanced placement is returned with its seed.
        best_of: Option<u32> = COUNT,
        /// "striped", the default, matches the controller, and "classic" the tools up to Kafka 4.0.
        algorithm: Algorithm = Kind::new("algorithm", |field, _| match field.value() {
            Value::Text(name) if name == BALANCED => Ok(Algorithm::Striped),
            _ => field.choice(&Algorithm::NAMES),
        }),
        /// Whether each run of partitions is placed alone, as the controller does, or each pod's partitions together.
        spread: Spread = Kind::new("spread", |field, _| field.choice(&Spread::NAMES)),
        /// Whether brokers are taken in the controller's order, which is the default, or as given.
        broker_order: BrokerOrder = Kind::new("brokerOrder", |field, _| field.choice(&BROKER_ORDERS)),
        /// With "report", a topic that cannot be placed is returned as an error and placement continues.
        errors: OnError = Kind::new("onError", |field, _| field.choice(&ON_ERROR)),
        /// Whether unknown racks are an error. Defaults to true.
        require_racks: Option<bool> = FLAG,
        /// The start index of the classic algorithm, in place of a random one.
        fixed_start_index: Option<u32> = NATURAL,
        /// Whether to choose brokers by the cluster's load, in place of Kafka's placer. `explain` does not support it.
        balance: bool = FLAG,
        /// The only brokers that may get replicas. The rules still apply.
        broker_ids: Option<Vec<BrokerId>> = IDS,
        /// The brokers that get no replica. The rules still apply.
        exclude_brokers: Vec<BrokerId> = IDS,
        /// The disk use in percent above which a broker is avoided. Defaults to 90.
        max_disk_percent: Option<u32> = DISK_PERCENT,
        /// The number of partitions of a new topic that gives none, or -1.
        default_partitions: Option<u32> = COUNT,
        /// The replication factor of a new topic that gives none, or -1.
        default_replication_factor: Option<u32> = FACTOR,
        /// Whether to allow the growth of a topic whose partition count Kafka, podstripe or a shared service depends on.
        allow_protected_growth: bool = FLAG,
        /// The configs of every new topic that does not set them itself.
        default_configs: Vec<(String, String)> = Kind::new("newConfigs", |field, _| new_configs_from(field)),
        /// The controller's `num.partitions`, for a new topic that has neither a count nor a default.
        cluster_partitions: Option<u32> = COUNT,
        /// The controller's `default.replication.factor`, likewise.
        cluster_replication_factor: Option<u32> = FACTOR,
    } and {
        /// The topics, which are placed in order from one random stream. One that exists and has a total count grows.
        pub topics: Vec<TopicRequest>,
        /// Further topics as they should be, such as those of [`parse_topics_files`](crate::formats::parse_topics_files).
        pub desired: Vec<DesiredTopic>,
        /// The topics of a request in plain data.
        pub(super) wanted: Vec<Wanted>,
        /// Whether the request has a file, which may be empty.
        pub(super) has_file: bool,
        pub(super) file_notes: Vec<Finding>,
    }
}

impl PlaceOptions {
    /// Sets [`topics`](field@Self::topics).
    #[must_use]
    pub fn topics(mut self, topics: impl Into<Vec<TopicRequest>>) -> Self {
        self.topics = topics.into();
        self
    }

    /// Sets [`desired`](field@Self::desired).
    #[must_use]
    pub fn desired(mut self, desired: impl Into<Vec<DesiredTopic>>) -> Self {
        self.desired = desired.into();
        self
    }

    pub(super) fn selection(&self) -> Selection {
        Selection::new(self.broker_ids.as_deref(), &self.exclude_brokers)
    }

    /// Rejects the options of Kafka's placers together with `balance`.
    pub(super) fn check(&self) -> Result<(), Error> {
        let given = [
            ("bestOf", self.best_of > Some(1)),
            ("algorithm", self.algorithm == Algorithm::Classic),
            ("fixedStartIndex", self.fixed_start_index.is_some()),
        ];
        let Some((field, _)) = given.into_iter().find(|(_, is_given)| *is_given && self.balance) else {
            return Ok(());
        };
        let what = "this is an option of Kafka's placer, and cannot be combined with balance";
        Err(refused(&format!("{}", Name(field)), ErrorCode::InvalidRequest, what, &"balance"))
    }
}

const TOPICS: &[Declared] = fields! {
    /// The topics, which are placed in order from one random stream. One that exists and has `totalPartitions` grows.
    /// The text of a topics file stands for its topics as they should be: missing ones are created, and shorter ones grow.
    topics: "newTopics",
};

const GROWTH: &[Declared] = fields! {
    /// The name of an existing topic.
    topic: "text",
    /// The number of partitions to add.
    partitions: "integer",
    /// The final partition count, in place of `partitions`.
    total_partitions: "integer",
};

const GROWN_SIZE: &[Declared] = fields! {
    /// The expected size of one copy of the whole topic, such as "500GB".
    expected_bytes: "size",
};

const RESONANCE: &[Declared] = fields! {
    /// `seeds` is the number of seeds to sample for the leader distribution, or 0 for none. Defaults to 100.
    resonance: "resonance",
};

/// Returns the options from one position to another.
const fn between(start: usize, end: usize) -> &'static [Declared] {
    PlaceOptions::FIELDS.split_at(end).0.split_at(start).1
}

pub(crate) const PLACE: Signature = Signature {
    what: "a place request",
    groups: &[
        parts::BROKER_OBJECTS,
        TOPICS,
        PlaceOptions::FIELDS,
        parts::RULES,
        parts::RACK_AWARE,
        parts::CURRENT,
        parts::MIN_ISR,
        parts::KAFKA_VERSION,
    ],
    required: &["brokers", "topics"],
};

/// It has all options but the defaults for new topics.
pub(crate) const ADD_PARTITIONS: Signature = Signature {
    what: "an addPartitions request",
    groups: &[
        GROWTH,
        between(0, 12),
        parts::RULES,
        parts::RACK_AWARE,
        between(14, 15),
        GROWN_SIZE,
        parts::MIN_ISR,
        parts::KAFKA_VERSION,
    ],
    required: &["topic"],
};

/// It has no `bestOf`, `maxDiskPercent` or `defaultConfigs`.
pub(crate) const EXPLAIN: Signature = Signature {
    what: "an explain request",
    groups: &[
        parts::BROKER_OBJECTS,
        TOPICS,
        between(0, 1),
        between(2, 11),
        between(12, 14),
        parts::RULES,
        parts::RACK_AWARE,
        RESONANCE,
        parts::CURRENT,
        between(16, 18),
    ],
    required: &["brokers", "topics"],
};
