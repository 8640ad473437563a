//! All integration tests of the crate, in one binary so that it is linked once.
//!
//! `make test` skips the tests whose names begin with `exhaustive_`, and `make test-exhaustive` runs them.
//! Run one module with `cargo test --test it audit::`.

mod advice;
mod answers;
mod arguments;
mod assign;
mod audit;
mod bad_input;
mod blast_radius;
mod cases;
mod causes;
mod clients;
mod codes;
mod compare;
mod consistency;
mod corpus;
mod creating;
mod deprecated;
mod execute;
mod explain;
mod feasibility;
mod flat;
mod formats;
mod impact;
mod judgments;
mod limits;
mod memory;
mod mock_random;
mod model;
mod odd_clusters;
mod preflight;
mod production;
mod properties;
mod reassign;
mod rollout;
mod spelling;
mod spread;
mod strays;
mod support;
mod tiered;
mod topic_hash;
mod whole_cluster;
