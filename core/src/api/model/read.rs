//! Reads the fields that describe a cluster.
//!
//! A field replaces that part of the model. A snapshot given as `current` or `brokers` also supplies every part that is
//! still unknown, except that `brokers` never supplies topics. A snapshot given in several fields is parsed once.

use alloc::{borrow::Cow, vec::Vec};
use core::mem;

use super::{
    cluster::{ClusterModel, Origin},
    source::snapshot_in,
};
use crate::{
    analysis::KafkaVersion,
    api::{
        PlaceRequest,
        request::{
            inputs::{
                brokers_from_input, cluster_from_input, groups_from_input, ids_from_input, version_from_text,
            },
            log_dirs::{listing_from_input, sizes_from_input},
        },
    },
    cluster::{Broker, Cluster},
    error::{Error, ErrorCode},
    formats::missing_part,
    planning::place::checks::checked_rules,
    state::{ClusterFacts, ClusterState, NO_SIZES, Part, Quorum},
    value::{Field, Note, Object, Value},
};

/// The snapshots among a request's fields.
#[derive(Default)]
struct Snapshots<'v>(Vec<(&'v Value, ClusterFacts)>);

impl<'v> Snapshots<'v> {
    fn get(&mut self, field: &Field<'v>) -> Result<Option<&mut ClusterFacts>, Error> {
        let mut at = self.0.iter().position(|(value, _)| *value == field.value());
        if at.is_none()
            && let Some(facts) = snapshot_in(field)?
        {
            at = Some(self.0.len());
            self.0.push((field.value(), facts));
        }
        Ok(at.and_then(|at| self.0.get_mut(at)).map(|(_, facts)| facts))
    }
}

impl ClusterModel<'_> {
    /// Applies the fields of a request.
    pub(crate) fn read(mut self, object: &Object<'_>) -> Result<Self, Error> {
        let mut snapshots = Snapshots::default();
        let mut concatenated = None;
        // A bad number is reported before a large input is parsed.
        min_isr_in(object)?;
        if let Some(field) = object.get("current")? {
            concatenated = self.read_topics(&field, object.flag_or("allowEmpty", false)?, &mut snapshots)?;
            self.current()?;
        }
        if let Some(field) = object.get("brokers")? {
            self.read_brokers(&field, &mut snapshots)?;
        }
        let suppliers = snapshots.0.len();
        if let Some(field) = object.get("logDirs")? {
            self.read_sizes_from(&field, &mut snapshots)?;
        }
        self.read_details(object, &mut snapshots)?;
        if let Some(facts) = concatenated {
            self.supply(facts, false)?;
        }
        for (_, facts) in snapshots.0.into_iter().take(suppliers) {
            self.supply(facts, true)?;
        }
        self.read_settings(object)?;
        Ok(self)
    }

    /// Returns the other facts of an input that holds the outputs of several tools.
    fn read_topics<'v>(
        &mut self,
        field: &Field<'v>,
        allow_empty: bool,
        snapshots: &mut Snapshots<'v>,
    ) -> Result<Option<ClusterFacts>, Error> {
        if let Some(facts) = snapshots.get(field)? {
            let topics = facts.snapshot.topics.take();
            let topics = topics.ok_or_else(|| missing_part(&field.path(), &facts.snapshot, Part::Topics))?;
            self.set_topics(Cow::Owned(topics), Origin::Snapshot);
            self.adopt_notes(facts, Part::Topics);
            if let Some(id) = facts.snapshot.cluster_id.take() {
                self.details.to_mut().cluster_id = Some(id);
            }
            return Ok(None);
        }
        let mut notes = Vec::new();
        let (topics, rest) = match field.value() {
            Value::Text(text) if allow_empty && text.trim().is_empty() => (ClusterState::default(), None),
            _ => cluster_from_input(field, &mut notes)?,
        };
        let origin = if matches!(field.value(), Value::Text(_)) { Origin::Text } else { Origin::Data };
        self.set_topics(Cow::Owned(topics), origin);
        self.replace_notes(Part::Topics, notes);
        Ok(rest.map(ClusterFacts::from))
    }

    /// Reads the rules, rack awareness and min ISR.
    pub(crate) fn read_settings(&mut self, object: &Object<'_>) -> Result<(), Error> {
        let mut place = PlaceRequest::new(Vec::new(), Vec::new(), 0);
        place.rack_aware = self.cluster.rack_aware;
        place.read_rules(object)?;
        self.cluster.rack_aware = place.rack_aware;
        if object.has("canary")? || object.has("rules")? {
            if !self.has_brokers && (place.canary.is_some() || !place.rules.is_empty()) {
                return Err(object.missing("brokers", "the brokers with their pods, because rules are given"));
            }
            self.cluster.rules = checked_rules(&place)?;
        }
        self.min_isr = min_isr_in(object)?.or(self.min_isr);
        Ok(())
    }

    fn read_brokers<'v>(&mut self, field: &Field<'v>, snapshots: &mut Snapshots<'v>) -> Result<(), Error> {
        let brokers = if let Some(facts) = snapshots.get(field)? {
            self.adopt_notes(facts, Part::Brokers);
            let brokers = facts.snapshot.brokers.take();
            brokers.ok_or_else(|| missing_part(&field.path(), &facts.snapshot, Part::Brokers))?
        } else {
            let mut notes = Vec::new();
            let brokers = brokers_from_input(field, &mut notes)?;
            self.replace_notes(Part::Brokers, notes);
            brokers
        };
        self.set_brokers(brokers)
    }

    pub(crate) fn set_brokers(&mut self, brokers: Vec<Broker>) -> Result<(), Error> {
        (self.cluster.cluster, self.has_brokers) = (Cluster::new(brokers)?, true);
        Ok(())
    }

    fn read_sizes_from<'v>(&mut self, field: &Field<'v>, snapshots: &mut Snapshots<'v>) -> Result<(), Error> {
        (self.sizes_are_explicit, self.listing) = (true, None);
        if let Some(facts) = snapshots.get(field)? {
            self.adopt_sizes(facts);
            return Ok(());
        }
        let mut notes = Vec::new();
        self.listing = listing_from_input(field)?.map(Cow::Owned);
        let (sizes, capacities) = sizes_from_input(field, &mut notes)?;
        self.sizes = Some(Cow::Owned(sizes));
        self.replace_notes(Part::LogDirs, notes);
        if !capacities.is_empty() {
            self.details.to_mut().disks = capacities;
        }
        Ok(())
    }

    fn read_details<'v>(&mut self, object: &Object<'v>, snapshots: &mut Snapshots<'v>) -> Result<(), Error> {
        if let Some(field) = object.get("groups")? {
            if let Some(facts) = snapshots.get(&field)? {
                self.adopt_groups(facts);
            } else {
                self.details.to_mut().groups = Some(groups_from_input(&field)?);
                self.replace_notes(Part::Groups, Vec::new());
            }
        }
        if let Some(field) = object.get("voters")? {
            let quorum = match snapshots.get(&field)? {
                Some(facts) => facts.snapshot.quorum.clone(),
                None => Some(Quorum::new(ids_from_input(&field)?)),
            };
            if quorum.is_some() {
                self.details.to_mut().quorum = quorum;
            }
        }
        if let Some(field) = object.get("kafkaVersion")? {
            self.kafka_version = match snapshots.get(&field)? {
                Some(facts) => version_of(facts).or(self.kafka_version),
                None => Some(version_from_text(&field)?),
            };
        }
        Ok(())
    }

    /// Takes every part but the topics that is still unknown.
    pub(super) fn supply(&mut self, mut facts: ClusterFacts, is_snapshot: bool) -> Result<(), Error> {
        if let Some(brokers) = facts.snapshot.brokers.take().filter(|_| !self.has_brokers) {
            self.adopt_notes(&mut facts, Part::Brokers);
            self.set_brokers(brokers)?;
        }
        if (facts.sizes.is_some() && self.read_sizes().is_none()) || (is_snapshot && self.sizes.is_none()) {
            self.adopt_sizes(&mut facts);
        }
        let has_read_groups = self.details.groups.is_some()
            || self.details.unknown.iter().any(|unknown| unknown.what.part() == Part::Groups);
        if !has_read_groups {
            self.adopt_groups(&mut facts);
        }
        self.kafka_version = self.kafka_version.or_else(|| version_of(&facts));
        let (details, other) = (self.details.to_mut(), facts.snapshot);
        details.quorum = details.quorum.take().or(other.quorum);
        if details.disks.is_empty() {
            details.disks = other.disks;
        }
        if details.throttles.is_empty() {
            details.throttles = other.throttles;
        }
        Ok(())
    }

    fn adopt_sizes(&mut self, facts: &mut ClusterFacts) {
        self.sizes = Some(facts.sizes.take().map_or(Cow::Borrowed(&NO_SIZES), Cow::Owned));
        self.adopt_notes(facts, Part::LogDirs);
        if !facts.snapshot.disks.is_empty() {
            self.details.to_mut().disks = mem::take(&mut facts.snapshot.disks);
        }
    }

    fn adopt_groups(&mut self, facts: &mut ClusterFacts) {
        self.details.to_mut().groups = facts.snapshot.groups.take();
        self.adopt_notes(facts, Part::Groups);
    }

    /// Takes the notes about a part, and the reasons why it is incomplete.
    pub(super) fn adopt_notes(&mut self, facts: &mut ClusterFacts, part: Part) {
        self.replace_notes(part, mem::take(facts.notes.of(part)));
        let unknown = &mut self.details.to_mut().unknown;
        unknown.extend(facts.snapshot.unknown.iter().filter(|unknown| unknown.what.part() == part).cloned());
        unknown.sort_by_key(|unknown| unknown.what);
    }

    fn replace_notes(&mut self, part: Part, notes: Vec<Note>) {
        *self.notes.of(part) = notes;
        self.details.to_mut().unknown.retain(|unknown| unknown.what.part() != part);
    }
}

fn min_isr_in(object: &Object<'_>) -> Result<Option<u32>, Error> {
    object.optional_number("minInsyncReplicas", i32::MAX, ErrorCode::InvalidRequest)
}

fn version_of(facts: &ClusterFacts) -> Option<KafkaVersion> {
    KafkaVersion::parse(facts.snapshot.kafka_version.as_ref()?)
}
