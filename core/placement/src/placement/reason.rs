//! Why a broker got a replica: the placer's own state at the moment of the choice.
//!
//! Only `explain` wants to know, so a placement keeps it on demand alone: see [`Assignment::traced`]. The loops are
//! made twice, once for a [`Witness`] that writes down and once for one that is not there, and the latter costs
//! nothing.
//!
//! [`Assignment::traced`]: super::Assignment::traced

use alloc::vec::Vec;

/// The state of a placer when it chose a broker.
///
/// | field | striped placer | classic placer |
/// |---|---|---|
/// | `place`, `of` | in the list of the rack's unfenced (or fenced) brokers, as shuffled | in the one list |
/// | `passed` | racks skipped for lack of a broker | candidates skipped |
/// | `start` | 0 | the start index for leaders |
/// | `turns` | shuffles since the spec began | the replica shift, before racks are counted |
/// | `fenced` | from the list of fenced brokers | never |
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reason {
    /// The broker's index in its list.
    pub place: u32,
    /// The length of the list.
    pub of: u32,
    /// The number of racks or candidates skipped.
    pub passed: u32,
    /// The start index, if there is a single one.
    pub start: u32,
    /// The number of shuffles, or the replica shift.
    pub turns: u64,
    /// Whether the broker is fenced.
    pub fenced: bool,
}

/// What is told of each choice, replica by replica.
pub(super) trait Witness {
    /// A broker was chosen.
    fn chosen(&mut self, reason: Reason);
}

impl Witness for () {
    #[inline]
    fn chosen(&mut self, _: Reason) {}
}

impl Witness for Vec<Reason> {
    fn chosen(&mut self, reason: Reason) {
        self.push(reason);
    }
}
