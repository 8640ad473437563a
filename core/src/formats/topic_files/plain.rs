//! Reads plain lists: topics as a list or by name, with their defaults.

use alloc::{format, string::String, vec::Vec};

use super::{
    assignments::{has_digit, is_assignment},
    declared::{Declared, bytes_from, name_from, scalar},
    hints::{hinted, not_used},
    layout::{Context, Origin, children, has_topic_field, is_section},
    spellings::{Meaning, folded, has_config_prefix, is_one_of, mentions},
};
use crate::{
    error::{Error, ErrorCode},
    formats::records::add_new_config,
    limits::MAX_TOPIC_CONFIGS,
    state::{CLEANUP_POLICY, RETENTION_MILLIS, check_name},
    value::{Field, Value},
};

const TOPIC: &str = "a topic {name, partitions, replicationFactor, configs}";

/// The spellings that files also use for other things, as in `replication: async` and `properties: {owner: x}`.
const AMBIGUOUS: &str = "partition replica replication configuration settings properties options";

fn did_you_mean(meaning: Meaning) -> String {
    match meaning {
        Meaning::Name => "write each name in full".into(),
        Meaning::Assignment => "write replicaAssignment directly on the topic".into(),
        Meaning::Configs => "put Kafka's configs under configs".into(),
        Meaning::Config(RETENTION_MILLIS) => {
            "did you mean retention.ms in milliseconds, or retentionDays?".into()
        }
        Meaning::Config(CLEANUP_POLICY) => "did you mean cleanup.policy, which is delete or compact?".into(),
        _ => format!("did you mean {}?", meaning.name()),
    }
}

fn under_defaults(meaning: Meaning) -> String {
    match meaning {
        Meaning::Name | Meaning::Assignment | Meaning::Defaults | Meaning::Topics => did_you_mean(meaning),
        _ => format!("did you mean {} under defaults?", meaning.name()),
    }
}

impl Origin<'_> {
    /// Reads the fields beside the topics of a document. Returns the defaults, and the fields that are not used.
    pub(super) fn defaults_in<'f>(
        self,
        document: &Field<'f>,
        is_by_name: bool,
    ) -> Result<Declared<'f>, Error> {
        let (mut defaults, mut has_topics) = (Declared::new(String::new()), false);
        for (key, field) in children(document) {
            let meaning = Meaning::of(key);
            let default = folded(key).strip_prefix("default").map_or(Meaning::Unknown, Meaning::of);
            if field.value().is_null() {
                continue;
            }
            if meaning == Meaning::Defaults {
                field.open_object("the defaults {partitions, replicationFactor, configs}")?;
                for (key, field) in children(&field) {
                    let is_template = self.templates.contains(key) && Meaning::of(key) == Meaning::Unknown;
                    if !is_template && !self.read_field(&mut defaults, key, Meaning::of(key), &field)? {
                        defaults.ignore("defaults.", key, &field, self, Context::Topic, did_you_mean)?;
                    }
                }
            } else if meaning == Meaning::Topics {
                if core::mem::replace(&mut has_topics, true) {
                    return Err(field.error(ErrorCode::InvalidRequest, format_args!("topics is given too")));
                }
            } else if !is_by_name
                && !self.templates.contains(key)
                && !self.read_field(&mut defaults, key, default, &field)?
            {
                self.ignore_beside(&mut defaults, key, &field)?;
            }
        }
        if defaults.skipped.is_some() {
            let what =
                format_args!("the defaults cannot disable topics; disable each one, or move the file away");
            return Err(document.error(ErrorCode::InvalidRequest, what));
        }
        defaults.finish_defaults();
        Ok(defaults)
    }

    /// Notes a field beside the topics. The document's own name and the settings of clients concern no topic.
    fn ignore_beside<'f>(
        self,
        defaults: &mut Declared<'f>,
        key: &'f str,
        field: &Field<'f>,
    ) -> Result<(), Error> {
        let is_list = matches!(field.value(), Value::List(items) if !items.is_empty());
        if is_list && folded(key).ends_with("topics") && !mentions(key, "consum") {
            return Err(not_used(field, "list all topics under topics"));
        }
        let context = if mentions(key, "consumer producer") {
            Context::Unknown
        } else if has_topic_field(field.value()) {
            Context::Topic
        } else if is_section(key) || mentions(key, "topic default setting config env override profile") {
            Context::Topics
        } else {
            Context::Unknown
        };
        let is_own = matches!(hinted(key, field.value()), Some(Meaning::Configs))
            || Meaning::of(key) == Meaning::Name && scalar(field.value()).is_some()
            || key.contains('.') && !Meaning::of(key).is_config();
        if is_own {
            defaults.ignore(key, "", field, self, context, under_defaults)
        } else {
            defaults.ignore("", key, field, self, context, under_defaults)
        }
    }

    /// Reads a topic. `key` is its key in a map of topics, or empty in a list.
    pub(super) fn plain_from<'f>(self, key: &str, field: &Field<'f>) -> Result<Declared<'f>, Error> {
        let fields = children(field);
        match (field.value(), fields.as_slice()) {
            (Value::Text(_) | Value::Int(_), _) if key.is_empty() => {
                return name_from(field).map(Declared::new);
            }
            (Value::Map(_), [(inner, topic)]) if key.is_empty() && matches!(topic.value(), Value::Map(_)) => {
                if !matches!(Meaning::of(inner), Meaning::Configs | Meaning::Defaults) && !inner.is_empty() {
                    return self.plain_from(inner, topic);
                }
            }
            (Value::Null, _) if !key.is_empty() => {}
            _ => drop(field.open_object(TOPIC)?),
        }
        let mut declared = Declared::new(name_in(key, field, &fields)?);
        let mut read = || {
            for (key, field) in &fields {
                let meaning = Meaning::of(key);
                if is_assignment(key, field.value()) {
                    declared.assign(field)?;
                } else if !matches!(meaning, Meaning::Name | Meaning::TopicName)
                    && !self.read_field(&mut declared, key, meaning, field)?
                {
                    if meaning == Meaning::Topics {
                        return Err(field.error(
                            ErrorCode::InvalidRequest,
                            format_args!("topics cannot be in groups; flatten the list"),
                        ));
                    }
                    declared.ignore("", key, field, self, Context::Topic, did_you_mean)?;
                }
            }
            // It may as well be a group of topics.
            let is_unknown = |(key, it): &(&str, Field<'_>)| {
                Meaning::of(key) == Meaning::Unknown && !is_assignment(key, it.value())
            };
            if !fields.is_empty() && fields.iter().all(is_unknown) {
                let what = format_args!(
                    "it has only unknown fields, so it may not be a topic; give it partitions, or remove it"
                );
                return Err(field.error(ErrorCode::InvalidRequest, what));
            }
            Ok(())
        };
        match read() {
            Ok(()) => Ok(declared),
            Err(error) => Err(error.with_topic(&declared.topic.name)),
        }
    }

    /// Reads a field of a topic or of the defaults. Returns `false` if it is not used.
    fn read_field<'f>(
        self,
        declared: &mut Declared<'f>,
        key: &str,
        meaning: Meaning,
        field: &Field<'f>,
    ) -> Result<bool, Error> {
        let value = field.value();
        let is_ambiguous = is_one_of(key, AMBIGUOUS);
        match meaning {
            Meaning::Unknown | Meaning::Description | Meaning::Topics => return Ok(false),
            _ if value.is_null() => return Ok(!meaning.is_config()),
            Meaning::ExpectedBytes => declared.topic.expected_bytes = Some(bytes_from(field)?),
            Meaning::Configs if is_ambiguous => return self.read_mixed_configs(declared, key, field),
            Meaning::Configs => {
                for (name, value) in configs_in(field)? {
                    read_config(declared, name, &value)?;
                }
            }
            Meaning::Enabled | Meaning::Disabled => {
                let is_on = match scalar(value).unwrap_or_default().to_ascii_lowercase().as_str() {
                    "true" | "yes" | "on" | "present" => true,
                    "false" | "no" | "off" | "absent" | "deleted" => false,
                    _ => return Ok(false),
                };
                if is_on != (meaning == Meaning::Enabled) {
                    declared.skipped = Some("disabled");
                }
            }
            _ if is_ambiguous && !has_digit(value) => return Ok(false),
            _ => return declared.set(meaning, field),
        }
        Ok(true)
    }

    /// Reads the counts and configs of a field that may also hold labels. Returns `false` if it has no named values.
    fn read_mixed_configs<'f>(
        self,
        declared: &mut Declared<'f>,
        key: &str,
        field: &Field<'f>,
    ) -> Result<bool, Error> {
        let has_names = match field.value() {
            Value::List(items) => items.iter().all(|item| matches!(item, Value::Map(_))),
            value => matches!(value, Value::Map(_)),
        };
        if !has_names {
            return Ok(false);
        }
        for (name, value) in configs_in(field)? {
            let meaning = Meaning::of(name);
            let is_count = matches!(meaning, Meaning::Partitions | Meaning::Factor);
            let is_prose = matches!(value.value(), Value::Text(_)) && !has_digit(value.value());
            if is_count || meaning.is_config() || has_config_prefix(name, is_prose) {
                read_config(declared, name, &value)?;
            } else {
                // A name here is a label, and not that of the topic.
                let is_label = meaning == Meaning::Name;
                let (path, name) =
                    if is_label { (format!("{key}.{name}"), "") } else { (format!("{key}."), name) };
                declared.ignore(&path, name, &value, self, Context::Topic, did_you_mean)?;
            }
        }
        Ok(true)
    }
}

/// Returns a topic's own name, or else its key.
fn name_in(key: &str, topic: &Field<'_>, fields: &[(&str, Field<'_>)]) -> Result<String, Error> {
    for wanted in [Meaning::TopicName, Meaning::Name] {
        let named: Vec<_> =
            fields.iter().filter(|(key, it)| Meaning::of(key) == wanted && !it.value().is_null()).collect();
        match named.as_slice() {
            [] => {}
            [(first, name), .., (_, other)] if name.value() != other.value() => {
                return Err(other.error(ErrorCode::InvalidRequest, format_args!("{first} is given too")));
            }
            [(_, name), ..] => return name_from(name),
        }
    }
    if key.is_empty() || matches!(Meaning::of(key), Meaning::Name | Meaning::Defaults | Meaning::Configs) {
        if let Some((_, typo)) = fields
            .iter()
            .find(|(key, _)| Meaning::of(key) == Meaning::Unknown && Meaning::nearest(key) == Meaning::Name)
        {
            return Err(
                typo.error(ErrorCode::InvalidRequest, format_args!("unknown field; did you mean name?"))
            );
        }
        return Err(topic.open_object(TOPIC)?.missing("name", "the topic's name"));
    }
    check_name(topic, key).map(|()| key.into())
}

/// Returns configs that are given by name, or as a list of `{name, value}`.
fn configs_in<'f>(configs: &Field<'f>) -> Result<Vec<(&'f str, Field<'f>)>, Error> {
    const WHAT: &str = "configs {name: value}";
    if !matches!(configs.value(), Value::List(_)) {
        configs.open_object(WHAT)?;
    }
    let mut entries = children(configs);
    configs.check_count(entries.len(), "configs", MAX_TOPIC_CONFIGS)?;
    for entry in &mut entries {
        let field = entry.1;
        *entry = match (configs.value(), children(&field).as_slice()) {
            (Value::Map(_), _) => continue,
            (_, [(name, value)]) if !name.is_empty() => (*name, *value),
            (_, pair) => {
                let name = field.value().text_at("name").or(field.value().text_at("key"));
                let value = pair.iter().find(|(key, _)| *key == "value").map(|(_, value)| *value);
                name.zip(value).ok_or_else(|| configs.expected(format_args!("{WHAT}")))?
            }
        };
    }
    Ok(entries)
}

fn read_config(declared: &mut Declared<'_>, name: &str, value: &Field<'_>) -> Result<(), Error> {
    if declared.set(Meaning::of(name), value)? {
        return Ok(());
    }
    add_new_config(&mut declared.topic.configs, name, value)
}
