//! The cost of a move in a broker's slots.
//!
//! A step takes about a second however little it copies, so a slot holds either one large replica or as many small ones as
//! can be copied in a second. A limit that the user sets is exact: each move then takes a whole slot.

use super::journal::Run;
use crate::analysis::{SLOT_SHARES, slot_shares};

/// The elections that a shared slot allows in one step.
const ELECTIONS_PER_SLOT: u64 = 10;
/// The time from starting a move to seeing that it has ended, at best.
const ROUND_SECONDS: u64 = 2;

/// The limits of each broker.
#[derive(Clone, Copy)]
pub(super) struct Pace {
    slots: u64,
    shares_slots: bool,
    throttle: Option<u64>,
}

impl Pace {
    pub(super) fn of(run: &Run) -> Self {
        Self {
            slots: run.max_moves_per_broker.max(1).into(),
            shares_slots: run.shares_slots,
            throttle: run.throttle,
        }
    }

    /// Returns the shares that a broker has for sending, and for receiving.
    pub(super) const fn capacity(self) -> u64 {
        self.slots * SLOT_SHARES
    }

    /// Returns the shares that copying one replica takes.
    pub(super) fn cost(self, size: Option<u64>) -> u64 {
        if self.shares_slots { slot_shares(size, self.throttle) } else { SLOT_SHARES }
    }

    /// Returns the most leaderships that a broker gains, and loses, in one step.
    pub(super) const fn elections(self) -> u64 {
        if self.shares_slots { self.slots * ELECTIONS_PER_SLOT } else { self.slots }
    }

    /// Returns the least time in which a broker's slots can pass this many shares.
    pub(super) const fn seconds(self, shares: u64) -> u64 {
        shares.div_ceil(self.capacity()) * ROUND_SECONDS
    }
}
