//! Errors for invalid brokers or rules, and for partitions that cannot be placed.

use alloc::{string::String, vec::Vec};
use core::fmt;

use crate::{
    cluster::BrokerId,
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
    message::{brief, listed, quoted},
    placement::PlacerError,
};

/// The error type of this crate.
///
/// The message is Kafka's where Kafka has one. The crate `podstripe` maps these errors to Kafka's error codes. See
/// [`PlacerError`] for replica placer failures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// A cluster has more than [`MAX_BROKERS`].
    TooManyBrokers {
        /// The number of brokers given.
        brokers: usize,
    },
    /// A broker id is negative.
    NegativeBrokerId {
        /// The broker's index in the list.
        index: usize,
        /// The id.
        id: BrokerId,
    },
    /// Two brokers have the same id.
    RepeatedBrokerId {
        /// The broker's index in the list.
        index: usize,
        /// The id.
        id: BrokerId,
    },
    /// A rack's or a pod's name has more than [`MAX_NAME_BYTES`].
    NameTooLong {
        /// The broker's index in the list.
        index: usize,
        /// The name that is too long.
        name: BrokerName,
    },
    /// A pod has more than one isolation rule.
    RepeatedRule {
        /// The pod.
        pod: String,
    },
    /// A partition matches the rules of several pods.
    ConflictingRules {
        /// The lowest such partition.
        partition: u32,
        /// The pods, in `String.compareTo` order.
        pods: Vec<String>,
    },
    /// A replica placer cannot place a spec on its brokers.
    Unplaceable {
        /// The reason.
        cause: PlacerError,
        /// The first partition of the spec.
        partition: u32,
        /// The number of eligible brokers.
        eligible: usize,
        /// The rule that determines the eligible brokers.
        rule: MatchedRule,
    },
    /// An internal invariant was violated. This is a bug.
    Internal(&'static str),
}

/// One of the names that a broker has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrokerName {
    /// The name of its rack.
    Rack,
    /// The name of its pod.
    Pod,
}

impl BrokerName {
    /// Returns `"rack"` or `"pod"`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Rack => "rack",
            Self::Pod => "pod",
        }
    }
}

/// The rule that partitions match.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MatchedRule {
    /// No rule is active, or none keeps these partitions from any broker.
    NoneCounts,
    /// Rules are active, but none matches.
    Unmatched,
    /// The rule of this pod.
    Pod(String),
}

impl Error {
    /// Returns the path of the invalid field, such as `brokers[3].id`.
    #[must_use]
    pub fn field(&self) -> Option<String> {
        match self {
            Self::TooManyBrokers { .. } => Some("brokers".into()),
            Self::NegativeBrokerId { index, .. } | Self::RepeatedBrokerId { index, .. } => {
                Some(alloc::format!("brokers[{index}].id"))
            }
            Self::NameTooLong { index, name } => Some(alloc::format!("brokers[{index}].{}", name.name())),
            Self::RepeatedRule { .. }
            | Self::ConflictingRules { .. }
            | Self::Unplaceable { .. }
            | Self::Internal(_) => None,
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(field) = self.field() {
            write!(to, "{field}: ")?;
        }
        match self {
            Self::TooManyBrokers { brokers } => write!(to, "{brokers} brokers, the limit is {MAX_BROKERS}"),
            Self::NegativeBrokerId { id, .. } => {
                write!(to, "{id} is negative; expected an integer from 0 to 2147483647")
            }
            Self::RepeatedBrokerId { id, .. } => {
                write!(to, "{id} is given twice; broker ids must be unique")
            }
            Self::NameTooLong { name, .. } => {
                write!(to, "the {} has more than {MAX_NAME_BYTES} bytes", name.name())
            }
            Self::RepeatedRule { pod } => {
                write!(to, "pod {} has two isolation rules; only one is allowed", quoted(pod))
            }
            Self::ConflictingRules { partition, pods } => write!(
                to,
                "Partition {partition} matches multiple pod isolation rules: [{}]. Each partition must map to at \
                 most one isolated pod. Please review your canary specification.",
                listed(pods.iter().map(|pod| brief(pod)))
            ),
            Self::Unplaceable { cause, rule: MatchedRule::NoneCounts, .. } => cause.fmt(to),
            // Kafka's sentences count the brokers of the whole cluster, which would mislead under a rule.
            Self::Unplaceable { cause, partition, eligible, rule } => {
                let brokers = if *eligible == 1 { "broker" } else { "brokers" };
                match rule {
                    MatchedRule::Pod(pod) => write!(to, "pod {} has {eligible} {brokers}", brief(pod))?,
                    _ => write!(to, "the non-canary part of the cluster has {eligible} {brokers}")?,
                }
                match cause {
                    PlacerError::TooFewBrokers { .. } | PlacerError::ClassicTooFewBrokers { .. } => {
                        let factor = cause.numbers().0.unwrap_or(0);
                        write!(
                            to,
                            ", and replication factor {factor} needs {factor} for partition {partition}; lower the \
                             factor, or add brokers there"
                        )
                    }
                    PlacerError::AllFenced { .. } => {
                        write!(to, ", but none is running, so partition {partition} would have no leader")
                    }
                    _ => write!(to, " for partition {partition}. {cause}"),
                }
            }
            Self::Internal(what) => write!(to, "a bug in podstripe, please report it: {what}"),
        }
    }
}

impl core::error::Error for Error {}
