//! Clusters that are derived from another.

use alloc::{borrow::Cow, collections::BTreeSet, string::ToString as _, sync::Arc, vec, vec::Vec};

use super::{cluster::ClusterModel, unknowns::LIST_ALL_TOPICS};
use crate::{
    analysis::{
        Finding, FindingCode, Proposal, Purpose, Severity, default_min_isr, implied_goal, place_of,
        sizes_after, topics_of,
    },
    api::request::{
        inputs::{details_of_input, plan_or_nothing},
        result_texts::{decoded_object, decoded_result},
    },
    cluster::BrokerId,
    error::Error,
    formats::{Half, check_rows, read_labels, rule_from},
    placement::{IsolationRule, IsolationRules},
    planning::recommend::result::RecommendedChoice,
    sorting::CollectByInsertion as _,
    state::{
        ClusterState, Coverage, Leader, MIN_ISR, NO_SIZES, Part, PartitionState, PlacementDetails, Plan,
        Snapshot, TopicState, Unknown, ids_where, missing,
    },
    value::{Top, Value},
};

/// The errors for which Kafka's controller refuses a creation.
const REFUSALS: [FindingCode; 5] = [
    FindingCode::CreationRejected,
    FindingCode::DuplicateReplica,
    FindingCode::UnavailableBroker,
    FindingCode::UnknownBroker,
    FindingCode::UnknownPartition,
];

impl ClusterModel<'_> {
    /// Returns the cluster as it is once a plan has completed. Partitions that only the plan names are added.
    ///
    /// The plan's new replicas are in sync, unless their broker is down, and its leaders are unknown. A replica that lags and
    /// stays keeps lagging, and an unknown ISR stays unknown. Sizes and free space move with the replicas, and write
    /// rates stay. If the topics were
    /// unknown, they become a partial list. A change that has errors adds the note `CHANGE_REJECTED`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` if the plan lists a broker twice for a partition.
    pub fn after(&self, plan: &Plan) -> Result<ClusterModel<'static>, Error> {
        self.after_with(plan, &PlacementDetails::NONE)
    }

    /// Like [`after`](Self::after), for a plan with its details. New topics get their configs, and new replicas their
    /// expected size, or else 0. The brokers that its goal empties or demotes are marked.
    ///
    /// # Errors
    /// Returns the errors of [`after`](Self::after).
    pub fn after_with(&self, plan: &Plan, placed: &PlacementDetails) -> Result<ClusterModel<'static>, Error> {
        check_rows("plan", plan)?;
        let placed = &*plan.details_or(placed)?;
        let change = plan.rows();
        let proposal =
            Proposal { creates: true, purpose: Purpose::Project, ..Proposal::new(&change, placed) };
        let checked = self.review(proposal, None).unwrap_or_default();
        let mut errors = checked.findings.iter().filter(|finding| finding.severity == Severity::Error);
        let mut plan = Cow::Borrowed(plan);
        // The topics that Kafka refuses to create or grow stay as they are.
        let refusals = errors.clone().filter(|it| placed.is_creation && REFUSALS.contains(&it.code));
        let refused: BTreeSet<&str> = refusals.filter_map(|it| it.topic.as_deref()).collect_by_insertion();
        if !refused.is_empty() {
            plan.to_mut().entries.retain(|entry| !refused.contains(entry.topic.as_str()));
        }
        let mut model = self.projected(&plan, placed);
        self.carry_totals(&plan, &mut model);
        // Reports on the result show conflicting, ignored and broken rules themselves.
        if let Some(error) =
            errors.find(|it| !matches!(it.code, FindingCode::IsolationBroken | FindingCode::RuleIgnored))
        {
            let is_refused = error.topic.as_deref().is_some_and(|topic| refused.contains(topic));
            let message = format_args!(
                "this cluster {} a change with the error {}: {}",
                if is_refused { "lacks" } else { "assumes" },
                error.code.name(),
                error.message
            );
            model.other_notes.retain(|note| note.code != FindingCode::ChangeRejected);
            model.other_notes.push(Finding::note(FindingCode::ChangeRejected, message));
        }
        Ok(model)
    }

    /// Gives the cluster after a plan the updated totals of this one, if that is cheaper than summing them again.
    fn carry_totals(&self, plan: &Plan, after: &mut ClusterModel<'_>) {
        // New partitions can leave too few measured, which changes the unit of the totals.
        let Some(totals) = self.cache.totals.get().filter(|_| self.write_rates().is_none()) else { return };
        let planned = plan.by_topic();
        // An update reads each topic of the plan twice.
        if 2 * planned.len() > after.topics().map_or(0, |state| state.topics.len()) {
            return;
        }
        let mut totals = totals.clone();
        for name in planned.keys() {
            totals.add_topic(name, self.topic(name), self.sizes().unwrap_or(&NO_SIZES), -1);
            totals.add_topic(name, after.topic(name), after.sizes().unwrap_or(&NO_SIZES), 1);
        }
        after.cache = Arc::new(totals.into());
    }

    /// Like [`after`](Self::after), for a plan as text in any format, as plain data, or in the result of a planner.
    ///
    /// # Errors
    /// Returns the errors of [`after`](Self::after), or a format error.
    pub fn after_value(&self, plan: &Value) -> Result<ClusterModel<'static>, Error> {
        let plan = &*decoded_result("plan", plan)?;
        let top = Top::new("plan", plan);
        let half = matches!(plan, Value::Text(_)).then_some(Half::Proposed);
        let (details, is_empty) = details_of_input(&top.field())?;
        let plan = if is_empty {
            Plan::default()
        } else {
            plan_or_nothing(&top.field(), half, &mut Vec::new(), self.readers)?
        };
        self.after_with(&plan, &details)
    }

    /// Like [`after_with`](Self::after_with), for a change that has been checked.
    pub(crate) fn projected(&self, plan: &Plan, placed: &PlacementDetails) -> ClusterModel<'static> {
        if plan.entries.is_empty() && self.topics().is_none() {
            return self.with_topics(None);
        }
        let stopped = ids_where(self.brokers(), |broker| broker.fenced);
        let is_partial = matches!(self.coverage(), Coverage::Unknown | Coverage::Partial);
        let none = ClusterState::default();
        let (current, mut details) = (self.topics().unwrap_or(&none), Snapshot::clone(&self.details));
        let mut topics = topics_after(current, plan, &stopped);
        let inherited = default_min_isr(self.topics(), self.min_isr).filter(|_| self.min_isr.is_none());
        for TopicState { name, configs, partial, .. } in &mut topics.topics {
            // A plan may move only some partitions of a topic that was not listed.
            *partial |= is_partial && !placed.is_creation && self.topic(name).is_none();
            if placed.is_creation && self.topic(name).is_none() {
                let mut own = placed.of(name).configs.clone();
                let inherited = inherited.filter(|_| own.iter().all(|(name, _)| name != MIN_ISR));
                own.extend(inherited.map(|count| (MIN_ISR.into(), count.to_string())));
                own.sort_unstable();
                *configs = (!own.is_empty()).then_some(own);
            }
        }
        let mut model = self.with_topics(Some(Cow::Owned(topics)));
        let implied =
            implied_goal(&plan.rows(), &topics_of(current), &self.cluster.marks.retiring, &placed.goal);
        let goal = implied.as_ref().unwrap_or(&placed.goal);
        model.cluster.marks = self.cluster.marks.after(goal);
        if let Some(published) = &mut model.published {
            published.set_marks(published.marks().after(goal));
        }
        model.sizes = self
            .read_sizes()
            .map(|sizes| Arc::new(sizes_after(current, plan, placed, sizes, &mut details.disks)));
        if self.topics().is_none() {
            let unknown = Unknown::topics_beside_plan();
            model.notes.of(Part::Topics).push(Finding::note(FindingCode::PartialView, &unknown.why));
            details.unknown.push(unknown);
        }
        (model.details, model.listing) = (Arc::new(details), None);
        // More topics or partitions can hide the sign of a filter. Redaction keeps this note, so it names no topic.
        if is_partial && model.coverage() != Coverage::Partial {
            let message =
                format_args!("this cluster comes from a listing that looks filtered; {LIST_ALL_TOPICS}");
            model.notes.of(Part::Topics).push(Finding::note(FindingCode::TopicsFiltered, message));
        }
        model.indexed().with_rates_indexed()
    }

    /// Returns the cluster with the pods, rule and exemptions of a choice of [`recommend`](Self::recommend). No replica
    /// moves: [`isolate`](Self::isolate) plans that.
    ///
    /// # Errors
    /// Returns `BROKER_ID_NOT_REGISTERED` if the choice is for other brokers.
    pub fn adopt(&self, choice: &RecommendedChoice) -> Result<ClusterModel<'static>, Error> {
        self.with_choice(&choice.pods_json, choice.rule.clone())
    }

    /// Like [`adopt`](Self::adopt), for a choice as plain data.
    pub(crate) fn adopt_value(&self, choice: &Value) -> Result<ClusterModel<'static>, Error> {
        let choice = &*decoded_object("choice", choice)?;
        let top = Top::new("choice", choice);
        let expected = || top.field().expected(format_args!("one of the choices of a result of recommend"));
        let pods = choice.text_at("podsJson").ok_or_else(expected)?;
        let rule = top.field().open_object("a choice")?.required("rule", "the choice's rule")?;
        self.with_choice(pods, rule_from(&rule)?.ok_or_else(expected)?)
    }

    fn with_choice(&self, pods: &str, rule: IsolationRule) -> Result<ClusterModel<'static>, Error> {
        let mut model = self.with_topics(self.topics().cloned().map(Cow::Owned));
        model.other_notes.retain(|note| note.code != FindingCode::RuleReplaced);
        let model = model.changed(|facts| facts.replace_pods("choice", &read_labels("pods", pods)?.0))?;
        Ok(model.with_rules(IsolationRules::new(vec![rule])?))
    }

    /// Returns the cluster with the log directory of each replica, if a plan names any.
    pub(crate) fn showing_directories(&self, plan: &Plan) -> ClusterModel<'_> {
        let shown =
            self.sizes().zip(self.topics()).and_then(|(sizes, current)| sizes.shown_for(plan, current));
        self.with_topics(shown.map(Cow::Owned).or(self.topics().map(Cow::Borrowed)))
    }

    /// Returns the same brokers and rules with other topics, and without sizes or disks.
    pub(crate) fn for_topics(&self, state: ClusterState) -> ClusterModel<'static> {
        let details = Arc::new(Snapshot { unknown: self.details.unknown.clone(), ..Snapshot::default() });
        let model = self.with_topics(Some(Cow::Owned(state)));
        ClusterModel {
            by_name: Arc::default(),
            sizes: None,
            rates_only: None,
            listing: None,
            details,
            ..model
        }
    }
}

/// Returns the topics after a plan, sorted by name. They include the partitions that only the plan names.
fn topics_after(current: &ClusterState, plan: &Plan, stopped: &[BrokerId]) -> ClusterState {
    let mut planned = plan.by_topic();
    let mut state = current.changed_by(&planned, &|before, entry| {
        let mut after = PartitionState::of_entry(entry);
        carry_health(&mut after, Some(before), stopped);
        after
    });
    for topic in &mut state.topics {
        if let Some(entries) = planned.get_mut(topic.name.as_str()) {
            entries.retain(|entry| place_of(topic, entry.partition).is_none());
            topic.raise_partition_count();
        }
    }
    let mut added = ClusterState::from_plan(&Plan::new(planned.into_values().flatten().cloned().collect()));
    for after in added.topics.iter_mut().flat_map(|topic| &mut topic.partitions) {
        carry_health(after, None, stopped);
    }
    state.add_missing(added);
    state
}

/// Sets the ISR and the leader of a planned partition from its state before the plan, if it existed.
#[cfg_attr(hot_paths, optimize(speed))]
fn carry_health(after: &mut PartitionState, before: Option<&PartitionState>, stopped: &[BrokerId]) {
    let running = missing(&after.replicas, stopped);
    after.isr = match before {
        Some(before)
            if before.isr.is_none() && before.replicas.iter().any(|id| after.replicas.contains(id)) =>
        {
            None
        }
        // Before it lowers the replication factor, Kafka waits for all replicas that stay.
        Some(before) if after.replicas.len() >= before.target_count() => {
            let lagging = before.lagging();
            Some(if lagging.is_empty() { running } else { missing(&running, &lagging) })
        }
        _ => Some(running),
    };
    if before.is_some_and(|before| before.leader == Leader::None) {
        after.leader = Leader::None;
    }
}
