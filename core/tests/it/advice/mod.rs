//! Advice is tested by following it, on seeded clusters with faults and missing facts.

mod clusters;
mod hidden_facts;
mod planners;
mod recommend;
mod remedies;
mod settings;

use podstripe::api;
use serde_json::{Value, json};

/// Calls a report on a snapshot. Returns its result, or its error message.
fn try_call(name: &'static str, snapshot: &Value, options: &Value) -> Result<Value, String> {
    let text = snapshot.to_string();
    let mut request = json!({"brokers": text, "current": text});
    request.as_object_mut().unwrap().extend(options.as_object().unwrap().clone());
    let request = podstripe::value::Value::from_json("", &request.to_string()).unwrap();
    let reply = api::call(name, &[request]).map_err(|error| error.to_string())?;
    Ok(serde_json::from_str(&reply.into_text()).unwrap())
}

fn call(name: &'static str, snapshot: &Value, options: &Value) -> Value {
    try_call(name, snapshot, options).unwrap_or_else(|error| panic!("{name} {options}: {error}"))
}

fn items(list: &Value) -> &[Value] {
    list.as_array().unwrap()
}

fn ids(list: &Value) -> Vec<i32> {
    serde_json::from_value(list.clone()).unwrap()
}

/// Returns the message of the first warning or error with a code.
fn warning<'a>(result: &'a Value, code: &str) -> Option<&'a str> {
    let found = items(&result["findings"]).iter().find(|it| it["code"] == code && it["severity"] != "info");
    found.map(|it| it["message"].as_str().unwrap())
}
