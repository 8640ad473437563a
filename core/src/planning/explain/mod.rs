//! Explains why each replica of a placement is on its broker.

mod overview;
pub(crate) mod reasons;
pub(crate) mod resonance;
pub(crate) mod result;
pub(crate) mod run;
