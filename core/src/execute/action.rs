//! The actions that a step asks its driver to perform, and the status of a run.

use alloc::{collections::BTreeMap, string::String, vec::Vec};
use serde::Serialize;

use crate::cluster::BrokerId;

/// The status of a run after a step. All but `confirm`, `running` and `waiting` are final.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum StepStatus {
    /// The run needs the user's consent to go on.
    Confirm,
    /// Work is in progress.
    Running,
    /// No new work can start, for the reason in the message.
    #[default]
    Waiting,
    /// The goal is reached.
    Done,
    /// The run was cancelled on request.
    Cancelled,
    /// The run ended before it reached the goal.
    Stopped,
    /// The run did not start, and nothing was changed.
    Rejected,
}

impl StepStatus {
    /// Returns whether the driver stops after this step.
    #[must_use]
    pub const fn is_final(self) -> bool {
        !matches!(self, Self::Confirm | Self::Running | Self::Waiting)
    }
}

/// The kind of an action, which determines the fields that are set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum ActionKind {
    /// Set the config `name` of `broker` or `topic` to `value`, or delete it if there is no value.
    SetConfig,
    /// Reassign `topic` and `partition` to `replicas`.
    Reassign,
    /// Cancel the reassignment of `topic` and `partition`.
    Cancel,
    /// Elect the preferred leader of `topic` and `partition`.
    Elect,
    /// Create `topic` with `assignment` and `configs`.
    CreateTopic,
    /// Add `assignment` to `topic`, whose first new partition is `partition`.
    AddPartitions,
    /// Start the user's restart command for `broker`, which is in `pod`.
    Restart,
    /// Start the user's undo command for `broker`, which is in `pod`.
    Undo,
    /// Start the user's check command.
    Check,
    /// Start the user's command that confirms the build of `broker`, which is in `pod`.
    Verify,
}

/// A change to the cluster, or a command to start.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ClusterAction {
    /// The kind of action.
    pub kind: ActionKind,
    /// The broker.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub broker: Option<BrokerId>,
    /// The broker's pod.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pod: Option<String>,
    /// The topic.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub topic: Option<String>,
    /// The partition id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub partition: Option<i32>,
    /// The target replicas, preferred leader first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub replicas: Vec<BrokerId>,
    /// The replicas of each new partition.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub assignment: Vec<Vec<BrokerId>>,
    /// The name of the config.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<&'static str>,
    /// The value of the config.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// The broker's host name, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub host: Option<String>,
    /// The configs of a new topic.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub configs: BTreeMap<String, String>,
}

impl ClusterAction {
    pub(super) const fn new(kind: ActionKind) -> Self {
        Self {
            kind,
            broker: None,
            pod: None,
            topic: None,
            partition: None,
            replicas: Vec::new(),
            assignment: Vec::new(),
            name: None,
            value: None,
            host: None,
            configs: BTreeMap::new(),
        }
    }

    pub(crate) fn on(kind: ActionKind, topic: &str, partition: i32) -> Self {
        Self { topic: Some(topic.into()), partition: Some(partition), ..Self::new(kind) }
    }

    pub(super) fn reassign(topic: &str, partition: i32, replicas: &[BrokerId]) -> Self {
        Self { replicas: replicas.into(), ..Self::on(ActionKind::Reassign, topic, partition) }
    }
}

/// The most partitions that one step reassigns or elects, which bounds the size of a request to the controller.
pub(super) const MAX_ACTIONS: usize = 1_000;

/// The most partitions that one request creates, which leaves room for configs within the controller's limit.
pub(crate) const MAX_NEW_PARTITIONS: usize = 5_000;
