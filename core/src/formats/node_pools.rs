//! Strimzi node pools, as `kubectl get kafkanodepools` prints them. Each pool with the broker role is a pod.

use alloc::{collections::BTreeMap, string::String, vec, vec::Vec};

use super::text::{Line, invalid, is_node_pool_heading};
use crate::{
    cluster::BrokerId,
    error::Error,
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
    value::{Field, quoted},
};

type Pods = BTreeMap<BrokerId, Option<String>>;

/// Reads a `KafkaNodePool` resource or a list of them.
pub(super) fn node_pools_from(field: &Field<'_>) -> Result<Pods, Error> {
    let pools: Vec<Field<'_>> = match field.open_object("node pools")?.get("items")? {
        Some(items) => items.list("node pools", MAX_BROKERS)?.collect(),
        None => vec![*field],
    };
    let mut pods = Pods::new();
    for pool in pools {
        let pool = pool.open_object("a node pool")?;
        if !pool.required("kind", "KafkaNodePool")?.choice(&[("KafkaNodePool", true), ("Kafka", false)])? {
            continue;
        }
        let part = |name, what| pool.required(name, what)?.open_object(what);
        let name =
            part("metadata", "the pool's metadata")?.text("name", "the pool's name", MAX_NAME_BYTES)?;
        let mut has_brokers = false;
        for role in part("spec", "the pool's spec")?
            .required("roles", "a list of roles")?
            .list("roles", MAX_BROKERS)?
        {
            has_brokers |= role.choice(&[("broker", true), ("controller", false)])?;
        }
        if has_brokers {
            let status = part("status", "the node ids that kubectl get kafkanodepools -o json reports")?;
            let ids = status.required("nodeIds", "node ids")?.ids("node ids", MAX_BROKERS)?;
            add(&field.path(), &mut pods, name, ids)?;
        }
    }
    non_empty(&field.path(), pods)
}

/// Reads the table. Returns `None` for any other text.
pub(super) fn parse_node_pool_table(source: &str, text: &str) -> Result<Option<Pods>, Error> {
    let mut lines = Line::all(source, text).skip_while(|line| !is_node_pool_heading(line.text));
    let Some(heading) = lines.next() else { return Ok(None) };
    let name_column = usize::from(heading.text.starts_with("NAMESPACE"));
    let mut pods = Pods::new();
    for line in lines.filter(|line| !line.text.is_empty()) {
        let mut lists = line.text.split('[').skip(1).filter_map(|list| Some(list.split_once(']')?.0));
        let name = line.text.split_whitespace().nth(name_column).filter(|name| name.len() <= MAX_NAME_BYTES);
        let (Some(name), Some(roles), Some(ids)) = (name, lists.next(), lists.next()) else {
            return Err(line.expected("a pool with its roles and node ids", line.text));
        };
        if roles.contains("broker") && !ids.is_empty() {
            add(source, &mut pods, name, line.ids("node ids", ids)?)?;
        }
        if pods.len() > MAX_BROKERS {
            return Err(line.over(MAX_BROKERS, "brokers"));
        }
    }
    non_empty(source, pods).map(Some)
}

fn add(source: &str, pods: &mut Pods, pool: &str, ids: Vec<BrokerId>) -> Result<(), Error> {
    for id in ids {
        if let Some(Some(other)) = pods.insert(id, Some(pool.into())) {
            let (first, second) = (quoted(&other), quoted(pool));
            let what =
                format_args!("node {id} is in the pools {first} and {second}; list the pools of one cluster");
            return Err(invalid(source, what, &id).with_number("broker", id));
        }
    }
    Ok(())
}

fn non_empty(source: &str, pods: Pods) -> Result<Pods, Error> {
    if pods.is_empty() {
        Err(invalid(source, "no KafkaNodePool in the input has a broker", &"0 brokers"))
    } else {
        Ok(pods)
    }
}
