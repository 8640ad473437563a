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
        let Some(bounds) = self.bounds.get(..items.len().saturating_sub(1)) else { return };
        let mut rest = items;
        for bound in bounds.iter().rev() {
            let other = random.next_below(bound) as usize;
            // Never true, but it spares `swap` its own checks.
            if other >= rest.len() {
                return;
            }
            rest.swap(other, rest.len() - 1);
            let Some((_, before)) = rest.split_last_mut() else { return };
            rest = before;
        }
    }
}
