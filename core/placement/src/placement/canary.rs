//! The canary rule: every Nth partition of each topic.

use alloc::{borrow::ToOwned as _, string::String};

use super::{IsolationRule, Matcher};

/// The default name of the canary pod (KIP-1095).
pub const DEFAULT_CANARY_POD: &str = "canary-broker";

/// Which partitions are canary partitions, and which pod they go to (KIP-1095).
///
/// Partition `i` is a canary partition if `i mod interval = interval - 1`: the last of each group of `interval`, never
/// the first, so that small topics are not affected. The id is absolute, so adding partitions continues the pattern.
///
/// ```text
/// interval 4      0 1 2 [3] 4 5 6 [7] 8 9
/// ```
///
/// ```
/// use podstripe_placement::placement::CanarySpec;
/// let canary = CanarySpec { pod: "canary".into(), interval: 10 };
/// assert!(canary.rule().is_some_and(|rule| rule.matches(9) && !rule.matches(10)));
/// // 0 switches it off, and so does anything negative
/// assert!(CanarySpec { interval: 0, ..canary }.rule().is_none());
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CanarySpec {
    /// The canary pod.
    pub pod: String,
    /// The interval N: every Nth partition is a canary. 0 selects none, and 1 selects all.
    pub interval: i32,
}

impl Default for CanarySpec {
    fn default() -> Self {
        Self { pod: DEFAULT_CANARY_POD.to_owned(), interval: 0 }
    }
}

impl CanarySpec {
    /// Returns the equivalent isolation rule, if any.
    #[must_use]
    pub fn rule(&self) -> Option<IsolationRule> {
        let interval = u32::try_from(self.interval).ok().filter(|interval| *interval > 0)?;
        Some(IsolationRule { pod: self.pod.clone(), matcher: Matcher::interval(interval) })
    }
}
