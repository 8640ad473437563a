//! Aliases for the names of earlier releases.

use core::ops::{Deref, Range};

use super::{Eligibility, PlacementSpec, PodPlacer, ReplicaPlacer, TopicSpecs};
use crate::error::Error;

/// The former name of [`TopicSpecs`].
#[deprecated = "use `TopicSpecs`"]
pub type Plan = TopicSpecs;

/// The former name of [`PlacementSpec`].
#[deprecated = "use `PlacementSpec`"]
pub type Run = PlacementSpec;

impl Eligibility<'_> {
    /// Calls [`specs`](Self::specs), which replaces this method.
    ///
    /// # Errors
    /// Returns the errors of `specs`.
    #[deprecated = "use `specs`"]
    pub fn plan(&self, range: Range<u32>) -> Result<TopicSpecs, Error> {
        self.specs(range)
    }
}

/// Deprecated: use [`PodPlacer::eligibility`].
impl<'r, P: ReplicaPlacer> Deref for PodPlacer<'r, P> {
    type Target = Eligibility<'r>;

    fn deref(&self) -> &Eligibility<'r> {
        self.eligibility()
    }
}
