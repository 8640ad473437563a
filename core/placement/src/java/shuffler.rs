//! `Collections.shuffle` for many lists.

use alloc::vec::Vec;

use super::{Bound, RandomBits};

/// Shuffles lists as [`shuffle`](super::shuffle) does, and caches the bounds.
///
/// Shuffling `n` elements uses the bounds `n` down to 2. They are computed once, for the longest list seen.
///
/// ```
/// use podstripe_placement::java::{JavaRandom, Shuffler, shuffle};
/// let (mut list, mut same) = ([1, 2, 3, 4, 5], [1, 2, 3, 4, 5]);
/// Shuffler::default().shuffle(&mut list, &mut JavaRandom::new(7));
/// shuffle(&mut same, &mut JavaRandom::new(7));
/// assert_eq!(list, same);
/// ```
#[derive(Clone, Debug, Default)]
pub struct Shuffler {
    /// The bound of each place but the first: 2, 3, 4, ...
    bounds: Vec<Bound>,
}

impl Shuffler {
    /// Shuffles like `Collections.shuffle(list, random)`: from the end, swaps each element with one at or before it.
    pub fn shuffle<T>(&mut self, items: &mut [T], random: &mut (impl RandomBits + ?Sized)) {
        while self.bounds.len() + 1 < items.len() {
            self.bounds.push(Bound::new(i32::try_from(self.bounds.len() + 2).unwrap_or(i32::MAX)));
        }
        let mut rest = items;
        while let Some(bound) = rest.len().checked_sub(2).and_then(|at| self.bounds.get(at)) {
            let other = random.next_below(bound) as usize;
            let Some((last, before)) = rest.split_last_mut() else { break };
            // The place of the last itself is one behind the others: then nothing is swapped.
            if let Some(other) = before.get_mut(other) {
                core::mem::swap(last, other);
            }
            rest = before;
        }
    }
}
