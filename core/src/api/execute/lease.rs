//! Reads the request of `leaseStep`.

use alloc::string::String;

use crate::{
    api::request::{
        declared::{Declared, Signature, fields},
        inputs::{log_from, time_from},
    },
    error::Error,
    execute::LeaseRequest,
    limits::{MAX_NAME_BYTES, MAX_RECORD_BYTES},
    value::Value,
};

const FIELDS: &[Declared] = fields! {
    /// The rule topic, read just now to its end.
    log: "ruleLog",
    /// The time in milliseconds on a monotonic clock of this process.
    now_millis: "wide",
    /// A random id of this process's run.
    run: "text",
    /// The `state` of the previous step.
    state: "text",
    /// An id that only runs with the same journal share. They take over at once, so the driver must lock the journal.
    journal: "text",
    /// Who runs, for other runs to display.
    who: "text",
    /// What the run does, for other runs to display.
    what: "text",
    /// When the run began, for other runs to display.
    since: "text",
    /// Whether the run is automatic, and so gives way to those that are not.
    gives_way: "flag",
    /// Whether to take the lease even from a run that is alive.
    take_over: "flag",
    /// Whether to give the lease up.
    release: "flag",
    /// The `demotions` of a deployment's latest step, to be recorded with the next renewal or the release.
    demotions: "text",
    /// Whether the run has just created the topic. It then records that there is no rule.
    is_new_topic: "flag",
};

pub(crate) const SIGNATURE: Signature =
    Signature { what: "a leaseStep request", groups: &[FIELDS], required: &["log", "nowMillis", "run"] };

impl LeaseRequest {
    /// Reads a request from plain data, with the names of its fields in camelCase.
    ///
    /// `log` is `{records: [{offset, key, value}], end}`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or `LIMIT_EXCEEDED`, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        SIGNATURE.open(request, |object| {
            let text = |name| {
                Ok::<_, Error>(object.optional_text(name, "a text", MAX_NAME_BYTES)?.map(String::from))
            };
            Ok(Self {
                log: log_from(&object.required("log", "the records of the rule topic")?)?,
                now_millis: time_from(&object.required("nowMillis", "the current time")?, "milliseconds")?,
                run: object.text("run", "a random id", MAX_NAME_BYTES)?.into(),
                state: text("state")?,
                journal: text("journal")?,
                who: text("who")?.unwrap_or_default(),
                what: text("what")?.unwrap_or_default(),
                since: text("since")?.unwrap_or_default(),
                gives_way: object.flag_or("givesWay", false)?,
                take_over: object.flag_or("takeOver", false)?,
                release: object.flag_or("release", false)?,
                demotions: object.optional_text("demotions", "a text", MAX_RECORD_BYTES)?.map(String::from),
                is_new_topic: object.flag_or("isNewTopic", false)?,
            })
        })
    }
}
