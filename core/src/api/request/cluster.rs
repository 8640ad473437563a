//! Reads the brokers and rules of a request.

use alloc::vec::Vec;

use super::inputs::brokers_from_input;
use crate::{
    api::PlaceRequest,
    cluster::{Broker, Cluster},
    error::Error,
    formats::Note,
    planning::{place::checks::checked_rules, ruled_cluster::RuledCluster},
    value::{Field, Object},
};

impl RuledCluster {
    /// Reads the fields. Without brokers there is nothing that rules could speak of.
    pub(crate) fn from_object(object: &Object<'_>, notes: &mut Vec<Note>) -> Result<Self, Error> {
        Self::from_object_with(object, |brokers| brokers_from_input(brokers, notes))
    }

    /// Like [`from_object`](Self::from_object), with the given reader for `brokers`.
    pub(crate) fn from_object_with(
        object: &Object<'_>,
        read_brokers: impl FnOnce(&Field<'_>) -> Result<Vec<Broker>, Error>,
    ) -> Result<Self, Error> {
        let mut place = PlaceRequest::new(Vec::new(), Vec::new(), 0);
        place.read_rules(object)?;
        if let Some(brokers) = object.get("brokers")? {
            place.brokers = read_brokers(&brokers)?;
        } else if place.canary.is_some() || !place.rules.is_empty() {
            return Err(object.missing("brokers", "the brokers with their pods, because rules are given"));
        }
        let rules = checked_rules(&place)?;
        Ok(Self { cluster: Cluster::new(place.brokers)?, rules, rack_aware: place.rack_aware })
    }

    /// As [`from_object`](Self::from_object), for a report that means nothing without brokers.
    pub(crate) fn required(object: &Object<'_>, notes: &mut Vec<Note>) -> Result<Self, Error> {
        object.required("brokers", "the brokers")?;
        Self::from_object(object, notes)
    }
}
