//! What a runtime's objects hold and JSON has no word for, in the text that a binding writes of them.
//!
//! Integers are written with all their digits, numbers that may be rounded with an exponent. For the rest stands an object
//! of one entry, its key the character zero. No text that somebody has is read so.
//!
//! | written | is |
//! |---|---|
//! | `{"\u0000": "NaN"}`, `"Infinity"`, `"-Infinity"` | this float |
//! | `{"\u0000": "1.5e+0"}` | this number, rounded exactly as in JSON text |
//! | `{"\u0000": "function"}` | a [`Value::Foreign`] of this type |
//! | `{"\u0000": 0}` | the first of the texts beside: a long one is neither escaped nor copied |

use alloc::string::String;
use core::mem;

use super::Value;

/// The key of an object that stands for something else.
const MARK: &str = "\0";

/// What the entries of a map stand for, if they are a mark. Each of the texts is taken once.
pub(super) fn marked(entries: &[(String, Value)], texts: &mut [String]) -> Option<Value> {
    let [(key, what)] = entries else { return None };
    if key != MARK {
        return None;
    }
    match what {
        Value::Int(index) => texts.get_mut(usize::try_from(*index).ok()?).map(mem::take).map(Value::Text),
        Value::Text(word) => Some(match word.as_str() {
            "NaN" => Value::Float(f64::NAN),
            "Infinity" => Value::Float(f64::INFINITY),
            "-Infinity" => Value::Float(f64::NEG_INFINITY),
            other => serde_json::from_str(other).unwrap_or_else(|_| Value::Foreign(other.into())),
        }),
        _ => None,
    }
}
