//! The checks of a place request that concern the whole call. They come before anything is allocated or drawn.

use alloc::{collections::BTreeSet, format, vec::Vec};

use super::request::{Partitions, PlaceRequest};
use crate::{
    cluster::Cluster,
    error::{Error, ErrorCode, named},
    limits::{MAX_PARTITIONS, MAX_REPLICAS, MAX_RULES, MAX_TOPICS},
    placement::{CanarySpec, IsolationRule, IsolationRules},
    spelling::Name,
    state::{ids_where, is_stopped_in_unknown_rack, name_fault},
    value::quoted,
};

/// Refuses a call that is too large, and topics whose names cannot stand. Answers how many replicas are asked for.
pub(crate) fn check_topics(request: &PlaceRequest) -> Result<u64, Error> {
    over("topics", request.topics.len() as u64, MAX_TOPICS as u64, "topics")?;
    let mut partitions = 0_u64;
    let mut replicas = 0_u64;
    for (index, topic) in request.topics.iter().enumerate() {
        if let Some(fault) = name_fault(&topic.name) {
            return Err(name_error(ErrorCode::InvalidTopic, index, &topic.name, &fault));
        }
        let new = match topic.partitions {
            Partitions::New(new) => i64::from(new),
            Partitions::Total(total) => i64::from(total) - i64::from(topic.start_partition),
        };
        let new = u64::try_from(new).unwrap_or(0);
        partitions += new;
        replicas += new * u64::try_from(topic.replication_factor).unwrap_or(0);
        for (number, limit, what) in [
            (partitions, MAX_PARTITIONS, "new partitions in total"),
            (replicas, MAX_REPLICAS, "new replicas in total"),
        ] {
            if number > limit {
                over(&format!("topics[{index}].{}", topic.partitions.field()), number, limit, what)?;
            }
        }
    }
    check_unique(request.topics.iter().map(|topic| topic.name.as_str()))?;
    Ok(replicas)
}

/// Refuses a list of topics that has a name twice.
pub(crate) fn check_unique<'n>(names: impl Iterator<Item = &'n str>) -> Result<(), Error> {
    let mut seen = BTreeSet::new();
    match names.enumerate().find(|(_, name)| !seen.insert(*name)) {
        None => Ok(()),
        Some((index, name)) => {
            let fault = format!("duplicate topic name {}", quoted(name));
            Err(name_error(ErrorCode::InvalidRequest, index, name, &fault))
        }
    }
}

fn name_error(code: ErrorCode, index: usize, name: &str, fault: &str) -> Error {
    let path = format!("topics[{index}].name");
    Error::new(code, format!("{path}: {fault}")).with_field(path).with_value(&quoted(name))
}

/// Refuses brokers whose racks are unknown.
pub(crate) fn check_racks(cluster: &Cluster) -> Result<(), Error> {
    if !cluster.racks_unknown() {
        return Ok(());
    }
    let message = "brokers: this input has no rack information, so replicas of one partition might share a rack; \
         provide a rack map, or disable rack awareness";
    Err(Error::new(ErrorCode::RacksUnknown, message).with_field("brokers"))
}

/// Rejects stopped brokers in unknown racks. The placer would treat them as one more rack and favour them as followers.
pub(crate) fn check_stopped_racks(cluster: &Cluster) -> Result<(), Error> {
    let stopped = ids_where(cluster.brokers(), is_stopped_in_unknown_rack);
    if stopped.is_empty() || cluster.brokers().iter().all(|broker| broker.rack.name().is_none()) {
        return Ok(());
    }
    let message =
        format!("brokers: the rack of stopped {} is unknown; add it to a rack map", named(&stopped));
    Err(Error::new(ErrorCode::RacksUnknown, message).with_field("brokers"))
}

/// The rules of the call, the canary rule first.
pub(crate) fn checked_rules(
    canary: Option<&CanarySpec>,
    rules: &[IsolationRule],
) -> Result<IsolationRules, Error> {
    over("rules", rules.len() as u64, MAX_RULES as u64, "rules")?;
    let canary: Option<IsolationRule> = match canary {
        Some(CanarySpec { interval, .. }) if *interval < 0 => {
            return Err(Error::new(
                ErrorCode::InvalidConfig,
                format!("canary.interval: expected an integer from 0 to 2147483647, got {interval}"),
            )
            .with_field("canary.interval")
            .with_value(&interval));
        }
        canary => canary.and_then(CanarySpec::rule),
    };
    let rules: Vec<IsolationRule> = canary.into_iter().chain(rules.iter().cloned()).collect();
    IsolationRules::new(rules).map_err(|error| Error::from(error).with_field("rules"))
}

pub(crate) fn over(field: &str, number: u64, limit: u64, what: &str) -> Result<(), Error> {
    if number <= limit {
        return Ok(());
    }
    let field = Name(field);
    Err(Error::new(ErrorCode::LimitExceeded, format!("{field}: {number} {what}, the limit is {limit}"))
        .with_field(field)
        .with_value(&number)
        .with_number("limit", i64::try_from(limit).unwrap_or(i64::MAX)))
}
