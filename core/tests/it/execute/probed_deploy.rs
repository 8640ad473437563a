//! Deployments that the probe watches.

use podstripe::execute::{
    ActionKind,
    ProbeOutcome::{self, Altered, Error, Ok as Fine, Timeout},
    ProbeStatus, StepStatus,
};

use super::deployer::Deployer;

type Serves = fn(i32, bool, u64) -> (ProbeOutcome, u32);

const FINE: (ProbeOutcome, u32) = (Fine, 5);

#[test]
fn a_good_build_is_deployed_with_evidence_on_every_broker() {
    let mut deployer = Deployer::probing(|_, _, _| FINE);
    assert!(deployer.until(|_| true).message.ends_with("; probe all brokers as a client throughout"));
    let step = deployer.finish();
    assert_eq!(
        (step.status, deployer.brokers(ActionKind::Restart)),
        (StepStatus::Done, vec![4, 5, 6, 1, 2, 3])
    );
    let brokers = step.evidence.unwrap().brokers;
    assert!(
        brokers.len() == 6 && brokers.iter().all(|it| it.figures.samples >= 20 && it.figures.errors == 0)
    );
}

#[test]
fn a_build_that_replicates_but_fails_clients_stops_at_its_first_broker() {
    let cases: [(Serves, &str, &[i32]); 6] = [
        (|_, is_new, _| if is_new { (Error, 1) } else { FINE }, "broker 4 failed ", &[4]),
        (|_, is_new, at| if is_new && at % 2500 == 0 { (Error, 1) } else { FINE }, "broker 4 failed ", &[4]),
        (|_, is_new, _| if is_new { (Altered, 5) } else { FINE }, "broker 4 altered ", &[4]),
        (
            |_, is_new, _| (Fine, if is_new { 505 } else { 5 }),
            "broker 4 has a median latency of 505 ms",
            &[4],
        ),
        (
            |id, is_new, _| if is_new && id == 6 { (Error, 1) } else { FINE },
            "the soak failed: broker 6 ",
            &[4, 5, 6],
        ),
        (
            |id, is_new, _| if is_new && id == 3 { (Error, 1) } else { FINE },
            "broker 3 failed ",
            &[4, 5, 6, 1, 2, 3],
        ),
    ];
    for (serves, failure, restarted) in cases {
        let mut deployer = Deployer::probing(serves);
        deployer.request.has_undo = true;
        let step = deployer.finish();
        assert!(
            step.message.starts_with(failure) && step.message.ends_with("was undone"),
            "{}",
            step.message
        );
        assert_eq!(deployer.brokers(ActionKind::Restart), restarted);
        assert_eq!((step.evidence.unwrap().status, deployer.upgraded.len()), (ProbeStatus::Bad, 0));
    }
}

#[test]
fn trouble_on_all_brokers_is_neither_promoted_nor_undone() {
    let mut deployer = Deployer::probing(|_, _, _| FINE);
    deployer.request.has_undo = true;
    deployer.reach_soak();
    deployer.serves = |_, _, _| (Error, 1);
    let step = deployer.finish();
    assert!(step.message.starts_with("waited 120 s: the probe is inconclusive: broker 4 failed"), "{step:?}");
    assert_eq!((step.deployed, deployer.brokers(ActionKind::Undo)), (vec![4, 5, 6], vec![]));
    deployer.serves = |_, _, _| FINE;
    deployer.request.samples.clear();
    assert_eq!(deployer.finish().status, StepStatus::Done);
}

#[test]
fn a_soak_without_samples_never_passes() {
    let mut deployer = Deployer::probing(|_, _, _| FINE);
    deployer.reach_soak();
    deployer.distort = |it| it.request.samples.clear();
    let step = deployer.finish();
    assert!(step.message.contains("broker 4 has 0 of the 20 successful samples"), "{step:?}");
    assert_eq!(step.remaining, [1, 2, 3]);
}

#[test]
fn a_broker_that_fails_the_probe_beforehand_is_not_restarted() {
    let mut deployer = Deployer::probing(|id, _, _| if id == 5 { (Error, 1) } else { FINE });
    let step = deployer.finish();
    assert!(step.message.contains("the probe fails on broker 5 before any restart"), "{step:?}");
    assert_eq!(deployer.ran, []);
}

#[test]
fn the_delays_that_a_restart_causes_are_not_blamed_on_its_peers() {
    let mut deployer = Deployer::probing(|_, _, _| FINE);
    deployer.request.deadline_seconds = Some(200);
    deployer.until(|step| step.deployed == [4, 5]);
    deployer.events = vec![(deployer.kafka.now + 1, 5, false), (deployer.kafka.now + 90, 5, true)];
    deployer.serves = |id, _, at| match (id, at % 1000) {
        (4, 0) => (Timeout, 5_000),
        (4, _) => (Fine, 900),
        _ => FINE,
    };
    deployer.until(|step| step.message.ends_with("caught up"));
    deployer.serves = |_, _, _| FINE;
    assert_eq!(deployer.finish().status, StepStatus::Done);
}

#[test]
fn a_bad_verdict_lets_a_running_installation_finish() {
    let mut deployer = Deployer::probing(|_, _, _| FINE);
    deployer.until(|step| step.deployed == [4, 5]);
    deployer.request.commands[0].exit_code = None;
    deployer.serves = |id, _, _| if id == 4 { (Error, 1) } else { FINE };
    let step = deployer.until(|step| step.message.starts_with("broker 4 failed"));
    assert!(step.message.ends_with("; waiting for the running command"));
    deployer.request.commands[0].exit_code = Some(0);
    deployer.request.samples.clear();
    let step = deployer.until(|_| true);
    assert_eq!((step.status, step.evidence.unwrap().status), (StepStatus::Stopped, ProbeStatus::Bad));
}
