//! A loaded cluster. `js/cluster.js` wraps it, and frees it.

use podstripe::{api::ClusterModel, limits::MAX_UTF16_TEXT, value::Value};
use wasm_bindgen::prelude::*;

use crate::{read, thrown};

/// A cluster that has been parsed. Each method takes a JSON list of arguments and the long texts among them.
#[wasm_bindgen]
pub struct Model(ClusterModel<'static>);

#[wasm_bindgen]
impl Model {
    /// Loads a cluster.
    ///
    /// # Errors
    /// Throws the core's error.
    #[wasm_bindgen(constructor)]
    pub fn new(arguments: String, texts: Vec<String>) -> Result<Self, JsValue> {
        let values = read(arguments, texts).map_err(thrown)?;
        ClusterModel::from_value(values.first().unwrap_or(&Value::Null)).map(Self).map_err(thrown)
    }

    /// Calls a function of the core by its name, on this cluster.
    ///
    /// # Errors
    /// Throws the core's error.
    pub fn call(&self, name: &str, arguments: String, texts: Vec<String>) -> Result<String, JsValue> {
        read(arguments, texts)
            .and_then(|values| self.0.call(name, &values))
            .and_then(|reply| reply.into_text_within(MAX_UTF16_TEXT))
            .map_err(thrown)
    }

    /// Returns the cluster that `after` or `adopt` derives.
    ///
    /// # Errors
    /// Throws the core's error.
    pub fn derive(&self, name: &str, arguments: String, texts: Vec<String>) -> Result<Self, JsValue> {
        let values = read(arguments, texts).map_err(thrown)?;
        self.0.derive(name, values.first().unwrap_or(&Value::Null)).map(Self).map_err(thrown)
    }
}
