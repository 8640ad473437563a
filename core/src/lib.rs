//! Kafka replica placement with broker pods and canary partitions (KIP-1095).
//! Within a set of eligible brokers, the result is identical to that of Kafka's placer for the same seed.
//! The pod rule is our reading of the KIP, which no Kafka release implements.
//!
//! ```
//! use podstripe::api::{ClusterModel, TopicRequest, options::PlaceOptions};
//! use podstripe::{cluster::Broker, placement::CanarySpec};
//!
//! // KIP-1095's example: six brokers, two pods, every tenth partition a canary.
//! let cluster = ClusterModel::from_brokers((1..=6).map(Broker::new))?
//!     .with_pod("stable", [1, 2, 3])?
//!     .with_pod("canary", [4, 5, 6])?
//!     .with_rack_aware(false)
//!     .with_canary(CanarySpec { pod: "canary".into(), interval: 10 })?;
//! let placed = cluster.place(&PlaceOptions::default().topics([TopicRequest::new("orders", 20, 3)]).seed(42))?;
//! let orders = placed.topic("orders").expect("it was asked for");
//! assert_eq!(orders.assignment.partitions().nth(9), Some((9, [6, 4, 5].as_slice())));
//! # Ok::<(), podstripe::Error>(())
//! ```
//!
//! Start with [`api::ClusterModel`], which loads a cluster, places topics on it, reports and plans. Its methods take
//! [`api::options`]. The lower
//! layers are public too: [`placement`] has the placers, and [`java`] the Java behaviour that they depend on. Both are
//! from the crate `podstripe-placement`, which has no dependencies and can be used alone.
//!
//! The crate is `no_std` with `alloc`. Its only feature, `schema`, derives JSON Schemas and does not change behaviour.

#![no_std]
#![forbid(unsafe_code)]
// Only tools/wasm-build sets `hot_paths`. It compiles for size, except for the functions that ask for speed.
#![cfg_attr(hot_paths, feature(optimize_attribute))]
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

pub mod analysis;
pub mod api;
pub mod client;
mod codes;
mod deprecated;
pub mod error;
pub mod execute;
mod findings;
pub mod formats;
pub mod limits;
mod placement_error;
mod planning;
pub mod reassign;
mod schema;
mod setter;
mod sorted_map;
mod sorting;
mod spelling;
pub mod state;
pub mod value;

pub use error::{Error, ErrorCode};
pub use podstripe_placement::{cluster, java, placement};

/// The example of the package's README runs.
#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
