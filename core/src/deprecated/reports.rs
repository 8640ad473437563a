//! Reports and planners that cannot take the inputs that were added after their release.

use crate::{
    analysis::{
        self, BlastRadius, DiskLimits, FailingSet, Judge, KafkaVersion, PlannedTopic, Preflight, Rollout,
        RolloutOptions, Safeguards, WhatIfChoices,
    },
    cluster::{Broker, Cluster},
    error::Error,
    placement::IsolationRules,
    reassign::{self, Goal, Limits, PlanInput, Reassigned},
    state::{ClusterState, LogDirs, Sizes},
};

/// Options for a blast radius report.
#[derive(Clone, Copy, Debug)]
pub struct BlastOptions<'a> {
    /// The `min.insync.replicas` for topics without their own setting. `None` means 1.
    pub min_isr: Option<u32>,
    /// The contents of the brokers' log directories.
    pub log_dirs: Option<&'a LogDirs>,
    /// Alternative intervals and pod sizes to evaluate.
    pub what_if: &'a WhatIfChoices,
}

/// Computes the blast radius of a set of brokers, except [`BlastRadius::indirect`].
#[deprecated = "use `api::ClusterModel::blast_radius`, which also covers exemptions, groups and the quorum"]
#[must_use]
pub fn blast_radius(
    current: &ClusterState,
    brokers: &[Broker],
    failing: Option<FailingSet>,
    options: BlastOptions<'_>,
) -> BlastRadius {
    let BlastOptions { min_isr, log_dirs, what_if } = options;
    let sizes = log_dirs.map(Sizes::from);
    analysis::blast_radius::report::blast_radius(
        current,
        brokers,
        &[],
        sizes.as_ref(),
        failing,
        min_isr,
        what_if,
    )
}

/// Computes the restart order for a cluster.
///
/// # Errors
/// Returns `CONFLICTING_POD_RULES` if the rules of two pods match the same partition.
#[deprecated = "use `api::ClusterModel::rollout`, which also protects the quorum"]
pub fn rollout(
    current: &ClusterState,
    judge: &Judge<'_>,
    options: &RolloutOptions,
) -> Result<Rollout, Error> {
    analysis::rollout::rollout(current, judge, options, Safeguards::default())
}

/// Checks pods and rules before they are enabled. `factors` must be sorted.
#[deprecated = "use `api::ClusterModel::preflight`, which also checks the disks"]
#[must_use]
pub fn preflight(
    cluster: &Cluster,
    rules: &IsolationRules,
    rack_aware: bool,
    topics: &[PlannedTopic],
    factors: &[u32],
    what_if: Option<&WhatIfChoices>,
) -> Preflight {
    analysis::preflight::preflight(cluster, rules, rack_aware, topics, factors, factors, what_if)
}

/// The input for planning a reassignment.
#[derive(Clone, Copy, Debug)]
pub struct PlanFor<'a> {
    /// The current topics.
    pub current: &'a ClusterState,
    /// The cluster and its rules.
    pub judge: &'a Judge<'a>,
    /// The goal of a plan.
    pub goal: &'a Goal,
    /// Limits on the size and scope of a plan.
    pub limits: &'a Limits,
    /// The replica sizes, by which brokers are balanced.
    pub log_dirs: Option<&'a LogDirs>,
    /// The Kafka version that executes the plan.
    pub kafka_version: KafkaVersion,
}

/// Returns the plan with the fewest moves that reaches a goal.
///
/// # Errors
/// Returns `CONFLICTING_POD_RULES` if the rules of two pods match the same partition.
#[deprecated = "use the planners of `api::ClusterModel`, which also check the disks"]
pub fn reassign(asked: &PlanFor<'_>) -> Result<Reassigned, Error> {
    let PlanFor { current, judge, goal, limits, log_dirs, kafka_version } = *asked;
    let (sizes, disks) = (&Sizes::new(log_dirs), &DiskLimits::default());
    reassign::plan(judge, &PlanInput { kafka_version, ..PlanInput::new(current, goal, limits, sizes, disks) })
}
