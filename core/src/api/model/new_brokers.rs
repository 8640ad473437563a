//! A cluster with brokers that do not exist yet.

use alloc::{borrow::Cow, collections::BTreeSet, string::String, sync::Arc, vec::Vec};

use super::cluster::ClusterModel;
use crate::{
    analysis::{Ledger, brokers_by_pod, brokers_by_rack},
    api::request::{inputs::positive, object::requested},
    cluster::{Broker, BrokerId, Cluster, Rack},
    error::{Error, ErrorCode, listed, refused},
    formats::brokers_from,
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
    setter::setter,
    sorting::OrderBy as _,
    state::{ClusterState, DiskCapacity, Sizes, unknown_broker},
    value::{Value, brief},
};

/// The log directory of a broker that does not exist yet.
const NEW_DIRECTORY: &str = "/data";

/// The brokers that [`ClusterModel::add_brokers`] adds.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct NewBrokers {
    /// The brokers that have an id of their own.
    pub brokers: Vec<Broker>,
    /// The number of further brokers, which get the next free ids.
    pub count: usize,
    /// The rack of each broker whose own is unknown. By default, each joins the rack where its pod has the fewest
    /// brokers.
    pub rack: Option<String>,
    /// The pod of each broker that has none. Defaults to the pod without a rule.
    pub pod: Option<String>,
    /// The disk size of each broker. Defaults to the mean of the known ones.
    pub disk_bytes: Option<u64>,
}

impl NewBrokers {
    setter!(fn brokers, brokers: Vec<Broker>);
    setter!(fn count, count: usize);
    setter!(fn rack, rack: &str => Some(rack.into()));
    setter!(fn pod, pod: &str => Some(pod.into()));
    setter!(fn disk_bytes, disk_bytes: Some(u64));

    /// Reads a request in which `brokers` is a count, or a list of ids or brokers.
    pub(crate) fn from_value(request: &Value) -> Result<Self, Error> {
        requested(
            request,
            "a request to add brokers",
            &[&["brokers", "rack", "pod", "diskBytes"]],
            |object| {
                let mut new = Self::default();
                let field =
                    object.required("brokers", "the number of new brokers, or a list of their ids")?;
                if field.id().is_ok() {
                    new.count = field.count(i32::MAX.into(), ErrorCode::InvalidRequest)?;
                } else if field.value().at("id").is_some() {
                    return Err(field.expected(format_args!("a list of brokers")));
                } else {
                    new.brokers = brokers_from(&field)?;
                }
                new.rack = object.optional_text("rack", "the rack's name", MAX_NAME_BYTES)?.map(Into::into);
                new.pod = object.optional_text("pod", "the pod's name", MAX_NAME_BYTES)?.map(Into::into);
                if let Some(field) = object.get("diskBytes")? {
                    new.disk_bytes = Some(positive(&field, "bytes")?.get());
                }
                Ok(new)
            },
        )
    }
}

impl ClusterModel<'_> {
    /// Returns the cluster with more brokers, whose disks are empty. No replica moves: [`fill`](Self::fill) plans that.
    ///
    /// ```
    /// use podstripe::{api::{ClusterModel, options::NewBrokers}, cluster::Broker};
    ///
    /// let cluster = ClusterModel::from_brokers([Broker::new(1).with_rack("a"), Broker::new(2).with_rack("b")])?;
    /// let larger = cluster.add_brokers(&NewBrokers::default().count(1).rack("b"))?;
    /// assert_eq!(larger.brokers().last(), Some(&Broker::new(3).with_rack("b")));
    /// # Ok::<(), podstripe::Error>(())
    /// ```
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` for an id that is in use or a pod that cannot be inferred, or `LIMIT_EXCEEDED`.
    pub fn add_brokers(&self, new: &NewBrokers) -> Result<ClusterModel<'static>, Error> {
        self.listed_brokers()?;
        let mut added = self.numbered(new)?;
        let mut racks = RackCounts::new(self);
        for broker in &mut added {
            if broker.pod.is_none() {
                broker.pod = if new.pod.is_some() { new.pod.clone() } else { self.default_pod()? };
            }
            if broker.rack == Rack::Unknown {
                broker.rack = new.rack.clone().map_or_else(|| racks.emptiest(broker), Rack::Named);
            }
            racks.add(broker);
        }
        let mut model = self.with_topics(self.topics().cloned().map(Cow::Owned));
        model.add_empty_brokers(added, new.disk_bytes)?;
        // This applies what the cluster has published about these ids.
        model.changed(|_| Ok(()))
    }

    /// Returns the cluster with more brokers. Each has an empty disk like the mean of the others.
    pub(crate) fn with_empty_brokers(&self, brokers: Vec<Broker>) -> Result<ClusterModel<'_>, Error> {
        let mut model = self.with_topics(self.topics().map(Cow::Borrowed));
        model.add_empty_brokers(brokers, None)?;
        Ok(model)
    }

    fn add_empty_brokers(&mut self, added: Vec<Broker>, disk_bytes: Option<u64>) -> Result<(), Error> {
        let known = self.read_sizes().filter(|sizes| !sizes.brokers.is_empty());
        if known.is_some() || disk_bytes.is_some() {
            let mut sizes = known.cloned().unwrap_or_default();
            let disk =
                disk_bytes.map(|total| Disk { total, usable: total }).or_else(|| self.mean_disk(&sizes));
            let disks = &mut Arc::make_mut(&mut self.details).disks;
            for broker in &added {
                sizes.add_empty_broker(broker.id, NEW_DIRECTORY);
                disks.extend(disk.map(|it| DiskCapacity::new(broker.id, NEW_DIRECTORY, it.total, it.usable)));
            }
            self.sizes = Some(Arc::new(sizes));
        }
        self.new_brokers.extend(added.iter().map(|broker| broker.id));
        let is_sorted = self.brokers().is_sorted_by_key(|broker| broker.id);
        let mut brokers = [self.brokers().to_vec(), added].concat();
        // Kafka's placer depends on the order, so an unsorted list keeps its own.
        if is_sorted {
            brokers.order_by_key(|broker| broker.id);
        }
        self.cluster.cluster = Cluster::new(brokers)?;
        Ok(())
    }

    /// Returns a disk without replicas that is like the mean of the known ones.
    fn mean_disk(&self, sizes: &Sizes) -> Option<Disk> {
        let ledger = Ledger::new(&ClusterState::default(), sizes, &self.disk_limits(None));
        let known =
            || sizes.brokers.iter().filter_map(|id| ledger.holding(*id)).filter(|it| it.capacity.is_some());
        let mean = |bytes: i128| u64::try_from(bytes.checked_div(known().count() as i128)?).ok();
        let total = mean(known().filter_map(|it| it.capacity).sum())?;
        let other_files = mean(known().map(|it| it.other_files).sum()).unwrap_or(0);
        Some(Disk { total, usable: total.saturating_sub(other_files) })
    }

    /// Returns the new brokers, each with an id that no node has.
    fn numbered(&self, new: &NewBrokers) -> Result<Vec<Broker>, Error> {
        let total = new.count.saturating_add(new.brokers.len() + self.brokers().len());
        if total > MAX_BROKERS {
            let what = format_args!("the cluster would have {total} brokers, the limit is {MAX_BROKERS}");
            return Err(refused("brokers", ErrorCode::LimitExceeded, what, &total));
        }
        let mut used = BTreeSet::new();
        used.extend(self.details.quorum.iter().flat_map(|quorum| &quorum.voters).copied());
        used.extend(self.brokers().iter().map(|broker| broker.id));
        if let Some(Broker { id, .. }) = new.brokers.iter().find(|broker| !used.insert(broker.id)) {
            let what = format_args!("the id {id} is in use; give free ids, or the number of new brokers");
            return Err(refused("brokers", ErrorCode::InvalidRequest, what, id));
        }
        // A broker that is gone still has its replicas and marks, which a new one must not inherit by chance.
        let partitions = self.topics().into_iter().flat_map(|it| &it.topics).flat_map(|it| &it.partitions);
        used.extend(partitions.flat_map(|partition| &partition.replicas).copied());
        let marks = &self.cluster.marks;
        used.extend(marks.retiring.iter().chain(&marks.demoted).chain(&marks.suspects).copied());

        let highest = self.brokers().iter().map(|broker| broker.id).max().unwrap_or(0);
        let free = (highest..=BrokerId::MAX).skip(1).chain(0..highest).filter(|id| !used.contains(id));
        Ok(new.brokers.iter().cloned().chain(free.take(new.count).map(unknown_broker)).collect())
    }

    /// Returns the one pod without a rule, or `None` if no broker has such a pod.
    fn default_pod(&self) -> Result<Option<String>, Error> {
        let pods = brokers_by_pod(self.brokers());
        let has_rule = |pod: &str| self.rules().iter().any(|rule| rule.pod == pod);
        let open: Vec<Option<&str>> =
            pods.iter().map(|pod| pod.name).filter(|it| !it.is_some_and(has_rule)).collect();
        match open.as_slice() {
            [] if pods.is_empty() => Ok(None),
            [only] => Ok(only.map(Into::into)),
            _ => {
                let names = listed(pods.iter().filter_map(|pod| pod.name).map(brief));
                let what =
                    format_args!("missing; expected the pod of the new brokers, such as one of {names}");
                Err(refused("pod", ErrorCode::InvalidRequest, what, &"null"))
            }
        }
    }
}

#[derive(Clone, Copy)]
struct Disk {
    total: u64,
    usable: u64,
}

/// Counts the brokers in each rack, to spread new ones evenly.
struct RackCounts {
    /// Sorted by name.
    racks: Vec<RackCount>,
    /// The rack of a new broker if no rack has a name.
    nameless: Rack,
}

struct RackCount {
    name: String,
    brokers: usize,
    by_pod: Vec<(Option<String>, usize)>,
}

impl RackCounts {
    fn new(model: &ClusterModel<'_>) -> Self {
        let marks = &model.cluster.marks;
        let names = brokers_by_rack(model.brokers()).into_iter().filter(|rack| {
            // A rack that is being given up gets no new broker.
            rack.brokers.iter().any(|broker| !marks.is_retiring(broker.id))
        });
        let racks = names.filter_map(|rack| rack.name);
        let racks =
            racks.map(|name| RackCount { name: name.into(), brokers: 0, by_pod: Vec::new() }).collect();
        let has_none = model.brokers().iter().any(|broker| broker.rack == Rack::None);
        let mut counts = Self { racks, nameless: if has_none { Rack::None } else { Rack::Unknown } };
        for broker in model.brokers() {
            if !broker.fenced && !marks.is_retiring(broker.id) {
                counts.add(broker);
            }
        }
        counts
    }

    fn add(&mut self, broker: &Broker) {
        let found = self.racks.binary_search_by_key(&broker.rack.name(), |rack| Some(rack.name.as_str()));
        let Some(rack) = found.ok().and_then(|at| self.racks.get_mut(at)) else { return };
        rack.brokers += 1;
        match rack.by_pod.iter_mut().find(|(pod, _)| *pod == broker.pod) {
            Some((_, count)) => *count += 1,
            None => rack.by_pod.push((broker.pod.clone(), 1)),
        }
    }

    /// Returns the first rack with the fewest running brokers of this one's pod, and then of all pods.
    fn emptiest(&self, broker: &Broker) -> Rack {
        let in_pod =
            |rack: &RackCount| rack.by_pod.iter().find(|(pod, _)| *pod == broker.pod).map_or(0, |it| it.1);
        let rack = self.racks.iter().min_by_key(|rack| (in_pod(rack), rack.brokers));
        rack.map_or_else(|| self.nameless.clone(), |rack| Rack::Named(rack.name.clone()))
    }
}
