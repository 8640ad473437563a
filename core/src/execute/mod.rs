//! Decides each step of executing a plan, a deployment or a probe. It performs no I/O and reads no clock.
//!
//! A driver repeats four things until the status is final:
//!
//! ```text
//! read the cluster ──> call a step function ──> store the journal ──> perform the actions, in order
//! ```
//!
//! The journal is the only state that must be stored. It records each action before the driver performs it, and every
//! decision is checked against the cluster, so the driver may crash at any point and start again.
//!
//! A plan that only creates partitions needs no journal: see [`ApplyRequest::created`].
//!
//! A snapshot can lag behind the controller. A run therefore ends only after two consecutive snapshots agree, and
//! later if they show a problem. A driver should wait about a second after a step without actions.

mod action;
mod apply;
mod creation;
mod deploy;
mod inspection;
mod journal;
mod observed;
mod probe;
mod rule_topic;
mod saved_plan;

pub use action::{ActionKind, ClusterAction, StepStatus};
pub(crate) use apply::step::apply_step_with_sizes;
pub use apply::{
    journal::ApplyJournal,
    request::{ActionFailure, ApplyRequest},
    result::{ApplyProgress, ApplyStep, MoveProgress},
    step::apply_step,
};
pub(crate) use creation::{Remaining, requests_for};
pub use deploy::{
    journal::DeployJournal,
    request::{CommandState, DeployRequest},
    result::{DeployStep, HandBack},
    step::deploy_step,
};
pub use inspection::{
    reading::{InspectedBroker, InspectedReplica, Inspection},
    report::{BrokerComparison, ConfigDifference, LostReplica},
    work::{InspectionWork, PartitionToInspect, TopicToInspect},
};
pub use probe::{
    coordinators::FeatureTarget,
    judge::probe_verdict,
    memory::ProbeMemory,
    request::{ProbeFeature, ProbeOutcome, ProbeSample, ProbeThresholds, ProbeVerdictRequest},
    status::{ProbeReason, ProbeStatus},
    step::{ProbeStep, probe_step},
    step_request::ProbeRequest,
    topic::{ProbeTarget, ProbeWork},
    traffic::{
        baseline::TrafficBaseline,
        plan::{TrafficWork, WatchedTopic},
        reading::{GroupOffsets, OffsetReading, PartitionOffsets, TopicOffsets},
        result::{TrafficProblem, TrafficVerdict},
    },
    verdict::{ProbeFigures, ProbeVerdict, ProbedBroker},
};
pub(crate) use rule_topic::{layout::REQUIRED_CONFIGS, mark::mark_records, publication::rule_record};
pub use rule_topic::{
    lease::{LeaseRequest, LeaseStatus, LeaseStep, lease_step},
    log::{RuleLog, RuleRecord},
    setup::RuleTopicSetup,
};
pub use saved_plan::SavedPlan;
