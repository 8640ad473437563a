//! Brokers by what they have in common, a pod or a rack; and what to say of a name that none of them has.

use alloc::{format, string::String, vec, vec::Vec};

use crate::{
    cluster::{Broker, BrokerId},
    error::listed,
    sorting::OrderBy as _,
    value::{brief, distance, quoted},
};

/// The brokers of one pod or rack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NamedBrokers<'b> {
    /// The name; `None` for the brokers that have none.
    pub(crate) name: Option<&'b str>,
    /// The brokers, ascending by id.
    pub(crate) brokers: Vec<&'b Broker>,
}

impl NamedBrokers<'_> {
    /// The brokers' ids, ascending.
    pub(crate) fn ids(&self) -> Vec<BrokerId> {
        self.brokers.iter().map(|broker| broker.id).collect()
    }
}

/// The brokers of each pod by its name; those without a pod come last. Nothing where no broker has a pod.
pub(crate) fn brokers_by_pod(brokers: &[Broker]) -> Vec<NamedBrokers<'_>> {
    by_name(brokers, |broker| broker.pod.as_deref())
}

/// The same for racks.
pub(crate) fn brokers_by_rack(brokers: &[Broker]) -> Vec<NamedBrokers<'_>> {
    by_name(brokers, |broker| broker.rack.name())
}

/// Takes a function pointer, so that the WebAssembly modules have one copy.
fn by_name(brokers: &[Broker], name: fn(&Broker) -> Option<&str>) -> Vec<NamedBrokers<'_>> {
    if brokers.iter().all(|broker| name(broker).is_none()) {
        return Vec::new();
    }
    let mut sorted: Vec<&Broker> = brokers.iter().collect();
    sorted.order_by_key(|broker| (name(broker).is_none(), name(broker), broker.id));
    let mut groups: Vec<NamedBrokers<'_>> = Vec::new();
    for broker in sorted {
        match groups.last_mut() {
            Some(group) if group.name == name(broker) => group.brokers.push(broker),
            _ => groups.push(NamedBrokers { name: name(broker), brokers: vec![broker] }),
        }
    }
    groups
}

/// Says that no broker has this name, which names there are, and which of them may be meant.
pub(crate) fn unknown_name(what: &str, wanted: &str, groups: &[NamedBrokers<'_>]) -> String {
    let names: Vec<&str> = groups.iter().filter_map(|group| group.name).collect();
    let there = if names.is_empty() {
        format!("no broker has a {what}")
    } else {
        format!("there are {}", listed(names.iter().map(|name| brief(name))))
    };
    let meant = nearest(wanted, &names).map(|name| format!("; did you mean {}?", quoted(name)));
    format!("no broker declares {what} {}; {there}{}", quoted(wanted), meant.unwrap_or_default())
}

/// Names this long, and this many of them, are compared: a request may hold any number.
const LONGEST: usize = 64;
const MOST: usize = 100;

/// The name that lies nearest: one that is a beginning of the other, or that half of its letters or fewer tell apart.
fn nearest<'n>(wanted: &str, names: &[&'n str]) -> Option<&'n str> {
    let mut best: Option<(usize, &str)> = None;
    for name in names.iter().take(MOST) {
        if name.len().max(wanted.len()) > LONGEST {
            continue;
        }
        let starts = !name.is_empty() && !wanted.is_empty();
        let starts = starts && (name.starts_with(wanted) || wanted.starts_with(name));
        let far = distance(wanted.as_bytes(), name.as_bytes());
        // Of equally near ones the first: names ascend.
        if (starts || far * 2 <= wanted.len()) && best.is_none_or(|(least, _)| far < least) {
            best = Some((far, name));
        }
    }
    best.map(|(_, name)| name)
}

#[cfg(test)]
mod tests {
    use alloc::vec;

    use super::*;

    #[test]
    fn the_nearest_name_is_one_that_may_be_meant() {
        let names = ["blue", "canary", "stable", ""];
        for (wanted, meant) in [
            ("canray", Some("canary")),
            ("canary-broker", Some("canary")),
            ("CANARY", Some("canary")),
            ("stabel", Some("stable")),
            ("green", None),
            ("", Some("")),
        ] {
            assert_eq!(nearest(wanted, &names), meant, "{wanted}");
        }
    }

    #[test]
    fn brokers_without_a_name_come_last_and_are_no_group_by_themselves() {
        let brokers = [Broker::new(3), Broker::new(2).with_pod("b"), Broker::new(1).with_pod("b")];
        let groups = brokers_by_pod(&brokers);
        let found: Vec<(Option<&str>, Vec<i32>)> = groups
            .iter()
            .map(|group| (group.name, group.brokers.iter().map(|broker| broker.id).collect()))
            .collect();
        assert_eq!(found, [(Some("b"), vec![1, 2]), (None, vec![3])]);
        assert!(brokers_by_rack(&brokers).is_empty());
    }
}
