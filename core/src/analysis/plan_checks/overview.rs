//! The lines and figures that say what a plan changes and costs. The planners and `validate` share them.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::diff::{BrokerChange, DiffSummary};
use crate::{
    analysis::{
        BrokerDisk, BusiestLeader, Coordinates, Judge, Leadership, OverviewFigure, OverviewLine, Severity,
        Sizes, Topics,
        audit::leaders::TOO_BUSY,
        fair_share::tolerance::{FAIR, FAR_ABOVE, tiny_bytes},
        leader_of, located, percent_tenths,
        redundancy::added_rack_outage,
        size_text,
    },
    cluster::BrokerId,
    error::{count_of, named},
    sorting::OrderBy as _,
    state::{ClusterState, PlanGoal, Row, missing},
    value::Decimal,
    value::brief,
};

/// A plan with its effect on the whole cluster.
pub(crate) struct PlanEffect<'a> {
    pub(crate) rows: &'a [Row<'a>],
    pub(crate) goal: &'a PlanGoal,
    pub(crate) judge: &'a Judge<'a>,
    pub(crate) current: &'a ClusterState,
    pub(crate) sizes: &'a Sizes,
    /// The cluster's `min.insync.replicas`.
    pub(crate) min_isr: Option<u32>,
    pub(crate) summary: &'a DiffSummary,
    /// Sorted by id, as `disks` is.
    pub(crate) brokers: &'a [BrokerChange],
    pub(crate) disks: &'a [BrokerDisk],
}

/// What a plan changes and costs.
#[derive(Default)]
pub(crate) struct Description {
    pub(crate) lines: Vec<OverviewLine>,
    pub(crate) figures: Vec<OverviewFigure>,
}

/// The size of the replicas that a plan copies.
#[derive(Clone, Copy)]
struct CopySize {
    /// The sum of the known sizes, or `None` if there are none.
    bytes: Option<i128>,
    lacks_sizes: bool,
}

/// The load of a broker that has replicas after a plan: its bytes, or else its replicas.
struct Growth<'a> {
    broker: BrokerId,
    pod: Option<&'a str>,
    before: i128,
    after: i128,
    /// `after` relative to its capacity, if all capacities are known.
    level: i128,
}

impl PlanEffect<'_> {
    /// Returns the figures and the lines, without the lines that would report no change.
    pub(crate) fn describe(&self) -> Description {
        let topics = Topics::named_in(self.rows, Some(self.current));
        let size = self.copy_size(&topics);
        let lines = [
            self.copies(size),
            OverviewLine::removals(self.summary.replicas_removed, self.summary.replicas_added),
            self.leaders(&topics),
            self.coordinators(&topics),
            self.busiest_leader(&topics),
            OverviewLine::fullest_disk(self.disks),
            self.side_effect(),
            self.rack_failure(&topics),
        ];
        Description { lines: lines.into_iter().flatten().collect(), figures: self.figures(size) }
    }

    /// A drain also reorders the partitions that it moves, so more leaders change than its brokers had.
    fn leaders(&self, topics: &Topics<'_>) -> Option<OverviewLine> {
        let line = OverviewLine::preferred_leaders(self.summary.preferred_leader_changes)?;
        if self.goal.empties.is_empty() {
            return Some(line);
        }
        let keeps_old_leader_as_follower = |row: &&Row<'_>| {
            let old = located(topics, row).and_then(|(_, now)| now.target().first().copied());
            row.replicas.iter().skip(1).any(|id| Some(*id) == old)
        };
        Some(match self.rows.iter().filter(keeps_old_leader_as_follower).count() {
            0 => line,
            count => {
                OverviewLine::new(line.label, format!("{}, {count} of them to even out the load", line.text))
            }
        })
    }

    /// Counts the coordinators that move with their partition's preferred leader, which `apply` elects.
    fn coordinators(&self, topics: &Topics<'_>) -> Option<OverviewLine> {
        let moved = |kind: Coordinates| {
            let rows = self.rows.iter().filter(|row| Coordinates::of(row.topic) == Some(kind));
            let changes_leader = |row: &&Row<'_>| {
                located(topics, row)
                    .is_some_and(|(_, now)| leader_of(now, &now.replicas) != row.replicas.first().copied())
            };
            rows.filter(changes_leader).count() as u64
        };
        OverviewLine::coordinators(
            moved(Coordinates::Groups),
            moved(Coordinates::Transactions),
            moved(Coordinates::Shares),
        )
    }

    fn copies(&self, size: CopySize) -> Option<OverviewLine> {
        let added = self.summary.replicas_added;
        if added == 0 {
            return (self.summary.partitions_order_only > 0)
                .then(|| {
                    OverviewLine::new(
                        "copies",
                        "no data; replicas are only reordered, and apply elects the new leaders",
                    )
                })
                .filter(|_| self.summary.replicas_removed == 0);
        }
        Some(OverviewLine::copies(&count_of("replica", added), size.bytes.map(Into::into), size.lacks_sizes))
    }

    fn copy_size(&self, topics: &Topics<'_>) -> CopySize {
        let mut total = CopySize { bytes: None, lacks_sizes: false };
        for row in self.rows {
            let Some((topic, now)) = located(topics, row) else { continue };
            let copies = missing(row.replicas, &now.target()).len();
            match self.sizes.of(topic).partition(now) {
                _ if copies == 0 => {}
                Some(size) => *total.bytes.get_or_insert(0) += i128::from(size) * copies as i128,
                None => total.lacks_sizes = true,
            }
        }
        total
    }

    /// Returns the figures, or none if no existing partition changes.
    fn figures(&self, size: CopySize) -> Vec<OverviewFigure> {
        let DiffSummary { partitions, unchanged, replicas_added, preferred_leader_changes, .. } =
            *self.summary;
        if partitions == unchanged {
            return Vec::new();
        }
        let all: usize = self.current.topics.iter().map(|topic| topic.partitions.len()).sum();
        let replicas = count_of("replica", replicas_added);
        let (copied, detail) = match size.bytes.map(size_text) {
            _ if replicas_added == 0 => (Some("none".into()), "no replica is added".into()),
            None => (None, format!("{replicas} of unknown size")),
            Some(text) if size.lacks_sizes => {
                (Some(format!("≥ {text}")), format!("{replicas}, some of unknown size"))
            }
            Some(text) => (Some(text), replicas),
        };
        let brokers = self.judge.cluster().brokers().len();
        Vec::from([
            OverviewFigure::new(
                "partitions changed",
                Some((partitions - unchanged).to_string()),
                format!("of {all}"),
            ),
            OverviewFigure::new("data to copy", copied, detail),
            OverviewFigure::new(
                "leader changes",
                Some(preferred_leader_changes.to_string()),
                "preferred leaders",
            ),
            OverviewFigure::fullest_disk(self.disks, brokers),
        ])
    }

    /// Returns the effect of a plan that only changes leaders, or with write rates of any plan. A drain gets the line
    /// if it overloads a broker. The table of brokers has their counts, but not their load.
    fn busiest_leader(&self, topics: &Topics<'_>) -> Option<OverviewLine> {
        let is_about_leaders = self.summary.partitions_with_data_move == 0 || self.sizes.traffic().is_some();
        if (!is_about_leaders && self.goal.empties.is_empty()) || self.summary.preferred_leader_changes == 0 {
            return None;
        }
        let with_goal = self.judge.pursuing(self.goal);
        let mut leadership = Leadership::new(self.judge);
        for topic in &self.current.topics {
            leadership.add_topic(topic, self.sizes.of(topic));
        }
        let mut before = leadership.busiest_preferred()?;
        if !self.judge.is_up(before.broker) {
            before = leadership.busiest()?;
        }
        for row in self.rows {
            if let Some((topic, now)) = located(topics, row) {
                leadership.reorder(topic, now, row.replicas, self.sizes.of(topic));
            }
        }
        // A drained or demoted broker no longer counts in the mean.
        leadership.set_judge(&with_goal);
        let after = leadership.busiest_preferred()?;
        let text = format!(
            "{} times {} now (broker {}), and {} afterwards (broker {})",
            before.times_mean(),
            before.average(),
            before.broker,
            after.times_mean(),
            after.broker
        );
        let is_far_worse = percent_tenths(&after.percent_of_mean) * FAIR
            > percent_tenths(&before.percent_of_mean) * FAR_ABOVE;
        // A broker of a small pod may be far above its pod's mean, and still have little to do.
        let rate = |leader: &BusiestLeader| leader.write_rate.map(Decimal::get);
        let is_hot = !is_about_leaders && percent_tenths(&after.percent_of_mean) * FAIR >= TOO_BUSY * 1000;
        if is_far_worse && (is_hot || rate(&after) > rate(&before)) {
            let moves_data = self.summary.partitions_with_data_move > 0;
            let text = if moves_data { format!("{text}; balance the leaders after this plan") } else { text };
            return Some(OverviewLine::new("busiest leader", text).marked(Some(Severity::Info)));
        }
        (is_about_leaders && before.times_mean() != after.times_mean())
            .then(|| OverviewLine::new("busiest leader", text))
    }

    /// Names the brokers that were not asked to grow, and end up far above both their former load and that of their pod.
    fn side_effect(&self) -> Option<OverviewLine> {
        let by_bytes = self.growths(true);
        let (noun, mut loads) = match by_bytes {
            Some(loads) => ("data", loads),
            None => ("number of replicas", self.growths(false)?),
        };
        loads.order_by_key(|it| (it.pod, it.level));
        let is_far_above =
            |load: i128, other: i128| load.saturating_mul(FAIR) > other.saturating_mul(FAR_ABOVE);
        let mut grown = Vec::new();
        for pod in loads.chunk_by(|left, right| left.pod == right.pod) {
            let median = pod.get((pod.len() - 1) / 2)?.level;
            grown.extend(pod.iter().filter(|it| {
                let is_asked = it.before == 0 || self.goal.fills.contains(&it.broker);
                !is_asked && is_far_above(it.after, it.before) && is_far_above(it.level, median)
            }));
        }
        let percent = grown.iter().map(|it| (it.after - it.before).saturating_mul(100) / it.before).max()?;
        let mut ids: Vec<BrokerId> = grown.iter().map(|it| it.broker).collect();
        ids.sort_unstable();
        let growth = match percent {
            _ if ids.len() > 1 => format!("grows by up to {percent}%"),
            95..=105 => "doubles".into(),
            _ => format!("grows by {percent}%"),
        };
        let text =
            format!("the {noun} on {} {growth}{}", named(&ids), self.rack_reason(&ids).unwrap_or_default());
        Some(OverviewLine::new("side effect", text).marked(Some(Severity::Info)))
    }

    fn rack_failure(&self, topics: &Topics<'_>) -> Option<OverviewLine> {
        let added = added_rack_outage(self.rows, self.judge, topics, self.min_isr);
        let (count, effect) = match added.offline {
            0 => (added.below_min_isr, "reject writes with acks=all"),
            offline => (offline, "go offline"),
        };
        let partitions = count_of("more partition", count);
        let text =
            format!("afterwards, {partitions} would {effect} if the rack with most of their replicas fails");
        (count > 0).then(|| OverviewLine::new("rack failure", text).marked(Some(Severity::Info)))
    }

    /// Returns the loads. In bytes, it returns `None` if one is unknown or all are tiny.
    fn growths(&self, in_bytes: bool) -> Option<Vec<Growth<'_>>> {
        let has_capacities = self.disks.iter().all(|disk| disk.capacity.is_some());
        let mut is_large = !in_bytes;
        let mut loads = Vec::new();
        for change in self.brokers.iter().filter(|it| it.replicas_after > 0 && self.judge.is_up(it.broker)) {
            let broker = change.broker;
            let pod = self.judge.broker(broker)?.pod.as_deref();
            let replicas = i128::from(change.replicas_after);
            if !in_bytes {
                loads.push(Growth {
                    broker,
                    pod,
                    before: change.replicas_before.into(),
                    after: replicas,
                    level: replicas,
                });
                continue;
            }
            let disk = self.disks.get(self.disks.binary_search_by_key(&broker, |disk| disk.broker).ok()?)?;
            let after = disk.bytes_after?.get();
            let capacity = disk.capacity.filter(|_| has_capacities).map(|it| it.get().max(1));
            is_large |= after > tiny_bytes(capacity, replicas);
            let level = capacity.map_or(after, |capacity| after.saturating_mul(FAIR) / capacity);
            loads.push(Growth { broker, pod, before: disk.bytes_before.get(), after, level });
        }
        is_large.then_some(loads)
    }

    /// Explains a growth that is confined to one rack.
    fn rack_reason(&self, grown: &[BrokerId]) -> Option<String> {
        let rack_of = |id: BrokerId| self.judge.broker(id)?.rack.name().filter(|_| self.judge.knows_racks());
        let rack = rack_of(*grown.first()?)?;
        if grown.iter().any(|id| rack_of(*id) != Some(rack)) {
            return None;
        }
        let emptied = self.brokers.iter().filter(|it| it.replicas_before > 0 && it.replicas_after == 0);
        let emptied: Vec<BrokerId> =
            emptied.map(|it| it.broker).filter(|id| rack_of(*id) == Some(rack)).collect();
        if !emptied.is_empty() {
            return Some(format!(
                ", because the replicas of {} stay in rack {}",
                named(&emptied),
                brief(rack)
            ));
        }
        let used: Vec<BrokerId> =
            self.brokers.iter().filter(|it| it.replicas_after > 0).map(|it| it.broker).collect();
        let own = used.iter().filter(|id| rack_of(**id) == Some(rack)).count();
        let largest = self.judge.per_rack(&used).pop()?;
        (own < largest)
            .then(|| format!(", because rack {} has only {}", brief(rack), count_of("broker", own)))
    }
}
