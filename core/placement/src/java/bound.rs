//! `Random.nextInt(bound)` for a bound that is drawn with often.
//!
//! # Why
//! `nextInt` divides, and a division takes as long as all the rest of a draw several times over. A placer draws millions
//! of times with bounds that it knows beforehand: the lengths of its lists, and 2 to n in a shuffle.
//!
//! # Algorithm
//! Java takes 31 random bits `u`. If the bound `d` is a power of two, `2^k`, the answer is the top `k` of them. Otherwise
//! it is `u mod d`, unless `u` lies in the last, incomplete block of `d` numbers below `2^31`: then it draws again.
//!
//! The remainder comes from the fractional part of `u / d`. With `m = floor(2^64 / d) + 1`, the low 64 bits of `u m` are
//! that fraction in fixed point, too large by at most `u / 2^64 < 2^-33`. Rounding up to 32 bits adds at most `2^-32`, so
//!
//! ```text
//! fraction * d  =  u mod d + e          with  0 < e < 1.5 d / 2^32 < 1
//! ```
//!
//! and the integer part is exact for all `u` and `d` below `2^31`. For a power of two, `m = 2^33` makes the fraction
//! `u / 2^31`, and the same arithmetic yields the top bits. Neither case needs a branch or a 128-bit product, which
//! WebAssembly lacks.

/// A positive bound for random numbers, with precomputed constants.
///
/// ```
/// use podstripe_placement::java::{Bound, JavaRandom, RandomBits};
/// let ten = Bound::new(10);
/// let mut random = JavaRandom::new(42);
/// assert_eq!([random.next_below(&ten), random.next_below(&ten), random.next_below(&ten)], [0, 3, 8]);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bound {
    /// The highest `u` that is not rejected.
    last: u32,
    value: u32,
    multiplier: u64,
}

impl Bound {
    /// Creates a bound. A non-positive bound, for which Java would throw, always yields 0.
    #[must_use]
    pub const fn new(bound: i32) -> Self {
        if bound <= 0 {
            return Self { last: u32::MAX, value: 0, multiplier: 0 };
        }
        let bound = bound.cast_unsigned();
        let multiplier = if bound.is_power_of_two() { 1 << 33 } else { u64::MAX / bound as u64 + 1 };
        Self { last: (1 << 31) / bound * bound - 1, value: bound, multiplier }
    }

    /// Returns the bound, or 0 if it is not positive.
    #[inline]
    pub(crate) const fn get(&self) -> u32 {
        self.value
    }

    /// Whether Java would answer with these 31 bits, and not draw again.
    #[inline]
    pub(super) const fn accepts(&self, bits: u32) -> bool {
        bits <= self.last
    }

    /// What bits give that are accepted.
    #[inline]
    pub(super) const fn reduce(&self, bits: u32) -> u32 {
        let fraction = ((bits as u64).wrapping_mul(self.multiplier) >> 32) + 1;
        ((fraction * self.value as u64) >> 32) as u32
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::java::RandomBits;
    use alloc::{vec, vec::Vec};
    use proptest::prelude::*;

    /// These bits, and then zeros.
    struct Script(Vec<u32>);

    impl RandomBits for Script {
        fn next(&mut self, bits: u32) -> i32 {
            assert_eq!(bits, 31);
            self.0.pop().unwrap_or(0).cast_signed()
        }
    }

    /// Draws with the bound as Java writes it down (`java.util.Random.nextInt(int)` of JDK 17), signs and all.
    #[expect(clippy::cast_possible_truncation, reason = "Java's narrowing cast to int")]
    fn java(bound: i32, bits: u32) -> i32 {
        let mut script = Script(vec![bits]);
        let mut r = script.next(31);
        let m = bound.wrapping_sub(1);
        if bound & m == 0 {
            return ((i64::from(bound).wrapping_mul(i64::from(r))) >> 31) as i32;
        }
        let mut u = r;
        loop {
            r = u % bound;
            if u.wrapping_sub(r).wrapping_add(m) >= 0 {
                return r;
            }
            u = script.next(31);
        }
    }

    fn agree(bound: i32, bits: u32) {
        let drawn = Script(vec![bits]).next_below(&Bound::new(bound));
        assert_eq!(drawn.cast_signed(), java(bound, bits), "bound {bound}, bits {bits}");
        assert_eq!(Script(vec![bits]).next_int(bound), java(bound, bits), "bound {bound}, bits {bits}");
    }

    const MOST: u32 = i32::MAX.cast_unsigned();

    /// Bits on both sides of every place where an answer could go wrong: multiples of the bound, and the last block.
    fn check(bound: i32) {
        let step = bound.cast_unsigned();
        let whole = (1_u32 << 31) / step * step;
        for multiple in [0, step, whole / 2 / step * step, whole.saturating_sub(step), whole] {
            for bits in multiple.saturating_sub(2)..=multiple.saturating_add(2) {
                agree(bound, bits.min(MOST));
            }
        }
        for bits in [1, MOST / 3, MOST / 2, MOST - 1, MOST] {
            agree(bound, bits);
        }
    }

    #[test]
    fn small_bounds_draw_as_java_does() {
        (1..=50_000).for_each(check);
    }

    #[test]
    fn bounds_about_powers_of_two_and_the_largest_draw_as_java_does() {
        for power in 0..31 {
            let power = 1_i32 << power;
            for bound in power.saturating_sub(3).max(1)..=power.saturating_add(3) {
                check(bound);
            }
        }
        (i32::MAX - 1_000..=i32::MAX).for_each(check);
    }

    #[test]
    fn a_small_bound_draws_as_java_does_from_all_bits_at_either_end() {
        for bound in [3, 5, 7, 10, 100, 333, 900, 1_000] {
            (0..100_000).for_each(|bits| agree(bound, bits));
            (MOST - 100_000..=MOST).for_each(|bits| agree(bound, bits));
        }
    }

    #[test]
    fn a_bound_that_is_not_positive_draws_nothing_but_0() {
        for bound in [0, -1, i32::MIN] {
            assert_eq!(Script(vec![MOST]).next_below(&Bound::new(bound)), 0);
            assert_eq!(Script(vec![MOST]).next_int(bound), 0);
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 100_000, failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn any_bound_draws_as_java_does(bound in 1..=i32::MAX, bits in 0..=MOST) {
            agree(bound, bits);
            check(bound);
        }
    }
}
