//! Reads a place request, and the rules that other requests share with it.

use alloc::{borrow::ToOwned as _, vec::Vec};
use core::ops::Range;
use serde::de::{Deserialize, Deserializer, Error as _};

use super::inputs::brokers_from_input;
use crate::{
    cluster::{Broker, BrokerOrder},
    error::{Error, ErrorCode},
    formats::{brokers_from, topic_name},
    limits::{MAX_NAME_BYTES, MAX_RULE_ITEMS, MAX_RULES, MAX_TOPICS},
    placement::{CanarySpec, DEFAULT_CANARY_POD, Exemptions, IsolationRule, Matcher, Spread},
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

pub(crate) const BROKER_ORDERS: [(&str, BrokerOrder); 2] =
    [("controller", BrokerOrder::Controller), ("given", BrokerOrder::Given)];

impl PlaceRequest {
    /// Reads a request from plain data.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` and others, with the field path; see [`crate::value`].
    pub fn from_value(value: &Value) -> Result<Self, Error> {
        Self::read(value, brokers_from)
    }

    /// Like [`from_value`](Self::from_value), but also accepts brokers as text in any format, or as a result that
    /// contains them. This links in all parsers, which a program that only places topics does not need.
    ///
    /// # Errors
    /// Returns the errors of [`from_value`](Self::from_value), or a format error.
    pub fn from_input(value: &Value) -> Result<Self, Error> {
        Self::read(value, brokers_of_any_kind)
    }

    fn read(value: &Value, brokers: BrokersReader) -> Result<Self, Error> {
        let top = Top::new("", value);
        let object = Self::open(&top.field())?;
        if let Some(current) = object.get("current")? {
            let what = format_args!("supported only by place in the full library");
            return Err(current.error(ErrorCode::InvalidRequest, what));
        }
        Self::read_whole(&object, brokers)
    }

    /// Checks that a place request has only known fields.
    pub(crate) fn open<'a>(field: &Field<'a>) -> Result<Object<'a>, Error> {
        field.object("a place request", &Self::known(&["bestOf", "current"]))
    }

    /// Reads every field except `current`.
    pub(crate) fn read_whole(object: &Object<'_>, brokers: BrokersReader) -> Result<Self, Error> {
        let mut request = Self::from_object(object, brokers)?;
        let best_of = object.optional_number("bestOf", i32::MAX, ErrorCode::InvalidRequest)?;
        request.best_of = best_of.unwrap_or(request.best_of);
        Ok(request)
    }

    /// The fields of a request, and these.
    pub(crate) fn known(further: &[&'static str]) -> Vec<&'static str> {
        [&["brokers", "topics", "errors"][..], &OPTIONS, further].concat()
    }

    /// Reads a request from an object that may have more.
    pub(crate) fn from_object(object: &Object<'_>, brokers: BrokersReader) -> Result<Self, Error> {
        let brokers = brokers(&object.required("brokers", "a list of brokers")?)?;
        let mut topics = Vec::new();
        for topic in object.required("topics", "a list of topics")?.list("topics", MAX_TOPICS)? {
            topics.push(topic_from(&topic)?);
        }
        let mut request = Self::new(brokers, topics, 0);
        request.read_options(object)?;
        let on_error = [("fail", OnError::Fail), ("report", OnError::Report)];
        request.errors = object.optional_choice("errors", &on_error)?.unwrap_or(request.errors);
        Ok(request)
    }

    /// Reads the fields named in [`OPTIONS`].
    pub(crate) fn read_options(&mut self, object: &Object<'_>) -> Result<(), Error> {
        let request = self;
        request.seed = object.wide("seed", "a 64-bit integer")?;
        request.read_rules(object)?;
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

    /// Reads the fields named in [`RULES`].
    pub(crate) fn read_rules(&mut self, object: &Object<'_>) -> Result<(), Error> {
        if let Some(canary) = object.get("canary")? {
            let (canary, exempt) = canary_from(&canary)?;
            // A `CanarySpec` cannot hold exemptions, so such a canary becomes the first rule.
            match canary.rule().filter(|_| exempt != Exemptions::NONE) {
                Some(rule) => self.rules.push(exempting(rule, exempt)),
                None => self.canary = Some(canary),
            }
        }
        if let Some(rules) = object.get("rules")? {
            for rule in rules.list("rules", MAX_RULES)? {
                if let Some(rule) = rule_from(&rule)? {
                    self.rules.push(rule);
                }
            }
        }
        self.rack_aware = object.flag_or("rackAware", self.rack_aware)?;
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

/// What reads the field `brokers`.
type BrokersReader = fn(&Field<'_>) -> Result<Vec<Broker>, Error>;

/// Reads brokers in any form. What there is to remark on them, a placement says itself.
pub(crate) fn brokers_of_any_kind(field: &Field<'_>) -> Result<Vec<Broker>, Error> {
    brokers_from_input(field, &mut Vec::new())
}

fn topic_from(field: &Field<'_>) -> Result<TopicRequest, Error> {
    let known = ["name", "partitions", "totalPartitions", "replicationFactor", "startPartition"];
    let object = field.object("a topic", &known)?;
    let name = object.text("name", "the topic's name", MAX_NAME_BYTES)?;
    let number = |field: Field<'_>| field.count::<i32>(i32::MAX.into(), ErrorCode::InvalidPartitions);
    let partitions = match (object.get("partitions")?, object.get("totalPartitions")?) {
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
    };
    let factor = object.required("replicationFactor", "an integer from 1 to 32767")?;
    Ok(TopicRequest {
        name: name.to_owned(),
        partitions,
        replication_factor: factor.count(i16::MAX.into(), ErrorCode::InvalidReplicationFactor)?,
        start_partition: object.optional_id("startPartition")?.unwrap_or(0),
    })
}

/// Reads the canary rule: `{interval, pod, exempt}`.
pub(crate) fn canary_from(field: &Field<'_>) -> Result<(CanarySpec, Exemptions), Error> {
    let object = field.object("a canary rule", &["pod", "interval", "exempt"])?;
    let canary = CanarySpec {
        pod: object.optional_text("pod", "the pod", MAX_NAME_BYTES)?.unwrap_or(DEFAULT_CANARY_POD).to_owned(),
        interval: interval_from(
            &object.required("interval", "an integer N: every Nth partition is a canary")?,
        )?,
    };
    Ok((canary, exemptions_in(&object)?))
}

/// Reads the field `exempt`: `{topics, prefixes, internal}`.
pub(crate) fn exemptions_in(object: &Object<'_>) -> Result<Exemptions, Error> {
    let Some(field) = object.get("exempt")? else { return Ok(Exemptions::NONE) };
    let object = field.object("an exemption", &["topics", "prefixes", "internal"])?;
    let (mut topics, mut prefixes) = (Vec::new(), Vec::new());
    for (name, names) in [("topics", &mut topics), ("prefixes", &mut prefixes)] {
        if let Some(list) = object.get(name)? {
            for item in list.list(name, MAX_TOPICS)? {
                names.push(topic_name(&item)?);
            }
        }
    }
    let exempt = if object.flag_or("internal", false)? { Exemptions::INTERNAL } else { Exemptions::NONE };
    Ok(exempt.with_topics(&topics).with_prefixes(&prefixes))
}

fn exempting(rule: IsolationRule, exempt: Exemptions) -> IsolationRule {
    IsolationRule { matcher: rule.matcher.with_exemptions(exempt), ..rule }
}

fn interval_from(field: &Field<'_>) -> Result<i32, Error> {
    let interval = field.integer(0, i32::MAX.into(), ErrorCode::InvalidConfig)?;
    i32::try_from(interval).map_err(|_| field.expected(format_args!("a 32-bit integer")))
}

/// One rule; none for an interval of 0, which switches the rule off.
fn rule_from(field: &Field<'_>) -> Result<Option<IsolationRule>, Error> {
    let object = field.object("a rule", &["pod", "interval", "ranges", "partitions", "exempt"])?;
    let pod = object.required("pod", "the pod's name")?.text("the pod", MAX_NAME_BYTES)?.to_owned();
    let exempt = exemptions_in(&object)?;
    let mut given = Vec::new();
    match (object.get("interval")?, object.get("ranges")?, object.get("partitions")?) {
        (Some(interval), None, None) => {
            let rule = CanarySpec { pod, interval: interval_from(&interval)? }.rule();
            return Ok(rule.map(|rule| exempting(rule, exempt)));
        }
        (None, Some(ranges), None) => {
            for range in ranges.list("ranges", MAX_RULE_ITEMS)? {
                given.push(range_from(&range)?);
            }
        }
        (None, None, Some(partitions)) => {
            for id in partitions.list("partitions", MAX_RULE_ITEMS)? {
                let id = id.id()?.unsigned_abs();
                given.push(id..id.saturating_add(1));
            }
        }
        _ => {
            return Err(field.expected(format_args!(
                "exactly one of interval, ranges and partitions in addition to pod"
            )));
        }
    }
    Ok(Some(IsolationRule { pod, matcher: Matcher::ranges(given).with_exemptions(exempt) }))
}

fn range_from(field: &Field<'_>) -> Result<Range<u32>, Error> {
    let wanted = "a range [first, end) of two partition ids, with first <= end";
    let mut ids = field.list("two partition ids", MAX_RULE_ITEMS)?;
    match (ids.next(), ids.next(), ids.next()) {
        (Some(first), Some(end), None) => {
            let range = first.id()?.unsigned_abs()..end.id()?.unsigned_abs();
            if range.start > range.end { Err(field.expected(format_args!("{wanted}"))) } else { Ok(range) }
        }
        _ => Err(field.expected(format_args!("{wanted}"))),
    }
}
