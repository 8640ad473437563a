//! Drives `deploy_step` on a simulated cluster.

use std::collections::{BTreeMap, BTreeSet};

use podstripe::{
    api::{DeployRequest, deploy_step},
    execute::{
        ActionKind, CommandState, DeployJournal, DeployStep, OffsetReading, PartitionOffsets, ProbeFeature,
        ProbeOutcome, ProbeSample, StepStatus, TopicOffsets,
    },
    state::{Fact, Unknown},
};

use super::{applications::Applications, brokers::Brokers, rule_topic::RuleTopic, simulator::Kafka};

/// Drives a deployment. Every command returns at once, and its broker restarts a little later.
pub(super) struct Deployer {
    pub(super) kafka: Kafka,
    pub(super) request: DeployRequest,
    pub(super) journal: Option<String>,
    /// The commands so far.
    pub(super) ran: Vec<(ActionKind, i32)>,
    /// When brokers stop (`false`) and start.
    pub(super) events: Vec<(u64, i32, bool)>,
    /// The ticks from a command until its broker stops, or `None` if it never does.
    pub(super) delay: Option<u64>,
    pub(super) exit_code: i64,
    pub(super) check_code: i64,
    pub(super) verify_code: i64,
    /// The brokers whose last command installed the new build.
    pub(super) upgraded: BTreeSet<i32>,
    /// Returns a sample's outcome and latency, from the broker, whether it has the new build, and the time.
    pub(super) serves: fn(i32, bool, u64) -> (ProbeOutcome, u32),
    /// Returns whether a feature works, from whether the broker has the new build.
    pub(super) supports: fn(ProbeFeature, bool) -> bool,
    /// Returns the records a second of a partition of `t`, from its leader and whether that has the new build.
    pub(super) writes: fn(i32, bool) -> u64,
    /// The partitions of `t` that get no records.
    pub(super) idle: BTreeSet<i32>,
    pub(super) ends: BTreeMap<i32, u64>,
    /// The traffic in place of `writes`.
    pub(super) applications: Option<Applications>,
    /// The in-sync replicas that no restart may go below.
    pub(super) min_isr: usize,
    /// Changes what the driver sees of the cluster.
    pub(super) distort: fn(&mut Self),
    /// When each restart and check command started.
    pub(super) times: Vec<(ActionKind, u64)>,
    pub(super) brokers: Brokers,
    /// Whether Kafka elects the preferred leaders in every tick.
    pub(super) elects_automatically: bool,
    pub(super) rejects_reassignments: bool,
    /// The brokers that have led an application's partition with the new build.
    pub(super) led_with_new_build: BTreeSet<i32>,
    /// A counter for `distort`.
    pub(super) seconds_down: u64,
    pub(super) rule_topic: RuleTopic,
}

impl Deployer {
    /// Reports that a fact could not be read.
    pub(super) fn withhold(&mut self, what: Fact) {
        self.request.cluster.unknown.push(Unknown { what, why: "timed out".into() });
    }

    pub(super) fn new() -> Self {
        let rows: [&[i32]; 6] = [&[1, 2, 3], &[2, 3, 1], &[3, 1, 2], &[4, 5, 6], &[5, 6, 4], &[6, 4, 5]];
        let mut kafka = Kafka::new(6).with("t", &rows, 10);
        kafka
            .nodes
            .iter_mut()
            .for_each(|(id, node)| node.pod = Some(if *id > 3 { "canary" } else { "stable" }));
        let mut request = DeployRequest::new(Brokers::default().snapshot(&kafka), 0, "v2");
        request.inspects_brokers = true;
        (request.first, request.promote, request.pod_order) = (true, true, vec!["canary".into()]);
        (request.soak_seconds, request.deadline_seconds) = (Some(40), Some(30));
        let (ran, events) = (Vec::new(), Vec::new());
        Self {
            kafka,
            request,
            journal: None,
            ran,
            events,
            delay: Some(3),
            exit_code: 0,
            check_code: 0,
            verify_code: 0,
            upgraded: BTreeSet::new(),
            serves: |_, _, _| (ProbeOutcome::Ok, 5),
            supports: |_, _| true,
            writes: |_, _| 5,
            idle: BTreeSet::new(),
            ends: BTreeMap::new(),
            applications: None,
            min_isr: 2,
            distort: |_| {},
            times: Vec::new(),
            brokers: Brokers::default(),
            elects_automatically: false,
            rejects_reassignments: false,
            led_with_new_build: BTreeSet::new(),
            seconds_down: 0,
            rule_topic: RuleTopic::new(),
        }
    }

    /// Returns a deployer with a probe, whose new build serves like this.
    pub(super) fn probing(serves: fn(i32, bool, u64) -> (ProbeOutcome, u32)) -> Self {
        let mut deployer = Self { serves, ..Self::new() };
        deployer.request.has_probe = true;
        deployer
    }

    pub(super) fn decide(&mut self) -> DeployStep {
        let request = &mut self.request;
        request.now = self.kafka.now;
        request.journal = self.journal.as_deref().map(|text| DeployJournal::from_text(text).unwrap());
        let step = deploy_step(request).unwrap();
        self.journal = step.journal.as_ref().map(DeployJournal::to_text).or(self.journal.take());
        (request.first, request.offsets, request.inspections) = (false, Vec::new(), Vec::new());
        request.memory = step.memory.clone().or(request.memory.take());
        self.rule_topic.record(&step);
        if step.status.is_final() {
            self.crash();
        }
        step
    }

    pub(super) fn crash(&mut self) {
        (self.request.first, self.request.commands) = (true, Vec::new());
    }

    pub(super) fn act(&mut self, step: &DeployStep) {
        if step.actions.iter().any(|action| !matches!(action.kind, ActionKind::Elect | ActionKind::Reassign))
        {
            self.request.commands.clear();
        }
        if let Some(work) = step.probing.as_ref().filter(|_| step.status != StepStatus::Confirm) {
            for action in &work.actions {
                self.kafka.perform(action).unwrap();
            }
            let oldest = self.kafka.now.saturating_sub(work.history_seconds.into()) * 1000;
            self.request.samples.retain(|sample| sample.at_millis >= oldest);
            for (target, millis) in work.targets.iter().flat_map(|target| [(target, 0), (target, 500)]) {
                let (id, at) = (target.broker, self.kafka.now * 1000 + millis);
                let (outcome, latency) = (self.serves)(id, self.upgraded.contains(&id), at);
                let outcome = if target.leads { outcome } else { ProbeOutcome::Error };
                self.request.samples.push(ProbeSample::new(id, at, outcome, latency));
            }
        }
        self.test_features(step);
        self.read_offsets(step);
        if let Some(work) =
            step.inspecting.as_ref().filter(|it| !it.configs.is_empty() || !it.topics.is_empty())
        {
            self.request.inspections.push(self.brokers.inspect(work, &self.kafka, &self.upgraded));
        }
        for action in &step.actions {
            self.times.push((action.kind, self.kafka.now));
            match (action.kind, action.broker) {
                (ActionKind::Verify, id) => {
                    self.request.commands.push(CommandState::new(id, Some(self.verify_code)));
                }
                (ActionKind::Reassign, _) if self.rejects_reassignments => {}
                (ActionKind::Elect | ActionKind::Reassign, _) => {
                    let members = |kafka: &Kafka| -> Vec<BTreeSet<i32>> {
                        kafka.partitions().map(|it| it.replicas.iter().copied().collect()).collect()
                    };
                    let before = members(&self.kafka);
                    // After a rejected order, the election goes to a replica that may be down.
                    assert!(self.kafka.perform(action).is_ok() || self.rejects_reassignments, "{action:?}");
                    assert_eq!(members(&self.kafka), before, "copies data");
                }
                (kind, Some(id)) => {
                    self.ran.push((kind, id));
                    self.request.commands.push(CommandState::new(Some(id), Some(self.exit_code)));
                    let stops_at = self.delay.map(|delay| self.kafka.now + delay);
                    self.events
                        .extend(stops_at.into_iter().flat_map(|at| [(at, id, false), (at + 4, id, true)]));
                }
                _ => self.request.commands.push(CommandState::new(None, Some(self.check_code))),
            }
        }
    }

    fn test_features(&mut self, step: &DeployStep) {
        use ProbeFeature::{Group, Gzip, LargeRecord, Lz4, Snappy, Transaction, Zstd};
        for target in step.probing.iter().flat_map(|work| &work.features) {
            let coordinated =
                [target.group.as_ref().map(|_| Group), target.transaction.as_ref().map(|_| Transaction)];
            for feature in
                [Gzip, Snappy, Lz4, Zstd, LargeRecord].into_iter().chain(coordinated.into_iter().flatten())
            {
                let works = (self.supports)(feature, self.upgraded.contains(&target.broker));
                let outcome = if works { ProbeOutcome::Ok } else { ProbeOutcome::Error };
                let mut sample = ProbeSample::new(target.broker, self.kafka.now * 1000, outcome, 5);
                sample.feature = Some(feature);
                self.request.samples.push(sample);
            }
        }
    }

    fn read_offsets(&mut self, step: &DeployStep) {
        let Some(work) = &step.watching else { return };
        if let Some(applications) = &mut self.applications {
            let leader = |number: usize, id: usize| {
                let topic = work.topics.iter().find(|it| it.topic[1..].parse() == Ok(number)).unwrap();
                let at = topic.partitions.iter().position(|it| usize::try_from(*it) == Ok(id)).unwrap();
                (topic.leaders[at], self.upgraded.contains(&topic.leaders[at]))
            };
            let now = self.kafka.now;
            return self
                .request
                .offsets
                .extend(now.is_multiple_of(3).then(|| applications.read(now, Some(&leader))));
        }
        let mut topics = Vec::new();
        for topic in &work.topics {
            let rows = topic.partitions.iter().zip(&topic.leaders).map(|(id, leader)| {
                let end = self.ends.entry(*id).or_default();
                if !self.idle.contains(id) {
                    *end += (self.writes)(*leader, self.upgraded.contains(leader));
                }
                PartitionOffsets::new(*id, *leader, Some(*end), None)
            });
            topics.push(TopicOffsets::new(&topic.topic, rows.collect(), Vec::new()));
        }
        if self.kafka.now.is_multiple_of(3) {
            self.request.offsets.push(OffsetReading::new(self.kafka.now * 1000, topics));
        }
    }

    pub(super) fn tick(&mut self) {
        self.kafka.tick();
        let now = self.kafka.now;
        for (_, id, up) in self.events.clone().into_iter().filter(|event| event.0 == now) {
            self.kafka.node(id).up = up;
            match self.ran.iter().rfind(|(_, other)| *other == id) {
                Some((ActionKind::Restart, _)) if up => self.upgraded.insert(id),
                _ => self.upgraded.remove(&id),
            };
            if !up {
                let counts = |kafka: &Kafka| kafka.partitions().map(|it| it.isr.len()).collect::<Vec<_>>();
                let before = counts(&self.kafka);
                // Kafka elects the first replica that is in sync.
                for it in self.kafka.topics.values_mut().flat_map(|topic| &mut topic.partitions) {
                    it.isr.sort_by_key(|id| it.replicas.iter().position(|other| other == id));
                }
                self.kafka.stop(id);
                assert!(
                    counts(&self.kafka)
                        .iter()
                        .zip(before)
                        .all(|(now, before)| *now >= before.min(self.min_isr)),
                    "{id}"
                );
            }
        }
        for (name, topic) in &mut self.kafka.topics {
            for it in &mut topic.partitions {
                let preferred = it.replicas[0];
                if self.elects_automatically && it.isr.contains(&preferred) && self.kafka.nodes[&preferred].up
                {
                    it.leader = Some(preferred);
                }
                let leader = it.leader.filter(|id| name == "t" && self.upgraded.contains(id));
                self.led_with_new_build.extend(leader);
            }
        }
        self.brokers.replicate(&self.kafka);
        self.request.cluster = self.brokers.snapshot(&self.kafka);
        self.request.unreachable.clear();
        (self.distort)(self);
    }

    pub(super) fn until(&mut self, is_reached: impl Fn(&DeployStep) -> bool) -> DeployStep {
        for _ in 0..2_000 {
            self.tick();
            let step = self.decide();
            self.act(&step);
            if is_reached(&step) || step.status.is_final() {
                return step;
            }
        }
        panic!("the deployment does not end");
    }

    pub(super) fn finish(&mut self) -> DeployStep {
        self.until(|_| false)
    }

    pub(super) fn reach_soak(&mut self) {
        assert_eq!(self.until(|step| step.seconds_left.is_some()).deployed, [4, 5, 6]);
    }

    pub(super) fn brokers(&self, kind: ActionKind) -> Vec<i32> {
        self.ran.iter().filter(|(other, _)| *other == kind).map(|(_, id)| *id).collect()
    }
}
