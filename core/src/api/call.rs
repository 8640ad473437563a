//! Every call by its name: what a binding calls that has plain data and wants plain data.

use core::marker::PhantomData;
#[cfg(feature = "schema")]
use schemars::{JsonSchema, Schema, SchemaGenerator};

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

    /// Returns the request of a call that takes nothing else.
    fn request(&self) -> &'a Value {
        self.at(0)
    }
}

type Call<R> = fn(&Arguments<'_>, R) -> Result<<R as Receive>::Received, Error>;

/// The calls, for what takes their answers: one line each.
struct Calls<R>(PhantomData<R>);

/// Defines the dispatch table and the result schemas from one list. Each call returns `data` or `text`.
macro_rules! calls {
    ($it:ident: $($name:literal => $kind:ident($result:expr),)+) => {
        impl<R: Receive> Calls<R> {
            const TABLE: &'static [(&'static str, Call<R>)] = &[$(($name, |$it, to| Ok(to.$kind($result)))),+];
        }

        /// Returns the schema of each call's result. Also adds errors, snapshots and format names to the generator's
        /// definitions.
        #[cfg(feature = "schema")]
        #[allow(clippy::needless_question_mark, reason = "only some calls can fail")]
        pub fn result_schemas(generator: &mut SchemaGenerator) -> alloc::vec::Vec<(&'static str, Schema)> {
            use crate::{api::documents::convert::WritableFormat, formats::SnapshotData};

            /// Infers the result type of a call without running it.
            fn of<T: JsonSchema>(generator: &mut SchemaGenerator, _: fn(&Arguments<'_>) -> Result<T, Error>) -> Schema {
                generator.subschema_for::<T>()
            }
            generator.subschema_for::<(ErrorCode, SnapshotData<'_>, WritableFormat)>();
            alloc::vec![$(($name, of(generator, |$it| Ok($result)))),+]
        }
    };
}

calls! { it:
    "place" => data(api::place_input(it.request())?),
    "readBrokers" => data(api::read_brokers(&api::BrokersRequest::from_values(it.at(0), it.at(1))?)?),
    "readMetadata" => data(api::read_metadata(text_from("metadata", "the metadata", it.at(0))?)?),
    "toReassignmentJson" => text(api::reassignment_json(it.at(0))?),
    "toReplicaAssignment" => text(api::replica_assignment(it.at(0), it.at(1))?),
    "toClientCall" => text(api::client_call(it.at(0), it.at(1), it.at(2))?),
    "parse" => data(api::parse(&api::ParseRequest::from_value(it.request())?)?),
    "convert" => text(api::convert(&api::ConvertRequest::from_value(it.request())?)?),
    "snapshot" => text(api::snapshot(&api::SnapshotRequest::from_value(it.request())?)),
    "merge" => data(api::merge(it.request())?),
    "generate" => data(api::generate(api::GenerateRequest::from_value(it.request())?)?),
    "generateText" => text(api::generate(api::GenerateRequest::from_value(it.request())?)?.to_text()),
    "isolate" => data(plan(api::Purpose::Isolate, it)?),
    "drain" => data(plan(api::Purpose::Drain, it)?),
    "fill" => data(plan(api::Purpose::Fill, it)?),
    "fix" => data(plan(api::Purpose::Fix, it)?),
    "changeReplicationFactor" => data(plan(api::Purpose::ChangeReplicationFactor, it)?),
    "balanceLeaders" => data(plan(api::Purpose::BalanceLeaders, it)?),
    "rebalance" => data(api::rebalance(&api::RebalanceRequest::from_value(it.request())?)?),
    "batches" => data(api::batches(&api::BatchesRequest::from_value(it.request())?)?),
    "rollback" => data(api::rollback(&api::RollbackRequest::from_value(it.request())?)?),
    "elect" => data(api::elect(&api::ElectRequest::from_value(it.request())?)),
    "diff" => data(api::diff(&api::DiffRequest::from_value(it.request())?)?),
    "validate" => data(api::validate(&api::ValidateRequest::from_value(it.request())?)?),
    "audit" => data(api::audit(&api::AuditRequest::from_value(it.request())?)?),
    "preflight" => data(api::preflight(&api::PreflightRequest::from_value(it.request())?)?),
    "compare" => data(api::compare(&api::CompareRequest::from_value(it.request())?)?),
    "rollout" => data(api::rollout(&api::RolloutRequest::from_value(it.request())?)?),
    "blastRadius" => data(api::blast_radius(&api::BlastRadiusRequest::from_value(it.request())?)?),
    "explain" => data(api::explain(&api::ExplainRequest::from_value(it.request())?)?),
    "impact" => data(api::impact(&api::ImpactRequest::from_value(it.request())?)?),
    "findStrays" => data(api::find_strays(&api::FindStraysRequest::from_value(it.request())?)?),
    "topicHash" => data(api::topic_hash(&api::TopicHashRequest::from_value(it.request())?)),
    "topicHashes" => data(api::topic_hashes(&api::TopicHashesRequest::from_value(it.request())?)?),
    "groupHash" => data(api::group_hash(&api::GroupHashRequest::from_value(it.request())?)),
    "followerStart" => data(api::follower_start(&api::FollowerStartRequest::from_value(it.request())?)?),
    "partitionFor" => data(api::partition_for(api::PartitionForRequest::from_value(it.request())?)),
    "assignPartitions" => data(api::assign_partitions(&api::AssignPartitionsRequest::from_value(it.request())?)),
    "keyGrowth" => data(api::key_growth(&api::KeyGrowthRequest::from_value(it.request())?)),
    "copyTime" => data(api::copy_time(&api::CopyTimeRequest::from_value(it.request())?)),
    "savePlan" => text(api::save_plan(it.request())?),
    "applyStep" => data(api::apply_step(&api::ApplyRequest::from_value(it.request())?)?),
    "deployStep" => data(api::deploy_step(&api::DeployRequest::from_value(it.request())?)?),
    "probeStep" => data(api::probe_step(&api::ProbeRequest::from_value(it.request())?)?),
    "probeVerdict" => data(api::probe_verdict(&api::ProbeVerdictRequest::from_value(it.request())?)),
}

fn plan(purpose: api::Purpose, arguments: &Arguments<'_>) -> Result<crate::reassign::Reassigned, Error> {
    api::reassign(&api::ReassignRequest::from_value(purpose, arguments.request())?)
}

/// Calls an API function by name. Missing arguments are null.
///
/// Each function takes one request, except for these:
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
/// Returns the function's errors, or `INVALID_REQUEST` for an unknown name.
pub fn call(name: &str, arguments: &[Value]) -> Result<Reply, Error> {
    call_with(name, arguments, AsReply)
}

/// Like [`call`], but passes the result to a runtime's own serializer.
///
/// # Errors
/// Returns the errors of [`call`].
pub fn call_with<R: Receive>(name: &str, arguments: &[Value], receiver: R) -> Result<R::Received, Error> {
    match Calls::TABLE.iter().find(|(own, _)| *own == name) {
        Some((_, call)) => call(&Arguments(arguments), receiver),
        None => Err(Error::new(ErrorCode::InvalidRequest, format_args!("there is no call {name}"))),
    }
}

/// Returns the names of all calls.
///
/// ```
/// assert!(podstripe::api::calls().any(|name| name == "blastRadius"));
/// ```
pub fn calls() -> impl Iterator<Item = &'static str> {
    Calls::<AsReply>::TABLE.iter().map(|(name, _)| *name)
}
