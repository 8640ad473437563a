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

#![cfg_attr(all(hot_paths, feature = "create"), feature(optimize_attribute))]

#[cfg(all(feature = "create", target_family = "wasm"))]
mod allocator;
#[cfg(feature = "create")]
mod engine;
#[cfg(feature = "place")]
pub mod flat;
#[cfg(all(feature = "create", target_family = "wasm"))]
mod memcmp;
#[cfg(feature = "create")]
mod model;
#[cfg(feature = "whole")]
mod partitioner;
#[cfg(not(feature = "create"))]
mod subset;
mod text;

use js_sys::JsString;
use podstripe::{
    Error,
    limits::MAX_UTF16_TEXT,
    value::{ToJson, Value},
};
use wasm_bindgen::prelude::*;

#[cfg(feature = "create")]
use engine::call as call_by_name;
#[cfg(not(feature = "create"))]
use subset::call as call_by_name;

#[cfg(all(feature = "create", target_family = "wasm"))]
#[global_allocator]
static ALLOCATOR: allocator::Allocator = allocator::Allocator::new();

// The small modules keep nothing between calls, and do without growing lists in place.
#[cfg(not(feature = "create"))]
#[global_allocator]
static ALLOCATOR: rlsf::SmallGlobalTlsf = rlsf::SmallGlobalTlsf::new();

/// Calls a function of the core by its name, with a JSON list of arguments and the long texts among them.
///
/// # Errors
/// Throws the core's error.
#[wasm_bindgen]
pub fn call(name: &str, arguments: &JsString, texts: Vec<JsString>) -> Result<String, JsValue> {
    read(arguments, texts)
        .and_then(|values| call_by_name(name, &values))
        .and_then(|reply| reply.into_text_within(MAX_UTF16_TEXT))
        .map_err(thrown)
}

/// The arguments as values. Their text is freed before the call: together they may be hundreds of megabytes.
fn read(arguments: &JsString, texts: Vec<JsString>) -> Result<Vec<Value>, Error> {
    let texts = texts.into_iter().map(|long| text::copied(&long)).collect::<Result<_, _>>()?;
    Value::arguments(&text::copied(arguments)?, texts)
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
