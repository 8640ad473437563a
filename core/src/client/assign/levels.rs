//! The members of a topic by how much they have: from whom the next partition is taken, and to whom it goes.
//!
//! # Algorithm
//! Members are sorted by their load. The least loaded ones are a range from the left, the most loaded ones a range from the
//! right. A range is gone through once, which makes its members one richer or poorer; then it takes in those who are at that
//! level by now.
//!
//! ```text
//!            |          #
//! partitions |        ###     the left range gets partitions, the right one gives them away,
//!            | ##########     until both are within one
//!            +-----------
//! ```

use alloc::vec::Vec;

use crate::sorting::OrderBy as _;

pub(super) struct Levels {
    sorted: Vec<usize>,
    /// The left range is `0..least_end`; each of its members has this much, or one more if it had its turn.
    least_end: usize,
    least: i64,
    next_least: usize,
    /// The right range is `most_start..most_end`. Behind it stand members that have nothing to give of this topic.
    most_start: usize,
    most_end: usize,
    most: i64,
    /// Behind the member whose turn it is.
    next_most: usize,
}

impl Levels {
    pub(super) fn new(members: &[usize], loads: &[i64]) -> Self {
        let mut sorted = members.to_vec();
        sorted.order_by_key(|member| (load(loads, Some(member)), *member));
        let (least, most) = (load(loads, sorted.first()) - 1, load(loads, sorted.last()) + 1);
        let end = sorted.len();
        Self {
            sorted,
            least_end: 0,
            least,
            next_least: 0,
            most_start: end,
            most_end: end,
            most,
            next_most: end,
        }
    }

    /// The member that gets the next partition.
    pub(super) fn next_taker(&mut self, loads: &[i64]) -> Option<usize> {
        if self.next_least >= self.least_end {
            self.least += 1;
            while self.sorted.get(self.least_end).is_some_and(|at| load(loads, Some(at)) == self.least) {
                self.least_end += 1;
            }
            self.next_least = 0;
        }
        self.next_least += 1;
        self.sorted.get(self.next_least - 1).copied()
    }

    /// The member that gives the next partition away.
    pub(super) fn next_giver(&mut self, loads: &[i64]) -> Option<usize> {
        if self.next_most <= self.most_start {
            let before = |start: usize| Some(load(loads, Some(self.sorted.get(start.checked_sub(1)?)?)));
            self.most = match before(self.most_start) {
                // Nobody in the range had anything to give.
                Some(next) if self.most_end <= self.most_start => next,
                _ => self.most - 1,
            };
            while before(self.most_start) == Some(self.most) {
                self.most_start -= 1;
            }
            self.next_most = self.most_end;
        }
        self.next_most = self.next_most.checked_sub(1)?;
        self.sorted.get(self.next_most).copied()
    }

    /// Leaves out the member that [`next_giver`](Self::next_giver) gave last: it has none of this topic's partitions.
    pub(super) fn leave_out(&mut self) {
        self.most_end = self.most_end.saturating_sub(1);
        if self.next_most < self.sorted.len() && self.most_end < self.sorted.len() {
            self.sorted.swap(self.next_most, self.most_end);
        }
    }

    /// Whether moving another partition would not help.
    pub(super) const fn are_even(&self) -> bool {
        self.most - self.least <= 1
    }
}

fn load(loads: &[i64], member: Option<&usize>) -> i64 {
    member.and_then(|member| loads.get(*member)).copied().unwrap_or_default()
}
