//! What holds for a call, whatever it is given: it answers, or refuses with a code of ours and words; an answer that
//! should be JSON is; and the same arguments get the same answer.

use podstripe::{
    api::{Reply, call},
    value::Value,
};

use super::{check_error, check_json};

/// The names of the targets that are calls begin with this: `generate` is a format too.
pub(crate) const CALL: &str = "call-";

/// The calls whose answers are no JSON.
const TEXTS: [&str; 3] = ["generateText", "convert", "toReplicaAssignment"];

/// A request that places more replicas than this is left out: how large one may be is tested elsewhere.
const MOST_REPLICAS: i64 = 20_000;

/// Calls with the arguments that a text stands for: the items of a list, or the one that it is itself. Whether it
/// answers.
pub(crate) fn check_call(name: &str, text: &str) -> bool {
    let arguments = match Value::from_json("request", text) {
        Ok(Value::List(items)) => items,
        Ok(other) => vec![other],
        Err(error) => {
            check_error(&error);
            return false;
        }
    };
    if arguments.first().is_some_and(|request| replicas(request) > MOST_REPLICAS) {
        return false;
    }
    let answer = || call(name, &arguments).map(Reply::into_text);
    let first = answer();
    match &first {
        Ok(_) if TEXTS.contains(&name) => {}
        Ok(text) => check_json(text),
        Err(error) => check_error(error),
    }
    assert_eq!(answer(), first);
    first.is_ok()
}

/// How many replicas a request to place or to explain asks for: of all topics and seeds.
fn replicas(request: &Value) -> i64 {
    let Some(Value::List(topics)) = field(request, "topics") else { return 0 };
    let of = |topic: &Value| {
        let partitions = number(topic, "partitions").max(number(topic, "totalPartitions"));
        partitions.saturating_mul(number(topic, "replicationFactor").max(1))
    };
    let seeds = field(request, "resonance").map_or(1, |resonance| number(resonance, "seeds").max(1));
    topics.iter().map(of).fold(0, i64::saturating_add).saturating_mul(seeds)
}

fn number(object: &Value, name: &str) -> i64 {
    match field(object, name) {
        Some(Value::Int(number)) => *number,
        _ => 0,
    }
}

/// The field of this name, in either spelling.
fn field<'a>(object: &'a Value, name: &str) -> Option<&'a Value> {
    let is_it = |key: &str| key.replace('_', "").eq_ignore_ascii_case(name);
    match object {
        Value::Map(entries) => entries.iter().find(|(key, _)| is_it(key)).map(|(_, value)| value),
        _ => None,
    }
}
