//! Keeps brokers from leading, which Kafka's placer cannot do.

use crate::{cluster::BrokerId, placement::Assignment};

/// Makes the first other replica the preferred leader of each partition that one of these brokers would lead.
pub(crate) fn move_from_lead(assignment: &mut Assignment, unfit: &[BrokerId]) {
    let (start, count) = (assignment.start(), u32::try_from(assignment.partitions().len()).unwrap_or(0));
    for row in assignment.rows_mut(start, count).take_while(|_| !unfit.is_empty()) {
        if let Some(at) = row.iter().position(|id| !unfit.contains(id)) {
            row.swap(0, at);
        }
    }
}
