//! The input of a verdict: samples, offsets and thresholds.

use alloc::{string::String, vec::Vec};
use serde::{Deserialize, Serialize};

use super::traffic::reading::OffsetReading;
use crate::cluster::BrokerId;

/// The result of writing one record to a broker and reading it back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ProbeOutcome {
    /// The record came back intact.
    Ok,
    /// The connection failed, or the broker rejected a request.
    Error,
    /// The broker or its followers did not answer in time.
    Timeout,
    /// The broker acknowledged the record, but does not have it.
    Lost,
    /// The record that came back differs from the one that was written.
    Altered,
    /// The driver cannot test this feature, for the reason in the detail.
    Skipped,
}

/// What applications use beyond a plain record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum ProbeFeature {
    /// A batch compressed with gzip.
    Gzip,
    /// A batch compressed with Snappy.
    Snappy,
    /// A batch compressed with LZ4.
    Lz4,
    /// A batch compressed with Zstandard.
    Zstd,
    /// A record near the size limit.
    LargeRecord,
    /// A transaction that is read with `read_committed`.
    Transaction,
    /// A consumer group that joins and commits.
    Group,
}

impl ProbeFeature {
    pub(super) const ALL: [Self; 7] =
        [Self::Gzip, Self::Snappy, Self::Lz4, Self::Zstd, Self::LargeRecord, Self::Transaction, Self::Group];

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Gzip => "gzip",
            Self::Snappy => "snappy",
            Self::Lz4 => "lz4",
            Self::Zstd => "zstd",
            Self::LargeRecord => "a large record",
            Self::Transaction => "a transaction",
            Self::Group => "a consumer group",
        }
    }
}

/// One attempt to write a record to a broker and read it back.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ProbeSample {
    /// The broker.
    pub broker: BrokerId,
    /// When the attempt started, in milliseconds.
    pub at_millis: u64,
    /// The result.
    pub outcome: ProbeOutcome,
    /// How long the attempt took. A sample without it counts for errors only.
    pub latency_millis: Option<u32>,
    /// What went wrong, in a few words.
    pub detail: Option<String>,
    /// The feature that it tests, or `None` for a plain record. Only plain records count for latency.
    pub feature: Option<ProbeFeature>,
}

impl ProbeSample {
    /// Creates a sample of a plain record, without a detail.
    #[must_use]
    pub const fn new(broker: BrokerId, at_millis: u64, outcome: ProbeOutcome, latency_millis: u32) -> Self {
        Self { broker, at_millis, outcome, latency_millis: Some(latency_millis), detail: None, feature: None }
    }

    pub(super) fn is_error(&self) -> bool {
        matches!(self.outcome, ProbeOutcome::Error | ProbeOutcome::Timeout)
    }

    /// Returns the latency of a successful attempt.
    pub(super) fn latency(&self) -> Option<u32> {
        self.latency_millis.filter(|_| self.outcome == ProbeOutcome::Ok)
    }

    pub(super) fn end(&self) -> u64 {
        self.at_millis.saturating_add(self.latency_millis.unwrap_or(0).into())
    }
}

/// The limits of a verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ProbeThresholds {
    /// The samples that a broker needs to pass. Defaults to 20.
    pub min_samples: u32,
    /// The share of failed samples that is tolerated. Defaults to 1.
    pub max_error_percent: u32,
    /// The number of different seconds in which a bad broker has errors. Defaults to 5.
    pub error_seconds: u32,
    /// How long a broker's latency is ignored, from its first timed sample. Defaults to 20.
    pub warm_up_seconds: u32,
    /// The length of the windows in which latency is compared. Defaults to 10.
    pub window_seconds: u32,
    /// The number of consecutive slow windows of a bad broker. Defaults to 3.
    pub slow_windows: u32,
    /// How much higher the latency of a slow window is than the old build's, relatively. Defaults to 100.
    pub slowdown_percent: u32,
    /// How much higher it is in absolute terms. Defaults to 20.
    pub slowdown_millis: u32,
    /// The median latency above which no broker passes, even if all are that slow. Defaults to 1,000.
    pub max_latency_millis: u32,
    /// How long the applications' traffic is measured before the first restart. Defaults to 30.
    pub baseline_seconds: u32,
}

impl Default for ProbeThresholds {
    fn default() -> Self {
        Self {
            min_samples: 20,
            max_error_percent: 1,
            error_seconds: 5,
            warm_up_seconds: 20,
            window_seconds: 10,
            slow_windows: 3,
            slowdown_percent: 100,
            slowdown_millis: 20,
            max_latency_millis: 1_000,
            baseline_seconds: 30,
        }
    }
}

impl ProbeThresholds {
    /// Returns how long a broker must be slow to be bad.
    pub(super) fn lasting_millis(&self) -> u64 {
        u64::from(self.window_seconds.saturating_mul(self.slow_windows)) * 1000
    }

    /// Returns the period that a step judges: two minutes, or more if the thresholds need it.
    pub(in crate::execute) fn history_seconds(&self) -> u32 {
        let windows = self.window_seconds.saturating_mul(self.slow_windows.saturating_add(2));
        let longest = windows.saturating_add(self.warm_up_seconds).max(self.error_seconds.saturating_mul(2));
        // A driver takes at least one sample a second.
        longest.max(self.min_samples.saturating_mul(2)).max(120)
    }
}

/// Request for [`probe_verdict`](crate::api::probe_verdict).
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ProbeVerdictRequest {
    /// The samples of all brokers, in any order.
    pub samples: Vec<ProbeSample>,
    /// The brokers with the new build.
    pub canaries: Vec<BrokerId>,
    /// The brokers with the old build. Defaults to all others that have samples. If the list is empty, each canary is
    /// compared with the other canaries.
    pub stable: Option<Vec<BrokerId>>,
    /// The current time, against which samples are stale. Defaults to the time of the latest sample or reading.
    pub now_millis: Option<u64>,
    /// The limits.
    pub thresholds: ProbeThresholds,
    /// The readings of the applications' offsets, from before the rollout on, in any order.
    pub offsets: Vec<OffsetReading>,
    /// When the canaries got the new build. Earlier readings are the baseline, and earlier samples are ignored.
    pub deployed_millis: Option<u64>,
    /// The topics and groups whose traffic does not count. A topic includes its groups.
    pub disregard: Vec<String>,
}

impl ProbeVerdictRequest {
    /// Creates a request with the default thresholds.
    #[must_use]
    pub fn new(samples: Vec<ProbeSample>, canaries: Vec<BrokerId>) -> Self {
        Self {
            samples,
            canaries,
            stable: None,
            now_millis: None,
            thresholds: ProbeThresholds::default(),
            offsets: Vec::new(),
            deployed_millis: None,
            disregard: Vec::new(),
        }
    }
}
