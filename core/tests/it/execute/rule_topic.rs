//! The rule topic of a simulated deployment, in which the lease records the suspects.

use std::collections::BTreeSet;

use podstripe::{
    api::lease_step,
    execute::{DeployStep, LeaseRequest, RuleLog, StepStatus},
};

pub(super) struct RuleTopic {
    log: RuleLog,
    end: u64,
    /// The `demotions` that were recorded last.
    recorded: Option<String>,
    pub(super) suspects: BTreeSet<i32>,
    /// The brokers whose records say that a deployment is unfinished.
    pub(super) unfinished: BTreeSet<i32>,
    /// Whether writes to the topic fail.
    pub(super) is_down: bool,
}

impl RuleTopic {
    pub(super) fn new() -> Self {
        let mut log = RuleLog::new(1);
        log.add(0, "rule", Some(r#"{"podstripeRule": 1, "pods": {}, "rules": []}"#));
        Self {
            log,
            end: 1,
            recorded: None,
            suspects: BTreeSet::new(),
            unfinished: BTreeSet::new(),
            is_down: false,
        }
    }

    /// Writes what the lease would after a step, and checks that no suspect is missing or left behind.
    pub(super) fn record(&mut self, step: &DeployStep) {
        if self.is_down {
            return;
        }
        if step.demotions != self.recorded {
            self.recorded.clone_from(&step.demotions);
            let mut request = LeaseRequest::new(self.log.clone(), 0, "run");
            (request.release, request.demotions) = (true, step.demotions.clone());
            for record in lease_step(&request).unwrap().records {
                self.log.add(self.end, &record.key, record.value.as_deref());
                self.end += 1;
                let broker = record.key.strip_prefix("drained/").unwrap().parse().unwrap();
                let value: serde_json::Value =
                    serde_json::from_str(record.value.as_deref().unwrap_or("{}")).unwrap();
                for (field, brokers) in
                    [("suspect", &mut self.suspects), ("deployment", &mut self.unfinished)]
                {
                    if value.get(field).is_some() {
                        brokers.insert(broker);
                    } else {
                        brokers.remove(&broker);
                    }
                }
            }
        }
        if let Some(report) = step.hand_back.as_ref().filter(|_| !step.status.is_final()) {
            assert!(report.brokers.iter().all(|id| self.suspects.contains(id)), "{step:?}");
        }
        if step.status == StepStatus::Done {
            // A replica that has lost records must not lead until it is rebuilt.
            let lost = step.comparison.iter().flat_map(|it| &it.lost).map(|it| it.broker);
            assert_eq!(self.suspects, lost.collect(), "{step:?}");
            assert_eq!(self.unfinished, BTreeSet::new(), "{step:?}");
        }
    }
}
