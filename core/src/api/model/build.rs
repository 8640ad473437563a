//! Builds a model from facts, and returns the facts of a model.

use alloc::{format, string::String, sync::Arc, vec::Vec};

use super::{
    cluster::ClusterModel,
    read::{add_arguments, check_rules, has_arguments},
};
use crate::{
    analysis::KafkaVersion,
    cluster::Cluster,
    error::Error,
    planning::ruled_cluster::RuledCluster,
    state::{ClusterFacts, Part, Snapshot, WriteRates},
    value::Object,
};

impl<'a> ClusterModel<'a> {
    /// Returns the model of this one's facts, after `change` has merged others into them.
    pub(crate) fn changed(
        mut self,
        change: impl FnOnce(&mut ClusterFacts<'a>) -> Result<(), Error>,
    ) -> Result<Self, Error> {
        let mut facts = self.take_facts();
        change(&mut facts)?;
        self.build(facts)
    }

    /// Returns this model with the facts that the arguments of a call give.
    pub(crate) fn with_arguments(self, object: &Object<'_>) -> Result<Self, Error> {
        if !has_arguments(object)? {
            return Ok(self);
        }
        let readers = self.readers;
        self.changed(|facts| add_arguments(facts, object, readers).and_then(|()| check_rules(facts, object)))
    }

    /// Takes the facts. The index of the topics and the topic of a running probe remain.
    pub(super) fn take_facts(&mut self) -> ClusterFacts<'a> {
        let snapshot = Snapshot {
            brokers: self.has_brokers.then(|| self.brokers().to_vec()),
            kafka_version: self.known_version(),
            settings: self.settings(),
            ..Snapshot::clone(&self.details)
        };
        let (notes, other_notes) = (self.notes.clone(), self.other_notes.clone());
        let (topics, sizes, listing) = (self.topics.take(), self.sizes.take(), self.listing.take());
        ClusterFacts {
            snapshot,
            topics,
            sizes,
            listing,
            scope: self.scope,
            notes,
            other_notes,
            ..ClusterFacts::default()
        }
    }

    /// Returns the release that an input gives.
    pub(crate) fn known_version(&self) -> Option<String> {
        self.kafka_version.map(|version| format!("{version}"))
    }

    fn build(self, mut facts: ClusterFacts<'a>) -> Result<Self, Error> {
        facts.add_implied_brokers()?;
        facts.resolve(false)?;
        let ClusterFacts { mut snapshot, topics, sizes, listing, scope, notes, other_notes, pending } = facts;
        let (brokers, settings) = (snapshot.brokers.take(), core::mem::take(&mut snapshot.settings));
        let has_brokers = brokers.is_some();
        let mut cluster = RuledCluster::new(brokers.map(Cluster::new).transpose()?.unwrap_or_default());
        let kafka_version = snapshot.kafka_version.take().as_deref().and_then(KafkaVersion::parse);
        (cluster.marks, cluster.version) = (settings.marks(), kafka_version.unwrap_or_default());
        let mut model = Self {
            cluster: cluster.with_rules(settings.rules).with_rack_aware(settings.rack_aware.unwrap_or(true)),
            has_brokers,
            published: settings.published,
            min_isr: settings.min_insync_replicas,
            new_brokers: settings.new_brokers,
            no_rule: settings.no_rule,
            exempt: settings.exempt,
            kafka_version,
            details: Arc::new(snapshot),
            topics,
            sizes,
            cache: Arc::default(),
            listing,
            scope,
            notes,
            other_notes,
            ..self
        };
        let Some(topics) = model.topics.take_if(|_| pending.changed.contains(&Part::Topics)) else {
            return Ok(model.with_rates_indexed());
        };
        model.set_topics(topics);
        Ok(model.indexed().with_rates_indexed())
    }

    /// Puts the write rates of the current topics into the table of sizes, where reports and planners find them.
    pub(super) fn with_rates_indexed(mut self) -> Self {
        if !self.details.write_rates.is_empty() {
            let rates = WriteRates::new(&self.details.write_rates, self.topics());
            let table = self.sizes.as_mut().unwrap_or_else(|| self.rates_only.get_or_insert_default());
            Arc::make_mut(table).rates = rates;
        }
        self
    }

    /// Sorts the names of the topics.
    pub(super) fn indexed(mut self) -> Self {
        let topics = self.topics().map_or(&[][..], |state| &state.topics);
        let mut by_name: Vec<usize> = (0..topics.len()).collect();
        by_name.sort_unstable_by_key(|at| topics.get(*at).map(|topic| &topic.name));
        self.by_name = by_name.into();
        self
    }
}
