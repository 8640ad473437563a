//! The configs and logs of the simulated brokers, written independently of the library.

use std::collections::{BTreeMap, BTreeSet};

use podstripe::{
    execute::{InspectedBroker, InspectedReplica, Inspection, InspectionWork},
    state::Snapshot,
};

use super::simulator::Kafka;

pub(super) const WEEK_MILLIS: u64 = 604_800_000;
/// Every log ends here, and has a kilobyte for each record.
pub(super) const END: u64 = 1_000;
pub(super) type Pairs = &'static [(&'static str, &'static str)];

const OLD_CONFIGS: Pairs = &[
    ("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
    ("broker.rack", "a"),
    ("log.cleanup.policy", "delete"),
    ("log.flush.interval.ms", "1000"),
    ("log.retention.bytes", "-1"),
    ("log.retention.hours", "168"),
    ("log.retention.minutes", ""),
    ("log.retention.ms", ""),
    ("min.insync.replicas", "2"),
    ("num.io.threads", "8"),
    ("unclean.leader.election.enable", "false"),
];
const TOPIC_CONFIGS: Pairs = &[
    ("cleanup.policy", "delete"),
    ("retention.bytes", "-1"),
    ("retention.ms", "604800000"),
    ("segment.bytes", "100000"),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Log {
    pub(super) start: u64,
    pub(super) bytes: u64,
}

impl Log {
    pub(super) const fn from(start: u64) -> Self {
        Self { start, bytes: (END - start) * 1000 }
    }
}

#[derive(Clone, Default)]
pub(super) struct Brokers {
    /// What the new build changes. The value `-` removes a config.
    pub(super) new_configs: Pairs,
    /// The broker whose default retention has always been shorter.
    pub(super) drifted: Option<i32>,
    /// What every topic overrides.
    pub(super) topic_configs: Pairs,
    pub(super) is_denied: bool,
    /// The brokers that answer no inspection.
    pub(super) silent: BTreeSet<i32>,
    /// The logs of topic `t` that are not whole, by partition and broker.
    pub(super) logs: BTreeMap<(i32, i32), Log>,
    /// The offset below which the records are older than a week. The others are from second 0.
    pub(super) expired: u64,
    /// The partition in which a search by timestamp finds nothing.
    pub(super) hides_records_of: Option<i32>,
}

impl Brokers {
    pub(super) fn log(&self, topic: &str, partition: i32, broker: i32) -> Log {
        self.logs.get(&(partition, broker)).copied().filter(|_| topic == "t").unwrap_or(Log::from(0))
    }

    /// Followers adopt their leader's start offset.
    pub(super) fn replicate(&mut self, kafka: &Kafka) {
        for (id, now) in (0..).zip(kafka.topics.get("t").map_or(&[][..], |topic| &topic.partitions)) {
            let Some(led) = now.leader.map(|leader| self.log("t", id, leader)) else { continue };
            for follower in now.replicas.iter().filter(|it| kafka.nodes[it].up) {
                if self.log("t", id, *follower).start < led.start {
                    self.logs.insert((id, *follower), led);
                }
            }
        }
    }

    pub(super) fn snapshot(&self, kafka: &Kafka) -> Snapshot {
        let mut snapshot = kafka.snapshot();
        let configs: BTreeMap<_, _> = TOPIC_CONFIGS.iter().chain(self.topic_configs).copied().collect();
        for topic in &mut snapshot.topics.as_mut().unwrap().topics {
            let own = topic.configs.as_mut().unwrap();
            own.extend(configs.iter().map(|(name, value)| (name.to_string(), value.to_string())));
        }
        snapshot
    }

    pub(super) fn inspect(
        &self,
        work: &InspectionWork,
        kafka: &Kafka,
        upgraded: &BTreeSet<i32>,
    ) -> Inspection {
        let answering = kafka.nodes.iter().filter(|(id, node)| node.up && !self.silent.contains(id));
        let mut answers: BTreeMap<i32, InspectedBroker> =
            answering.map(|(id, _)| (*id, InspectedBroker::new(*id, Vec::new()))).collect();
        for (id, answer) in answers.iter_mut().filter(|(id, _)| work.configs.contains(id)) {
            let changes = if upgraded.contains(id) { self.new_configs } else { &[] };
            let pairs = OLD_CONFIGS
                .iter()
                .chain(changes)
                .chain((self.drifted == Some(*id)).then_some(&("log.retention.hours", "1")));
            let mut configs: BTreeMap<_, _> =
                pairs.map(|(name, value)| (name.to_string(), value.to_string())).collect();
            configs.retain(|_, value| value != "-");
            if self.is_denied && !work.inheriting_topics.is_empty() {
                let renamed = changes.iter().map(|(name, value)| (name.trim_start_matches("log."), *value));
                let inherited = TOPIC_CONFIGS.iter().copied().chain(renamed);
                answer.topic_defaults =
                    Some(inherited.map(|(name, value)| (name.into(), value.into())).collect());
            }
            (answer.configs, answer.is_denied) = ((!self.is_denied).then_some(configs), self.is_denied);
        }
        for (topic, wanted) in
            work.topics.iter().flat_map(|it| it.partitions.iter().map(|row| (&it.topic, row)))
        {
            for id in wanted.followers.iter().chain([&wanted.leader]) {
                let log = self.log(topic, wanted.partition, *id);
                let mut replica =
                    InspectedReplica::new(topic, wanted.partition, Some(log.start), Some(log.bytes));
                let offset = log.start.max(self.expired);
                let is_hidden = self.hides_records_of == Some(wanted.partition);
                if *id == wanted.leader && !is_hidden && wanted.since_millis == Some(0) && offset < END {
                    (replica.record_offset, replica.record_millis) = (Some(offset), Some(0));
                }
                answers.entry(*id).and_modify(|it| it.replicas.push(replica));
            }
        }
        assert!(kafka.now * 1000 < WEEK_MILLIS / 2 || self.logs.is_empty(), "the records would expire");
        Inspection::new(kafka.now * 1000, answers.into_values().collect())
    }
}
