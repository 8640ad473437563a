//! Reads the configs of a topic to create.

use alloc::string::{String, ToString as _};
use core::ops::Range;

use crate::{
    error::{Error, ErrorCode},
    limits::{MAX_CONFIG_BYTES, MAX_NAME_BYTES, MAX_TOPIC_CONFIGS},
    state::TopicConfigs,
    value::{Field, Value},
};

/// Reads `{name: value}`. A value is a string, number or boolean, or a list of them, which is joined by commas.
pub(crate) fn new_configs_from(field: &Field<'_>) -> Result<TopicConfigs, Error> {
    let mut configs = TopicConfigs::new();
    for (name, value) in field.entries("configs {name: value}", MAX_TOPIC_CONFIGS)? {
        add_new_config(&mut configs, name, &value)?;
    }
    Ok(configs)
}

/// Reads the value of one config.
pub(crate) fn add_new_config(configs: &mut TopicConfigs, name: &str, value: &Field<'_>) -> Result<(), Error> {
    let at = configs.partition_point(|(other, _)| other.as_str() < name);
    if configs.get(at).is_some_and(|(other, _)| other == name) {
        return Err(value.error(ErrorCode::InvalidConfig, format_args!("this config is given twice")));
    }
    if name.is_empty() || name.len() > MAX_NAME_BYTES || !name.bytes().all(|it| it.is_ascii_graphic()) {
        return Err(value.error(ErrorCode::InvalidConfig, format_args!("this is not the name of a config")));
    }
    configs.insert(at, (name.into(), value_from(value)?));
    Ok(())
}

fn value_from(field: &Field<'_>) -> Result<String, Error> {
    let Value::List(_) = field.value() else { return scalar_from(field) };
    let mut text = String::new();
    for (at, item) in field.list("values", MAX_CONFIG_BYTES)?.enumerate() {
        text.push_str(if at > 0 { "," } else { "" });
        text.push_str(&scalar_from(&item)?);
        field.check_count(text.len(), "bytes", MAX_CONFIG_BYTES)?;
    }
    Ok(text)
}

fn scalar_from(field: &Field<'_>) -> Result<String, Error> {
    /// Larger whole numbers may have been rounded.
    const EXACT: Range<f64> = -9_007_199_254_740_991.0..9_007_199_254_740_992.0;
    match field.value() {
        Value::Bool(_) | Value::Int(_) => Ok(field.value().to_string()),
        // Kafka does not read `6.048e8` or `1.0` as an integer.
        Value::Float(number) if EXACT.contains(number) => {
            let text = field.value().to_string();
            Ok(text.strip_suffix(".0").unwrap_or(&text).into())
        }
        _ => Ok(field.text("a string, a boolean or an exact number", MAX_CONFIG_BYTES)?.into()),
    }
}
