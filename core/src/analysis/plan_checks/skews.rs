//! Compares the counts of replicas and preferred leaders before and after a plan.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use super::change::Known;
use crate::{
    analysis::{
        Finding, FindingCode, Judge, Ledger, Severity,
        balance::{SetCount, Skew},
        fair_share::tolerance::{FAIR, FAR_ABOVE},
        skew_bytes::SetBytes,
    },
    cluster::BrokerId,
    error::{Error, named},
    sorted_map::SortedMap,
    state::{ClusterState, PlanGoal, Row},
};

/// What brokers of one set carry, now and when the plan has been executed.
struct Carried<'j> {
    before: SetCount<'j>,
    after: SetCount<'j>,
}

/// What each set of brokers carries.
#[cfg_attr(hot_paths, optimize(speed))]
fn carried<'j>(
    plan: &[Row<'_>],
    judge: &'j Judge<'_>,
    current: &ClusterState,
) -> Result<Vec<Carried<'j>>, Error> {
    let mut by_topic: BTreeMap<&str, Vec<(i32, &[BrokerId])>> = BTreeMap::new();
    for rows in plan.chunk_by(|left, right| left.topic == right.topic) {
        let planned = by_topic.entry(rows.first().map_or("", |row| row.topic)).or_default();
        planned.extend(rows.iter().map(|row| (row.partition, row.replicas)));
    }
    let mut sets: Vec<Carried<'_>> = judge
        .all_members()
        .map(|members| Carried { before: SetCount::new(members), after: SetCount::new(members) })
        .collect();
    for topic in &current.topics {
        let rows = by_topic.get(topic.name.as_str()).cloned().map(SortedMap::from);
        for now in &topic.partitions {
            let Some(set) = sets.get_mut(judge.set_for(&topic.name, now.partition)?) else { continue };
            let target = now.target();
            set.before.add(&target);
            let planned = rows.as_ref().and_then(|rows| rows.get(&now.partition));
            set.after.add(planned.copied().unwrap_or(&target));
        }
    }
    Ok(sets)
}

/// Returns a finding for each set whose preferred leaders are uneven after the plan: their skew, or else that of the
/// replicas which forces it.
pub(crate) fn leaders_left_skewed(
    plan: &[Row<'_>],
    judge: &Judge<'_>,
    current: &ClusterState,
) -> Result<Vec<Finding>, Error> {
    let sets = carried(plan, judge, current)?;
    let uneven = sets.iter().enumerate().filter(|(_, carried)| carried.after.has_uneven_leaders(judge));
    let skews =
        uneven.filter_map(|(set, carried)| Some(carried.after.skews(judge, set).next()?.finding(judge, set)));
    Ok(skews.collect())
}

/// Makes the skews that a plan causes infos where the bytes are even. `ledger` has the disks after the plan.
pub(super) fn excuse_skews(
    plan: &[Row<'_>],
    known: &Known<'_>,
    ledger: &Ledger,
    findings: &mut [Finding],
) -> Result<(), Error> {
    let has_skew =
        findings.iter().any(|it| matches!(it.code, FindingCode::LeaderSkew | FindingCode::ReplicaSkew));
    let (true, Some(judge), Some(current), Some(sizes)) = (has_skew, known.judge, known.current, known.sizes)
    else {
        return Ok(());
    };
    for (set, carried) in carried(plan, judge, current)?.iter().enumerate() {
        let loads = carried.after.loads(judge, set, ledger).unwrap_or_default();
        let bytes = SetBytes { judge, set, current, sizes, plan, loads: &loads };
        for skew in carried.after.skews(judge, set) {
            let mut warnings = findings.iter_mut().filter(|it| it.severity == Severity::Warning);
            if let Some(finding) =
                warnings.find(|it| it.code == skew.code && it.brokers == [skew.most.broker])
            {
                bytes.excuse(&skew, finding);
            }
        }
    }
    Ok(())
}

/// Reports the skews that an audit would find after a plan, and does not find now. Those that the plan does not cause are infos.
pub(super) fn new_skews(
    plan: &[Row<'_>],
    judge: &Judge<'_>,
    current: &ClusterState,
    findings: &mut Vec<Finding>,
) -> Result<(), Error> {
    let sets = carried(plan, judge, current)?;
    for (set, carried) in sets.iter().enumerate() {
        let known: Vec<_> = carried.before.skews(judge, set).map(|it| (it.code, it.most.broker)).collect();
        for skew in carried.after.skews(judge, set).filter(|it| !known.contains(&(it.code, it.most.broker))) {
            let mut finding = skew.finding(judge, set);
            finding.message.insert_str(0, "after the plan: ");
            if let Some(reason) = carried.excuse(&skew, judge, set) {
                finding.message = format!("{}; {reason}", finding.message);
                finding.severity = Severity::Info;
            }
            findings.push(finding);
        }
    }
    Ok(())
}

impl Carried<'_> {
    /// Returns why the plan is not to blame for a skew, or `None` if it is.
    fn excuse(&self, skew: &Skew, judge: &Judge<'_>, set: usize) -> Option<String> {
        if !self.worsens(skew, judge, set) {
            return Some("the plan does not make the balance worse".into());
        }
        // A drain or a demotion in Kafka's format states no goal, so the skew was measured against the brokers that it relieves.
        let relieved = PlanGoal {
            empties: self.relieved(FindingCode::ReplicaSkew),
            demotes: self.relieved(FindingCode::LeaderSkew),
            ..PlanGoal::NONE
        };
        let ids = if relieved.empties.is_empty() { &relieved.demotes } else { &relieved.empties };
        if ids.is_empty() {
            return None;
        }
        // The other brokers must share what they take over, or be no more uneven than before.
        let busiest = self.after.busiest(skew.code, &judge.reviewing(&relieved), set)?;
        let before = self.before.busiest(skew.code, judge, set)?;
        let is_shared = i128::from(busiest.ratio()) <= FAR_ABOVE || busiest.ratio() <= before.ratio();
        let is_excused = is_shared || is_shared_within_rack(skew, &relieved.empties, judge);
        is_excused.then(|| format!("this follows from relieving {}", named(ids)))
    }

    /// Returns whether the plan adds to the most loaded broker, and takes it further above its share than any broker is now.
    fn worsens(&self, skew: &Skew, judge: &Judge<'_>, set: usize) -> bool {
        let Skew { code, most, .. } = *skew;
        let has_gained = self.before.counts(code).any(|(id, count)| id == most.broker && count < most.count);
        let current = self.before.skews(judge, set).find(|it| it.code == code);
        has_gained && current.is_none_or(|it| it.most.ratio() < most.ratio())
    }

    /// Returns the brokers that keep under a quarter of their replicas or leaders, such as those of internal topics.
    ///
    /// Returns none if that is true of half of the brokers or more, because such a plan piles the load on the others.
    fn relieved(&self, code: FindingCode) -> Vec<BrokerId> {
        let (mut relieved, mut others) = (Vec::new(), 0);
        for ((id, before), (_, after)) in self.before.counts(code).zip(self.after.counts(code)) {
            if 4 * after < before {
                relieved.push(id);
            } else if after > 0 {
                others += 1;
            }
        }
        if relieved.len() < others { relieved } else { Vec::new() }
    }
}

/// Returns whether the broker with the most replicas is in the rack of an emptied one, and has about as many as its neighbours.
///
/// A drain keeps most replicas in their rack, even those that another rack could take.
fn is_shared_within_rack(skew: &Skew, emptied: &[BrokerId], judge: &Judge<'_>) -> bool {
    let is_neighbour = |id: BrokerId| judge.rack_number(id) == judge.rack_number(skew.most.broker);
    if skew.code != FindingCode::ReplicaSkew || !emptied.iter().any(|id| is_neighbour(*id)) {
        return false;
    }
    let (mut brokers, mut replicas) = (0, 0);
    for portion in skew.portions.iter().filter(|it| is_neighbour(it.broker) && !emptied.contains(&it.broker))
    {
        brokers += 1;
        replicas += i128::from(portion.count);
    }
    i128::from(skew.most.count) * brokers * FAIR <= replicas * FAR_ABOVE
}
