//! Lists of broker ids, which a text may make as long as it likes: nothing here is quadratic in them.

use alloc::{
    collections::BTreeSet,
    string::{String, ToString},
    vec::Vec,
};

use crate::cluster::{Broker, BrokerId};

/// Lists up to this long are compared id by id: a partition's replicas, of which there may be millions of lists.
const FEW: usize = 16;

/// Returns each duplicated id once, in order of its second occurrence.
#[must_use]
pub fn repeated(ids: &[BrokerId]) -> Vec<BrokerId> {
    if ids.len() <= FEW {
        let before = |at, id| ids.iter().take(at).filter(|other| *other == id).count();
        return ids.iter().enumerate().filter(|(at, id)| before(*at, *id) == 1).map(|(_, id)| *id).collect();
    }
    let (mut seen, mut again) = (BTreeSet::new(), BTreeSet::new());
    ids.iter().copied().filter(|id| !seen.insert(*id) && again.insert(*id)).collect()
}

/// Returns the distinct ids in `of` that are not in `than`, in their original order.
#[must_use]
#[cfg_attr(hot_paths, optimize(speed))]
pub fn missing(of: &[BrokerId], than: &[BrokerId]) -> Vec<BrokerId> {
    if of.len().max(than.len()) <= FEW {
        let mut missing: Vec<BrokerId> = Vec::new();
        for id in of {
            if !than.contains(id) && !missing.contains(id) {
                missing.push(*id);
            }
        }
        return missing;
    }
    let mut known: BTreeSet<BrokerId> = than.iter().copied().collect();
    of.iter().copied().filter(|id| known.insert(*id)).collect()
}

/// The ids of those brokers that match, ascending.
pub(crate) fn ids_where(brokers: &[Broker], matching: impl Fn(&Broker) -> bool) -> Vec<BrokerId> {
    let mut ids: Vec<BrokerId> =
        brokers.iter().filter(|broker| matching(broker)).map(|broker| broker.id).collect();
    ids.sort_unstable();
    ids
}

/// Formats ids as a `--broker-list` argument.
#[must_use]
pub fn broker_list_text(ids: &[BrokerId]) -> String {
    ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn long_lists_give_what_short_ones_give(of in prop::collection::vec(0..30, 0..40), than in prop::collection::vec(0..30, 0..40)) {
            let mut seen = Vec::new();
            let mut again = Vec::new();
            let mut lost = Vec::new();
            for id in &of {
                if seen.contains(id) && !again.contains(id) {
                    again.push(*id);
                }
                if !seen.contains(id) && !than.contains(id) {
                    lost.push(*id);
                }
                seen.push(*id);
            }
            prop_assert_eq!(repeated(&of), again);
            prop_assert_eq!(missing(&of, &than), lost);
        }
    }
}
