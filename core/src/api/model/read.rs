//! Reads the fields that describe a cluster.
//!
//! A field replaces that part of the model. A snapshot given as `current` or `brokers` also supplies every part that is
//! still unknown, except that `brokers` supplies topics only from version 3 on. A snapshot given in several fields is
//! parsed once.
//!
//! Rules are those of `canary` and `rules`, or else the first that `brokers`, `current`, the model or `plan` carries.

use alloc::{borrow::Cow, vec::Vec};
use core::mem;

use super::{
    carried::{replacement_note, rules_in, settings_in},
    cluster::ClusterModel,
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
    formats::{missing_part, quorum_in},
    placement::IsolationRules,
    planning::place::checks::checked_rules,
    state::{ClusterFacts, ClusterState, NO_SIZES, Origin, Part, Quorum, Settings},
    value::{Field, Note, Object, Top, Value},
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
        if let Some(mut facts) = concatenated {
            self.min_isr = facts.snapshot.settings.min_insync_replicas.take().or(self.min_isr);
            self.supply(facts, false)?;
        }
        let mut carried = Vec::new();
        for field in [object.get("current")?, object.get("brokers")?].into_iter().flatten() {
            let known = snapshots.0.iter().find(|(value, _)| *value == field.value());
            carried.extend(
                known
                    .map_or_else(|| settings_in(&field), |(_, it)| Ok(Some(it.snapshot.settings.clone())))?,
            );
        }
        for (_, facts) in snapshots.0.into_iter().take(suppliers) {
            self.supply(facts, true)?;
        }
        if let Some(plan) = object.get("plan")?.filter(|_| self.rules().is_empty())
            && let Some(settings) = settings_in(&plan)?.filter(Settings::has_rules)
            && !carried.iter().any(Settings::has_rules)
        {
            snapshot_in(&plan)?.map_or(Ok(()), |facts| self.supply(facts, true))?;
            carried.insert(
                0,
                Settings { min_insync_replicas: self.min_isr.or(settings.min_insync_replicas), ..settings },
            );
        }
        self.read_settings_over(carried, object)?;
        Ok(self)
    }

    /// Takes the settings that clusters carry, the last one first, and then those of a request.
    pub(crate) fn read_settings_over(
        &mut self,
        carried: Vec<Settings>,
        object: &Object<'_>,
    ) -> Result<(), Error> {
        for settings in carried {
            self.carry(settings);
        }
        if let Some(published) = self.published.as_ref().filter(|_| self.has_brokers)
            && object.has("brokers")?
        {
            let mut brokers = self.brokers().to_vec();
            published.complete(&mut brokers);
            self.set_brokers(brokers)?;
        }
        let (canary, rules) = (object.get("canary")?, object.get("rules")?);
        for field in canary.iter().chain(&rules) {
            let Some(of_cluster) = rules_in(field)? else { continue };
            if canary.is_some() && rules.is_some() {
                let what = format_args!("a cluster supplies all rules; give only one of canary and rules");
                return Err(field.error(ErrorCode::InvalidRequest, what));
            }
            self.cluster.rack_aware = object.flag_or("rackAware", self.cluster.rack_aware)?;
            return self.set_given(Some(of_cluster), object);
        }
        self.read_settings(object)
    }

    /// Takes the settings of a snapshot.
    pub(super) fn carry(&mut self, mut settings: Settings) {
        self.published = settings.published.take().or(self.published.take());
        self.cluster.rack_aware = settings.rack_aware.unwrap_or(self.cluster.rack_aware);
        self.min_isr = settings.min_insync_replicas.or(self.min_isr);
        if settings.has_rules() {
            self.has_saved_pods = true;
            self.replace_rules(settings.rules);
        }
    }

    fn replace_rules(&mut self, rules: IsolationRules) {
        self.other_notes.extend(replacement_note(&self.cluster.rules, &rules));
        self.cluster.rules = rules;
    }

    /// Takes the topics of a snapshot, and returns whether it has them.
    pub(super) fn adopt_topics(&mut self, facts: &mut ClusterFacts, origin: Origin) -> bool {
        self.topics_origin = facts.source.as_ref().map_or(origin, |source| source.topics);
        self.adopt_notes(facts, Part::Topics);
        if let Some(id) = facts.snapshot.cluster_id.take() {
            self.details.to_mut().cluster_id = Some(id);
        }
        facts
            .snapshot
            .topics
            .take()
            .map(|topics| self.set_topics(Cow::Owned(topics), self.topics_origin))
            .is_some()
    }

    /// Returns the other facts of an input that holds the outputs of several tools.
    fn read_topics<'v>(
        &mut self,
        field: &Field<'v>,
        allow_empty: bool,
        snapshots: &mut Snapshots<'v>,
    ) -> Result<Option<ClusterFacts>, Error> {
        if let Some(facts) = snapshots.get(field)? {
            if !self.adopt_topics(facts, Origin::Snapshot) {
                return Err(missing_part(&field.path(), &facts.snapshot, Part::Topics));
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
        let is_given = object.has("canary")? || object.has("rules")?;
        if !self.has_brokers && (place.canary.is_some() || !place.rules.is_empty()) {
            return Err(missing_brokers(object));
        }
        self.set_given(is_given.then(|| checked_rules(&place)).transpose()?, object)
    }

    fn set_given(&mut self, rules: Option<IsolationRules>, object: &Object<'_>) -> Result<(), Error> {
        if let Some(rules) = rules {
            if !self.has_brokers && !rules.as_slice().is_empty() {
                return Err(missing_brokers(object));
            }
            self.replace_rules(rules);
        }
        self.min_isr = min_isr_in(object)?.or(self.min_isr);
        Ok(())
    }

    fn read_brokers<'v>(&mut self, field: &Field<'v>, snapshots: &mut Snapshots<'v>) -> Result<(), Error> {
        let brokers = if let Some(facts) = snapshots.get(field)? {
            self.adopt_notes(facts, Part::Brokers);
            self.has_saved_pods = true;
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
        (self.sizes_are_explicit, self.listing, self.listing_json) = (true, None, None);
        if let Some(facts) = snapshots.get(field)? {
            return self.adopt_sizes(facts);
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
                None => Some(
                    match field.value() {
                        Value::Text(text) => quorum_in(&field.path(), text)?,
                        _ => None,
                    }
                    .map_or_else(|| ids_from_input(&field).map(Quorum::new), Ok)?,
                ),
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

    /// Takes every part that is still unknown. Only a snapshot of version 3, which is a whole cluster, supplies topics.
    pub(super) fn supply(&mut self, mut facts: ClusterFacts, is_snapshot: bool) -> Result<(), Error> {
        let is_whole = facts.source.is_some() || facts.snapshot.settings.if_any().is_some();
        if is_whole && self.topics.is_none() && facts.snapshot.topics.is_some() {
            self.adopt_topics(&mut facts, Origin::Snapshot);
        }
        for note in facts.source.iter().flat_map(|source| &source.other_notes) {
            if !self.other_notes.contains(note) {
                self.other_notes.push(note.clone());
            }
        }
        let could_have_sizes = facts.source.as_ref().map_or(is_snapshot, |it| it.explicit_sizes.is_some());
        if let Some(brokers) = facts.snapshot.brokers.take().filter(|_| !self.has_brokers) {
            self.adopt_notes(&mut facts, Part::Brokers);
            self.has_saved_pods |= is_snapshot;
            self.set_brokers(brokers)?;
        }
        if (facts.sizes.is_some() && self.read_sizes().is_none())
            || (could_have_sizes && self.sizes.is_none())
        {
            self.adopt_sizes(&mut facts)?;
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

    fn adopt_sizes(&mut self, facts: &mut ClusterFacts) -> Result<(), Error> {
        self.sizes = Some(facts.sizes.take().map_or(Cow::Borrowed(&NO_SIZES), Cow::Owned));
        self.adopt_notes(facts, Part::LogDirs);
        if !facts.snapshot.disks.is_empty() {
            self.details.to_mut().disks = mem::take(&mut facts.snapshot.disks);
        }
        let Some(source) = &mut facts.source else { return Ok(()) };
        self.sizes_are_explicit |= source.explicit_sizes == Some(true);
        if let Some(json) = source.listing.take() {
            let listing = Value::from_json("source.listing", &json)?;
            self.listing =
                listing_from_input(&Top::of_text("source.listing", &listing).field())?.map(Cow::Owned);
            self.listing_json = Some(json.into());
        }
        Ok(())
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

fn missing_brokers(object: &Object<'_>) -> Error {
    object.missing("brokers", "the brokers with their pods, because rules are given")
}

fn min_isr_in(object: &Object<'_>) -> Result<Option<u32>, Error> {
    object.optional_number("minInsyncReplicas", i32::MAX, ErrorCode::InvalidRequest)
}

fn version_of(facts: &ClusterFacts) -> Option<KafkaVersion> {
    KafkaVersion::parse(facts.snapshot.kafka_version.as_ref()?)
}
