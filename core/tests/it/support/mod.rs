//! Helpers shared by the integration tests.

pub(crate) mod calls;
mod dice;
pub(crate) mod files;
pub(crate) mod isolation;
mod report_calls;
mod step_calls;

pub(crate) use dice::Dice;
use serde_json::Value;

/// Returns the first value in `make test`, and the second in `make test-long`, which sets `LONG_TESTS`.
pub(crate) fn quick_or_long<T>(quick: T, long: T) -> T {
    if std::env::var_os("LONG_TESTS").is_some() { long } else { quick }
}

/// Parses a result, checks that each field `xNumber` is the number that `x` shows, and removes it.
pub(crate) fn without_numbers(json: &str) -> Value {
    fn is_shown(number: &Value, text: &Value) -> bool {
        match (number, text) {
            (Value::Object(numbers), Value::Object(texts)) => {
                numbers.len() == texts.len() && numbers.iter().all(|(key, it)| is_shown(it, &texts[key]))
            }
            (Value::Null, Value::String(text)) => text.parse::<u128>().is_ok_and(|it| it >= 1 << 53),
            (Value::Number(number), Value::String(text)) => {
                number.to_string() == text.replace("<0.1", "0.05").replace(">99.9", "99.95")
            }
            _ => number.is_null() && text.is_null(),
        }
    }
    fn strip(value: &mut Value) {
        match value {
            Value::Object(fields) => {
                let all = fields.clone();
                fields.retain(|key, number| {
                    let Some(text) = key.strip_suffix("Number") else { return true };
                    assert!(is_shown(number, &all[text]), "{key} is {number} beside {}", all[text]);
                    false
                });
                fields.values_mut().for_each(strip);
            }
            Value::Array(items) => items.iter_mut().for_each(strip),
            _ => {}
        }
    }
    let mut value = serde_json::from_str(json).expect("a result is JSON");
    strip(&mut value);
    value
}
