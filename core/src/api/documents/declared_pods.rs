//! Reads the pods and the canary rule that the brokers of a live cluster declare through KIP-1095.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode},
    formats::{BROKER_POD, CANARY_INTERVAL, CANARY_POD, canary_rules},
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_TEXT_BYTES},
    placement::IsolationRules,
    state::{DeclaredRule, Snapshot, rules_text},
    value::{Field, Object},
};

/// Applies the request's `podSources` to the brokers' pods and to the rules.
///
/// Tag 0 is not reserved for `Pod` yet, so it is ignored if it is malformed or if the broker lacks `broker.pod`.
pub(super) fn read_declared_pods(object: &Object<'_>, read: &mut Snapshot) -> Result<DeclaredRule, Error> {
    let Some(field) = object.first_of(&["podSources", "describedBrokers"])? else {
        return Ok(DeclaredRule::None);
    };
    let mut sources = BTreeMap::new();
    for entry in field.list("pod sources", MAX_BROKERS)? {
        let entry = entry.object("a pod source", &["broker", "tag", "configs"])?;
        sources.insert(entry.id("broker", "the broker's id")?, Source::read(&entry)?);
    }
    // Then the tag has another meaning in this cluster, also on brokers whose configs could not be read.
    let is_tag_foreign = sources.values().any(|it| it.tag.is_some() && it.has_pod_config == Some(false));
    for broker in read.brokers.iter_mut().flatten().filter(|broker| broker.pod.is_none()) {
        let source = sources.get(&broker.id).filter(|it| it.has_pod_config.unwrap_or(!is_tag_foreign));
        broker.pod = source.and_then(Source::pod).map(String::from);
    }
    Ok(match agreed_rules(&sources) {
        Ok(Some(rules)) if !rules.as_slice().is_empty() => {
            read.settings.rules = rules;
            DeclaredRule::Declared
        }
        Ok(_) => DeclaredRule::None,
        Err(reason) => DeclaredRule::Conflict(reason),
    })
}

fn agreed_rules(sources: &BTreeMap<BrokerId, Source<'_>>) -> Result<Option<IsolationRules>, String> {
    let mut agreed = None;
    for (id, source) in sources {
        let Some(interval) = source.interval else { continue };
        let rules = canary_rules(source.canary_pod, interval).map_err(|why| format!("broker {id}: {why}"))?;
        let (first, known) = agreed.get_or_insert_with(|| (id, rules.clone()));
        if *known != rules {
            let (known, rules) = (rules_text(known), rules_text(&rules));
            return Err(format!(
                "the brokers disagree: broker {first} has {known}, but broker {id} has {rules}"
            ));
        }
    }
    Ok(agreed.map(|(_, rules)| rules))
}

/// What one broker shows.
#[derive(Default)]
struct Source<'v> {
    /// The data of tag 0.
    tag: Option<Vec<u8>>,
    /// Whether the broker knows `broker.pod`, or `None` if its configs were not read.
    has_pod_config: Option<bool>,
    pod: Option<&'v str>,
    canary_pod: Option<&'v str>,
    /// The interval, unless it is the default: the rule may be set on the controllers alone.
    interval: Option<&'v str>,
}

impl<'v> Source<'v> {
    fn read(entry: &Object<'v>) -> Result<Self, Error> {
        let mut source =
            Self { tag: entry.get("tag")?.as_ref().map(bytes_from).transpose()?, ..Self::default() };
        let Some(configs) = entry.get("configs")? else { return Ok(source) };
        source.has_pod_config = Some(false);
        for (name, config) in configs.entries("configs by name", MAX_NAME_BYTES)? {
            let config = config.open_object("a config {value, isSensitive, isDefault}")?;
            // Stock Kafka describes a config that it does not know as sensitive.
            if config.flag_or("isSensitive", false)? {
                continue;
            }
            let value = config.optional_text("value", "the config's value", MAX_TEXT_BYTES)?;
            match name {
                BROKER_POD => (source.has_pod_config, source.pod) = (Some(true), value),
                CANARY_POD => source.canary_pod = value,
                CANARY_INTERVAL if !config.flag_or("isDefault", false)? => source.interval = value,
                _ => {}
            }
        }
        Ok(source)
    }

    fn pod(&self) -> Option<&str> {
        let is_name = |name: &&str| {
            !name.trim().is_empty() && name.len() <= MAX_NAME_BYTES && !name.contains(char::is_control)
        };
        self.tag.as_deref().and_then(compact_string).filter(is_name).or(self.pod.filter(is_name))
    }
}

fn bytes_from(field: &Field<'_>) -> Result<Vec<u8>, Error> {
    field.list("bytes", MAX_TEXT_BYTES)?.map(|byte| byte.count(255, ErrorCode::InvalidRequest)).collect()
}

/// Decodes a compact nullable string that fills `bytes`: its length plus one as a varint, and then UTF-8.
fn compact_string(bytes: &[u8]) -> Option<&str> {
    // The length of the longest string takes three bytes.
    let last = bytes.iter().take(3).position(|byte| byte & 0x80 == 0)?;
    let (varint, text) = bytes.split_at_checked(last + 1)?;
    let length = varint.iter().rev().fold(0, |length, byte| length << 7 | usize::from(byte & 0x7f));
    str::from_utf8(text).ok().filter(|_| length == text.len() + 1)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::{
        cluster::Broker,
        value::{Top, Value},
    };

    type Json = serde_json::Value;

    /// Returns the pods of brokers 1 and 2, the outcome and the rules.
    fn read(sources: &Json) -> (Vec<Option<String>>, DeclaredRule, String) {
        let request = Value::from_json("request", &format!("{}", json!({"podSources": sources}))).unwrap();
        let top = Top::of_text("request", &request);
        let mut read = Snapshot { brokers: Some([1, 2].map(Broker::new).into()), ..Snapshot::default() };
        let rule = read_declared_pods(&top.field().open_object("a request").unwrap(), &mut read).unwrap();
        (read.brokers.unwrap().into_iter().map(|it| it.pod).collect(), rule, rules_text(&read.settings.rules))
    }

    fn pod(tag: &[u8], configs: &Json) -> Option<String> {
        read(&json!([{"broker": 1, "tag": tag, "configs": configs}])).0.remove(0)
    }

    #[test]
    fn only_a_well_formed_tag_is_a_pod() {
        assert_eq!(pod(b"\x07canary", &Json::Null).as_deref(), Some("canary"));
        assert_eq!(pod(&[&[0xc9, 1][..], &[b'x'; 200]].concat(), &Json::Null), Some("x".repeat(200)));
        let too_long = [&[0x81, 0x80, 2][..], "x".repeat(32_768).as_bytes()].concat();
        let malformed: [&[u8]; 11] = [
            b"",
            b"\0",
            b"\x01",
            b"\x02 ",
            b"\x06canary",
            b"\x08canary",
            b"\x03\xff\xfe",
            b"\x04\x1b[m",
            b"\0\0\0\x07",
            b"\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01",
            &too_long,
        ];
        for tag in malformed {
            assert_eq!(pod(tag, &Json::Null), None, "{tag:?}");
        }
    }

    #[test]
    fn the_tag_of_a_broker_without_the_config_is_ignored() {
        assert_eq!(pod(b"\x02a", &json!({})), None);
        assert_eq!(pod(b"\x02a", &json!({"broker.pod": {"value": null, "isSensitive": true}})), None);
        assert_eq!(pod(b"\x02a", &json!({"broker.pod": {"value": "b"}})).as_deref(), Some("a"));
        assert_eq!(pod(b"", &json!({"broker.pod": {"value": "b"}})).as_deref(), Some("b"));
        let unread = json!([{"broker": 1, "tag": b"\x02a", "configs": {}}, {"broker": 2, "tag": b"\x02a"}]);
        assert_eq!(read(&unread).0, [None, None]);
    }

    #[test]
    fn the_rule_needs_agreement() {
        let outcome = |second: Json| {
            let (_, outcome, rules) = read(&json!([
                {"broker": 1, "configs": {"canary.partition.interval": {"value": "10"}}},
                {"broker": 2, "configs": {"canary.partition.interval": second}},
            ]));
            (outcome, rules)
        };
        let rule = "pod \"canary-broker\" with interval 10";
        for second in
            [json!({"value": "10"}), json!({"value": "0", "isDefault": true}), json!({"isSensitive": true})]
        {
            assert_eq!(outcome(second), (DeclaredRule::Declared, rule.into()));
        }
        for (value, reason) in
            [("5", "broker 1 has pod"), ("0", "broker 2 has no rule"), ("-1", "broker 2: expected")]
        {
            let (outcome, rules) = outcome(json!({"value": value}));
            assert!(matches!(&outcome, DeclaredRule::Conflict(why) if why.contains(reason)), "{outcome:?}");
            assert_eq!(rules, "no rule");
        }
        let off = json!([{"broker": 1, "configs": {"canary.partition.interval": {"value": "0"}}}]);
        assert_eq!(read(&off).1, DeclaredRule::None);
    }
}
