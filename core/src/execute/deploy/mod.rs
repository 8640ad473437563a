//! Restarts brokers with a new build, canary pod first.
//!
//! ```text
//! gate ──> restart ──> verify ──> elect ──┬─> settle ──> gate               between restarts, and after the last
//!                                         └─> soak ──> approval ──> gate    after the last canary broker
//! ```
//!
//! The gate asks [`rollout`](crate::api::rollout()) on fresh state which brokers may restart. After a failure, the
//! gate, the restart and the election run the undo command on the brokers that have the new build. If the build has made
//! the cluster unreadable, `blind` takes their place until it can be read again.
//!
//! A restart counts only if a snapshot shows it: the broker is down, it has lost the leadership of a partition that it
//! led as the preferred leader, or that partition's leader epoch shows that it lost and regained it.
//!
//! Who leads is independent of the stage. `trust` ranks the replicas, from the `comparison` of each broker with its former
//! self, the `experiment` and a failure. In every step, `leadership` returns the actions that make the cluster follow.

mod begin;
mod blind;
mod comparison;
mod evidence;
mod experiment;
mod gate;
mod hand_back;
mod handed_back;
mod inventory;
pub(super) mod journal;
mod leadership;
mod release;
pub(super) mod request;
mod restart;
pub(super) mod result;
mod signs;
pub(super) mod step;
mod trust;
mod turn;
mod watch;
