//! Reads the settings of a snapshot.

use super::{
    published::published_from,
    rules::{exemptions_from, rules_in},
};
use crate::{
    error::{Error, ErrorCode},
    state::Settings,
    value::Field,
};

/// Reads `{rules, rackAware, minInsyncReplicas, published, retiring, demoted, newBrokers, noRule, exempt}`.
pub(crate) fn settings_from(field: &Field<'_>) -> Result<Settings, Error> {
    let known = [
        "rules",
        "rackAware",
        "minInsyncReplicas",
        "published",
        "retiring",
        "demoted",
        "newBrokers",
        "noRule",
        "exempt",
    ];
    let object = field.object("a settings object", &known)?;
    Ok(Settings {
        rules: rules_in(&object)?,
        rack_aware: object.get("rackAware")?.map(|flag| flag.flag()).transpose()?,
        min_insync_replicas: object.optional_number(
            "minInsyncReplicas",
            i32::MAX,
            ErrorCode::InvalidRequest,
        )?,
        published: object.get("published")?.as_ref().map(published_from).transpose()?,
        retiring: object.broker_ids("retiring")?,
        demoted: object.broker_ids("demoted")?,
        new_brokers: object.broker_ids("newBrokers")?,
        no_rule: object.flag_or("noRule", false)?,
        exempt: object.get("exempt")?.as_ref().map(exemptions_from).transpose()?,
    })
}
