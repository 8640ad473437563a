//! Every call by its name: what a binding calls that has plain data and wants plain data.

#[cfg(feature = "schema")]
use alloc::vec::Vec;
use core::marker::PhantomData;
#[cfg(feature = "schema")]
use schemars::{JsonSchema, Schema, SchemaGenerator};

use super::{
    Receive, Reply,
    audit::{current, preflight},
    blast_radius::{
        can_restart::{self, Restarting},
        compare, request as radius, rollout,
    },
    documents::{convert::parsed, snapshot::snapshot_from_value},
    execute::{apply, create, publish},
    hashes::cluster as hashes,
    impact::report::{self, GivenPlan},
    model::{cluster::ClusterModel, new_brokers::NewBrokers, options::Options},
    placement::generate,
    plan_checks::validate,
    reassign::{
        batches, elect,
        planners::{self, Purpose},
        rollback,
    },
    recommend,
    reply::AsReply,
    request::{declared::Signature, object::text_from},
    strays,
};
#[cfg(feature = "schema")]
use super::{
    clients::{assign_partitions, key_growth, partition_for},
    documents::{convert, merge, snapshot},
    execute::{deploy, lease, probe, save_plan},
    hashes::single,
    impact::{copy_time, follower_start},
    model::load,
    placement::place_options,
    plan_checks::diff,
};
use crate::{
    api,
    error::{Error, ErrorCode},
    value::{ToJson as _, Value},
};

/// What a call was given. Missing arguments are null.
struct Arguments<'a> {
    values: &'a [Value],
    /// The cluster that the call is a method of. It is empty for a plain call.
    cluster: &'a ClusterModel<'a>,
}

impl<'a> Arguments<'a> {
    fn at(&self, place: usize) -> &'a Value {
        self.values.get(place).unwrap_or(&Value::Null)
    }

    /// Returns the request of a call that takes nothing else.
    fn request(&self) -> &'a Value {
        self.at(0)
    }

    /// Returns the cluster with the facts that the request gives, and the request's other arguments.
    fn read<O: Options>(&self, signature: &Signature) -> Result<(ClusterModel<'a>, O), Error> {
        self.cluster.with_request(signature, self.request())
    }
}

type Call<R> = fn(&Arguments<'_>, R) -> Result<<R as Receive>::Received, Error>;

/// The calls, for what takes their answers: one line each.
struct Calls<R>(PhantomData<R>);

/// Defines the dispatch table and the result schemas from one list. Each call returns `data` or `text`, and may have
/// a signature from which the bindings' request types are generated.
macro_rules! calls {
    ($it:ident: $($(#[$only:meta])? $name:literal $([$signature:expr])? => $kind:ident($result:expr),)+) => {
        impl<R: Receive> Calls<R> {
            const TABLE: &'static [(&'static str, Call<R>)] = &[$($(#[$only])? ($name, |$it, to| Ok(to.$kind($result)))),+];
        }

        /// Returns the declared fields of requests, by call, as `(name, type, documentation, is required)`.
        #[cfg(feature = "schema")]
        #[must_use]
        pub fn request_fields() -> Vec<(&'static str, Vec<(&'static str, &'static str, &'static str, bool)>)> {
            let fields = |signature: Signature| {
                signature.fields().map(|it| (it.name, it.kind, it.doc, signature.required.contains(&it.name))).collect()
            };
            alloc::vec![("load", fields(load::SIGNATURE)), ("addPartitions", fields(place_options::ADD_PARTITIONS)), $($(($name, fields($signature)),)?)+]
        }

        /// Returns the schema of each call's result. Also adds errors, snapshots and format names to the generator's
        /// definitions.
        #[cfg(feature = "schema")]
        #[allow(clippy::needless_question_mark, reason = "only some calls can fail")]
        pub fn result_schemas(generator: &mut SchemaGenerator) -> Vec<(&'static str, Schema)> {
            use crate::{api::documents::convert::WritableFormat, formats::SnapshotData};

            /// Infers the result type of a call without running it.
            fn of<T: JsonSchema>(generator: &mut SchemaGenerator, _: fn(&Arguments<'_>) -> Result<T, Error>) -> Schema {
                generator.subschema_for::<T>()
            }
            generator.subschema_for::<(ErrorCode, SnapshotData<'_>, WritableFormat, load::ClusterSummary)>();
            generator.subschema_for::<(api::PartitionRow<'_>, api::ReplicaRow<'_>)>();
            alloc::vec![$(($name, of(generator, |$it| Ok($result)))),+]
        }
    };
}

calls! { it:
    "place" [place_options::PLACE] => data(it.cluster.place_value("place", it.request())?),
    "readBrokers" => data(api::read_brokers(&api::BrokersRequest::from_values(it.at(0), it.at(1))?)?),
    "readMetadata" => data(api::read_metadata(text_from("metadata", "the metadata", it.at(0))?)?),
    "toReassignmentJson" => text(api::reassignment_json(it.at(0), it.at(1))?),
    "toReplicaAssignment" => text(api::replica_assignment(it.at(0), it.at(1), it.at(2))?),
    "toClientCall" => text(api::client_call(it.at(0), it.at(1), it.at(2), it.at(3))?),
    "parse" [convert::PARSE] => data(parsed(&api::ParseRequest::from_value(it.request())?)?),
    "convert" [convert::CONVERT] => text(api::convert(&api::ConvertRequest::from_value(it.request())?)?),
    "snapshot" [snapshot::SIGNATURE] => text(snapshot_from_value(it.request())?),
    "merge" [merge::SIGNATURE] => data(api::merge(it.request())?),
    "generate" [generate::SIGNATURE] => data(generated(it)?),
    "generateText" [generate::TEXT_SIGNATURE] => text(generate::text(it.cluster, it.request())?),
    "isolate" [planners::ISOLATE] => data(it.cluster.plan(Purpose::Isolate, it.request())?),
    "drain" [planners::DRAIN] => data(it.cluster.plan(Purpose::Drain, it.request())?),
    "fill" [planners::FILL] => data(it.cluster.plan(Purpose::Fill, it.request())?),
    "fix" [planners::FIX] => data(it.cluster.plan(Purpose::Fix, it.request())?),
    "changeReplicationFactor" [planners::CHANGE_FACTOR] => data(it.cluster.plan(Purpose::ChangeReplicationFactor, it.request())?),
    "balanceLeaders" [planners::BALANCE_LEADERS] => data(it.cluster.plan(Purpose::BalanceLeaders, it.request())?),
    "rebalance" [planners::REBALANCE] => data(it.read(&planners::REBALANCE).and_then(|(it, options)| it.rebalance(&options))?),
    "batches" [batches::SIGNATURE] => data(it.read(&batches::SIGNATURE).and_then(|(it, ((plan, details), options))| it.batches_with(&plan, &details, &options))?),
    "rollback" [rollback::SIGNATURE] => data(it.read(&rollback::SIGNATURE).and_then(|(it, (plan, details))| it.rollback_with(&plan, &details))?),
    "elect" [elect::SIGNATURE] => data(it.read(&elect::SIGNATURE).and_then(|(it, plan)| it.elect(Option::as_ref(&plan)))?),
    "diff" [diff::SIGNATURE] => data(api::diff(&api::DiffRequest::read(it.cluster, it.request())?)?),
    "validate" [validate::SIGNATURE] => data(validate::read(it.cluster, it.request()).and_then(|(it, (plan, options))| it.validate(&plan, &options))?),
    "audit" [current::SIGNATURE] => data(it.read(&current::SIGNATURE).and_then(|(it, options)| it.audit(&options))?),
    "preflight" [preflight::SIGNATURE] => data(it.read(&preflight::SIGNATURE).and_then(|(it, options)| it.preflight(&options))?),
    "compare" [compare::SIGNATURE] => data(it.read(&compare::SIGNATURE).and_then(|(it, options)| it.compare(&options))?),
    "recommend" [recommend::SIGNATURE] => data(it.read(&recommend::SIGNATURE).and_then(|(it, options)| it.recommend(&options))?),
    "rollout" [rollout::SIGNATURE] => data(it.read(&rollout::SIGNATURE).and_then(|(it, options)| it.rollout(&options))?),
    "canRestart" [can_restart::SIGNATURE] => data(it.read(&can_restart::SIGNATURE).and_then(|(it, (Restarting(broker), options))| it.can_restart(broker, &options))?),
    "blastRadius" [radius::SIGNATURE] => data(it.read(&radius::SIGNATURE).and_then(|(it, (set, options))| it.blast_radius(Option::as_ref(&set), &options))?),
    "explain" [place_options::EXPLAIN] => data(it.cluster.explain_value(it.request())?),
    "impact" [report::SIGNATURE] => data(it.read(&report::SIGNATURE).and_then(|(it, ((GivenPlan { plan, has_rows }, details), options))| it.estimate(&plan, has_rows, &details, &options))?),
    "findStrays" [strays::SIGNATURE] => data(strays::read(it.cluster, it.request()).and_then(|(it, options)| it.find_strays(&options))?),
    "topicHash" [single::TOPIC] => data(api::topic_hash(&api::TopicHashRequest::from_value(it.request())?)),
    "topicHashes" [hashes::SIGNATURE] => data(it.read(&hashes::SIGNATURE).and_then(|(it, ())| it.topic_hashes())?),
    "groupHash" [single::GROUP] => data(api::group_hash(&api::GroupHashRequest::from_value(it.request())?)),
    "followerStart" [follower_start::SIGNATURE] => data(api::follower_start(&api::FollowerStartRequest::from_value(it.request())?)?),
    "partitionFor" [partition_for::SIGNATURE] => data(api::partition_for(api::PartitionForRequest::from_value(it.request())?)),
    "assignPartitions" [assign_partitions::SIGNATURE] => data(api::assign_partitions(&api::AssignPartitionsRequest::from_value(it.request())?)),
    "keyGrowth" [key_growth::SIGNATURE] => data(api::key_growth(&api::KeyGrowthRequest::from_value(it.request())?)),
    "copyTime" [copy_time::SIGNATURE] => data(api::copy_time(&api::CopyTimeRequest::from_value(it.request())?)),
    "savePlan" [save_plan::SIGNATURE] => text(it.cluster.save_plan_from(it.request())?),
    "applyStep" [apply::SIGNATURE] => data(apply::step_from_value(it.request())?),
    #[cfg(feature = "deploy-calls")]
    "deployStep" [deploy::SIGNATURE] => data(api::deploy_step(&api::DeployRequest::from_value(it.request())?)?),
    #[cfg(feature = "deploy-calls")]
    "probeStep" [probe::STEP] => data(api::probe_step(&api::ProbeRequest::from_value(it.request())?)?),
    #[cfg(feature = "deploy-calls")]
    "probeVerdict" [probe::VERDICT] => data(api::probe_verdict(&api::ProbeVerdictRequest::from_value(it.request())?)),
    "leaseStep" [lease::SIGNATURE] => data(api::lease_step(&api::LeaseRequest::from_value(it.request())?)?),
    "publishStep" [publish::SIGNATURE] => data(publish::publish_step(it.cluster, it.request())?),
    "createStep" [create::SIGNATURE] => data(create::create_step(it.cluster, it.request())?),
}

fn generated(arguments: &Arguments<'_>) -> Result<api::Generated, Error> {
    let (model, options) = generate::read(arguments.cluster, generate::SIGNATURE, arguments.request())?;
    model.generate(&options)
}

/// Calls an API function by name. Missing arguments are null.
///
/// Each function takes one request, except for these:
///
/// | name | arguments |
/// |---|---|
/// | `readBrokers` | text, `{racks, pods}` |
/// | `readMetadata` | text |
/// | `toReassignmentJson` | a placement or plan, `{allowErrors}` |
/// | `toReplicaAssignment` | a placement or plan, a topic's name, `{allowErrors}` |
/// | `toClientCall` | a placement or plan, a client, its call, `{allowErrors}` |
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
    ClusterModel::default().dispatch(name, arguments, receiver)
}

impl ClusterModel<'_> {
    /// Like [`call`], with this cluster's facts as the defaults of the request. A call that takes no cluster ignores
    /// them. It also knows `addPartitions`, `summary`, `topics`, `partitions`, `replicas`, `toExactJson`, and `toJson`
    /// with the argument `redact`.
    ///
    /// # Errors
    /// Returns the errors of [`call`].
    pub fn call(&self, name: &str, arguments: &[Value]) -> Result<Reply, Error> {
        self.call_with(name, arguments, AsReply)
    }

    /// Like [`call`](Self::call), but passes the result to a runtime's own serializer.
    ///
    /// # Errors
    /// Returns the errors of [`call`].
    pub fn call_with<R: Receive>(
        &self,
        name: &str,
        arguments: &[Value],
        receiver: R,
    ) -> Result<R::Received, Error> {
        match (name, arguments) {
            ("summary", _) => Ok(receiver.data(self.summary())),
            ("topics", _) => Ok(receiver.text(self.topics().map(|state| &state.topics).to_json())),
            ("partitions", _) => Ok(receiver.text(self.partition_table().to_json())),
            ("replicas", _) => Ok(receiver.text(self.replica_table().to_json())),
            ("addPartitions", [request, ..]) => Ok(receiver.data(self.place_value(name, request)?)),
            ("toExactJson", _) => Ok(receiver.text(self.to_exact_json())),
            ("toJson", _) => {
                Ok(receiver.text(self.to_json_value(arguments.first().unwrap_or(&Value::Null))?))
            }
            _ => self.dispatch(name, arguments, receiver),
        }
    }

    /// Runs [`adopt`](Self::adopt), [`addBrokers`](Self::add_brokers), [`takeDown`](Self::take_down) or else
    /// [`after`](Self::after) by name, on plain data.
    ///
    /// # Errors
    /// Returns their errors, or a format error.
    pub fn derive(&self, name: &str, argument: &Value) -> Result<ClusterModel<'static>, Error> {
        match name {
            "adopt" => self.adopt_value(argument),
            "addBrokers" => self.add_brokers(&NewBrokers::from_value(argument)?),
            "takeDown" => self.take_down_value(argument),
            _ => self.after_value(argument),
        }
    }

    fn dispatch<R: Receive>(&self, name: &str, values: &[Value], receiver: R) -> Result<R::Received, Error> {
        match Calls::TABLE.iter().find(|(own, _)| *own == name) {
            Some((_, call)) => call(&Arguments { values, cluster: self }, receiver),
            None if name == "checkedPlace" => {
                Ok(receiver.data(self.checked_place(values.first().unwrap_or(&Value::Null))?))
            }
            None if ["deployStep", "probeStep", "probeVerdict"].contains(&name) => {
                let message = format_args!(
                    "{name} is left out of this WebAssembly module to keep it small; podstripe-node, Python, Go and the JVM \
                     have it"
                );
                Err(Error::new(ErrorCode::InvalidRequest, message))
            }
            None => Err(Error::new(ErrorCode::InvalidRequest, format_args!("there is no call {name}"))),
        }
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
