//! Decides whether a stop followed the first contact of a flow with a broker's new build.
//!
//! A contact is open until the flow has used that broker's partitions several times and still runs. A flow that uses
//! them rarely therefore has longer. A stop follows a contact that is still open, unless the flow had stopped before
//! the new build came.

use alloc::{collections::BTreeMap, vec::Vec};
use serde::{Deserialize, Serialize};

use super::{
    baseline::PartitionBaseline,
    flow::{Flow, Meeting, Pulse, Stop},
    partitions::Seen,
    reading::INTERVAL_MILLIS,
};
use crate::{
    cluster::BrokerId,
    execute::probe::trial::{Phase, Trial},
};

/// What it takes for a contact to close.
#[derive(Clone, Copy)]
struct Proof {
    /// How long the contact stays open at least.
    millis: u64,
    /// The readings in which the flow must use the broker.
    uses: u64,
}

/// The proof for the first broker that a flow meets.
const FIRST: Proof = Proof { millis: 20_000, uses: 3 };
/// The proof for the other brokers, which have the same build.
const LATER: Proof = Proof { millis: 6_000, uses: 2 };
/// A broker may serve clients this much earlier than a driver notices.
const NOTICE_MILLIS: u64 = 6_000;
/// A partition that is too quiet to judge is given the time of this many records.
const QUIET_USES: u64 = 5;
/// A sticky partitioner that has not reached the partition yet is given this many lengths of the baseline.
const STICKY_PERIODS: u64 = 20;
/// The use of a steady partition is overdue after the time of this many records.
const STEADY_USES: u64 = 10;

/// A partition of a flow that the new build serves.
pub(super) struct Served<'a> {
    pub(super) partition: i32,
    pub(super) seen: &'a Seen,
    pub(super) base: &'a PartitionBaseline,
    /// The uses that the latest reading shows. One commit can show several.
    pub(super) uses: u64,
}

/// The open contacts of one flow.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Contacts(BTreeMap<BrokerId, Contact>);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Contact {
    pub(super) meeting: Meeting,
    /// The earliest time of the contact, if that is known, and the latest.
    earliest: Option<u64>,
    latest: u64,
    uses: u64,
    /// Whether one of the partitions was busy enough to be judged.
    pub(super) is_judged: bool,
    /// When the flow should have used them, if their rate is steady.
    due: Option<u64>,
}

impl Contact {
    fn new(served: &Served<'_>, trial: Trial<'_>) -> Self {
        let Seen { leader: broker, moved, old, .. } = *served.seen;
        let before = moved.max(old);
        let latest = trial.builds.new.get(&broker).copied().max(before).unwrap_or(trial.now);
        let millis = before.map(|before| if moved >= old { before } else { latest });
        Self {
            meeting: Meeting { broker, partition: served.partition, millis },
            earliest: before.map(|before| before.min(latest.saturating_sub(NOTICE_MILLIS))),
            latest,
            uses: 0,
            is_judged: false,
            due: None,
        }
    }

    /// Returns whether the flow may have been running when this contact began. Any broker can also be a client's
    /// coordinator, so the same holds for the time at which another broker came back.
    fn may_cause(&self, stop: &Stop, pause: u64, trial: Trial<'_>) -> bool {
        let Some(ran) = stop.millis else { return true };
        let until = ran.saturating_add(pause);
        let is_then = |since: &u64| {
            until >= since.saturating_sub(NOTICE_MILLIS) && ran <= since.saturating_add(INTERVAL_MILLIS)
        };
        self.earliest.is_none_or(|earliest| until >= earliest)
            || self.is_judged
                && trial.builds.phase != Phase::Promoted
                && trial.builds.new.values().any(is_then)
    }

    pub(super) fn is_due(&self, now: u64) -> bool {
        self.due.is_some_and(|due| now >= due)
    }

    pub(super) const fn is_used(&self) -> bool {
        self.uses >= LATER.uses
    }
}

impl Contacts {
    /// Takes a reading at `trial.now`. `period` is the length of the baseline, and `is_steady` tells whether the shares
    /// of the partitions are.
    pub(super) fn take(
        &mut self,
        served: &[Served<'_>],
        flow: &mut Flow,
        pulse: &Pulse,
        period: u64,
        is_steady: bool,
        trial: Trial<'_>,
    ) {
        let (now, is_running) = (trial.now, pulse.ran == Some(trial.now));
        let is_settled = trial.builds.phase == Phase::Promoted && !flow.passed.is_empty();
        let mut by_broker: BTreeMap<BrokerId, Vec<&Served<'_>>> = BTreeMap::new();
        for it in served.iter().filter(|it| !is_settled && !flow.passed.contains(&it.seen.leader)) {
            by_broker.entry(it.seen.leader).or_default().push(it);
        }
        if is_running {
            self.0.retain(|broker, _| by_broker.contains_key(broker));
        }
        for (broker, own) in by_broker {
            let Some(busiest) = own.iter().rev().max_by_key(|it| it.base.records) else { continue };
            let contact = self.0.entry(broker).or_insert_with(|| Contact::new(busiest, trial));
            let proof = if flow.passed.is_empty() { FIRST } else { LATER };
            let (pause, longest) = (flow.pause_millis(), flow.possible_pause_millis());
            contact.is_judged = own.iter().any(|it| it.base.is_judged());
            contact.uses = contact.uses.saturating_add(own.iter().map(|it| it.uses).max().unwrap_or(0));
            if let Some(stop) = &mut flow.stop {
                if stop.follows.is_none() && !stop.precedes.contains(&broker) {
                    if contact.may_cause(stop, longest, trial) {
                        stop.follows = Some(contact.meeting);
                    } else {
                        stop.precedes.insert(broker);
                    }
                }
                if stop.follows.is_none() {
                    // If the flow returns, it meets the build only then.
                    (contact.earliest, contact.latest, contact.uses) = (Some(now), now, 0);
                }
                continue;
            }
            let after = |millis: u64| contact.latest.saturating_add(proof.millis).saturating_add(millis);
            let time_of = |uses: u64, records: u64| period.saturating_mul(uses).checked_div(records);
            let expected = own.iter().filter_map(|it| it.base.expected()).max().filter(|_| is_steady);
            let due = time_of(STEADY_USES, expected.unwrap_or(0))
                .map(|it| after(it.max(2 * pause + NOTICE_MILLIS)));
            let quiet = match (busiest.base.is_sticky, contact.uses) {
                (true, 0) => time_of(STICKY_PERIODS, 1),
                (true, _) => time_of(QUIET_USES, 1),
                (false, _) => time_of(QUIET_USES, busiest.base.records),
            };
            let is_expired = !contact.is_judged && now >= after(quiet.unwrap_or(0));
            let written = own.iter().filter_map(|it| it.seen.written).min().unwrap_or(0);
            let is_proven =
                contact.uses >= proof.uses && now >= after(0).max(written.saturating_add(proof.millis));
            contact.due = due;
            if is_running && (is_proven || is_expired) {
                self.0.remove(&broker);
                flow.passed.insert(broker);
            }
        }
    }

    pub(super) fn open(&self) -> impl Iterator<Item = &Contact> {
        self.0.values()
    }
}

/// Returns the uses that a commit at `offset` shows: all that are needed if it covers records of the new build.
pub(super) fn uses_of_commit(seen: &Seen, offset: u64) -> u64 {
    if seen.met.is_some_and(|met| offset >= met.saturating_add(FIRST.uses)) { FIRST.uses } else { 1 }
}
