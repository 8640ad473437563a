//! The core as a Node addon: text in, one call of `podstripe::api`, text out. The glue in `bindings-wasm/js` writes the
//! arguments and makes plain objects and `PlacementError`s of the answers, for this engine as for the other.

#![deny(unsafe_code)]
#![expect(
    clippy::needless_pass_by_value,
    reason = "Node-API hands arguments over; texts are freed when they are read"
)]

mod model;
mod partitioner;

use std::panic::{AssertUnwindSafe, catch_unwind};

use napi::bindgen_prelude::{Either3, Int32Array, Undefined};
use napi_derive::napi;
use podstripe::{
    Error, api,
    limits::MAX_UTF16_TEXT,
    value::{ToJson as _, Value},
};

/// Calls a function of the core by its name, with a JSON list of arguments and the long texts among them.
///
/// # Errors
/// The core's, whose JSON text is the message.
#[napi]
pub fn call(name: String, arguments: String, texts: Vec<String>) -> napi::Result<String> {
    guarded(|| api::call(&name, &read(arguments, texts)?)?.into_text_within(MAX_UTF16_TEXT))
}

/// Places topics: the head as JSON text, then for each topic its replicas and its specs, or twice `undefined` if it
/// has none; nothing for topics at the end that have none.
///
/// # Errors
/// The core's, whose JSON text is the message.
#[napi]
pub fn place_flat(
    arguments: String,
    texts: Vec<String>,
) -> napi::Result<Vec<Either3<String, Int32Array, Undefined>>> {
    guarded(|| {
        let answer = api::ClusterModel::default()
            .place_flat(read(arguments, texts)?.first().unwrap_or(&Value::Null))?;
        let mut parts = vec![Either3::A(answer.to_json())];
        for topic in answer.into_topics() {
            // Topics that failed have no lists.
            while parts.len() < 1 + 2 * topic.place {
                parts.push(Either3::C(()));
            }
            parts.push(Either3::B(Int32Array::new(topic.replicas)));
            parts.push(Either3::B(Int32Array::new(topic.specs)));
        }
        Ok(parts)
    })
}

/// The arguments as values. Their text is freed before the call: together they may be hundreds of megabytes.
fn read(arguments: String, texts: Vec<String>) -> Result<Vec<Value>, Error> {
    Value::arguments(&arguments, texts)
}

/// Runs the core. A panic, which is a bug, becomes an error like any other: it must not end the process.
fn guarded<T>(call: impl FnOnce() -> Result<T, Error>) -> napi::Result<T> {
    catch_unwind(AssertUnwindSafe(call))
        .unwrap_or_else(|_| Err(Error::internal(format_args!("it panicked"))))
        .map_err(|error| napi::Error::from_reason(error.to_json()))
}
