//! The facts that a model lacks for a plan or a report.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};

use super::cluster::ClusterModel;
use crate::{
    analysis::{
        Doubt, Doubts, Finding, FindingCode, Severity, Topics, located, lost_quorum, unknowns, with_replicas,
    },
    cluster::BrokerId,
    error::{Error, are, listed, named},
    reassign::Limits,
    state::{
        ClusterState, Coverage, Fact, Leader, NO_SIZES, Origin, PROBE_TOPIC, Part, Row, ids_where,
        is_internal, is_stopped_in_unknown_rack, missing,
    },
    value::brief,
};

pub(super) const LIST_ALL_TOPICS: &str =
    "list all topics, or use a snapshot, which also tells topics from strays";

/// The topics that a result depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Needs {
    /// Those that the caller has chosen, by name or by passing a listing as the topics.
    ChosenTopics,
    /// Every topic of the cluster.
    AllTopics,
}

impl ClusterModel<'_> {
    /// Warns if the sizes or the capacity of only some live brokers are known, for a result that compares all.
    pub(crate) fn unknown_storage(&self) -> Option<Finding> {
        let live = self.brokers().iter().filter(|broker| !broker.fenced).map(|broker| broker.id).collect();
        unknowns::storage(&live, &[], self.topics()?, self.sizes().unwrap_or(&NO_SIZES), &self.details.disks)
    }

    /// Warns about the live brokers that lack a rack, or with `only_used` about those of them that share a partition.
    pub(crate) fn unknown_racks(&self, only_used: bool) -> Vec<Finding> {
        let brokers = self.brokers();
        if !self.cluster.rack_aware || brokers.iter().all(|broker| broker.rack.name().is_none()) {
            return Vec::new();
        }
        let ids = ids_where(brokers, |broker| !broker.fenced && broker.rack.name().is_none());
        let ids = match self.topics() {
            Some(current) if only_used && !ids.is_empty() => {
                let lists =
                    current.topics.iter().flat_map(|topic| &topic.partitions).map(|now| &now.replicas);
                lists
                    .filter(|list| list.len() > 1)
                    .flatten()
                    .copied()
                    .filter(|id| ids.binary_search(id).is_ok())
                    .collect()
            }
            _ => BTreeSet::from_iter(ids),
        };
        unknowns::racks(brokers, |broker| ids.contains(&broker.id))
    }

    /// Returns a note if the list of brokers lacks one that is in the ISR of an online partition. Kafka removes a stopped
    /// broker from every such ISR, so the two listings are from different times.
    pub(crate) fn unlisted_brokers_in_sync(&self) -> Option<Finding> {
        self.brokers().first()?;
        let known = ids_where(self.brokers(), |broker| !is_stopped_in_unknown_rack(broker));
        let mut unlisted = BTreeSet::new();
        for partition in self.topics()?.topics.iter().flat_map(|topic| &topic.partitions) {
            if let (Leader::Broker(_), Some(isr)) = (partition.leader, &partition.isr) {
                unlisted.extend(isr.iter().filter(|id| known.binary_search(id).is_err()));
            }
        }
        if unlisted.is_empty() {
            return None;
        }
        let message = format!(
            "the topics have replicas in sync on {}, which the list of brokers does not show as running, so those replicas \
             count as down; read all inputs at the same time",
            named(&Vec::from_iter(unlisted))
        );
        Some(Finding::note(FindingCode::InputsConflict, message))
    }

    /// Warns if the cluster has no controller to execute a change. It is no error, so that a repair can be prepared.
    pub(crate) fn lost_quorum(&self) -> Result<Option<Finding>, Error> {
        Ok(self.quorum_lost_without(&[])?.map(|finding| Finding { severity: Severity::Warning, ..finding }))
    }

    /// Reports a quorum that has no majority once these brokers are down.
    pub(crate) fn quorum_lost_without(&self, failing: &[BrokerId]) -> Result<Option<Finding>, Error> {
        let Some(quorum) = &self.details.quorum else { return Ok(None) };
        let no_topics = ClusterState::default();
        self.cluster
            .judged(|judge| Ok(lost_quorum(judge, self.topics().unwrap_or(&no_topics), quorum, failing)))
    }

    /// Warns if the listing has only some partitions of a selected topic, for a goal that needs them all.
    pub(crate) fn cut_topic(&self, limits: &Limits) -> Option<Finding> {
        let is_selected = |name: &String| {
            limits.topics.as_ref().is_none_or(|names| names.contains(name))
                && !limits.exclude_topics.contains(name)
        };
        let mut topics = self.topics()?.topics.iter();
        let topic = topics.find(|topic| topic.lacks_counted_partitions() && is_selected(&topic.name))?;
        let message = format!(
            "the listing has only some partitions of {}, and the plan does not change the others; describe the whole topic",
            brief(&topic.name)
        );
        Some(Finding::new(FindingCode::PartialView, Severity::Warning, message))
    }

    /// Warns about stopped brokers that are to come back, for a result that lasts longer than their outage.
    pub(crate) fn passing_outage(&self) -> Option<Finding> {
        let marks = &self.cluster.marks;
        let stopped = ids_where(self.brokers(), |broker| broker.fenced && !marks.is_retiring(broker.id));
        let stopped = Vec::from_iter(with_replicas(self.topics()?, stopped.iter()));
        if stopped.is_empty() {
            return None;
        }
        let message = format!(
            "{} {} down, which rules out pods and intervals that may be better; start or drain stopped brokers, and ask again",
            named(&stopped),
            are(stopped.len())
        );
        Some(Finding::new(FindingCode::OfflineBroker, Severity::Warning, message).with_brokers(stopped))
    }

    /// Returns the running brokers without replicas that are neither known to be new, nor retiring.
    pub(crate) fn unexplained_empty(&self) -> Vec<BrokerId> {
        let is_explained = |id| self.new_brokers.contains(&id) || self.cluster.marks.is_retiring(id);
        ids_where(self.brokers(), |it| {
            !it.fenced && self.totals().replicas_of(it.id) == 0 && !is_explained(it.id)
        })
    }

    /// Returns those of the empty, usable brokers that were probably drained. A new broker usually gets a higher id than those in
    /// use: in its pod, or in its rack if each rack has its own range of ids.
    pub(crate) fn drained_looking(&self) -> Vec<BrokerId> {
        /// A broker is not empty by chance if another one in its rack has this many replicas.
        const MANY: i32 = 10;
        if matches!(self.coverage(), Coverage::Unknown | Coverage::Partial) {
            return Vec::new();
        }
        let (empty, totals) = (self.unexplained_empty(), self.totals());
        ids_where(self.brokers(), |broker| {
            if empty.binary_search(&broker.id).is_err() || !broker.is_usable() {
                return false;
            }
            let used =
                || self.brokers().iter().filter(|it| it.pod == broker.pod && totals.replicas_of(it.id) > 0);
            let in_rack = || used().filter(|it| it.rack == broker.rack);
            let previous = used().filter(|it| it.id < broker.id).max_by_key(|it| it.id);
            let extends_rack =
                previous.is_some_and(|it| it.rack == broker.rack) && in_rack().all(|it| it.id < broker.id);
            !extends_rack
                && used().any(|it| it.id > broker.id)
                && in_rack().any(|it| totals.replicas_of(it.id) >= MANY)
        })
    }

    /// Returns the doubts that matter for choosing brokers. There are none if the rules conflict, which the check reports.
    pub(crate) fn placer_doubts(&self, max_disk_percent: Option<u32>) -> Doubts {
        let doubts = self.cluster.judged(|judge| Ok(self.doubts(judge, max_disk_percent)));
        doubts.unwrap_or_default().with(&self.drained_looking(), Doubt::LooksDrained)
    }

    /// Returns whether the topics are the output of a tool that should list `__consumer_offsets`, and does not.
    pub(crate) fn lacks_offsets_topic(&self) -> bool {
        self.coverage() == Coverage::Unstated
            && self.scope.topics == Origin::Text
            && self.topic("__consumer_offsets").is_none()
    }

    /// Returns whether the topics are all that the cluster has.
    pub(crate) fn coverage(&self) -> Coverage {
        match self.scope.coverage(self.topics(), &self.details, &self.notes) {
            Coverage::Unstated if self.sign_of_filter(&self.unlisted_topics()).is_some() => Coverage::Partial,
            stated => stated,
        }
    }

    /// Describes what shows that a listing was filtered, although its tool does not say so.
    fn sign_of_filter(&self, unlisted: &[&str]) -> Option<String> {
        let topics = &self.topics()?.topics;
        if let Some(topic) = topics.iter().find(|topic| !topic.shows_all_partitions()) {
            return Some(format!("the listing has only some partitions of {}", topic.name));
        }
        let ordinary = topics.iter().filter(|topic| !is_internal(&topic.name)).count();
        let mut doubtful = unlisted.to_vec();
        // A filter rarely selects internal topics along with others. Beside such a listing, logs on too few brokers for
        // any listed replication factor are what a deletion has left on the brokers that were down.
        if 0 < ordinary && ordinary < topics.len() && !doubtful.is_empty() {
            let lowest = self.lowest_factor();
            doubtful.retain(|name| is_internal(name) || self.brokers_with_logs_of(name).len() >= lowest);
        }
        // The logs of one topic, or of a tenth as many as are listed, are also more likely left over from a deletion.
        let are_few =
            ordinary > 0 && doubtful.len() < topics.len() && doubtful.len() <= (ordinary / 10).max(1);
        let internal = doubtful.iter().find(|name| is_internal(name));
        let name = if are_few { internal? } else { doubtful.first()? };
        Some(format!("the log directories hold topics that the listing lacks, such as {}", brief(name)))
    }

    fn lowest_factor(&self) -> usize {
        let topics = self.topics().into_iter().flat_map(|state| &state.topics);
        topics.flat_map(|topic| &topic.partitions).map(|now| now.replicas.len()).min().unwrap_or(0)
    }

    fn brokers_with_logs_of(&self, topic: &str) -> BTreeSet<BrokerId> {
        let sizes = self.read_sizes().unwrap_or(&NO_SIZES);
        sizes.logs_of(topic).iter().map(|log| sizes.broker_of(log)).collect()
    }

    /// Returns a note if a broker to drain has logs of an unlisted topic, which is on enough brokers to be in use.
    pub(crate) fn unlisted_topic_on(&self, drained: &[BrokerId]) -> Option<Finding> {
        let lowest = self.lowest_factor();
        let name = self.unlisted_topics().into_iter().find(|name| {
            let hosts = self.brokers_with_logs_of(name);
            hosts.len() >= lowest && drained.iter().any(|id| hosts.contains(id))
        })?;
        let message =
            format_args!("the listing lacks {}, whose logs would stay; {LIST_ALL_TOPICS}", brief(name));
        Some(Finding::note(FindingCode::PartialView, message))
    }

    /// Returns the topics that have logs, and that the listing lacks.
    fn unlisted_topics(&self) -> Vec<&str> {
        let Some((listing, sizes)) = self.topics().zip(self.read_sizes()) else { return Vec::new() };
        let names: BTreeSet<&str> = listing.topics.iter().map(|topic| topic.name.as_str()).collect();
        // Beside a listing with internal topics, a topic on a single broker is a stray.
        let looks_whole = names.iter().any(|name| is_internal(name));
        let unlisted = sizes.topics().filter(|(name, logs)| {
            !names.contains(name)
                && ![PROBE_TOPIC, "__cluster_metadata"].contains(name)
                && (!looks_whole || sizes.spans_brokers(logs))
        });
        unlisted.map(|(name, _)| name).collect()
    }

    /// Returns the topics that a call needs if it names none. Nobody chose those that came along with the brokers.
    pub(crate) const fn default_needs(&self) -> Needs {
        if self.scope.has_implied_topics { Needs::AllTopics } else { Needs::ChosenTopics }
    }

    /// Returns the notes about these parts. A filtered listing is a partial view if the result needs all topics.
    pub(crate) fn notes_needing(&self, needs: Needs, parts: &[Part]) -> Vec<Finding> {
        let mut notes = self.notes_on(parts);
        for note in &mut notes {
            if needs == Needs::AllTopics && note.code == FindingCode::TopicsFiltered {
                *note = Finding::note(FindingCode::PartialView, &note.message);
            }
        }
        let is_unstated =
            self.scope.coverage(self.topics(), &self.details, &self.notes) == Coverage::Unstated;
        if needs != Needs::AllTopics || !is_unstated {
            return notes;
        }
        let unlisted = self.unlisted_topics();
        if let Some(sign) = self.sign_of_filter(&unlisted) {
            notes.push(Finding::note(
                FindingCode::PartialView,
                format_args!("{sign}, so it looks filtered; {LIST_ALL_TOPICS}"),
            ));
        } else if !unlisted.is_empty() {
            let message = format_args!(
                "the listing lacks {}, whose logs are taken for leftovers of a deletion and stay where they are; if that is \
                 wrong, {LIST_ALL_TOPICS}",
                listed(unlisted.iter().map(|name| brief(name)))
            );
            notes.push(Finding::note(FindingCode::ListingMayBePartial, message));
        } else if self.lacks_offsets_topic() && self.notes.partial_view().is_none() {
            let message = "the listing lacks __consumer_offsets, so it looks filtered; list all topics, including internal \
                           ones; if the cluster has no such topic, use a snapshot of it or the output of kcat -L";
            notes.push(Finding::note(FindingCode::PartialView, message));
        }
        notes
    }

    /// Returns the notes for the check of a change, without those about facts that cannot affect it.
    pub(crate) fn notes_on_change(&self, rows: &[Row<'_>], parts: &[Part]) -> Vec<Finding> {
        let details = &self.details;
        let lacks_only_configs =
            details.lacks(Fact::Configs) && details.has_all_topics() && !details.lacks(Fact::Brokers);
        let mut notes = self.notes_on(parts);
        notes.retain(|note| match note.code {
            FindingCode::RuleUnknown => !self.keeps_brokers(rows),
            // A new partition has no availability to lose.
            FindingCode::NotKafka => {
                let topics = Topics::named_in(rows, self.topics());
                rows.iter().any(|row| located(&topics, row).is_some())
            }
            FindingCode::PartialView if lacks_only_configs => {
                Topics::named_in(rows, self.topics()).values().any(|topic| topic.configs.is_none())
            }
            _ => true,
        });
        notes
    }

    /// Returns whether every partition is known to stay on the same set of brokers.
    fn keeps_brokers(&self, rows: &[Row<'_>]) -> bool {
        let topics = Topics::named_in(rows, self.topics());
        rows.iter().all(|row| {
            let Some((_, now)) = located(&topics, row) else { return false };
            let target = now.target();
            missing(row.replicas, &target).is_empty() && missing(&target, row.replicas).is_empty()
        })
    }
}
