//! `batches`: a plan in parts that run one after the other.

use alloc::vec::Vec;
use core::num::NonZeroU64;
use serde::Serialize;

use crate::{
    analysis::{
        BrokerDisk, Cause, Counts, DiskUse, Finding, NotChecked, Overview, Proposal, Severity, Verdict,
        check_throttle,
    },
    api::{
        ValidateRequest, Validation,
        model::{
            cluster::ClusterModel,
            options::{BYTES, COUNT, DISK_PERCENT, FLAG, Kind, RATE, options},
        },
        plan_checks::validate::ValidateOptions,
        request::{adapter::Facts, declared::Signature, parts},
    },
    error::Error,
    findings::FindingCode,
    formats::nothing,
    reassign::{Batch, BatchLimits, Splitter, Turn, execution_notes},
    setter::setter,
    state::{ClusterState, LogDirs, NO_SIZES, PlacementDetails, Plan, PlanGoal, PlanOrigin},
    value::{Decimal, Value},
};

options! {
    /// Options for [`ClusterModel::batches`].
    pub struct BatchesOptions {
        /// The highest allowed disk use in percent. Needs disk capacities. Defaults to 90, unless the plan relieves a fuller
        /// disk.
    max_disk_percent: Option<u32> = DISK_PERCENT,
        /// The replication throttle in bytes per second. Defaults to the plan's, or else to 100 MB/s.
        throttle: Option<NonZeroU64> = RATE,
        /// The maximum number of partitions in a batch.
        max_partitions: Option<u32> = COUNT,
        /// The maximum number of replicas that a broker receives in a batch, and that it sends. If no limit is given, it is
        /// 5, or more if they are small.
        max_moves_per_broker: Option<u32> = COUNT,
        /// The maximum number of bytes that a batch copies. Needs replica sizes.
        max_bytes: Option<u64> = BYTES,
        /// Whether the partitions that a rule confines to a pod come first or last.
        isolated: Option<Turn> = Kind::new("turn", |field, _| field.choice(&[("first", Turn::First), ("last", Turn::Last)])),
        /// Whether the batches run without a throttle.
        unthrottled: bool = FLAG,
    }
}

impl BatchesOptions {
    fn limits(&self, model: &ClusterModel<'_>) -> Result<BatchLimits, Error> {
        let Self { max_partitions, max_moves_per_broker, max_bytes, isolated, unthrottled, .. } = *self;
        model.current()?;
        model.check_byte_limit(max_bytes)?;
        let throttle = self.throttle.map(NonZeroU64::get);
        Ok(BatchLimits {
            max_partitions,
            max_moves_per_broker,
            max_bytes,
            throttle,
            isolated,
            unthrottled,
            shares_slots: false,
        })
    }
}

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a batches request",
    groups: &[
        parts::PLAN,
        parts::BROKERS,
        parts::CURRENT,
        parts::MIN_ISR,
        parts::KAFKA_VERSION,
        parts::LOG_DIRS,
        BatchesOptions::FIELDS,
        parts::RULES,
        parts::RACK_AWARE,
    ],
    required: &["plan", "current"],
};

impl ClusterModel<'_> {
    /// Validates a plan and splits it into sequential batches, each with its rollback.
    ///
    /// # Errors
    /// Returns the errors of [`validate`](Self::validate), and `UNKNOWN_TOPIC_OR_PARTITION`.
    pub fn batches(&self, plan: &Plan, options: &BatchesOptions) -> Result<Batches, Error> {
        self.batches_with(plan, &PlacementDetails::NONE, options)
    }

    /// Like [`batches`](Self::batches), with the details of a saved plan.
    pub(crate) fn batches_with(
        &self,
        plan: &Plan,
        details: &PlacementDetails,
        options: &BatchesOptions,
    ) -> Result<Batches, Error> {
        self.split(plan, details, options.limits(self)?, options.max_disk_percent)
    }

    fn split(
        &self,
        plan: &Plan,
        details: &PlacementDetails,
        limits: BatchLimits,
        max_disk_percent: Option<u32>,
    ) -> Result<Batches, Error> {
        let (rows, none) = (plan.rows(), ClusterState::default());
        if rows.is_empty() && plan.origin.is_none() {
            return Err(nothing("plan", "partition"));
        }
        let details = &*plan.details_or(details)?;
        let chosen_throttle = limits.throttle.or(details.throttle);
        let limits = limits.or_defaults(details.throttle);
        let (current, sizes) = (self.topics().unwrap_or(&none), self.sizes().unwrap_or(&NO_SIZES));
        let (mut batches, more, ledger) = self.cluster.judged(|judge| {
            let judge = (!self.brokers().is_empty()).then_some(judge);
            let disks = &self.disk_limits(max_disk_percent);
            let splitter = Splitter { current, plan, sizes, disks, limits, judge, min_isr: self.min_isr };
            let (batches, mut more, ledger) = splitter.split(&|entry| {
                judge.is_some_and(|judge| {
                    judge.set_for(&entry.topic, entry.partition).is_ok_and(|set| judge.confines(set))
                })
            })?;
            if let Some(judge) = judge {
                more.extend(execution_notes(
                    judge,
                    batches.iter().map(|batch| (&batch.plan, &batch.rollback)),
                ));
            }
            Ok((batches, more, ledger))
        })?;
        let (context, count) = (&self.origin_context(chosen_throttle)?, batches.len());
        for (at, batch) in batches.iter_mut().enumerate() {
            // Only the last batch reaches the goal, and only the rollback of the first one undoes it.
            let partial = details.goal.partial || at + 1 < count && !details.goal.is_none();
            let goal = PlanGoal { partial, ..details.goal.clone() };
            // Every rollback of a drain gives replicas back, so whichever runs first ends the retirement.
            let is_undone = at == 0 || !goal.retires().is_empty();
            let undoing =
                if is_undone { self.cluster.marks.undoing(&goal, &batch.rollback) } else { PlanGoal::NONE };
            batch.plan.origin = PlanOrigin::new(&batch.rollback, &goal, context);
            batch.rollback.origin = PlanOrigin::new(&batch.plan, &undoing, context);
        }
        let change = Proposal {
            creates: false,
            disks: DiskUse::AfterBatches(ledger),
            ..Proposal::new(&rows, details)
        };
        let found = self.showing_directories(plan).review(change, max_disk_percent)?;
        let Validation { mut findings, causes, not_checked, notes, disks, .. } = found;
        findings.extend(check_throttle(&rows, current, sizes, limits.throttle, Severity::Warning));
        // Only the planner can tell some errors, such as that a drain has missed topics.
        if let Some(error) = plan.origin.as_ref().and_then(PlanOrigin::error)
            && findings.iter().all(|it| it.severity < Severity::Error)
        {
            let message = format_args!("the plan was made with an error: {error}");
            findings.push(Finding::new(FindingCode::ChangeRejected, Severity::Error, message));
        }
        let counts = Counts::ordered(&mut findings);
        for Batch { plan, .. } in &mut batches {
            plan.origin = PlanOrigin::guarded(plan.origin.take(), &findings);
        }
        let mut split = Batches {
            verdict: counts.verdict(),
            counts,
            findings,
            causes,
            batches,
            not_checked,
            notes: [notes, more].concat(),
            disks,
            overview: Overview::default(),
            throttle: limits.throttle.map(Into::into),
        };
        split.summarize();
        Ok(split)
    }
}

/// Request for [`batches()`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct BatchesRequest {
    /// The plan, the current topics, the brokers and the rules.
    pub checked: ValidateRequest,
    /// The contents of the brokers' log directories.
    pub log_dirs: Option<LogDirs>,
    /// The limits per batch.
    pub limits: BatchLimits,
}

impl BatchesRequest {
    /// Creates a request without batch limits. `checked` must include the current topics.
    #[must_use]
    pub fn new(checked: ValidateRequest) -> Self {
        Self { checked, log_dirs: None, limits: BatchLimits::default() }
    }

    setter!(const fn with_limits, limits: BatchLimits);
    setter!(fn with_log_dirs, log_dirs: Some(LogDirs));

    /// Reads a request from plain data.
    ///
    /// Takes the fields of [`ValidateRequest`], with `current` required, and optionally `logDirs`, `throttle`,
    /// `maxPartitions`, `maxMovesPerBroker`, `maxBytes` and `isolated` (`first` or `last`).
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let base = ClusterModel::default();
        let (model, (plan, options)): (_, (Plan, BatchesOptions)) = base.with_request(&SIGNATURE, request)?;
        let limits = options.limits(&model)?;
        let options = ValidateOptions::default().max_disk_percent(options.max_disk_percent);
        let mut checked = ValidateRequest::from_model(model, (plan, options))?;
        Ok(Self { log_dirs: checked.log_dirs.take(), checked, limits })
    }
}

/// A plan split into batches that run one after another.
///
/// ```json
/// {"verdict": "fine", "counts": {"error": 0, "warning": 0, "info": 0}, "findings": [], "causes": [],
///  "batches": [{"plan": {"version": 1, "partitions": [...]}, "rollback": {...}, "replicasAdded": 3, "bytes": "3000",
///               "seconds": "3"}],
///  "notChecked": [], "notes": []}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Batches {
    /// The verdict: `"fine"` if there are no errors or warnings.
    pub verdict: Verdict,
    /// The number of findings of each severity.
    pub counts: Counts,
    /// The findings from validating the whole plan.
    pub findings: Vec<Finding>,
    /// The causes of the findings, most harmful first.
    pub causes: Vec<Cause>,
    /// The batches, in execution order.
    pub batches: Vec<Batch>,
    /// The checks that were skipped.
    pub not_checked: Vec<NotChecked>,
    /// Notes about the inputs.
    pub notes: Vec<Finding>,
    /// The data and disk use of each broker that reported its log directories.
    pub disks: Vec<BrokerDisk>,
    /// The batches in words: their number, size and time.
    pub overview: Overview,
    /// The throttle to execute each batch with, in bytes per second, or `None` if there is none.
    pub throttle: Option<Decimal>,
}

/// Splits a plan into batches.
///
/// # Errors
/// Returns the errors of [`validate()`](crate::api::validate()); `UNKNOWN_TOPIC_OR_PARTITION` for a partition that the listing does not show.
pub fn batches(request: &BatchesRequest) -> Result<Batches, Error> {
    let BatchesRequest { checked, log_dirs, limits } = request;
    let model =
        Facts { log_dirs: log_dirs.as_ref().or(checked.log_dirs.as_ref()), ..checked.facts() }.model();
    model.split(&checked.plan, &checked.details, *limits, checked.disks.max_percent)
}
