//! Tells topics from the other named things that a folder may hold, such as charts, workflows and users.
//!
//! There are three answers. A thing is skipped only if its fields show that it is something else, and is read only if
//! something shows that it is a topic. Anything between is an error, because either guess could pass unnoticed.

use super::{
    layout::{Origin, has, has_topic_field},
    spellings::{Meaning, is_one_of, mentions, words},
};
use crate::{
    error::{Error, ErrorCode},
    value::{Field, Value},
};

/// The names of the files and folders that usually list other things.
const OTHER_LISTS: &str = "users acls teams owners schemas connectors consumers groups quotas clusters";
/// The fields that no topic has: those of charts, containers, playbooks, accounts, ACLs, connectors and npm packages.
const OTHER_FIELDS: &str =
    "apiversion image hosts password patterntype connectorclass devdependencies lockfileversion";
/// The fields that confirm what the name of such a list says.
const FIELDS_OF_LISTS: &str = "members roles principal fields";
/// The fields that describe a topic as well as a user.
const SHARED_FIELDS: &str = "acls acl permissions email";

fn has_any(value: &Value, names: &str) -> bool {
    value.entries().iter().any(|(key, _)| is_one_of(key, names))
}

/// Returns whether a field has the shape that it has in a Compose file, a workflow, a package, a schema or a user.
fn has_other_shape(key: &str, value: &Value) -> bool {
    match value {
        Value::Map(_) => is_one_of(key, "services jobs dependencies scripts"),
        // The ACLs of a topic name users, and those of a user name topics.
        Value::List(items) if is_one_of(key, SHARED_FIELDS) => {
            items.iter().any(|item| has_any(item, "topic topics resource resourcename resourcetype"))
        }
        Value::List(items) => {
            is_one_of(key, "steps tasks") && items.iter().any(|it| matches!(it, Value::Map(_)))
        }
        Value::Text(text) => key == "type" && is_one_of(text, "record enum fixed"),
        _ => false,
    }
}

impl Origin<'_> {
    pub(super) fn file(&self) -> &str {
        self.path.and_then(|path| path.rsplit('/').next()).unwrap_or_default()
    }

    fn stem(&self) -> &str {
        self.file().split('.').next().unwrap_or_default()
    }

    fn folder(&self) -> &str {
        self.path.and_then(|path| path.rsplit('/').nth(1)).unwrap_or_default()
    }

    /// Returns whether the file's name says that it is a list of topics.
    pub(super) fn promises_topics(self) -> bool {
        Meaning::of(self.stem()) == Meaning::Topics || self.stem().to_ascii_lowercase().ends_with("topics")
    }

    /// Returns whether the name of the file suggests that it lists other things, as `topic-owners.yaml` does.
    pub(super) fn lists_others(self) -> bool {
        let ends_in_list =
            words(self.stem()).split_whitespace().next_back().is_some_and(|it| is_one_of(it, OTHER_LISTS));
        ends_in_list || is_one_of(self.stem(), "user acl team owner")
    }

    /// Returns whether something that has a name is certainly not a topic.
    pub(super) fn is_foreign(self, value: &Value) -> bool {
        let is_in_list = self.lists_others() || is_one_of(self.folder(), OTHER_LISTS);
        self.file() == "package.json"
            || has_any(value, OTHER_FIELDS)
            || has_any(value, "principal") && has_any(value, "operation operations")
            || value.at("config").is_some_and(|config| has_any(config, "connectorclass"))
            || value.entries().iter().any(|(key, inner)| has_other_shape(key, inner))
            || is_in_list && has_any(value, FIELDS_OF_LISTS)
    }

    /// Returns whether something is certainly a topic, or a map of topics.
    fn is_certain(self, value: &Value) -> bool {
        if has_topic_field(value) || value.entries().iter().any(|(_, inner)| has_topic_field(inner)) {
            return true;
        }
        let is_named_like_file = value.text_at("name") == Some(self.stem());
        let may_be_user = is_one_of(self.folder(), OTHER_LISTS) && has_any(value, SHARED_FIELDS);
        if !has(value, Meaning::Name) || may_be_user || self.lists_others() && !is_named_like_file {
            return false;
        }
        !has(value, Meaning::Unknown)
            || mentions(self.folder(), "topic") && (is_named_like_file || has(value, Meaning::Factor))
    }

    /// Fails unless it is certain that these are topics. In a folder, a name with unknown fields may be anything.
    pub(super) fn require_topics(self, items: &[Field<'_>]) -> Result<(), Error> {
        let is_chosen = self.path.is_none() || mentions(self.file(), "topic") && !self.lists_others();
        if is_chosen || items.iter().any(|item| self.is_certain(item.value())) {
            return Ok(());
        }
        let Some(first) = items.first() else { return Ok(()) };
        let what = format_args!(
            "it is unclear whether this declares topics; if it does, give partitions or end the file's name with \"topics\", and \
             otherwise move the file out of the folder"
        );
        Err(first.error(ErrorCode::InvalidRequest, what).with_value(&"a name"))
    }
}
