//! Seeded applications and their offsets. Brokers 4 to 6 get the new build at second `DEPLOYED`.
//!
//! The clients behave as in the recorded traces of `traces`, with more variety:
//!
//! - Rates are 0.05 to 200 records a second per partition, and half of the topics are keyed with uneven partitions.
//! - Four topics in ten are bursty and have a hot key that moves. In one in ten, each partition is on or off by itself.
//!   Two in ten have a sticky partitioner, which writes 8 to 200 records to a random partition and then picks another.
//! - One topic in five goes quiet, and on three in ten, producers avoid the restarted brokers for up to 20 s.
//! - Groups of one to five members get ranges of partitions, or get them in turns. They commit every 5 s, every 30 s as
//!   Kafka Streams does, or every 60 s. One in four restarts for up to a minute. In one in four, a member crashes, and its
//!   partitions wait 45 to 55 s for the rebalance.
//! - One topic in ten is written in transactions of up to a minute. In one reading in fifty, a broker does not answer.

#![expect(
    clippy::cast_precision_loss,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "small counts"
)]

use std::ops::Range;

use podstripe::execute::{GroupOffsets, OffsetReading, PartitionOffsets, TopicOffsets};

use crate::support::Dice;

pub(super) const DEPLOYED: u64 = 36;
pub(super) const INTERVAL: u64 = 3;
/// The most partitions that a step asks a driver to read.
const WATCHED: usize = 2_000;

/// What stops in the first topic.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Stop {
    Nothing,
    /// Only on partition 9, which broker 4 leads, from this second.
    Writes(u64),
    Reads(u64),
    /// On all partitions, this many seconds after the producer first writes to the new build, or a consumer reads from it.
    Producer(u64),
    Consumers(u64),
}

/// Returns the leader of a topic's partition, and whether it has the new build.
pub(super) type Leaders<'a> = &'a dyn Fn(usize, usize) -> (i32, bool);

#[derive(Clone, Copy, PartialEq)]
enum Shape {
    Steady,
    Bursty,
    OnAndOff,
    /// The records of a batch.
    Sticky(u64),
}

struct Partition {
    leader: i32,
    rate: f64,
    is_on: bool,
    end: u64,
    stable: u64,
}

struct Group {
    interval: u64,
    phases: Vec<u64>,
    has_ranges: bool,
    /// When it is down, and the only member that is, if any.
    down: (Range<u64>, Option<usize>),
    read: Vec<u64>,
    committed: Vec<u64>,
}

struct Topic {
    shape: Shape,
    level: f64,
    hot: usize,
    /// The records that the current batch of a sticky partitioner still takes. It goes to partition `hot`.
    room: u64,
    quiet_from: u64,
    avoided: Range<u64>,
    transaction_seconds: u64,
    partitions: Vec<Partition>,
    groups: Vec<Group>,
}

pub(super) struct Applications {
    dice: Dice,
    topics: Vec<Topic>,
    stop: Stop,
}

fn uniform(dice: &mut Dice) -> f64 {
    (dice.below(1 << 20) as f64 + 0.5) / f64::from(1 << 20)
}

fn log_uniform(dice: &mut Dice, least: f64, most: f64) -> f64 {
    least * (most / least).powf(uniform(dice))
}

fn below(dice: &mut Dice, bound: usize) -> u64 {
    dice.below(bound) as u64
}

fn poisson(dice: &mut Dice, mean: f64) -> u64 {
    if mean > 30.0 {
        let normal = (-2.0 * uniform(dice).ln()).sqrt() * (std::f64::consts::TAU * uniform(dice)).cos();
        return (mean + normal * mean.sqrt()).round() as u64;
    }
    let (mut left, mut term, mut count) = (uniform(dice), (-mean).exp(), 0);
    while left > term && count < 100 {
        (left, count) = (left - term, count + 1);
        term *= mean / count as f64;
    }
    count
}

/// Returns whether something that happens every `interval` seconds has happened since the previous reading.
const fn is_due(second: u64, interval: u64) -> bool {
    second % interval < INTERVAL
}

impl Group {
    fn new(dice: &mut Dice, partitions: usize) -> Self {
        let phases: Vec<u64> = (0..=dice.below(5)).map(|_| below(dice, 60)).collect();
        let (start, member) = (below(dice, 600), dice.chance(50).then(|| dice.below(phases.len())));
        let length = if member.is_some() { 45 + below(dice, 11) } else { below(dice, 61) };
        let length = if dice.chance(50) { 0 } else { length };
        let (read, committed) = (vec![0; partitions], vec![0; partitions]);
        Self {
            interval: [5, 5, 5, 5, 5, 5, 5, 30, 30, 60][dice.below(10)],
            has_ranges: dice.chance(50),
            phases,
            down: (start..start + length, member),
            read,
            committed,
        }
    }
}

impl Topic {
    fn new(dice: &mut Dice, number: usize, is_plain: bool) -> Self {
        let count =
            if is_plain { [10, 12, 20, 30][dice.below(4)] } else { [4, 6, 10, 12, 20, 30][dice.below(6)] };
        let rate = log_uniform(dice, if is_plain { 2.0 } else { 0.05 }, 200.0);
        let is_keyed = !is_plain && dice.chance(50);
        let partition = |id: usize| {
            let is_canary = id % 10 == 9 || count < 10 && id == count - 1;
            let leader = if is_canary { 4 + (number + id / 10) % 3 } else { 1 + (number + id) % 3 };
            let rate = rate * if is_keyed { log_uniform(dice, 0.2, 3.0) } else { 1.0 };
            Partition { leader: leader.try_into().unwrap(), rate, is_on: dice.chance(50), end: 0, stable: 0 }
        };
        let partitions = (0..count).map(partition).collect();
        let shape = match dice.below(10) {
            0 if !is_plain => Shape::OnAndOff,
            1..=4 if !is_plain => Shape::Bursty,
            5 | 6 if !is_plain => Shape::Sticky(log_uniform(dice, 8.0, 200.0) as u64),
            _ => Shape::Steady,
        };
        Self {
            shape,
            level: 1.0,
            hot: dice.below(count),
            room: 0,
            quiet_from: if !is_plain && dice.chance(20) { below(dice, 600) } else { u64::MAX },
            avoided: DEPLOYED..DEPLOYED + if dice.chance(30) { below(dice, 21) } else { 0 },
            transaction_seconds: if dice.chance(10) { 1 + below(dice, 60) } else { 1 },
            partitions,
            groups: (0..dice.below(3).max(is_plain.into())).map(|_| Group::new(dice, count)).collect(),
        }
    }

    /// Returns the records that the producers send to each partition in one interval.
    fn sent(&mut self, dice: &mut Dice) -> Vec<u64> {
        let count = self.partitions.len();
        if let Shape::Sticky(batch) = self.shape {
            let rate: f64 = self.partitions.iter().map(|it| it.rate).sum();
            let (mut sent, mut left) = (vec![0; count], poisson(dice, rate * INTERVAL as f64));
            while left > 0 {
                if self.room == 0 {
                    (self.hot, self.room) = (dice.below(count), batch);
                }
                let some = left.min(self.room);
                (sent[self.hot], left, self.room) = (sent[self.hot] + some, left - some, self.room - some);
            }
            return sent;
        }
        if self.shape == Shape::Bursty && dice.chance(25) {
            self.level = [0.0, 0.2, 1.0, 1.0, 5.0][dice.below(5)];
            self.hot = if dice.chance(30) { dice.below(count) } else { self.hot };
        }
        let sent = self.partitions.iter_mut().enumerate().map(|(id, partition)| {
            partition.is_on ^= self.shape == Shape::OnAndOff && dice.chance(15);
            let heat = if self.shape == Shape::Bursty && id == self.hot { 8.0 } else { 1.0 };
            let is_off = self.shape == Shape::OnAndOff && !partition.is_on;
            if is_off { 0 } else { poisson(dice, partition.rate * self.level * heat * INTERVAL as f64) }
        });
        sent.collect()
    }

    fn advance(&mut self, dice: &mut Dice, second: u64, stop: Stop, is_new: impl Fn(usize) -> bool) {
        let (sent, count) = (self.sent(dice), self.partitions.len());
        let has_contact = sent.iter().enumerate().any(|(id, sent)| *sent > 0 && is_new(id));
        match stop {
            Stop::Producer(delay) if has_contact => self.quiet_from = self.quiet_from.min(second + delay + 1),
            Stop::Consumers(delay) if has_contact && self.groups[0].down.0.end < u64::MAX => {
                self.groups[0].down = (second + delay..u64::MAX, None);
            }
            _ => {}
        }
        for (id, (partition, sent)) in self.partitions.iter_mut().zip(sent).enumerate() {
            let is_silent = second >= self.quiet_from
                || is_new(id) && self.avoided.contains(&second)
                || id == 9 && matches!(stop, Stop::Writes(from) if second >= from);
            partition.end += if is_silent { 0 } else { sent };
            if is_due(second, self.transaction_seconds) {
                partition.stable = partition.end;
            }
            for group in &mut self.groups {
                let members = group.phases.len();
                let member = if group.has_ranges { id * members / count } else { id % members };
                if group.down.0.contains(&second) && group.down.1.is_none_or(|only| only == member) {
                    continue;
                }
                if !(id == 9 && matches!(stop, Stop::Reads(from) if second >= from)) {
                    group.read[id] = partition.stable;
                }
                if is_due(second + group.phases[member], group.interval) {
                    group.committed[id] = group.read[id];
                }
            }
        }
    }
}

impl Applications {
    /// Creates 1 to `most` topics, spread evenly on a logarithmic scale, and keeps those that can be watched. If something
    /// stops, the first topic is steady.
    pub(super) fn new(seed: u32, most: u32, stop: Stop) -> Self {
        let mut dice = Dice::new(!seed);
        dice.below(2);
        let count = log_uniform(&mut dice, 1.0, f64::from(most + 1)) as usize;
        let (topics, mut partitions) =
            ((0..count).map(|at| Topic::new(&mut dice, at, at == 0 && stop != Stop::Nothing)), 0);
        let topics = topics.take_while(|topic| {
            partitions += topic.partitions.len();
            partitions <= WATCHED
        });
        let topics = topics.collect();
        Self { dice, topics, stop }
    }

    /// Creates steady topics that each have a group. A third of them have a sticky partitioner. The producer or the
    /// group of each of the first stops for good at one of `ends`, and three more topics go on.
    pub(super) fn steady(seed: u32, ends: &[u64], stop: Stop) -> Self {
        let mut dice = Dice::new(!seed);
        dice.below(2);
        let topic = |at| {
            let mut topic = Topic::new(&mut dice, at, true);
            topic.shape = if dice.chance(33) { Shape::Sticky(100) } else { Shape::Steady };
            (topic.transaction_seconds, topic.avoided) = (1, 0..0);
            topic.groups.iter_mut().for_each(|group| group.down.0 = 0..0);
            match ends.get(at) {
                Some(end) if dice.chance(50) => topic.quiet_from = *end,
                Some(end) => topic.groups[0].down = (*end..u64::MAX, None),
                None => {}
            }
            topic
        };
        let topics = (0..ends.len() + 3).map(topic).collect();
        Self { dice, topics, stop }
    }

    /// Returns the name of each topic, and the preferred leader of each of its partitions.
    pub(super) fn layout(&self) -> impl Iterator<Item = (String, Vec<i32>)> {
        let leaders = self.topics.iter().map(|topic| topic.partitions.iter().map(|it| it.leader).collect());
        (0..).map(|number| format!("t{number}")).zip(leaders)
    }

    /// Returns the topics that have gone quiet for good.
    pub(super) fn quiet(&self, second: u64) -> Vec<String> {
        let topics = self.topics.iter().enumerate().filter(|(_, topic)| topic.quiet_from <= second);
        topics.map(|(number, _)| format!("t{number}")).collect()
    }

    /// Runs the applications for one interval, and reads their offsets. Without `leaders`, the preferred ones lead.
    pub(super) fn read(&mut self, second: u64, leaders: Option<Leaders<'_>>) -> OffsetReading {
        let silent = self.dice.chance(2).then(|| i32::try_from(1 + self.dice.below(6)).unwrap());
        let topics = self.topics.iter_mut().enumerate().map(|(number, topic)| {
            let leader = |(id, it): (usize, &Partition)| {
                leaders.map_or((it.leader, it.leader > 3 && second >= DEPLOYED), |of| of(number, id))
            };
            let leaders: Vec<(i32, bool)> = topic.partitions.iter().enumerate().map(leader).collect();
            let stop = if number == 0 { self.stop } else { Stop::Nothing };
            topic.advance(&mut self.dice, second, stop, |id| leaders[id].1);
            let rows = (0..).zip(topic.partitions.iter().zip(leaders)).map(|(id, (it, (leader, _)))| {
                let known = |offset| (silent != Some(leader)).then_some(offset);
                PartitionOffsets::new(id, leader, known(it.end), known(it.stable))
            });
            let groups = topic.groups.iter().zip(["a", "b"]).map(|(it, name)| {
                GroupOffsets::new(format!("{name}{number}"), it.committed.iter().copied().map(Some).collect())
            });
            TopicOffsets::new(format!("t{number}"), rows.collect(), groups.collect())
        });
        OffsetReading::new(second * 1000, topics.collect())
    }
}
