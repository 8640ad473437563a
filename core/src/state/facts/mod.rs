//! What inputs say about a cluster, and how several of them become one description.
//!
//! Every reader returns [`ClusterFacts`]. `merge` combines them by precedence, and `resolve` then applies the facts that
//! refer to brokers and topics of other inputs.

mod configs;
mod coverage;
mod fields;
mod labels;
mod merge;
mod pages;
mod resolve;
mod types;
mod vendor;

pub(crate) use configs::Configs;
pub(crate) use coverage::Coverage;
pub(crate) use merge::{Rank, Subject};
pub(crate) use resolve::{ONLY_CLEANUP_POLICY, ONLY_SUMS};
pub(crate) use types::{ClusterFacts, Labels, Listing, Origin, Overrides, Page, PartNotes, Scope, Source};
