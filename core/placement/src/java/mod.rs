//! The Java behaviour that the placer depends on.
//!
//! Kafka's placer is a Java program, and three details of the Java library decide which broker it picks:
//!
//! | Java | here | effect on placement |
//! |---|---|---|
//! | `java.util.Random` | [`JavaRandom`], behind the trait [`RandomBits`] | the start of every stripe and every reshuffle |
//! | `java.util.HashMap` iteration | [`iteration_order`], [`copy_order`] | racks draw from the random stream in this order |
//! | `String.hashCode`, `String.compareTo` | [`string_hash`], [`compare_strings`] | the map's buckets, and the order of racks |
//!
//! This module works only with integers and UTF-16 code units.

mod bound;
mod hash_map;
mod random;
mod shuffler;
mod string;

pub use bound::Bound;
pub use hash_map::{copy_order, integer_hash, iteration_order};
pub use random::{JavaRandom, RandomBits, shuffle};
pub use shuffler::Shuffler;
pub use string::{compare_strings, string_hash};
