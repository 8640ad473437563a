//! Brokers that are found line by line.

use alloc::{collections::BTreeMap, vec::Vec};

use super::line::Line;
use crate::{
    cluster::{Broker, Rack},
    error::{Error, ErrorCode, count_of},
    findings::{Finding, FindingCode},
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
};

/// Brokers in the order of their lines, each once.
#[derive(Debug, Default)]
pub(crate) struct BrokerLines {
    brokers: Vec<Broker>,
    /// The line of each broker.
    lines: BTreeMap<i32, u32>,
}

impl BrokerLines {
    /// Adds the broker that a line shows.
    pub(crate) fn add(&mut self, line: &Line<'_>, broker: Broker) -> Result<(), Error> {
        let id = broker.id;
        if self.brokers.len() == MAX_BROKERS {
            return Err(line.over(MAX_BROKERS, "brokers"));
        }
        if let Some(first) = self.lines.insert(id, line.number) {
            let what = format_args!("broker {id} is given twice, first in line {first}");
            return Err(line.error(what, line.text).with_number("broker", id));
        }
        self.brokers.push(broker);
        Ok(())
    }

    /// How many there are.
    pub(crate) const fn len(&self) -> usize {
        self.brokers.len()
    }

    /// Whether there is none.
    pub(crate) const fn is_empty(&self) -> bool {
        self.brokers.is_empty()
    }

    /// The brokers of a tool that prints `null` for no rack.
    pub(crate) fn finish(self, notes: &mut Vec<Finding>) -> Vec<Broker> {
        let without = self.brokers.iter().filter(|broker| broker.rack == Rack::None).count();
        if without > 0 {
            notes.push(Finding::note(
                FindingCode::NullRack,
                format_args!(
                    "{} with the rack null, read as no rack; a rack that is really called null cannot be distinguished",
                    count_of("broker", without)
                ),
            ));
        }
        self.brokers
    }

    /// The brokers of any other tool.
    pub(crate) fn into_brokers(self) -> Vec<Broker> {
        self.brokers
    }
}

/// A rack as tools print it: nothing or `null` is none.
pub(crate) fn rack_in(line: &Line<'_>, text: &str) -> Result<Rack, Error> {
    match text.trim() {
        "" | "null" => Ok(Rack::None),
        rack if rack.len() > MAX_NAME_BYTES => {
            let what = format_args!("the rack has more than {MAX_NAME_BYTES} bytes");
            Err(line.coded(ErrorCode::LimitExceeded, what, line.text))
        }
        rack => Ok(Rack::Named(rack.into())),
    }
}
