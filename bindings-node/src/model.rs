//! A loaded cluster. `bindings-wasm/js/cluster.js` wraps it, and frees it.

use napi_derive::napi;
use podstripe::{api::ClusterModel, limits::MAX_UTF16_TEXT, value::Value};

use crate::{guarded, read};

/// A cluster that has been parsed. Each method takes a JSON list of arguments and the long texts among them.
#[napi]
pub struct Model(ClusterModel<'static>);

#[napi]
impl Model {
    /// Loads a cluster.
    ///
    /// # Errors
    /// The core's, whose JSON text is the message.
    #[napi(constructor)]
    pub fn new(arguments: String, texts: Vec<String>) -> napi::Result<Self> {
        guarded(|| ClusterModel::from_value(read(arguments, texts)?.first().unwrap_or(&Value::Null)))
            .map(Self)
    }

    /// Calls a function of the core by its name, on this cluster.
    ///
    /// # Errors
    /// The core's, whose JSON text is the message.
    #[napi]
    pub fn call(&self, name: String, arguments: String, texts: Vec<String>) -> napi::Result<String> {
        guarded(|| self.0.call(&name, &read(arguments, texts)?)?.into_text_within(MAX_UTF16_TEXT))
    }

    /// Returns the cluster that `after` or `adopt` derives.
    ///
    /// # Errors
    /// The core's, whose JSON text is the message.
    #[napi]
    pub fn derive(&self, name: String, arguments: String, texts: Vec<String>) -> napi::Result<Self> {
        guarded(|| self.0.derive(&name, read(arguments, texts)?.first().unwrap_or(&Value::Null))).map(Self)
    }

    /// Releases the cluster's memory now, and not when the object is collected.
    #[napi]
    pub fn free(&mut self) {
        self.0 = ClusterModel::default();
    }
}
