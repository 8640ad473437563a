//! The costs of a plan in words. A cost that the plan does not have gets no line.

use alloc::{format, string::String, vec::Vec};
use core::num::NonZeroU64;

use super::{answer::Impact, canary_check::CanaryCheck};
use crate::{
    analysis::{MEGABYTE, Overview, OverviewLine, Problems, Severity, duration_text, size_text},
    error::{count_of, joined, named},
    state::WriteRates,
    value::Decimal,
};

impl Impact {
    /// Writes the overview, once the findings and causes are complete.
    pub(crate) fn summarize(&mut self, throttle: Option<NonZeroU64>, rates: Option<&WriteRates>) {
        let copied = self.moves.replica_adds + self.moves.replica_continues;
        let lines = [
            self.copies(),
            self.tiered(),
            OverviewLine::removals(self.moves.replica_removes, copied),
            OverviewLine::fullest_disk(&self.disks),
            self.time(throttle),
            throttle.and(rates).filter(|_| copied > 0).map(OverviewLine::measured_writes),
            self.leader_changes(),
            OverviewLine::coordinators(
                self.leaders.group_coordinators,
                self.leaders.transaction_coordinators,
                self.leaders.share_coordinators,
            ),
            self.groups(),
            self.exposure(),
            self.isolation(),
            self.directories(),
            self.strays(),
        ];
        let problems = Problems { findings: &self.findings, causes: &self.causes };
        let subject = match copied {
            0 => "the plan copies nothing between brokers".into(),
            count => format!("the plan copies {}", count_of("replica", count)),
        };
        let lines: Vec<_> = lines.into_iter().flatten().collect();
        self.overview =
            Overview::new(problems.verdict(&subject, &lines), lines, self.not_checked.clone(), problems);
    }

    fn copies(&self) -> Option<OverviewLine> {
        let moves = &self.moves;
        let mut parts = Vec::new();
        if moves.replica_adds > 0 {
            parts.push(count_of("replica", moves.replica_adds));
        }
        if moves.replica_continues > 0 {
            parts.push(format!("the rest of {} in progress", count_of("replica", moves.replica_continues)));
        }
        let lacks_sizes = !self.bytes.unknown.is_empty();
        (!parts.is_empty()).then(|| OverviewLine::copies(&joined(&parts), self.bytes.full_local, lacks_sizes))
    }

    fn tiered(&self) -> Option<OverviewLine> {
        let bytes = &self.bytes;
        let shorter = bytes.last_tiered.filter(|it| Some(*it) != bytes.full_local);
        let mut parts = Vec::new();
        if !bytes.retry_first.is_empty() {
            let replicas = count_of("replica", bytes.retry_first.len());
            parts.push(format!("{replicas} will retry until the leader has the remote log state"));
        }
        if shorter.is_some() {
            parts.push("starting from the last tiered offset copies only".into());
        }
        (!parts.is_empty()).then(|| OverviewLine::new("tiered", parts.join("; ")).with_size(" ", shorter))
    }

    fn time(&self, throttle: Option<NonZeroU64>) -> Option<OverviewLine> {
        let never = |why: String| OverviewLine::new("time", format!("never completes: {why}"));
        if self.unfinished > 0 {
            let line = never(format!("{} cannot finish", count_of("partition", self.unfinished)));
            return Some(line.marked(Some(Severity::Error)));
        }
        if self.moves.replica_adds + self.moves.replica_continues == 0 || self.bytes.full_local.is_none() {
            return None;
        }
        let rate = format!("{}/s per broker", size_text(throttle?.get().into()));
        let time = self.time.as_ref()?;
        let Some(seconds) = time.paced_seconds.or(time.seconds).map(Decimal::get) else {
            let enough = time.sufficient_throttle?.get() / MEGABYTE;
            let why =
                format!("at {rate}, producers write faster than replicas are copied; {enough}MB/s is enough");
            return Some(never(why).marked(Some(Severity::Error)));
        };
        let at_once = match time.seconds.map(Decimal::get) {
            None => " with apply; Kafka's tool starts all moves at once, and would never finish".into(),
            Some(longer) if longer > seconds + seconds / 10 => {
                format!(" with apply, and {} with Kafka's tool", duration_text(longer))
            }
            Some(_) => String::new(),
        };
        Some(OverviewLine::new("time", format!("at least {} at {rate}{at_once}", duration_text(seconds))))
    }

    fn leader_changes(&self) -> Option<OverviewLine> {
        let forced = self.leaders.forced_changes;
        if self.leaders.preferred_changed > 0 || forced == 0 {
            return OverviewLine::preferred_leaders(self.leaders.preferred_changed);
        }
        let get = if forced == 1 { "gets" } else { "get" };
        let partitions = count_of("partition", forced);
        let text = format!("{partitions} {get} another leader, because the current one loses its replica");
        Some(OverviewLine::new("leaders", text))
    }

    fn groups(&self) -> Option<OverviewLine> {
        let affected = self.groups.iter().filter(|it| it.on_start || it.on_finish);
        let count = affected.clone().count();
        let often = match affected.filter_map(|it| it.max_bumps).max() {
            Some(most @ 2..) => format!(", each up to {most} times"),
            _ => String::new(),
        };
        let all = count_of("consumer group", self.groups.len());
        (count > 0).then(|| OverviewLine::new("groups", format!("{count} of {all} may rebalance{often}")))
    }

    fn exposure(&self) -> Option<OverviewLine> {
        let exposure = self.exposure.as_ref().filter(|it| it.before.any_replica != it.after.any_replica)?;
        let before = exposure.before.any_replica;
        let after = exposure.after.any_replica;
        let text = format!(
            "a bad build on {} can reach {} now, and {after} afterwards",
            named(&exposure.brokers),
            count_of("partition", before)
        );
        Some(OverviewLine::new("exposure", text).marked((after > before).then_some(Severity::Info)))
    }

    fn isolation(&self) -> Option<OverviewLine> {
        let canary = self.canary.as_ref()?;
        let violations = |check: &CanaryCheck| check.canary_outside.len() + check.ordinary_inside.len();
        let before = violations(&canary.before);
        let after = violations(&canary.after);
        let have = if before == 1 { "has" } else { "have" };
        let text = format!(
            "{} {have} replicas in the wrong pod now, and {after} afterwards",
            count_of("partition", before)
        );
        (before != after)
            .then(|| OverviewLine::new("isolation", text).marked((after > before).then_some(Severity::Error)))
    }

    fn directories(&self) -> Option<OverviewLine> {
        let seconds = self.directories.as_ref()?.seconds;
        let time = seconds.map(|it| format!(" in at least {}", duration_text(it.get()))).unwrap_or_default();
        let replicas = count_of("replica", self.directory_moves.len());
        let line = OverviewLine::new("directories", format!("{replicas} will move within a broker{time}"));
        Some(line.with_size(", ", total(self.directory_moves.iter().map(|it| it.bytes))))
    }

    fn strays(&self) -> Option<OverviewLine> {
        let replicas = count_of("old replica", self.strays_left.len());
        let line = OverviewLine::new(
            "strays",
            format!("{replicas} will stay on the disks of brokers that are down"),
        );
        (!self.strays_left.is_empty())
            .then(|| line.with_size(", ", total(self.strays_left.iter().map(|it| it.size))))
    }
}

/// Returns the sum of the known sizes, or `None` if none is known.
fn total(sizes: impl Iterator<Item = Option<Decimal>>) -> Option<Decimal> {
    sizes.flatten().map(Decimal::get).reduce(i128::saturating_add).map(Decimal::from)
}
