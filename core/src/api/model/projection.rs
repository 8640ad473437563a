//! The cluster after a plan.

use alloc::borrow::Cow;

use super::cluster::ClusterModel;
use crate::{
    analysis::sizes_after,
    error::Error,
    formats::check_rows,
    state::{ClusterState, NO_SIZES, Plan},
};

impl ClusterModel<'_> {
    /// Returns the cluster as it is once a plan has completed. Partitions that only the plan names are added.
    ///
    /// The plan's replicas are in sync and their leaders unknown. Their sizes and the free space move with them.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` if the plan lists a broker twice for a partition.
    pub fn after(&self, plan: &Plan) -> Result<ClusterModel<'static>, Error> {
        check_rows("plan", plan)?;
        let none = ClusterState::default();
        let (current, mut details) = (self.topics().unwrap_or(&none), self.details.clone().into_owned());
        let mut topics = current.after(plan);
        topics.add_missing(ClusterState::from_plan(plan));
        let sizes = match self.read_sizes() {
            Some(sizes) => Some(Cow::Owned(sizes_after(current, plan, sizes, &mut details.disks))),
            None => self.sizes().map(|_| Cow::Borrowed(&NO_SIZES)),
        };
        Ok(ClusterModel {
            cluster: self.cluster.clone(),
            topics: Some(Cow::Owned(topics)),
            probe_topic: self.probe_topic.clone(),
            sizes,
            listing: None,
            details: Cow::Owned(details),
            notes: self.notes.clone(),
            other_notes: self.other_notes.clone(),
            has_brokers: self.has_brokers,
            topics_origin: self.topics_origin,
            sizes_are_explicit: self.sizes_are_explicit,
            kafka_version: self.kafka_version,
            min_isr: self.min_isr,
        })
    }
}
