//! Checks what a new rule takes away from the cluster's topics: an exemption, a rack, or the brokers for their replicas.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use crate::{
    analysis::{Finding, FindingCode, Severity, largest_factor, unless_accepted},
    api::model::cluster::ClusterModel,
    error::{Error, count_of, listed},
    placement::RULE_TOPIC,
    state::Published,
    value::brief,
};

/// The replication factor that is assumed if the rules apply to no topic yet. A guess rejects nothing.
const USUAL_FACTOR: usize = 3;

/// Reports the published exemptions that the new rules lack. Settings that are older than the rule end them by mistake.
pub(super) fn ended_exemptions(old: &Published, new: &Published, is_accepted: bool) -> Option<Finding> {
    let (mut ended, rules) = (Vec::<String>::new(), new.rules.as_slice());
    for rule in old.rules.as_slice() {
        let successor = rules.iter().find(|it| it.pod == rule.pod).or(rules.first())?;
        let (before, after) = (rule.matcher.exemptions(), successor.matcher.exemptions());
        let topics = before.topics().iter().filter(|name| !after.contains(name));
        ended.extend(topics.map(|name| format!("topic {}", brief(name))));
        let is_covered = |prefix: &String| after.prefixes().iter().any(|it| prefix.starts_with(it.as_str()));
        let prefixes = before.prefixes().iter().filter(|prefix| !is_covered(prefix));
        ended.extend(prefixes.map(|prefix| format!("prefix {}", brief(prefix))));
        ended.extend((before.has_internal() && !after.has_internal()).then(|| "internal topics".into()));
    }
    let advice = if is_accepted { "" } else { "; add that to your rule, or set allowFewerExemptions" };
    let message = format!("this ends the exemption of {}{advice}", listed(&ended));
    (!ended.is_empty())
        .then(|| Finding::new(FindingCode::RuleConflict, unless_accepted(is_accepted), message))
}

impl ClusterModel<'_> {
    /// Reports the pods that have too few brokers or racks for the most common replication factor.
    pub(super) fn small_pods(&self, allows_fewer_racks: bool) -> Result<Vec<Finding>, Error> {
        let mut counts = BTreeMap::<usize, u64>::new();
        let is_ruled = |name: &str| {
            name != RULE_TOPIC && self.rules().iter().any(|it| !it.matcher.exemptions().contains(name))
        };
        for topic in self.topics().iter().flat_map(|it| &it.topics).filter(|it| is_ruled(&it.name)) {
            *counts.entry(largest_factor(topic)).or_default() += 1;
        }
        let known = counts.into_iter().max_by_key(|(_, count)| *count).map(|(factor, _)| factor);
        let factor = known.unwrap_or(USUAL_FACTOR);
        self.cluster.judged(|judge| {
            let mut findings = Vec::new();
            for (at, set) in judge.eligibility().sets().iter().enumerate() {
                let pod = set.pod.as_ref().map(|pod| format!("in pod {}", brief(pod)));
                let place = pod.unwrap_or_else(|| "outside the isolated pods".into());
                if set.brokers.len() < factor {
                    let brokers = count_of("broker", set.brokers.len());
                    let message = format!(
                        "partitions {place} have only {brokers}, so none with {factor} replicas can be placed"
                    );
                    let severity = if known.is_some() { Severity::Error } else { Severity::Warning };
                    findings.push(Finding::new(FindingCode::TooFewBrokers, severity, message));
                }
                if let Some((racks, all)) = judge.set_narrow(at, factor.min(set.brokers.len())) {
                    let advice = if allows_fewer_racks {
                        ""
                    } else {
                        "; choose other brokers, or set allowFewerRacks"
                    };
                    let message =
                        format!("partitions {place} could span only {racks} of {all} racks{advice}");
                    findings.push(Finding::new(
                        FindingCode::PodRacksNarrow,
                        unless_accepted(allows_fewer_racks),
                        message,
                    ));
                }
            }
            Ok(findings)
        })
    }
}
