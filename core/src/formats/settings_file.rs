//! Reads `podstripe.toml`.
//!
//! ```toml
//! pods = "pods.json"
//! canary-name = "canary"
//! canary-interval = 10
//! ```

use alloc::{
    collections::BTreeMap,
    format,
    string::{String, ToString as _},
    vec::Vec,
};
use toml::de::{DeTable, DeValue};

use super::{
    records::{exempting, topic_name},
    text::{Joined, Line, broker_ids, refused},
};
use crate::{
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    limits::MAX_BROKERS,
    placement::{CanarySpec, DEFAULT_CANARY_POD, Exemptions, IsolationRules},
    state::{ClusterFacts, Marks, Overrides},
    value::{Top, Value, brief, excerpt, opens_json, quoted, shown},
};

/// The settings in a `podstripe.toml`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SettingsFile {
    /// The value of each setting, as it would be given on a command line. Lists are separated by commas.
    pub values: BTreeMap<&'static str, String>,
}

impl SettingsFile {
    /// The names of all settings.
    pub const NAMES: &[&str] = &[
        "bootstrap-server",
        "command-config",
        "brokers",
        "racks",
        "pods",
        "canary-name",
        "canary-interval",
        "min-insync-replicas",
        "kafka-version",
        "exempt-topic",
        "exempt-prefix",
        "exempt-internal-topics",
        "cluster-id",
        "balance",
        "retiring",
        "demoted",
        "ignore",
    ];
    /// The maximum size of the file.
    pub const MAX_BYTES: usize = 16 << 10;
    pub(crate) const WHAT: &str = "the settings of podstripe.toml";

    /// Parses the file. `source` names it in errors.
    ///
    /// # Errors
    /// Returns `LIMIT_EXCEEDED`, `PARSE_ERROR` for invalid TOML, or `INVALID_CONFIG` for an unknown setting or a value of
    /// the wrong type.
    pub fn parse(source: &str, text: &str) -> Result<Self, Error> {
        if text.len() > Self::MAX_BYTES {
            let what =
                format_args!("the settings have {} bytes, the limit is {}", text.len(), Self::MAX_BYTES);
            return Err(refused(source, ErrorCode::LimitExceeded, what, &text.len()));
        }
        let text = text.trim_start_matches('\u{feff}');
        let error_at = |offset: usize, code, what: String| {
            let before = text.get(..offset).unwrap_or(text).matches('\n').count();
            Line { source, number: u32::try_from(before + 1).unwrap_or(u32::MAX), text: "" }
                .coded(code, what, "")
        };
        let table = DeTable::parse(text).map_err(|error| {
            let is_deep = error.message().contains("recursion");
            let what = if is_deep { "lists and tables are nested too deeply" } else { error.message() };
            error_at(
                error.span().map_or(0, |span| span.start),
                ErrorCode::ParseError,
                format!("not valid TOML: {what}"),
            )
        })?;
        let mut values = BTreeMap::new();
        for (key, value) in table.get_ref() {
            let invalid = |what| error_at(key.span().start, ErrorCode::InvalidConfig, what);
            let Some(name) = Self::NAMES.iter().find(|name| **name == key.get_ref()) else {
                let (key, known) = (excerpt(key.get_ref()), Joined(Self::NAMES, ", "));
                return Err(invalid(format!("unknown setting '{}'; expected one of {known}", brief(&key))));
            };
            let given = excerpt(text.get(value.span()).unwrap_or_default());
            let read = text_of(name, value.get_ref());
            values.insert(
                *name,
                read.map_err(|kind| invalid(format!("{name}: expected {kind}, got {}", brief(&given))))?,
            );
        }
        Ok(Self { values })
    }

    /// Returns whether a text of no other format assigns a setting.
    pub(crate) fn is_in(text: &str) -> bool {
        let text = text.trim_start_matches('\u{feff}');
        let is_setting = |line: &str| {
            line.split_once('=')
                .is_some_and(|(key, _)| Self::NAMES.contains(&key.trim().trim_matches(['"', '\''])))
        };
        !opens_json(text) && text.lines().take(Self::MAX_BYTES).any(is_setting)
    }

    /// Returns a setting. An empty one is unset.
    fn get(&self, name: &str) -> Option<&str> {
        self.values.get(name).map(String::as_str).filter(|value| !value.is_empty())
    }

    fn count(&self, source: &str, name: &str, least: i32) -> Result<Option<i32>, Error> {
        let read = |text: &str| {
            text.trim().parse().ok().filter(|count| *count >= least).ok_or_else(|| {
                let shown = shown(text);
                let what =
                    format_args!("{name}: expected an integer from {least} to {}, got {shown}", i32::MAX);
                refused(source, ErrorCode::InvalidConfig, what, &shown)
            })
        };
        self.get(name).map(read).transpose()
    }

    fn topic_names(&self, source: &str, name: &str) -> Result<Vec<&str>, Error> {
        let names: Vec<&str> = self.get(name).into_iter().flat_map(|list| list.split(',')).collect();
        let field = format!("{source}: {name}");
        for name in &names {
            topic_name(&Top::of_text(&field, &Value::Text((*name).into())).field())?;
        }
        Ok(names)
    }

    fn exemptions(&self, source: &str) -> Result<Exemptions, Error> {
        let has_internal = self.get("exempt-internal-topics") == Some("true");
        Ok((if has_internal { Exemptions::INTERNAL } else { Exemptions::NONE })
            .with_topics(&self.topic_names(source, "exempt-topic")?)
            .with_prefixes(&self.topic_names(source, "exempt-prefix")?))
    }

    /// Returns the rules, which are empty for an interval of 0, or `None` if the file sets no interval.
    fn rules(&self, source: &str) -> Result<Option<IsolationRules>, Error> {
        let pod = self.get("canary-name");
        let Some(interval) = self.count(source, "canary-interval", 0)? else {
            let what = "canary-name needs canary-interval";
            return pod
                .map_or(Ok(None), |pod| Err(refused(source, ErrorCode::InvalidConfig, what, &quoted(pod))));
        };
        let exempt = self.exemptions(source)?;
        let rule = CanarySpec { pod: pod.unwrap_or(DEFAULT_CANARY_POD).into(), interval }.rule();
        Ok(Some(IsolationRules::new(Vec::from_iter(rule.map(|rule| exempting(rule, exempt))))?))
    }

    /// Returns what the file sets.
    pub(crate) fn facts(&self, source: &str) -> Result<ClusterFacts<'static>, Error> {
        let mut facts = ClusterFacts::default();
        facts.pending.overrides = Overrides {
            rules: self.rules(source)?,
            states_exemptions: false,
            rack_aware: None,
            min_isr: self.count(source, "min-insync-replicas", 1)?.map(i32::unsigned_abs),
            kafka_version: self.get("kafka-version").map(Into::into),
            cluster_id: self.get("cluster-id").map(Into::into),
        };
        if facts.pending.overrides.rules.is_none() {
            facts.snapshot.settings.exempt =
                Some(self.exemptions(source)?).filter(|it| *it != Exemptions::NONE);
        }
        let ids = |name| {
            self.get(name).map_or(Ok(Vec::new()), |list| {
                broker_ids(&format!("{source}: {name}"), list.trim(), ',', MAX_BROKERS)
            })
        };
        facts.snapshot.settings.add_marks(&Marks::new(&ids("retiring")?, &ids("demoted")?));
        facts.snapshot.cluster_id.clone_from(&facts.pending.overrides.cluster_id);
        facts.other_notes.extend(self.skipped());
        Ok(facts)
    }

    /// Names the settings that have no effect on a loaded cluster. A pod map is an input of its own.
    fn skipped(&self) -> Option<Finding> {
        let is_skipped = |name: &&str| {
            matches!(
                *name,
                "bootstrap-server" | "command-config" | "brokers" | "racks" | "balance" | "ignore"
            )
        };
        let names: Vec<&str> = self.values.keys().copied().filter(is_skipped).collect();
        (!names.is_empty()).then(|| {
            let message = format!("skipped settings that only the command uses: {}", Joined(&names, ", "));
            Finding::note(FindingCode::LinesSkipped, message)
        })
    }
}

/// Returns a setting as text, or a description of its type.
fn text_of(name: &str, value: &DeValue<'_>) -> Result<String, &'static str> {
    let word = |item: &DeValue<'_>| {
        let word = item.as_str().filter(|word| !word.is_empty() && !word.contains(char::is_whitespace));
        word.map(String::from).ok_or("a list of names")
    };
    let id = |item: &DeValue<'_>| {
        let id = item.as_integer().and_then(|it| i32::from_str_radix(it.as_str(), it.radix()).ok());
        id.filter(|id| *id >= 0).map(|id| id.to_string()).ok_or("a list of broker ids")
    };
    let text = match (name, value) {
        ("retiring" | "demoted", DeValue::Array(items)) => {
            items.iter().map(|item| id(item.get_ref())).collect::<Result<Vec<_>, _>>()?.join(",")
        }
        ("retiring" | "demoted", DeValue::String(list)) => list.to_string(),
        ("retiring" | "demoted", _) => id(value)?,
        ("exempt-internal-topics" | "balance", _) => value.as_bool().ok_or("true or false")?.to_string(),
        ("exempt-topic" | "exempt-prefix" | "ignore", DeValue::Array(items)) => {
            items.iter().map(|item| word(item.get_ref())).collect::<Result<Vec<_>, _>>()?.join(",")
        }
        ("exempt-topic" | "exempt-prefix", _) => word(value)?,
        (_, DeValue::Integer(number)) => {
            i64::from_str_radix(number.as_str(), number.radix()).map_err(|_| "a 64-bit integer")?.to_string()
        }
        _ => value.as_str().ok_or("a string or an integer")?.into(),
    };
    if text.contains('\0') { Err("a string without NUL characters") } else { Ok(text) }
}
