//! Reads a generate request.

use alloc::{collections::BTreeSet, string::String, vec::Vec};

use super::placers::{Demand, omit_doubtful};
use crate::{
    analysis::Doubt,
    api::{
        model::{
            cluster::ClusterModel,
            options::{DISK_PERCENT, FLAG, Kind, NATURAL, Options, Reading, options},
        },
        request::{
            declared::{Declared, Signature, fields},
            inputs::{ids_from_input, topics_from_input},
            object::missing,
            parts,
            place::BROKER_ORDERS,
        },
    },
    cluster::{BrokerId, BrokerOrder},
    error::{Error, ErrorCode},
    placement::{CanarySpec, Spread},
    planning::{
        generate::{
            request::GenerateRequest,
            run::{Generated, generate_on},
        },
        place::request::{Algorithm, PlaceRequest},
    },
    state::{ClusterState, Part, PartitionState, takes_replicas},
    value::{Top, Value},
};

options! {
    /// Options for [`ClusterModel::generate`].
    pub struct GenerateOptions {
        /// Topic names, or the contents of a topics-to-move file. Defaults to all topics.
        topics_to_move: Option<Vec<String>> = Kind::new("topicsToMove", |field, reading| topics_from_input(field, &mut reading.notes)),
        /// The brokers to place on, as ids or a `--broker-list` string. Defaults to those that are available and not drained.
        broker_ids: Option<Vec<BrokerId>> = ORDERED_IDS,
        /// Overrides each topic's replication factor.
        replication_factor: Option<i16> = Kind::new("integer", |field, _| field.count::<i16>(i16::MAX.into(), ErrorCode::InvalidReplicationFactor)),
        /// The highest allowed disk use in percent. Needs disk capacities. Defaults to 90 for moves, unless they relieve
        /// a fuller disk.
        max_disk_percent: Option<u32> = DISK_PERCENT,
        /// The seed, which the result includes. Python and JavaScript draw one by default.
        seed: Option<i64> = Kind::new("seed", |field, _| field.wide_integer()),
        /// "striped", the default, matches the controller, and "classic" the tools up to Kafka 4.0.
        algorithm: Option<Algorithm> = Kind::new("algorithm", |field, _| field.choice(&Algorithm::NAMES)),
        /// Whether each run of partitions is placed alone, as the controller does, or each pod's partitions together.
        spread: Option<Spread> = Kind::new("spread", |field, _| field.choice(&Spread::NAMES)),
        /// Whether brokers are taken in the controller's order, which is the default, or as given.
        broker_order: Option<BrokerOrder> = Kind::new("brokerOrder", |field, _| field.choice(&BROKER_ORDERS)),
        /// Whether unknown racks are an error. Defaults to true.
        require_racks: Option<bool> = FLAG,
        /// The start index of the classic algorithm, in place of a random one.
        fixed_start_index: Option<u32> = NATURAL,
    }
}

const ORDERED_IDS: Kind<Vec<BrokerId>> = Kind::new("ids", |field, reading| {
    let order = reading.object.optional_choice("brokerOrder", &BROKER_ORDERS)?;
    if order == Some(BrokerOrder::Given) && matches!(field.value(), Value::Set(_)) {
        return Err(field.expected(format_args!("a list of broker ids, because their order matters")));
    }
    ids_from_input(field)
});

const FORMER_NAMES: &[Declared] = fields! {
    /// Deprecated: use `brokerIds`.
    broker_list: "ids",
};

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a generate request",
    groups: &[
        parts::BROKERS,
        parts::CURRENT,
        parts::LOG_DIRS,
        parts::KAFKA_VERSION,
        GenerateOptions::FIELDS,
        parts::RULES,
        parts::RACK_AWARE,
        FORMER_NAMES,
    ],
    required: &["brokers", "current"],
};

pub(crate) const TEXT_SIGNATURE: Signature = Signature {
    groups: &[
        parts::BROKERS,
        parts::CURRENT,
        parts::LOG_DIRS,
        parts::KAFKA_VERSION,
        GenerateOptions::FIELDS,
        parts::RULES,
        parts::RACK_AWARE,
        parts::EXPORT,
        FORMER_NAMES,
    ],
    ..SIGNATURE
};

/// Runs `generateText`.
pub(crate) fn text(base: &ClusterModel<'_>, request: &Value) -> Result<String, Error> {
    let (model, options) = read(base, TEXT_SIGNATURE, request)?;
    let allows_errors =
        Top::new("", request).field().open_object(SIGNATURE.what)?.flag_or("allowErrors", false)?;
    model.generate(&options)?.to_text(allows_errors)
}

/// The options, with the broker ids under either name.
struct Arguments(GenerateOptions);

impl Options for Arguments {
    fn read(reading: &mut Reading<'_>) -> Result<Self, Error> {
        let mut options = GenerateOptions::read(reading)?;
        if let Some(former) = reading.object.get("brokerList")?
            && options.broker_ids.replace((ORDERED_IDS.read)(&former, reading)?).is_some()
        {
            let message = format_args!("the broker ids are given twice; remove this deprecated field");
            return Err(former.error(ErrorCode::InvalidRequest, message));
        }
        Ok(Self(options))
    }
}

/// Reads a request.
pub(crate) fn read<'a>(
    base: &'a ClusterModel<'_>,
    mut signature: Signature,
    request: &Value,
) -> Result<(ClusterModel<'a>, GenerateOptions), Error> {
    // The former name is known only where it is used, so that error messages do not suggest it.
    if let ([current @ .., _], None) = (signature.groups, request.at("brokerList")) {
        signature.groups = current;
    }
    base.with_request(&signature, request).map(|(model, Arguments(options))| (model, options))
}

impl ClusterModel<'_> {
    /// Proposes a plan like `kafka-reassign-partitions --generate`, with pods and canary partitions.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without a seed, and the errors of [`generate`](crate::api::generate()).
    pub fn generate(&self, options: &GenerateOptions) -> Result<Generated, Error> {
        generate_on(self.generate_request(options)?, &self.known(None, None), self.cluster.marks.clone())
    }

    /// Returns the typed request, without the sizes.
    fn generate_request(&self, options: &GenerateOptions) -> Result<GenerateRequest, Error> {
        let (cluster, mut current) = (self.listed_brokers()?, self.current()?.clone());
        // Kafka's tool prints "any" unless it is asked for directories, and `apply` does not move between them.
        if let Some(sizes) = self.sizes().filter(|_| self.scope.explicit_sizes == Some(true)) {
            sizes.show_in(&mut current);
        }
        self.check_rule_is_known()?;
        let seed = options.seed.ok_or_else(|| missing("seed", "a 64-bit integer"))?;
        let defaults = PlaceRequest::new(self.brokers().to_vec(), Vec::new(), seed);
        let place = PlaceRequest {
            canary: self.has_no_rule().then(CanarySpec::default),
            rules: cluster.rules.as_slice().to_vec(),
            rack_aware: cluster.rack_aware,
            algorithm: options.algorithm.unwrap_or(defaults.algorithm),
            spread: options.spread.unwrap_or(defaults.spread),
            broker_order: options.broker_order.unwrap_or(defaults.broker_order),
            require_racks: options.require_racks.unwrap_or(true),
            fixed_start_index: options.fixed_start_index,
            ..defaults
        };
        let mut notes = self.notes_on(&[Part::Brokers, Part::Topics, Part::LogDirs]);
        let broker_ids = options.broker_ids.clone().or_else(|| {
            let mut brokers = place.brokers.clone();
            brokers.retain(takes_replicas);
            let demand = Demand { factor: highest_factor(&current, options), rack_aware: place.rack_aware };
            // Leaving out a broker with another doubt would drain it.
            let reasons = [Doubt::Retiring, Doubt::LooksDrained];
            let omitted = omit_doubtful(&mut brokers, demand, &self.placer_doubts(None), &reasons);
            let used = (!omitted.is_empty()).then(|| brokers.iter().map(|it| it.id).collect());
            notes.extend(omitted);
            used
        });
        Ok(GenerateRequest {
            topics: options.topics_to_move.clone(),
            broker_ids,
            replication_factor: options.replication_factor,
            kafka_version: self.kafka_version(),
            notes,
            disks: self.disk_limits(options.max_disk_percent),
            ..GenerateRequest::new(place, current)
        })
    }
}

/// Returns the highest replication factor that the plan needs, if there are topics to move.
fn highest_factor(current: &ClusterState, options: &GenerateOptions) -> Option<i16> {
    let names: Option<BTreeSet<_>> = options.topics_to_move.as_ref().map(|names| names.iter().collect());
    let moved =
        current.topics.iter().filter(|it| names.as_ref().is_none_or(|names| names.contains(&it.name)));
    let highest = moved.flat_map(|topic| &topic.partitions).map(PartitionState::target_count).max();
    options.replication_factor.or_else(|| highest?.try_into().ok())
}

impl GenerateRequest {
    /// Reads a request from plain data.
    ///
    /// Requires `brokers`, `current` and `seed`, and optionally `topicsToMove`, `brokerIds`, `replicationFactor`,
    /// `logDirs`, `kafkaVersion` and the fields of [`PlaceRequest`] except `topics`. `brokers`, `current`,
    /// `topicsToMove`, `brokerIds` and `logDirs` may be text. With the log directories, the current assignment shows
    /// each replica's directory, as in Kafka's tool. `brokerList` is a deprecated alias of `brokerIds`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let base = ClusterModel::default();
        let (model, options) = read(&base, SIGNATURE, request)?;
        Ok(Self { log_dirs: model.log_dirs(), ..model.generate_request(&options)? })
    }
}
