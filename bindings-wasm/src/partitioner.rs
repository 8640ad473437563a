//! A producer's partitioner, which is asked for each record: no JSON on the way.

use std::convert::Infallible;

use podstripe::{
    Error, api,
    client::{Draw, Partitioner as OfCore},
    value::Value,
};
use serde_wasm_bindgen::Deserializer;
use wasm_bindgen::prelude::*;

use crate::thrown;

/// Says for each record that one producer sends to one topic which partition it goes to. The engine frees it with the
/// object that stands for it.
#[wasm_bindgen]
pub struct Partitioner(OfCore);

#[wasm_bindgen]
impl Partitioner {
    /// Creates a partitioner from its options.
    ///
    /// # Errors
    /// Throws the core's error.
    #[wasm_bindgen(constructor)]
    pub fn new(options: JsValue) -> Result<Self, JsValue> {
        from_js(options).and_then(|options| api::partitioner(&options)).map(Self).map_err(thrown)
    }

    /// The partition of the next record, whose parts are what they should be.
    #[expect(clippy::needless_pass_by_value, reason = "JavaScript hands over a copy, which is freed here")]
    pub fn partition(
        &mut self,
        key: Option<Vec<u8>>,
        size: u32,
        random: i32,
        available: Option<Vec<i32>>,
    ) -> u32 {
        let Ok(partition) =
            self.0.next(key.as_deref(), size, || Ok::<_, Infallible>(Draw { random, available }));
        partition
    }

    /// Like [`partition`](Self::partition), but validates the record.
    ///
    /// # Errors
    /// Throws the core's error.
    pub fn next(&mut self, record: JsValue) -> Result<u32, JsValue> {
        from_js(record).and_then(|record| api::next_partition(&mut self.0, &record)).map_err(thrown)
    }
}

fn from_js(value: JsValue) -> Result<Value, Error> {
    Value::from_deserializer(Deserializer::from(value))
}
