//! The cases of `tests/cases`: what operators met with other tools, and what is right there.

mod canary;
mod case;
mod errors;
mod formats;
mod growth;
mod input;
mod placement;
mod plan;
mod plans;

use crate::support::calls;
use crate::support::files;
use crate::support::isolation;
