//! What inputs say about a cluster, and how several of them become one description.
//!
//! Every reader returns [`ClusterFacts`]. `merge` combines them by precedence, and `resolve` then applies the facts that
//! refer to brokers and topics of other inputs.

mod configs;
mod fields;
mod labels;
mod merge;
mod resolve;
mod types;

pub(crate) use configs::{BROKER_POD, BROKER_RACK, CORDONED_LOG_DIRS, Configs, LOG_DIRS, MIN_ISR};
pub(crate) use merge::{Rank, Subject};
pub(crate) use types::{ClusterFacts, Labels, Listing, Origin, Overrides, PartNotes, Scope, Source};
