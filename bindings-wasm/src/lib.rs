//! The WebAssembly binding of `podstripe::api`.
//!
//! Requests and results can be large, so they cross the boundary as JSON text or typed arrays. Small structured values
//! cross through serde-wasm-bindgen: errors, the head of `placeFlat` and partitioner options.
//!
//! All input comes from `js/arguments.js`, so the caller's getters and proxies never run while this module is on the
//! stack.
//!
//! # Errors
//! A core error is thrown as a plain object, which `js/error.js` wraps in a `PlacementError`.

#[cfg(feature = "whole")]
mod partitioner;
#[cfg(not(feature = "whole"))]
mod placer;

use js_sys::{Array, Int32Array};
use podstripe::{Error, api, limits::MAX_UTF16_TEXT, value::Value};
use rlsf::SmallGlobalTlsf;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::*;

#[cfg(not(feature = "whole"))]
use placer::call as call_by_name;
#[cfg(feature = "whole")]
use podstripe::api::call as call_by_name;

#[global_allocator]
static ALLOCATOR: SmallGlobalTlsf = SmallGlobalTlsf::new();

/// Calls a function of the core by its name, with a JSON list of arguments and the long texts among them.
///
/// # Errors
/// Throws the core's error.
#[wasm_bindgen]
pub fn call(name: &str, arguments: String, texts: Vec<String>) -> Result<String, JsValue> {
    read(arguments, texts)
        .and_then(|values| call_by_name(name, &values))
        .and_then(|reply| reply.into_text_within(MAX_UTF16_TEXT))
        .map_err(thrown)
}

/// Places topics. Returns the head, then each topic's replicas and specs, which are `undefined` if the topic failed.
///
/// # Errors
/// Throws the core's error.
#[wasm_bindgen(js_name = placeFlat)]
pub fn place_flat(arguments: String, texts: Vec<String>) -> Result<Array, JsValue> {
    let values = read(arguments, texts).map_err(thrown)?;
    let answer = api::place_flat(values.first().unwrap_or(&Value::Null)).map_err(thrown)?;
    let parts = Array::of(&[to_js(&answer)?]);
    for topic in answer.into_topics() {
        // Topics that failed have no lists.
        let place = u32::try_from(topic.place).unwrap_or(u32::MAX).saturating_mul(2);
        parts.set(place.saturating_add(1), Int32Array::from(topic.replicas.as_slice()).into());
        parts.set(place.saturating_add(2), Int32Array::from(topic.specs.as_slice()).into());
    }
    Ok(parts)
}

/// The arguments as values. Their text is freed before the call: together they may be hundreds of megabytes.
#[expect(clippy::needless_pass_by_value, reason = "it is freed here")]
fn read(arguments: String, texts: Vec<String>) -> Result<Vec<Value>, Error> {
    Value::arguments(&arguments, texts)
}

/// Converts a value to the objects that `JSON.parse` would build from its JSON.
fn to_js(value: &impl Serialize) -> Result<JsValue, JsValue> {
    Ok(value.serialize(&Serializer::json_compatible())?)
}

/// Converts an error to the value to throw.
#[expect(clippy::needless_pass_by_value, reason = "for map_err")]
fn thrown(error: Error) -> JsValue {
    let (Ok(thrown) | Err(thrown)) = to_js(&error);
    thrown
}
