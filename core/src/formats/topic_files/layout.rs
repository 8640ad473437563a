//! Decides what kind of document a value is, before any topic is read.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};

use super::{
    assignments::is_assignment,
    hints::hinted,
    spellings::{Meaning, folded, is_one_of, mentions},
};
use crate::{
    error::{Error, ErrorCode},
    value::{Field, Value, brief},
};

/// What a document holds.
pub(super) enum Layout<'a> {
    /// A list, whose items may be topics or documents.
    List(Field<'a>),
    Strimzi,
    Topicctl,
    Kustomization,
    /// One topic of a plain list.
    Topic,
    /// The topics of a plain list, under a key such as `topics`.
    Keyed(Field<'a>),
    /// The topics of a plain list, by name.
    Named,
    /// The names of the topics that another thing has, such as a team. They must be declared elsewhere.
    Owned(Field<'a>),
    /// A Kubernetes resource of this kind, which has no topics.
    Resource(&'a str),
    /// Something without topics, such as "a Helm chart".
    Other(&'static str),
}

/// Where a document comes from.
#[derive(Clone, Copy)]
pub(super) struct Origin<'a> {
    /// The path of a file that was found in a folder. Such a file may be about anything.
    pub(super) path: Option<&'a str>,
    /// The keys whose values YAML's aliases use elsewhere.
    pub(super) templates: &'a BTreeSet<String>,
}

pub(super) const CONVERT: &str = "convert the topics to a list of {name, partitions, replicationFactor, configs}, for \
    example with yq, and pass its output as the topics";

/// The keys that group settings. At the top of a file, they do not name a topic.
const SECTIONS: &str = "kafka spring app application global common cluster broker producer consumer server spec \
    provisioning dev development test staging prod production local";

/// Returns whether a value is a resource of Kubernetes or topicctl.
pub(super) fn is_resource(value: &Value) -> bool {
    let has = |name| value.at(name).is_some();
    has("kind") && (has("apiVersion") || has("spec") || !has("name"))
        || has("spec") && (has("meta") || has("apiVersion"))
}

/// Returns the entries of a map, or the items of a list without keys.
pub(super) fn children<'a>(field: &Field<'a>) -> Vec<(&'a str, Field<'a>)> {
    match field.value() {
        Value::Map(_) => field
            .entries_knowing("", usize::MAX, |key| Meaning::of(key) != Meaning::Unknown)
            .into_iter()
            .flatten()
            .collect(),
        Value::List(_) => field.list("", usize::MAX).into_iter().flatten().map(|item| ("", item)).collect(),
        _ => Vec::new(),
    }
}

const fn is_nested(value: &Value) -> bool {
    matches!(value, Value::Map(_) | Value::List(_))
}

pub(super) fn has(value: &Value, meaning: Meaning) -> bool {
    value.entries().iter().any(|(key, _)| Meaning::of(key) == meaning)
}

pub(super) fn is_section(key: &str) -> bool {
    is_one_of(key, SECTIONS)
}

/// Returns whether a map has a field that only a topic would have. Many things have a name and replicas.
pub(super) fn has_topic_field(value: &Value) -> bool {
    value.entries().iter().any(|(key, value)| match hinted(key, value) {
        Some(Meaning::Partitions | Meaning::TopicName) => !is_nested(value),
        Some(Meaning::Factor) => mentions(key, "replication factor"),
        Some(Meaning::Assignment) => mentions(key, "replica"),
        Some(Meaning::Configs) => value.entries().iter().any(|(name, _)| Meaning::of(name).is_config()),
        Some(Meaning::Config(name)) => name != "compression.type",
        meaning => meaning.is_some_and(Meaning::is_config),
    })
}

impl Origin<'_> {
    /// Returns whether an item of a list, or a whole document, is one topic.
    pub(super) fn is_topic(self, value: &Value) -> bool {
        let is_named = has(value, Meaning::Name) || has(value, Meaning::TopicName);
        match (value, value.entries()) {
            (Value::Text(_), _) => !self.is_foreign(value),
            _ if is_resource(value) || has(value, Meaning::Topics) => false,
            (_, [(key, inner @ Value::Map(_))]) => {
                let is_key = matches!(Meaning::of(key), Meaning::Unknown | Meaning::Name) && !is_section(key);
                is_key
                    && has_topic_field(inner)
                    && (Meaning::of(key) == Meaning::Unknown || has(inner, Meaning::Name))
            }
            _ if is_named => has_topic_field(value) || !self.is_foreign(value),
            _ => {
                value.at("partitions").is_some_and(|count| !is_nested(count))
                    || (has_topic_field(value) || value.at("replicas").is_some())
                        && !has(value, Meaning::Unknown)
            }
        }
    }

    /// Returns the layout of a document.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` if it has topics in a layout that is not supported.
    pub(super) fn layout_of<'f>(self, field: &Field<'f>) -> Result<Layout<'f>, Error> {
        let value = field.value();
        let lists_files = matches!(value.at("resources"), Some(Value::List(all)) if matches!(all.first(), Some(Value::Text(_))));
        if let Value::List(_) = value {
            return Ok(Layout::List(*field));
        }
        if is_resource(value) {
            return self.layout_of_resource(field);
        }
        if self.file().to_ascii_lowercase().starts_with("kustomization")
            || lists_files && !has(value, Meaning::Topics)
        {
            return Ok(Layout::Kustomization);
        }
        if value.entries().iter().any(|(key, it)| key.starts_with("podstripe") && matches!(it, Value::Int(_)))
        {
            return Ok(Layout::Other("a plan, snapshot or journal of podstripe"));
        }
        let fields = children(field);
        if let Some((key, topics)) = fields.iter().find(|(key, _)| Meaning::of(key) == Meaning::Topics) {
            let items = children(topics);
            // The settings of an application also list topics, but only by name.
            let has_only_names = self.path.is_some()
                && items.iter().any(|(_, it)| matches!(it.value(), Value::Text(_)))
                && !items.iter().any(|(_, it)| is_nested(it.value()));
            let has_counts = items.iter().any(|(_, it)| {
                matches!(it.value(), Value::Int(_))
                    || matches!(it.value(), Value::Text(text) if text.starts_with(|it: char| it.is_ascii_digit()))
            });
            let is_mention = has_only_names
                && (matches!(topics.value(), Value::Map(_)) && !has_counts
                    || fields.iter().any(|(key, _)| mentions(key, "groupid consumergroup connector")));
            if *key == "items" && !items.iter().any(|(_, it)| self.is_topic(it.value())) {
                return Ok(Layout::List(*topics));
            }
            if !is_mention {
                if has_only_names && (has(value, Meaning::Unknown) || self.lists_others()) {
                    let is_owner = self.lists_others() && has(value, Meaning::Name) && !has_counts;
                    match self.require_topics(&[*field]) {
                        Err(_) if is_owner => return Ok(Layout::Owned(*topics)),
                        result => result?,
                    }
                }
                return Ok(Layout::Keyed(*topics));
            }
        } else if self.is_topic(value) {
            return Ok(Layout::Topic);
        } else if self.is_by_name(value) {
            return Ok(Layout::Named);
        }
        for (key, child) in fields.iter().filter(|(key, _)| Meaning::of(key) == Meaning::Unknown) {
            if Meaning::nearest(key) == Meaning::Topics
                && children(child)
                    .iter()
                    .any(|(_, it)| self.is_topic(it.value()) || has_topic_field(it.value()))
            {
                return Err(child
                    .error(ErrorCode::InvalidRequest, format_args!("unknown field; did you mean topics?")));
            }
        }
        self.reject_nested(field, Context::Unknown)?;
        let is_default = |(key, it): &&(&str, Field<'_>)| {
            Meaning::of(key) == Meaning::Defaults && has_topic_field(it.value())
        };
        if let Some((_, defaults)) = fields.iter().find(is_default) {
            let what = format_args!(
                "defaults apply only to the topics of their own document, and this one has none"
            );
            return Err(defaults.error(ErrorCode::InvalidRequest, what));
        }
        Ok(Layout::Other(if value.at("services").is_some() {
            "a list of services, as for Docker Compose"
        } else if value.at("apiVersion").is_some() && value.at("version").is_some() {
            "the description of a Helm chart"
        } else {
            "not a KafkaTopic, a topic config of topicctl or a list of topics"
        }))
    }

    fn is_by_name(self, value: &Value) -> bool {
        let is_entry = |(key, inner): &(String, Value)| {
            let is_name = matches!(Meaning::of(key), Meaning::Unknown | Meaning::Description);
            let is_name = is_name && !is_section(key) && !self.templates.contains(key);
            let is_topic = has_topic_field(inner) || !has(inner, Meaning::Unknown);
            (is_name || Meaning::of(key) == Meaning::Defaults)
                && matches!(inner, Value::Map(_) | Value::Null)
                && is_topic
                && !has(inner, Meaning::Topics)
        };
        let is_foreign = self.is_foreign(value);
        let mut topics = value.entries().iter().filter(|(key, _)| Meaning::of(key) != Meaning::Defaults);
        value.entries().iter().all(is_entry)
            && topics.any(|(_, it)| has_topic_field(it) || !is_foreign && !has(it, Meaning::Name))
    }

    fn layout_of_resource<'f>(self, field: &Field<'f>) -> Result<Layout<'f>, Error> {
        let (value, object) = (field.value(), field.open_object("a resource")?);
        if value.at("meta").is_some() && value.at("kind").is_none() {
            return Ok(Layout::Topicctl);
        }
        let named = object.required("kind", "KafkaTopic")?;
        let (kind, api) =
            (value.text_at("kind").unwrap_or(" "), value.text_at("apiVersion").unwrap_or_default());
        let is_strimzi = value.at("apiVersion").is_none() || api.starts_with("kafka.strimzi.io/");
        let is_topic = ["topic", "topics", "topiclist"].iter().any(|end| folded(kind).ends_with(end))
            && !mentions(&format!("{api} {kind}"), "pubsub sns servicebus eventgrid");
        match (kind, object.get("items")?) {
            ("KafkaTopic", _) if is_strimzi => return Ok(Layout::Strimzi),
            (_, Some(items)) if is_strimzi || !is_topic => return Ok(Layout::List(items)),
            ("Kustomization" | "Component", _) if api.is_empty() || api.starts_with("kustomize.config") => {
                return Ok(Layout::Kustomization);
            }
            _ if is_topic && !is_strimzi => {
                let what = format_args!(
                    "this is a {} of {}, and only the KafkaTopic of kafka.strimzi.io is supported; {CONVERT}",
                    brief(kind),
                    brief(api)
                );
                return Err(field.error(ErrorCode::InvalidRequest, what).with_value(&brief(kind)));
            }
            _ => {}
        }
        // Skipping a mistyped kind would leave its topic out.
        let has_count = value.at("spec").is_some_and(|spec| spec.at("partitions").is_some());
        if is_topic || is_strimzi && has_count || !kind.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
            return Err(named.expected(format_args!("KafkaTopic")));
        }
        if kind != "CustomResourceDefinition" {
            self.reject_nested(field, Context::Resource)?;
        }
        Ok(Layout::Resource(kind))
    }

    fn reject_nested(self, field: &Field<'_>, context: Context) -> Result<(), Error> {
        let Some(found) = self.setting_in(field, context) else { return Ok(()) };
        let what = format_args!(
            "the topics are nested in other settings, as in Helm values, a playbook or another tool's file; render the \
             chart with helm template, or {CONVERT}"
        );
        Err(found.error(ErrorCode::InvalidRequest, what).with_value(&"nested topics"))
    }

    /// Returns a field at any depth that declares topics, or sets a count or config of one.
    pub(super) fn setting_in<'f>(self, field: &Field<'f>, context: Context) -> Option<Field<'f>> {
        let is_embedded =
            field.value().text_at("kind") == Some("KafkaTopic") && field.value().at("spec").is_some();
        if is_embedded {
            return Some(*field);
        }
        children(field).into_iter().find_map(|(key, child)| {
            let (value, meaning) = (child.value(), Meaning::of(key));
            let is_elsewhere = if context > Context::Unknown {
                self.templates.contains(key)
            } else {
                meaning == Meaning::Defaults
            };
            if is_elsewhere {
                return None;
            }
            let is_setting = match (meaning, value) {
                (Meaning::Topics, Value::List(items)) => {
                    context != Context::Resource
                        && key != "items"
                        && items.iter().any(|it| has(it, Meaning::Name))
                }
                _ if context == Context::Topic && is_assignment(key, value) => true,
                (_, Value::Map(_) | Value::List(_) | Value::Null) => false,
                (Meaning::Partitions, _) => {
                    context >= Context::Topics || context == Context::Unknown && key == "partitions"
                }
                (Meaning::Factor, _) => {
                    context == Context::Topic || context == Context::Topics && mentions(key, "replication")
                }
                _ => context >= Context::Topics && meaning.is_config() && !mentions(key, "compression"),
            };
            let inner = if mentions(key, "topic") { context.max(Context::Topics) } else { context };
            let found = if is_setting { Some(child) } else { self.setting_in(&child, inner) };
            // Where the topics begin says more than one of their fields.
            found.map(|found| if inner == context { found } else { child })
        })
    }
}

/// What a part of a document is known to be about. The later the variant, the more fields count as a topic's settings.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Context {
    /// A resource of another kind, such as a Kafka cluster with its defaults.
    Resource,
    Unknown,
    Topics,
    /// One topic.
    Topic,
}
