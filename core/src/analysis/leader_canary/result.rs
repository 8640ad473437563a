//! A leader canary, its findings and its overview.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{Finding, FindingCode, Overview, OverviewLine, Severity, Share, impact::PartitionAt},
    cluster::BrokerId,
    error::{count_of, listed},
};

/// A broker that gets a build first, and leads only a few of its partitions during the soak. No data is copied.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct LeaderCanary {
    /// The broker.
    pub broker: BrokerId,
    /// The canary interval: every Nth partition is a canary.
    pub interval: u32,
    /// The partitions that are chosen for it to lead, sorted by topic and partition.
    pub partitions: Vec<PartitionAt>,
    /// The partitions that it leads during the soak. A build that fails clients can hurt these.
    pub led: Share,
    /// The partitions whose preferred leader it is otherwise.
    pub usually_led: Share,
    /// The partitions of which it has a replica. A build that is a slow follower, or damages replication, can hurt these.
    pub hosted: Share,
    /// The topics with a chosen partition, of those that are not exempt.
    pub topics: Share,
    /// Number of chosen partitions that are not canary partitions. They stand in if no canary partition has traffic.
    pub substitutes: u64,
    /// Number of other partitions that it leads, because they have no other replica or Kafka rejects a new order.
    pub unprotected: u64,
    /// What it contains and what it costs, in words.
    pub overview: Overview,
}

fn described(share: Share) -> String {
    format!("{} of {} ({}%)", share.part, count_of("partition", share.whole), share.percent())
}

impl LeaderCanary {
    pub(super) fn summarize(&mut self) {
        let Self { broker, interval, usually_led: usual, hosted, topics, .. } = *self;
        let leads = format!(
            "{} during the soak, instead of {} ({}%)",
            described(self.led),
            usual.part,
            usual.percent()
        );
        let hosts =
            format!("{}; a slow follower or damage to replication can still hurt these", described(hosted));
        let covered = format!("{} of {} meet the build first", topics.part, count_of("topic", topics.whole));
        let lines = [
            OverviewLine::new("leads", leads),
            OverviewLine::new("hosts", hosts),
            OverviewLine::new("cost", "nothing is copied; leaders change before and after the soak"),
            OverviewLine::new("coverage", covered),
        ];
        let headline = format!("broker {broker} as a leader canary, with interval {interval}");
        self.overview = Overview::with_remarks(headline, lines.into(), Vec::new(), &[]);
    }

    /// Returns one line that sums it up beside another report.
    pub(crate) fn line(&self) -> OverviewLine {
        let text = format!(
            "broker {} leads {} and hosts {}%; nothing is copied",
            self.broker,
            described(self.led),
            self.hosted.percent()
        );
        OverviewLine::new("leader canary", text)
    }

    /// Says which partitions it leads, and whether they are canary partitions.
    pub(crate) fn describe(&self) -> String {
        let names: Vec<String> = self.partitions.iter().map(|it| format!("{it}")).collect();
        let broker = self.broker;
        if names.is_empty() {
            format!("broker {broker} leads no partition of an application")
        } else if self.substitutes > 0 {
            format!(
                "broker {broker} hosts no canary partition, or none with traffic, so it leads {}",
                listed(&names)
            )
        } else {
            format!("broker {broker} leads {}", listed(&names))
        }
    }

    /// Returns the ways in which it tests too little or contains too little.
    pub(crate) fn findings(&self, max_exposure_percent: Option<u32>) -> Vec<Finding> {
        let (broker, mut findings) = (self.broker, Vec::new());
        let mut add = |code, severity, message: String| {
            findings.push(Finding::new(code, severity, message).with_brokers([broker].into()));
        };
        if self.partitions.is_empty() {
            let message = format!("{}, so no traffic tests the build; name another broker", self.describe());
            add(FindingCode::NoIsolatedPartition, Severity::Warning, message);
        } else if self.substitutes > 0 {
            add(
                FindingCode::NoIsolatedPartition,
                Severity::Info,
                format!("{}; a lower canary interval tests more topics", self.describe()),
            );
        }
        if self.unprotected > 0 {
            let message = format!(
                "broker {broker} would also lead {} with a single replica, or with one on a cordoned or unregistered \
                 broker; name another broker, or move those replicas",
                count_of("partition", self.unprotected)
            );
            add(FindingCode::HandBackUnavailable, Severity::Warning, message);
        }
        if let Some(limit) = max_exposure_percent
            && self.led.part * 100 > self.led.whole * u64::from(limit)
        {
            let message = format!(
                "broker {broker} would lead {}, which is over the limit of {limit}%; raise the canary interval",
                described(self.led)
            );
            add(FindingCode::ExposureTooHigh, Severity::Error, message);
        }
        findings
    }
}
