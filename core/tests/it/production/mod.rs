//! Input as production clusters give it: incomplete, typed by people, or with brokers down.

mod files;
mod keys;
mod merge;
mod rollout;
mod snapshots;

use podstripe::api;
use serde_json::{Value, json};

/// Returns a call's result, or its error message. A text result is returned as a JSON string.
fn try_call(name: &'static str, arguments: &[Value]) -> Result<Value, String> {
    let arguments: Vec<_> = arguments
        .iter()
        .map(|one| podstripe::value::Value::from_json("", &one.to_string()).unwrap())
        .collect();
    let text = api::call(name, &arguments).map_err(|error| error.to_string())?.into_text();
    Ok(serde_json::from_str(&text).unwrap_or(Value::String(text)))
}

fn call(name: &'static str, request: Value) -> Value {
    try_call(name, &[request]).unwrap()
}

/// Returns one field of each item of a list.
fn column(list: &Value, field: &str) -> Value {
    list.as_array().unwrap().iter().map(|item| item[field].clone()).collect()
}

fn has_code(list: &Value, code: &str) -> bool {
    list.as_array().unwrap().iter().any(|item| item["code"] == code)
}

/// Returns brokers 1 to `count`, without racks.
fn brokers(count: i32) -> Value {
    (1..=count).map(|id| json!({"id": id, "rack": null})).collect()
}

/// Returns a healthy topic with a min ISR of 1.
fn topics(rows: &[&[i32]]) -> Value {
    let partition =
        |(id, row): (i32, &&[i32])| json!({"partition": id, "leader": row[0], "replicas": row, "isr": row});
    let partitions: Value = (0..).zip(rows).map(partition).collect();
    json!([{"name": "t", "configs": {"min.insync.replicas": "1"}, "partitions": partitions}])
}
