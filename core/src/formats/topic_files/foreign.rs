//! Tells topics from the other named things that a folder may hold, such as charts, workflows and users.
//!
//! There are three answers. A thing is read only if something shows that it is a topic. It is skipped if its fields show that
//! it is something else, or if its file is named like `teams.yaml` and nothing suggests a topic. Anything between is an
//! error, because either guess could pass unnoticed.

use super::{
    layout::{Origin, has, has_topic_field},
    spellings::{Meaning, is_one_of, mentions, words},
};
use crate::{
    error::{Error, ErrorCode},
    state::name_fault,
    value::{Field, Value},
};

/// The names of the files and folders that usually list other things.
const OTHER_LISTS: &str = "users acls teams owners schemas connectors consumers groups quotas clusters";
/// The names of the files that show by themselves that their items are not topics. Others, such as `users.yaml` and
/// `api-quotas.yaml`, may as well hold the topics of a business domain.
const TELLING_NAMES: &str =
    "acl acls team teams owner owners schemas connectors consumers groups quotas clusters";
/// The names of more files that may hold other things.
const POSSIBLE_LISTS: &str = "services roles cluster connector consumer quota";
/// The fields that settle the question in all those files.
const TELLING_FIELDS: &str = "authentication groupid bootstrap bootstrapservers port producerbyterate \
    consumerbyterate requestpercentage";
/// The fields that settle it unless the thing has replicas and a name like a topic's, whose owner they may name.
const OWNER_FIELDS: &str = "role repo";
/// The words that are common in the names of topics, and rare in those of other things.
const TOPIC_WORDS: &str = "topic topics event events command commands messages requests responses updates offsets \
    changelog dlq dlt retry created updated changed deleted";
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

/// Returns whether a name reads like a topic's, as `user-created` and `billing.invoices.v1` do.
fn sounds_like_topic(name: &str) -> bool {
    name_fault(name).is_none()
        && (name.contains('.') || words(name).split_whitespace().any(|word| is_one_of(word, TOPIC_WORDS)))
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
        self.ends_in(OTHER_LISTS) || is_one_of(self.stem(), "user acl team owner")
    }

    fn ends_in(self, names: &str) -> bool {
        words(self.stem()).split_whitespace().next_back().is_some_and(|word| is_one_of(word, names))
    }

    /// Returns whether the name of the file says that a thing is no topic, and nothing in the thing says otherwise.
    ///
    /// `name` is the thing's key in a map, if it has one.
    fn is_listed_thing(self, name: Option<&str>, thing: &Value) -> bool {
        let name =
            if let Value::Text(text) = thing { Some(text.as_str()) } else { thing.text_at("name").or(name) };
        if has_topic_field(thing) {
            return false;
        }
        if has_any(thing, TELLING_FIELDS) || self.stem() == "roles" && has_any(thing, "permissions") {
            return true;
        }
        if has_any(thing, OWNER_FIELDS) {
            return !(has(thing, Meaning::Factor) && name.is_some_and(sounds_like_topic));
        }
        let may_be_topic = has(thing, Meaning::Factor)
            || has(thing, Meaning::ExpectedBytes)
            // A consumer or a schema names the topic that it is for, beside its own name.
            || name.is_none() && thing.at("topic").is_some()
            || name.is_some_and(|name| name == self.stem() || sounds_like_topic(name));
        let is_account = self.ends_in("user users") && has_any(thing, SHARED_FIELDS);
        !may_be_topic && (is_one_of(self.stem(), TELLING_NAMES) || is_account)
    }

    /// Returns whether the name of the file shows that a value is another thing, or a map of other things by name.
    fn is_foreign_by_name(self, value: &Value) -> bool {
        let may_list_others = self.lists_others() || is_one_of(self.stem(), POSSIBLE_LISTS);
        if !may_list_others || mentions(self.file(), "topic") {
            return false;
        }
        if matches!(value, Value::Text(_)) || has(value, Meaning::Name) {
            return self.is_listed_thing(None, value);
        }
        value.entries().iter().all(|(name, thing)| self.is_listed_thing(Some(name), thing))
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
            || self.is_foreign_by_name(value)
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
        items.first().map_or(Ok(()), |first| Err(unclear(first)))
    }
}

/// Returns the error for a part of a file about which only a person can decide.
pub(super) fn unclear(field: &Field<'_>) -> Error {
    let what = format_args!(
        "it is unclear whether this declares topics; if it does, give partitions or end the file's name with \"topics\", and \
         otherwise leave the file out or move it out of the folder"
    );
    field.error(ErrorCode::InvalidRequest, what).with_value(&"a name")
}
