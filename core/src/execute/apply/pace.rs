//! The cost of a move in a broker's slots.
//!
//! A step takes about a second however little it copies, so a slot holds either one large replica or as many small ones as
//! can be copied in a second. A limit that the user sets is exact: each move then takes a whole slot.

use super::journal::Run;

/// The most small replicas in one slot.
const SHARES: u64 = 200;
/// The bytes that a slot is assumed to copy in a second without a throttle.
const UNTHROTTLED_BYTES: u64 = 16 << 20;
/// The elections that a shared slot allows in one step.
const ELECTIONS_PER_SLOT: u64 = 10;
/// The time from starting a move to seeing that it has ended, at best.
const ROUND_SECONDS: u64 = 2;

/// The limits of each broker.
#[derive(Clone, Copy)]
pub(super) struct Pace {
    slots: u64,
    /// The bytes that fill a slot, or `None` if slots are not shared.
    slot_bytes: Option<u64>,
}

impl Pace {
    pub(super) fn of(run: &Run) -> Self {
        let slot_bytes = run.shares_slots.then(|| run.throttle.unwrap_or(UNTHROTTLED_BYTES).max(1));
        Self { slots: run.max_moves_per_broker.max(1).into(), slot_bytes }
    }

    /// Returns the shares that a broker has for sending, and for receiving.
    pub(super) const fn capacity(self) -> u64 {
        self.slots * SHARES
    }

    /// Returns the shares that copying one replica takes.
    pub(super) fn cost(self, size: Option<u64>) -> u64 {
        let shares = size.zip(self.slot_bytes).map(|(size, full)| size.saturating_mul(SHARES).div_ceil(full));
        shares.unwrap_or(SHARES).clamp(1, SHARES)
    }

    /// Returns the most leaderships that a broker gains, and loses, in one step.
    pub(super) const fn elections(self) -> u64 {
        if self.slot_bytes.is_some() { self.slots * ELECTIONS_PER_SLOT } else { self.slots }
    }

    /// Returns the least time in which a broker's slots can pass this many shares.
    pub(super) const fn seconds(self, shares: u64) -> u64 {
        shares.div_ceil(self.capacity()) * ROUND_SECONDS
    }
}
