//! Reads a generate request.

use alloc::vec::Vec;

use crate::{
    api::{
        PlaceRequest,
        request::{
            inputs::{
                brokers_from_input, ids_from_input, state_from_input, storage_from, topics_from_input,
                version_from,
            },
            object::requested,
            place::OPTIONS,
        },
    },
    cluster::BrokerOrder,
    error::{Error, ErrorCode},
    planning::generate::request::GenerateRequest,
    value::{Value, same_name},
};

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
        let own = [
            "brokers",
            "current",
            "topicsToMove",
            "brokerIds",
            "replicationFactor",
            "logDirs",
            "kafkaVersion",
            "maxDiskPercent",
        ];
        // Known only where it is used, so that error messages do not suggest it.
        let alias =
            request.entries().iter().any(|(key, _)| same_name("brokerList", key)).then_some("brokerList");
        requested(request, "a generate request", &[&own, &OPTIONS, alias.as_slice()], |object| {
            let mut notes = Vec::new();
            let brokers = object.required("brokers", "the brokers, as a list or text")?;
            let brokers = brokers_from_input(&brokers, &mut notes)?;
            let current = object.required("current", "the current topics, as data or text")?;
            let mut current = state_from_input(&current, &mut notes)?;
            let (log_dirs, disks) = storage_from(&object, &mut notes)?;
            if let Some(log_dirs) = &log_dirs {
                log_dirs.show_in(&mut current);
            }
            let mut place = PlaceRequest::new(brokers, Vec::new(), 0);
            place.read_options(&object)?;
            let mut request = Self::new(place, current);
            if let Some(topics) = object.get("topicsToMove")? {
                request.topics = Some(topics_from_input(&topics, &mut notes)?);
            }
            let (ids, former) = (object.get("brokerIds")?, object.get("brokerList")?);
            if let (Some(_), Some(former)) = (ids, former) {
                let message = format_args!("the broker ids are given twice; remove this deprecated field");
                return Err(former.error(ErrorCode::InvalidRequest, message));
            }
            if let Some(ids) = ids.or(former) {
                if request.place.broker_order == BrokerOrder::Given && matches!(ids.value(), Value::Set(_)) {
                    return Err(
                        ids.expected(format_args!("a list of broker ids, because their order matters"))
                    );
                }
                request.broker_ids = Some(ids_from_input(&ids)?);
            }
            if let Some(factor) = object.get("replicationFactor")? {
                let outside = ErrorCode::InvalidReplicationFactor;
                request.replication_factor = Some(factor.count(i16::MAX.into(), outside)?);
            }
            request.kafka_version = version_from(&object)?;
            (request.notes, request.log_dirs, request.disks) = (notes, log_dirs, disks);
            Ok(request)
        })
    }
}
