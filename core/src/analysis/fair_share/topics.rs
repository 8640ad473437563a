//! A topic's replicas are dealt to the brokers in rounds. The smallest disk gets one in each round, and a larger disk more.
//! The topic is evenly spread if no broker has a replica of a later round than one that another broker lacks.

use alloc::vec::Vec;

use crate::sorting::median;

/// A disk of median size gets at most this many replicas in a round, however small another disk is.
const MAX_REPLICAS_PER_ROUND: i128 = 4;
/// The units of one round. They are coarse, so that the rounding of shares does not change a pace.
const ROUND: i128 = 1 << 10;

/// The part of a round that one replica takes on a broker.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Pace(u16);

impl Pace {
    /// Returns a function from a broker's share of the data to its pace, given the shares of all brokers that compete.
    pub(crate) fn among(shares: Vec<i128>) -> impl Fn(i128) -> Self {
        let least = shares.iter().copied().min().unwrap_or(0);
        let reference = (median(shares).unwrap_or(0) / MAX_REPLICAS_PER_ROUND).max(least).max(1);
        move |share| {
            let share = share.max(1);
            Self(((reference * ROUND + share / 2) / share).max(1).try_into().unwrap_or(u16::MAX))
        }
    }

    /// Returns the round in which a broker that has `held` replicas of a topic gets the next one.
    pub(crate) fn round(self, held: i32) -> i32 {
        let round = ((2 * i64::from(held) + 1) * i64::from(self.0)) >> (ROUND.ilog2() + 1);
        round.try_into().unwrap_or(i32::MAX)
    }
}
