//! Arguments as a binding writes them: what JSON has no word for, and what has no end.

use podstripe::{
    ErrorCode,
    limits::{MAX_DEPTH, MAX_VALUES},
    value::Value,
};
use serde::de::{DeserializeOwned, IntoDeserializer as _, value::MapDeserializer};

fn one(text: &str) -> Value {
    let mut arguments = Value::arguments(&format!("[{text}]"), Vec::new()).unwrap();
    assert_eq!(arguments.len(), 1, "{text}");
    arguments.remove(0)
}

#[test]
fn numbers_are_what_their_digits_say() {
    assert_eq!(one("-9223372036854775808"), Value::Int(i64::MIN));
    assert_eq!(one("18446744073709551615"), Value::Huge("18446744073709551615".into()));
    assert_eq!(one("1e99"), Value::beyond());
    // With an exponent: an integer that its runtime may have rounded.
    assert_eq!(one("9.007199254740992e+15"), Value::Float(9_007_199_254_740_992.0));
    assert_eq!(one("1.5e+0"), Value::Float(1.5));
}

#[test]
fn what_json_has_no_word_for_is_marked() {
    assert_eq!(one(r#"{"\u0000":"symbol"}"#).shown(), "a value of type symbol");
    let floats = ["NaN", "Infinity", "-Infinity"];
    assert_eq!(floats.map(|word| one(&format!(r#"{{"\u0000":"{word}"}}"#)).shown()), floats);
    // Not in a text that somebody has, and nothing but the mark itself.
    let read = Value::from_json("text", r#"{"\u0000":"symbol"}"#).unwrap();
    assert_eq!(read, Value::Map(vec![("\0".into(), Value::Text("symbol".into()))]));
    assert!(matches!(one(r#"{"\u0000":"symbol","a":1}"#), Value::Map(_)));
}

#[test]
fn long_texts_stand_beside_the_list() {
    let texts = vec!["first".to_owned(), "second\n".to_owned()];
    let arguments = Value::arguments(r#"[{"\u0000":1},{"a":{"\u0000":0}},{"\u0000":2}]"#, texts).unwrap();
    assert_eq!(arguments[0], Value::Text("second\n".into()));
    assert_eq!(arguments[1], Value::Map(vec![("a".into(), Value::Text("first".into()))]));
    assert!(matches!(arguments[2], Value::Map(_)));
}

#[test]
fn entries_keep_their_order_and_may_be_given_twice() {
    let entries = [("2", 1), ("1", 2), ("2", 3)].map(|(key, value)| (key.into(), Value::Int(value)));
    assert_eq!(one(r#"{"2":1,"1":2,"2":3}"#), Value::Map(entries.into()));
}

#[test]
fn exhaustive_what_has_no_end_is_refused_where_the_budget_ends() {
    let deep = usize::try_from(MAX_DEPTH).unwrap();
    assert!(
        Value::arguments(&format!("[{}{}]", "[".repeat(deep + 1), "]".repeat(deep + 1)), Vec::new()).is_ok()
    );
    let many = "0,".repeat(usize::try_from(MAX_VALUES).unwrap());
    let endless = [
        ("[".repeat(deep + 3), "the request is nested more than 32 levels deep"),
        (r#"{"a":"#.repeat(100_000), "the request is nested more than 32 levels deep"),
        (format!("[[{many}"), "the request has more than 20000000 values"),
    ];
    for (text, message) in endless {
        let text = if text.starts_with('{') { format!("[{text}") } else { text };
        let error = Value::arguments(&text, Vec::new()).unwrap_err();
        assert_eq!((error.code(), error.message()), (ErrorCode::LimitExceeded, message));
    }
}

#[test]
fn a_bindings_own_fault_is_called_one() {
    for text in ["", "5", "[1", "[1] 2", r#"["\ud800"]"#] {
        assert_eq!(Value::arguments(text, Vec::new()).unwrap_err().code(), ErrorCode::Internal, "{text}");
    }
}

/// Any deserializer's objects are read within the budget, as a text of them is.
#[test]
fn other_sources_are_read_within_the_budget_too() {
    fn read<T: DeserializeOwned>(source: serde_json::Value) -> Result<T, String> {
        T::deserialize(source).map_err(|error| error.to_string())
    }
    let mut nest = serde_json::Value::Null;
    for _ in 0..=MAX_DEPTH {
        nest = serde_json::Value::Array(vec![nest]);
    }
    let refused = read::<Value>(nest.clone()).unwrap_err();
    assert_eq!(refused, "the request is nested more than 32 levels deep");
    assert!(read::<Value>(nest[0].clone()).is_ok());

    let keyed = MapDeserializer::<_, serde::de::value::Error>::new([(7_i32, "a")].into_iter());
    let value: Value = serde::Deserialize::deserialize(keyed.into_deserializer()).unwrap();
    assert_eq!(value, Value::Map(vec![("7".into(), Value::Text("a".into()))]));
}
