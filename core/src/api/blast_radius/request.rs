//! `blastRadius`: what a set of brokers reaches, and every pod and every rack beside it.

use alloc::{string::String, vec::Vec};

use crate::{
    analysis::{
        self, BlastRadius, IndirectReach, Judge, NotChecked, Overview, WhatIfChoices,
        blast_radius::report::blast_radius as blast_radius_of, unknowns,
    },
    api::{
        model::{
            cluster::ClusterModel,
            options::{FLAG, Kind, Options, Reading, WHAT_IF, options},
            read::{check_has_brokers, overrides_in},
        },
        request::{adapter::adapter, broker_set::Failing, declared::Signature, parts},
    },
    cluster::{BrokerId, Cluster},
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    formats::{brokers_from_data, topics_from_data},
    limits::{MAX_NAME_BYTES, MAX_TOPICS},
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::{ClusterState, Group, LogDirs, Part, Quorum, Sizes},
    value::Value,
};

options! {
    /// Options for [`ClusterModel::blast_radius`].
    pub struct BlastRadiusOptions {
        /// The alternatives to compare. Defaults to intervals 2 to 100 and multiples of the replication factor.
        what_if: Option<WhatIfChoices> = WHAT_IF,
        /// Whether to list every partition's condition with and without the selected brokers.
        list_partitions: bool = FLAG,
        /// Groups whose coordinators to look up. Needs `__consumer_offsets` among the topics.
        group_ids: Vec<String> = GROUP_IDS,
    }
}

const GROUP_IDS: Kind<Vec<String>> = Kind::new("names", |field, _| {
    field
        .list("group ids", MAX_TOPICS)?
        .map(|id| id.text("the group's id", MAX_NAME_BYTES).map(Into::into))
        .collect()
});

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a blast radius request",
    groups: &[
        parts::CURRENT,
        parts::BROKERS,
        parts::SELECTION,
        parts::MIN_ISR,
        parts::LOG_DIRS,
        BlastRadiusOptions::FIELDS,
        parts::GROUPS,
        parts::VOTERS,
        parts::RULES,
        parts::RACK_AWARE,
    ],
    required: &["current"],
};

const PARTS: [Part; 4] = [Part::Topics, Part::Brokers, Part::LogDirs, Part::Groups];

impl ClusterModel<'_> {
    /// Counts the partitions that are exposed to the selected brokers, and to every pod and rack.
    ///
    /// If the controller quorum has no majority without a set, all partitions that it leads count as offline, and all that
    /// it hosts as below min ISR.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without partitions, or for an unknown pod or rack; `BROKER_ID_NOT_REGISTERED`;
    /// `CONFLICTING_POD_RULES`.
    pub fn blast_radius(
        &self,
        failing: Option<&Failing>,
        options: &BlastRadiusOptions,
    ) -> Result<BlastRadius, Error> {
        let mut found = self.count_blast_radius(failing, options)?;
        let current = self.partitions()?;
        let mut not_checked = Vec::new();
        if !current.shows_isr() {
            not_checked.push(NotChecked::IN_SYNC);
        }
        if unknowns::min_isr(&current.topics, self.min_isr, "").is_some() {
            not_checked.push(NotChecked::MIN_ISR);
        }
        if found.set.is_none() && self.cluster.cluster.racks_unknown() {
            not_checked.push(NotChecked::RACKS);
        }
        let voters = self.details.quorum.as_ref().map_or(&[][..], |quorum| &quorum.voters);
        let is_lost = self.quorum_lost_without(&[])?.is_some();
        let stops_quorum = |ids: &[BrokerId]| {
            is_lost
                || ids.iter().any(|id| voters.contains(id))
                    && self.quorum_lost_without(ids).is_ok_and(|lost| lost.is_some())
        };
        found.stop_elections(&stops_quorum);
        found.summarize(self.cluster.rules.as_slice(), not_checked, &stops_quorum);
        Ok(found)
    }

    /// Returns the blast radius without its overview.
    fn count_blast_radius(
        &self,
        failing: Option<&Failing>,
        options: &BlastRadiusOptions,
    ) -> Result<BlastRadius, Error> {
        let (current, cluster, brokers) = (self.partitions()?, &self.cluster, self.brokers());
        let failing = failing.map(|failing| failing.resolve(&cluster.cluster, current)).transpose()?;
        let selected = failing.as_ref().map_or_else(Vec::new, |set| set.brokers.clone());
        let (rules, what_if) = (cluster.rules.as_slice(), options.what_if.clone().unwrap_or_default());
        let mut found =
            blast_radius_of(current, brokers, rules, self.read_sizes(), failing, self.min_isr, &what_if);
        for set in found.pods.iter_mut().chain(&mut found.racks) {
            set.writes = analysis::hosted_writes(current, self.sizes(), &set.brokers);
        }
        let measured = self.write_rates().map(analysis::OverviewLine::write_rates);
        found.notes.extend(measured.map(|line| Finding::note(FindingCode::WritesMeasured, line.text)));
        if found.set.is_some() {
            found.writes = analysis::hosted_writes(current, self.sizes(), &selected);
            let ids = self.groups().iter().map(|group| &group.id).chain(&options.group_ids);
            let (ids, quorum) = (ids.map(String::as_str).collect(), self.details.quorum.as_ref());
            let reach = |judge: &Judge<'_>| {
                Ok(IndirectReach::new(judge, current, &selected, self.min_isr, &ids, quorum))
            };
            found.indirect = Some(cluster.judged(reach)?);
        }
        if options.list_partitions {
            found.partitions = cluster
                .judged(|judge| analysis::topic_conditions(current, judge, &selected, self.min_isr))?;
        }
        found.groups = analysis::group_coordinators(current, brokers, &options.group_ids)?;
        found.notes.splice(..0, self.notes_on(&PARTS).into_iter().chain(cluster.ignored_rules()?));
        Ok(found)
    }
}

adapter! {
    /// Request for [`blast_radius`].
    ///
    /// ```
    /// use podstripe::{
    ///     api::{BlastRadiusRequest, Failing, RuledCluster, blast_radius},
    ///     cluster::{Broker, Cluster},
    ///     state::{ClusterState, PartitionState, TopicState},
    /// };
    ///
    /// let cluster = Cluster::new((1..=3).map(|id| Broker::new(id).with_rack(format!("r{id}"))).collect())?;
    /// let mut topic = TopicState { name: "orders".into(), ..TopicState::default() };
    /// topic.partitions.push(PartitionState { replicas: vec![1, 2], ..PartitionState::default() });
    /// let current = ClusterState { topics: vec![topic] };
    /// let request = BlastRadiusRequest::new(current)
    ///     .with_cluster(RuledCluster::new(cluster))
    ///     .with_failing(Failing::Rack("r1".into()));
    /// let found = blast_radius(&request)?;
    /// assert_eq!(found.radius.map(|radius| radius.led.part), Some(1));
    /// assert_eq!(found.racks[1].hosted.part, 1);
    /// # Ok::<(), podstripe::Error>(())
    /// ```
    #[derive(Clone, Debug)]
    pub struct BlastRadiusRequest from |model, (failing, options): (Option<Failing>, BlastRadiusOptions)| {
        facts {
            current, min_insync_replicas, log_dirs as if_read, notes(&PARTS), quorum,
            /// The brokers supply pods and racks. The rules affect only listed partitions and what-if rows.
            cluster as or_empty,
            /// They are named if they are affected.
            groups,
        }
        /// The brokers to analyse, in addition to every pod and every rack.
        pub failing: Option<Failing> = None => failing,
        /// Alternative intervals and pod sizes to compare.
        pub what_if: WhatIfChoices = WhatIfChoices::default() => options.what_if.unwrap_or_default(),
        /// Whether to list the condition of every partition.
        pub list_partitions: bool = false => options.list_partitions,
        /// The groups whose coordinators to report.
        pub group_ids: Vec<String> = Vec::new() => options.group_ids,
    }

    /// Creates a request for these topics, without broker information.
    pub fn new(current: ClusterState);
    pub fn from_value() = |base, request| base.with_request(&SIGNATURE, request);

    setter!(fn with_cluster, cluster: RuledCluster);
    setter!(fn with_failing, failing: Some(Failing));
    setter!(const fn with_min_insync_replicas, min_insync_replicas: Some(u32));
    setter!(fn with_log_dirs, log_dirs: Some(LogDirs));
    setter!(fn with_what_if, what_if: WhatIfChoices);
    setter!(const fn with_list_partitions, list_partitions: bool);
    setter!(fn with_group_ids, group_ids: Vec<String>);
    setter!(fn with_groups, groups: Vec<Group>);
    setter!(fn with_quorum, quorum: Some(Quorum));

    /// Like [`from_value`](Self::from_value), but does not link the readers of text formats, for small binaries.
    ///
    /// `current` and `brokers` must be objects, and `logDirs`, `groups` and `voters` are not accepted.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_objects(request: &Value) -> Result<Self, Error> {
        let groups = &[
            parts::CURRENT,
            parts::BROKERS,
            parts::SELECTION,
            parts::MIN_ISR,
            BlastRadiusOptions::FIELDS,
            parts::RULES,
            parts::RACK_AWARE,
        ];
        Signature { groups, ..SIGNATURE }.open(request, |object| {
            for field in [object.get("current")?, object.get("brokers")?].into_iter().flatten() {
                if field.value().at("settings").is_some() {
                    let what = format_args!("a cluster with rules or settings is supported only by the full library");
                    return Err(field.error(ErrorCode::InvalidRequest, what));
                }
            }
            let mut notes = Vec::new();
            let mut current = topics_from_data(&object.required("current", "the current topics")?, &mut notes)?;
            current.remove_probe_topic();
            let mut model = ClusterModel::of(None, Some(&current), &notes);
            if let Some(brokers) = object.get("brokers")? {
                (model.cluster.cluster, model.has_brokers) = (Cluster::new(brokers_from_data(&brokers)?)?, true);
            }
            let given = overrides_in(&object)?;
            check_has_brokers(model.has_brokers, given.rules.as_ref(), &object)?;
            (model.cluster.rules, model.cluster.rack_aware) = (given.rules.unwrap_or_default(), given.rack_aware.unwrap_or(true));
            model.min_isr = given.min_isr;
            let arguments = Options::read(&mut Reading { object, model: &model, notes })?;
            Self::from_model(model, arguments)
        })
    }
}

/// Counts the partitions that a set of brokers can affect.
///
/// # Errors
/// Returns `INVALID_REQUEST` for a pod or rack that no broker declares, listing the valid ones;
/// `BROKER_ID_NOT_REGISTERED` for an id that is not in the cluster and has no replicas; `CONFLICTING_POD_RULES` for
/// listed partitions; for groups, those of [`group_coordinators`](analysis::group_coordinators).
pub fn blast_radius(request: &BlastRadiusRequest) -> Result<BlastRadius, Error> {
    request.facts().model().blast_radius(request.failing.as_ref(), &request.options())
}

impl BlastRadiusRequest {
    /// Like [`blast_radius`], but the overview has only a short headline, so that a small binary omits its code.
    #[doc(hidden)]
    pub fn run_with_headline(&self) -> Result<BlastRadius, Error> {
        let mut found = self.facts().model().count_blast_radius(self.failing.as_ref(), &self.options())?;
        found.overview = Overview::of_headline(found.exposure());
        found.judge_input();
        Ok(found)
    }

    fn options(&self) -> BlastRadiusOptions {
        BlastRadiusOptions {
            what_if: Some(self.what_if.clone()),
            list_partitions: self.list_partitions,
            group_ids: self.group_ids.clone(),
        }
    }
}
