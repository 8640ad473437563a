//! Reads a broker's defaults through its description of topics, which needs no permission on the cluster.

use alloc::{string::String, vec::Vec};

use super::{
    configs::Values,
    guards::{CLEANUP, RETENTION_SIZE, RETENTION_TIME},
    reading::InspectedBroker,
};
use crate::{
    execute::observed::Observed,
    state::{CLEANUP_POLICY, MIN_ISR, PROBE_TOPIC, RETENTION_BYTES, RETENTION_MILLIS},
};

/// The topic configs whose source a driver knows, with the broker configs that they default to.
const DEFAULTS: [(&str, &str); 4] = [
    (RETENTION_MILLIS, RETENTION_TIME.name),
    (RETENTION_BYTES, RETENTION_SIZE.name),
    (CLEANUP_POLICY, CLEANUP.name),
    (MIN_ISR, MIN_ISR),
];

/// Returns whether a topic can show this broker config.
pub(super) fn is_topic_default(name: &str) -> bool {
    DEFAULTS.iter().any(|(_, default)| *default == name)
}

/// Returns a few topics that together inherit as many of the defaults as possible.
pub(super) fn inheriting_topics(observed: &Observed<'_>) -> Vec<String> {
    let mut names = Vec::new();
    for (config, _) in DEFAULTS {
        let mut topics = observed.state.topics.iter().filter(|topic| topic.name != PROBE_TOPIC);
        if let Some(topic) = topics.find(|topic| observed.inherits(topic, config) == Some(true))
            && !names.contains(&topic.name)
        {
            names.push(topic.name.clone());
        }
    }
    names
}

/// Returns a broker's configs, or else the defaults that its topics have shown.
pub(super) fn known_configs(broker: &InspectedBroker) -> Option<Values> {
    let (None, Some(inherited)) = (&broker.configs, &broker.topic_defaults) else {
        return broker.configs.clone();
    };
    let mut values = Values::new();
    for (config, default) in DEFAULTS {
        values.extend(inherited.get(config).map(|value| (default.into(), value.clone())));
    }
    Some(values)
}
