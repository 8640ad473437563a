//! A Kafka controller and its brokers, written independently of the library. Time passes in ticks.
//!
//! It panics if an action of the driver takes a partition below min ISR, blocks its writes without consent, or takes a disk
//! over its limit.

use std::collections::BTreeMap;

use podstripe::{
    cluster::Broker,
    execute::{ActionKind, ClusterAction},
    state::{
        BrokerThrottle, ClusterState, DiskCapacity, FailedLogDir, Leader, LogDir, LogDirs, PartitionState,
        Quorum, ReplicaSize, Snapshot, TopicState,
    },
};

pub(super) const LISTS: [&str; 2] =
    ["leader.replication.throttled.replicas", "follower.replication.throttled.replicas"];
/// The bytes per tick of a link without a throttle.
const BANDWIDTH: u64 = 1_000;

/// The throttled replicas of each topic, by name and id.
type Lists = BTreeMap<(String, u32), [String; 2]>;

#[derive(Clone, Debug)]
pub(super) struct Node {
    pub(super) up: bool,
    pub(super) pod: Option<&'static str>,
    pub(super) capacity: u64,
    pub(super) rates: [Option<u64>; 2],
    /// Whether the directory that new replicas are assigned to has failed.
    pub(super) has_failed_dir: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Partition {
    pub(super) replicas: Vec<i32>,
    pub(super) adding: Vec<i32>,
    pub(super) removing: Vec<i32>,
    pub(super) isr: Vec<i32>,
    pub(super) leader: Option<i32>,
    pub(super) size: u64,
    /// The bytes that producers add in each tick.
    pub(super) write_rate: u64,
    /// The bytes of each new replica so far.
    copied: BTreeMap<i32, u64>,
    /// Whether the driver started the reassignment in progress.
    pub(super) is_ours: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Topic {
    pub(super) id: u32,
    pub(super) min_isr: usize,
    pub(super) lists: [String; 2],
    pub(super) partitions: Vec<Partition>,
}

#[derive(Clone, Debug)]
pub(super) struct Kafka {
    pub(super) id: &'static str,
    pub(super) nodes: BTreeMap<i32, Node>,
    pub(super) topics: BTreeMap<String, Topic>,
    pub(super) voters: Vec<i32>,
    pub(super) controller: Option<i32>,
    /// Before 4.3, a reassignment waits for all its targets.
    pub(super) is_old: bool,
    pub(super) max_disk_percent: u64,
    pub(super) may_block_writes: bool,
    /// Whether the driver may change the order of a reassignment's target.
    pub(super) reorders_moves: bool,
    pub(super) now: u64,
}

impl Partition {
    pub(super) fn new(replicas: &[i32], size: u64) -> Self {
        let leader = replicas.first().copied();
        Self { replicas: replicas.into(), isr: replicas.into(), leader, size, ..Self::default() }
    }

    pub(super) fn is_moving(&self) -> bool {
        !self.adding.is_empty() || !self.removing.is_empty()
    }

    /// The leader caps min ISR at the number of replicas, including those being added.
    pub(super) fn accepts_writes(&self, min_isr: usize) -> bool {
        self.leader.is_some() && self.isr.len() >= min_isr.min(self.replicas.len())
    }

    pub(super) fn reassign(&mut self, target: &[i32]) {
        self.adding = without(target, &self.replicas);
        self.removing = without(&self.replicas, target);
        self.replicas = [target, &self.removing].concat();
        self.copied = self.adding.iter().map(|id| (*id, 0)).collect();
    }

    /// Kafka keeps the order of the merged list.
    pub(super) fn cancel(&mut self) {
        let adding = self.adding.clone();
        self.end(&adding);
    }

    fn end(&mut self, dropped: &[i32]) {
        (self.replicas, self.isr) = (without(&self.replicas, dropped), without(&self.isr, dropped));
        (self.adding, self.removing, self.is_ours) = (Vec::new(), Vec::new(), false);
        self.copied.clear();
        if self.leader.is_some_and(|id| dropped.contains(&id)) {
            self.leader = self.replicas.iter().copied().find(|id| self.isr.contains(id));
        }
    }

    fn on_disk(&self, broker: i32) -> u64 {
        self.copied.get(&broker).copied().unwrap_or(self.size)
    }
}

fn without(ids: &[i32], others: &[i32]) -> Vec<i32> {
    ids.iter().copied().filter(|id| !others.contains(id)).collect()
}

impl Kafka {
    /// Creates brokers 1 to `brokers` with large disks.
    pub(super) fn new(brokers: i32) -> Self {
        let node = Node { up: true, pod: None, capacity: 1 << 40, rates: [None; 2], has_failed_dir: false };
        let nodes = (1..=brokers).map(|id| (id, node.clone())).collect();
        Self {
            id: "c",
            nodes,
            topics: BTreeMap::new(),
            voters: Vec::new(),
            controller: None,
            reorders_moves: false,
            is_old: false,
            max_disk_percent: 90,
            may_block_writes: false,
            now: 0,
        }
    }

    /// Adds a topic with min ISR 2.
    pub(super) fn with(mut self, name: &str, rows: &[&[i32]], size: u64) -> Self {
        let partitions = rows.iter().map(|replicas| Partition::new(replicas, size)).collect();
        self.topics.insert(name.into(), Topic { id: 1, min_isr: 2, partitions, ..Topic::default() });
        self
    }

    pub(super) fn node(&mut self, id: i32) -> &mut Node {
        self.nodes.get_mut(&id).unwrap()
    }

    pub(super) fn topic(&mut self, name: &str) -> &mut Topic {
        self.topics.get_mut(name).unwrap()
    }

    pub(super) fn replicas(&self, name: &str) -> Vec<Vec<i32>> {
        self.topics[name].partitions.iter().map(|partition| partition.replicas.clone()).collect()
    }

    pub(super) fn partitions(&self) -> impl Iterator<Item = &Partition> {
        self.topics.values().flat_map(|topic| &topic.partitions)
    }

    pub(super) fn throttles(&self) -> (Vec<[Option<u64>; 2]>, Lists) {
        let lists = self.topics.iter().map(|(name, topic)| ((name.clone(), topic.id), topic.lists.clone()));
        (self.nodes.values().map(|node| node.rates).collect(), lists.collect())
    }

    /// Returns the bytes that a broker will hold once its copies have finished.
    pub(super) fn committed(&self, broker: i32) -> u64 {
        self.partitions().filter(|it| it.replicas.contains(&broker)).map(|it| it.size).sum()
    }

    pub(super) fn stop(&mut self, broker: i32) {
        self.node(broker).up = false;
        for partition in self.topics.values_mut().flat_map(|topic| &mut topic.partitions) {
            // The last replica stays in the ISR.
            if partition.isr.len() > 1 {
                partition.isr.retain(|id| *id != broker);
            }
            if partition.leader == Some(broker) {
                partition.leader = partition.isr.iter().copied().find(|id| *id != broker);
            }
        }
    }

    /// Shares each link's rate fairly between its copies, and completes the reassignments that can complete.
    pub(super) fn tick(&mut self) {
        self.now += 1;
        let nodes = &self.nodes;
        let mut left: BTreeMap<(i32, usize), u64> = BTreeMap::new();
        for (id, node) in nodes {
            left.extend([0, 1].map(|side| ((*id, side), node.rates[side].unwrap_or(BANDWIDTH))));
        }
        let mut partitions: Vec<(usize, &mut Partition)> = self
            .topics
            .values_mut()
            .flat_map(|Topic { min_isr, partitions, .. }| partitions.iter_mut().map(|it| (*min_isr, it)))
            .collect();
        loop {
            let mut flows = Vec::new();
            let mut users: BTreeMap<(i32, usize), u64> = BTreeMap::new();
            for (at, (_, partition)) in partitions.iter().enumerate() {
                for (id, copied) in &partition.copied {
                    let Some(leader) = partition
                        .leader
                        .filter(|_| nodes[id].up && !nodes[id].has_failed_dir && *copied < partition.size)
                    else {
                        continue;
                    };
                    if left[&(leader, 0)] > 0 && left[&(*id, 1)] > 0 {
                        flows.push((at, [(leader, 0), (*id, 1)]));
                        for link in [(leader, 0), (*id, 1)] {
                            *users.entry(link).or_default() += 1;
                        }
                    }
                }
            }
            let Some(share) = users.iter().map(|(link, count)| left[link].div_ceil(*count)).min() else {
                break;
            };
            for (at, links) in flows {
                let partition = &mut *partitions[at].1;
                let copied = partition.copied.get_mut(&links[1].0).unwrap();
                let bytes = share.min(left[&links[0]]).min(left[&links[1]]).min(partition.size - *copied);
                *copied += bytes;
                for link in links {
                    *left.get_mut(&link).unwrap() -= bytes;
                }
            }
        }
        for (min_isr, partition) in partitions {
            if partition.leader.is_none() {
                partition.leader = partition.isr.iter().copied().find(|id| nodes[id].up);
            } else {
                let mut joining = without(&partition.replicas, &partition.isr);
                joining.retain(|id| nodes[id].up && partition.on_disk(*id) == partition.size);
                joining.retain(|id| !(nodes[id].has_failed_dir && partition.adding.contains(id)));
                partition.isr.extend(joining);
                partition.copied.retain(|id, _| !partition.isr.contains(id));
                partition.size += partition.write_rate;
            }
            let Partition { adding, removing, isr, .. } = &*partition;
            let waits_for_all = self.is_old || adding.len() < removing.len();
            let awaited = if waits_for_all { without(&partition.replicas, removing) } else { adding.clone() };
            if partition.is_moving() && partition.leader.is_some() && without(&awaited, isr).is_empty() {
                let before = without(isr, adding).len();
                let (removing, is_ours) = (removing.clone(), partition.is_ours);
                partition.end(&removing);
                assert!(
                    !is_ours || partition.isr.len() >= min_isr.min(before),
                    "below min ISR: {partition:?}"
                );
            }
        }
    }

    /// Performs an action of the driver.
    pub(super) fn perform(&mut self, action: &ClusterAction) -> Result<(), &'static str> {
        let side = usize::from(action.name.is_some_and(|name| name.starts_with("follower")));
        if let Some(broker) = action.broker {
            assert!(self.nodes[&broker].up, "a request to broker {broker} would time out");
            self.node(broker).rates[side] = action.value.as_ref().map(|rate| rate.parse().unwrap());
            return Ok(());
        }
        let (name, id) =
            (action.topic.as_deref().unwrap(), action.partition.unwrap_or(0).unsigned_abs() as usize);
        if action.kind == ActionKind::CreateTopic {
            if self.topics.contains_key(name) {
                return Err("TOPIC_ALREADY_EXISTS");
            }
            self.topics.insert(name.into(), Topic { id: 7, min_isr: 1, ..Topic::default() });
        }
        let has_room = |(id, node): (&i32, &Node)| {
            (*id, (node.capacity * self.max_disk_percent / 100).checked_sub(self.committed(*id)))
        };
        let room: BTreeMap<i32, Option<u64>> =
            self.nodes.iter().filter(|(id, _)| action.replicas.contains(id)).map(has_room).collect();
        let Topic { lists, partitions, min_isr, .. } =
            self.topics.get_mut(name).ok_or("UNKNOWN_TOPIC_OR_PARTITION")?;
        match action.kind {
            ActionKind::SetConfig if action.value.as_ref().is_some_and(|value| value.len() > 32_767) => {
                panic!("Kafka cannot store a config of this length")
            }
            ActionKind::SetConfig => lists[side] = action.value.clone().unwrap_or_default(),
            ActionKind::CreateTopic | ActionKind::AddPartitions if partitions.len() != id => {
                return Err("INVALID_PARTITIONS");
            }
            ActionKind::CreateTopic | ActionKind::AddPartitions => {
                partitions.extend(action.assignment.iter().map(|replicas| Partition::new(replicas, 0)));
            }
            // The target already has every replica, so Kafka keeps those that it is adding.
            ActionKind::Reassign if self.reorders_moves && partitions[id].is_moving() => {
                let partition = &mut partitions[id];
                assert_eq!(without(&partition.replicas, &action.replicas), partition.removing);
                assert_eq!(without(&action.replicas, &partition.replicas), [0; 0]);
                partition.replicas = [&action.replicas[..], &partition.removing].concat();
            }
            ActionKind::Reassign => {
                let partition = &mut partitions[id];
                assert!(!partition.is_moving(), "replaces a reassignment: {partition:?}");
                let accepted_writes = partition.accepts_writes(*min_isr);
                partition.reassign(&action.replicas);
                assert!(
                    self.may_block_writes || !accepted_writes || partition.accepts_writes(*min_isr),
                    "blocks writes: {partition:?}"
                );
                partition.is_ours = partition.is_moving();
                for id in partition.adding.iter().filter(|_| partition.size > 0) {
                    assert!(room[id] >= Some(partition.size), "overfills broker {id}");
                }
            }
            ActionKind::Cancel if !partitions[id].is_moving() => return Err("NO_REASSIGNMENT_IN_PROGRESS"),
            ActionKind::Cancel => {
                let partition = &mut partitions[id];
                assert!(partition.is_ours, "cancels someone else's reassignment: {partition:?}");
                let before = partition.isr.len();
                partition.cancel();
                assert!(
                    partition.isr.len() >= before.min(*min_isr),
                    "cancelled below min ISR: {partition:?}"
                );
            }
            ActionKind::Elect => {
                let partition = &mut partitions[id];
                let preferred = partition.replicas[0];
                if !partition.isr.contains(&preferred) || !self.nodes[&preferred].up {
                    return Err("PREFERRED_LEADER_NOT_AVAILABLE");
                }
                partition.leader = Some(preferred);
            }
            _ => panic!("not an action of the controller: {action:?}"),
        }
        Ok(())
    }

    pub(super) fn snapshot(&self) -> Snapshot {
        let mut snapshot = Snapshot::default();
        let mut dirs = LogDirs::default();
        let mut topics = Vec::new();
        for (name, topic) in &self.topics {
            let mut partitions = Vec::new();
            for (partition, now) in (0..).zip(&topic.partitions) {
                let is_lost = |id: &i32| self.nodes[id].has_failed_dir && now.copied.get(id) == Some(&0);
                dirs.sizes.extend(now.replicas.iter().filter(|id| self.nodes[id].up && !is_lost(id)).map(
                    |id| ReplicaSize {
                        topic: name.clone(),
                        partition,
                        broker: *id,
                        size: now.on_disk(*id).try_into().unwrap(),
                        ..ReplicaSize::default()
                    },
                ));
                partitions.push(PartitionState {
                    partition,
                    leader: now.leader.map_or(Leader::None, Leader::Broker),
                    replicas: now.replicas.clone(),
                    isr: Some(now.isr.clone()),
                    adding: now.adding.clone(),
                    removing: now.removing.clone(),
                    ..PartitionState::default()
                });
            }
            let mut configs = vec![("min.insync.replicas".to_owned(), topic.min_isr.to_string())];
            configs.extend(
                LISTS.map(String::from).into_iter().zip(topic.lists.clone()).filter(|it| !it.1.is_empty()),
            );
            let (name, id, configs) = (name.clone(), Some(format!("id{}", topic.id)), Some(configs));
            topics.push(TopicState { name, id, configs, partitions, ..TopicState::default() });
        }
        for (id, node) in self.nodes.iter().filter(|(_, node)| node.up) {
            let used: i64 = dirs.sizes.iter().filter(|log| log.broker == *id).map(|log| log.size).sum();
            let free = node.capacity.saturating_sub(used.unsigned_abs());
            snapshot.disks.push(DiskCapacity::new(*id, "", node.capacity, free));
            dirs.brokers.push(*id);
            dirs.dirs.push(LogDir { broker: *id, log_dir: String::new() });
            if node.has_failed_dir {
                dirs.dirs.push(LogDir { broker: *id, log_dir: "/b".into() });
                dirs.failed.push(FailedLogDir { broker: *id, log_dir: "/b".into(), error: "I/O".into() });
            }
            let mut throttle = BrokerThrottle::new(*id);
            [throttle.leader_rate, throttle.follower_rate] = node.rates.map(|rate| rate.map(Into::into));
            snapshot.throttles.push(throttle);
        }
        let broker = |(id, node): (&i32, &Node)| Broker {
            fenced: !node.up,
            pod: node.pod.map(Into::into),
            rack: podstripe::cluster::Rack::None,
            ..Broker::new(*id)
        };
        snapshot.brokers = Some(self.nodes.iter().map(broker).collect());
        snapshot.cluster_id = Some(self.id.into());
        snapshot.kafka_version = Some(if self.is_old { "3.9" } else { "4.4" }.into());
        (snapshot.topics, snapshot.log_dirs) = (Some(ClusterState { topics }), Some(dirs));
        snapshot.quorum.insert(Quorum::new(self.voters.clone())).leader = self.controller;
        snapshot
    }
}
