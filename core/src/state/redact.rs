//! A snapshot that can be shown to others: the same cluster under other names.

use alloc::{
    borrow::Cow,
    collections::{BTreeMap, BTreeSet},
    format,
    string::{String, ToString as _},
    sync::Arc,
    vec::Vec,
};

use super::{
    CONSTRAINTS, ClusterFacts, PROBE_TOPIC, Sizes, Snapshot, TopicId, USED_TOPIC_CONFIGS, is_internal,
};
use crate::{
    placement::{Exemptions, IsolationRule, IsolationRules, RULE_TOPIC},
    sorting::CollectByInsertion as _,
};

/// The words that the value of a config may have. Digits separate words, so `lz` stands for `lz4`.
const WORDS: [&str; 12] = [
    "",
    "compact",
    "delete",
    "false",
    "true",
    "gzip",
    "lz",
    "producer",
    "snappy",
    "uncompressed",
    "zstd",
    "redacted",
];

/// Returns whether a value consists only of numbers, separators and allowed words.
fn is_anonymous(value: &str) -> bool {
    let mut words = value.split(|letter: char| letter.is_ascii_digit() || ",:*. ".contains(letter));
    words.all(|word| WORDS.iter().any(|allowed| word.eq_ignore_ascii_case(allowed)))
}

/// New names, each given once and numbered in the order of the old ones.
struct Names(BTreeMap<String, String>);

impl Names {
    fn new<'a>(start: &str, names: impl Iterator<Item = &'a str>) -> Self {
        let pair = |(number, old): (u64, &str)| {
            let is_kept = is_internal(old) || old == PROBE_TOPIC || old == RULE_TOPIC;
            (old.into(), if is_kept { old.into() } else { format!("{start}{number}") })
        };
        Self((1..).zip(names.collect::<BTreeSet<_>>()).map(pair).collect_by_insertion())
    }

    fn of(&self, name: &str) -> String {
        self.0.get(name).cloned().unwrap_or_default()
    }

    /// Returns exemptions for the same topics under their new names.
    fn in_exemptions(&self, given: &Exemptions) -> Exemptions {
        let exempt = if given.has_internal() { Exemptions::INTERNAL } else { Exemptions::NONE };
        let named = self.0.iter().filter(|(old, _)| given.contains(old) && !exempt.contains(old));
        let named: Vec<&str> = named.map(|(_, new)| new.as_str()).collect();
        exempt.with_topics(&named)
    }

    fn in_rule(&self, rule: &IsolationRule) -> IsolationRule {
        let exempt = self.in_exemptions(rule.matcher.exemptions());
        IsolationRule { pod: rule.pod.clone(), matcher: rule.matcher.clone().with_exemptions(exempt) }
    }
}

impl Snapshot {
    /// Returns a redacted copy. Topics, groups and log directories get numbered names, and topic ids are replaced. The
    /// cluster id and the reasons for unknown facts are removed, because they may name hosts. Racks, pods, broker ids
    /// and internal topic names are unchanged. Rules exempt the same topics, by their new names. Error text and configs
    /// that no report uses are dropped.
    #[must_use]
    pub fn redacted(&self) -> Self {
        let mut facts = ClusterFacts::from(self.clone());
        facts.redact();
        facts.into_snapshot()
    }
}

impl ClusterFacts<'_> {
    /// Replaces the names as [`Snapshot::redacted`] describes.
    pub(crate) fn redact(&mut self) {
        self.detect_vendor();
        self.other_notes = Vec::from_iter(self.vendor_note().cloned());
        // Lists every field, so that a new one does not compile until it is considered here.
        let Snapshot {
            cluster_id,
            kafka_version,
            brokers: _,
            topics: _,
            log_dirs: _,
            groups,
            unknown,
            quorum: _,
            disks,
            throttles: _,
            settings,
            write_rates,
        } = &mut self.snapshot;
        let mut state = self.topics.as_mut().map(Cow::to_mut);
        let (listed, sizes) =
            (state.iter().flat_map(|state| &state.topics), self.sizes.as_deref().into_iter());
        let logged = sizes.clone().flat_map(Sizes::topics).map(|(topic, _)| topic);
        let read = groups.iter().flatten().flat_map(|group| &group.topics);
        let names = listed.clone().map(|topic| &topic.name).chain(read).map(String::as_str);
        let measured = write_rates.iter().map(|rates| rates.topic.as_str());
        let topics = Names::new("topic-", names.chain(logged).chain(measured));
        let ids = Names::new("group-", groups.iter().flatten().map(|group| group.id.as_str()));
        let partitions = listed.flat_map(|topic| &topic.partitions);
        let assigned =
            partitions.flat_map(|partition| partition.log_dirs.iter().flatten()).filter(|dir| *dir != "any");
        let reported = sizes.flat_map(|sizes| &sizes.dirs).map(|dir| &dir.log_dir);
        let paths = reported.chain(disks.iter().map(|disk| &disk.log_dir)).chain(assigned);
        let dirs = Names::new("/log-dir-", paths.map(String::as_str));

        let renamed = |rules: &IsolationRules| {
            // The pods are unchanged, so the rules are still valid.
            IsolationRules::new(rules.as_slice().iter().map(|it| topics.in_rule(it)).collect())
                .unwrap_or_default()
        };
        settings.rules = renamed(&settings.rules);
        settings.exempt = settings.exempt.as_ref().map(|it| topics.in_exemptions(it));
        if let Some(published) = &mut settings.published {
            (published.rules, published.by, published.at) = (renamed(&published.rules), None, None);
            published.problem = published.problem.as_ref().map(|_| "the reason is left out".into());
        }
        (self.listing, self.notes) = (None, self.notes.only_topic_filter());
        *cluster_id = None;
        kafka_version.take_if(|version| !is_anonymous(version));
        for disk in disks {
            disk.log_dir = dirs.of(&disk.log_dir);
        }
        for rates in write_rates {
            rates.topic = topics.of(&rates.topic);
        }
        for unknown in unknown {
            unknown.why = "the reason is left out".into();
        }
        for (number, topic) in (1..).zip(state.iter_mut().flat_map(|state| &mut state.topics)) {
            topic.name = topics.of(&topic.name);
            topic.id = topic.id.as_ref().map(|_| TopicId { most: 1, least: number }.to_string());
            if let Some(configs) = &mut topic.configs {
                // The constraints may name anything, and checks only need to know that there are some.
                for (_, value) in
                    configs.iter_mut().filter(|(name, value)| name == CONSTRAINTS && !value.trim().is_empty())
                {
                    *value = "redacted".into();
                }
                configs.retain(|(name, value)| {
                    USED_TOPIC_CONFIGS.contains(&name.as_str()) && is_anonymous(value)
                });
            }
            let assigned =
                topic.partitions.iter_mut().flat_map(|partition| partition.log_dirs.iter_mut().flatten());
            for dir in assigned.filter(|dir| *dir != "any") {
                *dir = dirs.of(dir);
            }
        }
        if let Some(sizes) = self.sizes.as_mut().map(Arc::make_mut) {
            for dir in &mut sizes.dirs {
                dir.log_dir = dirs.of(&dir.log_dir);
            }
            for failed in &mut sizes.failed {
                failed.log_dir = dirs.of(&failed.log_dir);
                failed.error = "redacted".into();
            }
            sizes.rename_topics(|topic| topics.of(topic));
        }
        for group in groups.iter_mut().flatten() {
            group.id = ids.of(&group.id);
            group.topics = group.topics.iter().map(|topic| topics.of(topic)).collect();
        }
    }
}
