//! The WebAssembly binding of `podstripe::api`.
//!
//! Requests and results can be large, so they cross the boundary as JSON text or typed arrays. Errors and the head of
//! `placeFlat` are parsed from their JSON here. Partitioner options cross through serde-wasm-bindgen.
//!
//! All input comes from `js/arguments.js`, so the caller's getters and proxies never run while this module is on the
//! stack.
//!
//! # Errors
//! A core error is thrown as a plain object, which `js/error.js` wraps in a `PlacementError`.

#[cfg(feature = "place")]
pub mod flat;
#[cfg(feature = "whole")]
mod model;
#[cfg(feature = "whole")]
mod partitioner;
#[cfg(not(feature = "whole"))]
mod subset;

use podstripe::{
    Error,
    limits::MAX_UTF16_TEXT,
    value::{ToJson, Value},
};
use rlsf::SmallGlobalTlsf;
use wasm_bindgen::prelude::*;

#[cfg(feature = "whole")]
use podstripe::api::call as call_by_name;
#[cfg(not(feature = "whole"))]
use subset::call as call_by_name;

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

/// The arguments as values. Their text is freed before the call: together they may be hundreds of megabytes.
#[expect(clippy::needless_pass_by_value, reason = "it is freed here")]
fn read(arguments: String, texts: Vec<String>) -> Result<Vec<Value>, Error> {
    Value::arguments(&arguments, texts)
}

/// Converts a value to objects through its JSON, so that both have the same fields and one serializer is linked.
fn to_js(value: &impl ToJson) -> Result<JsValue, JsValue> {
    js_sys::JSON::parse(&value.to_json())
}

/// Converts an error to the value to throw.
#[expect(clippy::needless_pass_by_value, reason = "for map_err")]
fn thrown(error: Error) -> JsValue {
    let (Ok(thrown) | Err(thrown)) = to_js(&error);
    thrown
}
