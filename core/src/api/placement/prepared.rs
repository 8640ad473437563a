//! Turns the options of a call into a request for a placer.

use alloc::{boxed::Box, vec::Vec};

use super::{
    defaults::{Count, Defaults},
    manual::check_brokers,
    place_options::PlaceOptions,
    placers::{AGAINST_PLACING, Demand, Placers, omit_doubtful},
    wanted::{Fitted, NewTopic, Wanted, has_file},
};
use crate::{
    api::{
        model::{cluster::ClusterModel, unknowns::Needs},
        request::{
            declared::Signature,
            object::missing,
            place::{FULL_OPTIONS, FULL_SETTINGS, FULL_TOPIC_FIELDS},
        },
    },
    cluster::{Broker, BrokerId},
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode, take_doubts},
    formats::{is_cluster, refused},
    placement::CanarySpec,
    planning::place::{
        manual::ManualTopics,
        request::{Algorithm, BALANCED, OnError, PlaceRequest},
        selection::specs_within,
    },
    state::{Fact, Part, ids_where},
    value::{Field, Top, Value},
};

/// A request that has been read.
pub(super) enum Asked<'a> {
    /// It has only what `podstripe/place` takes.
    Plain(PlaceRequest),
    OnCluster(Box<(ClusterModel<'a>, PlaceOptions)>),
}

/// A request for a placer, and what is known about its topics.
pub(super) struct Prepared {
    pub(super) request: PlaceRequest,
    pub(super) fitted: Fitted,
    pub(super) manual: ManualTopics,
    /// The indexes and errors of the topics that do not fit the selected brokers.
    pub(super) unplaceable: Vec<(usize, Error)>,
    /// The doubtful brokers that Kafka's placer needs, and that should not lead.
    pub(super) unfit_leaders: Vec<BrokerId>,
}

impl PlaceOptions {
    const fn defaults(&self) -> Defaults<'_> {
        Defaults {
            partitions: Count { given: self.default_partitions, cluster: self.cluster_partitions },
            replication_factor: Count {
                given: self.default_replication_factor,
                cluster: self.cluster_replication_factor,
            },
            configs: &self.default_configs,
        }
    }

    pub(super) fn is_desired_state(&self) -> bool {
        self.has_file || !self.desired.is_empty()
    }
}

impl ClusterModel<'_> {
    /// Reads the request of `place`, `addPartitions` or `explain` on this cluster.
    pub(super) fn read_options(
        &self,
        signature: &Signature,
        request: &Value,
    ) -> Result<(ClusterModel<'_>, PlaceOptions), Error> {
        let (model, mut options): (_, PlaceOptions) = self.with_request(signature, request)?;
        options.balance |= request.text_at("algorithm") == Some(BALANCED);
        Ok((model, options))
    }

    /// Reads the request of `place` or `explain`.
    pub(super) fn read_placement(
        &self,
        signature: &Signature,
        request: &Value,
        placers: Placers,
    ) -> Result<Asked<'_>, Error> {
        let top = Top::new("", request);
        let object = top.field().open_object(signature.what)?;
        let is_plain = |name| request.at(name).is_none_or(|value| !is_cluster(value));
        let has_only_brokers = match object.get("brokers")?.as_ref().map(Field::value) {
            Some(brokers @ Value::Map(_)) => {
                brokers.entries().iter().all(|(key, _)| key.parse::<i64>().is_ok())
            }
            brokers => !matches!(brokers, Some(Value::Text(_))),
        };
        let is_empty = !self.has_brokers && self.topics().is_none() && !object.has("current")?;
        if is_empty && has_only_brokers && is_plain("canary") && is_plain("rules") && !needs_model(request) {
            // The reader of `podstripe/place`, so that both report the same errors.
            let further = signature
                .fields()
                .map(|field| field.name)
                .filter(|name| !PlaceRequest::known(&[]).contains(name));
            top.field().object(signature.what, &PlaceRequest::known(&further.collect::<Vec<_>>()))?;
            let plain = PlaceRequest::read_whole(&object)?;
            let require_racks = object.flag_or("requireRacks", placers.needs_facts)?;
            return Ok(Asked::Plain(PlaceRequest { require_racks, ..plain }));
        }
        let (model, mut options) = self.read_options(signature, request)?;
        let (topics, mut notes) = (object.required("topics", "a list of topics")?, Vec::new());
        options.wanted = model.wanted_from(&topics, options.defaults(), &mut notes)?;
        (options.has_file, options.file_notes) = (has_file(topics.value()), notes);
        Ok(Asked::OnCluster((model, options).into()))
    }

    /// Returns the request for a placer. That for Kafka's has only the brokers that it may use.
    pub(super) fn prepare(&self, options: &PlaceOptions) -> Result<Prepared, Error> {
        self.prepare_using(options, Placers::CURRENT)
    }

    pub(super) fn prepare_using(&self, options: &PlaceOptions, placers: Placers) -> Result<Prepared, Error> {
        options.check()?;
        if placers.needs_facts {
            self.check_rule_is_known()?;
        }
        let mut request = PlaceRequest {
            rack_aware: self.listed_brokers()?.rack_aware,
            brokers: self.brokers().to_vec(),
            canary: self.has_no_rule().then(CanarySpec::default),
            rules: self.rules().to_vec(),
            seed: options.seed.ok_or_else(|| missing("seed", "a 64-bit integer"))?,
            best_of: options.best_of.unwrap_or(1),
            topics: Vec::new(),
            algorithm: options.algorithm,
            spread: options.spread,
            broker_order: options.broker_order,
            errors: options.errors,
            require_racks: options.require_racks.unwrap_or(placers.needs_facts),
            fixed_start_index: options.fixed_start_index,
        };
        let typed = options.topics.iter().map(|topic| Wanted::Placed(topic.clone().into()));
        let desired = options.desired.iter().cloned().map(Wanted::Desired);
        let mut fitted =
            self.fit(typed.chain(desired).chain(options.wanted.clone()).collect(), options.defaults())?;
        request.topics = fitted.topics.iter().map(|topic| topic.request.clone()).collect();
        let mut notes = self.notes_for(options);
        notes.append(&mut fitted.notes);
        let manual = self.manual_topics(&fitted.topics, options)?;
        let unplaceable = self.apply_selection(options, &manual, &mut request)?;
        if self.details.lacks(Fact::FencedBrokers) && !options.balance {
            notes.extend((placers.omit_stopped)(&mut request));
        }
        let mut unfit_leaders = Vec::new();
        if placers.needs_facts && !options.balance && self.may_have_doubts() {
            let doubts = self.placer_doubts(options.max_disk_percent);
            let demand = Demand::of(&request);
            fitted.findings.extend(omit_doubtful(&mut request.brokers, demand, &doubts, &AGAINST_PLACING));
            unfit_leaders = ids_where(&request.brokers, |it| doubts.against_leading(it.id).is_some());
        }
        fitted.findings.splice(..0, take_doubts(&mut notes));
        Ok(Prepared { request, fitted: Fitted { notes, ..fitted }, manual, unplaceable, unfit_leaders })
    }

    /// Returns whether more is known about the brokers than Kafka's placer considers.
    fn may_have_doubts(&self) -> bool {
        self.topics().is_some()
            || self.sizes().is_some()
            || !self.details.disks.is_empty()
            || !self.cluster.marks.is_empty()
    }

    fn manual_topics(&self, topics: &[NewTopic], options: &PlaceOptions) -> Result<ManualTopics, Error> {
        if topics.iter().all(|topic| topic.manual.is_none()) {
            return Ok(ManualTopics::NONE);
        }
        let selection = options.selection();
        self.cluster.judged(|judge| {
            let checked = topics.iter().enumerate().map(|(index, topic)| {
                let lists = topic.manual.as_ref()?;
                Some(check_brokers(index, lists, judge, &selection).map(|()| lists.clone()))
            });
            Ok(ManualTopics(checked.collect()))
        })
    }

    /// Returns the notes about the inputs that bear on a placement.
    fn notes_for(&self, options: &PlaceOptions) -> Vec<Finding> {
        let uses_topics = options.balance || options.is_desired_state();
        let mut notes = self.notes_needing(
            if uses_topics { Needs::AllTopics } else { Needs::ChosenTopics },
            if uses_topics { &[Part::Topics, Part::LogDirs] } else { &[] },
        );
        notes.retain(|note| match note.code {
            FindingCode::ChangeRejected
            | FindingCode::InputsConflict
            | FindingCode::RuleReplaced
            | FindingCode::RuleUnknown => true,
            FindingCode::PartialView | FindingCode::BrokerErrors | FindingCode::PartitionsMissing => {
                uses_topics
            }
            _ => false,
        });
        notes.extend_from_slice(&options.file_notes);
        if uses_topics && self.topics().is_none() {
            let result = if options.is_desired_state() {
                "every topic is planned as new"
            } else {
                "it counts as empty"
            };
            let message = format_args!(
                "the cluster's topics are unknown, so {result}; use a snapshot or a live cluster"
            );
            notes.push(Finding::note(FindingCode::PartialView, message));
        }
        notes
    }

    /// Checks the selection of brokers, and applies it to a request for Kafka's placer.
    fn apply_selection(
        &self,
        options: &PlaceOptions,
        manual: &ManualTopics,
        request: &mut PlaceRequest,
    ) -> Result<Vec<(usize, Error)>, Error> {
        let (selection, mut errors) = (options.selection(), Vec::new());
        if selection.is_all() {
            return Ok(errors);
        }
        self.cluster.judged(|judge| {
            selection.check(judge)?;
            if options.balance {
                return Ok(());
            }
            let is_usable = |broker: &Broker| broker.is_usable() || request.algorithm == Algorithm::Classic;
            let candidates = selection.candidates(judge, is_usable);
            for (index, topic) in request.topics.iter().enumerate() {
                if manual.get(index).is_some() {
                    continue;
                }
                match (specs_within(request, index, topic, judge, &candidates), request.errors) {
                    (Err(error), OnError::Fail) => return Err(error),
                    (outcome, _) => errors.extend(outcome.err().map(|error| (index, error))),
                }
            }
            request.brokers.retain(|broker| selection.allows(broker.id));
            // No topic needs the pods that are left without a usable broker.
            let (brokers, all) = (&request.brokers, self.brokers());
            request.rules.retain(|rule| {
                let is_in_pod = |broker: &&Broker| broker.pod.as_ref() == Some(&rule.pod);
                brokers.iter().any(|it| is_in_pod(&it)) || !all.iter().any(|it| is_in_pod(&it))
            });
            Ok(())
        })?;
        Ok(errors)
    }
}

impl Prepared {
    /// Rejects what a caller cannot do that runs only Kafka's placer.
    pub(super) fn for_kafka(self, options: &PlaceOptions, caller: &str) -> Result<Self, Error> {
        if options.balance {
            let what =
                format_args!("{caller} supports only Kafka's placer; use place, whose result shows the load");
            return Err(refused("balance", ErrorCode::InvalidRequest, what, &true));
        }
        match self.unplaceable.first() {
            Some((_, error)) => Err(error.clone()),
            None => Ok(self),
        }
    }
}

/// Returns whether a request has something that `podstripe/place` rejects.
pub(super) fn needs_model(request: &Value) -> bool {
    let has = |value: &Value, names: &[&str]| {
        names.iter().any(|name| value.at(name).is_some_and(|it| !it.is_null()))
    };
    let topics = request.at("topics").unwrap_or(&Value::Null);
    has(request, &FULL_OPTIONS)
        || has(request, &FULL_SETTINGS)
        || request.text_at("algorithm") == Some(BALANCED)
        || has_file(topics)
        || matches!(topics, Value::List(items) if items.iter().any(|topic| has(topic, &FULL_TOPIC_FIELDS)))
}
