//! The changes that create the rule topic, or that make an unused one fit for its first record.

use alloc::{collections::BTreeMap, format, string::String, vec, vec::Vec};
use serde::Serialize;

use super::layout::{Layout, REQUIRED_CONFIGS};
use crate::{
    analysis::Judge,
    cluster::{Broker, BrokerId},
    error::{Error, named},
    execute::action::{ActionKind, ClusterAction},
    placement::RULE_TOPIC,
    sorting::OrderBy as _,
    state::{ClusterState, Marks, TopicState, unfit_topic},
};

/// The changes that make the rule topic ready for its first record.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RuleTopicSetup {
    /// The action that creates the topic, if it does not exist.
    pub creation: Option<ClusterAction>,
    /// The reassignments that replicate an existing topic outside the isolated pods.
    pub moves: Vec<ClusterAction>,
    /// The configs of the topic. Without a `creation`, set them on the existing topic once the `moves` have finished.
    pub topic_configs: BTreeMap<&'static str, String>,
    /// The names of the `topicConfigs` that the records depend on. Leave out any other that the cluster rejects.
    pub required_configs: Vec<&'static str>,
}

impl RuleTopicSetup {
    /// Returns the changes that put the topic on some of the `stable` brokers. `existing` is the topic, if there is one.
    pub(crate) fn new(
        stable: Vec<Broker>,
        marks: &Marks,
        topics: Option<&ClusterState>,
        existing: Option<&TopicState>,
    ) -> Result<Self, Error> {
        let mut layout = Layout::new(stable, topics)?;
        layout.replicas.order_by_key(|id| marks.is_demoted(*id));
        let mut setup = Self::default();
        if let Some(topic) = existing {
            setup.moves = layout.moves(topic);
        } else {
            let action = ClusterAction::on(ActionKind::CreateTopic, RULE_TOPIC, 0);
            setup.creation = Some(ClusterAction { assignment: vec![layout.replicas.clone()], ..action });
        }
        if !setup.moves.is_empty() || existing.is_none_or(|topic| unfit_topic(topic).is_some()) {
            setup.topic_configs = layout.configs();
            setup.required_configs = REQUIRED_CONFIGS.into();
        }
        Ok(setup)
    }

    /// Returns the changes for a run that needs the topic, or `None` if no broker can take a replica. The topic stays off
    /// the isolated pods and the `canaries`, unless there are no other brokers.
    pub(in crate::execute) fn for_run(
        topics: &ClusterState,
        judge: &Judge<'_>,
        canaries: &[BrokerId],
    ) -> Result<Option<Self>, Error> {
        let mut brokers = judge.cluster().brokers().to_vec();
        brokers.retain(|broker| judge.takes_replicas(broker.id));
        let isolated = judge.isolated_brokers();
        let is_stable = |broker: &Broker| !isolated.contains(&broker.id) && !canaries.contains(&broker.id);
        if brokers.iter().any(is_stable) {
            brokers.retain(is_stable);
        }
        if brokers.is_empty() {
            return Ok(None);
        }
        Self::new(brokers, judge.marks(), Some(topics), topics.topic(RULE_TOPIC)).map(Some)
    }

    /// Describes the changes for a confirmation.
    pub(crate) fn describe(&self) -> String {
        match (self.creation.as_ref().and_then(|it| it.assignment.first()), self.moves.first()) {
            (Some(replicas), _) => format!("create topic {RULE_TOPIC} on {}", named(replicas)),
            (None, Some(action)) => {
                format!("move topic {RULE_TOPIC}, which holds no rule yet, to {}", named(&action.replicas))
            }
            (None, None) => format!("start to use topic {RULE_TOPIC}"),
        }
    }
}
