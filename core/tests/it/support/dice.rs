//! Seeded random choices.

use podstripe::java::{JavaRandom, RandomBits as _};

pub(crate) struct Dice(JavaRandom);

impl Dice {
    pub(crate) fn new(seed: u32) -> Self {
        Self(JavaRandom::new(i64::from(seed).wrapping_mul(0x2545_F491_4F6C_DD1D)))
    }

    pub(crate) fn below(&mut self, bound: usize) -> usize {
        self.0.next_int(bound.try_into().unwrap()).unsigned_abs() as usize
    }

    pub(crate) fn chance(&mut self, percent: usize) -> bool {
        self.below(100) < percent
    }

    pub(crate) fn brokers(&mut self, from: &[i32], count: usize) -> Vec<i32> {
        let mut left = from.to_vec();
        (0..count.min(from.len())).map(|_| left.swap_remove(self.below(left.len()))).collect()
    }
}
