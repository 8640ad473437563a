//! The planners, which reach a goal with few moves.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};
use core::num::{NonZeroU16, NonZeroU64};

use crate::{
    analysis::{
        DiskLimits, Finding, FindingCode, InputFindings, Judge, Known, NotChecked, Severity, check_throttle,
        failed_directories,
    },
    api::{
        model::{
            cluster::ClusterModel,
            options::{
                BYTES, COUNT, DISK_PERCENT, FACTOR, FLAG, IDS, NAMES, Options, RATE, Reading, options,
            },
            unknowns::Needs,
        },
        request::{
            broker_set::Failing,
            declared::{Declared, Signature, fields},
            object::missing,
            parts,
        },
    },
    cluster::BrokerId,
    error::{Error, ErrorCode, are, listed, named},
    planning::place::checks::check_racks,
    reassign::{self, Goal, Limits, PlanInput, Reassigned},
    spelling::Name,
    state::{Coverage, Fact, NO_SIZES, OriginContext, Part, PlanOrigin, takes_replicas},
    value::{Value, quoted},
};

/// The planner to call. Planners differ only in their goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// `isolate`: make partitions comply with the rules.
    Isolate,
    /// `drain`: move all replicas off the given brokers.
    Drain,
    /// `fill`: move a fair share of replicas onto the given brokers.
    Fill,
    /// `fix`: replace duplicates and replicas on unregistered brokers, and use all racks.
    Fix,
    /// `changeReplicationFactor`: add or remove replicas.
    ChangeReplicationFactor,
    /// `balanceLeaders`: reorder replicas to balance preferred leaders.
    BalanceLeaders,
}

options! {
    /// Options for the planners of [`ClusterModel`]. Only the first three apply to balancing leaders.
    pub struct PlanOptions {
        /// The topics to change. Defaults to all; `internal_topics` decides about the internal ones.
        topics: Option<Vec<String>> = NAMES,
        /// The topics to leave unchanged.
        exclude_topics: Vec<String> = NAMES,
        /// Whether to change Kafka's internal topics too. A job that needs them, such as a drain or a demotion, does so
        /// unless topics are selected.
        internal_topics: bool = FLAG,
        /// The maximum number of replica moves.
        max_moves: Option<u32> = COUNT,
        /// The maximum number of replicas that a broker receives.
        max_moves_per_broker: Option<u32> = COUNT,
        /// The maximum number of bytes to copy. Needs replica sizes.
        max_bytes: Option<u64> = BYTES,
        /// Whether to plan for the partitions that can reach the goal if others cannot. Otherwise no plan is returned.
        partial: bool = FLAG,
        /// Whether unknown racks are an error. Defaults to true.
        require_racks: Option<bool> = FLAG,
        /// The highest allowed disk use in percent. Needs disk capacities. Defaults to 90 for moves, unless they relieve
        /// a fuller disk.
        max_disk_percent: Option<u32> = DISK_PERCENT,
        /// Whether `rebalance` also copies partitions above the median size to spread their topics.
        spread_topics: bool = FLAG,
        /// The empty brokers that are new, and so may get replicas. Those from `addBrokers` are known to be.
        new_brokers: Vec<BrokerId> = IDS,
        /// The only brokers to which `drain` may move replicas, such as a replacement. Defaults to all that are live.
        to: Option<Vec<BrokerId>> = IDS,
        /// Whether `rebalance` stops once the bytes are even, without spreading topics or balancing leaders.
        bytes_only: bool = FLAG,
        /// The replication throttle in bytes per second, with which `apply` runs the plan. It changes no move.
        throttle: Option<NonZeroU64> = RATE,
    }
}

const NEW_FACTOR: &[Declared] = fields! {
    /// The number of replicas per partition.
    replication_factor: "integer",
    /// Whether to lower the replication factor of topics that are not named in `topics`.
    allow_fewer_replicas: "flag",
};

/// The arguments of `changeReplicationFactor`.
struct NewFactor {
    factor: Option<u32>,
    lowers_all: bool,
}

impl Options for NewFactor {
    fn read(reading: &mut Reading<'_>) -> Result<Self, Error> {
        let factor = reading.object.get("replicationFactor")?.map(|field| (FACTOR.read)(&field, reading));
        Ok(Self {
            factor: factor.transpose()?,
            lowers_all: reading.object.flag_or("allowFewerReplicas", false)?,
        })
    }
}

/// The first options of every planner, and the others.
const COMMON_FIELDS: (&[Declared], &[Declared]) = PlanOptions::FIELDS.split_at(PlanOptions::FIELDS.len() - 3);
/// The options of `drain` alone, and the later ones of every planner.
const OWN_FIELDS: (&[Declared], &[Declared]) = COMMON_FIELDS.1.split_at(1);

macro_rules! planner {
    ($what:literal $(, $own:expr $(; $last:expr)?)?) => {
        Signature {
            what: $what,
            groups: &[
                parts::BROKERS, parts::CURRENT, $($own,)? parts::KAFKA_VERSION, parts::MIN_ISR, parts::LOG_DIRS,
                COMMON_FIELDS.0, parts::RULES, parts::RACK_AWARE, $($($last,)?)? OWN_FIELDS.1,
            ],
            required: &["brokers", "current", "replicationFactor"],
        }
    };
}

pub(crate) const ISOLATE: Signature = planner!("an isolate request");
pub(crate) const DRAIN: Signature = planner!("a drain request", parts::SELECTION; OWN_FIELDS.0);
pub(crate) const FILL: Signature = planner!("a fill request", parts::SELECTION);
pub(crate) const FIX: Signature = planner!("a fix request");
pub(crate) const CHANGE_FACTOR: Signature = planner!("a changeReplicationFactor request", NEW_FACTOR);
pub(crate) const REBALANCE: Signature = planner!("a rebalance request");
pub(crate) const BALANCE_LEADERS: Signature = Signature {
    what: "a balanceLeaders request",
    groups: &[
        parts::BROKERS,
        parts::CURRENT,
        parts::SELECTION,
        parts::KAFKA_VERSION,
        parts::MIN_ISR,
        parts::LOG_DIRS,
        PlanOptions::FIELDS.split_at(3).0,
        parts::RULES,
        parts::RACK_AWARE,
    ],
    required: &["brokers", "current"],
};

pub(super) const fn signature(purpose: Purpose) -> &'static Signature {
    match purpose {
        Purpose::Isolate => &ISOLATE,
        Purpose::Drain => &DRAIN,
        Purpose::Fill => &FILL,
        Purpose::Fix => &FIX,
        Purpose::ChangeReplicationFactor => &CHANGE_FACTOR,
        Purpose::BalanceLeaders => &BALANCE_LEADERS,
    }
}

pub(super) const PARTS: [Part; 3] = [Part::Topics, Part::Brokers, Part::LogDirs];

/// A goal and its limits, checked against the cluster.
pub(crate) struct Task {
    pub(in crate::api) goal: Goal,
    pub(in crate::api) limits: Limits,
    /// The brokers to put last in every replica list, sorted.
    pub(super) demote: Vec<BrokerId>,
    pub(in crate::api) rebalances: bool,
    /// Whether to skip the partitions that only a doubtful broker can take.
    pub(in crate::api) is_unattended: bool,
    pub(super) max_disk_percent: Option<u32>,
    pub(super) throttle: Option<NonZeroU64>,
    pub(super) new_brokers: Vec<BrokerId>,
    pub(super) requires_racks: bool,
}

/// The planners. Each returns the plan with its rollback, its costs and the findings of [`validate`](Self::validate).
///
/// # Errors
/// Each returns `INVALID_REQUEST` without brokers or partitions, `UNKNOWN_TOPIC_OR_PARTITION` for an unknown topic in
/// the options, `BROKER_ID_NOT_REGISTERED` for an unknown broker, and `CONFLICTING_POD_RULES`.
#[expect(clippy::missing_errors_doc, reason = "the block lists them")]
impl ClusterModel<'_> {
    /// Makes every partition satisfy the rules, of which there must be one. Compliant replicas stay, in order.
    pub fn isolate(&self, options: &PlanOptions) -> Result<Reassigned, Error> {
        self.run(&self.task(Goal::Isolate, options)?)
    }

    /// Moves all replicas off the selected brokers, which are retiring afterwards.
    pub fn drain(&self, brokers: &Failing, options: &PlanOptions) -> Result<Reassigned, Error> {
        self.run(&self.task(Goal::Drain(self.select(brokers)?), options)?)
    }

    /// Moves replicas onto the selected brokers, such as new ones, until they match the others. A retiring or demoted
    /// one returns to service if its id is given, or if its whole rack or pod is out of service.
    pub fn fill(&self, brokers: &Failing, options: &PlanOptions) -> Result<Reassigned, Error> {
        self.run(&self.task(Goal::Fill(self.select_to_fill(brokers)?), options)?)
    }

    /// Replaces duplicate replicas and those on unregistered brokers, and maximizes rack spread.
    pub fn fix(&self, options: &PlanOptions) -> Result<Reassigned, Error> {
        self.run(&self.task(Goal::Fix, options)?)
    }

    /// Adds or removes replicas without moving the rest. Only the topics that the options name lose replicas.
    pub fn change_replication_factor(
        &self,
        factor: NonZeroU16,
        options: &PlanOptions,
    ) -> Result<Reassigned, Error> {
        self.run(&self.task(Goal::ReplicationFactor(factor.get().into()), options)?)
    }

    /// Evens out racks, bytes, topics, replica counts and leaders within each pod.
    pub fn rebalance(&self, options: &PlanOptions) -> Result<Reassigned, Error> {
        self.run(&Task { rebalances: true, ..self.task(Goal::Fix, options)? })
    }

    /// Balances preferred leaders by reordering replicas, and puts the brokers of `demote` last in every list.
    pub fn balance_leaders(
        &self,
        demote: Option<&Failing>,
        options: &PlanOptions,
    ) -> Result<Reassigned, Error> {
        let demote = demote.map_or(Ok(Vec::new()), |brokers| self.select(brokers))?;
        self.run(&Task { demote, ..self.task(Goal::BalanceLeaders, options)? })
    }
}

impl ClusterModel<'_> {
    /// Runs a planner on plain data.
    pub(crate) fn plan(&self, purpose: Purpose, request: &Value) -> Result<Reassigned, Error> {
        let (model, task) = self.read_task(purpose, signature(purpose), request)?;
        model.run(&task)
    }

    pub(super) fn read_task(
        &self,
        purpose: Purpose,
        signature: &Signature,
        request: &Value,
    ) -> Result<(ClusterModel<'_>, Task), Error> {
        let (model, ((selection, NewFactor { factor, lowers_all }), options)): (
            _,
            ((Option<Failing>, _), PlanOptions),
        ) = self.with_request(signature, request)?;
        let select =
            if purpose == Purpose::Fill { ClusterModel::select_to_fill } else { ClusterModel::select };
        let selected = selection.map(|brokers| select(&model, &brokers)).transpose()?;
        let no_selection =
            || missing("brokerIds", format_args!("one of pod, rack and {}", Name("brokerIds")));
        let no_factor = || missing("replicationFactor", "the replication factor");
        let mut task = model.task(Goal::Fix, &options)?;
        task.limits.only_raises &= !lowers_all;
        task.goal = match purpose {
            Purpose::Isolate => Goal::Isolate,
            Purpose::Fix => Goal::Fix,
            Purpose::Drain => Goal::Drain(selected.ok_or_else(no_selection)?),
            Purpose::Fill => Goal::Fill(selected.ok_or_else(no_selection)?),
            Purpose::ChangeReplicationFactor => {
                Goal::ReplicationFactor(factor.ok_or_else(no_factor)? as usize)
            }
            Purpose::BalanceLeaders => {
                task.demote = selected.unwrap_or_default();
                Goal::BalanceLeaders
            }
        };
        Ok((model, task))
    }

    fn select(&self, brokers: &Failing) -> Result<Vec<BrokerId>, Error> {
        let current = self.current()?;
        Ok(brokers.resolve(&self.listed_brokers()?.cluster, current)?.brokers)
    }

    /// Like [`select`](Self::select), but a rack or pod stands only for its brokers that are in service, if it has any.
    fn select_to_fill(&self, brokers: &Failing) -> Result<Vec<BrokerId>, Error> {
        let (mut ids, marks) = (self.select(brokers)?, &self.cluster.marks);
        if !matches!(brokers, Failing::Brokers(_)) && !ids.iter().all(|id| marks.can_restore(*id)) {
            ids.retain(|id| !marks.can_restore(*id));
        }
        Ok(ids)
    }

    pub(in crate::api) fn task(&self, goal: Goal, options: &PlanOptions) -> Result<Task, Error> {
        let current = self.current()?;
        self.listed_brokers()?;
        let known: BTreeSet<&str> = current.topics.iter().map(|topic| topic.name.as_str()).collect();
        let sorted = |field, names: &[String]| {
            if let Some(unknown) = names.iter().find(|name| !known.contains(name.as_str())) {
                let message = format!("{}: the listing has no topic {}", Name(field), quoted(unknown));
                let error = Error::new(ErrorCode::UnknownTopicOrPartition, message);
                return Err(error.with_field(Name(field)).with_value(&quoted(unknown)));
            }
            let mut names = names.to_vec();
            names.sort_unstable();
            Ok(names)
        };
        let limits = Limits {
            max_moves: options.max_moves.map(u64::from),
            max_moves_per_broker: options.max_moves_per_broker,
            max_bytes: options.max_bytes,
            topics: options.topics.as_deref().map(|names| sorted("topics", names)).transpose()?,
            exclude_topics: sorted("excludeTopics", &options.exclude_topics)?,
            internal_topics: options.internal_topics,
            partial: options.partial,
            spread_topics: options.spread_topics,
            to: options.to.clone(),
            bytes_only: options.bytes_only,
            only_raises: options.topics.is_none(),
        };
        if options.bytes_only && options.spread_topics {
            let message = format!("{} and {} exclude each other", Name("bytesOnly"), Name("spreadTopics"));
            return Err(Error::new(ErrorCode::InvalidRequest, message).with_field(Name("bytesOnly")));
        }
        self.check_byte_limit(options.max_bytes)?;
        Ok(Task {
            goal,
            limits,
            demote: Vec::new(),
            rebalances: false,
            is_unattended: false,
            max_disk_percent: options.max_disk_percent,
            throttle: options.throttle,
            new_brokers: options.new_brokers.clone(),
            requires_racks: options.require_racks.unwrap_or(true),
        })
    }

    pub(in crate::api) fn run(&self, task: &Task) -> Result<Reassigned, Error> {
        if task.goal != Goal::BalanceLeaders {
            self.check_rule_is_known()?;
            if task.requires_racks && self.cluster.rack_aware {
                check_racks(&self.cluster.cluster)?;
            }
        }
        let mut planned = self.unless_ambiguous(task, self.run_without_overview(task)?)?;
        let context = &self.origin_context(task.throttle.map(NonZeroU64::get))?;
        let goal = planned.goal.clone().unwrap_or_default();
        planned.plan.origin = PlanOrigin::new(&planned.rollback, &goal, context);
        let undoing = self.cluster.marks.undoing(&goal, &planned.rollback);
        planned.rollback.origin = PlanOrigin::new(&planned.plan, &undoing, context);
        let mut found = InputFindings::default().with(self.unlisted_brokers_in_sync());
        if !planned.plan.entries.is_empty() {
            found = found.with(self.rule_conflict()).with(self.lost_quorum()?);
        }
        (planned.verdict, planned.counts) =
            found.explained_in(&mut planned.causes).add_to(&mut planned.findings);
        planned.plan.origin = PlanOrigin::guarded(planned.plan.origin, &planned.findings);
        let disks = self.disk_limits(task.max_disk_percent);
        let input = self.plan_input(task, &disks)?;
        self.cluster.judged(|judge| {
            let is_isolating = task.goal == Goal::Isolate && !planned.plan.entries.is_empty();
            let risks = if is_isolating { self.pod_risks(judge)? } else { Vec::new() };
            let doubts = self.doubts(judge, task.max_disk_percent);
            planned.summarize(judge, &input, &doubts, risks);
            planned.add_load(judge);
            planned.doubtful = doubts.labels_with(judge, planned.load.iter().map(|it| it.broker).collect());
            Ok(planned)
        })
    }

    pub(super) fn origin_context(&self, throttle: Option<u64>) -> Result<OriginContext<'_>, Error> {
        Ok(OriginContext::new(self.current()?, self.details.cluster_id.as_deref(), throttle))
    }

    fn plan_input<'a>(&'a self, task: &'a Task, disks: &'a DiskLimits) -> Result<PlanInput<'a>, Error> {
        let sizes = self.sizes().unwrap_or(&NO_SIZES);
        Ok(PlanInput {
            kafka_version: self.kafka_version(),
            min_isr: self.min_isr,
            demote: &task.demote,
            rebalances: task.rebalances,
            is_unattended: task.is_unattended,
            known: Known { cache: Some(&self.cache), ..self.known(None, None) },
            ..PlanInput::new(self.partitions()?, &task.goal, &task.limits, sizes, disks)
        })
    }

    /// Returns a plan that only another call reads.
    pub(in crate::api) fn run_without_overview(&self, task: &Task) -> Result<Reassigned, Error> {
        let Task { goal, limits, rebalances, .. } = task;
        let cluster = self.ruled_brokers()?;
        let disks = self.disk_limits(task.max_disk_percent);
        let input = self.plan_input(task, &disks)?;
        if *goal == Goal::Isolate && cluster.rules.as_slice().is_empty() {
            return Err(missing("canary", "the canary pod and interval, or other rules to follow"));
        }
        let mut planned = cluster.judged(|judge| {
            check_receivers(judge, goal, limits)?;
            reassign::plan(judge, &input)
        })?;
        let needs = match goal {
            _ if limits.topics.is_some() => Needs::ChosenTopics,
            Goal::Drain(_) => Needs::AllTopics,
            _ => self.default_needs(),
        };
        planned.notes.splice(..0, self.notes_needing(needs, &PARTS));
        // The broker would keep the replicas of the other topics, and might then be shut down.
        if let Goal::Drain(brokers) = goal
            && needs == Needs::AllTopics
            && !limits.partial
            && planned.unreachable.is_empty()
        {
            let lacks_topics = self.coverage() == Coverage::Partial || self.lacks_offsets_topic();
            for note in &mut planned.notes {
                if note.code == FindingCode::PartialView && lacks_topics {
                    note.severity = Severity::Error;
                } else if note.code == FindingCode::ListingMayBePartial
                    && let Some(unlisted) = self.unlisted_topic_on(brokers)
                {
                    *note = Finding { severity: Severity::Error, ..unlisted };
                }
            }
        }
        let may_omit_topics = match self.coverage() {
            Coverage::Unstated => needs == Needs::AllTopics,
            coverage => coverage == Coverage::Partial && limits.topics.is_none(),
        };
        planned.not_checked.extend(may_omit_topics.then_some(NotChecked::OTHER_TOPICS));
        if self.details.lacks(Fact::Reassignments) {
            planned.not_checked.push(NotChecked::REASSIGNMENTS);
        }
        // These goals compare all brokers, so even an empty plan depends on their sizes.
        let compares = *rebalances || matches!(goal, Goal::Fill(_));
        let storage = if compares { self.unknown_storage() } else { None };
        if storage.is_some() {
            planned.findings.retain(|finding| finding.code != FindingCode::SizesUnknown);
            planned.causes.retain(|cause| cause.code != FindingCode::SizesUnknown);
        }
        let is_empty = planned.plan.entries.is_empty();
        for finding in &mut planned.findings {
            match (finding.code, finding.severity) {
                // The caller has accepted a plan that stops short of the goal.
                (FindingCode::TooFewBrokers, _) if limits.partial && !is_empty => {
                    finding.severity = Severity::Warning;
                }
                // An empty plan would pass for "nothing to do".
                (FindingCode::LimitTooLow | FindingCode::DrainIncomplete, Severity::Warning) if is_empty => {
                    finding.severity = Severity::Error;
                }
                // A running broker may be shut down next. The plan for a stopped one is a repair.
                (FindingCode::DrainIncomplete, Severity::Warning)
                    if !limits.partial
                        && self.brokers().iter().any(|it| !it.fenced && finding.brokers.contains(&it.id)) =>
                {
                    finding.severity = Severity::Error;
                    finding.message.push_str("; set partial to plan for the others");
                }
                _ => {}
            }
        }
        if let Some(throttle) = task.throttle {
            let rows = planned.plan.rows();
            let found =
                check_throttle(&rows, input.current, input.sizes, Some(throttle.get()), Severity::Warning);
            planned.findings.extend(found);
        }
        (planned.verdict, planned.counts) = InputFindings::take(&mut planned.notes, &cluster.cluster)
            .with(failed_directories(self.sizes()).filter(|_| *goal == Goal::Fix))
            .with(storage)
            .with(self.cut_topic(limits).filter(|_| matches!(goal, Goal::ReplicationFactor(_))))
            .explained_in(&mut planned.causes)
            .add_to(&mut planned.findings);
        Ok(planned)
    }
}

/// Rejects brokers that are named to receive replicas and cannot.
fn check_receivers(judge: &Judge<'_>, goal: &Goal, limits: &Limits) -> Result<(), Error> {
    let (field, verb, receivers) = match (goal, &limits.to) {
        (Goal::Fill(brokers), _) => (Name("brokerIds"), "fill", brokers),
        (Goal::Drain(_), Some(to)) => (Name("to"), "drain to", to),
        _ => return Ok(()),
    };
    let reject = |code, what: String, ids: &[BrokerId]| {
        Err(Error::new(code, format!("{field}: {what}"))
            .with_field(field)
            .with_value(&listed(ids.get(..1).unwrap_or(ids))))
    };
    let those = |is_wrong: &dyn Fn(&BrokerId) -> bool| -> Vec<BrokerId> {
        receivers.iter().copied().filter(is_wrong).collect()
    };
    if let ids @ [_, ..] = &*those(&|id| judge.broker(*id).is_none()) {
        let what = format!("cannot {verb} brokers that are not registered: {}", listed(ids));
        return reject(ErrorCode::BrokerIdNotRegistered, what, ids);
    }
    let Goal::Drain(drained) = goal else { return Ok(()) };
    let is_down = |id: &BrokerId| judge.broker(*id).is_some_and(|broker| !takes_replicas(broker));
    for (ids, state) in [
        (those(&|id| drained.contains(id)), "also being drained"),
        (those(&is_down), "down, shutting down or cordoned"),
    ] {
        if !ids.is_empty() {
            return reject(
                ErrorCode::InvalidRequest,
                format!("{} {} {state}", named(&ids), are(ids.len())),
                &ids,
            );
        }
    }
    if receivers.is_empty() {
        return reject(ErrorCode::InvalidRequest, "expected at least one broker".into(), &[]);
    }
    Ok(())
}
