//! The balanced placer of version 0.4, frozen.
//!
//! That version pickled a placement as its cluster and request, so loading the pickle places the topics again. Every
//! constant, tie and random draw here decides those replicas, and must not change. For that reason this module shares no
//! decision with `reassign::creation`. Only Python needs it, so WebAssembly leaves it out.

mod leaders;
mod nodes;
mod replicas;
mod topic_files;

use alloc::{vec, vec::Vec};
use core::cmp::Reverse;
use xxhash_rust::xxh3::xxh3_64_with_seed;

use self::nodes::{Dice, Node, Nodes};
use crate::{
    api::{
        ClusterModel, Placement,
        placement::{
            expected::partition_bytes,
            placers::{Placers, omit_stopped_in_unknown_racks},
        },
    },
    error::Error,
    formats::{Hints, is_cluster, read_input},
    placement::Assignment,
    reassign::{BalanceRequest, Balanced, NewPartitions},
    sorting::OrderBy as _,
    state::{BrokerList, Part},
    value::{ToJson as _, Top, Value},
};

impl ClusterModel<'_> {
    /// Like [`place_value`](Self::place_value), with the decisions of version 0.4.
    #[doc(hidden)]
    pub fn place_as_version_0_4(&self, name: &str, request: &Value) -> Result<Placement, Error> {
        let older = as_version_0_3(request)?.or_else(|| with_exact_rules(request));
        self.place_value_using(
            name,
            &topic_files::with_reduced_files(older.as_ref().unwrap_or(request))?,
            Placers {
                balance,
                replica_bytes: |topic, _| partition_bytes(topic),
                omit_stopped: omit_stopped_in_unknown_racks,
                needs_facts: false,
            },
        )
    }
}

/// Returns a request whose rules replace the cluster's entirely, as in version 0.4: also if they are an empty list, or
/// have no exemptions.
fn with_exact_rules(request: &Value) -> Option<Value> {
    let mut canary = match (request.at("canary"), request.at("rules")) {
        (Some(canary @ Value::Map(entries)), _) if !is_cluster(canary) => entries.clone(),
        (None | Some(Value::Null), Some(Value::List(_))) => vec![("interval".into(), Value::Int(0))],
        _ => return None,
    };
    canary.retain(|(_, value)| !value.is_null());
    if !canary.iter().any(|(key, _)| key == "exempt") {
        canary.push(("exempt".into(), Value::Map(Vec::new())));
    }
    let others = request.entries().iter().filter(|(key, _)| key != "canary").cloned();
    Some(Value::Map(others.chain([("canary".into(), Value::Map(canary))]).collect()))
}

/// Returns a request of version 0.3 with its brokers as a list, because that version read nothing else from an input
/// without settings. Only its `Topic` objects tell it from a later request: they have fewer fields.
fn as_version_0_3(request: &Value) -> Result<Option<Value>, Error> {
    const FIELDS: [&str; 5] =
        ["name", "partitions", "replication_factor", "start_partition", "total_partitions"];
    let (Some(Value::List(topics)), Some(brokers)) = (request.at("topics"), request.at("brokers")) else {
        return Ok(None);
    };
    let is_older = topics.iter().any(|topic| topic.entries().iter().map(|(key, _)| key.as_str()).eq(FIELDS));
    if !is_older || ["canary", "rules"].iter().filter_map(|name| request.at(name)).any(is_cluster) {
        return Ok(None);
    }
    let read = |value, part| {
        read_input(&Top::new("request", value).field(), Hints::of(part))
            .map(|mut it| it.take_facts().snapshot)
    };
    let listed = read(brokers, Part::Brokers)?;
    let current =
        request.at("current").filter(|it| is_cluster(it)).map(|it| read(it, Part::Topics)).transpose()?;
    if current.iter().chain([&listed]).any(|input| input.settings.if_any().is_some()) {
        return Ok(None);
    }
    let mut entries = request.entries().to_vec();
    for (_, value) in entries.iter_mut().filter(|(key, _)| key == "brokers") {
        *value = Value::from_json(
            "brokers",
            &BrokerList(listed.brokers.as_deref().unwrap_or_default()).to_json(),
        )?;
    }
    Ok(Some(Value::Map(entries)))
}

#[expect(clippy::needless_pass_by_value, reason = "it is a `BalanceFn`")]
fn balance(request: BalanceRequest<'_>) -> Balanced {
    let mut nodes = Nodes::new(&request);
    let before = nodes.loads();
    let mut assignments = vec![Assignment::default(); request.topics.len()];
    let mut work: Vec<_> = request.topics.iter().zip(&mut assignments).collect();
    work.order_by_key(|(topic, _)| Reverse(topic.bytes));
    for (topic, assignment) in work {
        *assignment = place(&request, &mut nodes, topic);
    }
    Balanced { assignments, before, after: nodes.loads() }
}

fn place(request: &BalanceRequest<'_>, nodes: &mut Nodes, topic: &NewPartitions<'_>) -> Assignment {
    let start = topic.specs.start;
    let mut assignment = Assignment::zeroed(start, topic.specs.partitions(), topic.replication_factor);
    let factor = assignment.replication_factor().max(1);
    let seed = (request.seed.cast_unsigned() & ((1 << 48) - 1)) ^ (u64::from(start) << 32);
    let mut dice = Dice(xxh3_64_with_seed(topic.name.as_bytes(), seed));
    let size = nodes.begin(request, topic);
    for (set, candidates) in request.candidates.iter().enumerate() {
        let specs = topic.specs.specs.iter().filter(|spec| spec.set == set);
        let count: usize = specs.clone().map(|spec| spec.count as usize).sum();
        if count == 0 {
            continue;
        }
        let mut members: Vec<&Node> = candidates.iter().filter_map(|id| nodes.get(*id)).collect();
        if members.iter().filter(|node| node.is_located).count() >= factor {
            members.retain(|node| node.is_located);
        }
        let mut chosen = replicas::pick(&members, count, factor, size, &mut dice);
        replicas::mix(&mut chosen, factor, &mut dice);
        leaders::order(&mut chosen, factor, &members, &mut dice);
        let ids: Vec<_> = chosen.iter().map(|node| node.load.broker).collect();
        let mut rows = ids.chunks_exact(factor);
        for spec in specs {
            for (row, ids) in assignment.rows_mut(spec.start, spec.count).zip(&mut rows) {
                row.copy_from_slice(ids);
                nodes.add(ids, size);
            }
        }
    }
    assignment
}
