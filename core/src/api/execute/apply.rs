//! Reads the request of `applyStep`.

use alloc::{collections::BTreeMap, string::String, sync::Arc, vec::Vec};

use super::{
    inputs::{
        OBSERVATION, OVERRIDE, RULE_TOPIC, RUN, error_of_plan, facts_from, labelled, now_from,
        saved_plan_from,
    },
    inspections::{TOPIC_OVERRIDES, accepted_from, inspections_from, overrides_from},
};
use crate::{
    api::request::{
        declared::{Declared, Signature, fields},
        inputs::positive,
        parts,
    },
    error::{Error, ErrorCode},
    execute::{ActionFailure, ApplyJournal, ApplyRequest, ApplyStep, apply_step_with_sizes},
    formats::write_rates_from,
    limits::{MAX_NAME_BYTES, MAX_TEXT_BYTES, MAX_TOPICS},
    state::ClusterFacts,
    value::{Field, Object, Value},
};

const FIELDS: &[Declared] = fields! {
    /// In a driver's first call: a saved plan, a result of `place`, or any other plan.
    plan: "savedPlan",
    /// The actions of the previous step that Kafka rejected, or with a new plan, the creations that it would reject.
    failures: "failures",
    /// The replication throttle in bytes per second. Defaults to that of the journal or the plan, or else to
    /// `defaultThrottle`.
    throttle: "size",
    /// The most replicas that a broker sends, and receives, at a time. Defaults to 5, or more if they are small.
    max_moves_per_broker: "integer",
    /// The highest allowed disk use. Defaults to 90.
    max_disk_percent: "integer",
    /// How long to wait while no move makes progress. Defaults to 900.
    max_wait_seconds: "integer",
    /// Whether a plan without a starting state may change replication factors.
    allow_replication_factor_change: "flag",
    /// Whether the plan may add replicas that break the rules.
    allow_isolation_violations: "flag",
    /// Whether a move may block `acks=all` writes while it copies.
    allow_blocked_writes: "flag",
    /// Whether to remove, at the end, all throttles that no reassignment uses. The plan is then optional.
    clear_throttles: "flag",
    /// Whether to copy without a throttle.
    unthrottled: "flag",
};

const CREATED: &[Declared] = fields! {
    /// The partition count that Kafka has confirmed for each topic. With it, a plan that only creates partitions runs
    /// without a journal: every call has the plan and all final `failures`, and the snapshot may stay the same.
    created: "counts",
};

const INSPECTED: &[Declared] = fields! {
    /// In a first call, the answers to each `inspecting` so far. Start with none, and a snapshot that has `retention.ms`.
    /// Without this field, only sizes show that a future leader lacks records.
    inspections: "inspections",
    /// The losses of records to accept: `records`, or `records:` and a topic.
    accept_changes: "names",
};

const MEASURED: &[Declared] = fields! {
    /// The `writeRates` of an earlier snapshot. With them, the throttle is checked, and busy partitions take turns.
    write_rates: "writeRates",
};

const SAFEGUARDS: &[Declared] = fields! {
    /// The throttle of a run that has no other, which it raises where the writes need more. Defaults to 100 MB/s.
    default_throttle: "size",
    /// Whether the plan may leave partitions in fewer racks than before.
    allow_fewer_racks: "flag",
    /// Whether the plan may make a broker the leader that a deployment has put in doubt.
    allow_suspect_leaders: "flag",
    /// Whether a plan may give replicas to a retiring broker, although its goal does not return that broker to service.
    allow_retiring_brokers: "flag",
};

pub(crate) const SIGNATURE: Signature = Signature {
    what: "an applyStep request",
    groups: &[
        OBSERVATION,
        RUN,
        FIELDS,
        parts::RULES,
        parts::RACK_AWARE,
        OVERRIDE,
        CREATED,
        INSPECTED,
        parts::MARKS,
        TOPIC_OVERRIDES,
        MEASURED,
        SAFEGUARDS,
        RULE_TOPIC,
    ],
    required: &["cluster", "now"],
};

impl ApplyRequest {
    /// Reads a request from plain data, with the names of its fields in camelCase.
    ///
    /// `cluster` and `journal` are text. The pods and rules are in `brokers`, `canary`, `rules` and `rackAware`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        SIGNATURE.open(request, |object| Self::read(&object, facts_from(&object)?))
    }

    fn read(object: &Object<'_>, facts: ClusterFacts<'_>) -> Result<Self, Error> {
        let number = |name, most| object.optional_number(name, most, ErrorCode::InvalidRequest);
        let journal = object.optional_text("journal", "a journal", MAX_TEXT_BYTES)?;
        let rate = |name| {
            object.get(name)?.map(|field| positive(&field, "bytes per second").map(u64::from)).transpose()
        };
        let throttle = rate("throttle")?;
        let (mut cluster, rules) = labelled(facts, object)?;
        if let Some(field) = object.get("writeRates")? {
            cluster.write_rates = write_rates_from(&field)?;
        }
        let (plan, first) = (object.get("plan")?, object.flag_or("first", false)?);
        Ok(Self {
            cluster,
            now: now_from(object)?,
            plan: plan.as_ref().map(saved_plan_from).transpose()?,
            plan_error: plan.filter(|_| first).and_then(|it| error_of_plan(it.value())),
            journal: journal.map(ApplyJournal::from_text).transpose()?,
            first,
            failures: failures_from(object)?,
            rules,
            cancel: object.flag_or("cancel", false)?,
            throttle,
            max_moves_per_broker: number("maxMovesPerBroker", i32::MAX)?,
            max_disk_percent: number("maxDiskPercent", 100)?,
            max_wait_seconds: number("maxWaitSeconds", i32::MAX)?,
            allow_replication_factor_change: object.flag_or("allowReplicationFactorChange", false)?,
            allow_isolation_violations: object.flag_or("allowIsolationViolations", false)?,
            allow_blocked_writes: object.flag_or("allowBlockedWrites", false)?,
            clear_throttles: object.flag_or("clearThrottles", false)?,
            unthrottled: object.flag_or("unthrottled", false)?,
            ignore_cluster_rule: object.flag_or("ignoreClusterRule", false)?,
            created: object.get("created")?.as_ref().map(counts_from).transpose()?,
            inspections: object.get("inspections")?.map(|_| inspections_from(object)).transpose()?,
            accept_changes: accepted_from(object)?,
            topic_overrides: overrides_from(object)?,
            default_throttle: rate("defaultThrottle")?,
            allow_fewer_racks: object.flag_or("allowFewerRacks", false)?,
            allow_suspect_leaders: object.flag_or("allowSuspectLeaders", false)?,
            allow_retiring_brokers: object.flag_or("allowRetiringBrokers", false)?,
            creates_rule_topic: object.flag_or("createsRuleTopic", false)?,
            rule_topic_problem: object
                .optional_text("ruleTopicProblem", "a reason", MAX_TEXT_BYTES)?
                .map(Into::into),
        })
    }
}

/// Returns the step for a request as plain data. The sizes skip their public form, which has two strings per replica.
pub(crate) fn step_from_value(request: &Value) -> Result<ApplyStep, Error> {
    SIGNATURE.open(request, |object| {
        let mut facts = facts_from(&object)?;
        let sizes = facts.sizes.take().unwrap_or_default();
        apply_step_with_sizes(&ApplyRequest::read(&object, facts)?, Arc::unwrap_or_clone(sizes))
    })
}

fn counts_from(field: &Field<'_>) -> Result<BTreeMap<String, i32>, Error> {
    let mut counts = BTreeMap::new();
    for (topic, count) in field.entries("partition counts by topic", MAX_TOPICS)? {
        counts.insert(topic.into(), count.id()?);
    }
    Ok(counts)
}

fn failures_from(object: &Object<'_>) -> Result<Vec<ActionFailure>, Error> {
    let Some(field) = object.get("failures")? else { return Ok(Vec::new()) };
    let mut failures = Vec::new();
    for failure in field.list("failures", MAX_TOPICS)? {
        let failure = failure.object("a failure", &["broker", "topic", "partition", "error"])?;
        failures.push(ActionFailure {
            broker: failure.optional_id("broker")?,
            topic: failure.optional_text("topic", "the topic's name", MAX_NAME_BYTES)?.map(Into::into),
            partition: failure.optional_id("partition")?,
            error: failure.text("error", "Kafka's error", MAX_NAME_BYTES)?.into(),
        });
    }
    Ok(failures)
}
