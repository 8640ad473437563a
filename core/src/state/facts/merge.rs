//! Merges facts by precedence. docs/inputs.md has the table for users.

use alloc::{borrow::Cow, string::String, sync::Arc, vec::Vec};
use core::mem::swap;

use super::{
    fields::{merge_broker, merge_by, replace},
    resolve::with_former_exemptions,
    types::{ClusterFacts, Labels, Origin, Overrides, Pending},
};
use crate::{
    cluster::{Broker, Rack},
    error::{Error, ErrorCode, listed, named, refused},
    findings::{Finding, FindingCode},
    sorted_map::SortedMap,
    sorting::OrderBy as _,
    state::{ClusterState, Fact, Part, Settings, Sizes, Snapshot, TopicState, Unknown, replacement_note},
    value::brief,
};

/// Something that an argument stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    Part(Part),
    /// The rules and settings that a cluster carries.
    Settings,
    Quorum,
    Version,
}

/// How facts were passed.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Rank<'r> {
    /// One of several equal inputs. Errors name its field, and notes its description.
    Input { field: &'r str, name: &'r str },
    /// An argument for these subjects. Arguments are merged after all inputs.
    Argument(&'r [Subject]),
}

/// What new facts do to the known ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Effect {
    /// Both count, field by field. Where they disagree, the new ones win with a note.
    Update,
    /// The new ones decide what exists. The known ones supply only what the new source cannot show.
    Replace,
    /// The reverse of `Replace`.
    Fill,
}

impl Rank<'_> {
    /// The table of precedence. [`Overrides`] and pod maps outrank all of it, and apply in `resolve`.
    fn effect(self, subject: Subject) -> Effect {
        match self {
            Self::Input { .. } => Effect::Update,
            Self::Argument(own) if own.contains(&subject) => Effect::Replace,
            Self::Argument(_) => Effect::Fill,
        }
    }
}

impl ClusterFacts<'_> {
    /// Adds facts. An input of another cluster is an error, and changes nothing.
    pub(crate) fn merge(&mut self, mut later: Self, rank: Rank<'_>) -> Result<(), Error> {
        self.check_cluster(&later.snapshot, rank)?;
        let mut conflicts = Vec::new();
        if let Rank::Input { .. } = rank {
            self.drop_superseded(&later, &mut conflicts);
        }
        for part in Part::ALL {
            self.merge_part(&mut later, part, rank.effect(Subject::Part(part)), &mut conflicts);
        }
        self.scope.lists_rule_topic |= later.scope.lists_rule_topic;
        self.scope.is_recorded |= later.scope.is_recorded;
        later.other_notes.retain(|note| !self.other_notes.contains(note));
        self.other_notes.append(&mut later.other_notes);
        self.merge_details(later.snapshot, rank, &mut conflicts);
        self.merge_pending(later.pending, rank);
        if let (Rank::Input { name, .. }, false) = (rank, conflicts.is_empty()) {
            self.note_conflict(format_args!(
                "{name} contradicts an earlier input, and its values are used: {}; read all inputs at the same time",
                listed(&conflicts)
            ));
        }
        Ok(())
    }

    fn note_conflict(&mut self, message: core::fmt::Arguments<'_>) {
        self.other_notes.push(Finding::note(FindingCode::InputsConflict, message));
    }

    /// Arguments may describe two clusters on purpose, such as the topics of one on the brokers of another.
    fn check_cluster(&mut self, later: &Snapshot, rank: Rank<'_>) -> Result<(), Error> {
        let Some(id) = &later.cluster_id else { return Ok(()) };
        if let Some(known) = self.snapshot.cluster_id.clone().filter(|known| known != id) {
            let (known, id) = (brief(&known), brief(id));
            if let Rank::Input { field, .. } = rank {
                let what = format_args!("this is cluster {id}, but an earlier input is cluster {known}");
                return Err(refused(field, ErrorCode::InvalidRequest, what, &id));
            }
            self.note_conflict(format_args!("the inputs describe two clusters: {known} and {id}"));
        }
        self.pending.cluster_ids.push(id.clone());
        Ok(())
    }

    fn merge_part(&mut self, later: &mut Self, part: Part, effect: Effect, conflicts: &mut Vec<String>) {
        let (is_known, is_given) = (self.has(part), later.has(part));
        if is_given && (!is_known || effect != Effect::Fill) {
            self.pending.changed.push(part);
        }
        if is_known == is_given && (!is_known || effect == Effect::Update) {
            return self.update(later, part, conflicts);
        }
        if is_given && (!is_known || effect == Effect::Replace) {
            self.exchange(later, part);
            match part {
                Part::LogDirs if effect == Effect::Replace => self.scope.explicit_sizes = Some(true),
                Part::Topics => {
                    let is_cluster = later.scope.is_recorded || later.snapshot.settings.if_any().is_some();
                    self.scope.has_implied_topics = match effect {
                        Effect::Replace => false,
                        Effect::Fill if !is_cluster => true,
                        Effect::Fill | Effect::Update => later.scope.has_implied_topics,
                    };
                }
                _ => {}
            }
        }
        match (part, &mut self.topics, &later.topics) {
            (Part::Brokers, ..) => self.complete_brokers(later),
            (Part::Topics, Some(topics), Some(weaker)) => complete_topics(topics, weaker),
            _ => {}
        }
    }

    /// Exchanges a part, with its notes and scope.
    fn exchange(&mut self, other: &mut Self, part: Part) {
        let (own, others) = (self.take_unknown(part), other.take_unknown(part));
        self.add_unknown(others);
        other.add_unknown(own);
        swap(self.notes.of(part), other.notes.of(part));
        match part {
            Part::Brokers => {
                swap(&mut self.snapshot.brokers, &mut other.snapshot.brokers);
                swap(&mut self.scope.hides_fenced, &mut other.scope.hides_fenced);
                swap(&mut self.scope.hides_cordoned, &mut other.scope.hides_cordoned);
                swap(&mut self.scope.has_saved_pods, &mut other.scope.has_saved_pods);
            }
            Part::Topics => {
                swap(&mut self.topics, &mut other.topics);
                swap(&mut self.scope.topics, &mut other.scope.topics);
                swap(&mut self.scope.lists_all_topics, &mut other.scope.lists_all_topics);
            }
            Part::LogDirs => {
                swap(&mut self.sizes, &mut other.sizes);
                swap(&mut self.listing, &mut other.listing);
                swap(&mut self.scope.explicit_sizes, &mut other.scope.explicit_sizes);
            }
            Part::Groups => swap(&mut self.snapshot.groups, &mut other.snapshot.groups),
        }
    }

    fn take_unknown(&mut self, part: Part) -> Vec<Unknown> {
        self.snapshot.unknown.extract_if(.., |unknown| unknown.what.part() == part).collect()
    }

    pub(crate) fn add_unknown(&mut self, unknown: Vec<Unknown>) {
        let all = &mut self.snapshot.unknown;
        all.extend(unknown);
        all.order_by(|left, right| (left.what, &left.why).cmp(&(right.what, &right.why)));
        all.dedup();
    }

    /// Combines a part that both have, or that neither has.
    fn update(&mut self, later: &mut Self, part: Part, conflicts: &mut Vec<String>) {
        let is_complete =
            part == Part::Brokers && (self.has_all_brokers_of(later) || later.has_all_brokers_of(self));
        let lifts_filter = self.is_unfiltered() || later.is_unfiltered();
        self.add_unknown(later.take_unknown(part));
        self.notes.of(part).append(later.notes.of(part));
        let (scope, other) = (&mut self.scope, later.scope);
        match part {
            Part::Brokers => {
                let Some((known, later)) = self.snapshot.brokers.as_mut().zip(later.snapshot.brokers.take())
                else {
                    return;
                };
                merge_by(
                    known,
                    later,
                    |broker| broker.id,
                    |known, later| merge_broker(known, later, conflicts),
                );
                scope.hides_fenced &= other.hides_fenced;
                scope.hides_cordoned &= other.hides_cordoned;
                scope.has_saved_pods |= other.has_saved_pods;
                if is_complete {
                    self.snapshot.unknown.retain(|unknown| unknown.what != Fact::FencedBrokers);
                    self.notes.of(part).retain(|note| note.code != FindingCode::FencedBrokersMissing);
                }
            }
            Part::Topics => {
                scope.has_implied_topics &= other.has_implied_topics;
                scope.lists_all_topics |= other.lists_all_topics;
                if lifts_filter {
                    self.notes.of(part).retain(|note| note.code != FindingCode::TopicsFiltered);
                }
                if other.topics == Origin::Snapshot {
                    scope.topics = Origin::Snapshot;
                }
                if let Some((known, later)) = self.topics.as_mut().zip(later.topics.take()) {
                    known.to_mut().merge(later.into_owned(), conflicts);
                }
            }
            Part::LogDirs => {
                scope.explicit_sizes = scope.explicit_sizes.max(other.explicit_sizes);
                if let Some((known, later)) = self.sizes.as_mut().zip(later.sizes.take()) {
                    *known = Arc::new(Sizes::from(&known.to_log_dirs().merged(later.to_log_dirs())));
                    self.listing = None;
                }
            }
            Part::Groups => {
                if let Some((known, later)) = self.snapshot.groups.as_mut().zip(later.snapshot.groups.take())
                {
                    merge_by(known, later, |group| group.id.clone(), replace);
                }
            }
        }
    }

    /// Returns whether nothing suggests that the topics were listed with a filter. Most tools do not show theirs.
    fn is_unfiltered(&self) -> bool {
        let has_several = self.topics.as_ref().is_some_and(|state| state.topics.len() > 1);
        self.notes.topic_filter().is_none()
            && (has_several || self.scope.lists_all_topics || self.scope.topics == Origin::Snapshot)
    }

    /// Returns whether this list has the stopped brokers too, and omits none that the other has.
    fn has_all_brokers_of(&self, other: &Self) -> bool {
        let own = by_id(self.snapshot.brokers.as_deref().unwrap_or_default());
        !self.snapshot.lacks(Fact::FencedBrokers)
            && other.snapshot.brokers.iter().flatten().all(|broker| own.get(&broker.id).is_some())
    }

    /// Takes from a weaker list what this one cannot show. Pods are taken only if this list has none.
    fn complete_brokers(&mut self, weaker: &mut Self) {
        let Some((brokers, others)) = self.snapshot.brokers.as_mut().zip(weaker.snapshot.brokers.take())
        else {
            return;
        };
        let (scope, known) = (&mut self.scope, by_id(&others));
        let lacks_pods = brokers.iter().all(|broker| broker.pod.is_none());
        for broker in brokers {
            let Some(other) = known.get(&broker.id) else { continue };
            if broker.rack == Rack::Unknown {
                broker.rack = other.rack.clone();
            }
            if lacks_pods && other.pod.is_some() {
                (broker.pod, scope.has_saved_pods) = (other.pod.clone(), true);
            }
            broker.fenced |= scope.hides_fenced && other.fenced;
            broker.in_controlled_shutdown |= scope.hides_fenced && other.in_controlled_shutdown;
            broker.cordoned |= scope.hides_cordoned && other.cordoned;
        }
        self.pending.former_brokers.extend(others);
    }

    fn merge_details(&mut self, later: Snapshot, rank: Rank<'_>, conflicts: &mut Vec<String>) {
        // Lists every field, so that a new one does not compile until it is considered here.
        let Snapshot {
            cluster_id,
            kafka_version,
            quorum,
            disks,
            throttles,
            settings,
            write_rates,
            brokers: _,
            topics: _,
            log_dirs: _,
            groups: _,
            unknown: _,
        } = later;
        self.merge_settings(settings, rank.effect(Subject::Settings), conflicts);
        let known = &mut self.snapshot;
        if known
            .quorum
            .as_ref()
            .zip(quorum.as_ref())
            .is_some_and(|(known, later)| known.voters != later.voters)
        {
            conflicts.push("the voters of the quorum".into());
        }
        let quorum = match (quorum, &known.quorum) {
            (Some(later), Some(earlier)) if !later.voters.is_empty() => Some(later.informed_by(earlier)),
            (quorum, _) => quorum,
        };
        choose(&mut known.quorum, quorum, rank.effect(Subject::Quorum));
        choose(&mut known.kafka_version, kafka_version, rank.effect(Subject::Version));
        choose(&mut known.cluster_id, cluster_id, rank.effect(Subject::Part(Part::Topics)));
        let effect = rank.effect(Subject::Part(Part::LogDirs));
        choose_list(&mut known.disks, disks, effect, |disk| (disk.broker, disk.log_dir.clone()));
        choose_list(&mut known.write_rates, write_rates, effect, |rates| rates.topic.clone());
        let effect = rank.effect(Subject::Part(Part::Brokers));
        choose_list(&mut known.throttles, throttles, effect, |throttle| throttle.broker);
    }

    fn merge_settings(&mut self, mut later: Settings, effect: Effect, conflicts: &mut Vec<String>) {
        let known = &mut self.snapshot.settings;
        self.scope.has_saved_pods |= later.has_rules();
        if effect == Effect::Fill {
            swap(known, &mut later);
        } else if effect == Effect::Replace && later.has_rules() {
            self.other_notes.extend(replacement_note(&known.rules, &later.rules));
        }
        conflicts.extend(known.merge(later).then(|| "the rules".into()));
    }

    fn merge_pending(&mut self, later: Pending, rank: Rank<'_>) {
        let Pending {
            changed: _,
            cluster_ids: _,
            assignments,
            former_brokers: _,
            pages,
            configs,
            rule_topic,
            declared_rule: _,
            racks,
            pods,
            overrides:
                Overrides { mut rules, states_exemptions, rack_aware, min_isr, kafka_version, cluster_id },
        } = later;
        for map in pods {
            self.add_pods(map, rank);
        }
        let Pending { overrides: known, .. } = &mut self.pending;
        if rules.is_some() {
            known.states_exemptions = states_exemptions;
        }
        if let Some((known, later)) = known.rules.as_ref().zip(rules.as_mut()) {
            if !states_exemptions {
                *later = with_former_exemptions(later, known, None);
            }
            self.other_notes.extend(replacement_note(known, later));
        }
        choose(&mut known.rules, rules, Effect::Replace);
        choose(&mut known.rack_aware, rack_aware, Effect::Replace);
        choose(&mut known.min_isr, min_isr, Effect::Replace);
        choose(&mut known.kafka_version, kafka_version, Effect::Replace);
        choose(&mut known.cluster_id, cluster_id, Effect::Replace);
        choose(&mut self.pending.rule_topic, rule_topic, Effect::Replace);
        choose(&mut self.pending.racks, racks, Effect::Replace);
        self.pending.assignments.extend(assignments);
        self.pending.pages.extend(pages);
        self.pending.configs.append(configs);
    }

    /// The pod maps among the inputs are one map.
    fn add_pods(&mut self, map: Labels, rank: Rank<'_>) {
        let (Rank::Input { .. }, Some(known)) = (rank, self.pending.pods.last_mut()) else {
            return self.pending.pods.push(map);
        };
        known.is_by_id &= map.is_by_id;
        let mut moved = Vec::new();
        for (id, pod) in map.names.into_iter().filter(|(_, pod)| pod.is_some()) {
            let earlier = known.names.insert(id, pod.clone()).flatten();
            moved.extend((earlier.is_some() && earlier != pod).then_some(id));
        }
        if !moved.is_empty() {
            self.note_conflict(format_args!(
                "two inputs give different pods for {}, and the later one is used",
                named(&moved)
            ));
        }
    }
}

fn by_id(brokers: &[Broker]) -> SortedMap<i32, &Broker> {
    brokers.iter().map(|broker| (broker.id, broker)).collect()
}

/// Takes from a weaker listing the configs and ids that this one cannot show, and the topics that it only names.
fn complete_topics(state: &mut Cow<'_, ClusterState>, weaker: &ClusterState) {
    let known: SortedMap<&str, &TopicState> =
        weaker.topics.iter().map(|topic| (topic.name.as_str(), topic)).collect();
    let supplier = |topic: &TopicState| {
        let other = known
            .get(topic.name.as_str())
            .filter(|it| topic.id.is_none() || it.id.is_none() || it.id == topic.id)?;
        let lacks_id = topic.id.is_none() && other.id.is_some();
        (topic.is_only_named() || lacks_id || topic.configs.is_none() && other.configs.is_some())
            .then_some(*other)
    };
    if state.topics.iter().all(|topic| supplier(topic).is_none()) {
        return;
    }
    for topic in &mut state.to_mut().topics {
        let Some(other) = supplier(topic) else { continue };
        if topic.is_only_named() {
            *topic = other.clone();
        }
        choose(&mut topic.id, other.id.clone(), Effect::Fill);
        choose(&mut topic.configs, other.configs.clone(), Effect::Fill);
    }
}

fn choose<T>(known: &mut Option<T>, later: Option<T>, effect: Effect) {
    if later.is_some() && (known.is_none() || effect != Effect::Fill) {
        *known = later;
    }
}

/// Like [`choose`], for a list that is empty if it is unknown.
fn choose_list<T, K: Ord>(known: &mut Vec<T>, later: Vec<T>, effect: Effect, key: impl Fn(&T) -> K) {
    match effect {
        _ if later.is_empty() => {}
        Effect::Update if !known.is_empty() => merge_by(known, later, key, replace),
        Effect::Fill if !known.is_empty() => {}
        _ => *known = later,
    }
}
