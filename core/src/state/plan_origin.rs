//! What a plan that podstripe has made remembers: its starting state, its goal, its throttle and its first error.
//!
//! It is one short text beside the partitions. So it survives copying and JSON in every language, costs little to pass
//! between them, and leaves the rows as Kafka's tools expect them.

use alloc::{borrow::Cow, format, string::String, sync::Arc, vec::Vec};
use serde::{Deserialize, Serialize};

use super::{ClusterState, PlacementDetails, Plan, PlanGoal, PlanOrigin, Start};
use crate::{
    error::{Error, ErrorCode},
    findings::{Finding, Severity, export_obstacle},
    sorted_map::SortedMap,
    sorting::OrderBy as _,
    value::{Top, Value},
};

/// The field of a plan that holds its origin.
pub(crate) const PLAN_ORIGIN: &str = "podstripeOrigin";
const VERSION: u8 = 1;
/// The start of an origin that has an error. That comes first, so that no other origin has to be parsed to tell.
const ERROR: &str = r#"{"error":""#;
/// Follows an error that arises only if all moves run at once, as they do in Kafka's tool.
const AT_ONCE: &str = r#""atOnce":true,"#;
/// An origin that remembers nothing else.
const EMPTY: &str = r#"{"version":1,"from":[]}"#;

/// Changing these types changes the format. The goal is read as a [`Value`], so that WebAssembly has one reader of goals.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct Stored<Goal> {
    /// Only [`PlanOrigin::guarded`] writes these two.
    #[serde(default, skip_serializing, rename = "error")]
    _error: Option<String>,
    #[serde(default, skip_serializing, rename = "atOnce")]
    _at_once: bool,
    version: u8,
    #[serde(skip_serializing_if = "Option::is_none")]
    cluster_id: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    goal: Option<Goal>,
    #[serde(skip_serializing_if = "Option::is_none")]
    throttle: Option<u64>,
    from: Vec<StoredTopic>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct StoredTopic {
    name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    id: Option<String>,
    /// Each row is a partition's id, followed by its replicas.
    rows: Vec<Vec<i32>>,
}

/// Everything in an origin apart from the replicas and the goal.
pub(crate) struct OriginContext<'a> {
    topic_ids: SortedMap<&'a str, &'a str>,
    cluster_id: Option<&'a str>,
    throttle: Option<u64>,
}

impl<'a> OriginContext<'a> {
    pub(crate) fn new(current: &'a ClusterState, cluster_id: Option<&'a str>, throttle: Option<u64>) -> Self {
        let ids = current.topics.iter().filter_map(|topic| Some((topic.name.as_str(), topic.id.as_deref()?)));
        Self { topic_ids: ids.collect(), cluster_id, throttle }
    }
}

impl PlanOrigin {
    /// Returns the origin of a plan that starts from the assignment `start`, or `None` if there is nothing to remember.
    pub(crate) fn new(start: &Plan, goal: &PlanGoal, context: &OriginContext<'_>) -> Option<Self> {
        if start.entries.is_empty() && goal.is_none() {
            return None;
        }
        let mut from = Vec::new();
        for entries in start.entries.chunk_by(|left, right| left.topic == right.topic) {
            let name = entries.first()?.topic.clone();
            let id = context.topic_ids.get(name.as_str()).map(|id| (*id).into());
            let rows = entries.iter().map(|it| [&[it.partition], it.replicas.as_slice()].concat()).collect();
            from.push(StoredTopic { name, id, rows });
        }
        let stored = Stored {
            _error: None,
            _at_once: false,
            version: VERSION,
            cluster_id: context.cluster_id.map(Into::into),
            goal: (!goal.is_none()).then_some(goal),
            throttle: context.throttle,
            from,
        };
        serde_json::to_string(&stored).ok().map(Self)
    }

    /// Returns the origin with the details of a saved plan, or `None` if that moves nothing and has no goal.
    pub(crate) fn of_saved(details: &PlacementDetails) -> Option<Self> {
        let mut start = Plan::default();
        for it in &details.starts {
            start.add(&it.topic, it.partition, it.replicas.clone());
        }
        let ids = details.starts.chunk_by(|left, right| left.topic == right.topic).filter_map(<[_]>::first);
        let context = OriginContext {
            topic_ids: ids.filter_map(|it| Some((&*it.topic, it.topic_id.as_deref()?))).collect(),
            cluster_id: details.cluster_id.as_deref(),
            throttle: details.throttle,
        };
        Self::new(&start, &details.goal, &context)
    }

    /// Returns an origin that remembers nothing but that podstripe has made the plan.
    pub(crate) fn empty() -> Self {
        Self(EMPTY.into())
    }

    /// Adds the finding of a result that keeps its plan from being exported, if there is one.
    pub(crate) fn guarded(origin: Option<Self>, findings: &[Finding]) -> Option<Self> {
        let Some(obstacle) = export_obstacle(findings) else { return origin };
        let rest = origin.as_ref().map_or(EMPTY, |it| &it.0).get(1..).unwrap_or_default();
        // Without escapes, `podstripe/place` needs no parser to read it.
        let error = obstacle.message.replace('"', "'").replace(|it: char| it == '\\' || it.is_control(), " ");
        let at_once = if obstacle.severity == Severity::Error { "" } else { AT_ONCE };
        Some(Self(format!("{ERROR}{error}\",{at_once}{rest}")))
    }

    /// Returns whether the text of an origin has an error that `apply` avoids by pacing the moves.
    pub(crate) fn fails_only_at_once(text: &str) -> bool {
        Self::split_error(text).is_some_and(|(_, rest)| rest.starts_with(AT_ONCE))
    }

    /// Returns the error in the text of an origin, and the fields after it.
    pub(crate) fn split_error(text: &str) -> Option<(&str, &str)> {
        let rest = text.strip_prefix(ERROR)?;
        let end = rest.bytes().position(|it| it == b'"')?;
        rest.get(..end).zip(rest.get(end + 2..))
    }

    /// Returns the error that keeps the plan from being saved for `apply`, if there is one.
    pub(crate) fn error(&self) -> Option<&str> {
        Self::split_error(&self.0).map(|(error, _)| error).filter(|_| !Self::fails_only_at_once(&self.0))
    }

    /// Returns the origin without its error, or `None` if nothing else is left.
    pub(crate) fn without_error(self) -> Option<Self> {
        let Some((_, rest)) = Self::split_error(&self.0) else { return Some(self) };
        let rest = format!("{{{rest}");
        (rest != EMPTY).then_some(Self(rest))
    }

    fn details(&self) -> Result<PlacementDetails, Error> {
        let stored = serde_json::from_str::<Stored<Value>>(&self.0).ok().filter(|it| it.version == VERSION);
        let damaged = || {
            let message =
                format_args!("plan: its {PLAN_ORIGIN} is damaged or needs a newer podstripe; plan again");
            Error::new(ErrorCode::InvalidRequest, message).with_field("plan")
        };
        let stored = stored.ok_or_else(damaged)?;
        let goal =
            stored.goal.map_or(Ok(PlanGoal::NONE), |goal| PlanGoal::read(&Top::new("goal", &goal).field()));
        let mut details = PlacementDetails::from(goal.map_err(|_| damaged())?);
        details.cluster_id = stored.cluster_id;
        details.throttle = stored.throttle.filter(|rate| *rate > 0);
        for StoredTopic { name, id, rows } in stored.from {
            let (topic, topic_id) = (Arc::<str>::from(name), id.map(Arc::<str>::from));
            for mut replicas in rows.into_iter().filter(|row| row.len() > 1) {
                let partition = replicas.remove(0);
                details.starts.push(Start {
                    topic: topic.clone(),
                    partition,
                    replicas,
                    topic_id: topic_id.clone(),
                });
            }
        }
        if !details.starts.is_sorted_by(|left, right| left.key() <= right.key()) {
            details.starts.order_by(|left, right| left.key().cmp(&right.key()));
        }
        Ok(details)
    }
}

impl Plan {
    /// Returns the details that the plan carries itself, or else those that were given with it.
    pub(crate) fn details_or<'d>(
        &self,
        given: &'d PlacementDetails,
    ) -> Result<Cow<'d, PlacementDetails>, Error> {
        self.origin.as_ref().map_or(Ok(Cow::Borrowed(given)), |origin| origin.details().map(Cow::Owned))
    }
}
