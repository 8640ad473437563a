//! Where the replicas of one partition may be, and over how many racks they could spread.
//!
//! Asked for each partition of a finished assignment, by every report that judges one.

use alloc::{collections::BTreeSet, format, string::String, vec, vec::Vec};

use crate::{
    analysis::{BrokerIndex, BrokerStatus, KafkaVersion, NotChecked},
    cluster::{Broker, BrokerId, Cluster, Rack},
    error::Error,
    placement::{Eligibility, EligibleSet},
    sorted_map::SortedMap,
    state::{ClusterState, Marks, PlanGoal, Quorum, is_stopped_in_unknown_rack, missing, takes_replicas},
    value::brief,
};

/// Checks assignments against a cluster and its rules.
#[derive(Debug)]
pub struct Judge<'a> {
    cluster: &'a Cluster,
    eligibility: &'a Eligibility<'a>,
    index: BrokerIndex,
    /// In the order of the index.
    members: Vec<Member>,
    /// In the order of the eligibility's sets.
    sets: Vec<Set>,
    rack_aware: bool,
    racks_known: bool,
    /// How many racks the cluster has.
    racks: usize,
    marks: Marks,
    version: KafkaVersion,
}

/// What is asked of a broker for each of its replicas.
#[derive(Clone, Copy, Debug, Default)]
struct Member {
    /// Its place in the cluster's list.
    place: usize,
    /// Its rack as a number; no rack is 0.
    rack: u32,
    fenced: bool,
}

/// An eligible set.
#[derive(Debug)]
struct Set {
    brokers: BrokerIndex,
    /// How many racks they are in.
    racks: usize,
    /// The number of brokers in each of those racks, ascending.
    rack_sizes: Vec<usize>,
}

impl<'a> Judge<'a> {
    /// Creates a judge and indexes the sets of eligible brokers.
    #[must_use]
    pub fn new(cluster: &'a Cluster, eligibility: &'a Eligibility<'a>, rack_aware: bool) -> Self {
        Self::with_marks(cluster, eligibility, rack_aware, Marks::default(), KafkaVersion::NEWEST)
    }

    /// Creates a judge that knows the retiring and demoted brokers, and the controller's release.
    pub(crate) fn with_marks(
        cluster: &'a Cluster,
        eligibility: &'a Eligibility<'a>,
        rack_aware: bool,
        marks: Marks,
        version: KafkaVersion,
    ) -> Self {
        let brokers = cluster.brokers();
        let index = BrokerIndex::of_brokers(brokers);
        let names: BTreeSet<&str> = brokers.iter().filter_map(|broker| broker.rack.name()).collect();
        let numbers: SortedMap<&str, u32> = names.into_iter().zip(1..).collect();
        let mut members = vec![Member::default(); brokers.len()];
        for (place, broker) in brokers.iter().enumerate() {
            if let Some(member) = index.place(broker.id).and_then(|at| members.get_mut(at)) {
                let rack = broker.rack.name().and_then(|name| numbers.get(name)).copied().unwrap_or(0);
                *member = Member { place, rack, fenced: broker.fenced };
            }
        }
        let racks_known = rack_aware && !numbers.is_empty();
        let mut judge = Self {
            cluster,
            eligibility,
            rack_aware,
            racks_known,
            racks: 0,
            index,
            members,
            sets: Vec::new(),
            marks,
            version,
        };
        judge.racks = judge.racks_of(&judge.lasting(judge.index.ids()));
        for set in eligibility.sets() {
            let rack_sizes = judge.per_rack(&judge.lasting(&set.brokers));
            let racks = rack_sizes.len();
            judge.sets.push(Set { brokers: BrokerIndex::of(set.brokers.clone()), racks, rack_sizes });
        }
        judge
    }

    /// Like `pursuing`, but the racks of the brokers that the goal empties still count, so that their loss is reported.
    pub(crate) fn reviewing(&self, goal: &PlanGoal) -> Self {
        let restored = self.pursuing(&PlanGoal { restores: goal.restores.clone(), ..PlanGoal::NONE });
        Self { marks: self.marks.during(goal), ..restored }
    }

    /// Returns the judge under which a plan with this goal is made.
    pub(crate) fn pursuing(&self, goal: &PlanGoal) -> Self {
        Self::with_marks(
            self.cluster,
            self.eligibility,
            self.rack_aware,
            self.marks.during(goal),
            self.version,
        )
    }

    pub(crate) const fn marks(&self) -> &Marks {
        &self.marks
    }

    /// Returns the cluster.
    #[must_use]
    pub const fn cluster(&self) -> &'a Cluster {
        self.cluster
    }

    /// Returns the rules as applied to the cluster.
    #[must_use]
    pub const fn eligibility(&self) -> &'a Eligibility<'a> {
        self.eligibility
    }

    /// Returns whether rack awareness is enabled.
    #[must_use]
    pub const fn looks_at_racks(&self) -> bool {
        self.rack_aware
    }

    /// Returns whether rack awareness is enabled and any broker has a rack.
    #[must_use]
    pub const fn knows_racks(&self) -> bool {
        self.racks_known
    }

    /// Returns the index of the cluster's brokers.
    #[must_use]
    pub const fn index(&self) -> &BrokerIndex {
        &self.index
    }

    /// Returns the broker with this id, if registered.
    #[must_use]
    pub fn broker(&self, id: BrokerId) -> Option<&'a Broker> {
        self.cluster.brokers().get(self.member(id)?.place)
    }

    /// Returns whether the broker is registered and unfenced.
    #[must_use]
    pub fn is_up(&self, id: BrokerId) -> bool {
        self.member(id).is_some_and(|member| !member.fenced)
    }

    /// Returns whether the broker is registered, unfenced and not shutting down.
    pub(crate) fn is_active(&self, id: BrokerId) -> bool {
        self.broker(id).is_some_and(|broker| !broker.fenced && !broker.in_controlled_shutdown)
    }

    /// Returns whether a broker is live, and not shutting down, cordoned or retiring.
    pub(crate) fn takes_replicas(&self, id: BrokerId) -> bool {
        self.broker(id).is_some_and(takes_replicas) && !self.marks.is_retiring(id)
    }

    /// Returns whether a broker takes replicas and is not demoted.
    pub(crate) fn takes_leaders(&self, id: BrokerId) -> bool {
        self.takes_replicas(id) && !self.marks.is_demoted(id)
    }

    /// Returns the voters that are not known to be stopped or behind.
    pub(crate) fn healthy_voters(&self, current: &ClusterState, quorum: &Quorum) -> Vec<BrokerId> {
        let mut down: BTreeSet<BrokerId> = quorum.lagging.iter().flatten().copied().collect();
        if !self.members.is_empty() {
            // An unlisted voter is a stopped broker if it holds replicas, and otherwise a dedicated controller.
            let partitions = current.topics.iter().flat_map(|topic| &topic.partitions);
            let replicas = partitions.flat_map(|partition| &partition.replicas);
            down.extend(replicas.chain(self.index.ids()).filter(|id| !self.is_up(**id)));
        }
        quorum.voters.iter().filter(|id| !down.contains(id)).copied().collect()
    }

    /// Returns the brokers in the pods that have an active rule, ascending.
    pub(crate) fn isolated_brokers(&self) -> Vec<BrokerId> {
        let rules = self.eligibility.active_rules();
        let is_isolated = |broker: &Broker| rules.iter().any(|rule| broker.pod.as_ref() == Some(&rule.pod));
        crate::state::ids_where(self.cluster.brokers(), is_isolated)
    }

    /// Names the brokers among which a broker's replicas usually move, such as `rack a of pod stable`.
    pub(crate) fn place_of(&self, id: BrokerId) -> String {
        let broker = self.broker(id);
        let rack = broker.and_then(|it| it.rack.name()).filter(|_| self.racks_known);
        match (rack.map(brief), broker.and_then(|it| it.pod.as_deref()).map(brief)) {
            (Some(rack), Some(pod)) => format!("rack {rack} of pod {pod}"),
            (Some(rack), None) => format!("rack {rack}"),
            (None, Some(pod)) => format!("pod {pod}"),
            (None, None) => "the cluster".into(),
        }
    }

    /// Returns the status of a broker.
    #[must_use]
    pub fn status(&self, id: BrokerId) -> BrokerStatus {
        BrokerStatus::of(self.broker(id))
    }

    /// What the cluster and the rules do not allow to check.
    pub(crate) fn not_checked(&self) -> Vec<NotChecked> {
        let lacks = [
            (self.eligibility.active_rules().is_empty(), NotChecked::ISOLATION),
            (self.rack_aware && self.cluster.racks_unknown(), NotChecked::RACKS),
            (
                self.racks_known && self.cluster.brokers().iter().any(is_stopped_in_unknown_rack),
                NotChecked::STOPPED_RACKS,
            ),
        ];
        lacks.into_iter().filter(|(lacks, _)| *lacks).map(|(_, check)| check).collect()
    }

    /// Returns whether an active rule confines the partitions of a set to a pod.
    #[must_use]
    pub fn confines(&self, set: usize) -> bool {
        self.set(set).is_some_and(|set| set.pod.is_some())
    }

    /// Over how many racks a set could spread this many replicas, and over how many the cluster could: if that is more.
    #[must_use]
    pub(crate) fn set_narrow(&self, set: usize, replicas: usize) -> Option<(usize, usize)> {
        let racks = self.sets.get(set).filter(|_| self.racks_known)?.racks;
        let could = replicas.min(self.racks);
        let at_best = || {
            let members = self.members(set).map_or(&[][..], BrokerIndex::ids);
            self.most_racks_of(&missing(members, &self.marks.retiring))
        };
        (racks < could && at_best() < could).then_some((racks, self.racks))
    }

    /// Whether Kafka refuses a plan that names this broker, even for a replica that stays: if it is not registered, or,
    /// except in 4.3.0 and 4.3.1, cordoned. Source: `ReplicationControlManager.validateManualPartitionAssignment`.
    pub(crate) fn is_refused(&self, id: BrokerId) -> bool {
        self.broker(id).is_none_or(|broker| broker.cordoned && !self.version.accepts_cordoned())
    }

    /// Returns whether all of a broker's log directories are cordoned.
    pub(crate) fn is_cordoned(&self, id: BrokerId) -> bool {
        self.broker(id).is_some_and(|broker| broker.cordoned)
    }

    /// The rack of a registered broker as a number; the same for all where racks do not count.
    pub(crate) fn rack_number(&self, id: BrokerId) -> Option<u32> {
        Some(if self.racks_known { self.member(id)?.rack } else { 0 })
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn member(&self, id: BrokerId) -> Option<&Member> {
        self.members.get(self.index.place(id)?)
    }

    /// Returns the index of a partition's set of eligible brokers.
    ///
    /// # Errors
    /// Returns `CONFLICTING_POD_RULES` if the rules of two pods match the same partition.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub fn set_for(&self, topic: &str, partition: i32) -> Result<usize, Error> {
        Ok(self.eligibility.set_for(topic, partition.unsigned_abs())?)
    }

    /// Like [`set_for`](Self::set_for), for a topic that no rule exempts.
    ///
    /// # Errors
    /// Returns `CONFLICTING_POD_RULES` if the rules of two pods match the same partition.
    pub fn set_of(&self, partition: i32) -> Result<usize, Error> {
        Ok(self.eligibility.set_of(partition.unsigned_abs())?)
    }

    /// Returns the set at an index.
    #[must_use]
    pub fn set(&self, at: usize) -> Option<&'a EligibleSet> {
        self.eligibility.sets().get(at)
    }

    /// The brokers of each set, in the order of the eligibility's sets.
    pub(crate) fn all_members(&self) -> impl Iterator<Item = &BrokerIndex> {
        self.sets.iter().map(|set| &set.brokers)
    }

    /// Returns the brokers in a set.
    #[must_use]
    pub fn members(&self, set: usize) -> Option<&BrokerIndex> {
        Some(&self.sets.get(set)?.brokers)
    }

    /// Returns the replicas on registered brokers outside the set.
    #[must_use]
    #[cfg_attr(hot_paths, optimize(speed))]
    pub fn misplaced(&self, set: usize, replicas: &[BrokerId]) -> Vec<BrokerId> {
        let mut misplaced = Vec::new();
        if let Some(members) = self.members(set) {
            for id in replicas {
                if members.place(*id).is_none() && self.index.place(*id).is_some() {
                    misplaced.push(*id);
                }
            }
        }
        misplaced
    }

    /// Returns the actual and possible rack counts if the replicas could span more racks.
    #[must_use]
    pub fn narrow(&self, set: usize, replicas: &[BrokerId]) -> Option<(usize, usize)> {
        let racks = self.sets.get(set).filter(|_| self.racks_known)?.racks;
        let (has, could) = (self.racks_of(replicas), racks.min(replicas.len()));
        if has >= could {
            return None;
        }
        Some((self.most_racks_of(replicas), could)).filter(|(has, could)| has < could)
    }

    /// Returns how many racks these brokers are in at best. Each one whose rack is unknown may have its own.
    fn most_racks_of(&self, brokers: &[BrokerId]) -> usize {
        let mut known = brokers.to_vec();
        known.retain(|id| self.broker(*id).is_some_and(|broker| broker.rack != Rack::Unknown));
        self.racks_of(&known) + brokers.len() - known.len()
    }

    /// Returns the most replicas that one rack needs to hold, or `None` if every replica can have its own rack.
    pub(crate) fn rack_limit(&self, set: usize, replicas: usize) -> Option<usize> {
        let sizes = &self.sets.get(set).filter(|set| self.racks_known && set.racks < replicas)?.rack_sizes;
        (2..replicas).find(|limit| sizes.iter().map(|size| size.min(limit)).sum::<usize>() >= replicas)
    }

    /// Returns the replicas in the fullest rack and the rack limit, if that is lower: 3 + 1 where 2 + 2 is possible.
    pub(crate) fn crowded(&self, set: usize, replicas: &[BrokerId]) -> Option<(usize, usize)> {
        let limit = self.rack_limit(set, replicas.len())?;
        Some((self.per_rack(&self.located(replicas)).pop()?, limit)).filter(|(most, limit)| most > limit)
    }

    /// Returns how many of these brokers each rack has, ascending.
    pub(crate) fn per_rack(&self, brokers: &[BrokerId]) -> Vec<usize> {
        let mut racks: Vec<u32> = brokers.iter().filter_map(|id| Some(self.member(*id)?.rack)).collect();
        racks.sort_unstable();
        let mut counts: Vec<usize> = racks.chunk_by(u32::eq).map(<[u32]>::len).collect();
        counts.sort_unstable();
        counts
    }

    /// Returns the brokers whose racks count towards the possible spread.
    pub(crate) fn lasting(&self, brokers: &[BrokerId]) -> Vec<BrokerId> {
        let mut brokers = self.located(brokers);
        brokers.retain(|id| !self.marks.is_retiring(*id));
        brokers
    }

    /// Returns the brokers without those that are stopped and in an unknown rack.
    pub(crate) fn located(&self, brokers: &[BrokerId]) -> Vec<BrokerId> {
        brokers
            .iter()
            .copied()
            .filter(|id| !self.broker(*id).is_some_and(is_stopped_in_unknown_rack))
            .collect()
    }

    /// How many racks these brokers are in. No rack counts as one more; brokers that are not there, as none.
    pub(crate) fn racks_of(&self, brokers: &[BrokerId]) -> usize {
        let rack = |id: &BrokerId| self.member(*id).map(|member| member.rack);
        // Nearly every cluster has few enough racks for one bit each.
        let add = |bits: u64, rack: u32| Some(bits | 1_u64.checked_shl(rack)?);
        if let Some(bits) = brokers.iter().filter_map(rack).try_fold(0, add) {
            return bits.count_ones() as usize;
        }
        let mut racks: Vec<u32> = brokers.iter().filter_map(rack).collect();
        racks.sort_unstable();
        racks.dedup();
        racks.len()
    }
}
