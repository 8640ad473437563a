//! `compare`: each row is what the calls that it stands for answer alone.

use podstripe::{
    api::{Choice, CompareRequest, Comparison, compare},
    cluster::{Broker, Cluster},
    error::ErrorCode,
    state::{ClusterState, PartitionState, Plan, PlanEntry, TopicState},
};

/// Nine brokers in three racks, and a topic whose replicas go round.
fn request(choices: Vec<Choice>) -> CompareRequest {
    let brokers =
        (0..9).zip(["a", "b", "c"].into_iter().cycle()).map(|(id, rack)| Broker::new(id).with_rack(rack));
    let row = |partition: i32| PartitionState {
        partition,
        replicas: (0..3).map(|at| (partition + at) % 9).collect(),
        ..PartitionState::default()
    };
    let topic =
        TopicState { name: "t".into(), partitions: (0..18).map(row).collect(), ..TopicState::default() };
    CompareRequest::new(
        Cluster::new(brokers.collect()).unwrap(),
        ClusterState { topics: vec![topic] },
        choices,
    )
}

fn answer(choices: Vec<Choice>) -> Comparison {
    compare(&request(choices)).unwrap()
}

#[test]
fn the_pod_is_spread_over_racks_and_reaches_its_canaries_alone() {
    let found = answer(vec![Choice::new(6).with_pod_size(3)]);
    let row = &found.choices[0];
    assert_eq!((found.racks, &row.pod_brokers[..], row.pod_racks), (Some(3), &[0, 1, 2][..], Some(3)));
    let outcome = row.outcome.as_ref().unwrap();
    assert_eq!((outcome.canary_partitions, outcome.reached, outcome.misplaced), (3, 3, 0));
    // A replica on brokers 0, 1 or 2 have the partitions 7 and 8, 0 to 2, and the same nine later.
    assert_eq!(outcome.reached_now, 10);
    assert_eq!(outcome.bytes_moved, None);
    assert_eq!(outcome.sizes_unknown, outcome.partitions_moved);
}

#[test]
fn a_pod_that_does_not_fit_is_told_from_other_errors() {
    let lowered = {
        let mut choice = Choice::new(6).with_pod_size(2);
        choice.replication_factor = Some(2);
        choice
    };
    let found = answer(vec![
        Choice::new(6).with_pod_size(2),
        Choice::new(6).with_pod_size(9),
        Choice::new(6),
        lowered,
    ]);
    let shown: Vec<_> =
        found.choices.iter().map(|row| (row.fits, row.error.as_ref().map(podstripe::Error::code))).collect();
    assert_eq!(
        shown,
        [
            (Some(false), Some(ErrorCode::InvalidReplicationFactor)),
            (Some(false), Some(ErrorCode::InvalidReplicationFactor)),
            (None, Some(ErrorCode::InvalidRequest)),
            (Some(true), None),
        ]
    );
    let outcome = found.choices[3].outcome.as_ref().unwrap();
    assert_eq!((outcome.reached, outcome.misplaced), (3, 0));
}

#[test]
fn a_plan_is_looked_at_as_it_is() {
    let entry =
        PlanEntry { topic: "t".into(), partition: 0, replicas: vec![3, 4, 5], ..PlanEntry::default() };
    let mut choice = Choice::new(6).with_pod_size(3);
    choice.plan = Some(Plan::new(vec![entry]));
    let found = answer(vec![choice]);
    let outcome = found.choices[0].outcome.as_ref().unwrap();
    assert_eq!((outcome.reached_now, outcome.reached, outcome.replicas_moved), (10, 9, 3));
}

#[test]
fn the_best_of_some_seeds_is_no_less_even_than_the_first() {
    let most = |best_of| {
        let mut choice = Choice::new(6).with_pod_size(3);
        (choice.seed, choice.best_of) = (Some(1), best_of);
        let found = answer(vec![choice]);
        let seed = found.choices[0].seed.unwrap().get();
        (found.choices[0].outcome.as_ref().unwrap().most_replicas_outside, seed)
    };
    let ((first, seed), (best, chosen)) = (most(1), most(40));
    assert_eq!(seed, 1);
    assert!(best <= first && (1..=40).contains(&chosen));
}
