//! Every call by its name: what a binding calls that has plain data and wants plain data.

use core::marker::PhantomData;

use super::{Receive, Reply, reply::AsReply, request::object::text_from};
use crate::{
    api,
    error::{Error, ErrorCode},
    value::Value,
};

/// What a call was given. Missing arguments are null.
struct Arguments<'a>(&'a [Value]);

impl<'a> Arguments<'a> {
    fn at(&self, place: usize) -> &'a Value {
        self.0.get(place).unwrap_or(&Value::Null)
    }

    /// The request of a call that takes nothing else.
    fn request(&self) -> &'a Value {
        self.at(0)
    }
}

type Call<R> = fn(&Arguments<'_>, R) -> Result<<R as Receive>::Received, Error>;

/// The calls, for what takes their answers: one line each.
struct Calls<R>(PhantomData<R>);

impl<R: Receive> Calls<R> {
    const TABLE: &'static [(&'static str, Call<R>)] = &[
        ("place", |it, to| Ok(to.data(api::place(&api::PlaceRequest::from_input(it.request())?)?))),
        ("readBrokers", |it, to| {
            Ok(to.data(api::read_brokers(&api::BrokersRequest::from_values(it.at(0), it.at(1))?)?))
        }),
        ("readMetadata", |it, to| {
            Ok(to.data(api::read_metadata(text_from("metadata", "the metadata", it.at(0))?)?))
        }),
        ("toReassignmentJson", |it, to| Ok(to.text(api::reassignment_json(it.at(0))?))),
        ("toReplicaAssignment", |it, to| Ok(to.text(api::replica_assignment(it.at(0), it.at(1))?))),
        ("toClientCall", |it, to| Ok(to.text(api::client_call(it.at(0), it.at(1), it.at(2))?))),
        ("parse", |it, to| Ok(to.data(api::parse(&api::ParseRequest::from_value(it.request())?)?))),
        ("convert", |it, to| Ok(to.text(api::convert(&api::ConvertRequest::from_value(it.request())?)?))),
        ("snapshot", |it, to| Ok(to.text(api::snapshot(&api::SnapshotRequest::from_value(it.request())?)))),
        ("generate", |it, to| Ok(to.data(api::generate(api::GenerateRequest::from_value(it.request())?)?))),
        ("generateText", |it, to| {
            Ok(to.text(api::generate(api::GenerateRequest::from_value(it.request())?)?.to_text()))
        }),
        ("isolate", |it, to| {
            Ok(to.data(api::reassign(&api::ReassignRequest::from_value(
                api::Purpose::Isolate,
                it.request(),
            )?)?))
        }),
        ("drain", |it, to| {
            Ok(to.data(api::reassign(&api::ReassignRequest::from_value(api::Purpose::Drain, it.request())?)?))
        }),
        ("fill", |it, to| {
            Ok(to.data(api::reassign(&api::ReassignRequest::from_value(api::Purpose::Fill, it.request())?)?))
        }),
        ("fix", |it, to| {
            Ok(to.data(api::reassign(&api::ReassignRequest::from_value(api::Purpose::Fix, it.request())?)?))
        }),
        ("changeReplicationFactor", |it, to| {
            Ok(to.data(api::reassign(&api::ReassignRequest::from_value(
                api::Purpose::ChangeReplicationFactor,
                it.request(),
            )?)?))
        }),
        ("balanceLeaders", |it, to| {
            Ok(to.data(api::reassign(&api::ReassignRequest::from_value(
                api::Purpose::BalanceLeaders,
                it.request(),
            )?)?))
        }),
        ("batches", |it, to| Ok(to.data(api::batches(&api::BatchesRequest::from_value(it.request())?)?))),
        ("rollback", |it, to| Ok(to.data(api::rollback(&api::RollbackRequest::from_value(it.request())?)?))),
        ("elect", |it, to| Ok(to.data(api::elect(&api::ElectRequest::from_value(it.request())?)))),
        ("diff", |it, to| Ok(to.data(api::diff(&api::DiffRequest::from_value(it.request())?)?))),
        ("validate", |it, to| Ok(to.data(api::validate(&api::ValidateRequest::from_value(it.request())?)?))),
        ("audit", |it, to| Ok(to.data(api::audit(&api::AuditRequest::from_value(it.request())?)?))),
        ("preflight", |it, to| {
            Ok(to.data(api::preflight(&api::PreflightRequest::from_value(it.request())?)?))
        }),
        ("compare", |it, to| Ok(to.data(api::compare(&api::CompareRequest::from_value(it.request())?)?))),
        ("rollout", |it, to| Ok(to.data(api::rollout(&api::RolloutRequest::from_value(it.request())?)?))),
        ("blastRadius", |it, to| {
            Ok(to.data(api::blast_radius(&api::BlastRadiusRequest::from_value(it.request())?)?))
        }),
        ("explain", |it, to| Ok(to.data(api::explain(&api::ExplainRequest::from_value(it.request())?)?))),
        ("impact", |it, to| Ok(to.data(api::impact(&api::ImpactRequest::from_value(it.request())?)?))),
        ("findStrays", |it, to| {
            Ok(to.data(api::find_strays(&api::FindStraysRequest::from_value(it.request())?)?))
        }),
        ("topicHash", |it, to| {
            Ok(to.data(api::topic_hash(&api::TopicHashRequest::from_value(it.request())?)))
        }),
        ("topicHashes", |it, to| {
            Ok(to.data(api::topic_hashes(&api::TopicHashesRequest::from_value(it.request())?)?))
        }),
        ("groupHash", |it, to| {
            Ok(to.data(api::group_hash(&api::GroupHashRequest::from_value(it.request())?)))
        }),
        ("followerStart", |it, to| {
            Ok(to.data(api::follower_start(&api::FollowerStartRequest::from_value(it.request())?)?))
        }),
        ("partitionFor", |it, to| {
            Ok(to.data(api::partition_for(api::PartitionForRequest::from_value(it.request())?)))
        }),
        ("assignPartitions", |it, to| {
            Ok(to.data(api::assign_partitions(&api::AssignPartitionsRequest::from_value(it.request())?)))
        }),
        ("keyGrowth", |it, to| {
            Ok(to.data(api::key_growth(&api::KeyGrowthRequest::from_value(it.request())?)))
        }),
        ("copyTime", |it, to| Ok(to.data(api::copy_time(&api::CopyTimeRequest::from_value(it.request())?)))),
    ];
}

/// Calls a function of this façade by its name. Missing arguments are null.
///
/// Each takes one request, but for these:
///
/// | name | arguments |
/// |---|---|
/// | `readBrokers` | text, `{racks, pods}` |
/// | `readMetadata` | text |
/// | `toReassignmentJson` | a placement or plan |
/// | `toReplicaAssignment` | a placement or plan, a topic's name |
/// | `toClientCall` | a placement or plan, a client, its call |
///
/// # Errors
/// Those of the function; `INVALID_REQUEST` for a name that is not there.
pub fn call(name: &str, arguments: &[Value]) -> Result<Reply, Error> {
    call_with(name, arguments, AsReply)
}

/// The same for a runtime that takes answers with a serializer of its own.
///
/// # Errors
/// As [`call`].
pub fn call_with<R: Receive>(name: &str, arguments: &[Value], receiver: R) -> Result<R::Received, Error> {
    match Calls::TABLE.iter().find(|(own, _)| *own == name) {
        Some((_, call)) => call(&Arguments(arguments), receiver),
        None => Err(Error::new(ErrorCode::InvalidRequest, format_args!("there is no call {name}"))),
    }
}

/// The names of all calls.
///
/// ```
/// assert!(podstripe::api::calls().any(|name| name == "blastRadius"));
/// ```
pub fn calls() -> impl Iterator<Item = &'static str> {
    Calls::<AsReply>::TABLE.iter().map(|(name, _)| *name)
}
