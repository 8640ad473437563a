//! Two one-sided significance tests, in integer arithmetic so that every engine agrees.

/// A number of events in a number of trials.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rate {
    pub(super) events: u32,
    pub(super) trials: u32,
}

impl Rate {
    /// Returns the same events in half of the trials.
    pub(super) fn doubled(self) -> Self {
        Self { events: self.events.min(self.trials / 2), trials: self.trials / 2 }
    }

    /// Returns whether this rate is at least `factor` times the other.
    pub(super) fn is_multiple_of(self, factor: u32, other: Self) -> bool {
        u128::from(self.events) * u128::from(other.trials)
            >= u128::from(factor) * u128::from(other.events) * u128::from(self.trials)
    }

    /// Fisher's exact test. Returns whether equal rates would give this side so many events less than once in `odds`.
    ///
    /// Sums the hypergeometric terms outwards from the largest, which is scaled to 2^60, until they vanish.
    pub(super) fn exceeds(self, other: Self, odds: u32) -> bool {
        const PEAK: u128 = 1 << 60;
        let [own, others, observed] = [self.trials, other.trials, self.events].map(u128::from);
        let events = observed + u128::from(other.events);
        let mode = (events + 1) * (own + 1) / (own + others + 2);
        if observed <= mode {
            return false;
        }
        // The term for `at + 1` events on this side, over the term for `at`.
        let ratio =
            |at: u128| ((own - at) * (events - at), (at + 1) * (others + at + 1).saturating_sub(events));
        let (mut total, mut tail, mut term) = (PEAK, 0, PEAK);
        for at in mode..own.min(events) {
            let (above, below) = ratio(at);
            term = term.saturating_mul(above) / below.max(1);
            total += term;
            tail += if at + 1 >= observed { term } else { 0 };
            if term == 0 {
                break;
            }
        }
        term = PEAK;
        for at in (0..mode).rev() {
            let (above, below) = ratio(at);
            term = term.saturating_mul(below) / above.max(1);
            total += term;
            if term == 0 {
                break;
            }
        }
        tail.saturating_mul(odds.into()) < total
    }
}

/// The Mann-Whitney U test on sorted values. Returns whether `own` tends to be higher, at a level of 0.001.
///
/// Uses the normal approximation (z = 3.1) without the correction for ties, which errs towards false.
pub(super) fn ranks_higher(own: &[u32], others: &[u32]) -> bool {
    let twice_u = own.iter().map(|value| {
        (others.partition_point(|other| other < value) + others.partition_point(|other| other <= value))
            as u128
    });
    let (left, right) = (own.len() as u128, others.len() as u128);
    let excess = twice_u.sum::<u128>().saturating_sub(left * right);
    excess > 0 && 300 * excess * excess >= 961 * left * right * (left + right + 1)
}

/// Returns a percentile of sorted values by the nearest rank.
pub(super) fn percentile(sorted: &[u32], percent: usize) -> Option<u32> {
    sorted.get((sorted.len() * percent).div_ceil(100).checked_sub(1)?).copied()
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use super::{Rate, percentile, ranks_higher};

    #[test]
    fn fishers_test_agrees_with_exact_probabilities() {
        // The last column is 1 / p rounded down, from sums of binomial coefficients.
        for (events, trials, other_events, other_trials, odds) in [
            (4, 4, 0, 4, 70),
            (5, 5, 0, 15, 15_504),
            (7, 480, 0, 1440, 16_933),
            (12, 240, 4, 720, 31_014),
            (40, 50, 20, 40, 370),
            (300, 3000, 700, 9000, 9742),
        ] {
            let (own, other) = (Rate { events, trials }, Rate { events: other_events, trials: other_trials });
            assert!(own.exceeds(other, odds - 1) && !own.exceeds(other, odds + 1), "{own:?} {other:?}");
            assert!(!other.exceeds(own, 2));
        }
    }

    #[test]
    fn nothing_exceeds_an_empty_sample() {
        assert!(!Rate { events: 50, trials: 50 }.exceeds(Rate { events: 0, trials: 0 }, 2));
        assert!(!ranks_higher(&[9; 50], &[]));
    }

    #[test]
    fn the_rank_test_needs_a_z_of_3_1() {
        let range = |from: u32| (from..from + 20).collect::<Vec<_>>();
        // Shifts of 6 and 7 give z = 2.76 and 3.12.
        assert!(!ranks_higher(&range(6), &range(0)) && ranks_higher(&range(7), &range(0)));
        assert!(!ranks_higher(&range(0), &range(100)) && !ranks_higher(&[5; 40], &[5; 40]));
    }

    #[test]
    fn percentiles_are_observed_values() {
        assert_eq!([50, 90].map(|percent| percentile(&[1, 2, 3, 40], percent)), [Some(2), Some(40)]);
        assert_eq!(percentile(&[], 50), None);
    }
}
