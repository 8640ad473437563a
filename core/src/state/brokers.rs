//! Brokers as answers show them: the placer's crate, where [`Broker`] is, knows no serde.

use alloc::{collections::BTreeSet, vec::Vec};
use serde::{Serialize, Serializer};

use super::ClusterState;
use crate::{
    cluster::{Broker, BrokerId, Rack},
    sorting::OrderBy as _,
};

/// Returns whether a broker is live, and neither shutting down nor cordoned.
pub(crate) const fn takes_replicas(broker: &Broker) -> bool {
    broker.is_usable() && !broker.fenced
}

/// Completes a list of live brokers: any other broker that holds a replica is added as fenced. Its rack and pod are
/// those in `former`, or else unknown. Returns the ids of the added brokers.
pub(crate) fn add_stopped_brokers(
    brokers: &mut Vec<Broker>,
    state: &ClusterState,
    former: &[Broker],
) -> Vec<BrokerId> {
    let mut listed: Vec<BrokerId> = brokers.iter().map(|broker| broker.id).collect();
    listed.sort_unstable();
    let hosts =
        state.topics.iter().flat_map(|topic| &topic.partitions).flat_map(|partition| &partition.replicas);
    let stopped: BTreeSet<BrokerId> = hosts.copied().filter(|id| listed.binary_search(id).is_err()).collect();
    for &id in &stopped {
        let known = former.iter().rfind(|broker| broker.id == id).cloned();
        brokers.push(Broker { fenced: true, ..known.unwrap_or_else(|| unknown_broker(id)) });
    }
    if !stopped.is_empty() {
        brokers.order_by_key(|broker| broker.id);
    }
    stopped.into_iter().collect()
}

/// Returns a broker of which only the id is known.
pub(crate) fn unknown_broker(id: BrokerId) -> Broker {
    Broker { rack: Rack::Unknown, ..Broker::new(id) }
}

/// Returns whether a broker is down and its rack is unknown. It must not count as one more rack.
pub(crate) fn is_stopped_in_unknown_rack(broker: &Broker) -> bool {
    broker.fenced && broker.rack == Rack::Unknown
}

/// A broker.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename = "Broker", rename_all = "camelCase")]
struct BrokerData<'a> {
    /// The broker id.
    id: BrokerId,
    /// The rack: `None` if the broker has none, and absent if it is unknown. As in Kafka, `""` is a rack name.
    #[serde(skip_serializing_if = "is_unknown", serialize_with = "name")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<&str>", extend("x-absent" = "unknown")))]
    rack: &'a Rack,
    /// The pod that the broker declares, or `None` if it has no pod.
    pod: Option<&'a str>,
    /// Whether the broker is fenced.
    fenced: bool,
    /// Whether the broker is shutting down.
    in_controlled_shutdown: bool,
    /// Whether all its log directories are cordoned, so that it accepts no new replicas.
    cordoned: bool,
}

impl<'a> From<&'a Broker> for BrokerData<'a> {
    fn from(broker: &'a Broker) -> Self {
        let Broker { id, rack, pod, fenced, in_controlled_shutdown, cordoned } = broker;
        Self {
            id: *id,
            rack,
            pod: pod.as_deref(),
            fenced: *fenced,
            in_controlled_shutdown: *in_controlled_shutdown,
            cordoned: *cordoned,
        }
    }
}

fn is_unknown(rack: &Rack) -> bool {
    *rack == Rack::Unknown
}

fn name<S: Serializer>(rack: &Rack, serializer: S) -> Result<S::Ok, S::Error> {
    rack.name().serialize(serializer)
}

/// Brokers that serialise, as what `place` takes.
pub(crate) struct BrokerList<'a>(pub(crate) &'a [Broker]);

impl Serialize for BrokerList<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        as_brokers(self.0, serializer)
    }
}

crate::schema::schema_as!(BrokerList<'_> => Vec<BrokerData<'static>>);

/// The same for `serialize_with`.
pub(crate) fn as_brokers<S: Serializer>(brokers: &[Broker], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(brokers.iter().map(BrokerData::from))
}
