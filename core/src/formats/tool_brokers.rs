//! Brokers as other tools list them in JSON.
//!
//! ```text
//! Cruise Control's load      {hosts, brokers: [{Broker: 1, Rack: "a", Host: "k1", BrokerState: "ALIVE", ...}]}
//! Confluent's REST API       {kind, metadata, data: [{broker_id: 1, rack: "a", host: "k1", port: 9092, ...}]}
//! rpk cluster info, as JSON  {cluster_name, brokers: [{id: 1, rack: "a", host: "k1", port: 9092}], topics}
//! franz-go's metadata        {Cluster, Controller, Brokers: [{NodeID: 1, Rack: "a", Host: "k1", Port: 9092}], Topics}
//! ```
//!
//! All of them ask for metadata, which has live brokers only. Cruise Control adds dead ones that have replicas, and gives a
//! broker without a rack its host for one.

use alloc::{format, vec::Vec};

use super::{records::name_from, text::live_brokers_note};
use crate::{
    cluster::{Broker, Rack},
    error::{Error, count_of},
    findings::{Finding, FindingCode},
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
    value::{Field, Object},
};

/// How a tool lists brokers.
struct Tool {
    name: &'static str,
    /// The field that no other description of a cluster has.
    mark: &'static str,
    list: &'static str,
    id: &'static str,
    rack: &'static str,
    /// What a missing rack says.
    without: Rack,
}

const TOOLS: [Tool; 4] = [
    Tool {
        name: "Cruise Control",
        mark: "hosts",
        list: "brokers",
        id: "Broker",
        rack: "Rack",
        without: Rack::Unknown,
    },
    Tool {
        name: "Confluent's REST API",
        mark: "data",
        list: "data",
        id: "brokerId",
        rack: "rack",
        without: Rack::Unknown,
    },
    Tool {
        name: "rpk cluster info",
        mark: "clusterName",
        list: "brokers",
        id: "id",
        rack: "rack",
        without: Rack::None,
    },
    Tool {
        name: "franz-go",
        mark: "Controller",
        list: "Brokers",
        id: "NodeID",
        rack: "Rack",
        without: Rack::None,
    },
];

/// Reads the brokers, if one of these tools listed them.
pub(crate) fn tool_brokers_from(
    field: &Field<'_>,
    notes: &mut Vec<Finding>,
) -> Result<Option<Vec<Broker>>, Error> {
    let Ok(root) = field.open_object("brokers") else { return Ok(None) };
    for tool in &TOOLS {
        if let (true, Some(list)) = (root.has(tool.mark)?, root.get(tool.list)?) {
            let broker = |field: Field<'_>| broker_from(&field.open_object("a broker")?, tool);
            let brokers: Vec<Broker> =
                list.list("brokers", MAX_BROKERS)?.map(broker).collect::<Result<_, Error>>()?;
            if tool.mark == "hosts" {
                cruise_control_notes(&brokers, notes);
            } else {
                notes.push(live_brokers_note(tool.name));
            }
            if brokers.iter().any(|broker| broker.rack == Rack::Unknown) {
                let message = format_args!("{} shows no racks here, so racks are unknown", tool.name);
                notes.push(Finding::note(FindingCode::RacksUnknown, message));
            }
            return Ok(Some(brokers));
        }
    }
    Ok(None)
}

fn cruise_control_notes(brokers: &[Broker], notes: &mut Vec<Finding>) {
    let message =
        "Cruise Control lists brokers that are down only if they have replicas; they are read as fenced";
    notes.push(Finding::note(FindingCode::FencedBrokersMissing, message));
    let without = brokers.iter().filter(|broker| broker.rack == Rack::None).count();
    if without > 0 {
        let message = format!(
            "{} with the host as the rack, which in Cruise Control means no rack",
            count_of("broker", without)
        );
        notes.push(Finding::note(FindingCode::NullRack, message));
    }
}

fn broker_from(object: &Object<'_>, tool: &Tool) -> Result<Broker, Error> {
    let rack = match object.get_or_null(tool.rack)? {
        Some(rack) => name_from(&rack, "the rack")?.map_or(Rack::None, Rack::Named),
        None => tool.without.clone(),
    };
    let is_host = |rack: &str| object.text("Host", "the host", MAX_NAME_BYTES).is_ok_and(|host| host == rack);
    let state = object.optional_text("BrokerState", "the broker's state", MAX_NAME_BYTES)?;
    Ok(Broker {
        rack: if tool.mark == "hosts" && rack.name().is_some_and(is_host) { Rack::None } else { rack },
        fenced: state == Some("DEAD"),
        ..Broker::new(object.id(tool.id, "the broker's id")?)
    })
}
