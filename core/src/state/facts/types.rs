//! The one type that every input is read into.

use alloc::{borrow::Cow, collections::BTreeMap, string::String, sync::Arc, vec::Vec};
use serde::Serialize;

use super::configs::Configs;
use crate::{
    cluster::{Broker, BrokerId},
    findings::{Finding, FindingCode, serialize_notes},
    placement::IsolationRules,
    sorting::OrderBy as _,
    state::{ClusterState, DeclaredRule, Disks, Fact, LogDirs, Part, Published, Sizes, Snapshot, Unknown},
};

/// What one or more inputs say about a cluster. The large parts are shared with the model that they come from.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClusterFacts<'a> {
    /// Everything but the topics and the log directories.
    pub(crate) snapshot: Snapshot,
    pub(crate) topics: Option<Cow<'a, ClusterState>>,
    pub(crate) sizes: Option<Arc<Sizes>>,
    pub(crate) listing: Option<Arc<Listing>>,
    pub(crate) scope: Scope,
    pub(crate) notes: PartNotes,
    /// Notes that concern no single part, and that every result lists.
    pub(crate) other_notes: Vec<Finding>,
    pub(crate) pending: Pending,
}

/// A listing of the brokers' disks, which shows more than Kafka's API does.
#[derive(Debug)]
pub(crate) struct Listing {
    pub(crate) disks: Disks,
    /// The input, which a copy of the cluster reads again.
    pub(crate) json: String,
}

/// What the sources could and could not show. A list that omits stopped brokers is in [`Snapshot::unknown`].
#[derive(Clone, Copy, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(crate) struct Scope {
    pub(crate) topics: Origin,
    /// Whether the topics only came along with another argument, which may have been filtered or made before a topic.
    pub(crate) has_implied_topics: bool,
    /// Whether a tool has stated that it lists all topics, as kcat does.
    pub(crate) lists_all_topics: bool,
    /// Whether the log directories were an argument of their own, or `None` if no input could have had them.
    pub(crate) explicit_sizes: Option<bool>,
    /// Whether the list of brokers cannot show that one is fenced.
    pub(crate) hides_fenced: bool,
    /// Whether it cannot show that one is cordoned.
    pub(crate) hides_cordoned: bool,
    /// Whether the pods are settings that were saved, so that other pods replace them. Otherwise the brokers declare them.
    pub(crate) has_saved_pods: bool,
    /// Whether an input has listed the rule topic, and the caller has not chosen to go without a rule.
    pub(crate) lists_rule_topic: bool,
    /// Whether a snapshot has recorded its [`Source`].
    pub(crate) is_recorded: bool,
}

/// Where the topics come from, which says whether they are all that the cluster has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Origin {
    Snapshot,
    #[default]
    Text,
    Data,
}

/// Facts about brokers and topics that another input may list. They apply once all inputs are merged.
#[derive(Clone, Debug, Default)]
pub(crate) struct Pending {
    /// The parts that a merge has changed.
    pub(crate) changed: Vec<Part>,
    /// The id of each input that has one.
    pub(crate) cluster_ids: Vec<String>,
    /// The current assignments that `--generate` printed. They only fill gaps, because they show nothing but replicas.
    pub(crate) assignments: Vec<ClusterState>,
    /// The brokers of lists that were replaced. They supply the rack and pod of a stopped broker.
    pub(crate) former_brokers: Vec<Broker>,
    pub(crate) pages: Vec<Page>,
    pub(crate) configs: Configs,
    /// What the rule topic declares, if it was read.
    pub(crate) rule_topic: Option<Published>,
    pub(crate) declared_rule: DeclaredRule,
    pub(crate) racks: Option<Labels>,
    /// Pod maps, the weakest first.
    pub(crate) pods: Vec<Labels>,
    pub(crate) overrides: Overrides,
}

/// What one response says about the rest of its listing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Page {
    /// It is one of `count` pages. It has no number, so its topics identify it.
    OneOf { count: i64, names: Vec<String> },
    /// It has these of `total` topics.
    PartOf { total: i64, names: Vec<String> },
    /// The next page starts with this partition.
    Before { topic: String, partition: i64 },
    /// Its source does not say whether it left out topics, and usually leaves out the internal ones.
    MayOmitInternal { advice: &'static str },
    /// It names every topic. The request returns their partitions.
    AllNames { request: &'static str },
}

/// The racks or pods of brokers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Labels {
    pub(crate) names: BTreeMap<BrokerId, Option<String>>,
    /// Whether it is a map by broker id. Every other form lists all members of the pods that it names.
    pub(crate) is_by_id: bool,
}

/// What a settings file or an argument sets, whatever the cluster carries.
#[derive(Clone, Debug, Default)]
pub(crate) struct Overrides {
    /// The rules. An empty list drops those of the cluster.
    pub(crate) rules: Option<IsolationRules>,
    /// Whether `rules` state their exemptions. Otherwise a rule without any keeps those of the rule that it replaces.
    pub(crate) states_exemptions: bool,
    pub(crate) rack_aware: Option<bool>,
    pub(crate) min_isr: Option<u32>,
    pub(crate) kafka_version: Option<String>,
    /// The cluster that the settings are meant for.
    pub(crate) cluster_id: Option<String>,
}

/// How a cluster was loaded. With it, a snapshot gives the same answers as the original inputs.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Source {
    pub(crate) topics: Origin,
    /// Only the copies that travel between processes have this.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub(crate) implied_topics: bool,
    /// Whether the tool has stated that it lists all topics.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub(crate) all_topics: bool,
    pub(crate) explicit_sizes: Option<bool>,
    /// A listing of the brokers' disks, as JSON.
    pub(crate) listing: Option<String>,
    /// The notes about the inputs, or `None` to use those about the snapshot.
    pub(crate) notes: Option<PartNotes>,
    #[serde(serialize_with = "serialize_notes")]
    pub(crate) other_notes: Vec<Finding>,
}

/// Notes about the input, by the part that they concern. A result lists those of the parts that it uses.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct PartNotes {
    #[serde(serialize_with = "serialize_notes")]
    brokers: Vec<Finding>,
    #[serde(serialize_with = "serialize_notes")]
    topics: Vec<Finding>,
    #[serde(serialize_with = "serialize_notes")]
    log_dirs: Vec<Finding>,
    #[serde(serialize_with = "serialize_notes")]
    groups: Vec<Finding>,
}

impl PartNotes {
    pub(crate) const fn of(&mut self, part: Part) -> &mut Vec<Finding> {
        match part {
            Part::Brokers => &mut self.brokers,
            Part::Topics => &mut self.topics,
            Part::LogDirs => &mut self.log_dirs,
            Part::Groups => &mut self.groups,
        }
    }

    /// Returns the note that the input of the topics was made for only one of them.
    pub(crate) fn topic_filter(&self) -> Option<&Finding> {
        self.topics.iter().find(|note| note.code == FindingCode::TopicsFiltered)
    }

    /// Returns that note alone, for a snapshot without notes. It has no name in it.
    pub(crate) fn only_topic_filter(&self) -> Self {
        Self { topics: self.topic_filter().into_iter().cloned().collect(), ..Self::default() }
    }

    /// Returns the note that says which topics are missing.
    pub(crate) fn partial_view(&self) -> Option<&Finding> {
        self.topics.iter().find(|note| note.code == FindingCode::PartialView)
    }

    /// Returns the notes of these parts, in their order. An input that holds two parts has its notes listed once.
    pub(crate) fn collect(&self, parts: &[Part]) -> Vec<Finding> {
        let of = |part: &Part| match part {
            Part::Brokers => &self.brokers,
            Part::Topics => &self.topics,
            Part::LogDirs => &self.log_dirs,
            Part::Groups => &self.groups,
        };
        let mut notes = Vec::new();
        for note in parts.iter().flat_map(of) {
            if !notes.contains(note) {
                notes.push(note.clone());
            }
        }
        notes
    }
}

impl From<Snapshot> for ClusterFacts<'_> {
    fn from(mut snapshot: Snapshot) -> Self {
        let sizes = snapshot.log_dirs.take().map(|dirs| Arc::new(Sizes::from(&dirs)));
        Self { topics: snapshot.topics.take().map(Cow::Owned), snapshot, sizes, ..Self::default() }
    }
}

impl Scope {
    /// The scope of a snapshot, which can show everything.
    pub(crate) const SNAPSHOT: Self = Self {
        topics: Origin::Snapshot,
        has_implied_topics: false,
        lists_all_topics: false,
        explicit_sizes: Some(false),
        hides_fenced: false,
        hides_cordoned: false,
        has_saved_pods: true,
        lists_rule_topic: false,
        is_recorded: false,
    };

    /// Returns whether the facts come from a snapshot.
    pub(crate) fn is_snapshot(self) -> bool {
        self.is_recorded || self.topics == Origin::Snapshot
    }
}

impl ClusterFacts<'_> {
    /// Returns the public form.
    pub(crate) fn into_snapshot(self) -> Snapshot {
        let (topics, log_dirs) =
            (self.topics.map(Cow::into_owned), self.sizes.as_deref().map(Sizes::to_log_dirs));
        Snapshot { topics, log_dirs, ..self.snapshot }
    }

    /// Returns whether an input has listed this part.
    pub(crate) const fn has(&self, part: Part) -> bool {
        match part {
            Part::Brokers => self.snapshot.brokers.is_some(),
            Part::Topics => self.topics.is_some(),
            Part::LogDirs => self.sizes.is_some(),
            Part::Groups => self.snapshot.groups.is_some(),
        }
    }

    /// Records that the list of brokers omits those that are down.
    pub(crate) fn lists_live_brokers(&mut self, why: &str) {
        self.scope.hides_fenced = false;
        if !self.snapshot.lacks(Fact::FencedBrokers) {
            self.snapshot.unknown.push(Unknown { what: Fact::FencedBrokers, why: why.into() });
        }
    }

    /// Sorts everything that Kafka lists in no fixed order.
    pub(crate) fn sort(&mut self) {
        let Snapshot { brokers, groups, disks, write_rates, .. } = &mut self.snapshot;
        write_rates.order_by(|left, right| left.topic.cmp(&right.topic));
        brokers.as_deref_mut().unwrap_or_default().order_by_key(|broker| broker.id);
        disks.order_by(|left, right| (left.broker, &left.log_dir).cmp(&(right.broker, &right.log_dir)));
        if let Some(groups) = groups {
            groups.order_by(|left, right| left.id.cmp(&right.id));
            // Two brokers may list a group while its coordinator changes.
            groups.dedup_by(|left, right| left.id == right.id);
            for group in groups {
                group.topics.sort_unstable();
                group.topics.dedup();
            }
        }
        if let Some(state) = self.topics.as_mut().map(Cow::to_mut) {
            state.topics.order_by(|left, right| left.name.cmp(&right.name));
            state
                .topics
                .iter_mut()
                .filter_map(|topic| topic.configs.as_mut())
                .for_each(|configs| configs.sort_unstable());
        }
        if let Some(sizes) = &mut self.sizes {
            *sizes = Arc::new(Sizes::from(&LogDirs::default().merged(sizes.to_log_dirs())));
        }
    }

    /// Returns the notes about these parts, and those that concern no single part.
    pub(crate) fn notes_on(&self, parts: &[Part]) -> Vec<Finding> {
        [self.notes.collect(parts), self.other_notes.clone()].concat()
    }

    /// Returns the note that the rule is unknown, or is not the published one.
    pub(crate) fn rule_note(&self) -> Option<Finding> {
        let Snapshot { brokers, settings, .. } = &self.snapshot;
        settings.rule_note(brokers.as_deref().unwrap_or_default(), self.scope.lists_rule_topic)
    }
}
