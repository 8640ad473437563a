//! Executes a plan, a few moves at a time.
//!
//! # Goals, most important first
//! 1. No action takes a partition below min ISR or a disk over its limit. A move whose safety is unknown waits.
//! 2. The work of others is left alone: their reassignments, their throttles and their newer assignments.
//! 3. A run always ends with its throttles restored, or names the ones that it could not restore.
//! 4. A short total copy time.

mod begin;
mod cancel;
pub(super) mod journal;
mod outcome;
pub(super) mod request;
pub(super) mod result;
pub(super) mod step;
mod survey;
mod throttles;
mod window;
