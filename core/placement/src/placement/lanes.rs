//! The striped placer's fast path for the common shape of a cluster.
//!
//! # When it applies
//! No broker is fenced, no partition has more replicas than there are racks, and there are at least twice as many
//! brokers as racks. Then no stripe is asked twice within one epoch, and none meets the epoch that it saw last: a rack
//! that waits across a shuffle was asked last in one of the last `racks` epochs before it and is asked next in one of the
//! first `racks` after it, and those do not overlap. So the whole state of a stripe is a *cursor*: the position of the
//! broker that it gives next.
//!
//! # Algorithm
//! The cursors wait in a queue, in visiting order. A partition takes one broker from each of the first cursors and
//! advances them. Then the leader's cursor moves to the back.
//!
//! ```text
//! racks in visiting order   a: 5 8 3 6   b: 9 2   c: 7 1 4
//!
//! partition 4  leader a     5  9  7
//!           5         b     2  1 (8)      a gives 8, 3 and 6 on its way to the front of the queue,
//!           6         c     4 (3) 9       so one read of its list serves three partitions
//!           7         a    (6) 2  7
//!           8         b     9  1  5
//! ```
//!
//! No branch depends on a random number. The queue is a slice that is long enough never to wrap, a table gives the
//! successors of each position, and each rack's list (a *lane*) is followed by a copy of its first brokers.
//!
//! # Cost
//! A short run, of which a canary rule makes hundreds of thousands, costs its replicas and its draws: one for each rack,
//! and one for the first rack. Ids are copied only for a run that is long enough to shuffle them.

use alloc::{vec, vec::Vec};
use core::cell::Cell;

use super::PlacementSpec;
use crate::{
    cluster::BrokerId,
    java::{Bound, RandomBits, Shuffler},
};

/// The number of brokers that are repeated after a lane. A cursor may be one past the last broker, and reads three.
const PADDING: usize = 3;

/// One rack's brokers, as a part of all ids.
#[derive(Clone, Copy, Debug)]
struct Lane {
    /// The rack's index, in the order of names.
    rack: u32,
    start: u32,
    length: Bound,
}

/// The positions that follow one position of a lane.
#[derive(Clone, Copy, Debug)]
struct Link {
    next: u32,
    third: u32,
}

/// The lanes of a set of brokers that has the shape for them.
#[derive(Clone, Debug)]
pub(super) struct Lanes {
    /// In the order in which the racks draw.
    by_draw: Vec<Lane>,
    /// For each rack in the order of names, its index in `by_draw`. The list is repeated once, so that it need not wrap.
    draw_of_rack: Vec<u32>,
    racks: Bound,
    brokers: usize,
    /// Lane after lane, each ascending and padded.
    ids: Vec<BrokerId>,
    /// One for each of `ids`.
    links: Vec<Link>,
    /// Room for the cursors, as they move back by one slot for each partition between two shuffles.
    queue: Vec<u32>,
    shuffler: Shuffler,
    /// The ids of the last run that shuffled them.
    shuffled: Vec<BrokerId>,
}

impl Lanes {
    /// Creates lanes from the racks' lengths, the order in which they draw, and all ids. Returns `None` if they do not
    /// have the shape.
    pub(super) fn new(lengths: &[u32], draw_order: &[u32], brokers: &[BrokerId]) -> Option<Self> {
        if lengths.is_empty() || 2 * lengths.len() > brokers.len() {
            return None;
        }
        let bound = |length: usize| Bound::new(i32::try_from(length).unwrap_or(i32::MAX));
        let padded = brokers.len() + PADDING * lengths.len();
        let (mut ids, mut links) = (Vec::with_capacity(padded), Vec::with_capacity(padded));
        let mut by_name = Vec::with_capacity(lengths.len());
        let mut rest = brokers;
        for (rack, &length) in (0..).zip(lengths) {
            let (own, later) = rest.split_at_checked(length as usize)?;
            rest = later;
            let start = u32::try_from(ids.len()).ok()?;
            by_name.push(Lane { rack, start, length: bound(own.len()) });
            for (at, id) in (0_u32..).zip(own.iter().cycle().take(own.len() + PADDING)) {
                let after = |steps: u32| Some(start + (at + steps).checked_rem(length)?);
                ids.push(*id);
                links.push(Link { next: after(1)?, third: after(3)? });
            }
        }
        let mut draw_of_rack = vec![0; lengths.len()];
        for (draw, rack) in (0..).zip(draw_order) {
            *draw_of_rack.get_mut(*rack as usize)? = draw;
        }
        draw_of_rack.extend_from_within(..);
        Some(Self {
            by_draw: draw_order.iter().filter_map(|rack| by_name.get(*rack as usize).copied()).collect(),
            draw_of_rack,
            racks: bound(lengths.len()),
            brokers: brokers.len(),
            ids,
            links,
            queue: vec![0; brokers.len() + 2 * lengths.len() + 2],
            shuffler: Shuffler::default(),
            shuffled: Vec::new(),
        })
    }

    /// Returns whether partitions with this many replicas can use the lanes.
    #[inline]
    pub(super) fn take(&self, replicas: usize) -> bool {
        0 < replicas && replicas <= self.by_draw.len()
    }

    /// Fills `rows` with the partitions of consecutive specs, each from the lanes of its set.
    ///
    /// Returns `None` if a set or a row is missing. All other positions are within the lanes.
    #[inline(never)]
    pub(super) fn place_specs<R: RandomBits + ?Sized>(
        sets: &mut [&mut Self],
        specs: &[PlacementSpec],
        replicas: usize,
        mut rows: &mut [BrokerId],
        random: &mut R,
    ) -> Option<()> {
        for spec in specs {
            let partitions = spec.count as usize;
            let (own, later) = rows.split_at_mut_checked(partitions * replicas)?;
            sets.get_mut(spec.set)?.place(replicas, partitions, own, random)?;
            rows = later;
        }
        Some(())
    }

    /// Places one spec. A stripe advances before it gives a broker, so its cursor is one past the position that it draws.
    #[inline]
    fn place<R: RandomBits + ?Sized>(
        &mut self,
        replicas: usize,
        partitions: usize,
        rows: &mut [BrokerId],
        random: &mut R,
    ) -> Option<()> {
        if partitions == 1 {
            return self.place_one(rows, random);
        }
        let racks = self.by_draw.len();
        // The cursors are written twice, so that the queue can begin at any rack.
        let (once, again) = self.queue.get_mut(..2 * racks)?.split_at_mut_checked(racks)?;
        for lane in &self.by_draw {
            let cursor = lane.start + random.next_below(&lane.length) + 1;
            *once.get_mut(lane.rack as usize)? = cursor;
            *again.get_mut(lane.rack as usize)? = cursor;
        }
        let first = random.next_below(&self.racks) as usize;
        if partitions > self.brokers {
            return self.place_shuffling(replicas, first, rows, random);
        }
        let queue = Cell::from_mut(self.queue.get_mut(first..)?).as_slice_of_cells();
        let lists = Lists { ids: &self.ids, links: &self.links, racks };
        if replicas == 3 {
            lists.fill_three(queue, 1, rows.as_chunks_mut().0.get_mut(..partitions)?)
        } else {
            lists.fill(queue, 1, replicas, rows)
        }
    }

    /// Places a single partition, which needs no queue. Every rack draws a position, even if it gets no replica.
    #[inline]
    fn place_one<R: RandomBits + ?Sized>(&mut self, row: &mut [BrokerId], random: &mut R) -> Option<()> {
        let drawn = self.queue.get_mut(..self.by_draw.len())?;
        for (position, lane) in drawn.iter_mut().zip(&self.by_draw) {
            *position = lane.start + random.next_below(&lane.length);
        }
        let first = random.next_below(&self.racks) as usize;
        for (place, draw) in row.iter_mut().zip(self.draw_of_rack.get(first..)?) {
            *place = *self.ids.get(*drawn.get(*draw as usize)? as usize)?;
        }
        Some(())
    }

    /// Continues [`place`](Self::place) for a run with more partitions than brokers.
    #[inline(never)]
    fn place_shuffling<R: RandomBits + ?Sized>(
        &mut self,
        replicas: usize,
        mut first: usize,
        rows: &mut [BrokerId],
        random: &mut R,
    ) -> Option<()> {
        let Self { by_draw, brokers, ids, links, queue, shuffler, shuffled, .. } = self;
        let racks = by_draw.len();
        shuffled.clone_from(ids);
        for (round, rows) in rows.chunks_mut(*brokers * replicas).enumerate() {
            if round > 0 {
                // Kafka shuffles the racks from the start of the visiting order, not from the one whose turn it is.
                let front = first + *brokers;
                first = front.checked_rem(racks)?;
                queue.copy_within(front..front + racks - first, first);
                queue.copy_within(front + racks - first..front + racks, 0);
                shuffler.shuffle(queue.get_mut(..racks)?, random);
                queue.copy_within(..first, racks);
                for lane in &*by_draw {
                    let length = lane.length.get() as usize;
                    let ids = shuffled.get_mut(lane.start as usize..)?;
                    shuffler.shuffle(ids.get_mut(..length)?, random);
                    for at in 0..PADDING {
                        *ids.get_mut(length + at)? = *ids.get(at)?;
                    }
                }
            }
            let lists = Lists { ids: shuffled, links, racks };
            let queue = Cell::from_mut(queue.get_mut(first..)?).as_slice_of_cells();
            let rewind = u32::from(round == 0);
            if replicas == 3 {
                let rows = rows.as_chunks_mut().0;
                lists.fill_three(queue, rewind, rows)?;
                // The two cursors at the front have given two brokers and one.
                let [one, two] = queue.get(rows.len()..)?.first_chunk()?;
                one.set(lists.next(lists.next(one.get())?)?);
                two.set(lists.next(two.get())?);
            } else {
                lists.fill(queue, rewind, replicas, rows)?;
            }
        }
        Some(())
    }
}

/// The lanes between two shuffles.
///
/// Its methods fill rows from the cursors at the start of `queue`, which end up one slot further for each row. A stripe
/// advances before it gives a broker, except to the first partition of a run. All cursors are drawn as if they had
/// advanced, so `rewind` is 1 at the start of a run, and 0 after a shuffle.
#[derive(Clone, Copy)]
struct Lists<'l> {
    ids: &'l [BrokerId],
    links: &'l [Link],
    racks: usize,
}

impl Lists<'_> {
    #[inline]
    fn next(self, at: u32) -> Option<u32> {
        self.links.get(at as usize).map(|link| link.next)
    }

    #[inline(never)]
    fn fill(self, queue: &[Cell<u32>], rewind: u32, replicas: usize, rows: &mut [BrokerId]) -> Option<()> {
        queue.get(..replicas)?.iter().for_each(|cursor| cursor.set(cursor.get() - rewind));
        let fronts = queue.windows(replicas).zip(queue.get(self.racks..)?);
        for (row, (front, back)) in rows.chunks_exact_mut(replicas).zip(fronts) {
            for (place, cursor) in row.iter_mut().zip(front) {
                *place = *self.ids.get(cursor.get() as usize)?;
                cursor.set(self.next(cursor.get())?);
            }
            back.set(front.first()?.get());
        }
        Some(())
    }

    /// Like [`fill`](Self::fill) for three replicas, but visits each cursor once for its three brokers. It does not
    /// advance the two cursors that end up at the front.
    #[expect(clippy::inline_always, reason = "a call costs as much as a short spec")]
    #[inline(always)]
    fn fill_three(self, queue: &[Cell<u32>], rewind: u32, rows: &mut [[BrokerId; 3]]) -> Option<()> {
        let (ids, links) = (self.ids, self.links.get(..self.ids.len())?);
        let slots = rows.len() + 2;
        let ([one, two, fronts @ ..], [one_back, two_back, backs @ ..]) =
            (queue.get(..slots)?, queue.get(self.racks..)?.get(..slots)?)
        else {
            return None;
        };
        let (one, two) = (one.get() - rewind, two.get() - rewind);
        let mut leader = *ids.get(one as usize)?;
        let [mut follower, mut next_leader] = *ids.get(two as usize..)?.first_chunk()?;
        one_back.set(self.next(one)?);
        two_back.set(self.next(two + 1)?);
        if let Some(three) = fronts.first() {
            three.set(three.get() - rewind);
        }
        for ((row, cursor), back) in rows.iter_mut().zip(fronts).zip(backs) {
            let at = cursor.get() as usize;
            let [a, b, c] = *ids.get(at..at + 3)?.first_chunk()?;
            *row = [leader, follower, a];
            (leader, follower, next_leader) = (next_leader, b, c);
            back.set(links.get(at)?.third);
        }
        Some(())
    }
}
