//! The topics of a request that bring their own replica lists.
//!
//! As in Kafka's controller, the placer skips them and draws no random number for them.

use alloc::vec::Vec;

use crate::{error::Error, placement::Assignment};

/// Returns [`ManualTopics::outcome`] for an index. The placer takes a function, so that `podstripe/place` links no more than
/// the call.
pub(crate) type ManualFn<'a> = &'a dyn Fn(usize) -> Option<Result<Assignment, Error>>;

/// For each topic of a request, its own lists if it has any, or the reason why they cannot be used.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ManualTopics(pub(crate) Vec<Option<Result<Assignment, Error>>>);

impl ManualTopics {
    pub(crate) const NONE: Self = Self(Vec::new());

    /// Returns the outcome for the topic at an index, or `None` if the placer chooses its replicas.
    pub(crate) fn get(&self, index: usize) -> Option<&Result<Assignment, Error>> {
        self.0.get(index)?.as_ref()
    }

    /// Like [`get`](Self::get), as a copy.
    pub(crate) fn outcome(&self, index: usize) -> Option<Result<Assignment, Error>> {
        self.get(index).cloned()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.iter().all(Option::is_none)
    }
}
