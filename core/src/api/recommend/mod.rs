//! Recommends the canary pod and interval.

mod enlarged;
mod trial;

use alloc::{format, string::String, vec::Vec};

use crate::{
    analysis::{InputFindings, NotChecked, is_shared, unknowns},
    api::{
        model::{
            cluster::ClusterModel,
            options::{COUNT, DISK_PERCENT, IDS, Kind, PERCENT, options},
        },
        request::{declared::Signature, parts},
    },
    cluster::{Broker, BrokerId},
    error::{Error, ErrorCode, are, named},
    formats::exemptions_from,
    limits::MAX_NAME_BYTES,
    placement::{DEFAULT_CANARY_POD, Exemptions, IsolationRule, Matcher},
    planning::recommend::{
        current,
        result::Recommendation,
        search::{Outcome, recommend},
        survey::{Problem, is_healthy},
    },
    spelling::Name,
    state::{NO_SIZES, Part, ids_where},
};

const DEFAULT_EXPOSURE_PERCENT: u32 = 10;

options! {
    /// Options for [`ClusterModel::recommend`].
    pub struct RecommendOptions {
        /// The highest acceptable share of partitions with a replica in the canary pod, in percent. Defaults to 10.
        max_exposure_percent: Option<u32> = PERCENT,
        /// The brokers that must be in the pod.
        include: Vec<BrokerId> = IDS,
        /// The brokers that must not be in the pod.
        exclude: Vec<BrokerId> = IDS,
        /// The name of the canary pod. Defaults to that of the cluster's rule, or else to `canary`.
        pod: Option<String> = Kind::new("text", |field, _| field.text("the pod", MAX_NAME_BYTES).map(String::from)),
        /// The only interval to consider.
        interval: Option<u32> = COUNT,
        /// The only pod size to consider.
        pod_size: Option<u32> = COUNT,
        /// The topics that stay out of the pod. Defaults to Kafka's internal topics, those of shared services such as
        /// Kafka Connect, and those that the cluster's rule exempts.
        exempt: Option<Exemptions> = Kind::new("exemptions", |field, _| exemptions_from(field)),
        /// The highest allowed disk use in percent. Needs disk capacities. By default, choices stay below 90 if they can,
        /// and never exceed 100.
        max_disk_percent: Option<u32> = DISK_PERCENT,
        /// Topics that stay out of the pod in addition to the default ones. Ignored if `exempt` is given.
        also_exempt: Exemptions = Kind::new("exemptions", |field, _| exemptions_from(field)),
    }
}

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a recommend request",
    groups: &[
        parts::BROKERS,
        parts::CURRENT,
        parts::LOG_DIRS,
        RecommendOptions::FIELDS,
        parts::VOTERS,
        parts::RACK_AWARE,
        parts::MIN_ISR,
        parts::KAFKA_VERSION,
        parts::RULES,
    ],
    required: &["brokers", "current"],
};

impl ClusterModel<'_> {
    /// Recommends the brokers of the canary pod and the interval, with alternatives.
    ///
    /// Every choice has been planned with [`isolate`](Self::isolate) and checked with [`preflight`](Self::preflight), and
    /// has the figures of [`impact`](Self::impact). Among the safe choices, it weighs the fullest disk, the bytes
    /// copied, the brokers set aside, coverage and a spare broker. A pod and rule that the cluster already has come first if
    /// they work. A cluster without topics gets a pod for those to come.
    ///
    /// The result also has a leader canary, which needs no pod, and says which of the two is advised.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without brokers or topics as input, for a cluster with several rules, or for a required broker
    /// that is down, retiring or also excluded; `BROKER_ID_NOT_REGISTERED` for an unknown broker.
    pub fn recommend(&self, options: &RecommendOptions) -> Result<Recommendation, Error> {
        let mut found = self.recommend_checked(options, enlarged::MOST_ENLARGEMENTS)?;
        found.leader_canary =
            self.leader_canary(None, &options.exclude, Some(&self.matcher_of(options)?)).ok();
        found.findings.extend(self.unlisted_brokers_in_sync());
        // Without these options, any canary will do, and the default limit is only for a pod.
        let needs_pod = !options.include.is_empty() || options.pod_size.is_some();
        found.conclude(needs_pod, options.max_exposure_percent);
        found.summarize(self.write_rates());
        Ok(found)
    }

    /// Like [`recommend`](Self::recommend), but its advice to add brokers has not been checked.
    fn search(&self, options: &RecommendOptions) -> Result<Outcome, Error> {
        let (ruled, current) = (self.ruled_brokers()?, self.current()?);
        let sizes = self.sizes().unwrap_or(&NO_SIZES);
        self.check_options(options)?;
        let rule = self.only_rule()?;
        let is_declared =
            self.brokers().iter().any(|broker| broker.pod.as_deref() == Some(DEFAULT_CANARY_POD));
        let default_pod =
            rule.map_or(if is_declared { DEFAULT_CANARY_POD } else { "canary" }, |rule| &rule.pod);
        let pod = options.pod.as_deref().unwrap_or(default_pod);
        let exemptions = self.exemptions(rule, options);
        let max_exposure_percent = options.max_exposure_percent.unwrap_or(DEFAULT_EXPOSURE_PERCENT);
        let doubts = &self.placer_doubts(None);
        let setup =
            trial::Setup { pod, exemptions: &exemptions, max_disk_percent: options.max_disk_percent, doubts };
        let Outcome { mut found, additions } = ruled.judged(|judge| {
            let mut avoided = ids_where(self.brokers(), |it| {
                judge.takes_replicas(it.id) && doubts.against_leading(it.id).is_some()
            });
            avoided.extend(&options.exclude);
            let problem = Problem {
                judge,
                current,
                sizes,
                disks: &self.disk_limits(options.max_disk_percent),
                quorum: self.details.quorum.as_ref(),
                exempt: &exemptions,
                max_exposure_percent,
                include: &options.include,
                exclude: &options.exclude,
                interval: options.interval,
                pod_size: options.pod_size,
            };
            let trial = |members: &[BrokerId], interval| self.trial(&setup, members, interval);
            let mut outcome = recommend(&Problem { exclude: &avoided, ..problem }, &trial)?;
            // The pod gets a doubtful broker only if no other pod works.
            if outcome.found.choices.is_empty() && avoided.len() > options.exclude.len() {
                outcome = recommend(&problem, &trial)?;
            }
            rule.filter(|rule| rule.pod == pod).map_or(Ok(()), |rule| {
                self.add_current(&mut outcome.found, rule, &problem, setup, options)
            })?;
            Ok(outcome)
        })?;
        let lacks = [
            (ruled.rack_aware && ruled.cluster.racks_unknown(), NotChecked::RACKS),
            (sizes.count() == 0 && self.partitions().is_ok(), NotChecked::SIZES),
            (sizes.count() > 0 && self.details.disks.is_empty(), NotChecked::CAPACITY),
            (self.details.quorum.is_none(), NotChecked::QUORUM),
        ];
        found.not_checked = lacks.into_iter().filter(|(lacks, _)| *lacks).map(|(_, check)| check).collect();
        found.notes = self.notes_needing(self.default_needs(), &[Part::Topics, Part::Brokers, Part::LogDirs]);
        (found.verdict, found.counts) = InputFindings::take(&mut found.notes, &ruled.cluster)
            .with(ruled.judged(|judge| Ok(unknowns::all_racks(judge)))?)
            .with(self.unknown_racks(false))
            .with(self.unknown_storage())
            .with(self.passing_outage())
            .with(
                self.details
                    .quorum
                    .is_none()
                    .then(|| unknowns::quorum("the pod may hold a majority of its voters")),
            )
            .add_to(&mut found.findings);
        let found =
            Recommendation { pod: pod.into(), max_exposure_percent, exempt: (&exemptions).into(), ..found };
        Ok(Outcome { found, additions })
    }

    /// Judges the cluster's rule, if it is a canary rule whose pod has brokers.
    fn add_current(
        &self,
        found: &mut Recommendation,
        rule: &IsolationRule,
        problem: &Problem<'_>,
        setup: trial::Setup<'_>,
        options: &RecommendOptions,
    ) -> Result<(), Error> {
        let is_member = |broker: &Broker| {
            broker.pod.as_ref() == Some(&rule.pod) && !self.cluster.marks.is_retiring(broker.id)
        };
        let members = ids_where(self.brokers(), is_member);
        let Some(interval) = rule.matcher.every().filter(|interval| *interval > 0 && !members.is_empty())
        else {
            return Ok(());
        };
        let exempt = rule.matcher.exemptions();
        let trial = self.trial(&trial::Setup { exemptions: exempt, ..setup }, &members, interval)?;
        let trial = current::judge(&Problem { exempt, interval: Some(interval), ..*problem }, trial);
        let asked = options.exempt.as_ref().unwrap_or(&options.also_exempt);
        let is_allowed = options.interval.is_none_or(|wanted| wanted == interval)
            && options.pod_size.is_none_or(|size| size as usize == members.len())
            && options.include.iter().all(|id| members.contains(id))
            && !options.exclude.iter().any(|id| members.contains(id))
            && problem
                .current
                .topics
                .iter()
                .all(|topic| exempt.contains(&topic.name) || !asked.contains(&topic.name));
        current::compare(found, trial, is_allowed);
        Ok(())
    }

    /// Returns the rule that the recommendation replaces.
    fn only_rule(&self) -> Result<Option<&IsolationRule>, Error> {
        match self.cluster.rules.as_slice() {
            rules @ ([] | [_]) => Ok(rules.first()),
            _ => Err(invalid(
                "rules",
                "a recommendation is for a single canary pod, but the cluster has several rules",
            )),
        }
    }

    /// Returns the canary partitions of the leader canary. Its interval is longer than usual only to keep the limit.
    fn matcher_of(&self, options: &RecommendOptions) -> Result<Matcher, Error> {
        let rule = self.only_rule()?;
        let limit = options.max_exposure_percent.unwrap_or(DEFAULT_EXPOSURE_PERCENT);
        let interval = options.interval.or(rule.and_then(|rule| rule.matcher.every()));
        let interval = interval.unwrap_or(100_u32.div_ceil(limit.clamp(1, DEFAULT_EXPOSURE_PERCENT)));
        Ok(Matcher::interval(interval).with_exemptions(self.exemptions(rule, options)))
    }

    fn exemptions(&self, rule: Option<&IsolationRule>, options: &RecommendOptions) -> Exemptions {
        if let Some(exempt) = &options.exempt {
            return exempt.clone();
        }
        let more = &options.also_exempt;
        let none = Exemptions::NONE;
        let given = rule.map(|rule| rule.matcher.exemptions()).or(self.exempt.as_ref()).unwrap_or(&none);
        let listed = self.topics().into_iter().flat_map(|state| &state.topics);
        let topics: Vec<&str> = listed
            .filter(|topic| is_shared(&topic.name, Some(topic)))
            .map(|topic| &topic.name)
            .chain(given.topics())
            .chain(more.topics())
            .map(String::as_str)
            .collect();
        let prefixes: Vec<&str> =
            given.prefixes().iter().chain(more.prefixes()).map(String::as_str).collect();
        Exemptions::INTERNAL.with_topics(&topics).with_prefixes(&prefixes)
    }

    fn check_options(&self, options: &RecommendOptions) -> Result<(), Error> {
        let RecommendOptions { include, exclude, .. } = options;
        let broker = |id: &BrokerId| self.brokers().iter().find(|broker| broker.id == *id);
        let reject = |field, ids: &[BrokerId], is_wrong: &dyn Fn(&BrokerId) -> bool, code, what: &str| {
            let ids: Vec<BrokerId> = ids.iter().copied().filter(is_wrong).collect();
            let Some(first) = ids.first() else { return Ok(()) };
            let message = format!("{}: {} {} {what}", Name(field), named(&ids), are(ids.len()));
            Err(Error::new(code, message).with_field(Name(field)).with_value(first))
        };
        for (field, ids) in [("include", include), ("exclude", exclude)] {
            reject(
                field,
                ids,
                &|id| broker(id).is_none(),
                ErrorCode::BrokerIdNotRegistered,
                "not registered",
            )?;
        }
        reject("include", include, &|id| exclude.contains(id), ErrorCode::InvalidRequest, "also excluded")?;
        let is_down =
            |id: &BrokerId| broker(id).is_some_and(|it| !is_healthy(it, self.sizes().unwrap_or(&NO_SIZES)));
        let down = "down, shutting down, cordoned or missing a log directory";
        reject("include", include, &is_down, ErrorCode::InvalidRequest, down)?;
        let is_retiring = |id: &BrokerId| self.cluster.marks.is_retiring(*id);
        reject(
            "include",
            include,
            &is_retiring,
            ErrorCode::InvalidRequest,
            "retiring; fill returns a broker to service",
        )?;
        if options.interval == Some(0) {
            Err(invalid("interval", "expected at least 1"))
        } else if options.pod.as_ref().is_some_and(|pod| pod.trim().is_empty()) {
            Err(invalid("pod", "the name is blank"))
        } else {
            Ok(())
        }
    }
}

fn invalid(field: &'static str, what: &str) -> Error {
    Error::new(ErrorCode::InvalidRequest, format!("{}: {what}", Name(field))).with_field(Name(field))
}
