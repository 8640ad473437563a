//! What `place` is asked.

use alloc::{string::String, vec::Vec};
use core::{fmt, ops::Range};
use serde::{Serialize, Serializer};

use crate::{
    cluster::{Broker, BrokerOrder},
    error::{Error, ErrorCode},
    placement::{CanarySpec, IsolationRule, Spread},
};

/// A Kafka placement algorithm.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(transform = with_balanced))]
#[serde(rename_all = "lowercase")]
pub enum Algorithm {
    /// `"striped"`: used by the controller, and by `--generate` since Kafka 4.1.
    #[default]
    Striped,
    /// `"classic"`: `AdminUtils`, used by `--generate` up to Kafka 4.0. It also uses fenced brokers.
    Classic,
}

/// The name of the algorithm of `balance`, which [`Algorithm`] cannot get a variant for.
pub(crate) const BALANCED: &str = "balanced";

#[cfg(feature = "schema")]
fn with_balanced(schema: &mut schemars::Schema) {
    let description = "`\"balanced\"`: chosen by the cluster's load with `balance`, unlike any placer of Kafka. Only for `place`.";
    if let Some(serde_json::Value::Array(names)) = schema.get_mut("oneOf") {
        names.push(serde_json::json!({"type": "string", "const": BALANCED, "description": description}));
    }
}

impl Algorithm {
    pub(crate) const NAMES: [(&'static str, Self); 2] =
        [("striped", Self::Striped), ("classic", Self::Classic)];

    /// Returns the name used in requests and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Striped => "striped",
            Self::Classic => "classic",
        }
    }
}

/// A spread as its name: for `serialize_with`.
#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde's derive hands over a reference")]
pub(crate) fn spread_name<S: Serializer>(spread: &Spread, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(spread.name())
}

crate::schema::named_schema!(struct SpreadName, "Spread", {
    "description": "How partitions are passed to the placer: `\"controller\"` restarts it for each consecutive run, as Kafka \
                    does, and `\"grouped\"` places all partitions of a broker set together.",
    "enum": Spread::NAMES.map(|(name, _)| name),
});

/// How to handle a topic that cannot be placed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OnError {
    /// `"fail"`: the call fails with the first topic's error.
    #[default]
    Fail,
    /// `"report"`: records the topic's error and continues with the next topic, as the controller does. The random
    /// stream is not rewound.
    Report,
}

/// The requested partition count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Partitions {
    /// Number of new partitions, beginning at the start partition.
    New(i32),
    /// The final count, including the existing partitions before the start partition.
    Total(i32),
}

impl Partitions {
    /// The field of the request that says it.
    pub(crate) const fn field(self) -> &'static str {
        match self {
            Self::New(_) => "partitions",
            Self::Total(_) => "totalPartitions",
        }
    }
}

/// A topic to place, or to add partitions to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TopicRequest {
    /// A valid Kafka topic name.
    pub name: String,
    /// The requested partition count.
    pub partitions: Partitions,
    /// The replication factor.
    pub replication_factor: i16,
    /// The id of the first new partition, which equals the current partition count.
    pub start_partition: i32,
}

impl TopicRequest {
    /// Creates a request for a new topic.
    #[must_use]
    pub fn new(name: impl Into<String>, partitions: i32, replication_factor: i16) -> Self {
        Self {
            name: name.into(),
            partitions: Partitions::New(partitions),
            replication_factor,
            start_partition: 0,
        }
    }
}

/// Request for [`place`](crate::api::place()). As JSON:
///
/// ```json
/// {"brokers": [{"id": 1, "rack": "a", "pod": "stable", "fenced": false}],
///  "topics": [{"name": "orders", "partitions": 20, "replicationFactor": 3, "startPartition": 0}],
///  "canary": {"pod": "canary", "interval": 10},
///  "rules": [{"pod": "blue", "ranges": [[0, 4]]}, {"pod": "green", "partitions": [5, 7]}],
///  "seed": "42", "bestOf": 1, "algorithm": "striped", "spread": "controller", "brokerOrder": "controller", "errors": "fail",
///  "rackAware": true, "requireRacks": false}
/// ```
///
/// Only `brokers`, `topics` and `seed` are needed. Names may be in `snake_case`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlaceRequest {
    /// The brokers of the cluster, in any order.
    pub brokers: Vec<Broker>,
    /// The topics, placed in this order from one random stream.
    pub topics: Vec<TopicRequest>,
    /// The canary rule.
    pub canary: Option<CanarySpec>,
    /// Further isolation rules.
    pub rules: Vec<IsolationRule>,
    /// The seed for `java.util.Random`. Only the lowest 48 bits are used.
    pub seed: i64,
    /// Number of consecutive seeds to try, starting at `seed`. The most balanced placement and its seed are used.
    pub best_of: u32,
    /// The placement algorithm.
    pub algorithm: Algorithm,
    /// How partitions are grouped: by consecutive run, as Kafka's controller does, or by set of eligible brokers.
    pub spread: Spread,
    /// The order in which brokers are passed to the placer.
    pub broker_order: BrokerOrder,
    /// How to handle a topic that cannot be placed.
    pub errors: OnError,
    /// Whether rack awareness is enabled. Pods apply regardless.
    pub rack_aware: bool,
    /// Whether unknown racks are an error. Recommended for interactive use.
    pub require_racks: bool,
    /// A fixed start index that replaces the classic algorithm's two random draws.
    pub fixed_start_index: Option<u32>,
}

impl PlaceRequest {
    /// Returns whether the request gives a rule, even if only one with an interval of 0.
    pub(crate) const fn states_rules(&self) -> bool {
        self.canary.is_some() || !self.rules.is_empty()
    }

    /// Creates a request with default options.
    #[must_use]
    pub fn new(brokers: Vec<Broker>, topics: Vec<TopicRequest>, seed: i64) -> Self {
        Self {
            brokers,
            topics,
            canary: None,
            rules: Vec::new(),
            seed,
            best_of: 1,
            algorithm: Algorithm::default(),
            spread: Spread::default(),
            broker_order: BrokerOrder::default(),
            errors: OnError::default(),
            rack_aware: true,
            require_racks: false,
            fixed_start_index: None,
        }
    }
}

impl TopicRequest {
    /// The ids of the new partitions.
    ///
    /// # Errors
    /// `INVALID_PARTITIONS`, in Kafka's words.
    pub(crate) fn range(&self, algorithm: Algorithm) -> Result<Range<u32>, Error> {
        let start = self.start_partition;
        let invalid = |message: fmt::Arguments<'_>| {
            let given = match self.partitions {
                Partitions::New(given) | Partitions::Total(given) => given,
            };
            Err(Error::new(ErrorCode::InvalidPartitions, message)
                .with_value(&given)
                .with_number("partitions", given)
                .with_number("startPartition", start))
        };
        let new = match self.partitions {
            Partitions::New(new) => new,
            Partitions::Total(total) if total == start => {
                return invalid(format_args!("Topic already has {start} partition(s)."));
            }
            Partitions::Total(total) if total < start => {
                let name = &self.name;
                return invalid(format_args!(
                    "The topic {name} currently has {start} partition(s); {total} would not be an increase."
                ));
            }
            Partitions::Total(total) => total - start.max(0),
        };
        let number = |number: i32| u32::try_from(number).ok();
        match (number(start), number(new), start.checked_add(new).and_then(number)) {
            (Some(start), Some(_), Some(end)) => Ok(start..end),
            (Some(_), Some(_), None) => invalid(format_args!(
                "{new} partitions starting at {start} would exceed the highest id, 2147483647"
            )),
            _ if algorithm == Algorithm::Classic => {
                invalid(format_args!("Number of partitions must be larger than 0."))
            }
            _ => {
                invalid(format_args!("Number of partitions was set to an invalid non-positive value: {new}."))
            }
        }
    }
}
