//! Reads a place request, and the rules that other requests share with it.

use alloc::{borrow::ToOwned as _, vec::Vec};
use serde::de::{Deserialize, Deserializer, Error as _};

use crate::{
    cluster::{Broker, BrokerOrder},
    error::{Error, ErrorCode},
    formats::{TopicFiles, brokers_from, canary_from, exempting, rule_from},
    limits::{MAX_NAME_BYTES, MAX_RULES, MAX_TOPICS},
    placement::{CanarySpec, Exemptions, IsolationRule, Spread},
    planning::place::request::{Algorithm, OnError, Partitions, PlaceRequest, TopicRequest},
    spelling::Name,
    value::{Field, Object, Top, Value},
};

/// The fields that say how to place.
const OPTIONS: [&str; 9] = [
    "canary",
    "rules",
    "seed",
    "algorithm",
    "spread",
    "brokerOrder",
    "rackAware",
    "requireRacks",
    "fixedStartIndex",
];

/// The options, and the fields of a topic, that only the full library supports.
pub(crate) const FULL_OPTIONS: [&str; 10] = [
    "balance",
    "brokerIds",
    "excludeBrokers",
    "maxDiskPercent",
    "defaultPartitions",
    "defaultReplicationFactor",
    "allowProtectedGrowth",
    "defaultConfigs",
    "clusterPartitions",
    "clusterReplicationFactor",
];
pub(crate) const FULL_SETTINGS: [&str; 2] = ["minInsyncReplicas", "kafkaVersion"];
pub(crate) const FULL_TOPIC_FIELDS: [&str; 3] = ["configs", "expectedBytes", "replicaAssignment"];

pub(crate) const TOPIC_FIELDS: [&str; 8] = [
    "name",
    "partitions",
    "totalPartitions",
    "replicationFactor",
    "startPartition",
    "configs",
    "expectedBytes",
    "replicaAssignment",
];

pub(crate) const BROKER_ORDERS: [(&str, BrokerOrder); 2] =
    [("controller", BrokerOrder::Controller), ("given", BrokerOrder::Given)];

pub(crate) const ON_ERROR: [(&str, OnError); 2] = [("fail", OnError::Fail), ("report", OnError::Report)];

impl PlaceRequest {
    /// Reads a request from plain data.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` and others, with the field path; see [`crate::value`].
    pub fn from_value(value: &Value) -> Result<Self, Error> {
        let top = Top::new("", value);
        let object = Self::open(&top.field())?;
        reject_full(&object, &["current"])?;
        reject_full(&object, &FULL_OPTIONS)?;
        reject_full(&object, &FULL_SETTINGS)?;
        Self::read_whole(&object)
    }

    /// Checks that a place request has only known fields.
    pub(crate) fn open<'a>(field: &Field<'a>) -> Result<Object<'a>, Error> {
        field.object(
            "a place request",
            &Self::known(&[&["bestOf"], &FULL_OPTIONS[..], &["current"], &FULL_SETTINGS].concat()),
        )
    }

    /// Reads every field except `current`.
    pub(crate) fn read_whole(object: &Object<'_>) -> Result<Self, Error> {
        let mut request = Self::from_object(object)?;
        let best_of = object.optional_number("bestOf", i32::MAX, ErrorCode::InvalidRequest)?;
        request.best_of = best_of.unwrap_or(request.best_of);
        Ok(request)
    }

    /// The fields of a request, and these.
    pub(crate) fn known(further: &[&'static str]) -> Vec<&'static str> {
        [&["brokers", "topics", "errors"][..], &OPTIONS, further].concat()
    }

    /// Reads a request from an object that may have more.
    pub(crate) fn from_object(object: &Object<'_>) -> Result<Self, Error> {
        let brokers = plain_brokers(&object.required("brokers", "a list of brokers")?)?;
        let mut topics = Vec::new();
        let list = object.required("topics", "a list of topics")?;
        reject_file(&list)?;
        for topic in list.list("topics", MAX_TOPICS)? {
            reject_file(&topic)?;
            topics.push(topic_from(&topic)?);
        }
        let mut request = Self::new(brokers, topics, 0);
        request.read_options(object)?;
        request.errors = object.optional_choice("errors", &ON_ERROR)?.unwrap_or(request.errors);
        Ok(request)
    }

    /// Reads the fields named in [`OPTIONS`].
    pub(crate) fn read_options(&mut self, object: &Object<'_>) -> Result<(), Error> {
        let request = self;
        request.seed = object.wide("seed", "a 64-bit integer")?;
        (request.canary, request.rules) = rules_from(object)?;
        request.rack_aware = object.flag_or("rackAware", request.rack_aware)?;
        request.algorithm =
            object.optional_choice("algorithm", &Algorithm::NAMES)?.unwrap_or(request.algorithm);
        request.spread = object.optional_choice("spread", &Spread::NAMES)?.unwrap_or(request.spread);
        request.broker_order =
            object.optional_choice("brokerOrder", &BROKER_ORDERS)?.unwrap_or(request.broker_order);
        request.require_racks = object.flag_or("requireRacks", request.require_racks)?;
        let index = object.optional_id("fixedStartIndex")?.map(i32::unsigned_abs);
        request.fixed_start_index = index.or(request.fixed_start_index);
        Ok(())
    }

    /// Reads a request from JSON text.
    ///
    /// # Errors
    /// Returns the errors of [`from_value`](Self::from_value), and `PARSE_ERROR` for invalid JSON.
    pub fn from_json(text: &str) -> Result<Self, Error> {
        Self::from_value(&Value::from_json("request", text)?)
    }
}

impl<'de> Deserialize<'de> for PlaceRequest {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::from_value(&Value::deserialize(deserializer)?).map_err(D::Error::custom)
    }
}

/// Reads `canary` and `rules`.
pub(crate) fn rules_from(object: &Object<'_>) -> Result<(Option<CanarySpec>, Vec<IsolationRule>), Error> {
    let (mut spec, mut rules) = (None, Vec::new());
    if let Some(canary) = object.get("canary")? {
        let (canary, exempt) = canary_from(&canary)?;
        // A `CanarySpec` cannot hold exemptions, so such a canary becomes the first rule.
        match canary.rule().filter(|_| exempt != Exemptions::NONE) {
            Some(rule) => rules.push(exempting(rule, exempt)),
            None => spec = Some(canary),
        }
    }
    if let Some(list) = object.get("rules")? {
        for rule in list.list("rules", MAX_RULES)? {
            if let Some(rule) = rule_from(&rule)? {
                rules.push(rule);
            }
        }
    }
    Ok((spec, rules))
}

/// Reads brokers as objects. Rejects a cluster, whose rules would be ignored.
pub(crate) fn plain_brokers(field: &Field<'_>) -> Result<Vec<Broker>, Error> {
    if field.value().at("settings").is_some() {
        return Err(field.error(
            ErrorCode::InvalidRequest,
            format_args!("a cluster is supported only by place in the full library"),
        ));
    }
    brokers_from(field)
}

/// Rejects these fields, unless they are `false`.
fn reject_full(object: &Object<'_>, names: &[&'static str]) -> Result<(), Error> {
    for name in names {
        if let Some(field) = object.get(name)?.filter(|it| !matches!(it.value(), Value::Bool(false))) {
            return Err(field.error(
                ErrorCode::InvalidRequest,
                format_args!("supported only by place in the full library"),
            ));
        }
    }
    Ok(())
}

fn reject_file(field: &Field<'_>) -> Result<(), Error> {
    if !TopicFiles::is_file(field.value()) {
        return Ok(());
    }
    Err(field.error(
        ErrorCode::InvalidRequest,
        format_args!("a file is supported only by place in the full library"),
    ))
}

fn topic_from(field: &Field<'_>) -> Result<TopicRequest, Error> {
    let object = field.object("a topic", &TOPIC_FIELDS)?;
    reject_full(&object, &FULL_TOPIC_FIELDS)?;
    Ok(TopicRequest {
        name: object.text("name", "the topic's name", MAX_NAME_BYTES)?.to_owned(),
        partitions: partitions_in(&object)?,
        replication_factor: factor_in(&object)?,
        start_partition: object.optional_id("startPartition")?.unwrap_or(0),
    })
}

/// Reads `replicationFactor`.
pub(crate) fn factor_in(object: &Object<'_>) -> Result<i16, Error> {
    let factor = object.required("replicationFactor", "an integer from 1 to 32767")?;
    factor.count(i16::MAX.into(), ErrorCode::InvalidReplicationFactor)
}

/// Reads `partitions` or `totalPartitions`.
pub(crate) fn partitions_in(object: &Object<'_>) -> Result<Partitions, Error> {
    let number = |field: Field<'_>| field.count::<i32>(i32::MAX.into(), ErrorCode::InvalidPartitions);
    Ok(match (object.get("partitions")?, object.get("totalPartitions")?) {
        (Some(new), None) => Partitions::New(number(new)?),
        (None, Some(total)) => Partitions::Total(number(total)?),
        (None, None) => return Err(object.missing("partitions", "a number of partitions")),
        (Some(_), Some(total)) => {
            return Err(total.error(
                ErrorCode::InvalidRequest,
                format_args!(
                    "partitions and {} are both given; expected one of them",
                    Name("totalPartitions")
                ),
            ));
        }
    })
}
