//! Reads isolation rules.

use alloc::{borrow::ToOwned as _, format, string::String, vec::Vec};
use core::ops::Range;

use super::fields::topic_name;
use crate::{
    error::{Error, ErrorCode},
    formats::text::properties::{CANARY_INTERVAL, CANARY_POD, trimmed},
    limits::{MAX_NAME_BYTES, MAX_RULE_ITEMS, MAX_RULES, MAX_TOPICS},
    placement::{CanarySpec, DEFAULT_CANARY_POD, Exemptions, IsolationRule, IsolationRules, Matcher},
    value::{Field, Object, Value, quoted},
};

/// Reads the field `rules`.
pub(super) fn rules_in(object: &Object<'_>) -> Result<IsolationRules, Error> {
    let list = object.required("rules", "a list of rules")?;
    let rules = list.list("rules", MAX_RULES)?.filter_map(|rule| rule_from(&rule).transpose());
    let rules = IsolationRules::new(rules.collect::<Result<_, _>>()?);
    rules.map_err(|error| Error::from(error).with_field(list.path()))
}

/// Reads the canary rule: `{interval, pod, exempt}`.
pub(crate) fn canary_from(field: &Field<'_>) -> Result<(CanarySpec, Exemptions), Error> {
    let known = ["pod", "interval", "exempt", "ranges", "partitions"];
    // One of a cluster's rules in Python also has the last two, without values.
    let is_rule = known.iter().skip(3).all(|name| field.value().at(name).is_some_and(Value::is_null));
    let object = field.object("a canary rule", known.split_at(if is_rule { 5 } else { 3 }).0)?;
    let canary = CanarySpec {
        pod: object.optional_text("pod", "the pod", MAX_NAME_BYTES)?.unwrap_or(DEFAULT_CANARY_POD).to_owned(),
        interval: interval_from(
            &object.required("interval", "an integer N: every Nth partition is a canary")?,
        )?,
    };
    Ok((canary, exemptions_in(&object)?))
}

fn exemptions_in(object: &Object<'_>) -> Result<Exemptions, Error> {
    object.get("exempt")?.as_ref().map_or(Ok(Exemptions::NONE), exemptions_from)
}

/// Reads `{topics, prefixes, internal}`.
pub(crate) fn exemptions_from(field: &Field<'_>) -> Result<Exemptions, Error> {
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

pub(crate) fn exempting(rule: IsolationRule, exempt: Exemptions) -> IsolationRule {
    IsolationRule { matcher: rule.matcher.with_exemptions(exempt), ..rule }
}

fn interval_from(field: &Field<'_>) -> Result<i32, Error> {
    let interval = field.integer(0, i32::MAX.into(), ErrorCode::InvalidConfig)?;
    i32::try_from(interval).map_err(|_| field.expected(format_args!("a 32-bit integer")))
}

/// Reads a rule. Returns `None` for an interval of 0, which switches it off.
pub(crate) fn rule_from(field: &Field<'_>) -> Result<Option<IsolationRule>, Error> {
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

/// Returns the rules for the values of `canary.pod.name` and `canary.partition.interval`, or the reason why they are
/// invalid.
pub(crate) fn canary_rules(pod: Option<&str>, interval: &str) -> Result<IsolationRules, String> {
    let Some(interval) = trimmed(interval).parse().ok().filter(|interval| *interval >= 0) else {
        return Err(format!("expected {CANARY_INTERVAL} from 0 to 2147483647, got {}", first_word(interval)));
    };
    let pod = trimmed(pod.unwrap_or(DEFAULT_CANARY_POD));
    if pod.is_empty() && interval > 0 {
        return Err(format!("{CANARY_POD} is blank; expected the name of a pod"));
    }
    let rule = CanarySpec { pod: pod.into(), interval }.rule();
    IsolationRules::new(rule.into_iter().collect()).map_err(|error| format!("{}", Error::from(error)))
}

/// Quotes the first word of a value. The rest may be another property that was joined to it by mistake.
pub(crate) fn first_word(value: &str) -> String {
    let word = value.split([' ', '\t', '=', ':']).next().unwrap_or_default();
    format!("{}{}", quoted(word), if word.len() < value.len() { " and more" } else { "" })
}
