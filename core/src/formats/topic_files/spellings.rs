//! The names of the fields of a plain list. They are compared by their letters, without case or punctuation.

use alloc::string::String;

use crate::value::distance;

/// What a field says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meaning {
    Topics,
    Defaults,
    Name,
    /// The name in Kafka, which takes precedence over [`Name`](Self::Name).
    TopicName,
    Partitions,
    Factor,
    Configs,
    ExpectedBytes,
    /// The topic's own replica lists. Only the name and the value together tell; see `assignments`.
    Assignment,
    /// Whether the topic should exist.
    Enabled,
    Disabled,
    /// `retention.ms` in a unit of this many milliseconds.
    Retention(i64),
    /// A topic config of Kafka.
    Config(&'static str),
    Description,
    Unknown,
}

/// The first spelling of each row is the usual one.
const SPELLINGS: [(Meaning, &str); 16] = [
    (Meaning::Topics, "topics items kafkaTopics topicConfigs topicList"),
    (Meaning::Defaults, "defaults default topicDefaults"),
    (Meaning::Name, "name topic"),
    (Meaning::TopicName, "topicName"),
    (
        Meaning::Partitions,
        "partitions partition numPartitions numOfPartitions numberOfPartitions partitionCount partitionsCount \
         partitionNum partitionsNum",
    ),
    (
        Meaning::Factor,
        "replicationFactor replicas replication replica rf replicaFactor numReplicas replicaCount",
    ),
    (Meaning::Configs, "configs config configuration configEntries topicConfig settings properties options"),
    (Meaning::ExpectedBytes, "expectedBytes"),
    (Meaning::Enabled, "enabled enable state ensure create"),
    (Meaning::Disabled, "disabled disable delete deleted"),
    (Meaning::Retention(1_000), "retentionSeconds"),
    (Meaning::Retention(60_000), "retentionMinutes"),
    (Meaning::Retention(3_600_000), "retentionHours"),
    (Meaning::Retention(86_400_000), "retentionDays"),
    (Meaning::Config("min.insync.replicas"), "minIsr minimumInSyncReplicas"),
    (
        Meaning::Description,
        "description desc comment note notes owner owners team tags labels purpose email contact acls acl permissions",
    ),
];

/// The names of replica lists, folded. A file may also use those of the second row for other things.
pub(super) const ASSIGNMENT: &str = "replicaassignment replicaassignments replicasassignment replicasassignments \
    partitionassignment partitionassignments staticassignment staticassignments manualassignment manualassignments";
pub(super) const AMBIGUOUS_ASSIGNMENT: &str =
    "assignment assignments brokerassignment brokerassignments replicas";

/// The topic configs of Kafka 2.8 to 4.4.
const CONFIGS: &str = "cleanup.policy compression.gzip.level compression.lz4.level compression.type \
    compression.zstd.level delete.retention.ms file.delete.delay.ms flush.messages flush.ms \
    follower.replication.throttled.replicas index.interval.bytes leader.replication.throttled.replicas \
    local.retention.bytes local.retention.ms max.compaction.lag.ms max.message.bytes message.downconversion.enable \
    message.format.version message.timestamp.after.max.ms message.timestamp.before.max.ms \
    message.timestamp.difference.max.ms message.timestamp.type min.cleanable.dirty.ratio min.compaction.lag.ms \
    min.insync.replicas preallocate remote.log.copy.disable remote.log.delete.on.disable remote.storage.enable \
    retention.bytes retention.ms segment.bytes segment.index.bytes segment.jitter.ms segment.ms \
    unclean.leader.election.enable";

/// The first words of other settings with dots.
const OTHER_PREFIXES: &str = "log kafka topic num default";
const VENDOR_PREFIXES: &str = "confluent redpanda diskless write";

const MOST_TYPOS: usize = 2;

fn letters(name: &str) -> impl Iterator<Item = u8> {
    name.bytes().filter(u8::is_ascii_alphanumeric).map(|it| it.to_ascii_lowercase())
}

/// Returns the letters and digits of a name, in lower case.
pub(super) fn folded(name: &str) -> String {
    letters(name).map(char::from).collect()
}

/// Returns whether a name contains one of these words, which are separated by spaces.
pub(super) fn mentions(name: &str, words: &str) -> bool {
    let name = folded(name);
    words.split(' ').any(|word| name.contains(word))
}

/// Returns whether a name equals one of these, which are folded and separated by spaces.
pub(super) fn is_one_of(name: &str, names: &str) -> bool {
    names.split(' ').any(|other| letters(name).eq(other.bytes()))
}

/// Returns the words of a name in lower case, separated by spaces.
pub(super) fn words(name: &str) -> String {
    let mut words = String::new();
    let mut is_after_lower = false;
    for letter in name.chars() {
        if is_after_lower && letter.is_ascii_uppercase() {
            words.push(' ');
        }
        is_after_lower = letter.is_ascii_lowercase();
        words.push(if letter.is_ascii_alphabetic() { letter.to_ascii_lowercase() } else { ' ' });
    }
    words
}

/// Returns whether a name with dots begins like a config of Kafka or of a vendor.
///
/// Two words with a text, such as `log.level: info`, are no such config. The only ones that Kafka has are found by their stems.
pub(super) fn has_config_prefix(key: &str, is_prose: bool) -> bool {
    let Some((first, rest)) = key.split_once('.').filter(|_| !key.contains('/')) else { return false };
    let is_in = |names: &str| names.split(' ').any(|name| name.split('.').next() == Some(first));
    let is_label = is_prose && !rest.contains('.');
    is_in(VENDOR_PREFIXES) || !is_label && (is_in(CONFIGS) || is_in(OTHER_PREFIXES))
}

/// Returns the meaning of the first spelling that matches.
fn find(matches: &dyn Fn(&str) -> bool) -> Meaning {
    match SPELLINGS.iter().find(|(_, names)| names.split(' ').any(matches)) {
        Some((meaning, _)) => *meaning,
        None => CONFIGS.split(' ').find(|name| matches(name)).map_or(Meaning::Unknown, Meaning::Config),
    }
}

impl Meaning {
    /// Returns the meaning of a name. One with other punctuation, such as `// partitions`, has none.
    pub(super) fn of(key: &str) -> Self {
        let is_name = key.starts_with(|it: char| it.is_ascii_alphabetic())
            && key.bytes().all(|it| it.is_ascii_alphanumeric() || b"._- ".contains(&it));
        if is_name { find(&|name| letters(name).eq(letters(key))) } else { Self::Unknown }
    }

    /// Returns the meaning of a name, or else of one that it is a typo of.
    pub(super) fn nearest(key: &str) -> Self {
        let (known, own) = (Self::of(key), folded(key));
        if known != Self::Unknown {
            return known;
        }
        find(&|name| {
            let sum = |name: &str| letters(name).map(usize::from).sum::<usize>();
            // One letter in five may be wrong, or two may be swapped.
            let allowed = if sum(name) == sum(key) && name.len() > 3 {
                MOST_TYPOS
            } else {
                (name.len() / 5).min(MOST_TYPOS)
            };
            own.len().abs_diff(letters(name).count()) <= allowed
                && distance(own.as_bytes(), folded(name).as_bytes()) <= allowed
        })
    }

    /// Returns the usual spelling.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Config(name) => name,
            Self::Retention(_) => "retention.ms",
            Self::Assignment => "replicaAssignment",
            _ => {
                let row = SPELLINGS.iter().find(|(meaning, _)| *meaning == self);
                row.and_then(|(_, names)| names.split(' ').next()).unwrap_or_default()
            }
        }
    }

    /// Returns whether it sets a topic config.
    pub(super) const fn is_config(self) -> bool {
        matches!(self, Self::Config(_) | Self::Retention(_))
    }
}

/// Returns what Kafka expects of a config, if it would reject this value.
pub(super) fn expected_instead(config: &str, value: &str) -> Option<&'static str> {
    let is_policy = |policy: &str| ["", "delete", "compact"].contains(&policy.trim());
    match config.rsplit('.').next() {
        _ if !CONFIGS.split(' ').any(|name| name == config) => None,
        // Redpanda has this policy. The check of the placement warns of it on other clusters.
        Some("policy") if value == "none" => None,
        Some("policy") if !value.split(',').all(is_policy) => Some("delete, compact or both"),
        Some("ms") if value.trim().parse::<i64>().is_err() => Some("a whole number of milliseconds"),
        Some("bytes") if value.trim().parse::<i64>().is_err() => Some("a whole number of bytes"),
        _ => None,
    }
}
