//! A topic while it is read, and the readers of the values that all formats share.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    hints::{Hint, hinted, not_used},
    layout::{Context, Origin},
    spellings::{Meaning, mentions},
};
use crate::{
    error::{Error, ErrorCode},
    formats::records::{ListsFrom, add_new_config, replica_lists_from, topic_name},
    placement::Assignment,
    state::{DesiredTopic, ManualCounts, add_default_configs, check_name},
    value::{Field, Object, Value, brief, excerpt},
};

/// The count with which Kafka's clients ask for the default.
const DEFAULT: i32 = -1;

/// What a file declares about one topic.
#[derive(Clone)]
pub(super) struct Declared<'f> {
    /// Until [`finish`](Self::finish), a count may be -1.
    pub(super) topic: DesiredTopic,
    /// What identifies its cluster, such as `("cluster", "main")`.
    pub(super) cluster: Vec<(&'static str, String)>,
    /// The paths of the fields that are not used.
    pub(super) ignored: Vec<String>,
    /// Those of them that seem to set something. Whether they matter depends on the other fields.
    hints: Vec<Hint<'f>>,
    /// Its own replica lists, with the path of their field.
    manual: Option<(String, Assignment)>,
    /// Why the topic is not wanted, if it is not.
    pub(super) skipped: Option<&'static str>,
    /// Whether its name is that of a Kubernetes resource, which kustomize can change.
    pub(super) has_resource_name: bool,
}

impl<'f> Declared<'f> {
    pub(super) fn new(name: String) -> Self {
        Self {
            topic: DesiredTopic::new(name),
            cluster: Vec::new(),
            ignored: Vec::new(),
            hints: Vec::new(),
            manual: None,
            skipped: None,
            has_resource_name: false,
        }
    }

    pub(super) fn identify(&mut self, what: &'static str, value: Option<&Value>) {
        self.cluster.extend(value.and_then(scalar).filter(|name| !name.is_empty()).map(|name| (what, name)));
    }

    /// Returns the topic's own count or config. A count of -1 leaves the choice to the cluster, so it is none.
    fn value_of(&self, meaning: Meaning) -> Option<String> {
        self.stated(meaning).filter(|value| meaning.is_config() || value.parse() != Ok(DEFAULT))
    }

    /// Returns a count or a config as the file states it.
    fn stated(&self, meaning: Meaning) -> Option<String> {
        let topic = &self.topic;
        let count = match meaning {
            Meaning::Partitions => topic.partitions,
            Meaning::Factor => topic.replication_factor.map(i32::from),
            _ => {
                return topic
                    .configs
                    .iter()
                    .find(|(name, _)| name == meaning.name())
                    .map(|(_, it)| it.clone());
            }
        };
        count.map(|count| count.to_string())
    }

    /// Reads a count or one config, which may be repeated with the same value. Returns `false` for any other meaning.
    pub(super) fn set(&mut self, meaning: Meaning, field: &Field<'_>) -> Result<bool, Error> {
        let earlier = self.stated(meaning);
        let topic = &mut self.topic;
        match meaning {
            Meaning::Partitions => {
                topic.partitions = Some(count(field, i32::MAX, ErrorCode::InvalidPartitions)?);
            }
            Meaning::Factor => {
                let factor = count(field, i16::MAX.into(), ErrorCode::InvalidReplicationFactor)?;
                topic.replication_factor = Some(factor.try_into().unwrap_or(i16::MAX));
            }
            Meaning::Config(_) if earlier.is_some() && earlier == scalar(field.value()) => {}
            Meaning::Config(name) => add_new_config(&mut topic.configs, name, field)?,
            Meaning::Retention(unit) => {
                let time = i64::from(count(field, i32::MAX, ErrorCode::InvalidConfig)?);
                *topic = topic.clone().with_config(meaning.name(), (time * unit).max(-1).to_string());
            }
            _ => return Ok(false),
        }
        if earlier.is_some() && earlier != self.stated(meaning) {
            let other = meaning.name();
            let what = format_args!("{other} is given too, with another value");
            return Err(field.error(ErrorCode::InvalidRequest, what));
        }
        Ok(true)
    }

    /// Reads the topic's own replica lists, which may be repeated with the same value.
    pub(super) fn assign(&mut self, field: &Field<'_>) -> Result<(), Error> {
        let assignment = replica_lists_from(field, ListsFrom::Start(0))?;
        if self.manual.as_ref().is_some_and(|(_, earlier)| *earlier != assignment) {
            let what = format_args!("replica lists are given twice, with different values");
            return Err(field.error(ErrorCode::InvalidRequest, what));
        }
        self.manual = Some((field.path(), assignment));
        Ok(())
    }

    /// Sets the topic's replica lists and the counts that follow from them, which take precedence over any default.
    fn finish_assignment(&mut self) -> Result<(), Error> {
        let Some((path, assignment)) = &self.manual else { return Ok(()) };
        let topic = &mut self.topic;
        let total = topic.partitions.filter(|count| *count != DEFAULT);
        let factor = topic.replication_factor.filter(|count| i32::from(*count) != DEFAULT);
        let counts =
            ManualCounts::of(path, assignment, total, factor).map_err(|it| it.with_topic(&topic.name))?;
        topic.partitions = Some(counts.total);
        topic.replication_factor = Some(counts.replication_factor);
        topic.replica_assignment = Some(assignment.partitions().map(|(_, row)| row.into()).collect());
        Ok(())
    }

    /// Notes a field that is not used, unless that could change the topic. `advise` says where a setting belongs instead.
    pub(super) fn ignore(
        &mut self,
        path: &str,
        key: &'f str,
        field: &Field<'f>,
        origin: Origin<'_>,
        context: Context,
        advise: fn(Meaning) -> String,
    ) -> Result<(), Error> {
        // Labels set nothing, and clients have replicas and partitions of their own.
        let context =
            if context == Context::Topic && mentions(key, "labels tags annotations consumer producer") {
                Context::Resource
            } else {
                context
            };
        if let Some(meaning) = hinted(key, field.value()) {
            let hint = Hint { meaning, key, field: *field, advise };
            if !hint.has_equivalent() {
                return Err(hint.error());
            }
            self.hints.push(hint);
        } else if let Some(found) = origin.setting_in(field, context) {
            return Err(not_used(&found, &format!("{path}{} is not a known field", brief(&excerpt(key)))));
        }
        self.ignored.push(format!("{path}{}", brief(&excerpt(key))));
        Ok(())
    }

    /// Finishes the defaults of a file. Of their hints, it keeps one for each setting that every topic must then have.
    pub(super) fn finish_defaults(&mut self) {
        for hint in core::mem::take(&mut self.hints) {
            let is_listed = self.hints.iter().any(|it| it.meaning == hint.meaning);
            if !is_listed && !hint.is_redundant(self.value_of(hint.meaning).as_deref(), None) {
                self.hints.push(hint);
            }
        }
    }

    /// Returns the topic, with the defaults of its file for what it does not set.
    pub(super) fn finish(mut self, defaults: &Declared<'_>) -> Result<Self, Error> {
        if self.skipped.is_some() {
            return Ok(self);
        }
        self.finish_assignment()?;
        for hint in &self.hints {
            let own = self.value_of(hint.meaning);
            if !hint.is_redundant(own.as_deref(), defaults.value_of(hint.meaning).as_deref()) {
                return Err(hint.error().with_topic(&self.topic.name));
            }
        }
        if let Some(hint) = defaults.hints.iter().find(|hint| self.value_of(hint.meaning).is_none()) {
            return Err(hint.error());
        }
        let defaults = &defaults.topic;
        let topic = &mut self.topic;
        topic.partitions = topic.partitions.or(defaults.partitions).filter(|count| *count != DEFAULT);
        topic.replication_factor = topic
            .replication_factor
            .or(defaults.replication_factor)
            .filter(|count| i32::from(*count) != DEFAULT);
        topic.expected_bytes = topic.expected_bytes.or(defaults.expected_bytes);
        add_default_configs(&mut topic.configs, &defaults.configs);
        Ok(self)
    }
}

/// Reads a topic's name. JSON and decoded YAML may have a name of digits as a number.
pub(super) fn name_from(field: &Field<'_>) -> Result<String, Error> {
    match field.value() {
        Value::Int(number) => check_name(field, &number.to_string()).map(|()| number.to_string()),
        _ => topic_name(field).map(Into::into),
    }
}

/// Reads `expectedBytes`.
pub(crate) fn expected_bytes_in(object: &Object<'_>) -> Result<Option<u64>, Error> {
    object.get("expectedBytes")?.as_ref().map(bytes_from).transpose()
}

pub(super) fn bytes_from(field: &Field<'_>) -> Result<u64, Error> {
    field.size()?.try_into().map_err(|_| field.expected(format_args!("bytes, at least 0")))
}

/// Reads a positive count, or -1. Templates often put it in quotes, and converters add `.0`.
fn count(field: &Field<'_>, most: i32, outside: ErrorCode) -> Result<i32, Error> {
    let text = if let Value::Float(_) = field.value() {
        Some(field.value().to_string())
    } else {
        scalar(field.value())
    };
    let digits = text.as_deref().map(|it| it.strip_suffix(".0").unwrap_or(it));
    let quoted = digits.filter(|it| !it.starts_with(['0', '+'])).and_then(|it| it.parse().ok());
    match quoted.filter(|count| *count == DEFAULT || (1..=most).contains(count)) {
        Some(count) => Ok(count),
        None => Ok(field.integer(1, most.into(), outside)?.try_into().unwrap_or(most)),
    }
}

pub(super) fn scalar(value: &Value) -> Option<String> {
    match value {
        Value::Text(text) => Some(text.clone()),
        Value::Bool(_) | Value::Int(_) => Some(value.to_string()),
        _ => None,
    }
}
