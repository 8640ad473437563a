//! Gives YAML's unquoted scalars the meaning that they have for the tool which owns the format.
//!
//! kubectl and topicctl read YAML 1.1, where `no` is a boolean, `010` is 8 and `864e5` is a number. A plain list has no
//! such owner. There, a scalar keeps its spelling unless it is unambiguous, as `86_400_000` is. Names are always text.

use alloc::{
    format,
    string::{String, ToString as _},
};

use super::{layout::is_resource, spellings::Meaning};
use crate::value::Value;

/// Returns an unquoted scalar. One that depends on the format is `Foreign` until [`resolve`] is called.
pub(crate) fn unquoted(text: &str) -> Value {
    match text {
        "" | "~" | "null" | "Null" | "NULL" => Value::Null,
        "true" | "True" | "TRUE" => Value::Bool(true),
        "false" | "False" | "FALSE" => Value::Bool(false),
        _ => {
            let integer = text.parse().ok().filter(|number: &i64| number.to_string() == text);
            integer.map_or_else(|| Value::Foreign(text.into()), Value::Int)
        }
    }
}

/// Resolves the scalars of a document. `key` is that of the value, or empty.
pub(super) fn resolve(value: &mut Value, key: &str, is_yaml_1_1: bool) {
    let is_yaml_1_1 = is_yaml_1_1 || is_resource(value);
    match value {
        Value::List(items) => items.iter_mut().for_each(|item| resolve(item, "", is_yaml_1_1)),
        Value::Map(entries) => entries.iter_mut().for_each(|(key, item)| resolve(item, key, is_yaml_1_1)),
        Value::Foreign(text) => {
            let resolved = if is_yaml_1_1 { yaml_1_1(text) } else { unambiguous(text) };
            let is_name = || {
                key.is_empty()
                    || key == "namespace"
                    || matches!(Meaning::of(key), Meaning::Name | Meaning::TopicName)
            };
            *value = resolved.filter(|_| !is_name()).unwrap_or_else(|| Value::Text(core::mem::take(text)));
        }
        _ => {}
    }
}

fn unambiguous(text: &str) -> Option<Value> {
    let is_grouped = text.contains('_')
        && text.bytes().all(|it| it.is_ascii_digit() || it == b'_')
        && !text.starts_with('0');
    // kubectl prints some large integers as 6.048e+08.
    if is_grouped || text.contains("e+") { yaml_1_1(text) } else { None }
}

/// Returns the boolean or number that go-yaml reads, if any.
fn yaml_1_1(text: &str) -> Option<Value> {
    match text {
        "y" | "Y" | "yes" | "Yes" | "YES" | "on" | "On" | "ON" => return Some(Value::Bool(true)),
        "n" | "N" | "no" | "No" | "NO" | "off" | "Off" | "OFF" => return Some(Value::Bool(false)),
        _ if text.starts_with('_') => return None,
        _ => {}
    }
    let number: String = text.chars().filter(|it| *it != '_').map(|it| it.to_ascii_lowercase()).collect();
    let sign = if number.starts_with('-') { "-" } else { "" };
    let number = number.strip_prefix(['+', '-']).unwrap_or(&number);
    let (radix, digits) = match number.split_at_checked(2) {
        Some(("0x", digits)) => (16, digits),
        Some(("0o", digits)) => (8, digits),
        Some(("0b", digits)) => (2, digits),
        _ => (if number.starts_with('0') { 8 } else { 10 }, number),
    };
    if !digits.starts_with(|it: char| it.is_digit(radix.max(10)) || it == '.') {
        return None;
    }
    if let Ok(integer) = i64::from_str_radix(&format!("{sign}{digits}"), radix) {
        return Some(Value::Int(integer));
    }
    // JSON needs exactly one digit before a leading point, and one after any point.
    let (mantissa, exponent) = number.split_once('e').unwrap_or((number, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let whole = Some(whole.trim_start_matches('0')).filter(|it| !it.is_empty()).unwrap_or("0");
    let float = serde_json::from_str(&format!("{sign}{whole}.{fraction}0e{exponent}"))
        .ok()
        .filter(|_| mantissa != ".");
    let float = Value::Float(float?);
    // The tools convert to JSON, which has no point in a whole number. Larger ones may have been rounded.
    let whole = float.to_string().strip_suffix(".0").and_then(|it| it.parse::<i64>().ok());
    Some(whole.filter(|it| it.unsigned_abs() < 1 << 53).map_or(float, Value::Int))
}
