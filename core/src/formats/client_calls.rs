//! What Kafka's clients take to create, grow and move topics with the replicas given.
//!
//! Each client names the same things in its own way. Their shapes stand here side by side, as JSON with holes:
//! `%t` a topic, `%n` how many partitions it is to have, `%p` a partition, `%r` its replicas.
//!
//! Clients that cannot take replicas are in the table too, with what to do instead.

use alloc::{string::String, vec::Vec};
use core::fmt::{self, Write as _};

use super::text::{Joined, refused};
use crate::{
    error::{Error, ErrorCode, listed},
    state::{PlacementDetails, Row},
    value::{json_text, quoted, same_name},
};

/// What a call does with a topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Deed {
    /// Makes it: all of its partitions from 0 on.
    Create,
    /// Adds partitions to it, from the first new one on.
    Grow,
    /// Moves any of its partitions.
    Move,
}

/// A client's call, as JSON with holes.
struct Shape {
    client: &'static str,
    call: &'static str,
    deed: Deed,
    open: &'static str,
    /// Before the partitions of a topic.
    topic: &'static str,
    row: &'static str,
    topic_end: &'static str,
    close: &'static str,
}

const KAFKAJS: &str = "kafkajs";
const PLATFORMATIC: &str = "@platformatic/kafka";
const CONFLUENT: &str = "confluent-kafka";
const KAFKA_PYTHON: &str = "kafka-python";
const AIOKAFKA: &str = "aiokafka";
const CONFLUENT_JS: &str = "@confluentinc/kafka-javascript";
const CLIENTS: [&str; 6] = [KAFKAJS, PLATFORMATIC, CONFLUENT, KAFKA_PYTHON, AIOKAFKA, CONFLUENT_JS];

const CREATE: &str = "createTopics";
const GROW: &str = "createPartitions";
const MOVE: &str = "alterPartitionReassignments";
const CALLS: [&str; 3] = [CREATE, GROW, MOVE];

#[rustfmt::skip]
const SHAPES: [Shape; 13] = [
    Shape {
        client: KAFKAJS, call: CREATE, deed: Deed::Create,
        open: r#"{"topics":["#, topic: r#"{"topic":"%t","numPartitions":-1,"replicationFactor":-1,"replicaAssignment":["#,
        row: r#"{"partition":%p,"replicas":[%r]}"#,
        topic_end: "]}", close: "]}",
    },
    Shape {
        client: KAFKAJS, call: GROW, deed: Deed::Grow,
        open: r#"{"topicPartitions":["#, topic: r#"{"topic":"%t","count":%n,"assignments":["#,
        row: "[%r]",
        topic_end: "]}", close: "]}",
    },
    Shape {
        client: KAFKAJS, call: MOVE, deed: Deed::Move,
        open: r#"{"topics":["#, topic: r#"{"topic":"%t","partitionAssignment":["#,
        row: r#"{"partition":%p,"replicas":[%r]}"#,
        topic_end: "]}", close: "]}",
    },
    Shape {
        client: PLATFORMATIC, call: CREATE, deed: Deed::Create,
        open: r#"{"topics":["#, topic: r#"{"topic":"%t","partitions":-1,"replicas":-1,"assignments":["#,
        row: r#"{"partition":%p,"brokers":[%r]}"#,
        topic_end: "]}", close: "]}",
    },
    Shape {
        client: PLATFORMATIC, call: GROW, deed: Deed::Grow,
        open: r#"{"topics":["#, topic: r#"{"name":"%t","count":%n,"assignments":["#,
        row: r#"{"brokerIds":[%r]}"#,
        topic_end: "]}", close: "]}",
    },
    // The topics of the client's low-level call, after the timeout and the leave to change replication factors.
    Shape {
        client: PLATFORMATIC, call: MOVE, deed: Deed::Move,
        open: "[", topic: r#"{"name":"%t","partitions":["#,
        row: r#"{"partitionIndex":%p,"replicas":[%r]}"#,
        topic_end: "]}", close: "]",
    },
    // The arguments of NewTopic.
    Shape {
        client: CONFLUENT, call: CREATE, deed: Deed::Create,
        open: "[", topic: r#"{"topic":"%t","num_partitions":%n,"replica_assignment":["#,
        row: "[%r]",
        topic_end: "]}", close: "]",
    },
    // The arguments of NewPartitions.
    Shape {
        client: CONFLUENT, call: GROW, deed: Deed::Grow,
        open: "[", topic: r#"{"topic":"%t","new_total_count":%n,"replica_assignment":["#,
        row: "[%r]",
        topic_end: "]}", close: "]",
    },
    Shape {
        client: KAFKA_PYTHON, call: CREATE, deed: Deed::Create,
        open: "{", topic: r#""%t":{"num_partitions":-1,"replication_factor":-1,"assignments":{"#,
        row: r#""%p":[%r]"#,
        topic_end: "}}", close: "}",
    },
    Shape {
        client: KAFKA_PYTHON, call: GROW, deed: Deed::Grow,
        open: "{", topic: r#""%t":{"count":%n,"assignments":["#,
        row: "[%r]",
        topic_end: "]}", close: "}",
    },
    // A map from partition to replicas, whose keys JSON cannot have.
    Shape {
        client: KAFKA_PYTHON, call: MOVE, deed: Deed::Move,
        open: r#"{"pairs":["#, topic: "",
        row: r#"[["%t",%p],[%r]]"#,
        topic_end: "", close: "]}",
    },
    // The arguments of NewTopic.
    Shape {
        client: AIOKAFKA, call: CREATE, deed: Deed::Create,
        open: "[", topic: r#"{"name":"%t","num_partitions":-1,"replication_factor":-1,"replica_assignments":{"#,
        row: r#""%p":[%r]"#,
        topic_end: "}}", close: "]",
    },
    // The arguments of NewPartitions, by topic.
    Shape {
        client: AIOKAFKA, call: GROW, deed: Deed::Grow,
        open: "{", topic: r#""%t":{"total_count":%n,"new_assignments":["#,
        row: "[%r]",
        topic_end: "]}", close: "}",
    },
];

/// Returns the argument of a client's call, as JSON. Rows of one topic must be adjacent and sorted by partition.
///
/// | client | calls |
/// |---|---|
/// | `kafkajs` | `createTopics`, `createPartitions`, `alterPartitionReassignments` |
/// | `@platformatic/kafka` | the same, the first from release 2.11 on; the last is its low-level call's third argument |
/// | `confluent-kafka` | `createTopics`, `createPartitions`: arguments of `NewTopic` and `NewPartitions` |
/// | `kafka-python` | all three; the last as `{"pairs": [[["topic", 0], [1, 2]]]}` |
/// | `aiokafka` | `createTopics`, `createPartitions`: arguments of `NewTopic` and, by topic, of `NewPartitions` |
///
/// ```
/// use podstripe::{formats::client_call, state::Row};
/// let row = Row { topic: "orders", partition: 0, replicas: &[1, 2], log_dirs: None, removing: 0 };
/// let call = client_call("kafkajs", "alterPartitionReassignments", &[row])?;
/// assert_eq!(call, r#"{"topics":[{"topic":"orders","partitionAssignment":[{"partition":0,"replicas":[1,2]}]}]}"#);
/// # Ok::<(), podstripe::Error>(())
/// ```
///
/// # Errors
/// Returns `INVALID_REQUEST` for a client or call that is unknown or cannot accept these rows.
pub fn client_call(client: &str, call: &str, rows: &[Row<'_>]) -> Result<String, Error> {
    placed_client_call(client, call, rows, &PlacementDetails::NONE, false)
}

/// Like [`client_call`], with the configs of new topics. With `selects`, a creation takes only the new topics, and a growth
/// only the others.
pub(crate) fn placed_client_call(
    client: &str,
    call: &str,
    rows: &[Row<'_>],
    details: &PlacementDetails,
    selects: bool,
) -> Result<String, Error> {
    let refuse = |field: &str, value: &str, what: fmt::Arguments<'_>| {
        Err(refused(field, ErrorCode::InvalidRequest, what, &quoted(value)))
    };
    let no_such = |field: &str, value: &str, known: &[&str]| {
        let known = listed(known.iter().map(|name| quoted(name)));
        refuse(field, value, format_args!("expected one of {known}, got {}", quoted(value)))
    };
    if !CLIENTS.contains(&client) {
        return no_such("client", client, &CLIENTS);
    }
    let Some(known) = CALLS.iter().find(|known| same_name(known, call)) else {
        return no_such("call", call, &CALLS);
    };
    let Some(shape) = SHAPES.iter().find(|shape| shape.client == client && shape.call == *known) else {
        return refuse(
            "call",
            call,
            format_args!(
                "{client} has no {known} that takes replicas; use a reassignment plan with \
                 kafka-reassign-partitions, or --replica-assignment of kafka-topics"
            ),
        );
    };
    let mut text = String::from(shape.open);
    let mut shared = None;
    for topic in rows.chunk_by(|left, right| left.topic == right.topic) {
        let Some(first) = topic.first() else { continue };
        if selects && shape.deed != Deed::Move && (first.partition == 0) != (shape.deed == Deed::Create) {
            continue;
        }
        check(shape, topic)?;
        let configs = &details.of(first.topic).configs;
        if shared.is_some() {
            text.push(',');
        }
        if *shared.get_or_insert(configs) != configs && client == PLATFORMATIC {
            let what = format_args!(
                "{client} takes one set of configs per call; place topics with other configs separately"
            );
            return refuse("client", client, what);
        }
        for (at, row) in topic.iter().enumerate() {
            let total = row.partition.saturating_add(i32::try_from(topic.len()).unwrap_or(i32::MAX));
            if at == 0 {
                fill(&mut text, shape.topic, row, total);
            } else {
                text.push(',');
            }
            fill(&mut text, shape.row, row, total);
        }
        text.push_str(shape.topic_end);
        if client != PLATFORMATIC {
            add_configs(&mut text, shape, configs);
        }
    }
    text.push_str(shape.close);
    if let Some(configs) = shared.filter(|_| client == PLATFORMATIC) {
        add_configs(&mut text, shape, configs);
    }
    Ok(text)
}

/// Adds configs to the object that `text` ends with.
fn add_configs(text: &mut String, shape: &Shape, configs: &[(String, String)]) {
    if configs.is_empty() || shape.deed != Deed::Create {
        return;
    }
    let list = [r#"{"name":"#, r#","value":"#, "}", "]}"];
    let map = ["", ":", "", "}}"];
    let (open, [before, between, after, close]) = match shape.client {
        KAFKAJS => (r#","configEntries":["#, list),
        PLATFORMATIC => (r#","configs":["#, list),
        CONFLUENT => (r#","config":{"#, map),
        AIOKAFKA => (r#","topic_configs":{"#, map),
        _ => (r#","configs":{"#, map),
    };
    text.pop();
    for (at, (name, value)) in configs.iter().enumerate() {
        text.extend([
            if at == 0 { open } else { "," },
            before,
            &json_text(name),
            between,
            &json_text(value),
            after,
        ]);
    }
    text.push_str(close);
}

/// A topic that is made has all its partitions here; one that grows has what comes after those it has.
fn check(shape: &Shape, rows: &[Row<'_>]) -> Result<(), Error> {
    let Some(first) = rows.first() else { return Ok(()) };
    let consecutive = (first.partition..=i32::MAX).zip(rows).all(|(id, row)| row.partition == id);
    let what = match shape.deed {
        Deed::Create if first.partition != 0 || !consecutive => {
            "its partitions are not consecutive from 0, so the topic cannot be created; use createPartitions to add \
             partitions"
        }
        Deed::Grow if first.partition == 0 || !consecutive => {
            "partitions can only be added after the existing ones; expected consecutive ids starting at 1 or higher"
        }
        _ => return Ok(()),
    };
    let ids: Vec<i32> = rows.iter().map(|row| row.partition).collect();
    let ids = listed(&ids);
    Err(Error::new(ErrorCode::InvalidRequest, what)
        .with_field("call")
        .with_value(&format_args!("partitions {ids}"))
        .with_topic(first.topic))
}

fn fill(text: &mut String, parts: &str, row: &Row<'_>, total: i32) {
    for (at, part) in parts.split('%').enumerate() {
        let rest = match (at, part.chars().next()) {
            (0, _) | (_, None) => part,
            (_, Some(hole)) => {
                // Writing into a string cannot fail.
                let _ = match hole {
                    't' => write!(text, "{}", row.topic),
                    'n' => write!(text, "{total}"),
                    'p' => write!(text, "{}", row.partition),
                    _ => write!(text, "{}", Joined(row.replicas, ",")),
                };
                part.get(1..).unwrap_or_default()
            }
        };
        text.push_str(rest);
    }
}

#[cfg(test)]
mod tests {
    use alloc::format;

    use super::*;

    #[test]
    fn every_shape_is_json_with_every_row() {
        let rows = |start: i32| {
            [("a", start, [1, 2]), ("a", start + 1, [2, 3]), ("b", start, [3, 1])]
                .map(|(topic, partition, ids)| (topic, partition, Vec::from(ids)))
        };
        for shape in &SHAPES {
            let given = rows(if shape.deed == Deed::Grow { 4 } else { 0 });
            let given: Vec<Row<'_>> = given
                .iter()
                .map(|(topic, partition, replicas)| Row {
                    topic,
                    partition: *partition,
                    replicas,
                    log_dirs: None,
                    removing: 0,
                })
                .collect();
            let text = client_call(shape.client, shape.call, &given).expect("it takes these");
            let value: serde_json::Value = serde_json::from_str(&text).expect(&text);
            assert!(value.is_array() || value.is_object());
            for row in ["1,2", "2,3", "3,1"] {
                assert!(text.contains(&format!("[{row}]")), "{text}");
            }
        }
    }
}
