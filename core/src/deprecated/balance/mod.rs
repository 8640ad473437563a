//! The balanced placer of version 0.4, frozen.
//!
//! That version pickled a placement as its cluster and request, so loading the pickle places the topics again. Every
//! constant, tie and random draw here decides those replicas, and must not change. For that reason this module shares no
//! decision with `reassign::creation`. Only Python needs it, so WebAssembly leaves it out.

mod leaders;
mod nodes;
mod replicas;

use alloc::{vec, vec::Vec};
use core::cmp::Reverse;
use xxhash_rust::xxh3::xxh3_64_with_seed;

use self::nodes::{Dice, Node, Nodes};
use crate::{
    api::{
        ClusterModel, Placement,
        placement::placers::{Placers, omit_stopped_in_unknown_racks},
    },
    error::Error,
    placement::Assignment,
    reassign::{BalanceRequest, Balanced, NewPartitions},
    sorting::OrderBy as _,
    value::Value,
};

impl ClusterModel<'_> {
    /// Like [`place_value`](Self::place_value), with the decisions of version 0.4.
    #[doc(hidden)]
    pub fn place_as_version_0_4(&self, name: &str, request: &Value) -> Result<Placement, Error> {
        self.place_value_using(
            name,
            request,
            Placers { balance, omit_stopped: omit_stopped_in_unknown_racks },
        )
    }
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
