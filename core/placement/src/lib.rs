//! Kafka's replica placers, with broker pods and canary partitions (KIP-1095).
//! Within a set of eligible brokers, the result is identical to that of Kafka's placer for the same seed.
//! The pod rule is our reading of the KIP, which no Kafka release implements.
//!
//! This crate contains only the placer, for embedding. Requests, results, Kafka's text formats and reports on
//! assignments are in the crate `podstripe`, which re-exports all of this one.
//!
//! ```text
//! java          what Kafka's placer inherits from Java: the random stream, the order of a hash map, of strings
//!   └ cluster   the brokers: checked once, then seen as the controller or as a tool sees them
//!       └ placement   from brokers, rules and a number of partitions to replicas
//! ```
//!
//! ```
//! use podstripe_placement::{
//!     cluster::{Broker, BrokerOrder, Cluster},
//!     java::JavaRandom,
//!     placement::{CanarySpec, IsolationRules, KafkaPlacer, PodPlacer},
//! };
//!
//! // KIP-1095's example: six brokers, two pods, every tenth partition a canary.
//! let brokers = (1..=6).map(|id| Broker::new(id).with_pod(if id <= 3 { "stable" } else { "canary" }));
//! let view = Cluster::new(brokers.collect())?.as_controller(BrokerOrder::Controller, true);
//! let canary = CanarySpec { pod: "canary".into(), interval: 10 };
//! let rules = IsolationRules::new(canary.rule().into_iter().collect())?;
//! let mut placer = PodPlacer::new(KafkaPlacer::default(), &view, &rules);
//! let specs = placer.eligibility().specs(0..20)?;
//! let assignment = placer.place_seeded(&specs, 3, &mut JavaRandom::new(42))?;
//! assert_eq!(assignment.partitions().nth(9), Some((9, [6, 4, 5].as_slice())));
//! # Ok::<(), podstripe_placement::Error>(())
//! ```
//!
//! `no_std` with `alloc`, without features, dependencies or `unsafe` code.

#![no_std]
#![forbid(unsafe_code)]
#![cfg_attr(
    not(test),
    deny(
        clippy::unwrap_used,
        clippy::expect_used,
        clippy::panic,
        clippy::unreachable,
        clippy::indexing_slicing,
        clippy::string_slice,
        clippy::float_arithmetic
    )
)]

extern crate alloc;

pub mod cluster;
pub mod error;
pub mod java;
pub mod limits;
pub mod message;
pub mod placement;

pub use error::Error;

/// The example of the package's README runs.
#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
