//! What holds for every input, held against definitions that are too plain to be wrong.

mod classic;
mod draws;
mod order;
pub(crate) mod random;
mod rules;
mod runs;
mod small_clusters;
mod striped;

use crate::support::isolation;
#[path = "../../../placement/tests/support/naive_map.rs"]
mod naive_map;
