//! The lease: single cases, and a seeded simulation of competing runs.

use std::collections::BTreeMap;

use podstripe::{
    api::{LeaseRequest, lease_step},
    execute::{LeaseStatus, LeaseStep, RuleLog, RuleRecord},
    java::{JavaRandom, RandomBits as _},
};

/// The rule topic.
#[derive(Default)]
struct Topic {
    records: BTreeMap<u64, RuleRecord>,
    end: u64,
}

impl Topic {
    fn append(&mut self, records: &[RuleRecord]) {
        for record in records {
            self.records.insert(self.end, record.clone());
            self.end += 1;
        }
    }

    /// Removes replaced records and tombstones below an offset.
    fn compact(&mut self, below: u64) {
        let latest: BTreeMap<String, u64> =
            self.records.range(..below).map(|(offset, it)| (it.key.clone(), *offset)).collect();
        self.records
            .retain(|offset, it| *offset >= below || latest[&it.key] == *offset && it.value.is_some());
    }

    fn read(&self) -> RuleLog {
        let mut log = RuleLog::new(self.end);
        self.records.iter().for_each(|(offset, it)| log.add(*offset, &it.key, it.value.as_deref()));
        log
    }
}

struct Run(LeaseRequest);

impl Run {
    fn new(name: &str, configure: impl FnOnce(&mut LeaseRequest)) -> Self {
        let mut request = LeaseRequest::new(RuleLog::default(), 0, name);
        (request.who, request.what, request.since) = (name.into(), "apply".into(), "noon".into());
        configure(&mut request);
        Self(request)
    }

    fn decide(&mut self, log: RuleLog, millis: u64) -> LeaseStep {
        (self.0.log, self.0.now_millis) = (log, millis);
        let step = lease_step(&self.0).expect("a step");
        self.0.state = Some(step.state.clone());
        step
    }

    /// Steps on a healthy topic until the status is not pending.
    fn settle(&mut self, topic: &mut Topic, second: u64) -> LeaseStep {
        loop {
            let step = self.decide(topic.read(), second * 1000);
            topic.append(&step.records);
            if step.status != LeaseStatus::Pending {
                return step;
            }
        }
    }
}

fn held_by(name: &str, configure: impl FnOnce(&mut LeaseRequest)) -> (Topic, Run) {
    let (mut topic, mut run) = (Topic::default(), Run::new(name, configure));
    assert_eq!(run.settle(&mut topic, 0).status, LeaseStatus::Held);
    (topic, run)
}

#[test]
fn a_second_run_is_refused_once_it_has_seen_a_renewal() {
    let ((mut topic, mut first), mut second) = (held_by("one\u{1b}[2J", |_| ()), Run::new("two", |_| ()));
    assert_eq!(second.settle(&mut topic, 500).status, LeaseStatus::Waiting);
    first.settle(&mut topic, 3);
    let step = second.settle(&mut topic, 501);
    assert_eq!(step.status, LeaseStatus::Refused);
    assert_eq!(step.message, "the lease is held by one\\u{1b}[2J for apply, since noon");
}

#[test]
fn an_abandoned_lease_is_free_after_30_seconds_of_watching() {
    let ((mut topic, mut first), mut second) = (held_by("one", |_| ()), Run::new("two", |_| ()));
    let free = (100..200).find(|now| second.settle(&mut topic, *now).status == LeaseStatus::Held);
    assert_eq!(free, Some(130));
    let step = first.settle(&mut topic, 1);
    assert_eq!((step.status, step.records.len()), (LeaseStatus::Lost, 0));
    assert!(step.message.contains("taken over by two"));
}

#[test]
fn the_time_in_which_the_topic_was_unavailable_does_not_count() {
    let ((mut topic, _), mut second) = (held_by("one", |_| ()), Run::new("two", |_| ()));
    let free = (0..20).chain(80..200).find(|now| second.settle(&mut topic, *now).status == LeaseStatus::Held);
    assert_eq!(free, Some(110));
}

#[test]
fn the_same_journal_and_a_takeover_do_not_wait() {
    let journal = |request: &mut LeaseRequest| request.journal = Some("j".into());
    let (mut topic, _) = held_by("one", journal);
    assert_eq!(Run::new("two", journal).settle(&mut topic, 0).status, LeaseStatus::Held);
    assert_eq!(Run::new("three", |it| it.take_over = true).settle(&mut topic, 0).status, LeaseStatus::Held);
}

#[test]
fn an_automatic_run_gives_way_and_lets_the_person_go_first() {
    let ((mut topic, mut enforce), mut person) =
        (held_by("enforce", |it| it.gives_way = true), Run::new("p", |_| ()));
    for now in 0..3 {
        assert_eq!(person.settle(&mut topic, now).status, LeaseStatus::Waiting);
        assert!(enforce.settle(&mut topic, now).is_wanted);
    }
    enforce.0.release = true;
    assert_eq!(enforce.settle(&mut topic, 3).status, LeaseStatus::Released);
    let mut again = Run::new("again", |it| it.gives_way = true);
    assert_eq!(again.settle(&mut topic, 3).status, LeaseStatus::Waiting);
    assert_eq!(person.settle(&mut topic, 3).status, LeaseStatus::Held);
    person.settle(&mut topic, 4);
    topic.compact(topic.end);
    let leases = topic.records.values().filter(|it| it.key.starts_with("lease/"));
    assert_eq!(leases.count(), 1, "the records of earlier terms are deleted");
}

#[test]
fn an_unreadable_record_makes_the_lease_unknown() {
    let lease = |term: u64| {
        format!(
            r#"{{"podstripeLease":1,"state":"held","term":{term},"journal":"","who":"","what":"","since":""}}"#
        )
    };
    let cases = [
        ("{".into(), "is malformed"),
        (r#"{"podstripeLease":2}"#.into(), "needs a newer podstripe"),
        (" ".repeat(300_000), "is larger than the limit"),
        (lease(1 << 60), "expected an offset from 0 to 7"),
    ];
    for (value, expected) in cases {
        let mut log = RuleLog::new(8);
        log.add(7, "lease/x", Some(&value));
        let step = Run::new("one", |it| it.take_over = true).decide(log, 0);
        assert_eq!((step.status, step.records.len()), (LeaseStatus::Unknown, 0));
        assert!(step.message.contains("offset 7") && step.message.contains(expected), "{}", step.message);
    }
}

/// What a simulated process does when it next runs.
enum Next {
    Read,
    Decide(RuleLog),
    /// Send one request that changes the cluster.
    Act,
}

struct Process {
    run: Run,
    next: Next,
    wakes: u64,
    /// The offset of its clock, and its speed in percent.
    clock: (u64, u64),
    /// The key of its latest record, which has its term.
    key: String,
    late_requests: u32,
}

#[derive(Debug, Default)]
struct Tally {
    requests: u32,
    late_requests: u32,
    lost_leases: u32,
    lost_claims: u32,
    terms: u32,
}

struct Dice(JavaRandom);

impl Dice {
    fn below(&mut self, bound: i32) -> u64 {
        self.0.next_int(bound).unsigned_abs().into()
    }

    /// Returns a delay in milliseconds, which is sometimes much longer than the lease.
    fn delay(&mut self) -> u64 {
        if self.below(40) == 0 { self.below(90_000) } else { self.below(200) }
    }

    fn process(&mut self, id: usize, now: u64) -> Process {
        let run = Run::new(&format!("run{id}"), |request| {
            request.gives_way = self.below(3) == 0;
            request.take_over = self.below(6) == 0;
            request.journal = (self.below(4) == 0).then(|| "shared".into());
        });
        let clock = (self.below(i32::MAX), 50 + self.below(150));
        Process {
            run,
            next: Next::Read,
            wakes: now + self.below(3000),
            clock,
            key: String::new(),
            late_requests: 0,
        }
    }
}

fn simulate(seed: i64, tally: &mut Tally) {
    let (mut dice, mut topic) = (Dice(JavaRandom::new(seed)), Topic::default());
    let mut processes: Vec<Process> = (0..4).map(|id| dice.process(id, 0)).collect();
    let mut writes: BTreeMap<(u64, usize), Vec<RuleRecord>> = BTreeMap::new();
    // The highest term that has been allowed to act, and its key.
    let mut newest: Option<(u64, String)> = None;
    for event in 4..1500 {
        let process = processes.iter_mut().min_by_key(|it| it.wakes).expect("a process");
        let now = process.wakes;
        while let Some(write) = writes.first_entry().filter(|it| it.key().0 <= now) {
            topic.append(&write.remove());
        }
        if dice.below(10) == 0 {
            topic.compact(topic.end.saturating_sub(dice.below(4)));
        }
        process.wakes += dice.delay();
        let mut has_ended = dice.below(150) == 0;
        match std::mem::replace(&mut process.next, Next::Read) {
            Next::Read => process.next = Next::Decide(topic.read()),
            Next::Act => {
                tally.requests += 1;
                if newest.as_ref().is_some_and(|(_, key)| *key != process.key) {
                    (process.late_requests, tally.late_requests) =
                        (process.late_requests + 1, tally.late_requests + 1);
                    assert_eq!(
                        process.late_requests, 1,
                        "seed {seed}: {} acts beside {newest:?}",
                        process.key
                    );
                }
                process.run.0.release = dice.below(12) == 0;
            }
            Next::Decide(log) => {
                let step = process.run.decide(log, process.clock.0 + now * process.clock.1 / 100);
                if step.status == LeaseStatus::Pending {
                    let is_new = process.key != step.records[0].key;
                    tally.lost_claims += u32::from(is_new && !process.key.is_empty());
                    process.key.clone_from(&step.records[0].key);
                }
                // A write may be lost. If only its reply is, the process goes on before the write arrives.
                let arrives = now + dice.delay();
                if !step.records.is_empty() && dice.below(20) > 0 {
                    writes.insert((arrives, event), step.records);
                    if dice.below(10) > 0 {
                        process.wakes = process.wakes.max(arrives);
                    }
                }
                match step.status {
                    LeaseStatus::Held => {
                        let term =
                            process.key.split('/').nth(1).and_then(|it| it.parse().ok()).expect("a term");
                        if newest.as_ref().is_none_or(|(highest, _)| *highest < term) {
                            (newest, tally.terms) = (Some((term, process.key.clone())), tally.terms + 1);
                        }
                        process.next = Next::Act;
                    }
                    LeaseStatus::Pending => {}
                    LeaseStatus::Waiting => process.wakes += 1000,
                    LeaseStatus::Unknown => panic!("seed {seed}: {}", step.message),
                    status => {
                        tally.lost_leases += u32::from(status == LeaseStatus::Lost);
                        has_ended = true;
                    }
                }
            }
        }
        if has_ended {
            *process = dice.process(event, now);
        }
    }
}

#[test]
fn two_runs_never_act_at_once_except_for_one_request_in_flight() {
    let mut tally = Tally::default();
    (0..150).for_each(|seed| simulate(seed, &mut tally));
    println!("{tally:?}");
    assert!(tally.requests > 3000 && tally.terms > 1000, "{tally:?}");
    assert!(tally.late_requests > 30 && tally.lost_leases > 100 && tally.lost_claims > 100, "{tally:?}");
}
