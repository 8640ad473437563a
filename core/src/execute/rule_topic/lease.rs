//! Decides who may change a cluster.
//!
//! A claim states the end offset that its writer has read, and wins only if it lands at that offset. This is a
//! compare-and-set that any reader can verify from the record alone, whatever compaction has removed. The offset is the
//! claim's *term*, and the lease belongs to the highest term that was won.
//!
//! A holder acts only after it has written a renewal and read it back. Clocks decide only when a lease counts as
//! abandoned: a contender must itself watch it stay unrenewed.

use alloc::{format, string::String, vec, vec::Vec};
use serde::{Deserialize, Serialize, de::DeserializeOwned};

use super::{
    lease_record::{LeaseRecord, PREFIX, State},
    log::{RuleLog, RuleRecord, Stored},
    mark::Demotions,
    publication::{is_first_lease, rule_record},
};
use crate::{
    error::{Error, ErrorCode},
    state::Published,
    value::{ToJson as _, cut},
};

/// How long a contender must watch a lease stay unrenewed.
const EXPIRY_MILLIS: u64 = 30_000;
/// After a longer gap between two reads, the watch starts again, because the holder may have been cut off too.
const GAP_MILLIS: u64 = 5_000;

/// Request for [`lease_step`](crate::api::lease_step).
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent option")]
pub struct LeaseRequest {
    /// The rule topic, read just now to its end.
    pub log: RuleLog,
    /// The time in milliseconds on a monotonic clock of this process.
    pub now_millis: u64,
    /// A random id of this process's run.
    pub run: String,
    /// The `state` of the previous step, if there was one.
    pub state: Option<String>,
    /// An id that only runs with the same journal share. They take over at once, so the driver must lock the journal.
    pub journal: Option<String>,
    /// Who runs, for other runs to display.
    pub who: String,
    /// What the run does, for other runs to display.
    pub what: String,
    /// When the run began, for other runs to display.
    pub since: String,
    /// Whether the run is automatic, and so gives way to those that are not.
    pub gives_way: bool,
    /// Whether to take the lease even from a run that is alive.
    pub take_over: bool,
    /// Whether to give the lease up.
    pub release: bool,
    /// The `demotions` of a deployment's latest step, to be recorded with the next renewal or the release.
    pub demotions: Option<String>,
    /// Whether the run has just created the topic. It then records that there is no rule, which would otherwise seem lost.
    pub is_new_topic: bool,
}

impl LeaseRequest {
    /// Creates the first request of a run.
    #[must_use]
    pub fn new(log: RuleLog, now_millis: u64, run: impl Into<String>) -> Self {
        Self { log, now_millis, run: run.into(), ..Self::default() }
    }
}

/// The status of a run's lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum LeaseStatus {
    /// Write the records, read the topic, and call again at once.
    Pending,
    /// The run may send one request that changes the cluster. Call again before the next, and at least every 3 s.
    Held,
    /// Another run may still hold the lease. Call again in a second.
    Waiting,
    /// Another run holds the lease, and is alive.
    Refused,
    /// Another run has taken the lease, so this one must stop.
    Lost,
    /// The run no longer holds the lease once the records are written.
    Released,
    /// A record of the lease cannot be read.
    Unknown,
}

/// The next step of taking, keeping or releasing the lease.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct LeaseStep {
    /// The status of the lease.
    pub status: LeaseStatus,
    /// What is happening. It names the other run, if there is one.
    pub message: String,
    /// The records to write in one batch with `acks=all`. Never send them twice; call again instead.
    pub records: Vec<RuleRecord>,
    /// Whether another run waits for this one to give way.
    pub is_wanted: bool,
    /// The state to pass to the next call. It is valid only within this process.
    pub state: String,
}

/// What a run remembers between two steps.
#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Memory {
    /// The number of keys used so far. A key is never used twice, so that a late record cannot replace a winning one.
    attempts: u64,
    /// The key of the latest claim.
    key: Option<String>,
    /// Whether that claim was seen to win.
    has_won: bool,
    /// The end offset when the unconfirmed claim or renewal was written.
    pending: Option<u64>,
    watch: Option<Watch>,
}

/// Another run's record, and how long it has been seen unchanged.
#[derive(Clone, Copy, Serialize, Deserialize)]
struct Watch {
    term: u64,
    offset: u64,
    first_seen: u64,
    last_seen: u64,
    /// Whether this run has seen the term renewed.
    is_alive: bool,
}

type Entry<'l> = (Stored<'l>, LeaseRecord);

/// Returns what a run must do next to take, keep or release the lease of a cluster.
///
/// # Errors
/// Returns `INVALID_REQUEST` if `state` or `demotions` is not that of an earlier step.
pub fn lease_step(request: &LeaseRequest) -> Result<LeaseStep, Error> {
    let memory: Option<Memory> = parsed("state", request.state.as_deref())?;
    let demotions: Option<Demotions> = parsed("demotions", request.demotions.as_deref())?;
    let mut turn =
        Turn { request, memory: memory.unwrap_or_default(), records: Vec::new(), is_wanted: false };
    let leases = request.log.stored().filter(|it| it.key.starts_with(PREFIX));
    let entries: Result<Vec<Entry<'_>>, String> = leases.map(|it| Ok((it, LeaseRecord::read(it)?))).collect();
    let (status, message) = match entries {
        Ok(entries) => turn.decide(&entries),
        Err(problem) => (LeaseStatus::Unknown, problem),
    };
    let Turn { memory, mut records, is_wanted, .. } = turn;
    // The first holder writes its own rule if it publishes. A later one finishes what the first has left undone.
    let writes_no_rule = request.is_new_topic || !memory.key.as_deref().is_some_and(is_first_lease);
    if status == LeaseStatus::Held && writes_no_rule && request.log.awaits_first_rule() {
        records.push(rule_record(&Published::default()));
    }
    // A cancellation does not wait for the lease, so it may have to write these when it ends.
    if let Some(demotions) = demotions
        && matches!(status, LeaseStatus::Held | LeaseStatus::Released)
        && let Ok(Some(published)) = request.log.publication()
    {
        records.extend(demotions.records(&published));
    }
    Ok(LeaseStep { status, message, records, is_wanted, state: memory.to_json() })
}

/// Reads a text that an earlier step has returned.
fn parsed<T: DeserializeOwned>(field: &'static str, text: Option<&str>) -> Result<Option<T>, Error> {
    text.map(serde_json::from_str).transpose().map_err(|_| {
        let message = format!("{field}: expected the {field} of the previous step");
        Error::new(ErrorCode::InvalidRequest, message).with_field(field)
    })
}

struct Turn<'r> {
    request: &'r LeaseRequest,
    memory: Memory,
    records: Vec<RuleRecord>,
    is_wanted: bool,
}

impl Turn<'_> {
    fn decide(&mut self, entries: &[Entry<'_>]) -> (LeaseStatus, String) {
        let winners = entries.iter().filter(|(stored, record)| record.has_won(stored.offset));
        let top = winners.max_by_key(|(stored, record)| (record.term, stored.offset));
        let waiter = top.and_then(|(_, top)| {
            let waiters = entries.iter().filter(|(_, it)| it.state == State::Waiting && it.term == top.term);
            waiters.max_by_key(|(stored, _)| stored.offset)
        });
        let own = top.filter(|(it, record)| {
            Some(it.key) == self.memory.key.as_deref() && record.state != State::Released
        });
        if self.request.release {
            if let Some((stored, record)) = own {
                self.write(stored.key.into(), State::Released, record.term);
            }
            self.memory = Memory { attempts: self.memory.attempts, ..Memory::default() };
            return (LeaseStatus::Released, "the lease is released".into());
        }
        match (own, top) {
            (Some(own), _) => self.keep(own, entries, waiter),
            (None, Some((_, other))) if self.memory.has_won => {
                (LeaseStatus::Lost, format!("the lease was taken over by {}", other.run()))
            }
            (None, None) if self.memory.has_won => {
                (LeaseStatus::Lost, "the lease's record was deleted".into())
            }
            (None, Some(top)) if !self.request.take_over => self.contend(top, waiter),
            (None, _) => self.claim(),
        }
    }

    /// Confirms a renewal that has arrived, or asks for one.
    fn keep(
        &mut self,
        (own, record): &Entry<'_>,
        entries: &[Entry<'_>],
        waiter: Option<&Entry<'_>>,
    ) -> (LeaseStatus, String) {
        (self.memory.has_won, self.is_wanted) = (true, self.request.gives_way && waiter.is_some());
        if self.memory.pending.take().is_some_and(|end| own.offset >= end) {
            let wanted = waiter.map(|(_, it)| format!(", and is wanted by {}", it.run())).unwrap_or_default();
            return (LeaseStatus::Held, format!("the lease is held{wanted}"));
        }
        self.memory.pending = Some(self.request.log.end);
        self.write(own.key.into(), State::Held, record.term);
        // Only records that can never matter again are deleted, so a tombstone that arrives late is harmless.
        let is_obsolete = |(it, other): &&Entry<'_>| {
            other.term < record.term || other.state == State::Claim && !other.has_won(it.offset)
        };
        if !self.request.log.awaits_first_rule() {
            let obsolete = entries.iter().filter(is_obsolete);
            self.records.extend(obsolete.map(|(it, _)| RuleRecord::tombstone(it.key)));
        }
        (LeaseStatus::Pending, "renewing the lease".into())
    }

    fn contend(&mut self, top: &Entry<'_>, waiter: Option<&Entry<'_>>) -> (LeaseStatus, String) {
        let is_own = |record: &LeaseRecord| record.journal == self.journal();
        let is_free = top.1.state == State::Released || is_own(&top.1);
        let first_in_line = waiter.filter(|(_, it)| self.request.gives_way && !is_own(it));
        let Some((stored, other)) = (if is_free { first_in_line } else { Some(top) }) else {
            return self.claim();
        };
        let watch = self.watch(other.term, stored.offset);
        if watch.last_seen.saturating_sub(watch.first_seen) >= EXPIRY_MILLIS {
            return self.claim();
        }
        if other.state == State::Waiting {
            return (LeaseStatus::Waiting, format!("the lease is wanted by {}", other.run()));
        }
        let held = format!("the lease is held by {}", other.run());
        if other.gives_way && !self.request.gives_way {
            if waiter.is_none() {
                let key = self.new_key(other.term);
                self.write(key, State::Waiting, other.term);
            }
            return (LeaseStatus::Waiting, format!("{held}; waiting for it to give way"));
        }
        if watch.is_alive {
            return (LeaseStatus::Refused, held);
        }
        let seconds = EXPIRY_MILLIS / 1000;
        (LeaseStatus::Waiting, format!("{held}; it expires if that run stays silent for {seconds} s"))
    }

    /// Records that another run's record was seen now.
    fn watch(&mut self, term: u64, offset: u64) -> Watch {
        let now = self.request.now_millis;
        let fresh = Watch { term, offset, first_seen: now, last_seen: now, is_alive: false };
        let watch = match self.memory.watch.filter(|earlier| earlier.term == term) {
            Some(earlier) if earlier.offset != offset => Watch { is_alive: true, ..fresh },
            Some(earlier) if now.checked_sub(earlier.last_seen).is_some_and(|gap| gap <= GAP_MILLIS) => {
                Watch { last_seen: now, is_alive: false, ..earlier }
            }
            _ => fresh,
        };
        *self.memory.watch.insert(watch)
    }

    /// Writes a claim. If it fails, the topic may be closed to the holder too, so the watch starts again.
    fn claim(&mut self) -> (LeaseStatus, String) {
        let term = self.request.log.end;
        let key = self.new_key(term);
        (self.memory.key, self.memory.pending, self.memory.watch) = (Some(key.clone()), Some(term), None);
        self.write(key, State::Claim, term);
        (LeaseStatus::Pending, "claiming the lease".into())
    }

    fn new_key(&mut self, term: u64) -> String {
        self.memory.attempts = self.memory.attempts.saturating_add(1);
        format!("{PREFIX}{term}/{}-{}", self.request.run, self.memory.attempts)
    }

    fn journal(&self) -> &str {
        self.request.journal.as_deref().unwrap_or(&self.request.run)
    }

    fn write(&mut self, key: String, state: State, term: u64) {
        let LeaseRequest { who, what, since, gives_way, .. } = self.request;
        let (who, what, since) = (cut(who).into(), cut(what).into(), cut(since).into());
        let record = LeaseRecord {
            state,
            term,
            journal: self.journal().into(),
            who,
            what,
            since,
            gives_way: *gives_way,
        };
        self.records = vec![RuleRecord { key, value: Some(record.to_value()) }];
    }
}
