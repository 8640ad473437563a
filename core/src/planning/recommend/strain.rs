//! Reports what a planned choice does to the fullest disk and to the balance of racks.

use alloc::{collections::BTreeMap, format, string::String, vec, vec::Vec};

use super::{
    result::{RackBalance, RecommendedChoice},
    survey::{Node, Survey, level},
};
use crate::{
    analysis::{Finding, FindingCode, Severity, Share},
    cluster::BrokerId,
    value::brief,
};

/// The growth, as a percentage of today's figure, above which it is an info and a warning.
const NOTABLE_PERCENT: i128 = 125;
const LARGE_PERCENT: i128 = 150;

/// Adds the figures and findings to a choice, given the weight that each broker gains. Returns the level of the fullest
/// disk.
pub(super) fn measure(
    survey: &Survey,
    choice: &mut RecommendedChoice,
    added: &BTreeMap<BrokerId, i128>,
) -> i128 {
    let after = |node: &Node| node.space.0 + added.get(&node.id).unwrap_or(&0);
    let levels = survey.nodes.iter().map(|node| (level(after(node), node.space.1), node.id));
    let Some((most, broker)) = levels.max() else { return 0 };
    choice.peak_load_percent = Share::of_wide(most.max(1), survey.fullest).percent();
    let what = match (&choice.fullest_disk_before, &choice.fullest_disk) {
        (Some(before), Some(after)) if survey.has_capacities => {
            format!(
                "the fullest disk goes from {}% to {}%, on broker {}",
                before.percent, after.percent, after.broker
            )
        }
        _ => format!(
            "broker {broker} gets {}% of the data of today's fullest broker",
            choice.peak_load_percent
        ),
    };
    let message = format!("{what}. Check that it can take the traffic, or add brokers first");
    report(survey, choice, FindingCode::DiskGrowth, (survey.fullest, most), message);
    compare_racks(survey, choice, after);
    most
}

fn compare_racks(survey: &Survey, choice: &mut RecommendedChoice, after: impl Fn(&Node) -> i128) {
    let others = survey.nodes.iter().filter(|node| !choice.pod_brokers.contains(&node.id));
    let before = extremes(survey, survey.nodes.iter().map(|node| (node, node.space.0)));
    let Some((before, after)) = before.zip(extremes(survey, others.map(|node| (node, after(node))))) else {
        return;
    };
    let percent = |ratio: i128| Share::of_wide(ratio, 1000).percent();
    let balance = RackBalance { before_percent: percent(before.ratio), after_percent: percent(after.ratio) };
    let name = |rack: usize| brief(survey.racks.get(rack).and_then(Option::as_deref).unwrap_or_default());
    let message = format!(
        "outside the pod, the disks of rack {} get {}% as full as those of rack {}. Add a broker to rack {0}",
        name(after.fullest),
        balance.after_percent,
        name(after.emptiest)
    );
    report(survey, choice, FindingCode::RacksUnbalanced, (before.ratio, after.ratio), message);
    choice.rack_balance = Some(balance);
}

fn report(
    survey: &Survey,
    choice: &mut RecommendedChoice,
    code: FindingCode,
    (before, after): (i128, i128),
    message: String,
) {
    let exceeds = |percent| !survey.is_nearly_empty && after * 100 > before * percent;
    let severity = if exceeds(LARGE_PERCENT) { Severity::Warning } else { Severity::Info };
    choice.findings.extend(exceeds(NOTABLE_PERCENT).then(|| Finding::new(code, severity, message)));
}

/// The fullest and the emptiest rack.
struct Extremes {
    fullest: usize,
    emptiest: usize,
    /// The ratio of their levels, in thousandths.
    ratio: i128,
}

/// Returns the extremes, given the bytes that each node uses. It takes two racks that hold data.
fn extremes<'n>(survey: &Survey, nodes: impl Iterator<Item = (&'n Node, i128)>) -> Option<Extremes> {
    let mut racks = vec![(0, 0); survey.racks.len()];
    for (node, used) in nodes {
        racks.get_mut(node.rack).into_iter().for_each(|sum| *sum = (sum.0 + used, sum.1 + node.space.1));
    }
    let levels = racks.iter().enumerate().map(|(rack, (used, capacity))| (level(*used, *capacity), rack));
    let levels: Vec<_> = levels.filter(|(level, _)| *level > 0).collect();
    let (&(most, fullest), &(least, emptiest)) = (levels.iter().max()?, levels.iter().min()?);
    (levels.len() > 1).then_some(Extremes { fullest, emptiest, ratio: most * 1000 / least })
}
