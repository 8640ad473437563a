//! A model of a cluster that is independent of the crate's.

use serde_json::{Value, json};

use super::{ids, items};
use crate::support::Dice;

pub(super) const GB: u64 = 1_000_000_000;

#[derive(Clone, Debug)]
pub(super) struct Partition {
    pub(super) replicas: Vec<i32>,
    /// The leader comes first.
    pub(super) isr: Vec<i32>,
    pub(super) size: u64,
}

#[derive(Clone, Debug)]
pub(super) struct Topic {
    pub(super) name: String,
    pub(super) min_isr: usize,
    pub(super) partitions: Vec<Partition>,
}

/// Brokers 1 to `brokers`, which take turns in three racks.
#[derive(Clone, Debug, Default)]
pub(super) struct Cluster {
    pub(super) brokers: i32,
    pub(super) canaries: Vec<i32>,
    pub(super) fenced: Vec<i32>,
    pub(super) retiring: Vec<i32>,
    pub(super) voters: Vec<i32>,
    pub(super) topics: Vec<Topic>,
    /// The size of every broker's disk.
    pub(super) capacity: u64,
}

impl Cluster {
    /// Returns a healthy cluster whose partitions span the racks, with disks that are a fifth full.
    pub(super) fn new(dice: &mut Dice, brokers: i32, topics: usize) -> Self {
        let mut cluster = Self { brokers, ..Self::default() };
        for topic in 0..topics {
            let (count, factor) = ([1, 3, 6, 12, 24][dice.below(5)], [3, 3, 3, 2][dice.below(4)]);
            cluster.add(dice, &format!("topic{topic}"), count, factor);
        }
        cluster.fill_disks_to(20);
        cluster
    }

    /// Adds a topic whose replicas are striped over the brokers. Its min ISR leaves one spare replica.
    pub(super) fn add(&mut self, dice: &mut Dice, name: &str, partitions: i32, factor: i32) -> &mut Topic {
        let (start, size) = (i32::try_from(dice.below(100)).unwrap(), GB << dice.below(5));
        let partition = |id| {
            let replicas: Vec<i32> = (0..factor).map(|at| (start + id + at) % self.brokers + 1).collect();
            Partition { isr: replicas.clone(), replicas, size }
        };
        let (min_isr, partitions) =
            ((factor - 1).max(1).unsigned_abs() as usize, (0..partitions).map(partition).collect());
        self.topics.push(Topic { name: name.into(), min_isr, partitions });
        self.topics.last_mut().unwrap()
    }

    pub(super) fn partitions(&self) -> impl Iterator<Item = &Partition> {
        self.topics.iter().flat_map(|topic| &topic.partitions)
    }

    pub(super) fn partitions_mut(&mut self) -> impl Iterator<Item = &mut Partition> {
        self.topics.iter_mut().flat_map(|topic| &mut topic.partitions)
    }

    pub(super) fn used(&self, broker: i32) -> u64 {
        self.partitions().filter(|it| it.replicas.contains(&broker)).map(|it| it.size).sum()
    }

    pub(super) fn fill_disks_to(&mut self, percent: u64) {
        self.capacity = (1..=self.brokers).map(|id| self.used(id)).max().unwrap() * 100 / percent;
    }

    pub(super) fn is_up(&self, broker: i32) -> bool {
        broker <= self.brokers && !self.fenced.contains(&broker)
    }

    /// Takes a broker out of every ISR.
    pub(super) fn desync(&mut self, broker: i32) {
        self.partitions_mut().for_each(|it| it.isr.retain(|id| *id != broker));
    }

    /// Returns the cluster after a plan. A kept replica that is behind stays behind.
    pub(super) fn after(&self, plan: &Value) -> Self {
        let mut after = self.clone();
        for row in items(&plan["partitions"]) {
            let topic = after.topics.iter_mut().find(|topic| row["topic"] == topic.name).unwrap();
            let now = &mut topic.partitions[usize::try_from(row["partition"].as_u64().unwrap()).unwrap()];
            let replicas = ids(&row["replicas"]);
            now.isr = replicas
                .iter()
                .copied()
                .filter(|id| now.isr.contains(id) || !now.replicas.contains(id))
                .collect();
            now.replicas = replicas;
        }
        after
    }

    pub(super) fn snapshot(&self) -> Value {
        let pod = |id| {
            (!self.canaries.is_empty()).then(|| if self.canaries.contains(&id) { "canary" } else { "stable" })
        };
        let broker =
            |id| json!({"id": id, "rack": format!("r{}", id % 3), "pod": pod(id), "fenced": !self.is_up(id)});
        let topic = |topic: &Topic| {
            let row = |(id, it): (i32, &Partition)| json!({"partition": id, "leader": it.isr.first(), "replicas": it.replicas, "isr": it.isr});
            let partitions: Value = (0..).zip(&topic.partitions).map(row).collect();
            json!({"name": topic.name, "configs": {"min.insync.replicas": topic.min_isr.to_string()}, "partitions": partitions})
        };
        let logs = |id: i32| {
            let all = self
                .topics
                .iter()
                .flat_map(|topic| (0..).zip(&topic.partitions).map(move |(at, it)| (topic, at, it)));
            let logs: Value = (all.filter(|(.., it)| it.replicas.contains(&id)))
                .map(|(topic, at, it): (_, i32, _)| json!({"partition": format!("{}-{at}", topic.name), "size": it.size, "offsetLag": 0, "isFuture": false}))
                .collect();
            json!({"broker": id, "logDirs": [{"logDir": "/data", "error": null, "partitions": logs}]})
        };
        let disk = |id| {
            let free = self.capacity.saturating_sub(self.used(id));
            json!({"broker": id, "logDir": "/data", "totalBytes": self.capacity.to_string(), "usableBytes": free.to_string()})
        };
        let live = || (1..=self.brokers).filter(|id| self.is_up(*id));
        json!({
            "podstripeSnapshot": 4,
            "settings": (!self.retiring.is_empty()).then(|| json!({"rules": [], "retiring": self.retiring})),
            "brokers": (1..=self.brokers).map(broker).collect::<Value>(),
            "topics": self.topics.iter().map(topic).collect::<Value>(),
            "logDirs": {"version": 1, "brokers": live().map(logs).collect::<Value>()},
            "disks": live().map(disk).collect::<Value>(),
            "quorum": {"voters": self.voters, "leader": null, "lagging": []},
        })
    }
}
