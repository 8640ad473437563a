//! The racks between which a replica may move. Each function takes the racks of all replicas of its partition.

/// Returns whether the move leaves the rack spread no worse.
pub(crate) fn keeps_racks(racks: impl Iterator<Item = u32>, from: u32, to: u32) -> bool {
    // The sum is how many more replicas the source's rack has than the target's.
    from == to || racks.map(|rack| i32::from(rack == from) - i32::from(rack == to)).sum::<i32>() > 0
}

/// Returns whether the move changes racks while a fuller rack keeps its replicas. A plan for balance avoids that, because
/// spreading the partition would take another copy.
pub(crate) fn is_wasteful(racks: &(impl Iterator<Item = u32> + Clone), from: u32, to: u32) -> bool {
    let count = |of: u32| racks.clone().filter(|rack| *rack == of).count();
    from != to && racks.clone().any(|rack| count(rack) > count(from))
}
