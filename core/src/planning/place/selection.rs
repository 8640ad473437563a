//! Limits a placement to some brokers without letting a rule lapse.

use alloc::{format, string::String, vec::Vec};

use super::{
    request::{Algorithm, PlaceRequest, TopicRequest},
    run::specs_of,
};
use crate::{
    analysis::{BrokerIndex, Judge},
    cluster::{Broker, BrokerId},
    error::{Error, ErrorCode, count_of, named, refused},
    placement::TopicSpecs,
    spelling::Name,
    value::brief,
};

/// The brokers that a caller allows.
#[derive(Debug)]
pub(crate) struct Selection {
    only: Option<BrokerIndex>,
    excluded: BrokerIndex,
}

impl Selection {
    pub(crate) fn new(only: Option<&[BrokerId]>, excluded: &[BrokerId]) -> Self {
        Self { only: only.map(|ids| BrokerIndex::of(ids.into())), excluded: BrokerIndex::of(excluded.into()) }
    }

    pub(crate) fn is_all(&self) -> bool {
        self.only.is_none() && self.excluded.ids().is_empty()
    }

    pub(crate) fn allows(&self, id: BrokerId) -> bool {
        self.only.as_ref().is_none_or(|only| only.place(id).is_some()) && self.excluded.place(id).is_none()
    }

    /// Rejects ids of brokers that are not registered.
    pub(crate) fn check(&self, judge: &Judge<'_>) -> Result<(), Error> {
        for (field, ids) in [
            ("brokerIds", self.only.as_ref().map_or(&[][..], BrokerIndex::ids)),
            ("excludeBrokers", self.excluded.ids()),
        ] {
            let unknown: Vec<BrokerId> =
                ids.iter().copied().filter(|id| judge.broker(*id).is_none()).collect();
            if let Some(first) = unknown.first() {
                let brokers = named(&unknown);
                let what = format_args!("the cluster has no {brokers}");
                return Err(refused(
                    &format!("{}", Name(field)),
                    ErrorCode::BrokerIdNotRegistered,
                    what,
                    first,
                ));
            }
        }
        Ok(())
    }

    /// Returns the allowed brokers of each eligible set that also meet `is_usable`.
    pub(crate) fn candidates(
        &self,
        judge: &Judge<'_>,
        is_usable: impl Fn(&Broker) -> bool,
    ) -> Vec<Vec<BrokerId>> {
        let is_candidate = |id: &&BrokerId| judge.broker(**id).is_some_and(&is_usable) && self.allows(**id);
        judge.all_members().map(|set| set.ids().iter().filter(is_candidate).copied().collect()).collect()
    }
}

/// Returns a topic's partitions by eligible set, or an error if a set has too few candidates.
///
/// The sets are those of all registered brokers, so a pod without candidates keeps its rule.
pub(crate) fn specs_within(
    request: &PlaceRequest,
    index: usize,
    topic: &TopicRequest,
    judge: &Judge<'_>,
    candidates: &[Vec<BrokerId>],
) -> Result<TopicSpecs, Error> {
    let specs =
        specs_of(request, index, topic, judge.eligibility()).map_err(|it| it.with_topic(&topic.name))?;
    let (factor, mut checked) = (topic.replication_factor, Vec::new());
    for spec in specs.specs.iter().filter(|spec| spec.count > 0) {
        if checked.contains(&spec.set) {
            continue;
        }
        checked.push(spec.set);
        let brokers = candidates.get(spec.set).map_or(&[][..], Vec::as_slice);
        let place: String = match judge.set(spec.set).and_then(|set| set.pod.as_deref()) {
            Some(pod) => format!(" in pod {}", brief(pod)),
            None if judge.eligibility().sets().len() > 1 => " outside the isolated pods".into(),
            None => String::new(),
        };
        let problem = if factor < 1 {
            "the replication factor must be positive".into()
        } else if brokers.len() < factor.unsigned_abs().into() {
            format!(
                "partition {} needs {}{place}, but {} may be used",
                spec.start,
                count_of("broker", factor),
                if brokers.is_empty() { "none".into() } else { format!("only {}", named(brokers)) }
            )
        } else if request.algorithm == Algorithm::Striped && !brokers.iter().any(|id| judge.is_active(*id)) {
            format!("partition {} needs a running broker{place}", spec.start)
        } else {
            continue;
        };
        return Err(Error::new(ErrorCode::InvalidReplicationFactor, problem)
            .with_field(format_args!("topics[{index}].{}", Name("replicationFactor")))
            .with_value(&i32::from(factor))
            .with_topic(&topic.name));
    }
    Ok(specs)
}
