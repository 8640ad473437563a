//! Checks the exposure limit against the partitions and bytes of the topics that are not exempt.
//!
//! The hard limit counts all partitions. That understates the risk if the long topics hold most of the data, or if many
//! partitions are exempt.

use alloc::{format, string::String, vec::Vec};

use super::survey::{Demand, Survey};
use crate::analysis::{Finding, FindingCode, Severity, Share};

fn shares(survey: &Survey, demand: &Demand) -> [(&'static str, i128, i128); 2] {
    [
        ("partitions", demand.exposure.part.into(), survey.ruled_partitions.into()),
        ("bytes", demand.bytes, survey.ruled_bytes),
    ]
}

/// Returns by how many steps of half the limit a share exceeds it, rounded up.
fn steps(survey: &Survey, part: i128, whole: i128) -> i128 {
    let allowed = whole * i128::from(survey.max_exposure_percent);
    ((part * 100 - allowed).max(0) * 2 + (allowed - 1).max(0)) / allowed.max(1)
}

/// Returns how far an interval exceeds the limit, or 0 if it keeps it.
pub(super) fn breach(survey: &Survey, demand: &Demand) -> i128 {
    shares(survey, demand).into_iter().map(|(_, part, whole)| steps(survey, part, whole)).max().unwrap_or(0)
}

/// Returns the warning for an interval that exceeds the limit.
pub(super) fn warning(survey: &Survey, demand: &Demand) -> Option<Finding> {
    let over = shares(survey, demand).into_iter().filter(|(_, part, whole)| steps(survey, *part, *whole) > 0);
    let over: Vec<_> = over
        .map(|(unit, part, whole)| format!("{}% of the {unit}", Share::of_wide(part, whole).percent()))
        .collect();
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
