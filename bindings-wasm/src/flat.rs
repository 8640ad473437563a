//! `placeFlat`, which returns replicas as typed arrays.

use js_sys::{Array, Int32Array, JsString};
use podstripe::value::Value;
use wasm_bindgen::prelude::*;

use crate::{read, thrown};

/// Places topics. Returns the head, then each topic's replicas and specs, which are `undefined` if the topic failed.
///
/// # Errors
/// Throws the core's error.
#[wasm_bindgen(js_name = placeFlat)]
pub fn place_flat(arguments: &JsString, texts: Vec<JsString>) -> Result<Array, JsValue> {
    let values = read(arguments, texts).map_err(thrown)?;
    let request = values.first().unwrap_or(&Value::Null);
    #[cfg(feature = "create")]
    let answer = crate::engine::Cluster::default().place_flat(request).map_err(thrown)?;
    #[cfg(not(feature = "create"))]
    let answer = podstripe::api::place_flat(request).map_err(thrown)?;
    #[cfg(feature = "create")]
    let head = crate::to_js(&answer)?;
    #[cfg(not(feature = "create"))]
    let head = js_sys::JSON::parse(&answer.to_subset_json())?;
    let parts = Array::of(&[head]);
    for topic in answer.into_topics() {
        // Topics that failed have no lists.
        let place = u32::try_from(topic.place).unwrap_or(u32::MAX).saturating_mul(2);
        parts.set(place.saturating_add(1), Int32Array::from(topic.replicas.as_slice()).into());
        parts.set(place.saturating_add(2), Int32Array::from(topic.specs.as_slice()).into());
    }
    Ok(parts)
}
