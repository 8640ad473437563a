//! A loaded cluster. `js/cluster.js` wraps it, and frees it.

use std::hint::black_box;

use js_sys::JsString;
use podstripe::{limits::MAX_UTF16_TEXT, value::Value};
use wasm_bindgen::prelude::*;

use crate::{engine::Cluster, read, thrown};

/// A cluster that has been parsed. Each method takes a JSON list of arguments and the long texts among them.
#[wasm_bindgen]
pub struct Model(Cluster);

#[wasm_bindgen]
impl Model {
    /// Loads a cluster.
    ///
    /// # Errors
    /// Throws the core's error.
    #[wasm_bindgen(constructor)]
    pub fn new(arguments: &JsString, texts: Vec<JsString>) -> Result<Self, JsValue> {
        let length = texts.iter().map(JsString::length).fold(arguments.length(), u32::saturating_add);
        let values = read(arguments, texts).map_err(thrown)?;
        reserve(length);
        Cluster::from_value(values.first().unwrap_or(&Value::Null)).map(Self).map_err(thrown)
    }

    /// Calls a function of the core by its name, on this cluster.
    ///
    /// # Errors
    /// Throws the core's error.
    pub fn call(&self, name: &str, arguments: &JsString, texts: Vec<JsString>) -> Result<String, JsValue> {
        read(arguments, texts)
            .and_then(|values| self.0.call(name, &values))
            .and_then(|reply| reply.into_text_within(MAX_UTF16_TEXT))
            .map_err(thrown)
    }

    /// Returns the cluster that `after` or `adopt` derives.
    ///
    /// # Errors
    /// Throws the core's error.
    pub fn derive(&self, name: &str, arguments: &JsString, texts: Vec<JsString>) -> Result<Self, JsValue> {
        let values = read(arguments, texts).map_err(thrown)?;
        self.0.derive(name, values.first().unwrap_or(&Value::Null)).map(Self).map_err(thrown)
    }
}

/// Grows the memory once for a cluster with inputs of this length. The allocator would grow it page by page, which is slow.
fn reserve(length: u32) {
    let mut block = Vec::<u8>::new();
    _ = block.try_reserve_exact(length as usize);
    black_box(block);
}
