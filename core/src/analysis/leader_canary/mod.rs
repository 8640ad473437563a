//! A canary without a pod: one broker gets a build first, keeps its replicas, and leads only canary partitions.
//!
//! `choice` decides which broker that is and what it leads. `deploy` follows the result, and `recommend` and `rollout`
//! report it.

mod choice;
mod result;

pub(crate) use self::choice::{LeaderCanaryTerms, choose_leader_canary};
pub use self::result::LeaderCanary;
