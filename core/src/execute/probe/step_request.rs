//! The input of one step of a probe.

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use super::{
    memory::ProbeMemory,
    request::{ProbeSample, ProbeThresholds},
    traffic::{baseline::TrafficBaseline, reading::OffsetReading},
};
use crate::{cluster::BrokerId, execute::Inspection, planning::ruled_cluster::RuledCluster, state::Snapshot};

/// Request for [`probe_step`](crate::api::probe_step).
#[derive(Clone, Debug)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent option")]
pub struct ProbeRequest {
    /// The cluster as it is now. It needs the brokers, the probe's topic if that exists, and the topics of
    /// coordinators. To watch the traffic it needs all topics, until a step's `watching` is no survey, and then those.
    /// To inspect brokers it always needs all topics, with their configs.
    pub cluster: Snapshot,
    /// The current time in seconds.
    pub now: u64,
    /// When the run started, in seconds.
    pub started: u64,
    /// The recent samples.
    pub samples: Vec<ProbeSample>,
    /// The pods and rules. Pods with a rule have the new build.
    pub rules: Option<RuledCluster>,
    /// The brokers with the new build, in place of those pods.
    pub canaries: Option<Vec<BrokerId>>,
    /// The shortest time to probe a good build. Defaults to 60.
    pub duration_seconds: Option<u32>,
    /// The limits of the verdict.
    pub thresholds: ProbeThresholds,
    /// The memory of the previous step. Without it, the verdict describes only the recent samples.
    pub memory: Option<ProbeMemory>,
    /// Whether the driver tests the features in each step's `probing`.
    pub tests_features: bool,
    /// Whether the driver reads the offsets in each step's `watching`.
    pub watches_traffic: bool,
    /// The readings since the previous step.
    pub offsets: Vec<OffsetReading>,
    /// The traffic before the rollout. It is needed in the first step only.
    pub baseline: Option<TrafficBaseline>,
    /// Whether the run only measures that baseline. The driver then ignores `probing`.
    pub measures_baseline: bool,
    /// The topics and groups whose traffic does not count. A topic includes its groups.
    pub disregard: Vec<String>,
    /// Whether the driver reads each step's `inspecting`. The baseline then includes the brokers' configs and replicas.
    pub inspects_brokers: bool,
    /// The answers to `inspecting` since the previous step.
    pub inspections: Vec<Inspection>,
    /// The dangerous changes that are intended: the name of a broker config, `records`, or `records:` and a topic.
    pub accept_changes: Vec<String>,
    /// The names of the configs that each topic of the snapshot sets itself, by the source that Kafka states. For a topic
    /// that is not listed, a retention that equals some broker's default is taken as inherited.
    pub topic_overrides: BTreeMap<String, Vec<String>>,
}

impl ProbeRequest {
    /// Creates the request for the first step, with the default options.
    #[must_use]
    pub fn new(cluster: Snapshot, now: u64) -> Self {
        Self {
            cluster,
            now,
            started: now,
            samples: Vec::new(),
            rules: None,
            canaries: None,
            duration_seconds: None,
            thresholds: ProbeThresholds::default(),
            memory: None,
            tests_features: false,
            watches_traffic: false,
            offsets: Vec::new(),
            baseline: None,
            measures_baseline: false,
            disregard: Vec::new(),
            inspects_brokers: false,
            inspections: Vec::new(),
            accept_changes: Vec::new(),
            topic_overrides: BTreeMap::new(),
        }
    }
}
