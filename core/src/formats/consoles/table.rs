//! The table of responses.

use crate::{
    formats::text::Keys,
    state::{ONLY_CLEANUP_POLICY, ONLY_SUMS},
    value::Value,
};

/// One kind of response.
#[derive(Debug)]
pub(crate) struct Response {
    /// The keys that identify it, in the syntax of [`Keys::fit`].
    marks: &'static str,
    /// The path to its records. It is empty if the response is itself a record, or a list of them.
    pub(super) records: &'static str,
    pub(super) holds: Holds,
}

/// What the records of a response describe.
#[derive(Debug)]
pub(super) enum Holds {
    /// Running brokers, with the path to the configs of each.
    Brokers {
        configs: Option<&'static str>,
    },
    /// Topics with their partitions.
    Topics(&'static Topics),
    /// The partitions of one topic.
    Partitions(&'static Topics),
    /// Every topic, without its partitions. The request returns those.
    Names {
        request: &'static str,
    },
    Logs(&'static Logs),
    /// Topics with their names and configs.
    TopicConfigs,
    /// The configs of one broker or topic, which the response does not name.
    Configs,
}

/// How a console describes topics. Paths start at a topic.
#[derive(Debug)]
pub(super) struct Topics {
    /// How to get a listing that includes the internal topics.
    pub(super) advice: &'static str,
    /// The path to brokers that have an id and a rack.
    pub(super) racks: Option<&'static str>,
    pub(super) logs: Option<Logs>,
    /// A key of partitions that marks a response with the same outline, but without their replicas.
    pub(super) other_response: Option<&'static str>,
}

/// Where a response has the size of each replica. Each dot before a field's name stands for one level up.
#[derive(Debug)]
pub(super) struct Logs {
    /// The path to the logs.
    pub(super) at: &'static str,
    /// The path to the records that have an `error` if sizes are missing.
    pub(super) errors_at: &'static str,
    pub(super) topic: &'static str,
    pub(super) partition: &'static str,
    pub(super) broker: &'static str,
    pub(super) dir: Option<&'static str>,
}

const KAFKA_UI: Topics =
    Topics { advice: "fetch /topics?showInternal=true", racks: None, logs: None, other_response: None };

const KAFKA_UI_LOGS: Logs = Logs {
    at: "topics.partitions",
    errors_at: "",
    topic: ".name",
    partition: "partition",
    broker: "broker",
    dir: Some("..name"),
};

const REDPANDA: Topics = Topics {
    advice: "fetch /api/operations/topic-details",
    racks: None,
    logs: Some(Logs {
        at: "partitions.partitionLogDirs",
        errors_at: "partitions.partitionLogDirs",
        topic: "..topicName",
        partition: ".id",
        broker: "brokerId",
        dir: None,
    }),
    // In /operations/reassign-partitions, the field `replicas` has only those that are being removed.
    other_response: Some("removingReplicas"),
};

const REDPANDA_DETAILS: &str = "/api/operations/topic-details";

const AKHQ: Topics = Topics {
    advice: "fetch /topic?show=ALL",
    racks: Some("partitions.nodes"),
    logs: Some(Logs { at: "partitions.logDir", ..AKHQ_LOGS }),
    other_response: None,
};

const AKHQ_LOGS: Logs = Logs {
    at: "",
    errors_at: "",
    topic: "topic",
    partition: "partition",
    broker: "brokerId",
    dir: Some("path"),
};

const BROKERS: Holds = Holds::Brokers { configs: None };

const fn row(marks: &'static str, records: &'static str, holds: Holds) -> Response {
    Response { marks, records, holds }
}

/// The first row that fits applies. kafka-ui writes nulls, Redpanda Console omits some, and AKHQ omits all empty values.
static RESPONSES: [Response; 18] = [
    // kafka-ui, below /api/clusters/NAME: /brokers, /topics, /topics/NAME and /brokers/logdirs.
    row("id partitionsLeader|id inSyncPartitions|id host bytesInPerSec", "", BROKERS),
    row("pageCount topics", "topics", Holds::Topics(&KAFKA_UI)),
    row("name partitions .offsetMax|name partitions segmentSize", "", Holds::Topics(&KAFKA_UI)),
    row("name topics", "", Holds::Logs(&KAFKA_UI_LOGS)),
    // Redpanda Console, below /api: /brokers, /cluster, /topics, /operations/topic-details, /topics/NAME/partitions,
    // /topics-configs, /topics/NAME/configuration and /brokers/ID/config.
    row("brokerId isController|brokerId address", "", Holds::Brokers { configs: Some("config.configs") }),
    row("clusterInfo", "clusterInfo.brokers", Holds::Brokers { configs: Some("config.configs") }),
    row("topics .topicName .partitionCount", "topics", Holds::Names { request: REDPANDA_DETAILS }),
    row("topics .topicName", "topics", Holds::Topics(&REDPANDA)),
    row("topicName partitions", "", Holds::Topics(&REDPANDA)),
    row("topicDescriptions", "topicDescriptions", Holds::TopicConfigs),
    row("topicDescription", "topicDescription", Holds::TopicConfigs),
    row("brokerConfigs", "brokerConfigs", Holds::Configs),
    // AKHQ, below /api/NAME: /topic/NAME/partitions, /node, /topic, /topic/NAME, and the logs of a node or topic.
    row("id topic nodes", "", Holds::Partitions(&AKHQ)),
    row("id nodes .host", "nodes", BROKERS),
    row("results total|page total pageSize", "results", Holds::Topics(&AKHQ)),
    row("name partitions .nodes", "", Holds::Topics(&AKHQ)),
    row("brokerId path topic", "", Holds::Logs(&AKHQ_LOGS)),
    // The configs of a broker or topic, in kafka-ui and AKHQ.
    row("name source isReadOnly|name source readOnly|name source value", "", Holds::Configs),
];

/// A fact that some responses have, in a form that cannot be used.
pub(super) struct Unused {
    pub(super) marks: &'static str,
    pub(super) what: &'static str,
    /// The request that returns the fact in full.
    pub(super) request: &'static str,
}

/// A topic whose configs were only its cleanup policy would count as having no `min.insync.replicas` of its own.
pub(super) static UNUSED: [Unused; 4] = [
    Unused { marks: "segmentSize|.segmentSize", what: ONLY_SUMS, request: "/brokers/logdirs" },
    Unused {
        marks: "totalLogDirSizeBytes|clusterInfo|.logDirSummary",
        what: ONLY_SUMS,
        request: REDPANDA_DETAILS,
    },
    Unused {
        marks: "cleanUpPolicy|.cleanUpPolicy",
        what: ONLY_CLEANUP_POLICY,
        request: "/topics/NAME/config",
    },
    Unused { marks: ".cleanupPolicy", what: ONLY_CLEANUP_POLICY, request: "/api/topics-configs" },
];

/// No response has one of these keys. An object with one describes more of a cluster than a row would read.
const OTHER_KEYS: &str = "brokers|clusterId|settings|format|podstripeSnapshot|nodes topics";

impl Response {
    /// Returns the row of a response, or that of the first in a list of responses.
    pub(crate) fn of(value: &Value) -> Option<&'static Self> {
        Self::with_keys(&Keys::of_value(value))
    }

    /// Returns whether a JSON text is worth decoding to look for a response.
    pub(crate) fn may_be_in(text: &str) -> bool {
        Self::with_keys(&Keys::of(text)).is_some()
    }

    fn with_keys(keys: &Keys<'_>) -> Option<&'static Self> {
        if keys.fit(OTHER_KEYS) {
            return None;
        }
        RESPONSES.iter().find(|row| keys.fit(row.marks) && (keys.is_list || !row.is_always_list()))
    }

    const fn is_always_list(&self) -> bool {
        self.records.is_empty()
            && matches!(self.holds, Holds::Partitions(_) | Holds::Logs(_) | Holds::Configs)
    }

    /// Returns whether the response is an object around its records.
    pub(crate) const fn is_wrapper(&self) -> bool {
        !self.records.is_empty()
    }

    /// Returns whether these are the records of one response.
    pub(crate) fn has_records(&self, items: &[Value]) -> bool {
        let fits = |item| matches!(item, &Value::Map(_)) && Keys::of_value(item).fit(self.marks);
        !self.is_wrapper() && items.iter().all(fits)
    }
}
