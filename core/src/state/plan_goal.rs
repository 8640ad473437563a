//! The goal that a plan states.

use alloc::{format, string::String, vec::Vec};
use serde::{Deserialize, Serialize};

use super::missing;
use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode, are, named},
    value::Field,
};

/// What a plan was asked to do. No check warns about that, and `after` and `apply` remember it.
///
/// ```json
/// {"empties": [3], "fills": [7]}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[non_exhaustive]
pub struct PlanGoal {
    /// The brokers that it empties. They are retiring afterwards.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub empties: Vec<BrokerId>,
    /// The brokers that were named to receive replicas.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub fills: Vec<BrokerId>,
    /// The brokers that it demotes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub demotes: Vec<BrokerId>,
    /// The retiring or demoted brokers that it returns to service.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub restores: Vec<BrokerId>,
    /// The replication factor that it sets.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replication_factor: Option<u32>,
    /// Whether it drains or demotes brokers for only some topics. The brokers then stay in service.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub some_topics: bool,
    /// Whether a limit has left part of the work for another plan.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub partial: bool,
}

impl PlanGoal {
    /// Reads a goal from plain data.
    pub(crate) fn read(field: &Field<'_>) -> Result<Self, Error> {
        let known = ["empties", "fills", "demotes", "restores", "replicationFactor", "someTopics", "partial"];
        let goal = field.object("a goal", &known)?;
        Ok(Self {
            empties: goal.broker_ids("empties")?,
            fills: goal.broker_ids("fills")?,
            demotes: goal.broker_ids("demotes")?,
            restores: goal.broker_ids("restores")?,
            replication_factor: goal.optional_number(
                "replicationFactor",
                i16::MAX.into(),
                ErrorCode::InvalidReplicationFactor,
            )?,
            some_topics: goal.flag_or("someTopics", false)?,
            partial: goal.flag_or("partial", false)?,
        })
    }

    /// The goal of a plan that states none.
    pub(crate) const NONE: Self = Self {
        empties: Vec::new(),
        fills: Vec::new(),
        demotes: Vec::new(),
        restores: Vec::new(),
        replication_factor: None,
        some_topics: false,
        partial: false,
    };

    pub(crate) fn is_none(&self) -> bool {
        *self == Self::NONE
    }

    /// Returns whether it states nothing besides the brokers to empty.
    pub(crate) fn only_empties(&self) -> bool {
        Self { empties: Vec::new(), ..self.clone() }.is_none()
    }

    /// Returns the brokers that must have no replica afterwards.
    pub(crate) fn retires(&self) -> &[BrokerId] {
        if self.some_topics { &[] } else { &self.empties }
    }

    /// Returns the brokers that are demoted afterwards.
    pub(crate) fn leaves_demoted(&self) -> &[BrokerId] {
        if self.some_topics { &[] } else { &self.demotes }
    }

    /// Describes the state of its brokers afterwards, such as "broker 3 is retiring".
    pub(crate) fn marks_text(&self) -> String {
        let mut parts = Vec::new();
        for (ids, state) in [
            (self.retires(), "retiring"),
            (self.leaves_demoted(), "demoted"),
            (&missing(&self.restores, &self.demotes), "back in service"),
        ] {
            if !ids.is_empty() {
                parts.push(format!("{} {} {state}", named(ids), are(ids.len())));
            }
        }
        parts.join(" and ")
    }
}
