//! Plans that change an existing assignment with the fewest moves.
//!
//! Like Kafka's tool, `generate` ignores the current assignment. This module replaces only the replicas that the goal
//! requires, and keeps the others at their index in the replica list:
//!
//! | Goal | Replicas replaced |
//! |---|---|
//! | isolate | those that violate a rule |
//! | drain | those on the given brokers |
//! | replication factor | none; replicas are added or removed |
//! | fix | duplicates, those on unregistered brokers, and enough to span all racks |
//! | fill | enough to give the given brokers an even share |
//! | balance leaders | none; replicas are reordered |
//!
//! # Fewest moves
//! The number of replicas to replace is independent for each partition, so the total is minimal. A new replica goes to
//! the partition's least used rack, then to the broker with the fewest replicas, then to the one with the fewest
//! preferred leaders. The most constrained partitions are placed first. Finally, chains of moves improve the balance
//! where a single move cannot.
//!
//! # Plan quality
//! The Python package's `test_reassign.py` compares these plans with integer programming solutions on 2,400 random
//! clusters:
//!
//! | Metric | Optimal | Worst case |
//! |---|---|---|
//! | new replicas | always | |
//! | replicas on the fullest broker | always | |
//! | preferred leaders on the fullest broker | at least 95% | 1 more |
//! | leader balancing: evenness | always | |
//! | leader balancing: reordered partitions | at least 90% | 2 more |
//!
//! The optimum is taken over plans with equally good rack spread. Pods that share podless brokers count as one, because
//! either could lower its maximum load at the other's expense. Replica balance takes priority over leader balance. In
//! very large clusters, the search for chains is limited to a few steps per partition to keep the running time linear.
//!
//! ```text
//! canary pod {4 5 6}, partition 9 is its    [1 5 3] -> [4 5 6]      two moves; 5 stays where it is
//! ```
//!
//! # Skipped partitions
//! A partition is skipped if it is being reassigned, has observers, belongs to a topic being deleted, or its
//! reassignment [could not finish](crate::analysis::Feasibility). Each is reported with the reason. Planning is
//! deterministic: ties go to the lowest broker id, and input order does not matter.

mod answer;
mod batches;
mod budget;
mod change;
mod election;
mod fill;
mod goal;
mod level;
mod load;
mod obstacles;
mod planner;
mod pools;
mod rollback;
mod sizes;

pub use answer::{Reassigned, Unreachable};
pub use batches::{Batch, BatchLimits, Turn, batches};
pub use election::{Elected, Election, election};
pub use goal::{Goal, Limits};
pub(crate) use planner::broker_changes;
pub use planner::{PlanFor, reassign};
pub use rollback::{Rollback, rollback};
