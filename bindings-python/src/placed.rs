//! The data that a placement, its topics and their buffers share.

use podstripe::{api, value::Value};
use std::sync::Arc;

/// A result and its call. Copies and pickles are placed again from the call.
pub(crate) struct Placed {
    /// The cluster that it was placed on, with the name of the method.
    pub(crate) method: Option<(Arc<api::ClusterModel<'static>>, String)>,
    pub(crate) request: Value,
    pub(crate) answer: api::Placement,
}
