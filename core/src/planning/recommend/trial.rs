//! What the search learns by planning a candidate.

use alloc::{collections::BTreeMap, string::String};

use super::result::{Obstacle, RecommendedChoice};
use crate::{cluster::BrokerId, error::Error};

/// The outcome of planning a pod and interval.
#[derive(Clone, Debug)]
pub(crate) struct Trial {
    pub(crate) choice: RecommendedChoice,
    /// Why the choice does not work, if it does not.
    pub(crate) failure: Option<(Obstacle, String)>,
}

/// Plans a pod, whose brokers are sorted, with an interval.
pub(crate) type Planner<'a> = &'a dyn Fn(&[BrokerId], u32) -> Result<Trial, Error>;

/// The trials so far, by the index of the candidate.
pub(super) type Trials = BTreeMap<usize, Trial>;
