//! Compares the effect of each pod's failure before and after a plan.
//!
//! Rules make partitions depend on a pod by design, so the counts alone are information. They become a warning if a
//! partition could use several pods, and the plan leaves it more dependent on one than it was and than it has to be.
//!
//! Whether a plan adds a dependency follows from the replica lists alone, because lag is temporary. The counts in the message
//! use the ISR, like those of `blast_radius` and `impact`.

use alloc::{collections::BTreeMap, format, string::String, vec, vec::Vec};

use crate::{
    analysis::{
        Condition, Finding, FindingCode, Judge, Outage, Severity, Topics, located, min_isr,
        partitions::condition::in_sync,
    },
    cluster::BrokerId,
    error::{Error, count_of, listed},
    state::{PartitionState, Row},
    value::brief,
};

/// The number of pods that a message describes.
const MAX_DESCRIBED: usize = 4;

/// The pods of a cluster, numbered in the order of their names. A broker without a pod fails with none.
struct Pods<'a> {
    judge: &'a Judge<'a>,
    names: Vec<&'a str>,
    /// The pod of each broker, in the order of the judge's index.
    numbers: Vec<Option<usize>>,
}

impl<'a> Pods<'a> {
    fn new(judge: &'a Judge<'a>) -> Self {
        let pods = judge.index().ids().iter().map(|id| judge.broker(*id)?.pod.as_deref());
        let mut names: Vec<_> = pods.clone().flatten().collect();
        names.sort_unstable();
        names.dedup();
        let numbers = pods.map(|pod| names.binary_search(&pod?).ok()).collect();
        Self { judge, names, numbers }
    }

    fn of(&self, id: BrokerId) -> Option<usize> {
        *self.numbers.get(self.judge.index().place(id)?)?
    }

    /// Returns each pod that has some of these brokers, and how many.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn shares(&self, brokers: &[BrokerId]) -> Vec<(usize, usize)> {
        let mut pods: Vec<_> = brokers.iter().filter_map(|id| self.of(*id)).collect();
        pods.sort_unstable();
        pods.chunk_by(usize::eq).filter_map(|same| Some((*same.first()?, same.len()))).collect()
    }

    /// Adds a partition to the outage of each pod, and returns the worst that one pod can do to it.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn count(&self, outages: &mut [Outage], in_sync: &[BrokerId], condition: &Condition) -> Outage {
        let shares = self.shares(in_sync);
        for (pod, lost) in &shares {
            if let Some(outage) = outages.get_mut(*pod) {
                *outage += Outage::of(condition, *lost);
            }
        }
        Outage::of(condition, shares.iter().map(|(_, lost)| *lost).max().unwrap_or(0))
    }

    /// Counts a partition with its current ISR.
    fn count_current(&self, outages: &mut [Outage], now: &PartitionState, min_isr: u32) {
        let condition = Condition::of(now, min_isr, |id| self.judge.is_up(id));
        self.count(outages, &self.live(&in_sync(now)), &condition);
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn live(&self, brokers: &[BrokerId]) -> Vec<BrokerId> {
        brokers.iter().copied().filter(|id| self.judge.is_up(*id)).collect()
    }

    /// Returns the fewest replicas that one pod must hold if a partition is spread over the pods of its eligible set.
    fn unavoidable_loss(&self, set: usize, replicas: usize) -> usize {
        let shares = self.shares(self.judge.members(set).map_or(&[], |members| members.ids()));
        let room = |limit: usize| shares.iter().map(|(_, brokers)| limit.min(*brokers)).sum::<usize>();
        (1..replicas).find(|limit| room(*limit) >= replicas).unwrap_or(replicas)
    }
}

/// Returns a finding if the failure of a pod would take more partitions offline or below min ISR after the plan.
pub(super) fn pod_dependency(
    plan: &[Row<'_>],
    judge: &Judge<'_>,
    topics: &Topics<'_>,
    default_min_isr: Option<u32>,
) -> Result<Option<Finding>, Error> {
    let pods = Pods::new(judge);
    let [mut removed, mut added] = [(); 2].map(|()| vec![Outage::default(); pods.names.len()]);
    let (mut avoidable, mut losses) = (Vec::new(), BTreeMap::new());
    for row in plan.iter().filter(|_| !pods.names.is_empty()) {
        let Some((topic, now)) = located(topics, row) else { continue };
        let current = now.target();
        if current.iter().map(|id| pods.of(*id)).eq(row.replicas.iter().map(|id| pods.of(*id))) {
            continue;
        }
        let min_isr = min_isr(topic, default_min_isr);
        let healthy = |replicas| Condition::of_replicas(replicas, min_isr, |_| true);
        let before = pods.count(&mut removed, &current, &healthy(&current));
        let after = pods.count(&mut added, row.replicas, &healthy(row.replicas));
        if after.exceeds(before) {
            let (set, factor) = (judge.set_for(row.topic, row.partition)?, row.replicas.len());
            let lost = *losses.entry((set, factor)).or_insert_with(|| pods.unavoidable_loss(set, factor));
            if after.exceeds(Outage::of(&healthy(row.replicas), lost)) {
                avoidable.push(format!("{}-{}", brief(row.topic), row.partition));
            }
        }
    }
    let mut sentences = Vec::new();
    if !avoidable.is_empty() {
        sentences.push(format!(
            "{} could now go offline or fall below min.insync.replicas if one pod fails, which no rule requires: {}",
            count_of("partition", avoidable.len()),
            listed(&avoidable)
        ));
    }
    let grows: Vec<bool> = added.into_iter().zip(removed).map(|(new, old)| new.exceeds(old)).collect();
    sentences.extend(worse_outages(&pods, &grows, plan, topics, default_min_isr));
    let severity = if avoidable.is_empty() { Severity::Info } else { Severity::Warning };
    Ok((!sentences.is_empty())
        .then(|| Finding::new(FindingCode::PodDependency, severity, sentences.join("; "))))
}

/// Describes the pods whose failure would affect more partitions, with the counts of the whole cluster.
fn worse_outages(
    pods: &Pods<'_>,
    grows: &[bool],
    plan: &[Row<'_>],
    topics: &Topics<'_>,
    default_min_isr: Option<u32>,
) -> Vec<String> {
    if !grows.contains(&true) {
        return Vec::new();
    }
    let [mut before, mut removed] = [(); 2].map(|()| vec![Outage::default(); grows.len()]);
    for topic in topics.values() {
        let min_isr = min_isr(topic, default_min_isr);
        for now in &topic.partitions {
            pods.count_current(&mut before, now, min_isr);
        }
    }
    let mut total = before.clone();
    for row in plan {
        let Some((topic, now)) = located(topics, row) else { continue };
        let min_isr = min_isr(topic, default_min_isr);
        pods.count_current(&mut removed, now, min_isr);
        let condition = Condition::of_replicas(row.replicas, min_isr, |id| pods.judge.is_up(id));
        pods.count(&mut total, &pods.live(row.replicas), &condition);
    }
    let after = total.into_iter().zip(removed).map(|(total, removed)| total.beyond(removed));
    let mut worse = (pods.names.iter().zip(grows).zip(before.into_iter().zip(after)))
        .filter(|((_, grows), (before, after))| **grows && after.exceeds(*before));
    let describe = |((name, _), (before, after)): ((&&str, &bool), (Outage, Outage))| {
        let mut effects = Vec::new();
        if after.offline != before.offline {
            effects.push(format!(
                "take {} offline instead of {}",
                count_of("partition", after.offline),
                before.offline
            ));
        }
        if after.below_min_isr != before.below_min_isr {
            let partitions = count_of("partition", after.below_min_isr);
            effects.push(format!("stop the writes of {partitions} instead of {}", before.below_min_isr));
        }
        format!("a failure of pod {} would then {}", brief(name), effects.join(", and "))
    };
    let mut sentences: Vec<_> = worse.by_ref().take(MAX_DESCRIBED).map(describe).collect();
    if let rest @ 1.. = worse.count() {
        sentences.push(format!("more partitions also depend on {}", count_of("other pod", rest)));
    }
    sentences
}
