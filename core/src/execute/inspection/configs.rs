//! Stores the configs of many brokers, without secrets. Changing these types changes the formats of the journal and the
//! baseline.

use alloc::{collections::BTreeMap, format, string::String};
use serde::{Deserialize, Serialize};
use xxhash_rust::xxh3::xxh3_64;

use crate::cluster::BrokerId;

/// The start of a stored value that stands for one that may contain a secret.
pub(super) const HIDDEN: &str = "hidden#";
const SECRET_NAMES: [&str; 7] = ["password", "secret", "jaas", "credential", "token", "private", "keytab"];
const MAX_VALUE_BYTES: usize = 200;

/// One broker's configs. An empty value is unset.
pub(super) type Values = BTreeMap<String, String>;

/// Brokers have almost the same configs, so each is stored as its differences from the first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Configs {
    common: Values,
    /// `None` is a config that the broker does not have.
    own: BTreeMap<BrokerId, BTreeMap<String, Option<String>>>,
}

impl Configs {
    pub(super) fn insert(&mut self, broker: BrokerId, values: &Values) {
        if self.own.is_empty() {
            self.common.clone_from(values);
        }
        let mut own = BTreeMap::new();
        for name in self.common.keys().chain(values.keys()) {
            if self.common.get(name) != values.get(name) {
                own.insert(name.clone(), values.get(name).cloned());
            }
        }
        self.own.insert(broker, own);
    }

    pub(super) fn remove(&mut self, broker: BrokerId) {
        self.own.remove(&broker);
    }

    pub(super) fn has(&self, broker: BrokerId) -> bool {
        self.own.contains_key(&broker)
    }

    pub(super) fn brokers(&self) -> impl Iterator<Item = BrokerId> {
        self.own.keys().copied()
    }

    /// Returns a config's value, or `None` if the broker does not have that config.
    pub(super) fn get(&self, broker: BrokerId, name: &str) -> Option<&str> {
        match self.own.get(&broker)?.get(name) {
            Some(own) => own.as_deref(),
            None => self.common.get(name).map(String::as_str),
        }
    }

    /// Returns every name that the broker may have. A name can occur twice.
    pub(super) fn names(&self, broker: BrokerId) -> impl Iterator<Item = &str> {
        let own = self.own.get(&broker).into_iter().flat_map(BTreeMap::keys);
        self.common.keys().chain(own).map(String::as_str)
    }
}

/// Returns a value in the form that may be stored and printed.
///
/// Kafka withholds the configs that it knows to be sensitive. Others can still hold a secret, such as a URL with a
/// login. Those become 16 bits of a hash, which show a change and are too few to confirm a guess.
pub(super) fn redacted(name: &str, value: &str) -> String {
    let value = value.trim();
    // Such as `delegation.token.expiry.time.ms`.
    let is_duration = name.rsplit('.').next().is_some_and(|unit| matches!(unit, "ms" | "seconds"));
    let has_secret_name = !is_duration && SECRET_NAMES.iter().any(|word| name.to_lowercase().contains(word));
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || ".,:/_-+*$[] ".contains(letter);
    let is_web_address = value.to_lowercase().contains("http");
    let is_safe =
        !has_secret_name && !is_web_address && value.len() <= MAX_VALUE_BYTES && value.chars().all(is_plain);
    if is_safe || value.is_empty() {
        value.into()
    } else {
        format!("{HIDDEN}{:04x}", xxh3_64(value.as_bytes()) & 0xffff)
    }
}
