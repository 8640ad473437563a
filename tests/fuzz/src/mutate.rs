//! Changes to JSON texts that leave them JSON. Bytes changed at random mostly end in the JSON reader; a value changed
//! for another reaches the code behind it.

use libfuzzer_sys::fuzzer_mutate;
use podstripe::java::{JavaRandom, RandomBits as _};
use serde_json::{Map, Value, json};

/// The dictionary, for the names of fields.
const WORDS: &str = include_str!("../words.dict");

/// Half of the texts that are JSON have one value changed; of all others, libFuzzer changes bytes. The new size.
pub(crate) fn mutate(data: &mut [u8], size: usize, max_size: usize, seed: u32) -> usize {
    let mut random = JavaRandom::new(i64::from(seed));
    if random.next_int(2) == 0
        && let Ok(mut tree) = serde_json::from_slice::<Value>(&data[..size])
    {
        change(&mut tree, &mut random);
        let text = tree.to_string();
        if text.len() <= max_size {
            data[..text.len()].copy_from_slice(text.as_bytes());
            return text.len();
        }
    }
    fuzzer_mutate(data, size, max_size)
}

/// Below a bound, which is not 0.
fn below(random: &mut JavaRandom, bound: usize) -> usize {
    random.next_int(i32::try_from(bound).expect("a text is short")) as usize
}

fn change(tree: &mut Value, random: &mut JavaRandom) {
    let count = count(tree);
    let other = nth(tree, &mut below(random, count)).expect("it is counted").clone();
    let chosen = nth(tree, &mut below(random, count)).expect("it is counted");
    match (below(random, 4), &mut *chosen) {
        (0, _) => *chosen = other,
        (1, _) => *chosen = trap(random),
        (_, Value::Array(items)) => change_list(items, random),
        (_, Value::Object(fields)) => change_object(fields, other, random),
        (_, Value::String(text)) => *text = changed_text(text),
        (_, Value::Number(number)) => {
            let number = number.as_i64().unwrap_or(0);
            let near = [number.wrapping_add(1), number.wrapping_sub(1), number.wrapping_mul(2), -(number / 2)];
            *chosen = json!(near[below(random, near.len())]);
        }
        (_, Value::Bool(_) | Value::Null) => *chosen = trap(random),
    }
}

/// Removed, or once more.
fn change_list(items: &mut Vec<Value>, random: &mut JavaRandom) {
    if items.is_empty() {
        return items.push(trap(random));
    }
    let at = below(random, items.len());
    if random.next_int(2) == 0 {
        items.remove(at);
    } else {
        items.insert(at, items[at].clone());
    }
}

/// Removed, or one of the dictionary's names set to another of the text's values.
fn change_object(fields: &mut Map<String, Value>, other: Value, random: &mut JavaRandom) {
    if !fields.is_empty() && random.next_int(2) == 0 {
        let at = below(random, fields.len());
        let name = fields.keys().nth(at).cloned().expect("it is below the length");
        fields.remove(&name);
    } else {
        let names: Vec<&str> = names().collect();
        fields.insert(names[below(random, names.len())].to_owned(), other);
    }
}

/// The names in the dictionary: its words that are quoted twice.
fn names() -> impl Iterator<Item = &'static str> {
    WORDS.lines().filter_map(|line| line.strip_prefix(r#""\""#)?.strip_suffix(r#"\"""#))
}

/// With its bytes changed by libFuzzer, which puts in words of the dictionary.
fn changed_text(text: &str) -> String {
    let mut bytes = text.as_bytes().to_vec();
    let size = bytes.len();
    bytes.resize(size + 64, 0);
    let (changed, most) = (bytes.as_mut_slice(), size + 64);
    let size = fuzzer_mutate(changed, size, most);
    bytes.truncate(size);
    String::from_utf8_lossy(&bytes).into_owned()
}

/// A value that trips readers.
fn trap(random: &mut JavaRandom) -> Value {
    let traps = [
        Value::Null,
        json!(true),
        json!(0),
        json!(1),
        json!(-1),
        json!(i32::MAX),
        json!(i64::MIN),
        json!(0.5),
        json!(""),
        json!("9223372036854775807"),
        json!([]),
        json!({}),
    ];
    traps[below(random, traps.len())].clone()
}

/// How many values there are, the tree itself among them.
fn count(tree: &Value) -> usize {
    1 + match tree {
        Value::Array(items) => items.iter().map(count).sum::<usize>(),
        Value::Object(fields) => fields.values().map(count).sum(),
        _ => 0,
    }
}

/// One of them, in the order of the text. Counts `at` down on its way.
fn nth<'a>(tree: &'a mut Value, at: &mut usize) -> Option<&'a mut Value> {
    if *at == 0 {
        return Some(tree);
    }
    *at -= 1;
    match tree {
        Value::Array(items) => items.iter_mut().find_map(|item| nth(item, at)),
        Value::Object(fields) => fields.values_mut().find_map(|value| nth(value, at)),
        _ => None,
    }
}
