//! The one walk over all partitions.

use alloc::{format, string::String, sync::Arc, vec::Vec};

use super::{
    answer::Impact,
    brokers_reach::{BrokersReach, ExposureChange, Hold},
    canary_check::{CanaryChange, CanaryCheck},
    copied::Copied,
    copied_bytes::Copies,
    disk_change::Disk,
    facts::Facts,
    group_impact::GroupImpact,
    input::Input,
    logs::Logs,
    moves::{LeaderChanges, Moves},
    partition_at::PartitionAt,
    places::{PlacedTopic, Places},
    plan_time::PlanTime,
    targets::{Targets, leader_after},
    topic_epochs::Epochs,
    transition::{Mode, Transition},
};
use crate::{
    analysis::with_advice,
    analysis::{
        Condition, Counts, DirectoryCost, DirectoryMove, DirectoryMoves, Finding, FindingCode, NotChecked,
        Outage, Overview, Severity, TopicSizes, VACUOUS, ignored_rules, leader_of, min_isr,
        partitions::{
            checks::{About, marked_for_deletion},
            condition::in_sync,
        },
    },
    cluster::BrokerId,
    error::{Error, count_of, listed},
    state::{PartitionState, Row},
};

/// Bytes that a follower may fetch before a throttle slows it down (`replica.fetch.max.bytes`).
const FIRST_FETCH: u64 = 1_000_000;

/// Computes what a plan costs.
///
/// # Errors
/// `UNKNOWN_TOPIC_OR_PARTITION`, `BROKER_ID_NOT_REGISTERED`, `REASSIGNMENT_IN_PROGRESS`,
/// `PARTITION_IDS_NOT_CONTIGUOUS` for a topic of the plan that cannot be hashed, `INVALID_REQUEST` for a broker twice in
/// a replica list, `CONFLICTING_POD_RULES`, and those of logs.
pub(crate) fn impact(input: &Input<'_>) -> Result<Impact, Error> {
    let places = &Places::new(input.current);
    let facts = Facts::new(input)?;
    let targets = Targets::new(input, places, &facts)?;
    let logs = Logs::new(input.logs, places, input.sizes)?;
    let mut findings = Vec::new();
    ignored_rules(input.judge, &mut findings);
    if input.judge.eligibility().is_vacuous() {
        findings.push(Finding::new(FindingCode::VacuousIsolation, Severity::Warning, VACUOUS));
    }
    let mut walk = Walk {
        input,
        facts: &facts,
        targets: &targets,
        logs: &logs,
        mode: Mode { version: input.kafka_version, cancels: input.cancels },
        findings,
        unfinished: 0,
        moves: Moves::default(),
        leaders: LeaderChanges::default(),
        copies: Copies::default(),
        directories: Vec::new(),
        directories_unknown: false,
        disk: Disk::new(&facts),
        epochs: Epochs::new(&facts),
        before: Side::default(),
        after: Side::default(),
        in_flight: Vec::new(),
    };
    for (number, placed) in places.topics().iter().enumerate() {
        walk.topic(number, placed)?;
    }
    walk.end(places)
}

/// The cluster before or after.
#[derive(Default)]
struct Side {
    exposure: BrokersReach,
    canary: CanaryCheck,
}

/// What is the same for all partitions of a topic.
struct OfTopic<'w> {
    sizes: TopicSizes<'w>,
    number: usize,
    name: Arc<str>,
    min_isr: u32,
    /// Whether new replicas may leave out what is tiered.
    may_skip: bool,
}

struct Walk<'w> {
    input: &'w Input<'w>,
    facts: &'w Facts<'w>,
    targets: &'w Targets<'w>,
    logs: &'w Logs,
    mode: Mode,
    findings: Vec<Finding>,
    unfinished: u64,
    moves: Moves,
    leaders: LeaderChanges,
    copies: Copies,
    directories: Vec<DirectoryMove>,
    /// Whether a replica may change its directory, and nobody knows.
    directories_unknown: bool,
    disk: Disk,
    epochs: Epochs<'w>,
    before: Side,
    after: Side,
    /// Partitions that are being reassigned now.
    in_flight: Vec<PartitionAt>,
}

impl Walk<'_> {
    fn topic(&mut self, number: usize, placed: &PlacedTopic<'_>) -> Result<(), Error> {
        let PlacedTopic { topic, start } = *placed;
        let of = OfTopic {
            sizes: self.input.sizes.of(topic),
            number,
            name: topic.name.as_str().into(),
            min_isr: min_isr(topic, self.input.min_isr),
            may_skip: topic.is_tiered() && !topic.is_compacted(),
        };
        let mut all = start..start + topic.partitions.len();
        if topic.marked_for_deletion && all.any(|place| self.targets.get(place).is_some()) {
            self.findings.push(marked_for_deletion(&topic.name));
        }
        for (place, partition) in (start..).zip(&topic.partitions) {
            self.partition(&of, place, partition)?;
        }
        Ok(())
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn partition(&mut self, of: &OfTopic<'_>, place: usize, partition: &PartitionState) -> Result<(), Error> {
        let judge = self.input.judge;
        let settled = partition.settled();
        let name = || PartitionAt { topic: of.name.clone(), partition: partition.partition };
        if partition.is_moving() {
            self.in_flight.push(name());
        }
        let leader = leader_of(partition, &settled);
        let size = of.sizes.partition(partition).map(u64::cast_signed);
        let log = self.logs.get(place);
        let bytes = log.and_then(|log| log.local).or(size);
        let set = judge.set_for(&of.name, partition.partition)?;
        let is_confined = judge.confines(set);
        let is_live = |id: BrokerId| self.facts.get(id).is_some_and(|fact| !fact.offline);
        let condition = Condition::of(partition, of.min_isr, is_live);
        let before = self.hold(&partition.replicas, leader, &in_sync(partition), &condition);
        let was_misplaced = !judge.misplaced(set, &partition.target()).is_empty();
        let (mut after, mut is_misplaced) = (before, was_misplaced);
        if let Some(target) = self.targets.get(place) {
            let mut copied = log.copied().unwrap_or_else(|| Copied::of(size, of.may_skip));
            if copied.write_rate == 0 {
                // The time is a lower bound, so it counts no estimate.
                copied.write_rate = of.sizes.write_rate(partition).unwrap_or(0);
            }
            let status = |id| self.facts.status(id);
            let transition =
                Transition::new(&of.name, partition, leader, &target.replicas, self.mode, status);
            if transition.finishes {
                let target = &transition.target;
                let then = Condition::of_replicas(target, of.min_isr, is_live);
                after = self.hold(target, leader_after(leader, target), target, &then);
                is_misplaced = !judge.misplaced(set, target).is_empty();
            }
            let mut about = About { row: &target.row(), findings: &mut self.findings };
            if !self.mode.cancels {
                about.observers(&partition.observers);
            }
            if let Some(completed) = &transition.completed {
                about.completed(partition, completed, of.min_isr);
            }
            self.directory_moves(partition, of.sizes, target.row());
            self.add_costs(of, partition, &transition, &copied);
        }
        for (side, hold, is_misplaced) in
            [(&mut self.before, before, was_misplaced), (&mut self.after, after, is_misplaced)]
        {
            side.exposure.add(hold, bytes);
            side.canary.add(is_confined, is_misplaced, name);
        }
        Ok(())
    }

    /// A partition of the plan.
    fn add_costs(
        &mut self,
        of: &OfTopic<'_>,
        now: &PartitionState,
        transition: &Transition<'_>,
        copied: &Copied,
    ) {
        for block in &transition.blocks {
            let at = transition.name();
            let message = format!("{at}: {}", block.message(self.mode.version));
            self.findings.push(
                Finding::new(block.code(), Severity::Error, message)
                    .with_topic(&at.topic)
                    .with_partition(at.partition)
                    .with_brokers(block.brokers.clone()),
            );
        }
        self.unfinished += u64::from(!transition.finishes);
        let racks = self.epochs.add(of.number, transition);
        self.moves.add(transition, copied, &racks, self.facts);
        self.leaders.add(transition);
        let size_on = |broker| of.sizes.replica(now, broker).map(u64::cast_signed);
        self.copies.add(now, transition, copied, self.input.last_tiered, size_on);
        let chosen = copied.chosen(self.input.last_tiered).bytes;
        self.disk.add(transition, copied, chosen, self.facts, size_on);
    }

    /// The replicas that change their log directory, by the directories that the listing or the brokers show.
    fn directory_moves(&mut self, partition: &PartitionState, sizes: TopicSizes<'_>, row: Row<'_>) {
        let shown = partition.log_dirs.as_deref().unwrap_or_default();
        let dir_of = |broker| -> Option<String> {
            let at = partition.replicas.iter().position(|id| *id == broker)?;
            let shown = shown.get(at).cloned();
            shown.or_else(|| sizes.directory(partition, broker).map(Into::into))
        };
        let moves = DirectoryMoves::new(&row, |broker| partition.replicas.contains(&broker), dir_of);
        self.directories_unknown |= !moves.unknown.is_empty();
        for mut change in moves.known {
            change.bytes = sizes.replica(partition, change.broker).map(Into::into);
            self.directories.push(change);
        }
    }

    /// What the brokers whose exposure is wanted are to a partition.
    fn hold(
        &self,
        replicas: &[BrokerId],
        leader: Option<BrokerId>,
        in_sync: &[BrokerId],
        condition: &Condition,
    ) -> Hold {
        let is_exposed = |id: &BrokerId| self.facts.get(*id).is_some_and(|fact| fact.exposed);
        let exposed = replicas.iter().filter(|id| is_exposed(id)).count();
        if exposed == 0 {
            return Hold::default();
        }
        let is_live = |id: &&BrokerId| self.facts.get(**id).is_some_and(|fact| !fact.offline);
        let lost = in_sync.iter().filter(is_live).filter(|id| is_exposed(id)).count();
        Hold {
            any_replica: true,
            leader: leader.is_some_and(|leader| is_exposed(&leader)),
            all_replicas: exposed == replicas.len(),
            outage: Outage::of(condition, lost),
        }
    }

    /// What there is to say when all partitions are counted.
    fn end(mut self, places: &Places<'_>) -> Result<Impact, Error> {
        let Input { judge, exposed, groups, throttle, directory_throttle, usable, .. } = *self.input;
        let has_rules = !judge.eligibility().active_rules().is_empty();
        let is_endless = self.unfinished > 0 || self.copies.are_unknown();
        let time = throttle.map(|rate| PlanTime::new(&self.copies.sent, rate.get(), is_endless));
        let mut notes = Vec::new();
        if !self.in_flight.is_empty() {
            let message = format!(
                "{} being reassigned, counted with all listed replicas: {}",
                count_of("partition", self.in_flight.len()),
                listed(&self.in_flight)
            );
            notes.push(Finding::note(FindingCode::ReassignmentInFlight, message));
        }
        if throttle.is_some_and(|rate| rate.get() < FIRST_FETCH) && !self.copies.sent.is_empty() {
            let message = "each copy starts with a fetch of about 1 MB, which exceeds a throttle below 1 MB/s, so \
                 copying may be faster than estimated";
            notes.push(Finding::note(FindingCode::ThrottleOverrun, message));
        }
        let mut not_checked = judge.not_checked();
        if !self.input.current.shows_isr() {
            not_checked.push(NotChecked::IN_SYNC);
        }
        let bytes = self.copies.into_bytes();
        if !bytes.unknown.is_empty() {
            not_checked.push(NotChecked::SIZES);
        }
        if self.directories_unknown {
            not_checked.push(NotChecked::DIRECTORIES);
        }
        let counts = Counts::ordered(&mut self.findings);
        Ok(Impact {
            verdict: counts.verdict(),
            counts,
            findings: self.findings.into_iter().map(with_advice).collect(),
            causes: Vec::new(),
            overview: Overview::default(),
            disks: Vec::new(),
            unfinished: self.unfinished,
            moves: self.moves,
            leaders: self.leaders,
            bytes,
            time,
            hashes: self.epochs.hashes(places, self.targets, self.mode)?,
            groups: groups.iter().map(|group| GroupImpact::new(group, &self.epochs, places)).collect(),
            exposure: (exposed.is_some() || has_rules).then(|| ExposureChange {
                brokers: self.facts.which(|fact| fact.exposed),
                before: self.before.exposure,
                after: self.after.exposure,
            }),
            canary: has_rules.then(|| CanaryChange {
                before: self.before.canary,
                after: self.after.canary,
                podless_brokers: self.facts.which(|fact| fact.podless),
            }),
            directories: DirectoryCost::new(&self.directories, directory_throttle),
            directory_moves: self.directories,
            disk: self.disk.change(self.facts, usable),
            strays_left: self.disk.strays,
            not_checked,
            notes,
        })
    }
}
