//! A cluster in which brokers have stopped.

use alloc::{borrow::Cow, sync::Arc, vec::Vec};

use super::cluster::ClusterModel;
use crate::{
    api::request::{broker_set::Failing, object::requested},
    cluster::{BrokerId, Cluster},
    error::Error,
    findings::{Finding, FindingCode},
    formats::state_notes,
    state::{ClusterState, Leader, Part, PartitionState, Sizes, SizesBuilder, Snapshot, ids_where, missing},
    value::Value,
};

impl ClusterModel<'_> {
    /// Returns the cluster as it is once these brokers have failed, and Kafka has elected other leaders.
    ///
    /// The brokers are fenced, leave every ISR that has another member, and report no sizes. There is no unclean
    /// election. An ISR or a leader that was unknown stays unknown, unless all replicas are down.
    ///
    /// If the controller quorum loses its majority, the brokers remain the leaders of their partitions, which an audit
    /// counts as offline.
    ///
    /// # Errors
    /// Returns `BROKER_ID_NOT_REGISTERED`, or `INVALID_REQUEST` for an unknown rack or pod.
    pub fn take_down(&self, failing: &Failing) -> Result<ClusterModel<'static>, Error> {
        let cluster = &self.ruled_brokers()?.cluster;
        let ids = failing.resolve(cluster, self.topics().unwrap_or(&ClusterState::default()))?.brokers;
        let mut brokers = self.brokers().to_vec();
        for broker in brokers.iter_mut().filter(|broker| ids.contains(&broker.id)) {
            broker.fenced = true;
            broker.in_controlled_shutdown = false;
        }
        let running = ids_where(&brokers, |broker| !broker.fenced);

        let can_elect = self.quorum_lost_without(&ids)?.is_none();
        let mut topics = self.topics().cloned();
        for topic in topics.iter_mut().flat_map(|state| &mut state.topics) {
            for partition in &mut topic.partitions {
                fail_over(partition, &ids, &running, can_elect);
            }
        }
        let mut model = self.with_topics(topics.map(Cow::Owned));
        model.cluster.cluster = Cluster::new(brokers)?;
        model.sizes = self.read_sizes().map(|sizes| Arc::new(without_brokers(sizes, &ids)));
        model.listing = None;
        model.update_notes_on_leaders();
        forget_reports(Arc::make_mut(&mut model.details), &ids, can_elect);
        Ok(model.with_rates_indexed())
    }

    /// Like [`take_down`](Self::take_down), for a request with one of `brokerIds`, `rack` and `pod`.
    pub(crate) fn take_down_value(&self, request: &Value) -> Result<ClusterModel<'static>, Error> {
        let failing = requested(
            request,
            "a request to take brokers down",
            &[&["brokerIds", "rack", "pod"]],
            |object| {
                let failing = Failing::from_object(&object, &self.cluster.cluster)?;
                failing
                    .ok_or_else(|| object.missing("brokerIds", "the brokers' ids, or else their rack or pod"))
            },
        )?;
        self.take_down(&failing)
    }

    /// Replaces the notes about leaders with those that a reader would write now.
    fn update_notes_on_leaders(&mut self) {
        let Some(state) = self.topics() else { return };
        let mut current = Vec::new();
        state_notes(state, &mut current);
        let is_on_leaders = |note: &Finding| {
            matches!(note.code, FindingCode::PartitionsOffline | FindingCode::LeadersNotPreferred)
        };
        current.retain(is_on_leaders);
        let notes = self.notes.of(Part::Topics);
        notes.retain(|note| !is_on_leaders(note));
        notes.append(&mut current);
    }
}

/// Does to a partition what Kafka's `ReplicationControlManager.handleBrokerFenced` does. Both lists are sorted.
fn fail_over(partition: &mut PartitionState, stopped: &[BrokerId], running: &[BrokerId], can_elect: bool) {
    let has_stopped = |id: &BrokerId| stopped.binary_search(id).is_ok();
    let is_running = |id: &BrokerId| running.binary_search(id).is_ok();
    if !partition.replicas.iter().any(has_stopped) {
        return;
    }
    let leader = partition.leader;
    let in_sync = partition.isr.as_ref().unwrap_or(&partition.replicas);
    let successor = partition.replicas.iter().find(|id| in_sync.contains(id) && is_running(id));
    partition.leader = match (leader, successor) {
        (_, None) => Leader::None,
        (Leader::Broker(id), _) if has_stopped(&id) && !can_elect => return,
        (Leader::Broker(id), Some(_)) if has_stopped(&id) && partition.isr.is_none() => Leader::Unknown,
        (Leader::Broker(id), Some(successor)) if has_stopped(&id) => Leader::Broker(*successor),
        _ => leader,
    };
    let Some(isr) = &mut partition.isr else { return };
    if isr.iter().all(has_stopped) {
        // The last member stays, because it has all records. The leader counts as the last to fail.
        let last = isr.iter().find(|id| leader == Leader::Broker(**id)).or(isr.first()).copied();
        *isr = Vec::from_iter(last);
    } else {
        isr.retain(|id| !has_stopped(id));
    }
}

/// Returns the sizes that the other brokers report.
fn without_brokers(sizes: &Sizes, stopped: &[BrokerId]) -> Sizes {
    let mut builder = SizesBuilder::default();
    for broker in missing(&sizes.brokers, stopped) {
        builder.add_broker(broker);
    }
    let mut new_indexes = Vec::new();
    for dir in &sizes.dirs {
        let stays = !stopped.contains(&dir.broker);
        new_indexes.push(stays.then(|| builder.add_dir(dir.broker, &dir.log_dir, None)));
    }
    for (topic, log) in sizes.in_input_order() {
        if let Some(Some(dir)) = new_indexes.get(log.dir as usize) {
            let mut log = *log;
            log.dir = *dir;
            builder.add_log(topic, log);
        }
    }
    let mut rest = builder.finish();
    rest.failed.extend(sizes.failed.iter().filter(|dir| !stopped.contains(&dir.broker)).cloned());
    rest
}

/// Removes what only a running broker reports, and records the voters that are down.
fn forget_reports(details: &mut Snapshot, stopped: &[BrokerId], has_quorum: bool) {
    details.disks.retain(|disk| !stopped.contains(&disk.broker));
    details.throttles.retain(|throttle| !stopped.contains(&throttle.broker));
    let Some(quorum) = &mut details.quorum else { return };
    quorum.leader.take_if(|id| stopped.contains(id) || !has_quorum);
    if let Some(lagging) = &mut quorum.lagging {
        let is_down = |id: &BrokerId| lagging.contains(id) || stopped.contains(id);
        *lagging = quorum.voters.iter().copied().filter(is_down).collect();
    }
}
