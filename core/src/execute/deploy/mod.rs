//! Restarts brokers with a new build, canary first. The canary is a pod, or one broker that leads only a few partitions.
//!
//! Start with `transitions`, which has the tables of states and events. `step` applies the operator's intent, and then
//! runs the stages in `gate`, `restart` and `watch`. While the cluster cannot be read, `unreadable` takes their place.
//!
//! A restart counts only if a snapshot shows it: the broker is down, it has lost the leadership of a partition that it
//! led as the preferred leader, or that partition's leader epoch shows that it lost and regained it. For a broker that
//! leads nothing, the driver's report of its return also counts. An undo without a readable cluster has to assume it.
//!
//! Who leads is independent of the stage. `trust` ranks the replicas, from the `comparison` of each broker with its former
//! self, the `experiment`, the `leader_canary` and a failure. In every step,
//! `leadership` returns the actions that make the cluster follow.

mod begin;
mod bystanders;
mod comparison;
mod coordination;
mod demotions;
mod deployment;
mod evidence;
mod experiment;
mod gate;
mod hand_back;
mod handed_back;
mod inventory;
pub(super) mod journal;
mod leader_canary;
mod leadership;
mod probation;
pub(super) mod request;
mod restart;
mod restore;
pub(super) mod result;
mod signs;
mod state;
pub(super) mod step;
mod transitions;
mod trust;
mod turn;
mod unreadable;
mod watch;
