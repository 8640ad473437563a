//! Executes a plan, a few moves at a time. `transitions` has the tables of phases and events.
//!
//! # Goals, most important first
//! 1. No action takes a partition below min ISR or a disk over its limit. A move whose safety is unknown waits.
//! 2. The work of others is left alone: their reassignments, their throttles and their newer assignments.
//! 3. A run always ends with its throttles restored, or names the ones that it could not restore.
//! 4. A run waits only while a backlog shrinks, or for a limited time.
//! 5. A short total copy time.

mod adopt;
mod backlog;
mod begin;
mod cancel;
mod create;
mod creating;
mod directories;
mod elect;
mod focus;
mod goal;
mod handovers;
pub(super) mod journal;
mod leftovers;
mod outcome;
mod pace;
pub(super) mod request;
pub(super) mod result;
mod resume;
pub(super) mod step;
mod survey;
mod throttles;
mod transitions;
mod window;
mod work;
mod writes;
