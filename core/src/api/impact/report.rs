//! `impact`: what a plan costs.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    vec::Vec,
};
use core::num::NonZeroU64;

use super::{copy_time::amount, other_changes::other_changes_from, partition_logs::logs_from};
use crate::{
    analysis::{
        self, Finding, FindingCode, InputFindings, Judge, Known, NotChecked, OtherChanges, Proposal, Purpose,
        Review, Severity,
        impact::{Impact, Input, PartitionLog},
    },
    api::{
        model::{
            cluster::ClusterModel,
            options::{DISK_PERCENT, FLAG, IDS, Kind, Options, RATE, Reading, options},
        },
        request::{declared::Signature, inputs::plan_or_nothing, parts},
    },
    cluster::BrokerId,
    error::{Error, ErrorCode},
    formats::Readers,
    limits::MAX_BROKERS,
    placement::Eligibility,
    sorting::CollectByInsertion as _,
    state::{NO_SIZES, Part, PlacementDetails, Plan},
    value::{Field, Value},
};

options! {
    /// Options for [`ClusterModel::impact`].
    pub struct ImpactOptions {
        /// The leaders' logs, with their offsets, tiering and write rates.
        logs: Vec<PartitionLog> = Kind::new("logs", |_, reading| logs_from(&reading.object)),
        /// Changes outside the plan that also bump group epochs.
        other_changes: Option<OtherChanges> = Kind::new("otherChanges", |_, reading| other_changes_from(&reading.object)),
        /// The brokers to measure exposure to. Defaults to the canary pod.
        exposed_brokers: Option<Vec<BrokerId>> = IDS,
        /// The replication throttle in bytes per second, as in `kafka-reassign-partitions --throttle`.
        throttle: Option<NonZeroU64> = RATE,
        /// The throttle for copies within a broker in bytes per second, as in `--replica-alter-log-dirs-throttle`.
        directory_throttle: Option<NonZeroU64> = RATE,
        /// The brokers' `follower.fetch.last.tiered.offset.enable` (KIP-1023).
        last_tiered_enabled: bool = FLAG,
        /// The free bytes of brokers, by id.
        usable_bytes: BTreeMap<BrokerId, u64> = Kind::new("sizeByBroker", |field, _| usable_from(field)),
        /// Whether to model passing the plan to `kafka-reassign-partitions --cancel`.
        cancel: bool = FLAG,
        /// The highest allowed disk use in percent. Needs disk capacities. Defaults to 90, unless the plan relieves a fuller
        /// disk.
        max_disk_percent: Option<u32> = DISK_PERCENT,
    }
}

pub(crate) const SIGNATURE: Signature = Signature {
    what: "an impact request",
    groups: &[
        parts::BROKERS,
        parts::CURRENT,
        parts::PLAN,
        parts::LOG_DIRS,
        parts::GROUPS,
        parts::MIN_ISR,
        parts::KAFKA_VERSION,
        ImpactOptions::FIELDS,
        parts::RULES,
        parts::RACK_AWARE,
    ],
    required: &["brokers", "current", "plan"],
};

/// A plan that may be empty.
pub(crate) struct GivenPlan {
    pub(crate) plan: Plan,
    /// Whether it was given as data, so that errors can name its rows.
    pub(crate) has_rows: bool,
}

impl Options for GivenPlan {
    fn read(reading: &mut Reading<'_>) -> Result<Self, Error> {
        let field = reading.object.required("plan", "a plan")?;
        Ok(Self {
            plan: plan_or_nothing(&field, reading.half()?, &mut reading.notes, Readers::ALL)?,
            has_rows: matches!(field.value(), Value::Map(_)),
        })
    }
}

fn usable_from(field: &Field<'_>) -> Result<BTreeMap<BrokerId, u64>, Error> {
    let mut usable = BTreeMap::new();
    for (key, bytes) in field.entries("bytes by broker {id: bytes}", MAX_BROKERS)? {
        let Some(id) = key.parse::<BrokerId>().ok().filter(|id| format!("{id}") == key) else {
            return Err(bytes.error(ErrorCode::InvalidRequest, format_args!("the key is not a broker id")));
        };
        *usable.entry(id).or_default() += amount(&bytes)?;
    }
    Ok(usable)
}

impl ClusterModel<'_> {
    /// Estimates a plan's cost: bytes, time, leader changes, group rebalances, exposure and stray logs.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without brokers or topics, `UNKNOWN_TOPIC_OR_PARTITION`, `CONFLICTING_POD_RULES`, or
    /// an error about the offsets of a log.
    pub fn impact(&self, plan: &Plan, options: &ImpactOptions) -> Result<Impact, Error> {
        self.estimate(plan, true, &PlacementDetails::NONE, options)
    }

    /// Returns the figures of [`impact`](Self::impact), for a plan that has been validated.
    pub(crate) fn costs(&self, plan: &Plan, options: &ImpactOptions) -> Result<Impact, Error> {
        self.with_input(plan, true, options, analysis::impact::impact)
    }

    fn with_input(
        &self,
        plan: &Plan,
        names_rows: bool,
        options: &ImpactOptions,
        act: impl FnOnce(&Input<'_>) -> Result<Impact, Error>,
    ) -> Result<Impact, Error> {
        let (ruled, current) = (self.listed_brokers()?, self.current()?);
        let view = ruled.view();
        let (eligibility, _) = Eligibility::new(&view, &ruled.rules);
        let input = Input {
            cluster: &ruled.cluster,
            current,
            plan,
            names_rows,
            sizes: self.sizes().unwrap_or(&NO_SIZES),
            logs: &options.logs,
            groups: self.groups(),
            judge: &Judge::with_marks(
                &ruled.cluster,
                &eligibility,
                ruled.rack_aware,
                ruled.marks.clone(),
                ruled.version,
            ),
            exposed: options.exposed_brokers.as_deref(),
            usable: &options.usable_bytes,
            min_isr: self.min_isr,
            throttle: options.throttle,
            directory_throttle: options.directory_throttle,
            kafka_version: self.kafka_version(),
            cancels: options.cancel,
            last_tiered: options.last_tiered_enabled,
        };
        act(&input)
    }

    pub(crate) fn estimate(
        &self,
        plan: &Plan,
        names_rows: bool,
        details: &PlacementDetails,
        options: &ImpactOptions,
    ) -> Result<Impact, Error> {
        let details = plan.details_or(details)?;
        self.with_input(plan, names_rows, options, |input| self.reviewed(input, &details, options))
    }

    fn reviewed(
        &self,
        input: &Input<'_>,
        details: &PlacementDetails,
        options: &ImpactOptions,
    ) -> Result<Impact, Error> {
        let mut found = analysis::impact::impact(input).map_err(|error| match error.code() {
            ErrorCode::ConflictingPodRules => error.with_field("rules"),
            _ => error,
        })?;
        if let Some(changes) = &options.other_changes {
            for (impact, group) in found.groups.iter_mut().zip(input.groups) {
                impact.other_bumps = changes.most_bumps(group);
            }
        }
        if !options.cancel {
            self.add_review(input, details, options, &mut found)?;
        }
        found.notes.splice(..0, self.notes_on_change(&input.plan.rows(), &Part::ALL));
        found.notes.extend(self.unlisted_brokers_in_sync());
        (found.verdict, found.counts) =
            InputFindings::take(&mut found.notes, input.cluster).add_to(&mut found.findings);
        found.summarize(options.throttle, self.write_rates());
        Ok(found)
    }

    /// Adds the findings of `validate`, which replace those of the same code and partition.
    fn add_review(
        &self,
        input: &Input<'_>,
        details: &PlacementDetails,
        options: &ImpactOptions,
        found: &mut Impact,
    ) -> Result<(), Error> {
        let Input { plan, judge, .. } = *input;
        let (rows, limits) = (plan.rows(), self.disk_limits(options.max_disk_percent));
        let change = Proposal { creates: false, purpose: Purpose::Estimate, ..Proposal::new(&rows, details) };
        let model = self.showing_directories(plan);
        let has_implied_topics = self.scope.has_implied_topics;
        let known = Known { has_implied_topics, ..model.known(Some(judge), Some(&limits)) };
        let mut review = Review::of(change, &known)?;
        found.causes = review.causes(Some(judge));
        let known: BTreeSet<_> = review
            .findings
            .iter()
            .map(|each| (each.code, each.topic.as_deref(), each.partition))
            .collect_by_insertion();
        found.findings.retain(|each| !known.contains(&(each.code, each.topic.as_deref(), each.partition)));
        found.findings.append(&mut review.findings);
        // A rate that is given replaces the measured one, and shows only in the time.
        let given = options.logs.iter().filter(|log| log.write_rate > 0);
        let given: BTreeSet<_> = given.map(|log| (log.topic.as_str(), log.partition)).collect_by_insertion();
        let others: Vec<_> = rows.iter().copied().filter(|row| !given.contains(&row.key())).collect();
        let throttle = options.throttle.map(Into::into);
        found.findings.extend(analysis::check_throttle(
            &others,
            input.current,
            input.sizes,
            throttle,
            Severity::Warning,
        ));
        for over in &found.disk.over {
            let message = format!(
                "broker {} receives {} bytes but has only {} free. Free disk space first",
                over.broker, over.extra, over.usable
            );
            found.findings.push(
                Finding::new(FindingCode::DiskFull, Severity::Error, message)
                    .with_brokers([over.broker].into()),
            );
        }
        if options.usable_bytes.is_empty() && review.not_checked.contains(&NotChecked::CAPACITY) {
            found.not_checked.push(NotChecked::CAPACITY);
        }
        found.disks = review.disks;
        Ok(())
    }
}
