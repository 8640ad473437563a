//! Applies maps of racks and pods to the brokers.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};

use super::types::{ClusterFacts, Labels};
use crate::{
    cluster::{Broker, BrokerId, Rack},
    error::{Error, ErrorCode, listed, named, refused},
    findings::{Finding, FindingCode},
    sorting::CollectByInsertion as _,
    state::{Fact, Part, ids_where, unknown_broker},
    value::quoted,
};

impl Labels {
    fn of(&self, broker: &Broker) -> Option<&String> {
        self.names.get(&broker.id)?.as_ref()
    }
}

impl ClusterFacts<'_> {
    /// Returns whether no input lists the brokers, but there are topics and a map of racks or pods.
    pub(crate) fn implies_brokers(&self) -> bool {
        let has_map = self.pending.racks.is_some() || !self.pending.pods.is_empty();
        has_map && !self.has(Part::Brokers) && self.has(Part::Topics)
    }

    /// Lists the brokers that hold a replica, if no input lists any. They count as a list of ids does.
    ///
    /// Any other broker in a map is an error. It may be a typing mistake, and plans would fill it.
    pub(crate) fn add_implied_brokers(&mut self) -> Result<(), Error> {
        const ADVICE: &str = "add the output of kafka-cluster list-endpoints or kafka-broker-api-versions";
        if !self.implies_brokers() {
            return Ok(());
        }
        let mut ids = BTreeSet::<BrokerId>::new();
        for topic in self.topics.iter().flat_map(|state| &state.topics) {
            ids.extend(topic.partitions.iter().flat_map(|partition| &partition.replicas));
        }
        let racks = self.pending.racks.iter().map(|map| ("racks", map));
        for (field, map) in racks.chain(self.pending.pods.iter().map(|map| ("pods", map))) {
            let unknown: Vec<BrokerId> = map.names.keys().copied().filter(|id| !ids.contains(id)).collect();
            if let Some(first) = unknown.first() {
                let names = named(&unknown);
                let what = format_args!(
                    "no input lists the brokers, and no replica is on {names}; correct the map, or {ADVICE}"
                );
                return Err(
                    refused(field, ErrorCode::InvalidRequest, what, first).with_number("broker", *first)
                );
            }
        }
        self.snapshot.brokers = Some(ids.into_iter().map(unknown_broker).collect());
        (self.scope.hides_fenced, self.scope.hides_cordoned) = (true, true);
        let message = format_args!(
            "no input lists the brokers, so they are those that hold a replica, and all count as running; {ADVICE}"
        );
        self.notes.of(Part::Brokers).push(Finding::note(FindingCode::FencedBrokersMissing, message));
        Ok(())
    }

    /// Returns the brokers that a map applies to. It may name others only if the list omits stopped brokers, or if
    /// `is_lenient`.
    fn labelled(&mut self, field: &str, map: &Labels, is_lenient: bool) -> Result<&mut [Broker], Error> {
        let omits_stopped = self.snapshot.lacks(Fact::FencedBrokers);
        let Some(brokers) = &mut self.snapshot.brokers else {
            return Err(refused(
                field,
                ErrorCode::InvalidRequest,
                "no input lists the brokers",
                &"0 brokers",
            ));
        };
        let ids = ids_where(brokers, |_| true);
        let unknown: Vec<BrokerId> =
            map.names.keys().copied().filter(|id| ids.binary_search(id).is_err()).collect();
        let (Some(first), names) = (unknown.first(), named(&unknown)) else { return Ok(brokers) };
        let message = if omits_stopped {
            format!(
                "{field}: ignored {names}, which the cluster does not list; a stopped broker is missing from this input"
            )
        } else if is_lenient {
            format!("the {field} name {names}, which the cluster does not list")
        } else {
            let what = format_args!(
                "the cluster has no {names}; it has {}. If a broker has left the cluster, remove it from the {field}",
                listed(&ids)
            );
            return Err(
                refused(field, ErrorCode::BrokerIdNotRegistered, what, first).with_number("broker", *first)
            );
        };
        self.other_notes.push(Finding::note(FindingCode::UnknownBrokers, message));
        Ok(brokers)
    }

    /// Sets the racks. A rack map covers all brokers: a running one that it omits has no rack.
    pub(super) fn set_racks(&mut self, racks: &Labels) -> Result<(), Error> {
        for broker in self.labelled("racks", racks, false)? {
            broker.rack = match (&broker.rack, racks.of(broker)) {
                (Rack::Named(known), Some(rack)) if known != rack => {
                    return Err(contradiction("racks", broker.id, known, rack));
                }
                (_, Some(rack)) => Rack::Named(rack.clone()),
                (Rack::Unknown, None) if !broker.fenced => Rack::None,
                (_, None) => continue,
            };
        }
        Ok(())
    }

    /// Sets the pods. They replace saved pods with a note, but must agree with those that the brokers declare.
    pub(super) fn set_pods(&mut self, pods: &Labels, is_lenient: bool) -> Result<(), Error> {
        let may_differ = is_lenient || self.scope.has_saved_pods;
        let brokers = self.labelled("pods", pods, is_lenient)?;
        let mut moved = Vec::new();
        for broker in &mut *brokers {
            let Some(pod) = pods.of(broker) else { continue };
            match broker.pod.replace(pod.clone()).filter(|known| known != pod) {
                Some(known) if !may_differ => return Err(contradiction("pods", broker.id, &known, pod)),
                known => moved.extend(known.map(|_| broker.id)),
            }
        }
        // A map that contradicts the cluster and lists whole pods has all members of those pods.
        let redefined: BTreeSet<&str> = if moved.is_empty() || pods.is_by_id {
            BTreeSet::new()
        } else {
            pods.names.values().flatten().map(String::as_str).collect_by_insertion()
        };
        let is_dropped = |it: &Broker| {
            pods.of(it).is_none() && it.pod.as_deref().is_some_and(|pod| redefined.contains(pod))
        };
        let dropped = ids_where(brokers, is_dropped);
        brokers.iter_mut().filter(|it| is_dropped(it)).for_each(|broker| broker.pod = None);
        let is_cleared = |id| pods.names.is_empty() || pods.is_by_id && pods.names.get(id) == Some(&None);
        let kept = ids_where(brokers, |it| it.pod.is_some());
        let kept: Vec<BrokerId> = kept.iter().filter(|id| is_cleared(*id)).copied().collect();
        moved.sort_unstable();
        self.note_pods(pods, &moved, &dropped, &kept);
        Ok(())
    }

    fn note_pods(&mut self, pods: &Labels, moved: &[BrokerId], dropped: &[BrokerId], kept: &[BrokerId]) {
        if !moved.is_empty() {
            let mut message =
                format!("using the given pods, which differ from the cluster's for {}", named(moved));
            if !dropped.is_empty() {
                message = format!("{message}; they leave {} without a pod", named(dropped));
            }
            self.other_notes.push(Finding::note(FindingCode::RuleReplaced, message));
        }
        if pods.names.is_empty() || !kept.is_empty() {
            let subject = if kept.is_empty() { "any broker".into() } else { format!("{}", named(kept)) };
            let message =
                format_args!("pods: no pod is given for {subject}, so those of the other inputs apply");
            self.other_notes.push(Finding::note(FindingCode::FieldsIgnored, message));
        }
    }

    /// Replaces all pods.
    pub(crate) fn replace_pods(&mut self, field: &str, pods: &Labels) -> Result<(), Error> {
        for broker in self.labelled(field, pods, false)? {
            broker.pod = pods.of(broker).cloned();
        }
        Ok(())
    }
}

fn contradiction(field: &str, id: BrokerId, known: &str, given: &str) -> Error {
    let (given, known) = (quoted(given), quoted(known));
    let what = format_args!("broker {id} is in {given} here and in {known} in the broker input");
    refused(field, ErrorCode::InvalidRequest, what, &given).with_number("broker", id)
}
