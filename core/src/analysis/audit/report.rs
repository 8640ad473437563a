//! A cluster as it stands, held against its rules.
//!
//! # Goals
//! 1. What breaks isolation is named, partition by partition, in both directions.
//! 2. The placer's own result is never a finding where nothing else is wrong: racks are asked for as many as it gives.
//! 3. One walk over the partitions, which keeps only the preferred leader of those that have no finding.
//!
//! A partition that is moving is judged as what it will be, its replicas without those being removed, and one finding
//! says so; only its health is that of now. Balance is judged by preferred leaders: who leads now changes with each
//! restart. The load of each broker has both.
//!
//! [`FindingCode`] says what is found, [`Cause`](crate::analysis::Cause) how findings are grouped.

use alloc::{collections::BTreeSet, format, vec, vec::Vec};

use super::{
    broker_tally::{Host, Hosts},
    failures::Failures,
    health::HealthCount,
    leaders::Leadership,
    quorum::{lost_quorum, quorum_at_risk, unchecked_quorum},
    relief::Relief,
    result::Audit,
    skews,
    throttles::leftover_throttle,
    weak_spots::{idle_pods, overflowing, rejects_all_writes, unreplicated},
};
use crate::{
    analysis::{
        BrokerLoad, Condition, Counts, DiskLimits, Doubt, Doubts, Feasibility, Finding, FindingCode, Judge,
        KafkaVersion, Ledger, NotChecked, Severity, ShortReplicas, Sizes,
        balance::SetCount,
        by_name, causes,
        causes::remedy::Aims,
        failed_directories, incomplete_demotion, incomplete_drain, large_partition, may_hide_move,
        never_in_sync,
        partitions::{
            blocked_writes::has_too_few_replicas,
            checks::{About, PODLESS, VACUOUS, ignored_rules, mixed_factors, narrow_pod, needs_all_replicas},
            condition::{is_electable, lagging},
            min_isr::known_min_isr,
        },
        place_of, quorum_in_pod,
        special_topics::single_replica,
        suspect_brokers, topics_of,
    },
    cluster::BrokerId,
    error::{Error, are, count_of, named},
    state::{
        ClusterState, Leader, NO_SIZES, PartitionState, Quorum, ReplicaCounts, Row, TopicState, missing,
    },
};

/// Options for an audit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AuditOptions {
    /// The `min.insync.replicas` for topics without their own setting. `None` means 1.
    pub min_isr: Option<u32>,
    /// The expected replication factor of every partition, if any.
    pub replication_factor: Option<usize>,
    /// The Kafka version, which determines when reassignments complete.
    pub kafka_version: KafkaVersion,
}

/// What the input may not show.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct BlindSpots {
    /// Whether a partition may be moving without a mark.
    pub(crate) moves: bool,
    /// Whether a broker may be listed although it has stopped.
    pub(crate) stopped_brokers: bool,
    /// Whether the listed brokers are only those that are running.
    pub(crate) lists_live_brokers: bool,
}

/// Audits a cluster.
///
/// # Errors
/// Returns `CONFLICTING_POD_RULES` if the rules of two pods match the same partition.
pub fn audit(state: &ClusterState, judge: &Judge<'_>, options: AuditOptions) -> Result<Audit, Error> {
    let mut audit =
        audit_with(state, judge, options, (None, &DiskLimits::default()), None, BlindSpots::default())?;
    audit.summarize(None);
    Ok(audit)
}

/// Like [`audit`], with the log directories, their capacities and the quorum, and without the overview.
pub(crate) fn audit_with(
    state: &ClusterState,
    judge: &Judge<'_>,
    options: AuditOptions,
    (sizes, disks): (Option<&Sizes>, &DiskLimits),
    quorum: Option<&Quorum>,
    blind: BlindSpots,
) -> Result<Audit, Error> {
    let lost = quorum.and_then(|quorum| lost_quorum(judge, state, quorum, &[]));
    let failed = failed_directories(sizes).map(|finding| Finding { severity: Severity::Error, ..finding });
    let mut audit = Audit { findings: failed.into_iter().collect(), ..Audit::default() };
    let mut walk = Walk::new(judge, &mut audit, blind);
    walk.aims.is_quorum_lost = lost.is_some();
    let sizes = sizes.unwrap_or(&NO_SIZES);
    for topic in by_name(&state.topics) {
        walk.topic(topic, options, sizes)?;
    }
    let ledger = &Ledger::new(&ClusterState::default(), sizes, disks);
    let out_of_sync =
        if walk.health.health().under_replicated == Some(0) { BTreeSet::new() } else { never_in_sync(state) };
    let doubts = &Doubts::new(judge, &out_of_sync, sizes, ledger);
    let aims = walk.end(options, Relief { judge, current: state, sizes, ledger, doubts });
    blame_stopped(&mut audit.findings, state, &aims.stopped);
    audit.findings.extend(lost.or_else(|| quorum_at_risk(judge, state, quorum?)));
    let in_pod = quorum.and_then(|quorum| quorum_in_pod(state, judge, &judge.isolated_brokers(), quorum));
    audit.findings.extend(in_pod.map(|finding| Finding { severity: Severity::Info, ..finding }));
    audit.not_checked.extend(unchecked_quorum(judge, quorum));
    audit.disks = ledger.rows();
    if audit.health.moving > 0 {
        audit.findings.extend(overflowing(judge, &Ledger::new(state, sizes, disks)));
    }
    audit.findings.extend(large_partition(judge, state, sizes, ledger));
    audit.causes = causes(&mut audit.findings, Some(judge), Some(&aims));
    audit.counts = Counts::ordered(&mut audit.findings);
    audit.verdict = audit.counts.verdict();
    audit.isolation.conclude(state, &audit.findings);
    Ok(audit)
}

/// Adds the brokers that look stopped to the findings of their offline partitions, in whose ISR they remain.
fn blame_stopped(findings: &mut [Finding], state: &ClusterState, stopped: &[BrokerId]) {
    if stopped.is_empty() {
        return;
    }
    let topics = topics_of(state);
    for finding in findings.iter_mut().filter(|it| it.code == FindingCode::OfflinePartition) {
        let topic = finding.topic.as_deref().and_then(|name| topics.get(name));
        let now =
            topic.zip(finding.partition).and_then(|(topic, id)| topic.partitions.get(place_of(topic, id)?));
        let others = missing(now.map_or(&[], |now| &now.replicas), &finding.brokers);
        finding.brokers.extend(others.into_iter().filter(|id| stopped.contains(id)));
    }
}

struct Walk<'a> {
    judge: &'a Judge<'a>,
    hosts: Hosts<'a>,
    sets: Vec<SetCount<'a>>,
    /// The most replicas that a partition of each set has.
    most_replicas: Vec<usize>,
    /// The replicas in each set, of the topics that are not exempt.
    ruled_replicas: Vec<u64>,
    health: HealthCount,
    failures: Failures<'a>,
    leadership: Leadership<'a>,
    short_replicas: ShortReplicas,
    /// Whether a topic's minimum in sync is not known.
    lacks_min_isr: bool,
    /// Partitions that an election would give back to their preferred leader.
    electable: usize,
    blind: BlindSpots,
    aims: Aims,
    out: &'a mut Audit,
}

impl<'a> Walk<'a> {
    fn new(judge: &'a Judge<'a>, out: &'a mut Audit, blind: BlindSpots) -> Self {
        let (brokers, eligibility) = (judge.cluster().brokers(), judge.eligibility());
        ignored_rules(judge, &mut out.findings);
        let findings = &mut out.findings;
        if eligibility.is_vacuous() {
            findings.push(Finding::new(FindingCode::VacuousIsolation, Severity::Warning, VACUOUS));
        }
        if judge.looks_at_racks() && judge.cluster().racks_unknown() {
            findings.push(Finding::new(
                FindingCode::RacksUnknown,
                Severity::Info,
                "racks are unknown: no broker has a rack field, so rack spread is not checked",
            ));
        }
        let rules = eligibility.active_rules();
        let pods: BTreeSet<&str> = rules.iter().map(|rule| rule.pod.as_str()).collect();
        for broker in brokers {
            match broker.pod.as_deref() {
                Some(pod) => out.isolation.brokers.part += u64::from(pods.contains(pod)),
                None if rules.is_empty() => {}
                None => out.isolation.podless.push(broker.id),
            }
        }
        out.isolation.podless.sort_unstable();
        out.isolation.brokers.whole = brokers.len() as u64;
        let sets: Vec<SetCount<'_>> = judge.all_members().map(SetCount::new).collect();
        Self {
            judge,
            hosts: Hosts::new(judge),
            most_replicas: vec![0; sets.len()],
            ruled_replicas: vec![0; sets.len()],
            sets,
            health: HealthCount::default(),
            failures: Failures::new(judge),
            leadership: Leadership::new(judge),
            short_replicas: ShortReplicas::default(),
            lacks_min_isr: false,
            electable: 0,
            blind,
            aims: Aims::default(),
            out,
        }
    }

    fn topic(&mut self, topic: &'a TopicState, options: AuditOptions, sizes: &Sizes) -> Result<(), Error> {
        let sizes = sizes.of(topic);
        self.short_replicas.add_topic(topic, sizes);
        let known = known_min_isr(topic, options.min_isr);
        self.lacks_min_isr |= known.is_none() && !topic.partitions.is_empty();
        let min_isr = known.unwrap_or(1);
        let (mut fewest, is_exempt) = (usize::MAX, self.judge.eligibility().exempts(&topic.name));
        let mut factors = Factors::default();
        let may_be_moving = may_hide_move(topic);
        for now in &topic.partitions {
            let target = now.target();
            // Such a list may have both the old and the new replicas, so it says nothing about the factor or the racks.
            let is_inflated = self.blind.moves
                && may_be_moving(now)
                && now.lagging().iter().any(|id| self.judge.is_up(*id));
            if is_inflated {
                self.aims.copying.extend(now.lagging().into_iter().filter(|id| self.judge.is_up(*id)));
            } else {
                factors.add(target.len());
            }
            let row = Row {
                topic: &topic.name,
                partition: now.partition,
                replicas: &target,
                log_dirs: None,
                removing: 0,
            };
            // Nearly every partition has a rack for each replica, which settles several checks at once.
            let has_own_racks =
                self.judge.knows_racks() && self.judge.racks_of(&now.replicas) == now.replicas.len();
            let is_best_spread =
                self.placement(&row, &now.removing, is_exempt, has_own_racks, is_inflated)?;
            let condition = self.health(&row, now, min_isr, options.kafka_version);
            fewest = fewest.min(condition.assigned);
            self.failures.add(now, &condition, has_own_racks, is_best_spread);
            self.hosts.add((&topic.name, now.partition), &target, now.leader);
        }
        self.leadership.add_topic(topic, sizes);
        if min_isr > 1 && fewest <= min_isr as usize {
            self.aims.highest_min_isr = self.aims.highest_min_isr.max(min_isr.into());
            let is_rejecting = has_too_few_replicas(fewest, min_isr as usize, options.kafka_version);
            let finding = if is_rejecting { rejects_all_writes } else { needs_all_replicas };
            self.out.findings.push(finding(&topic.name, min_isr, fewest));
        }
        if topic.partitions.iter().any(|now| now.target_count() == 1) {
            let shared = single_replica(&topic.name, Some(topic), self.judge);
            // With a higher min ISR, the topic already has the finding above.
            self.out
                .findings
                .extend(shared.or_else(|| unreplicated(topic, self.judge).filter(|_| min_isr <= 1)));
        }
        self.out.findings.extend(leftover_throttle(topic));
        let is_wanted = options.replication_factor.is_none_or(|wanted| factors == Factors::all(wanted));
        if factors.mixed || !is_wanted && !topic.partitions.is_empty() {
            let counts = topic.replica_counts();
            mixed_factors(&topic.name, &counts, &mut self.out.findings);
            self.aims
                .usual_factors
                .extend(counts.usual(min_isr as usize).map(|it| (topic.name.clone(), it as u64)));
            if let Some(wanted) = options.replication_factor.filter(|_| !is_wanted) {
                self.out.findings.push(other_factor(&topic.name, wanted, &counts));
                self.aims.lowers_factor |= topic.partitions.iter().any(|now| now.target_count() > wanted);
            }
        }
        Ok(())
    }

    /// Checks where a partition's replicas are. Returns whether no finding asks for more racks.
    fn placement(
        &mut self,
        row: &Row<'_>,
        leaving: &[BrokerId],
        is_exempt: bool,
        has_own_racks: bool,
        is_inflated: bool,
    ) -> Result<bool, Error> {
        let (judge, out) = (self.judge, &mut *self.out);
        let set = judge.set_for(row.topic, row.partition)?;
        let inside = self.sets.get_mut(set).is_some_and(|set| set.add(row.replicas));
        if let Some(most) = self.most_replicas.get_mut(set) {
            *most = row.replicas.len().max(*most);
        }
        if let Some(replicas) = self.ruled_replicas.get_mut(set).filter(|_| !is_exempt) {
            *replicas += row.replicas.len() as u64;
        }
        let mut about = About { row, findings: &mut out.findings };
        if !has_own_racks {
            about.duplicates();
        }
        if !inside {
            let codes = [FindingCode::CanaryOutsidePod, FindingCode::OrdinaryInsidePod];
            out.isolation.violations += u64::from(about.misplaced(judge, set, codes));
        }
        if inside && !leaving.is_empty() && !judge.misplaced(set, leaving).is_empty() {
            about.add(
                FindingCode::IsolationPending,
                Severity::Info,
                "it follows its rule only once its reassignment has finished",
                leaving,
            );
        }
        let is_narrow = !has_own_racks && !is_inflated && judge.knows_racks() && about.narrow(judge, set);
        if judge.knows_racks() {
            out.racks.partitions += 1;
            *out.racks.narrow.get_or_insert_default() += u64::from(is_narrow);
        }
        out.isolation.partitions.part += u64::from(judge.confines(set));
        out.isolation.partitions.whole += 1;
        Ok(!is_narrow && (!judge.confines(set) || judge.set_narrow(set, row.replicas.len()).is_none()))
    }

    fn health(
        &mut self,
        row: &Row<'_>,
        now: &PartitionState,
        min_isr: u32,
        version: KafkaVersion,
    ) -> Condition {
        let is_live = |id| self.judge.is_up(id);
        let mut condition = Condition::of(now, min_isr, is_live);
        // Only a controller can replace a leader that has stopped.
        condition.leaderless |=
            self.aims.is_quorum_lost && matches!(now.leader, Leader::Broker(id) if !is_live(id));
        self.health.add(&condition, now.leader != Leader::Unknown, version);
        let may_lead = |id| is_live(id) && !self.judge.marks().contains(id);
        self.electable += usize::from(!condition.reassigning && is_electable(now, &now.replicas, may_lead));
        let mut about = About { row, findings: &mut self.out.findings };
        if condition.reassigning {
            about.add(
                FindingCode::ReassignmentInFlight,
                Severity::Info,
                "being reassigned; the target assignment was checked",
                &now.adding,
            );
            about.blocks(&Feasibility::in_flight(now, version, |id| self.judge.status(id)), version);
        }
        if condition.blocked_by_move() {
            let what = format!(
                "{} in sync, but a write needs {} while a replica is being added; set the topic's min.insync.replicas \
                 to {0} until the move has finished",
                condition.in_sync,
                condition.needed()
            );
            about.add(FindingCode::UnderMinIsr, Severity::Error, what, &now.adding);
        } else if condition.under_min_isr() || condition.under_replicated() {
            worst(&mut about, now, &condition, &lagging(now, is_live));
        }
        condition
    }

    /// What the inputs did not allow to check.
    fn not_checked(&mut self) {
        let not_checked = &mut self.out.not_checked;
        *not_checked = self.judge.not_checked();
        if !self.health.shows_isr() {
            not_checked.push(NotChecked::IN_SYNC);
        }
        if self.lacks_min_isr {
            not_checked.push(NotChecked::MIN_ISR);
        }
    }

    /// What there is to say of brokers and sets, when all partitions are counted.
    fn end(mut self, options: AuditOptions, cluster: Relief<'_>) -> Aims {
        self.not_checked();
        self.explain_silent(cluster);
        if self.out.isolation.violations == 0 {
            self.out.findings.extend(idle_pods(self.judge, &self.ruled_replicas));
        }
        self.out.busiest_leader = self.leadership.busiest();
        self.out.worst_broker_failure = self.failures.worst_broker();
        self.out.worst_rack_failure = self.failures.worst_rack();
        let Audit { findings, load, balance, health, isolation, .. } = &mut *self.out;
        *health = self.health.health();
        let has_rules = !self.judge.eligibility().active_rules().is_empty();
        let mut joined = Vec::new();
        for host in self.hosts.all(self.health.shows_leaders()) {
            let is_new = host.first.is_none()
                && host.broker.is_some_and(|it| it.pod.is_none() && !self.judge.marks().is_retiring(it.id));
            joined.extend((has_rules && is_new).then_some(host.load.broker));
            add_host(&host, has_rules, findings);
            load.push(host.load);
        }
        let sets = self.judge.eligibility().sets();
        for (set, most) in self.most_replicas.iter().enumerate() {
            findings.extend(narrow_pod(self.judge, set, *most));
        }
        findings.extend(self.short_replicas.finding(Severity::Info));
        findings.extend(incomplete_drain(&self.judge.marks().retiring, &[], cluster.current, Severity::Info));
        findings.extend(incomplete_demotion(self.judge.marks(), cluster.current));
        findings.extend(suspect_brokers(self.judge, cluster.current));
        let is_uneven = self.sets.iter().any(|count| count.is_uneven(self.judge));
        findings.extend(skews::joined_without_pod(joined, is_uneven));
        skews::check(cluster, &self.sets, isolation.violations == 0, findings, &mut self.aims);
        // Uneven counts already have the same remedy, and isolation would change the leaders anyway.
        if !self.aims.can_balance_leaders && isolation.violations == 0 {
            findings.extend(self.leadership.hot_leader(cluster));
        }
        findings.extend(self.failures.rack_dependency());
        balance.extend(self.sets.iter().zip(sets).map(|(count, set)| count.balance(set)));
        if self.electable > 0 {
            let mut message = format!(
                "{} of {} {} not led by the preferred leader, though it is in sync",
                self.electable,
                count_of("partition", health.partitions),
                are(self.electable)
            );
            if let Some(busiest) = self.leadership.overloaded_by_election() {
                self.aims.is_election_harmful = true;
                message = format!(
                    "{message}; an election would give broker {} {} times {}, so run balanceLeaders first",
                    busiest.broker,
                    busiest.times_mean(),
                    busiest.average()
                );
            }
            findings.push(Finding::new(FindingCode::LeadersNotPreferred, Severity::Info, message));
        }
        self.aims.brokers = self.judge.index().ids().len() as u64;
        self.aims.replication_factor = options.replication_factor.map(|factor| factor as u64);
        self.aims
    }

    /// Decides whether the brokers that have no replica in sync have stopped, or may be new and still copying.
    fn explain_silent(&mut self, cluster: Relief<'_>) {
        let mut silent = cluster.doubts.brokers_with(Doubt::LooksStopped);
        // `kafka-topics`, which states the replication factors, marks reassignments.
        let marks_moves = cluster.current.topics.iter().any(|topic| topic.replication_factor.is_some());
        let is_online = self.health.health().offline == Some(0);
        if self.blind.moves && self.blind.lists_live_brokers && !marks_moves && is_online {
            self.aims.copying.extend(silent.drain(..));
        }
        self.out.not_checked.extend((!self.aims.copying.is_empty()).then_some(NotChecked::REASSIGNMENTS));
        // A broker that reports its logs is running.
        for id in silent.iter().filter(|id| self.blind.stopped_brokers && !cluster.sizes.brokers.contains(id))
        {
            let message = format!("broker {id} has no replica in sync, so it looks stopped");
            let finding = Finding::new(FindingCode::OfflineBroker, Severity::Error, message);
            self.out.findings.push(finding.with_brokers([*id].into()));
        }
        self.aims.stopped = silent;
    }
}

/// What there is to say of a broker that has replicas.
fn add_host(host: &Host<'_>, has_rules: bool, findings: &mut Vec<Finding>) {
    let Some((topic, partition)) = host.first else { return };
    let BrokerLoad { broker: id, replicas, .. } = host.load;
    let mut say = |code, severity, what: &str| {
        let message = format!(
            "broker {id} {what}; it has {}, starting with {topic}-{partition}",
            count_of("replica", replicas)
        );
        findings.push(Finding::new(code, severity, message).with_brokers([id].into()));
    };
    let Some(broker) = host.broker else {
        say(FindingCode::UnknownBroker, Severity::Error, "is not registered");
        return;
    };
    if broker.fenced {
        let state = if broker.in_controlled_shutdown { "shutting down" } else { "fenced" };
        say(FindingCode::OfflineBroker, Severity::Error, &format!("is {state}"));
    }
    if has_rules && broker.pod.is_none() {
        say(FindingCode::PodlessBroker, Severity::Warning, PODLESS);
    }
}

/// The worst that there is to say of a partition's health: once, not for each of its names.
fn worst(about: &mut About<'_>, now: &PartitionState, condition: &Condition, lagging: &[BrokerId]) {
    let Condition { in_sync, assigned, .. } = condition;
    let in_sync = format!("{in_sync} of {} in sync", count_of("replica", *assigned));
    let (code, severity, mut what) = if condition.leaderless {
        (FindingCode::OfflinePartition, Severity::Error, "offline: no leader".into())
    } else if condition.offline() {
        let what = "offline: no in-sync replica is on a live broker";
        (FindingCode::OfflinePartition, Severity::Error, what.into())
    } else if condition.under_min_isr() {
        let what = format!("{in_sync}, a write needs {}", condition.needed());
        (FindingCode::UnderMinIsr, Severity::Error, what)
    } else {
        (FindingCode::UnderReplicated, Severity::Warning, in_sync)
    };
    // Only a broker that was last in sync brings an offline partition back without loss.
    let last = now.isr.as_deref().filter(|isr| code == FindingCode::OfflinePartition && !isr.is_empty());
    if let Some(last) = last {
        what = format!("{what}; last in sync: {}", named(last));
    } else if !lagging.is_empty() {
        what = format!("{what}; not in sync: {}", named(lagging));
    }
    about.add(code, severity, what, lagging);
}

fn other_factor(topic: &str, wanted: usize, counts: &ReplicaCounts) -> Finding {
    Finding::new(
        FindingCode::ReplicationFactor,
        Severity::Warning,
        format!("{topic}: expected {}, but found {}", count_of("replica", wanted), counts.in_words()),
    )
    .with_topic(topic)
}

/// What numbers of replicas were met in a topic.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Factors {
    first: Option<usize>,
    mixed: bool,
}

impl Factors {
    const fn all(wanted: usize) -> Self {
        Self { first: Some(wanted), mixed: false }
    }

    fn add(&mut self, count: usize) {
        self.mixed |= *self.first.get_or_insert(count) != count;
    }
}
