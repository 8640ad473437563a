//! The brokers that may take a replica, and sets of them.
//!
//! Names are replaced by numbers once, so that nothing compares text while it places:
//!
//! ```text
//! Cluster                      ClusterView                           BrokerSet (eligible for pod "canary")
//! 1 rack b pod stable          racks: 0 = (none), 1 = a, 2 = b       4 rack 1
//! 4 rack a pod canary    ->    pods:  0 = canary, 1 = stable   ->    6 rack 0
//! 6                            1 (2, 1)  4 (1, 0)  6 (0, -)
//! ```

use alloc::{borrow::ToOwned, collections::BTreeSet, string::String, vec::Vec};
use core::cmp::Ordering;

use super::{Broker, BrokerId};
use crate::java::{compare_strings, string_hash};

/// The racks of a view in Kafka's order: no rack first, then by `String.compareTo`.
///
/// A rack is identified by its index in this table.
#[derive(Clone, Debug, Default)]
pub struct RackTable {
    names: Vec<Option<String>>,
    hashes: Vec<i32>,
}

impl RackTable {
    fn new(mut names: Vec<Option<&str>>) -> Self {
        names.sort_by(|left, right| compare_racks(*left, *right));
        names.dedup();
        Self {
            hashes: names.iter().map(|name| name.map_or(0, string_hash)).collect(),
            names: names.iter().map(|name| name.map(ToOwned::to_owned)).collect(),
        }
    }

    fn number_of(&self, name: Option<&str>) -> u32 {
        number(self.names.binary_search_by(|known| compare_racks(known.as_deref(), name)))
    }

    /// Returns the name of a rack; `None` for the brokers without one.
    #[must_use]
    pub fn name(&self, rack: u32) -> Option<&str> {
        self.names.get(rack as usize).and_then(Option::as_deref)
    }

    /// Returns the Java hash of a rack's name, 0 for none.
    #[must_use]
    pub fn hash(&self, rack: u32) -> i32 {
        self.hashes.get(rack as usize).copied().unwrap_or(0)
    }

    /// Returns the number of racks. "No rack" counts as one.
    #[must_use]
    pub fn len(&self) -> usize {
        self.names.len()
    }

    /// Returns whether the view has no brokers.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.names.is_empty()
    }
}

/// A broker of a view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ViewBroker {
    /// The data that a placer uses.
    pub member: Member,
    /// The pod, as an index into [`ClusterView::pods`].
    pub pod: Option<u32>,
}

/// A broker as seen by a replica placer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Member {
    /// The id.
    pub id: BrokerId,
    /// The rack, as an index into the [`RackTable`].
    pub rack: u32,
    /// Whether the broker is fenced, and so cannot lead.
    pub fenced: bool,
}

/// The brokers that can accept replicas, in the placer's iteration order.
#[derive(Clone, Debug)]
pub struct ClusterView {
    brokers: Vec<ViewBroker>,
    racks: RackTable,
    pods: Vec<String>,
}

impl ClusterView {
    /// With `all_lead` even a fenced broker may.
    pub(super) fn new<'b>(brokers: &[&'b Broker], all_lead: bool, rack_aware: bool) -> Self {
        let rack_name = |broker: &&'b Broker| broker.rack.name().filter(|_| rack_aware);
        let racks = RackTable::new(brokers.iter().map(rack_name).collect());
        let mut pods: Vec<&str> = brokers.iter().filter_map(|broker| broker.pod.as_deref()).collect();
        pods.sort_by(|left, right| compare_strings(left, right));
        pods.dedup();
        let pod_number = |pod: &str| number(pods.binary_search_by(|known| compare_strings(known, pod)));
        let members = brokers.iter().map(|broker| ViewBroker {
            member: Member {
                id: broker.id,
                rack: racks.number_of(rack_name(broker)),
                fenced: broker.fenced && !all_lead,
            },
            pod: broker.pod.as_deref().map(pod_number),
        });
        Self { brokers: members.collect(), pods: pods.iter().map(|pod| (*pod).to_owned()).collect(), racks }
    }

    /// Returns the brokers, in order.
    #[must_use]
    pub fn brokers(&self) -> &[ViewBroker] {
        &self.brokers
    }

    /// Returns the racks.
    #[must_use]
    pub const fn racks(&self) -> &RackTable {
        &self.racks
    }

    /// Returns the pods that the brokers declare, in `String.compareTo` order.
    #[must_use]
    pub fn pods(&self) -> &[String] {
        &self.pods
    }

    /// Returns the brokers whose pod satisfies `wanted`, in the view's order.
    #[must_use]
    pub fn select(&self, wanted: impl Fn(Option<u32>) -> bool) -> BrokerSet<'_> {
        let members = self.brokers.iter().filter(|broker| wanted(broker.pod)).map(|broker| broker.member);
        BrokerSet { members: members.collect(), racks: &self.racks }
    }
}

/// A subset of a view's brokers, passed to a replica placer. It has no pod information.
#[derive(Clone, Debug)]
pub struct BrokerSet<'v> {
    /// The brokers, in order.
    pub members: Vec<Member>,
    /// The table that the members' rack indexes refer to.
    pub racks: &'v RackTable,
}

impl BrokerSet<'_> {
    /// Returns the number of racks that the brokers span. "No rack" counts as one.
    #[must_use]
    pub fn count_racks(&self) -> usize {
        self.members.iter().map(|member| member.rack).collect::<BTreeSet<_>>().len()
    }
}

fn compare_racks(left: Option<&str>, right: Option<&str>) -> Ordering {
    match (left, right) {
        (Some(left), Some(right)) => compare_strings(left, right),
        (left, right) => left.is_some().cmp(&right.is_some()),
    }
}

/// The place a binary search found: fewer than 2^32 names were put in.
fn number(found: Result<usize, usize>) -> u32 {
    let (Ok(at) | Err(at)) = found;
    u32::try_from(at).unwrap_or(u32::MAX)
}
