//! How much a plan may still move.

use super::{change::Change, goal::Limits};

/// The new replicas and the bytes that are left of the limits.
#[derive(Clone, Copy, Debug)]
pub(super) struct Budget {
    moves: u64,
    bytes: Option<u64>,
}

impl Budget {
    pub(super) fn new(limits: &Limits) -> Self {
        Self { moves: limits.max_moves.unwrap_or(u64::MAX), bytes: limits.max_bytes }
    }

    /// Returns what is left after a change, or `None` if it does not fit. An unknown size never fits a byte limit.
    pub(super) fn after(self, change: &Change<'_>) -> Option<Self> {
        let moves = change.moves() as u64;
        let bytes = match self.bytes {
            Some(left) if moves > 0 => Some(left.checked_sub(change.size?.saturating_mul(moves))?),
            unchanged => unchanged,
        };
        Some(Self { moves: self.moves.checked_sub(moves)?, bytes })
    }
}
