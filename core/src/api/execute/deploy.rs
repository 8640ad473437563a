//! Reads the request of `deployStep`.

use alloc::{string::String, vec::Vec};

use super::inputs::{cluster_from, now_from, rules_from};
use crate::{
    api::request::{inputs::ids_from_input, object::requested, place::RULES},
    error::{Error, ErrorCode},
    execute::{CommandState, DeployJournal, DeployRequest},
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_TEXT_BYTES},
    value::{Field, Value},
};

const FIELDS: [&str; 19] = [
    "cluster",
    "now",
    "build",
    "journal",
    "first",
    "commands",
    "brokers",
    "podOrder",
    "atOnce",
    "margin",
    "allowDowntime",
    "voters",
    "soakSeconds",
    "deadlineSeconds",
    "hasCheck",
    "hasUndo",
    "promote",
    "retry",
    "cancel",
];

impl DeployRequest {
    /// Reads a request from plain data, with the names of its fields in camelCase.
    ///
    /// `cluster` and `journal` are text. The pods and rules are in `brokers`, `canary`, `rules` and `rackAware`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        requested(request, "a deployStep request", &[&FIELDS, &RULES], |object| {
            let number = |name| object.optional_number(name, i32::MAX, ErrorCode::InvalidRequest);
            let journal = object.optional_text("journal", "a journal", MAX_TEXT_BYTES)?;
            let pod = |field: Field<'_>| field.text("a pod's name", MAX_NAME_BYTES).map(String::from);
            Ok(Self {
                cluster: cluster_from(&object)?,
                now: now_from(&object)?,
                build: object.text("build", "a name for the build", MAX_TEXT_BYTES)?.into(),
                journal: journal.map(DeployJournal::from_text).transpose()?,
                first: object.flag_or("first", false)?,
                commands: list_from(object.get("commands")?, "commands", command_from)?,
                rules: rules_from(&object)?,
                pod_order: list_from(object.get("podOrder")?, "pods", pod)?,
                at_once: number("atOnce")?,
                margin: object.optional_id("margin")?.map_or(0, i32::unsigned_abs),
                allow_downtime: object.flag_or("allowDowntime", false)?,
                voters: object.get("voters")?.as_ref().map(ids_from_input).transpose()?,
                soak_seconds: object.optional_id("soakSeconds")?.map(i32::unsigned_abs),
                deadline_seconds: number("deadlineSeconds")?,
                has_check: object.flag_or("hasCheck", false)?,
                has_undo: object.flag_or("hasUndo", false)?,
                promote: object.flag_or("promote", false)?,
                retry: object.flag_or("retry", false)?,
                cancel: object.flag_or("cancel", false)?,
            })
        })
    }
}

fn list_from<T>(
    field: Option<Field<'_>>,
    what: &str,
    read: impl Fn(Field<'_>) -> Result<T, Error>,
) -> Result<Vec<T>, Error> {
    field.map_or(Ok(Vec::new()), |field| field.list(what, MAX_BROKERS)?.map(read).collect())
}

fn command_from(field: Field<'_>) -> Result<CommandState, Error> {
    let command = field.object("a command", &["broker", "exitCode"])?;
    Ok(CommandState::new(command.optional_id("broker")?, command.optional_wide("exitCode")?))
}
