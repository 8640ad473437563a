//! Reads the field `logReadings` of a snapshot request, and turns it into write rates.

use alloc::{collections::BTreeMap, vec::Vec};

use crate::{
    analysis::{LogReading, write_rate},
    error::Error,
    formats::topic_name,
    limits::MAX_VALUES,
    state::{ClusterState, TopicWriteRates},
    value::Field,
};

/// The most readings of one log.
const MOST_READINGS: usize = 1000;

/// Returns the rates of the topics that have any.
pub(super) fn rates_from_readings(
    field: &Field<'_>,
    state: &ClusterState,
) -> Result<Vec<TopicWriteRates>, Error> {
    let mut logs = BTreeMap::new();
    let mut period = 0;
    for log in field.list("logs", MAX_VALUES as usize)? {
        let log = log.object("a log", &["topic", "partition", "readings"])?;
        let topic = topic_name(&log.required("topic", "the topic's name")?)?;
        let mut readings = Vec::new();
        for reading in log.required("readings", "a list of readings")?.list("readings", MOST_READINGS)? {
            readings.push(reading_from(&reading)?);
        }
        if let [first, .., last] = readings.as_slice() {
            period = period.max(last.millis - first.millis);
        }
        logs.insert((topic, log.id("partition", "the partition's id")?), readings);
    }
    let seconds = i32::try_from((period + 500) / 1000).unwrap_or(i32::MAX).max(1).unsigned_abs();
    let mut measured = Vec::new();
    for topic in &state.topics {
        let rate = |partition| {
            let rate = write_rate(topic, logs.get(&(topic.name.as_str(), partition))?, period);
            rate.filter(|rate| *rate <= TopicWriteRates::MAX_RATE)
        };
        let rates: Vec<_> = (0..).take(topic.partitions.len()).map(rate).collect();
        if rates.iter().any(Option::is_some) {
            measured.push(TopicWriteRates::new(&topic.name, seconds, rates));
        }
    }
    Ok(measured)
}

fn reading_from(field: &Field<'_>) -> Result<LogReading, Error> {
    let mut numbers = Vec::new();
    for number in field.list("numbers", 4)? {
        numbers.push(i128::from(number.wide_integer()?));
    }
    match *numbers.as_slice() {
        [millis, start, end, bytes] if numbers.iter().all(|number| *number >= 0) => {
            Ok(LogReading { millis, start, end, bytes })
        }
        _ => {
            Err(field
                .expected(format_args!("[milliseconds, start offset, end offset, bytes], each at least 0")))
        }
    }
}
