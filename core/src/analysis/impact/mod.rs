//! What a plan costs once it runs: moves, bytes, time, leaders, exposure, isolation, disks, and the groups it wakes.
//!
//! # Goals
//! 1. Each number can be checked by hand: definitions below, all in integers, sums in 128 bits.
//! 2. What is not known is never a zero: bytes without a source are null, and their partitions are listed.
//! 3. One walk over the partitions, in time that grows with them. Everything that comes by name (the plan, logs, sizes,
//!    groups) is turned into places of partitions once, see `places.rs`.
//!
//! # Definitions
//! C are the current replicas, all that the controller lists: during a reassignment those being added and removed too. T
//! are the plan's; a partition that the plan does not name has T = C. Whether T is ever reached is for
//! [`Feasibility`](super::Feasibility) to say: where it is not, nothing is freed and nothing finishes.
//!
//! ```text
//! C [0 1 2]  T [0 1 3]     adds T \ C = 3, removes C \ T = 2
//! racks      before        start of the copy     finish
//!            0a 1b 2c      0a 1b 3a 2c           0a 1b 3a       <- what group coordinators hash (KIP-1101)
//! ```
//!
//! A removed replica on a broker that is offline when the plan ends stays on its disk as a stray (KIP-550); bytes that
//! a new replica copies are those of [`follower_start`](super::follower_start) (KIP-1023).

mod answer;
mod brokers_reach;
mod canary_check;
mod copied;
mod copied_bytes;
mod disk_change;
mod facts;
mod group_impact;
mod input;
mod logs;
mod moves;
mod overview;
mod partition_at;
mod partition_log;
mod places;
mod plan_time;
mod targets;
mod topic_epochs;
mod transition;
mod walk;

pub use answer::Impact;
pub use brokers_reach::{BrokersReach, BytesReach, ExposureChange};
pub use canary_check::{CanaryChange, CanaryCheck};
pub use copied_bytes::{CopiedBytes, ReplicaAt, ThinReplica};
pub use disk_change::{DiskChange, DiskOver, StrayLeft};
pub use group_impact::GroupImpact;
pub(crate) use input::Input;
pub use moves::{LeaderChanges, Moves, ReplicaCopy};
pub use partition_at::PartitionAt;
pub use partition_log::PartitionLog;
pub use plan_time::PlanTime;
pub use topic_epochs::HashChange;
pub(crate) use walk::impact;
