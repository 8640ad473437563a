//! Notices that a replica of one partition has lost records. Changing these types changes the formats of the journal and
//! the baseline.
//!
//! Kafka deletes records from the start of a log. So the partition gets a **witness**: one of the oldest records that its
//! retention time still covers. A replica that starts after the witness, and is below the size limit, has deleted too much.
//!
//! | Who lacks the witness | Meaning |
//! |---|---|
//! | A follower, but not the leader | The follower has lost records, and must not lead |
//! | A leader that was not restarted | A client has deleted records |
//! | A restarted leader that is watched, and has not shrunk | The same, because `DeleteRecords` frees the space only later |
//! | Any other restarted leader | The records are gone, because followers adopt their leader's start |
//!
//! Kafka searches by timestamp only in the first segment that is new enough, which compaction or a deletion can leave
//! without records. An empty search therefore proves nothing. If records never expire, the leader's start takes the place
//! of the witness. Otherwise the report says that the topic is not checked. Only a broker that has run with a shorter
//! retention must then still start no later than its leader.
//!
//! A replica that has the witness, but is much smaller than another or than its former self, has lost a later segment.
//!
//! A replica may also lack records before its restart, as after a failed deployment whose journal is elsewhere.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};
use core::ops::Not;
use serde::{Deserialize, Serialize};

use super::{reading::InspectedReplica, retention::Retention};
use crate::{cluster::BrokerId, state::BASE_BYTES};

/// The longest time between two readings of a log that is being watched.
const WATCHED_MILLIS: u64 = 60_000;

/// Sizes may differ by a tenth, and at most by this: a quarter of a segment of the default size.
const MAX_TOLERANCE_BYTES: u64 = 256 << 20;

/// What is known about one partition.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Log {
    #[serde(skip_serializing_if = "Option::is_none")]
    witness: Option<Witness>,
    /// The leader's size in the last two readings. A deletion can fall between the requests of one reading.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    sizes: Vec<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    previous: Option<LeaderReading>,
    /// The replicas before their restart. Only these are judged.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) former: BTreeMap<BrokerId, Former>,
    /// The replicas that seemed to lack records in the last reading. Its requests may have straddled an election.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(super) suspected: BTreeSet<BrokerId>,
    /// The replicas that lack records which another has, with the evidence.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) lost: BTreeMap<BrokerId, String>,
    /// The restarted brokers that have lost records which no replica has, with the evidence.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) gone: BTreeMap<BrokerId, String>,
    /// Whether records were deleted on a restarted leader in the way that a client does it.
    #[serde(skip_serializing_if = "Not::not")]
    pub(super) is_trimmed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Witness {
    offset: u64,
    millis: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct LeaderReading {
    leader: BrokerId,
    is_restarted: bool,
    at_millis: u64,
    start: u64,
}

/// A replica before its restart. What it lacked then is not blamed on the build.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Former {
    start: u64,
    /// The offset of the witness, or else the start.
    kept: u64,
    bytes: u64,
    /// The difference between the largest replica and the smallest. Each frees deleted segments in its own time.
    spread: u64,
    /// Its smallest size since the restart.
    pub(super) least: u64,
    /// The bytes that it lacked when it was last judged without a loss, or when the loss was found.
    lacked: u64,
}

/// The replicas of one partition that answered in one round.
pub(super) struct Answers<'a> {
    pub(super) replicas: Vec<(BrokerId, &'a InspectedReplica)>,
    pub(super) leader: BrokerId,
    pub(super) retention: Retention,
    /// Whether a client deletes the topic's records. A former leader can then be ahead of its successor.
    pub(super) is_purged: bool,
    /// The brokers that have run with another cleanup policy. Any shortfall of theirs is a loss.
    pub(super) distrusted: &'a BTreeSet<BrokerId>,
    /// The brokers that have run with a shorter retention for this topic until this round.
    pub(super) shortened: &'a [BrokerId],
    pub(super) at_millis: u64,
}

/// Returns one broker's answer among those for a partition.
pub(super) fn replica_on<'a>(
    replicas: &[(BrokerId, &'a InspectedReplica)],
    broker: BrokerId,
) -> Option<&'a InspectedReplica> {
    replicas.iter().find(|(id, _)| *id == broker).map(|(_, replica)| *replica)
}

impl Answers<'_> {
    fn of(&self, broker: BrokerId) -> Option<&InspectedReplica> {
        replica_on(&self.replicas, broker)
    }

    pub(super) fn start(&self, broker: BrokerId) -> Option<u64> {
        self.of(broker)?.start
    }

    pub(super) fn bytes(&self, broker: BrokerId) -> Option<u64> {
        self.of(broker)?.bytes
    }

    /// Returns the size of the largest replica that starts no earlier than this offset.
    fn largest(&self, start: u64) -> u64 {
        let later = self.replicas.iter().filter(|(_, it)| it.start >= Some(start));
        later.filter_map(|(_, it)| it.bytes).max().unwrap_or(0)
    }

    /// Returns whether a replica starts no later than its leader, and is about as large.
    fn equals_leader(&self, broker: BrokerId) -> bool {
        let sizes = self.bytes(broker).zip(self.bytes(self.leader));
        self.start(broker) <= self.start(self.leader)
            && sizes.is_none_or(|(own, led)| !is_far_below(own, led))
    }

    /// Returns whether the size limit may explain what a replica has deleted.
    fn is_full(&self, broker: BrokerId) -> bool {
        self.retention.is_full(self.bytes(broker)).unwrap_or(true)
    }
}

/// Returns whether a size is so far below another that a follower's lag does not explain it.
fn is_far_below(bytes: u64, other: u64) -> bool {
    bytes < other - (other / 10).min(MAX_TOLERANCE_BYTES)
}

impl Former {
    /// Returns whether the replica has been much smaller than both its former size and this one.
    fn has_regrown(&self, bytes: u64) -> bool {
        is_far_below(self.least, self.bytes.min(bytes))
    }
}

impl Log {
    pub(super) fn has_witness(&self, retention: Retention, at_millis: u64) -> bool {
        self.witness.is_some_and(|it| retention.keeps(it.millis, at_millis))
    }

    /// Returns whether the leader has reached the size limit, which can delete the witness at any time.
    pub(super) fn is_full(&self, retention: Retention) -> bool {
        retention.is_full(self.sizes.first().copied()) == Some(true)
    }

    /// Returns whether the leader has data, but has found no witness in it.
    pub(super) fn lacks_witness(&self) -> bool {
        // A search and a size of the same round may have a write between them, so this takes two rounds.
        self.witness.is_none() && self.sizes.len() > 1 && !self.sizes.contains(&0)
    }

    /// Returns an offset that every replica must have, if one is known.
    fn kept_offset(&self, retention: Retention, leader_start: Option<u64>) -> Option<u64> {
        match self.witness {
            Some(witness) => Some(witness.offset),
            None if retention.never_expires() => leader_start,
            None => None,
        }
    }

    /// Follows the leader's start offset. Returns whether a client has deleted records that the topic's limits cover.
    pub(super) fn take_leader(&mut self, answers: &Answers<'_>, is_restarted: bool) -> bool {
        let leader = answers.leader;
        let Some((own, start)) = answers.of(leader).zip(answers.start(leader)) else { return false };
        if !self.has_witness(answers.retention, answers.at_millis) {
            self.witness = None;
        }
        let had_witness = self.witness.is_some();
        let deleted = self
            .kept_offset(answers.retention, self.previous.map(|it| it.start))
            .filter(|kept| start > *kept);
        if deleted.is_some() || !had_witness {
            self.witness =
                own.record_offset.zip(own.record_millis).map(|(offset, millis)| Witness { offset, millis });
        }
        // Over a longer time, new records hide that the log has shrunk.
        let previous = self.previous.filter(|it| {
            (it.leader, it.is_restarted) == (leader, is_restarted)
                && answers.at_millis.saturating_sub(it.at_millis) <= WATCHED_MILLIS
        });
        let is_trimmed = previous.is_some_and(|it| start > it.start)
            && own.bytes.is_some_and(|bytes| self.sizes.iter().all(|earlier| bytes >= *earlier));
        match deleted {
            _ if answers.is_full(leader) || answers.is_purged => false,
            // Kafka's search finds no witness while whole segments before the start wait to be freed.
            None => is_trimmed && !had_witness,
            Some(_) if !is_restarted => true,
            Some(_) if is_trimmed => {
                self.is_trimmed = true;
                true
            }
            Some(kept) => {
                let evidence = format!("its log starts at offset {start}, and should have {kept}");
                self.gone.entry(leader).or_insert(evidence);
                false
            }
        }
    }

    /// Remembers the leader's answer. Call this last.
    pub(super) fn take_size(&mut self, answers: &Answers<'_>, is_restarted: bool) {
        let Answers { leader, at_millis, .. } = *answers;
        if let Some((start, bytes)) = answers.start(leader).zip(answers.bytes(leader)) {
            self.sizes.insert(0, bytes);
            self.sizes.truncate(2);
            self.previous = Some(LeaderReading { leader, is_restarted, at_millis, start });
        }
    }

    /// Records a replica whose broker has not been restarted.
    pub(super) fn remember(&mut self, broker: BrokerId, answers: &Answers<'_>) {
        if let Some(start) = answers.start(broker) {
            let bytes = answers.bytes(broker).unwrap_or(0);
            let smallest = answers.replicas.iter().filter_map(|(_, it)| it.bytes).fold(bytes, u64::min);
            let spread = answers.largest(start).saturating_sub(smallest);
            self.former.insert(
                broker,
                Former {
                    start,
                    kept: self.witness.map_or(start, |it| it.offset),
                    bytes,
                    spread,
                    least: bytes,
                    lacked: 0,
                },
            );
        }
    }

    /// Returns the evidence that a replica lacks records which its leader has, without knowing its former self.
    fn earlier_loss(&self, broker: BrokerId, answers: &Answers<'_>) -> Option<String> {
        if answers.is_purged || answers.is_full(broker) {
            return None;
        }
        let (start, bytes, led) =
            (answers.start(broker)?, answers.bytes(broker)?, answers.bytes(answers.leader)?);
        // The leader's earlier sizes allow for a follower's lag.
        let led = self.sizes.iter().copied().fold(led, u64::min);
        let leader_start = answers.start(answers.leader)?;
        let kept = self.kept_offset(answers.retention, Some(leader_start));
        let is_cut = kept.is_some_and(|kept| start > kept.max(leader_start));
        let lacks_records = if answers.retention.is_volatile() {
            is_cut && answers.retention.never_expires() && is_far_below(bytes, led)
        } else if start == 0 {
            // Nothing has expired, so all replicas must be alike.
            led > BASE_BYTES && is_far_below(bytes, led)
        } else if is_cut {
            is_far_below(bytes, led)
        } else if start > leader_start && kept.is_some() {
            // It has only deleted expired records before its leader did.
            false
        } else {
            // Replicas roll and delete their segments at different times, so only a large gap tells.
            bytes.saturating_add(answers.retention.segment_bytes) < led / 2
        };
        lacks_records.then(|| format!("it had only {bytes} of {led} bytes even before its restart"))
    }

    /// Checks an in-sync replica whose broker has not been restarted. Returns whether it seems to lack records.
    pub(super) fn judge_before_restart(&mut self, broker: BrokerId, answers: &Answers<'_>) -> bool {
        let evidence = self.earlier_loss(broker, answers);
        let lacks_records = evidence.is_some();
        if lacks_records {
            self.former.remove(&broker);
        }
        self.conclude(broker, evidence);
        lacks_records
    }

    /// Decides whether an in-sync replica lacks records. Without an answer, the earlier decision stays.
    pub(super) fn judge(&mut self, broker: BrokerId, answers: &Answers<'_>) {
        let Some((start, leader_start)) = answers.start(broker).zip(answers.start(answers.leader)) else {
            return;
        };
        let former = self.former.get(&broker).copied().unwrap_or_default();
        let is_lost = self.lost.contains_key(&broker);
        let compares_sizes = self.witness.is_some() && !answers.retention.is_compacted;
        if is_lost && !compares_sizes && !answers.equals_leader(broker) {
            return;
        }
        if is_lost && former == Former::default() && self.earlier_loss(broker, answers).is_some() {
            return;
        }
        let mut kept = self.kept_offset(answers.retention, Some(leader_start));
        // A suspicion is confirmed in the next round, when the shorter retention may no longer be known.
        let is_suspect = answers.shortened.contains(&broker) || self.suspected.contains(&broker);
        if is_suspect && !self.has_witness(answers.retention, answers.at_millis) {
            kept = Some(leader_start);
        }
        let evidence = match kept {
            _ if answers.is_full(broker) || answers.is_purged && !is_lost => None,
            Some(kept) if start > kept.max(former.start).max(leader_start) => {
                Some(format!("its log starts at offset {start}, and the leader's at {leader_start}"))
            }
            Some(_) if compares_sizes => {
                let Some(bytes) = answers.bytes(broker) else { return };
                self.judge_size(broker, start, bytes, answers)
            }
            _ => None,
        };
        self.conclude(broker, evidence);
    }

    /// Records a loss once two readings in a row have shown it.
    fn conclude(&mut self, broker: BrokerId, evidence: Option<String>) {
        let is_lost = self.lost.contains_key(&broker);
        let was_suspected = self.suspected.remove(&broker);
        match evidence {
            None => drop(self.lost.remove(&broker)),
            Some(_) if is_lost => {}
            Some(evidence) if was_suspected => drop(self.lost.insert(broker, evidence)),
            Some(_) => drop(self.suspected.insert(broker)),
        }
    }

    /// Returns the evidence that a replica is smaller than another. Records it as gone if all have shrunk alike.
    fn judge_size(
        &mut self,
        broker: BrokerId,
        start: u64,
        bytes: u64,
        answers: &Answers<'_>,
    ) -> Option<String> {
        let former = self.former.entry(broker).or_default();
        let lacked = answers.largest(start).saturating_sub(bytes);
        // A log can begin in the middle of a segment. Its size then changes only with its start, or if it is copied again.
        let is_rewritten = match self.lost.get(&broker) {
            Some(evidence) if lacked > former.lacked / 2 && lacked / 2 < former.lacked => {
                return Some(evidence.clone());
            }
            Some(_) => true,
            None => {
                former.lacked = lacked;
                start != former.start || former.has_regrown(bytes)
            }
        };
        let unused = if start > 0 && is_rewritten { answers.retention.segment_bytes } else { 0 };
        let most = bytes.saturating_add(former.spread).saturating_add(unused);
        // The leader's earlier sizes allow for a follower's lag.
        let expected = self.sizes.iter().copied().fold(answers.largest(start), u64::min);
        if is_far_below(most, expected) || answers.distrusted.contains(&broker) && most < expected {
            return Some(format!("it has {bytes} of {expected} bytes"));
        }
        if start <= former.start && is_far_below(most.max(answers.largest(start)), former.bytes) {
            self.gone
                .entry(broker)
                .or_insert(format!("it has shrunk from {} to {bytes} bytes", former.bytes));
        }
        None
    }

    /// Returns whether a replica was much smaller after its restart, and has copied the same records again.
    pub(super) fn is_copied_again(&self, broker: BrokerId, answers: &Answers<'_>) -> bool {
        let (Some(former), Some(start), Some(bytes)) =
            (self.former.get(&broker), answers.start(broker), answers.bytes(broker))
        else {
            return false;
        };
        // A broker that was down for longer than its records last also starts again from nothing.
        let has_old_records = start <= former.kept.max(former.start);
        // A compacted log shrinks and grows by itself.
        has_old_records && former.has_regrown(bytes) && (!answers.retention.is_compacted || former.least == 0)
    }
}
