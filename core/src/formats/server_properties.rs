//! Reads brokers, pods and the canary rule of KIP-1095 from Kafka's `server.properties` files.
//!
//! ```text
//! node.id=4
//! broker.pod=canary
//! canary.pod.name=canary
//! canary.partition.interval=10
//! ```

use alloc::{format, string::String, vec::Vec};

use super::{
    records::{canary_rules, first_word},
    text::{
        BrokerLines, as_printed, is_server_properties,
        properties::{
            BROKER_ID, BROKER_POD, BROKER_RACK, CANARY_INTERVAL, CANARY_POD, KEYS, NODE_ID, PROCESS_ROLES,
            Property, properties_files, trimmed,
        },
        refused,
    },
};
use crate::{
    cluster::{Broker, BrokerId, Rack},
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    limits::{MAX_NAME_BYTES, MAX_TEXT_BYTES},
    placement::IsolationRules,
    state::{CORDONED_LOG_DIRS, ClusterFacts, Configs, LOG_DIRS, Part, rules_text},
    value::{checked_text, quoted},
};

/// Reads `server.properties` files. Returns `None` for any other format.
pub(crate) fn server_properties(source: &str, text: &str) -> Result<Option<ClusterFacts<'static>>, Error> {
    if !is_server_properties(text) {
        return Ok(None);
    }
    let text = as_printed(checked_text(source, text, MAX_TEXT_BYTES)?);
    let (mut brokers, mut notes) = (BrokerLines::default(), Vec::new());
    let mut facts = ClusterFacts::default();
    let mut declared: Option<(String, IsolationRules)> = None;
    for file in properties_files(&text) {
        let place = file.name.map_or_else(|| source.into(), |name| format!("{source}: {}", quoted(name)));
        let mut add = || {
            for properties in split_nodes(&place, &file.properties)? {
                let node = Node { source: &place, properties };
                if let Some((id, broker)) = node.broker(&mut notes)? {
                    node.add_cordon(broker.id, &mut facts.pending.configs, &mut notes);
                    brokers.add(&id.at(&place), broker)?;
                }
                let Some(rules) = node.rules()? else { continue };
                let name = match (node.id()?, file.name) {
                    (Some((_, id)), _) => format!("node {id}"),
                    (None, Some(name)) => format!("{}", quoted(name)),
                    (None, None) => "the first file".into(),
                };
                let (first, known) = declared.get_or_insert_with(|| (name.clone(), rules.clone()));
                if *known != rules {
                    let (known, rules) = (rules_text(known), rules_text(&rules));
                    let what =
                        format_args!("the files disagree: {first} has {known}, but {name} has {rules}");
                    return Err(refused(source, ErrorCode::InvalidConfig, what, &rules));
                }
            }
            Ok(())
        };
        add().map_err(|error: Error| error.with_field(source))?;
    }
    let brokers = brokers.into_brokers();
    if brokers.iter().any(|broker| broker.rack == Rack::Unknown) {
        let message = "the properties do not show broker.rack, so racks are unknown";
        notes.push(Finding::note(FindingCode::RacksUnknown, message));
    }
    facts.snapshot.settings.rules = declared.map(|(_, rules)| rules).unwrap_or_default();
    (facts.snapshot.brokers, *facts.notes.of(Part::Brokers)) = (Some(brokers), notes);
    (facts.scope.hides_fenced, facts.scope.hides_cordoned) = (true, true);
    Ok(Some(facts))
}

/// Splits concatenated files, which is unambiguous only if all have the same keys in the same order.
fn split_nodes<'p>(source: &str, properties: &'p [Property]) -> Result<Vec<&'p [Property]>, Error> {
    if let Some(joined) = properties.iter().find(|it| it.value.as_deref().is_some_and(ends_with_id)) {
        let what = "a node id follows another property on this line; end each file with a newline";
        return Err(joined.at(source).error(what, NODE_ID));
    }
    let id_of = |it: &'p Property| it.value.as_deref().map(trimmed);
    let change = [NODE_ID, BROKER_ID].into_iter().find_map(|key| {
        let mut ids = properties.iter().enumerate().filter(|(_, it)| it.key == key);
        let (start, first) = ids.next()?;
        ids.find(|(_, it)| id_of(it) != id_of(first)).map(|(at, second)| (first, second, at - start))
    });
    let Some((first, second, length)) = change else { return Ok([properties].into()) };
    let same_keys = |node: &[Property]| {
        node.iter().map(|it| &it.key).eq(properties.iter().take(length).map(|it| &it.key))
    };
    if properties.chunks(length).all(same_keys) {
        return Ok(properties.chunks(length).collect());
    }
    let what = format_args!(
        "{} differs from line {}, and it is unclear where a file ends; remove one of them, or for several brokers \
         pass their folder or the output of tail -n +1 *.properties",
        second.key, first.line
    );
    Err(second.at(source).error(what, &second.key))
}

/// Returns whether a value ends like `/datanode.id=2`, as when a file without a final newline was concatenated.
fn ends_with_id(value: &str) -> bool {
    trimmed(value).rsplit_once('=').is_some_and(|(start, id)| {
        id.parse::<BrokerId>().is_ok() && [NODE_ID, BROKER_ID].iter().any(|key| start.ends_with(key))
    })
}

/// The properties of one broker or controller.
struct Node<'p> {
    source: &'p str,
    properties: &'p [Property],
}

impl<'p> Node<'p> {
    /// Returns the last property with this key, and its trimmed value.
    fn get(&self, key: &str) -> Result<Option<(&'p Property, &'p str)>, Error> {
        let Some(property) = self.properties.iter().rfind(|it| it.key == key) else { return Ok(None) };
        let problem = match property.value.as_deref().map(trimmed) {
            None => "has a malformed \\u escape",
            Some(value) if value.len() > MAX_NAME_BYTES => "is too long",
            Some(value) if property.is_continued && value.contains('=') => {
                "continues into the next property; remove the backslash"
            }
            Some(value) if key != BROKER_RACK && is_variable(value) => {
                "is a variable; replace it with its value"
            }
            Some(value) => return Ok(Some((property, value))),
        };
        Err(property.at(self.source).error(format_args!("{key} {problem}"), key))
    }

    fn id(&self) -> Result<Option<(&'p Property, BrokerId)>, Error> {
        let mut found = None;
        for key in [NODE_ID, BROKER_ID] {
            // Kafka's default for both is -1.
            let Some((property, value)) = self.get(key)?.filter(|(_, value)| *value != "-1") else {
                continue;
            };
            let line = property.at(self.source);
            let id = value.parse().ok().filter(|id| *id >= 0).ok_or_else(|| {
                line.error(
                    format_args!("expected {key} from 0 to 2147483647, got {}", first_word(value)),
                    key,
                )
            })?;
            let (_, known) = *found.get_or_insert((property, id));
            if known != id {
                return Err(line.error(format_args!("{BROKER_ID} is {id}, but {NODE_ID} is {known}"), key));
            }
        }
        Ok(found)
    }

    /// Returns whether `process.roles` has this role, or `None` if it has no roles, as with `ZooKeeper`.
    fn has_role(&self, role: &str) -> Result<Option<bool>, Error> {
        let Some((property, value)) = self.get(PROCESS_ROLES)?.filter(|(_, value)| !value.is_empty()) else {
            return Ok(None);
        };
        let mut roles = value.split(',').map(trimmed);
        if let Some(other) = roles.clone().find(|it| !matches!(*it, "broker" | "controller")) {
            let what =
                format_args!("expected broker or controller in {PROCESS_ROLES}, got {}", first_word(other));
            return Err(property.at(self.source).error(what, PROCESS_ROLES));
        }
        Ok(Some(roles.any(|it| it == role)))
    }

    /// Returns the broker with the property that has its id, or `None` if the file describes no broker.
    fn broker(&self, notes: &mut Vec<Finding>) -> Result<Option<(&'p Property, Broker)>, Error> {
        if self.has_role("broker")? == Some(false) {
            return Ok(None);
        }
        let (rack, pod) = (self.get(BROKER_RACK)?, self.get(BROKER_POD)?);
        let Some((property, id)) = self.id()? else {
            let of_broker = pod.or(rack).or(self.get(PROCESS_ROLES)?).or(self.get(BROKER_ID)?);
            return of_broker.map_or(Ok(None), |(property, _)| {
                Err(property.at(self.source).error("this broker has no id; add node.id", NODE_ID))
            });
        };
        for (property, _) in [rack, pod].into_iter().flatten().filter(|(_, name)| name.contains(" #")) {
            let message = format_args!(
                "broker {id}: Kafka reads the comment after {} as part of the name",
                property.key
            );
            notes.push(Finding::note(FindingCode::SimilarLabels, message));
        }
        let rack = match rack {
            Some((_, name)) if is_variable(name) => Rack::Unknown,
            Some((_, name)) if !name.is_empty() => Rack::Named(name.into()),
            // An excerpt does not show that the broker has no rack.
            None if self.properties.iter().all(|it| is_read(&it.key)) => Rack::Unknown,
            _ => Rack::None,
        };
        let pod = pod.map(|(_, name)| name).filter(|name| !name.is_empty()).map(String::from);
        Ok(Some((property, Broker { rack, pod, ..Broker::new(id) })))
    }

    /// Adds the configs that say whether the broker is cordoned, if any directory is.
    fn add_cordon(&self, id: BrokerId, configs: &mut Configs, notes: &mut Vec<Finding>) {
        match self.get(CORDONED_LOG_DIRS) {
            Ok(Some((_, dirs))) if !dirs.is_empty() => {
                for name in LOG_DIRS.into_iter().chain([CORDONED_LOG_DIRS]) {
                    if let Ok(Some((_, value))) = self.get(name) {
                        configs.set(format!("{id}"), name, value);
                    }
                }
            }
            Ok(_) => {}
            Err(_) => {
                let message = format_args!(
                    "broker {id}: cannot read {CORDONED_LOG_DIRS}, so the broker may be cordoned"
                );
                notes.push(Finding::note(FindingCode::NotRead, message));
            }
        }
    }

    /// Returns the rules, or `None` if the file does not decide them. A controller without an interval has no rule.
    fn rules(&self) -> Result<Option<IsolationRules>, Error> {
        let Some((property, interval)) = self.get(CANARY_INTERVAL)? else {
            return Ok((self.has_role("controller")? == Some(true)).then(IsolationRules::default));
        };
        let rules = canary_rules(self.get(CANARY_POD)?.map(|(_, name)| name), interval);
        let line = property.at(self.source);
        rules.map(Some).map_err(|what| line.coded(ErrorCode::InvalidConfig, what, CANARY_INTERVAL))
    }
}

fn is_read(key: &str) -> bool {
    KEYS.contains(&key) || key == CORDONED_LOG_DIRS
}

/// Returns whether a config provider or a template supplies the value.
fn is_variable(value: &str) -> bool {
    value.contains("${") || value.contains("{{")
}
