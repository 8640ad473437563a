//! Copies strings into the module. wasm-bindgen copies a character at a time, which is faster only for short ones.

use js_sys::JsString;
use podstripe::Error;
use wasm_bindgen::prelude::*;

/// The length from which the runtime's encoder is faster. The small modules take no files, and leave it out.
const LONG: u32 = 4096;

#[wasm_bindgen]
extern "C" {
    type TextEncoder;

    #[wasm_bindgen(constructor)]
    fn new() -> TextEncoder;

    #[wasm_bindgen(method)]
    fn encode(this: &TextEncoder, text: &JsString) -> Vec<u8>;
}

/// Returns a copy of a string.
pub(crate) fn copied(text: &JsString) -> Result<String, Error> {
    let copy = if !cfg!(feature = "create") || text.length() < LONG {
        text.as_string()
    } else {
        String::from_utf8(TextEncoder::new().encode(text)).ok()
    };
    copy.ok_or_else(|| Error::internal(format_args!("a binding passed an invalid string")))
}
