//! Seeded applications and their offsets. Brokers 4 to 6 get the new build at second `DEPLOYED`.
//!
//! - Rates are 0.05 to 200 records a second per partition, and half of the topics are keyed with uneven partitions.
//! - Four topics in ten are bursty and have a hot key that moves. In one in ten, each partition is on or off by itself.
//! - One topic in five goes quiet, and on three in ten, producers avoid the restarted brokers for up to 20 s.
//! - Groups of one to three members commit every 5 or 60 s. Half restart for up to a minute, or one member for up to 20 s.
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

/// What stops on partition 9 of the first topic, which broker 4 leads, and from when.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Stop {
    Nothing,
    Writes(u64),
    Reads(u64),
}

#[derive(Clone, Copy, PartialEq)]
enum Shape {
    Steady,
    Bursty,
    OnAndOff,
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
    /// When it is down, and the only member that is, if any.
    down: (Range<u64>, Option<usize>),
    read: Vec<u64>,
    committed: Vec<u64>,
}

struct Topic {
    shape: Shape,
    level: f64,
    hot: usize,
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
        let phases: Vec<u64> = (0..=dice.below(3)).map(|_| below(dice, 60)).collect();
        let (start, member) = (below(dice, 600), dice.chance(30).then(|| dice.below(phases.len())));
        let length = if dice.chance(50) { 0 } else { below(dice, if member.is_some() { 21 } else { 61 }) };
        let (read, committed) = (vec![0; partitions], vec![0; partitions]);
        Self {
            interval: if dice.chance(30) { 60 } else { 5 },
            phases,
            down: (start..start + length, member),
            read,
            committed,
        }
    }
}

impl Topic {
    fn new(dice: &mut Dice, number: usize, is_plain: bool) -> Self {
        let count = if is_plain { [10, 12, 20][dice.below(3)] } else { [4, 6, 10, 12, 20][dice.below(5)] };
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
            _ => Shape::Steady,
        };
        Self {
            shape,
            level: 1.0,
            hot: dice.below(count),
            quiet_from: if !is_plain && dice.chance(20) { below(dice, 600) } else { u64::MAX },
            avoided: DEPLOYED..DEPLOYED + if dice.chance(30) { below(dice, 21) } else { 0 },
            transaction_seconds: if dice.chance(10) { 1 + below(dice, 60) } else { 1 },
            partitions,
            groups: (0..dice.below(3).max(is_plain.into())).map(|_| Group::new(dice, count)).collect(),
        }
    }

    fn advance(&mut self, dice: &mut Dice, second: u64, stop: Stop) {
        if self.shape == Shape::Bursty && dice.chance(25) {
            self.level = [0.0, 0.2, 1.0, 1.0, 5.0][dice.below(5)];
            self.hot = if dice.chance(30) { dice.below(self.partitions.len()) } else { self.hot };
        }
        for (id, partition) in self.partitions.iter_mut().enumerate() {
            partition.is_on ^= self.shape == Shape::OnAndOff && dice.chance(15);
            let is_silent = second >= self.quiet_from
                || self.shape == Shape::OnAndOff && !partition.is_on
                || partition.leader > 3 && self.avoided.contains(&second)
                || id == 9 && matches!(stop, Stop::Writes(from) if second >= from);
            let heat = if self.shape == Shape::Bursty && id == self.hot { 8.0 } else { 1.0 };
            let mean = partition.rate * self.level * heat * INTERVAL as f64;
            partition.end += if is_silent { 0 } else { poisson(dice, mean) };
            if is_due(second, self.transaction_seconds) {
                partition.stable = partition.end;
            }
            for group in &mut self.groups {
                let member = id % group.phases.len();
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
    /// Creates 1 to 500 topics, spread evenly on a logarithmic scale. If something stops, the first topic is steady.
    pub(super) fn new(seed: u32, stop: Stop) -> Self {
        let mut dice = Dice::new(!seed);
        dice.below(2);
        let count = log_uniform(&mut dice, 1.0, 501.0) as usize;
        let topics =
            (0..count).map(|at| Topic::new(&mut dice, at, at == 0 && stop != Stop::Nothing)).collect();
        Self { dice, topics, stop }
    }

    /// Runs the applications for one interval, and reads their offsets.
    pub(super) fn read(&mut self, second: u64) -> OffsetReading {
        let silent = self.dice.chance(2).then(|| i32::try_from(1 + self.dice.below(6)).unwrap());
        let topics = self.topics.iter_mut().enumerate().map(|(number, topic)| {
            topic.advance(&mut self.dice, second, if number == 0 { self.stop } else { Stop::Nothing });
            let rows = (0..).zip(&topic.partitions).map(|(id, it)| {
                let known = |offset| (silent != Some(it.leader)).then_some(offset);
                PartitionOffsets::new(id, it.leader, known(it.end), known(it.stable))
            });
            let groups = topic.groups.iter().zip(["a", "b"]);
            let groups = groups
                .map(|(it, name)| GroupOffsets::new(name, it.committed.iter().copied().map(Some).collect()));
            TopicOffsets::new(format!("t{number}"), rows.collect(), groups.collect())
        });
        OffsetReading::new(second * 1000, topics.collect())
    }
}
