//! Brokers that are named by their pod, by their rack, or one by one.

use alloc::{format, string::String, vec::Vec};

use super::inputs::ids_from_input;
use crate::{
    analysis::{
        FailingSet, NamedBrokers, SetKind, brokers_by_pod, brokers_by_rack, first_unknown, unknown_name,
    },
    cluster::{BrokerId, Cluster},
    error::{Error, ErrorCode},
    limits::MAX_NAME_BYTES,
    spelling::Name,
    state::ClusterState,
    value::{Field, Object, shown},
};

/// The field that names them one by one.
const IDS: Name<'_> = Name("brokerIds");

/// A selection of brokers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Failing {
    /// The brokers that declare this pod.
    Pod(String),
    /// The brokers in this rack.
    Rack(String),
    /// The brokers with these ids.
    Brokers(Vec<BrokerId>),
}

impl Failing {
    /// Reads one of the fields `pod`, `rack` and `brokerIds`, if one is there.
    pub(crate) fn from_object(object: &Object<'_>, cluster: &Cluster) -> Result<Option<Self>, Error> {
        let [pod, rack, ids] = [object.get("pod")?, object.get("rack")?, object.get("brokerIds")?];
        if [&pod, &rack, &ids].iter().filter(|field| field.is_some()).count() > 1 {
            return Err(Error::new(
                ErrorCode::InvalidRequest,
                format_args!("expected one of pod, rack and {IDS}, got more than one"),
            )
            .with_field(""));
        }
        let name = |kind: &str, field: Field<'_>| {
            if cluster.brokers().is_empty() {
                return Err(object.missing("brokers", "the brokers, each with its pod and its rack"));
            }
            field.text(&format!("the {kind}'s name"), MAX_NAME_BYTES).map(Into::into)
        };
        Ok(match (pod, rack, ids) {
            (Some(field), ..) => Some(Failing::Pod(name("pod", field)?)),
            (_, Some(field), _) => Some(Failing::Rack(name("rack", field)?)),
            (.., Some(field)) => Some(Failing::Brokers(ids_from_input(&field)?)),
            _ => None,
        })
    }

    /// Their ids.
    pub(crate) fn resolve(&self, cluster: &Cluster, current: &ClusterState) -> Result<FailingSet, Error> {
        let brokers = cluster.brokers();
        match self {
            Self::Pod(name) => named_set(SetKind::Pod, "pod", name, &brokers_by_pod(brokers)),
            Self::Rack(name) => named_set(SetKind::Rack, "rack", name, &brokers_by_rack(brokers)),
            Self::Brokers(ids) => listed_set(ids, cluster, current),
        }
    }
}

/// The brokers of the pod or rack of this name. `field` is what the request calls it.
fn named_set(
    kind: SetKind,
    field: &str,
    name: &str,
    groups: &[NamedBrokers<'_>],
) -> Result<FailingSet, Error> {
    let Some(group) = groups.iter().find(|group| group.name == Some(name)) else {
        let message = format!("{field}: {}", unknown_name(field, name, groups));
        return Err(Error::new(ErrorCode::InvalidRequest, message)
            .with_field(field)
            .with_value(&shown(name)));
    };
    Ok(FailingSet::new(kind, Some(name.into()), group.ids()))
}

/// Brokers by their ids. Where brokers are known, each must be one of them or have a replica.
fn listed_set(ids: &[BrokerId], cluster: &Cluster, current: &ClusterState) -> Result<FailingSet, Error> {
    let mut ids = ids.to_vec();
    ids.sort_unstable();
    ids.dedup();
    if let Some(id) = first_unknown(&ids, cluster.brokers(), current) {
        let message = if cluster.brokers().is_empty() {
            format!("{IDS}: broker {id} has no replica in the listing; give the brokers if it exists")
        } else {
            format!("{IDS}: broker {id} is not registered, and has no replica")
        };
        return Err(Error::new(ErrorCode::BrokerIdNotRegistered, message)
            .with_field(IDS)
            .with_value(&id)
            .with_number("broker", id));
    }
    Ok(FailingSet::new(SetKind::Brokers, None, ids))
}
