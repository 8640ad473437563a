//! A snapshot that can be shown to others: the same cluster under other names.

use alloc::{
    collections::BTreeMap,
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{PROBE_TOPIC, Snapshot, TopicId, is_internal};

/// The topic configs that are kept, unless their value has a word that is not in [`WORDS`].
const CONFIGS: [&str; 5] = [
    "cleanup.policy",
    "follower.replication.throttled.replicas",
    "leader.replication.throttled.replicas",
    "min.insync.replicas",
    "remote.storage.enable",
];
const WORDS: [&str; 5] = ["", "compact", "delete", "false", "true"];

/// Returns whether a value consists only of numbers, separators and allowed words.
fn is_anonymous(value: &str) -> bool {
    let mut words = value.split(|letter: char| letter.is_ascii_digit() || ",:*. ".contains(letter));
    words.all(|word| WORDS.iter().any(|allowed| word.eq_ignore_ascii_case(allowed)))
}

/// New names, each given once and numbered in the order of the old ones.
struct Names<'a>(BTreeMap<&'a str, String>);

impl<'a> Names<'a> {
    fn new(start: &str, names: impl Iterator<Item = &'a String>) -> Self {
        let mut map: BTreeMap<&str, String> = names.map(|name| (name.as_str(), String::new())).collect();
        for (number, (old, new)) in (1..).zip(&mut map) {
            *new = if is_internal(old) || *old == PROBE_TOPIC {
                (*old).into()
            } else {
                format!("{start}{number}")
            };
        }
        Self(map)
    }

    fn of(&self, name: &str) -> String {
        self.0.get(name).cloned().unwrap_or_default()
    }
}

impl Snapshot {
    /// Returns a redacted copy. Topics, groups and log directories get numbered names, and topic ids are replaced. The
    /// cluster id and the reasons for unknown facts are removed, because they may name hosts. Racks, pods, broker ids
    /// and internal topic names are unchanged. Error text and configs that no report uses are dropped.
    #[must_use]
    pub fn redacted(&self) -> Self {
        let state = self.topics.iter().flat_map(|state| &state.topics);
        let sizes = self.log_dirs.iter().flat_map(|dirs| &dirs.sizes);
        let groups = self.groups.iter().flatten();
        let all = state.map(|topic| &topic.name).chain(sizes.map(|size| &size.topic));
        let topics = Names::new("topic-", all.chain(groups.clone().flat_map(|group| &group.topics)));
        let ids = Names::new("group-", groups.map(|group| &group.id));
        let dirs = self.log_dirs.iter().flat_map(|dirs| &dirs.dirs);
        let partitions =
            self.topics.iter().flat_map(|state| &state.topics).flat_map(|topic| &topic.partitions);
        let assigned =
            partitions.flat_map(|partition| partition.log_dirs.iter().flatten()).filter(|dir| *dir != "any");
        let disks = self.disks.iter().map(|disk| &disk.log_dir);
        let dirs = Names::new("/log-dir-", dirs.map(|dir| &dir.log_dir).chain(disks).chain(assigned));

        // Lists every field, so that a new one does not compile until it is considered here.
        let mut read = Self {
            cluster_id: None,
            kafka_version: self.kafka_version.clone().filter(|version| is_anonymous(version)),
            brokers: self.brokers.clone(),
            topics: self.topics.clone(),
            log_dirs: self.log_dirs.clone(),
            groups: self.groups.clone(),
            unknown: self.unknown.clone(),
            quorum: self.quorum.clone(),
            disks: self.disks.clone(),
            throttles: self.throttles.clone(),
        };
        for disk in &mut read.disks {
            disk.log_dir = dirs.of(&disk.log_dir);
        }
        for unknown in &mut read.unknown {
            unknown.why = "the reason is left out".into();
        }
        for (number, topic) in (1..).zip(read.topics.iter_mut().flat_map(|state| &mut state.topics)) {
            topic.name = topics.of(&topic.name);
            topic.id = topic.id.as_ref().map(|_| TopicId { most: 1, least: number }.to_string());
            if let Some(configs) = &mut topic.configs {
                configs.retain(|(name, value)| CONFIGS.contains(&name.as_str()) && is_anonymous(value));
            }
            let assigned =
                topic.partitions.iter_mut().flat_map(|partition| partition.log_dirs.iter_mut().flatten());
            for dir in assigned.filter(|dir| *dir != "any") {
                *dir = dirs.of(dir);
            }
        }
        if let Some(log_dirs) = &mut read.log_dirs {
            for dir in &mut log_dirs.dirs {
                dir.log_dir = dirs.of(&dir.log_dir);
            }
            for failed in &mut log_dirs.failed {
                failed.log_dir = dirs.of(&failed.log_dir);
                failed.error = "redacted".into();
            }
            for size in &mut log_dirs.sizes {
                size.topic = topics.of(&size.topic);
                size.log_dir = dirs.of(&size.log_dir);
            }
        }
        for group in read.groups.iter_mut().flatten() {
            group.id = ids.of(&group.id);
            group.topics = group.topics.iter().map(|topic| topics.of(topic)).collect::<Vec<_>>();
        }
        read
    }
}
