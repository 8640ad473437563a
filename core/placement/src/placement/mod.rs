//! Assigns replicas to brokers, given a partition count and a replication factor.
//!
//! ```text
//! CanarySpec ──> IsolationRules ──> PodPlacer ── PlacementSpecs ──> ReplicaPlacer ──> Assignment
//!  interval       who goes where     which brokers                          StripedPlacer
//!                                                                           ClassicPlacer
//! ```
//!
//! The pod placer applies pods and rules, ignores racks, and passes each spec's partitions to a [`ReplicaPlacer`]. A
//! replica placer handles racks, fencing and randomness, and ignores pods.

mod assignment;
mod canary;
mod classic;
mod deprecated;
mod eligibility;
mod exemptions;
mod kafka_placer;
mod lanes;
mod placer;
mod pod;
mod rack_list;
mod reason;
mod rules;
mod spec;
mod spread;
mod stripe;
mod striped;

pub use assignment::Assignment;
pub use canary::{CanarySpec, DEFAULT_CANARY_POD};
pub use classic::ClassicPlacer;
pub use deprecated::*;
pub use eligibility::{Eligibility, EligibleSet};
pub use exemptions::{Exemptions, RULE_TOPIC};
pub use kafka_placer::{KafkaBrokers, KafkaPlacer};
pub use placer::{PlacerError, ReplicaPlacer};
pub use pod::PodPlacer;
pub use rack_list::RackList;
pub use reason::Reason;
pub use rules::{IsolationRule, IsolationRules, Matcher};
pub use spec::{PlacementSpec, TopicSpecs};
pub use spread::Spread;
pub use striped::StripedPlacer;
