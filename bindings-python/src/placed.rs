//! The data that a placement, its topics and their buffers share.

use podstripe::{api, value::Value};

/// A result and its request. Copies and pickles are placed again from the request.
pub(crate) struct Placed {
    pub(crate) request: Value,
    pub(crate) answer: api::Placement,
}
