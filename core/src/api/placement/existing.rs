//! Places topics on a cluster whose rules and topics are known.

use alloc::{borrow::Cow, collections::BTreeSet, format, vec::Vec};

use super::{
    flat::FlatPlacement,
    place_options::{ADD_PARTITIONS, PLACE, PlaceOptions},
    placers::Placers,
    prepared::{Asked, Prepared},
    wanted::{NewTopic, growth, no_such_topic, partition_count},
};
use crate::{
    analysis::{Controller, Creation, Finding, FindingCode, Judge, Ledger, Severity, check_creations},
    api::{model::cluster::ClusterModel, request::place::partitions_in},
    error::{Error, ErrorCode, count_of},
    formats::{refused, topic_name},
    planning::place::{
        balanced::{Loaded, place_balanced},
        request::{Partitions, PlaceRequest},
        result::Placement,
        run::place,
        warning::{PlacementWarning, WarningKind},
    },
    state::{ClusterState, Row, Sizes, SizesBuilder},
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
    /// Returns the errors of [`from_value`](Self::from_value), or a format error. `balance` and configs are errors,
    /// because this type cannot hold them; use [`place_input`].
    pub fn from_input(value: &Value) -> Result<Self, Error> {
        let base = ClusterModel::default();
        let (request, fitted) = match base.read_placement(&PLACE, value)? {
            Asked::Plain(request) => return Ok(request),
            Asked::OnCluster(asked) => asked.0.prepare(&asked.1)?.for_kafka(&asked.1, "this request")?,
        };
        match fitted.topics.iter().find(|topic| !topic.configs.is_empty()) {
            Some(topic) => {
                let what = "this request cannot hold configs; use place_input";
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
        let Prepared { request, fitted, unplaceable } = self.prepare_using(options, placers)?;
        let placed = if options.balance {
            self.balanced(&request, &fitted.topics, options, placers)
        } else {
            place(&request)
        };
        // The index of a topic in the request is not that in its file.
        let mut placement = placed.map_err(|it| {
            if options.is_desired_state() && it.topic().is_some() { it.with_field("topics") } else { it }
        })?;
        for (index, error) in unplaceable {
            placement.topics.get_mut(index).into_iter().for_each(|topic| topic.outcome = Err(error.clone()));
        }
        for (answer, topic) in placement.topics.iter_mut().zip(fitted.topics) {
            let Ok(placed) = &mut answer.outcome else { continue };
            let start = placed.assignment.start() as usize;
            let existing = self
                .topic(&answer.name)
                .filter(|it| it.shows_all_partitions() && it.partitions.len() == start);
            let existing = existing.iter().flat_map(|topic| &topic.partitions);
            placed.existing_replicas = existing.map(|now| now.target().into_owned()).collect();
            (placed.partition_bytes, placed.configs) = (partition_bytes(&topic), topic.configs);
        }
        placement.existing = options.is_desired_state().then_some(fitted.comparison.existing);
        placement.notes = fitted.notes;
        // The selection may have left out the only pod that has a rule.
        placement.warnings.retain(|it| it.kind != WarningKind::PodsWithoutRule || self.rules().is_empty());
        placement.warnings.splice(..0, fitted.warnings);
        self.check_placement(&mut placement, options)?;
        Ok(placement)
    }

    fn balanced(
        &self,
        request: &PlaceRequest,
        topics: &[NewTopic],
        options: &PlaceOptions,
        placers: Placers,
    ) -> Result<Placement, Error> {
        let none = ClusterState::default();
        let (current, sizes) = (self.topics().unwrap_or(&none), &*self.sizes_or_directories());
        let known: Vec<_> =
            topics.iter().map(|it| (self.topic(&it.request.name), partition_bytes(it))).collect();
        self.cluster.judged(|judge| {
            let ledger = Ledger::new(current, sizes, &self.disk_limits(options.max_disk_percent));
            let (rules, drained) = (&self.cluster.rules, self.drained());
            place_balanced(
                request,
                &known,
                &options.selection(),
                Loaded { judge, rules, current, sizes, ledger, drained },
                placers.balance,
            )
        })
    }

    /// Returns the sizes, or else the directories whose capacity and free space are known.
    fn sizes_or_directories(&self) -> Cow<'_, Sizes> {
        self.read_sizes().map_or_else(
            || {
                let mut builder = SizesBuilder::default();
                for disk in &self.details.disks {
                    builder.add_dir(disk.broker, &disk.log_dir, None);
                }
                Cow::Owned(builder.finish())
            },
            Cow::Borrowed,
        )
    }

    fn drained(&self) -> &[i32] {
        self.published.as_ref().map_or(&[], |published| &published.drained)
    }

    /// Adds warnings about what Kafka would reject, and about full disks, drained brokers and lost racks.
    fn check_placement(&self, placement: &mut Placement, options: &PlaceOptions) -> Result<(), Error> {
        let is_chosen = options.balance || !options.selection().is_all();
        let details = placement.details();
        if self.topics().is_none()
            && self.sizes().is_none()
            && self.min_isr.is_none()
            && !is_chosen
            && details.configs().next().is_none()
        {
            return Ok(());
        }
        // What moves have yet to copy takes a pass over all partitions, which only `balance` makes anyway.
        let moving = self.topics().filter(|_| options.balance);
        let (none, sizes) = (ClusterState::default(), &*self.sizes_or_directories());
        let mut ledger =
            Ledger::new(moving.unwrap_or(&none), sizes, &self.disk_limits(options.max_disk_percent));
        let rows = placement.rows();
        let creations = rows.chunk_by(|left, right| left.topic == right.topic).filter_map(|rows| {
            let first = rows.first()?;
            let existing = self.topic(first.topic);
            // The note `TOPIC_EXISTS` covers partitions that exist.
            let exists = existing
                .and_then(|it| it.partitions.last())
                .is_some_and(|it| it.partition >= first.partition);
            (!exists).then(|| Creation { rows, existing, details: details.of(first.topic) })
        });
        let creations: Vec<Creation<'_>> = creations.collect();
        let mut warnings = self.cluster.judged(|judge| {
            let findings =
                check_creations(&creations, self.controller(Some(judge)), &mut ledger, &mut Vec::new());
            // Each placer reports the stopped brokers that it uses.
            let is_new =
                |it: &&Finding| it.code != FindingCode::UnavailableBroker || it.severity == Severity::Error;
            let warnings = findings.iter().filter(is_new).filter_map(PlacementWarning::of_finding);
            Ok(warnings.chain(is_chosen.then(|| narrow(judge, &rows)).flatten()).collect::<Vec<_>>())
        })?;
        let used: BTreeSet<i32> = rows
            .iter()
            .flat_map(|row| row.replicas)
            .copied()
            .filter(|id| self.drained().contains(id))
            .collect();
        warnings.extend(PlacementWarning::about_brokers(
            WarningKind::UnavailableBrokersListed,
            used.into_iter().collect(),
            "drained, but assigned replicas",
        ));
        placement.warnings.append(&mut warnings);
        placement
            .balance
            .iter_mut()
            .filter(|_| self.read_sizes().is_some())
            .for_each(|balance| balance.disks = ledger.rows());
        Ok(())
    }

    /// Returns what the checks of a creation need to know.
    pub(crate) fn controller<'c>(&'c self, judge: Option<&'c Judge<'c>>) -> Controller<'c> {
        let version = self.known_version().map(|_| self.kafka_version());
        let has_all_topics =
            self.topics().is_some() && !self.scope.has_implied_topics && self.notes.topic_filter().is_none();
        Controller { judge, current: self.topics(), has_all_topics, min_isr: self.min_isr, version }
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
        self.place(&self.growing(topic, partitions, options)?)
    }

    /// Returns the options with the growth of an existing topic as their only topic.
    fn growing(
        &self,
        topic: &str,
        partitions: Partitions,
        options: &PlaceOptions,
    ) -> Result<PlaceOptions, Error> {
        self.current()?;
        let state = self.topic(topic).ok_or_else(|| no_such_topic("topic", topic))?;
        Ok(options.clone().desired([]).topics([growth(state, partitions, partition_count(state)?)]))
    }

    /// Runs `place` or `addPartitions` on plain data.
    ///
    /// # Errors
    /// Returns their errors, with the field path.
    pub fn place_value(&self, name: &str, request: &Value) -> Result<Placement, Error> {
        self.place_value_using(name, request, Placers::CURRENT)
    }

    pub(crate) fn place_value_using(
        &self,
        name: &str,
        request: &Value,
        placers: Placers,
    ) -> Result<Placement, Error> {
        if name != "addPartitions" {
            return match self.read_placement(&PLACE, request)? {
                Asked::Plain(request) => place(&request),
                Asked::OnCluster(asked) => asked.0.place_using(&asked.1, placers),
            };
        }
        let (model, options) = self.read_options(&ADD_PARTITIONS, request)?;
        ADD_PARTITIONS.open(request, |object| {
            let topic = topic_name(&object.required("topic", "the name of an existing topic")?)?;
            model.place_using(&model.growing(topic, partitions_in(&object)?, &options)?, placers)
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

/// Returns a partition's share of the bytes that its topic expects.
fn partition_bytes(topic: &NewTopic) -> Option<u64> {
    let total = match topic.request.partitions {
        Partitions::New(count) => count.saturating_add(topic.request.start_partition),
        Partitions::Total(total) => total,
    };
    Some(topic.expected_bytes?.div_ceil(total.max(1).unsigned_abs().into()))
}

/// Warns about partitions that would span more racks if all brokers could be used.
fn narrow(judge: &Judge<'_>, rows: &[Row<'_>]) -> Option<PlacementWarning> {
    let is_narrow = |row: &&Row<'_>| {
        let set = judge.set_for(row.topic, row.partition).unwrap_or(0);
        judge.narrow(set, row.replicas).or_else(|| judge.crowded(set, row.replicas)).is_some()
    };
    let count = rows.iter().filter(is_narrow).count();
    let message = format!(
        "the brokers that are excluded, stopping or cordoned leave too few racks for {}, so replicas share a rack",
        count_of("partition", count)
    );
    (count > 0).then(|| PlacementWarning::new(WarningKind::RacksNarrow, message))
}
