//! Applies the pending facts, once all inputs are merged.

use alloc::{
    collections::BTreeSet,
    format,
    string::{String, ToString as _},
    vec::Vec,
};
use core::mem::take;

use super::{
    configs::is_cordoned,
    types::{ClusterFacts, Overrides},
};
use crate::{
    cluster::Rack,
    error::{Error, ErrorCode, count_of, listed, named, refused},
    findings::{Finding, FindingCode},
    placement::{Exemptions, IsolationRule, IsolationRules, RULE_TOPIC},
    sorting::keep_only,
    state::{
        ANY_DIR, BROKER_POD, BROKER_RACK, CORDONED_LOG_DIRS, DeclaredRule, Fact, MIN_ISR, Part, Published,
        RuleSource, TopicState, Unknown, add_stopped_brokers, pod_members, replacement_note, same_rules,
        unfit_topic,
    },
    value::brief,
};

/// The start of a note about sizes that cannot be used. It is outdated once an input has the sizes of replicas.
pub(crate) const ONLY_SUMS: &str =
    "sums of sizes are not used; for the size of each replica, add the response of ";
/// The same for configs. It is outdated once all topics have theirs.
pub(crate) const ONLY_CLEANUP_POLICY: &str =
    "a cleanup policy is not used without the topic's other configs; add the response of ";

impl ClusterFacts<'_> {
    /// Applies the pending facts, the weakest first. Pods that do not fit the brokers are an error, or a note if
    /// `is_lenient`.
    pub(crate) fn resolve(&mut self, is_lenient: bool) -> Result<(), Error> {
        self.check_cluster_id()?;
        self.add_assignments();
        self.join_pages();
        if self.pending.changed.iter().any(|part| matches!(part, Part::Brokers | Part::Topics)) {
            self.remove_unlisted_topics();
            self.add_stopped();
        }
        self.apply_configs();
        self.detect_vendor();
        self.note_unread_configs();
        self.note_unused_configs();
        self.adopt_published();
        if let Some(racks) = self.pending.racks.take() {
            self.set_racks(&racks)?;
        }
        for (index, pods) in take(&mut self.pending.pods).iter().enumerate() {
            self.scope.has_saved_pods |= index > 0;
            self.set_pods(pods, is_lenient)?;
        }
        self.apply_overrides();
        self.drop_outdated_notes();
        Ok(())
    }

    fn check_cluster_id(&self) -> Result<(), Error> {
        let Some(expected) = &self.pending.overrides.cluster_id else { return Ok(()) };
        let Some(actual) = self.pending.cluster_ids.iter().find(|id| *id != expected) else { return Ok(()) };
        let (expected, actual) = (brief(expected), brief(actual));
        let what = format_args!("the settings are for cluster {expected}, but this cluster is {actual}");
        Err(refused("clusterId", ErrorCode::InvalidRequest, what, &expected))
    }

    /// Adds the partitions that only the output of `--generate` shows.
    pub(crate) fn add_assignments(&mut self) {
        for assignment in take(&mut self.pending.assignments).into_iter().rev() {
            self.topics.get_or_insert_default().to_mut().add_missing(assignment);
            self.pending.changed.push(Part::Topics);
        }
    }

    /// Reports the topics that the inputs name without showing their partitions.
    pub(crate) fn remove_unlisted_topics(&mut self) {
        let Some(state) = self.topics.as_mut().filter(|it| it.topics.iter().any(TopicState::is_only_named))
        else {
            return;
        };
        let unlisted = state.to_mut().topics.extract_if(.., |topic| topic.is_only_named());
        let names: Vec<String> = unlisted.map(|topic| topic.name).collect();
        let why = format!("{}: {}", count_of("topic", names.len()), listed(&names));
        let source = match self.request_for_partitions() {
            Some(request) => format!("the response of {request}"),
            None => "the output of kafka-topics --describe, or use a snapshot".into(),
        };
        let message = format_args!("the input does not show the partitions of {why}; add {source}");
        self.notes.of(Part::Topics).push(Finding::note(FindingCode::PartialView, message));
        self.add_unknown([Unknown { what: Fact::Topics, why }].into());
    }

    fn add_stopped(&mut self) {
        let omits_stopped = self.snapshot.lacks(Fact::FencedBrokers);
        let (Some(brokers), Some(state), true) = (&mut self.snapshot.brokers, &self.topics, omits_stopped)
        else {
            return;
        };
        let stopped = add_stopped_brokers(brokers, state, &self.pending.former_brokers);
        if !stopped.is_empty() {
            let message = format!(
                "{}: not listed but holding replicas, and so taken as stopped; for one that is gone for good, use \
                 drain, or give the brokers as a list without it",
                named(&stopped)
            );
            self.notes.of(Part::Brokers).push(Finding::note(FindingCode::FencedBrokersMissing, message));
        }
    }

    /// Applies the configs of the listed topics and brokers. Any others stay pending.
    pub(crate) fn apply_configs(&mut self) {
        let configs = &mut self.pending.configs.topic;
        let state = self.topics.as_mut().filter(|_| !configs.is_empty());
        let mut applied: BTreeSet<&str> = BTreeSet::new();
        for topic in state.into_iter().flat_map(|state| &mut state.to_mut().topics) {
            let Some(later) = configs.get_mut(&topic.name).map(take) else { continue };
            let known = topic.configs.get_or_insert_default();
            known.retain(|(name, _)| !later.contains_key(name));
            known.extend(later);
            applied.insert(&topic.name);
        }
        keep_only(configs, |(name, _)| !applied.contains(name.as_str()));
        let min_isr = self.pending.configs.min_isr();
        // Where the brokers have the lowest value, important topics usually set their own.
        if min_isr > Some(1) || min_isr.is_some() && self.has_all_configs() {
            self.snapshot.settings.min_insync_replicas = min_isr;
            for entries in self.pending.configs.broker.values_mut() {
                keep_only(entries, |(name, _)| name != MIN_ISR);
            }
        }
        self.apply_broker_configs();
        keep_only(&mut self.pending.configs.broker, |(_, entries)| !entries.is_empty());
    }

    fn has_all_configs(&self) -> bool {
        self.topics.as_ref().is_some_and(|state| state.topics.iter().all(|topic| topic.configs.is_some()))
    }

    fn apply_broker_configs(&mut self) {
        let (configs, mut uncertain) = (&mut self.pending.configs.broker, Vec::new());
        if configs.is_empty() {
            return;
        }
        for broker in self.snapshot.brokers.iter_mut().flatten() {
            let Some(entries) = configs.get_mut(&broker.id.to_string()) else { continue };
            let dirs = self
                .sizes
                .iter()
                .flat_map(|sizes| &sizes.dirs)
                .filter(|dir| dir.broker == broker.id && dir.log_dir != ANY_DIR);
            let cordoned = is_cordoned(entries, dirs.map(|dir| dir.log_dir.as_str()).collect());
            uncertain.extend(cordoned.is_none().then_some(broker.id));
            broker.cordoned |= cordoned.unwrap_or(true);
            if let (Rack::Unknown, Some(rack)) = (&broker.rack, entries.get(BROKER_RACK).cloned()) {
                broker.rack = if rack.is_empty() { Rack::None } else { Rack::Named(rack) };
            }
            broker.pod = broker.pod.take().or(entries.get(BROKER_POD).filter(|pod| !pod.is_empty()).cloned());
            keep_only(entries, |(name, _)| name == MIN_ISR);
        }
        if !uncertain.is_empty() {
            let message = format_args!(
                "{}: taken as cordoned, because it is unknown whether {CORDONED_LOG_DIRS} leaves a directory open; add \
                 the output of kafka-log-dirs",
                named(&uncertain)
            );
            self.notes.of(Part::Brokers).push(Finding::note(FindingCode::NotRead, message));
        }
    }

    /// Reports the listed topics whose configs no input could read, because the brokers' defaults may not apply to them.
    fn note_unread_configs(&mut self) {
        let mut unread = take(&mut self.pending.configs.unread);
        let Some(state) = &self.topics else { return };
        unread.retain(|name| state.topic(name).is_some_and(|topic| topic.configs.is_none()));
        if unread.is_empty() {
            return;
        }
        let why = format!("could not read the configs of {}", listed(&unread));
        let message = format_args!("{why}, so min.insync.replicas may be higher than assumed");
        self.notes.of(Part::Topics).push(Finding::note(FindingCode::PartialView, message));
        self.add_unknown([Unknown { what: Fact::Configs, why }].into());
    }

    /// Adds notes about the configs that are still pending.
    pub(crate) fn note_unused_configs(&mut self) {
        let configs = &self.pending.configs;
        let mut skip = |what: core::fmt::Arguments<'_>| {
            self.other_notes.push(Finding::note(FindingCode::LinesSkipped, format_args!("skipped {what}")));
        };
        if !configs.topic.is_empty() {
            let names = listed(configs.topic.keys().map(|name| brief(name)));
            skip(format_args!("the configs of topics that no input lists: {names}"));
        }
        if configs.min_isr() == Some(1) {
            skip(format_args!(
                "the brokers' min.insync.replicas of 1, because topics may override it; add the output of \
                 kafka-configs --describe --entity-type topics"
            ));
        }
        let cordons =
            configs.broker.iter().filter(|(_, entries)| is_cordoned(entries, Vec::new()) != Some(false));
        let ids: Vec<_> = cordons.map(|(id, _)| brief(id)).collect();
        if !ids.is_empty() {
            skip(format_args!("{CORDONED_LOG_DIRS} of brokers that no input lists: {}", listed(&ids)));
        }
    }

    /// Takes the pods and rules that the rule topic or the brokers declare.
    fn adopt_published(&mut self) {
        let declared = take(&mut self.pending.declared_rule);
        let unfit = || unfit_topic(self.topics.as_ref()?.topic(RULE_TOPIC)?);
        // A topic that never had a record has nothing to lose.
        let stored =
            self.pending.rule_topic.take().map(|read| {
                unfit().filter(|_| read != Published::default()).map_or(read, Published::unknown)
            });
        let (brokers, settings) =
            (self.snapshot.brokers.as_deref_mut().unwrap_or_default(), &mut self.snapshot.settings);
        let by_brokers = declared == DeclaredRule::Declared;
        let read = match declared {
            DeclaredRule::Conflict(problem) => Some(Published::unknown(problem)),
            _ => stored.or_else(|| by_brokers.then(Published::default)),
        };
        let Some(mut published) = read else {
            return settings.published.iter().for_each(|published| published.complete(brokers));
        };
        // What a snapshot has saved is older than what was read now.
        let was_published =
            settings.published.as_ref().is_some_and(|it| it.has_rules() && it.rules == settings.rules);
        if published.problem.is_none() && !by_brokers && (was_published || published.has_rules()) {
            settings.rules = IsolationRules::default();
            brokers.iter_mut().filter(|_| self.scope.has_saved_pods).for_each(|broker| broker.pod = None);
        }
        let moved = published.contradicted_by(brokers);
        if !moved.is_empty() {
            let problem =
                format!("topic {RULE_TOPIC} and the brokers disagree about the pod of {}", named(&moved));
            published = Published::unknown(problem);
        } else if by_brokers && published.has_rules() && !same_rules(&published.rules, &settings.rules) {
            published =
                Published::unknown(format!("topic {RULE_TOPIC} and the broker configs have different rules"));
        }
        published.complete(brokers);
        if by_brokers {
            (published.source, published.rules) = (RuleSource::Brokers, settings.rules.clone());
            published.pods = pod_members(brokers);
        } else if published.has_rules() {
            settings.rules = published.rules.clone();
        }
        self.scope.has_saved_pods |= published.has_rules();
        settings.published = Some(published);
    }

    /// Applies what settings files and arguments set.
    pub(crate) fn apply_overrides(&mut self) {
        let Overrides { rules, states_exemptions, rack_aware, min_isr, kafka_version, cluster_id: _ } =
            take(&mut self.pending.overrides);
        let settings = &mut self.snapshot.settings;
        settings.rack_aware = rack_aware.or(settings.rack_aware);
        settings.min_insync_replicas = min_isr.or(settings.min_insync_replicas);
        self.snapshot.kafka_version = kafka_version.or(self.snapshot.kafka_version.take());
        let Some(mut rules) = rules else { return };
        let exempt = settings.exempt.take_if(|_| !rules.as_slice().is_empty());
        if !states_exemptions {
            rules = with_former_exemptions(&rules, &settings.rules, exempt.as_ref());
        }
        self.other_notes.extend(replacement_note(&settings.rules, &rules));
        settings.rules = rules;
        settings.no_rule =
            !settings.has_rules() && self.snapshot.brokers.iter().flatten().any(|it| it.pod.is_some());
        let lists_rule_topic = !settings.has_rules() && take(&mut self.scope.lists_rule_topic);
        if settings.published.as_ref().map_or(lists_rule_topic, |it| it.problem.is_some()) {
            let message = if settings.has_rules() {
                format!("this is a what-if: a rule is given, but topic {RULE_TOPIC} may hold another")
            } else {
                format!("this is a what-if: no rule is given, but topic {RULE_TOPIC} may hold one")
            };
            self.other_notes.push(Finding::note(FindingCode::RuleReplaced, message));
        }
    }

    /// Removes what one input lacked if another has supplied it.
    pub(crate) fn drop_outdated_notes(&mut self) {
        if self.snapshot.brokers.iter().flatten().all(|broker| broker.fenced || broker.rack != Rack::Unknown)
        {
            self.notes.of(Part::Brokers).retain(|note| note.code != FindingCode::RacksUnknown);
        }
        let has_sizes = self.sizes.is_some();
        let has_all_configs = self.has_all_configs();
        for part in [Part::Brokers, Part::Topics] {
            self.notes.of(part).retain(|note| {
                let is_outdated = has_sizes && note.message.starts_with(ONLY_SUMS)
                    || has_all_configs && note.message.starts_with(ONLY_CLEANUP_POLICY);
                !is_outdated
            });
        }
        if has_all_configs {
            self.snapshot.unknown.retain(|unknown| unknown.what != Fact::Configs);
        }
    }
}

/// Gives each rule without exemptions those of the `former` rule for its pod, or else the `default` ones.
pub(super) fn with_former_exemptions(
    rules: &IsolationRules,
    former: &IsolationRules,
    default: Option<&Exemptions>,
) -> IsolationRules {
    let exempts = |rule: &IsolationRule| *rule.matcher.exemptions() != Exemptions::NONE;
    let mut rules = rules.as_slice().to_vec();
    for rule in rules.iter_mut().filter(|it| !exempts(it)) {
        let replaced = former.as_slice().iter().find(|it| it.pod == rule.pod && exempts(it));
        if let Some(exempt) = replaced.map(|it| it.matcher.exemptions()).or(default) {
            rule.matcher = rule.matcher.clone().with_exemptions(exempt.clone());
        }
    }
    // The pods are unchanged, so the rules are still valid.
    IsolationRules::new(rules).unwrap_or_default()
}
