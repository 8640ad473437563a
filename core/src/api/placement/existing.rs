//! Places topics on a cluster whose rules and topics are known.

use alloc::vec::Vec;

use super::{
    flat::FlatPlacement,
    place_options::{ADD_PARTITIONS, PLACE, PlaceOptions},
    placers::{Placers, left_out},
    prepared::{Asked, Prepared, needs_model},
    wanted::{NewTopic, Wanted, growth, partition_count},
};
use crate::{
    analysis::{Doubt, Proposal, sizes_or_directories},
    api::{model::cluster::ClusterModel, plan_checks::validate::Validation, request::place::partitions_in},
    cluster::Cluster,
    error::{Error, ErrorCode},
    findings::FindingCode,
    formats::{expected_bytes_in, is_cluster, refused, topic_name},
    planning::place::{
        balanced::{Loaded, place_balanced},
        leaders::move_from_lead,
        manual::ManualTopics,
        report::PlacementCheck,
        request::{Partitions, PlaceRequest},
        result::Placement,
        run::{place, place_beside},
    },
    state::{ClusterState, NO_SIZES},
    value::Value,
};

/// Reads a request as plain data, and places its topics.
///
/// A snapshot given as `brokers` or `current` supplies the rules and the existing topics, as for [`ClusterModel::place`].
///
/// # Errors
/// Returns the errors of [`PlaceRequest::from_input`] and [`ClusterModel::place`].
pub fn place_input(request: &Value) -> Result<Placement, Error> {
    ClusterModel::default().place_value("place", request)
}

impl PlaceRequest {
    /// Like [`from_value`](Self::from_value), but also accepts brokers as text in any format, or as a result that
    /// contains them, and takes the rules of a snapshot. This links in all parsers, which a program that only places
    /// topics does not need.
    ///
    /// # Errors
    /// Returns the errors of [`from_value`](Self::from_value), or a format error. `balance`, configs and replica
    /// lists are errors, because this type cannot hold them; use [`place_input`].
    pub fn from_input(value: &Value) -> Result<Self, Error> {
        let base = ClusterModel::default();
        let Prepared { request, fitted, .. } = match base.read_placement(&PLACE, value, Placers::CURRENT)? {
            Asked::Plain(request) => return Ok(request),
            Asked::OnCluster(asked) => asked.0.prepare(&asked.1)?.for_kafka(&asked.1, "this request")?,
        };
        match fitted.topics.iter().find(|topic| !topic.configs.is_empty() || topic.manual.is_some()) {
            Some(topic) => {
                let held = if topic.manual.is_some() { "replica lists" } else { "configs" };
                let what = format_args!("this request cannot hold {held}; use place_input");
                Err(refused("topics", ErrorCode::InvalidRequest, what, &topic.request.name))
            }
            None => Ok(request),
        }
    }
}

impl ClusterModel<'_> {
    /// Places topics under the cluster's rules, and warns about what Kafka would reject.
    ///
    /// Without `balance`, the replicas equal those of [`place`](place()) with the same brokers, rules and seed. The
    /// result has the note `TOPIC_EXISTS` for partitions that the cluster already has.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without brokers or a seed, and the errors of [`place`](place()).
    pub fn place(&self, options: &PlaceOptions) -> Result<Placement, Error> {
        self.place_using(options, Placers::CURRENT)
    }

    fn place_using(&self, options: &PlaceOptions, placers: Placers) -> Result<Placement, Error> {
        let Prepared { request, fitted, manual, unplaceable, unfit_leaders } =
            self.prepare_using(options, placers)?;
        let placed = if options.balance {
            self.balanced(&request, &manual, &fitted.topics, options, placers)
        } else {
            place_beside(&request, &|index| manual.outcome(index))
        };
        // The index of a topic in the request is not that in its file.
        let mut placement = placed.map_err(|it| {
            if options.is_desired_state() && it.topic().is_some() { it.with_field("topics") } else { it }
        })?;
        if !manual.is_empty() && !options.balance {
            // The lists may use a stopped broker that the placer was not given.
            let selection = options.selection();
            let allowed = self.brokers().iter().filter(|broker| selection.allows(broker.id));
            placement.brokers = Cluster::new(allowed.cloned().collect())?;
        }
        for (index, error) in unplaceable {
            placement.topics.get_mut(index).into_iter().for_each(|topic| topic.outcome = Err(error.clone()));
        }
        for (answer, topic) in placement.topics.iter_mut().zip(fitted.topics) {
            let Ok(placed) = &mut answer.outcome else { continue };
            if !placed.manual {
                move_from_lead(&mut placed.assignment, &unfit_leaders);
            }
            let start = placed.assignment.start() as usize;
            let existing = self
                .topic(&answer.name)
                .filter(|it| it.shows_all_partitions() && it.partitions.len() == start);
            let existing = existing.iter().flat_map(|topic| &topic.partitions);
            placed.existing_replicas = existing.map(|now| now.target().into_owned()).collect();
            placed.partition_bytes = (placers.replica_bytes)(&topic, self.topic(&answer.name));
            placed.configs = topic.configs;
        }
        placement.existing = options.is_desired_state().then_some(fitted.comparison.existing);
        placement.notes = fitted.notes;
        placement.edit_findings(|findings| {
            // The selection may have left out the only pod that has a rule.
            findings.retain(|it| it.code != FindingCode::PodsWithoutRule || self.rules().is_empty());
            findings.splice(..0, fitted.findings);
        });
        placement.cluster_id.clone_from(&self.details.cluster_id);
        placement.shows_check = true;
        placement.max_disk_percent = options.max_disk_percent;
        placement.allows_protected_growth = options.allow_protected_growth;
        self.check_placement(&mut placement, options);
        Ok(placement)
    }

    fn balanced(
        &self,
        request: &PlaceRequest,
        manual: &ManualTopics,
        topics: &[NewTopic],
        options: &PlaceOptions,
        placers: Placers,
    ) -> Result<Placement, Error> {
        let none = ClusterState::default();
        let (current, limits) = (self.topics().unwrap_or(&none), self.disk_limits(options.max_disk_percent));
        let sizes = &*sizes_or_directories(self.sizes().unwrap_or(&NO_SIZES), &limits);
        let with_bytes = |topic: &NewTopic| {
            let existing = self.topic(&topic.request.name);
            (existing, (placers.replica_bytes)(topic, existing))
        };
        let known: Vec<_> = topics.iter().map(with_bytes).collect();
        let doubts = &self.placer_doubts(options.max_disk_percent);
        let mut placement = self.cluster.judged(|judge| {
            let (rules, totals) = (&self.cluster.rules, self.totals());
            let ledger = self.known_with_cache(judge, &limits).ledger();
            let loaded = Loaded { judge, rules, current, sizes, totals, ledger, doubts };
            place_balanced(request, manual, &known, &options.selection(), loaded, placers.balance)
        })?;
        // The caller knows of the other doubts, but may take this broker for a new one.
        let mut unused = doubts.brokers_with(Doubt::LooksDrained);
        unused.retain(|id| placement.placed().all(|(_, topic)| !topic.assignment.flat().contains(id)));
        placement.edit_findings(|findings| findings.extend(left_out(unused, Doubt::LooksDrained)));
        Ok(placement)
    }

    /// Checks a placement now, unless it has itself all that is known and can be checked on demand.
    fn check_placement(&self, placement: &mut Placement, options: &PlaceOptions) {
        let details = placement.details();
        let has_more_facts = self.topics().is_some()
            || self.sizes().is_some()
            || !self.details.disks.is_empty()
            || self.min_isr.is_some()
            || self.published.is_some()
            || !self.cluster.marks.is_empty()
            || !self.details.unknown.is_empty()
            || !placement.notes.is_empty()
            || !self.notes_on(&[]).is_empty();
        let has_options = options.balance
            || options.allow_protected_growth
            || !options.selection().is_all()
            || details.configs().next().is_some()
            || placement.placed().any(|(_, topic)| topic.manual);
        if !has_more_facts && !has_options {
            return;
        }
        match self.review(Proposal::new(&placement.rows(), &details), options.max_disk_percent) {
            Ok(Validation { findings, not_checked, disks, .. }) => {
                placement.set_check(PlacementCheck { findings, not_checked });
                if let Some(balance) = &mut placement.balance {
                    balance.disks = disks;
                }
            }
            Err(error) => placement.set_check(PlacementCheck::of_conflict(&error)),
        }
    }

    /// Places more partitions of an existing topic, with its replication factor. The topics of `options` are ignored.
    ///
    /// # Errors
    /// Returns `UNKNOWN_TOPIC_OR_PARTITION`; `INVALID_REQUEST` if the inputs do not show the topic's partition count;
    /// and the errors of [`place`](Self::place).
    pub fn add_partitions(
        &self,
        topic: &str,
        partitions: Partitions,
        options: &PlaceOptions,
    ) -> Result<Placement, Error> {
        self.place(&self.growing(topic, partitions, None, options)?)
    }

    /// Returns the options with the growth of an existing topic as their only topic.
    fn growing(
        &self,
        topic: &str,
        partitions: Partitions,
        expected_bytes: Option<u64>,
        options: &PlaceOptions,
    ) -> Result<PlaceOptions, Error> {
        self.current()?;
        let state = self.topic(topic).ok_or_else(|| self.no_such_topic("topic", topic))?;
        let mut grown = NewTopic::from(growth(state, partitions, partition_count(state)?));
        grown.expected_bytes = expected_bytes;
        let mut options = options.clone();
        options.topics.clear();
        options.desired.clear();
        options.wanted.push(Wanted::Placed(grown));
        Ok(options)
    }

    /// Runs `place` or `addPartitions` on plain data.
    ///
    /// # Errors
    /// Returns their errors, with the field path.
    pub fn place_value(&self, name: &str, request: &Value) -> Result<Placement, Error> {
        self.place_value_using(name, request, Placers::CURRENT)
    }

    /// Like `place` on plain data, but always shows the check. JavaScript calls this when it first reads the verdict of
    /// a bare request.
    pub(crate) fn checked_place(&self, request: &Value) -> Result<Placement, Error> {
        Ok(Placement { shows_check: true, ..self.place_value("place", request)? })
    }

    pub(crate) fn place_value_using(
        &self,
        name: &str,
        request: &Value,
        placers: Placers,
    ) -> Result<Placement, Error> {
        if name != "addPartitions" {
            return match self.read_placement(&PLACE, request, placers)? {
                Asked::Plain(request) => place(&request),
                Asked::OnCluster(asked) => {
                    let (model, options) = &*asked;
                    let has_state =
                        model.sizes().is_some() || model.topics().is_some_and(|it| !it.topics.is_empty());
                    let has_cluster = self.has_brokers || request.at("brokers").is_some_and(is_cluster);
                    let shows_check = has_cluster || has_state || needs_model(request);
                    Ok(Placement { shows_check, ..model.place_using(options, placers)? })
                }
            };
        }
        let (model, options) = self.read_options(&ADD_PARTITIONS, request)?;
        ADD_PARTITIONS.open(request, |object| {
            let topic = topic_name(&object.required("topic", "the name of an existing topic")?)?;
            let (partitions, bytes) = (partitions_in(&object)?, expected_bytes_in(&object)?);
            model.place_using(&model.growing(topic, partitions, bytes, &options)?, placers)
        })
    }

    /// Like [`place_flat`](crate::api::place_flat()), but accepts every input that [`place_input`] does.
    ///
    /// # Errors
    /// Returns the errors of [`place_input`].
    pub fn place_flat(&self, request: &Value) -> Result<FlatPlacement, Error> {
        self.place_value("place", request).map(FlatPlacement)
    }
}
