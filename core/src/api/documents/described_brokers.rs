//! Reads the throttles, racks and cordons in the brokers' responses to `DescribeConfigs`.

use alloc::string::ToString as _;

use crate::{
    error::Error,
    formats::rate_from,
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_TEXT_BYTES},
    sorting::OrderBy as _,
    state::{BROKER_STATE, BrokerThrottle, ClusterFacts, FOLLOWER_RATE, LEADER_RATE, LOG_DIR_RATE},
    value::Field,
};

/// Reads `describedBrokers`. A broker that hides its configs or a rate has no known throttles.
pub(super) fn add_described_brokers(field: &Field<'_>, facts: &mut ClusterFacts<'_>) -> Result<(), Error> {
    for entry in field.list("brokers", MAX_BROKERS)? {
        let entry = entry.open_object("a broker with its configs")?;
        let broker = entry.id("broker", "the broker's id")?;
        let Some(configs) = entry.get("configs")? else { continue };
        let mut throttle =
            BrokerThrottle { broker, leader_rate: None, follower_rate: None, log_dir_rate: None };
        let mut hides_rate = false;
        for (name, config) in configs.entries("configs by name", MAX_NAME_BYTES)? {
            let config = config.open_object("a config {value, isSensitive, isDefault}")?;
            if BROKER_STATE.contains(&name) {
                let value = config.optional_text("value", "the config's value", MAX_TEXT_BYTES)?;
                facts.pending.configs.set(broker.to_string(), name, value.unwrap_or_default());
            }
            let rate = match name {
                LEADER_RATE => &mut throttle.leader_rate,
                FOLLOWER_RATE => &mut throttle.follower_rate,
                LOG_DIR_RATE => &mut throttle.log_dir_rate,
                _ => continue,
            };
            hides_rate |= config.flag_or("isSensitive", false)?;
            *rate = rate_from(config.get("value")?)?;
        }
        if !hides_rate {
            facts.snapshot.throttles.push(throttle);
        }
    }
    facts.snapshot.throttles.order_by_key(|throttle| throttle.broker);
    Ok(())
}
