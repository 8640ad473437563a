//! Reports exposure over the limit, also for the partitions and bytes of the topics that are not exempt.
//!
//! The hard limit counts all partitions. That understates the risk if the long topics hold most of the data, or if many
//! partitions are exempt.

use alloc::{format, string::String, vec::Vec};

use super::survey::{Demand, Survey};
use crate::analysis::{Finding, FindingCode, Severity, Share};

/// Returns the warning for an interval that exceeds the limit.
pub(super) fn warning(survey: &Survey, demand: &Demand) -> Option<Finding> {
    let over = survey.exposed(demand).into_iter().filter(|exposed| exposed.steps > 0);
    let over: Vec<_> = over.map(|it| format!("{}% of the {}", it.share.percent(), it.unit)).collect();
    (!over.is_empty()).then(|| {
        let message = format!(
            "a bad build reaches {} of the topics that are not exempt, which is over the limit of {}%",
            over.join(" and "),
            survey.max_exposure_percent
        );
        Finding::new(FindingCode::ExposureTooHigh, Severity::Warning, message)
    })
}

/// Returns the message for an exposure over the hard limit.
pub(super) fn over_limit(survey: &Survey, exposure: Share) -> String {
    format!(
        "{}% of the partitions are exposed, which is over the limit of {}%",
        exposure.percent(),
        survey.max_exposure_percent
    )
}
