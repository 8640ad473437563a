//! What the search learns by planning a candidate.

use alloc::{collections::BTreeMap, format, string::String};

use super::{
    exposure,
    result::{Obstacle, RecommendedChoice},
    strain,
    survey::{Demand, Survey},
};
use crate::{
    analysis::{Finding, FindingCode, Severity, Share},
    cluster::BrokerId,
    error::Error,
};

/// The outcome of planning a pod and interval.
#[derive(Clone, Debug)]
pub(crate) struct Trial {
    pub(crate) choice: RecommendedChoice,
    /// Why the choice does not work, if it does not.
    pub(crate) failure: Option<(Obstacle, String)>,
    /// The weight that each broker gains or loses.
    pub(crate) added: BTreeMap<BrokerId, i128>,
    /// The level of the fullest disk after the plan, once the trial is complete.
    pub(crate) fullest: i128,
}

/// Plans a pod, whose brokers are sorted, with an interval.
pub(crate) type Planner<'a> = &'a dyn Fn(&[BrokerId], u32) -> Result<Trial, Error>;

/// The trials so far, by the index of the candidate.
pub(super) type Trials = BTreeMap<usize, Trial>;

/// Adds the load and the findings about exposure to a trial. Returns the message if exposure is over the hard limit.
pub(super) fn complete(
    survey: &Survey,
    demand: &Demand,
    pod_size: usize,
    trial: &mut Trial,
) -> Option<String> {
    let (inside, outside) = (pod_size as i128, (survey.nodes.len() - pod_size) as i128);
    trial.fullest = strain::measure(survey, &mut trial.choice, &trial.added);
    let choice = &mut trial.choice;
    choice.pod_load_percent =
        Share::of_wide(demand.weight * outside, (survey.weight - demand.weight) * inside).percent();
    let exposure = choice.after.partitions;
    if survey.is_over_limit(exposure) {
        let message = exposure::over_limit(survey, exposure);
        trial.failure.get_or_insert((Obstacle::Exposure, message.clone()));
        return Some(message);
    }
    choice.findings.extend(exposure::warning(survey, demand));
    if trial.failure.is_none() && survey.lets_exposure_grow(demand) {
        let message = format!(
            "exposure is low only because many topics are short or exempt. It approaches {}% as topics of {} or more \
             partitions are added",
            Share { part: 1, whole: demand.interval.into() }.percent(),
            demand.interval
        );
        choice.findings.push(Finding::new(FindingCode::ExposureCanGrow, Severity::Info, message));
    }
    None
}
