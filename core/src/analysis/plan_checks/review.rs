//! The one check of a change. Every call that returns, evaluates or executes a plan or a placement runs it.

use alloc::{borrow::Cow, collections::BTreeSet, format, vec::Vec};

use super::{
    change::{DiskUse, Known, Proposal, Purpose},
    creation::{Creation, already_created, check_creations, split},
    failed_replicas::check_failed_replicas,
    hidden_moves::check_hidden_moves,
    in_sync::check_in_sync,
    marked_brokers::{emptied_in_service, incomplete_drain, promoted, refilled, retired_voters},
    new_replicas::{check_new_replicas, full_disks},
    origin::{other_cluster, stale_moves},
    outcome::Review,
    racks::check_racks,
    receivers::unfit_receivers,
    routine::{has_conflicting_rules, without_routine_moves},
    severities::Grader,
    skews::excuse_skews,
    validate::{PlanOptions, check_plan},
    weak_spots::new_weak_spots,
};
use crate::{
    analysis::{
        DiskLimits, Finding, FindingCode, Ledger, NotChecked, Severity, Topics, Transfer, hollow_in_plan,
        ignored_rules, place_of, unknowns,
    },
    error::{Error, listed},
    sorting::{CollectByInsertion as _, keep_only},
    state::{ClusterState, Coverage, NO_SIZES, PlacementDetails, Row, sort_rows},
};

impl Review {
    /// Reports the harm that a change does, and names each fact that is missing to tell.
    pub(crate) fn of(change: Proposal<'_>, known: &Known<'_>) -> Result<Self, Error> {
        let mut review = Self::default();
        let Proposal { rows, details, creates, disks, purpose } = change;
        let with_goal = known.judge.filter(|_| !details.goal.is_none()).map(|it| it.reviewing(&details.goal));
        let known = &Known { judge: with_goal.as_ref().or(known.judge), ..*known };
        let topics = Topics::named_in(rows, known.current);
        let mut sorted = Cow::Borrowed(rows);
        let (creations, all_moves) = if creates || known.has_implied_topics {
            if !rows.is_sorted_by_key(Row::key) {
                sort_rows(sorted.to_mut());
            }
            // Without being asked to create, a plan may still grow a topic that came along with the brokers.
            let (creations, mut moves) = split(&sorted, &topics, details, creates || known.has_all_topics());
            if details.is_creation && !creations.is_empty() {
                review.findings.extend(moves.iter().map(already_created));
                moves.clear();
            }
            (creations, Cow::Owned(moves))
        } else {
            (Vec::new(), Cow::Borrowed(rows))
        };

        let mut rows = Cow::Borrowed(rows);
        let mut moves = Cow::Borrowed(&*all_moves);
        if purpose == Purpose::Project && !has_conflicting_rules(&rows, known) {
            rows = Cow::Owned(without_routine_moves(&rows, &topics, known));
            // The moves are among the rows, so a second pass is rarely needed.
            let candidates = if rows.is_empty() { &[] } else { &*all_moves };
            moves = Cow::Owned(without_routine_moves(candidates, &topics, known));
        }
        let rows = &*rows;

        let ids = details.cluster_id.as_deref().zip(known.details.and_then(|it| it.cluster_id.as_deref()));
        review.findings.extend(ids.and_then(|(expected, actual)| other_cluster("plan", expected, actual)));
        review.findings.extend(stale_moves(&all_moves, &topics, details));
        review.check_inputs(known, creations.is_empty() || !moves.is_empty());
        check_racks(rows, &topics, known, &details.goal, &mut review)?;
        review.check_moves(&moves, &topics, known)?;
        for creation in check_creations(&creations, details, known, &mut review) {
            check_new_replicas(creation, &topics, known, &mut review.findings)?;
        }
        if let Some(judge) = known.judge {
            review.findings.extend(new_weak_spots(rows, &topics, judge, !creations.is_empty())?);
        }
        let ledger = review.check_disks(&creations, &all_moves, &topics, known, details, disks);
        excuse_skews(&moves, known, &ledger, &mut review.findings)?;
        review.findings.extend(refilled(&moves, &topics, known, &details.goal));
        review.findings.extend(emptied_in_service(&moves, &topics, known, &details.goal)?);
        let retires = details.goal.retires();
        match known.details.and_then(|details| details.quorum.as_ref()) {
            Some(quorum) => review.findings.extend(retired_voters(&quorum.voters, retires)),
            None => review.not_checked.extend((!retires.is_empty()).then_some(NotChecked::QUORUM_HEALTH)),
        }
        if let Some(judge) = known.judge {
            let mut unfit = unfit_receivers(rows, &topics, known, &known.doubts(judge, &ledger));
            let leading = promoted(rows, &topics, judge.marks());
            // One warning about suspects is enough, and their leadership is the greater risk.
            unfit.retain(|finding| leading.iter().all(|other| other.code != finding.code));
            review.findings.extend(unfit.into_iter().chain(leading));
        }
        if let Some(current) = known.current {
            review.findings.extend(incomplete_drain(
                details.goal.retires(),
                rows,
                current,
                Severity::Warning,
            ));
        }
        review.findings.extend(known.sizes.and_then(|sizes| hollow_in_plan(&moves, &topics, sizes)));
        check_failed_replicas(&moves, &topics, known, &mut review);
        check_hidden_moves(rows, &topics, known, purpose, &mut review);
        check_in_sync(&moves, &topics, known, purpose, &mut review.findings);
        let relieves_disks = ledger.relieves_fullest();
        let grader = Grader { purpose, rows: &sorted, details, topics: &topics, known, relieves_disks };
        review.findings = grader.grade(review.findings)?;
        Ok(review)
    }

    fn check_inputs(&mut self, known: &Known<'_>, needs_isr: bool) {
        match known.current {
            None => self.skip(NotChecked::CURRENT),
            Some(current) if needs_isr && !current.shows_isr() => self.skip(NotChecked::IN_SYNC),
            Some(_) => {}
        }
        if let Some(judge) = known.judge {
            ignored_rules(judge, &mut self.findings);
            self.not_checked.extend(judge.not_checked());
        } else {
            self.not_checked.extend([NotChecked::BROKERS, NotChecked::RACKS, NotChecked::ISOLATION]);
        }
    }

    fn check_moves(
        &mut self,
        moves: &[Row<'_>],
        topics: &Topics<'_>,
        known: &Known<'_>,
    ) -> Result<(), Error> {
        if moves.is_empty() {
            return Ok(());
        }
        for finding in
            known.current.iter().flat_map(|current| unknowns::of_moves(current, known.min_isr, moves))
        {
            if known.has_implied_topics && finding.code == FindingCode::MinIsrUnknown {
                self.skip(NotChecked::MIN_ISR);
            } else {
                self.findings.push(finding);
            }
        }
        let options =
            PlanOptions { min_isr: known.min_isr, kafka_version: known.version.unwrap_or_default() };
        let mut found = check_plan(moves, known.judge, known.current, options)?;
        let knows_count = |name: &str| {
            topics.get(name).map_or(known.has_all_topics(), |it| {
                it.known_partition_count().is_some() || known.coverage != Coverage::Partial
            })
        };
        let unlisted = found.extract_if(.., |it| {
            it.code == FindingCode::UnknownPartition && !it.topic.as_deref().is_some_and(knows_count)
        });
        let unlisted: BTreeSet<_> = unlisted.filter_map(|finding| finding.topic).collect_by_insertion();
        if !unlisted.is_empty() {
            self.skip(NotChecked::UNLISTED);
        }
        if !unlisted.is_empty() && known.coverage == Coverage::Partial && !known.has_implied_topics {
            let message = format!(
                "the input is incomplete, and does not show the partitions that the plan moves in {}; use a snapshot",
                listed(&unlisted)
            );
            found.push(Finding::new(FindingCode::PartialView, Severity::Warning, message));
        }
        self.findings.append(&mut found);
        Ok(())
    }

    /// Checks the disks, and returns their use after the change. Unless the moves have run in batches, they all start at once.
    fn check_disks(
        &mut self,
        creations: &[Creation<'_>],
        moves: &[Row<'_>],
        topics: &Topics<'_>,
        known: &Known<'_>,
        details: &PlacementDetails,
        disks: DiskUse,
    ) -> Ledger {
        let no_limits = DiskLimits::default();
        let limits = known.disks.unwrap_or(&no_limits);
        let (no_topics, sizes) = (ClusterState::default(), known.sizes.unwrap_or(&NO_SIZES));
        let is_ordered = matches!(disks, DiskUse::AfterBatches(_));
        let checks_moves = known.current.is_some() && known.sizes.is_some();
        let mut ledger = match disks {
            DiskUse::Before(ledger) | DiskUse::AfterBatches(ledger) => ledger,
            DiskUse::NotComputed if creations.is_empty() && !checks_moves => Ledger::default(),
            DiskUse::NotComputed => known.ledger(),
        };
        let mut receivers = BTreeSet::new();
        for creation in creations {
            for id in creation.rows.iter().flat_map(|row| row.replicas) {
                ledger.reserve(*id, creation.details.partition_bytes.unwrap_or(0));
                receivers.insert(*id);
            }
        }
        self.findings.extend(full_disks(&receivers, &ledger, details.max_disk_percent));

        let (mut frees, mut without_size) = (Vec::new(), Vec::new());
        for rows in moves.chunk_by(|left, right| left.topic == right.topic).take_while(|_| checks_moves) {
            let Some(topic) = rows.first().and_then(|row| topics.get(row.topic)) else { continue };
            let sizes = sizes.of(topic);
            for row in rows {
                let Some(now) = place_of(topic, row.partition).and_then(|at| topic.partitions.get(at)) else {
                    continue;
                };
                let transfer = Transfer::within(sizes, now, row.replicas);
                receivers.extend(&transfer.adds);
                if !transfer.adds.is_empty() && transfer.size.is_none() {
                    without_size.push(topic);
                }
                if !is_ordered {
                    ledger.start(&transfer);
                    ledger.directories.reassign(sizes, now, row.replicas, row.log_dirs);
                    frees.extend(transfer.frees);
                }
            }
        }
        ledger.finish(&frees);
        keep_only(&mut receivers, |id| known.judge.is_some_and(|judge| judge.is_up(*id)));
        // New partitions need only the free space.
        let holders = known.current.filter(|_| !moves.is_empty()).unwrap_or(&no_topics);
        self.findings
            .splice(..0, unknowns::storage(&receivers, &without_size, holders, sizes, &limits.capacities));
        self.findings.extend(ledger.findings(is_ordered));
        if !checks_moves && !is_ordered && (!moves.is_empty() || limits.capacities.is_empty()) {
            self.skip(NotChecked::DISKS);
        } else {
            self.not_checked.extend(ledger.not_checked());
        }
        if !sizes.dirs.is_empty() {
            self.disks = ledger.rows();
        }
        ledger
    }
}
