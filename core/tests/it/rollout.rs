//! The order of a deployment: nobody falls below a minimum that was kept before, and the groups are few.

use podstripe::{
    analysis::{Condition, GroupRule, RolloutOptions},
    api::{PlaceRequest, RolloutRequest, RuledCluster, TopicRequest, place, rollout},
    cluster::{Broker, Cluster},
    placement::{CanarySpec, IsolationRules},
    state::{ClusterState, PartitionState, TopicState},
};
use proptest::prelude::*;

fn cluster(brokers: Vec<Broker>) -> RuledCluster {
    RuledCluster::new(Cluster::new(brokers).unwrap())
}

fn state(rows: &[&[i32]]) -> ClusterState {
    let partitions = (0..).zip(rows).map(|(partition, replicas)| PartitionState {
        partition,
        replicas: replicas.to_vec(),
        isr: Some(replicas.to_vec()),
        ..PartitionState::default()
    });
    let partitions = partitions.collect();
    ClusterState { topics: vec![TopicState { name: "t".into(), partitions, ..TopicState::default() }] }
}

fn steps(request: &RolloutRequest) -> Vec<(Option<String>, Vec<i32>, bool)> {
    let order = rollout(request).unwrap();
    order.steps.into_iter().map(|step| (step.pod, step.brokers, step.ends_wave)).collect()
}

#[test]
fn the_canary_pod_goes_first_podless_brokers_and_the_controller_last() {
    let pods = ["stable", "stable", "canary", "canary", ""];
    let brokers = (1..).zip(pods).map(|(id, pod)| {
        let broker = Broker::new(id);
        if pod.is_empty() { broker } else { broker.with_pod(pod) }
    });
    let rules =
        IsolationRules::new(CanarySpec { pod: "canary".into(), interval: 2 }.rule().into_iter().collect());
    let current = state(&[&[1, 2, 5], &[3, 4, 5]]);
    let cluster = cluster(brokers.collect()).with_rules(rules.unwrap());
    let mut request = RolloutRequest::new(cluster, current).with_min_insync_replicas(2);
    let of = |pod: &str, broker, last| (Some(pod.to_owned()), vec![broker], last);
    let all = [
        of("canary", 3, false),
        of("canary", 4, true),
        of("stable", 1, false),
        of("stable", 2, true),
        (None, vec![5], true),
    ];
    assert_eq!(steps(&request), all);
    request.options.controller = Some(1);
    assert_eq!(steps(&request).last(), Some(&of("stable", 1, true)));
    // The soak needs the whole canary pod.
    request.options.controller = Some(3);
    assert_eq!(steps(&request)[..2], [of("canary", 4, false), of("canary", 3, true)]);
    request.options.pods = Some(vec!["stable".into()]);
    assert_eq!(steps(&request)[0], of("stable", 1, false));
}

#[test]
fn a_broker_that_cannot_be_spared_waits_with_its_partitions() {
    let mut current = state(&[&[1, 2, 3], &[2, 3, 4]]);
    current.topics[0].partitions[0].isr = Some(vec![1, 3]);
    let request =
        RolloutRequest::new(cluster((1..=4).map(Broker::new).collect()), current).with_min_insync_replicas(2);
    let order = rollout(&request).unwrap();
    let waiting: Vec<(i32, u64)> = order.waiting.iter().map(|row| (row.broker, row.count)).collect();
    assert_eq!(waiting, [(1, 1), (3, 1)]);
    assert_eq!(order.waiting[0].partitions[0].to_string(), "t-0");
    let steps: Vec<Vec<i32>> = order.steps.into_iter().map(|step| step.brokers).collect();
    assert_eq!(steps, [[2], [4]]);
}

#[test]
fn the_last_replica_in_sync_waits_though_nobody_can_write() {
    let mut current = state(&[&[1, 2, 3]]);
    let mut order_of = |isr: &[i32]| {
        current.topics[0].partitions[0].isr = Some(isr.to_vec());
        let request = RolloutRequest::new(cluster((1..=3).map(Broker::new).collect()), current.clone());
        let options =
            RolloutOptions { min_isr: Some(3), rule: GroupRule::Exact, ..RolloutOptions::default() };
        let order = rollout(&request.with_options(options)).unwrap();
        let waiting: Vec<i32> = order.waiting.iter().map(|row| row.broker).collect();
        (waiting, order.steps.into_iter().map(|step| step.brokers).collect::<Vec<_>>())
    };
    assert_eq!(order_of(&[1]), (vec![1], vec![vec![2, 3]]));
    // Either can restart, but not both at once.
    assert_eq!(order_of(&[1, 2]), (vec![], vec![vec![1, 3], vec![2]]));
}

#[test]
fn a_limit_and_a_margin_make_more_steps() {
    let current = state(&[&[1, 2, 3, 4], &[5, 6, 7, 8]]);
    let cluster = cluster((1..=8).map(Broker::new).collect());
    let count = |options: RolloutOptions| {
        let request = RolloutRequest::new(cluster.clone(), current.clone()).with_options(options);
        rollout(&request).unwrap().steps.len()
    };
    let default = RolloutOptions { min_isr: Some(2), ..RolloutOptions::default() };
    assert_eq!(count(default.clone()), 4);
    let options = RolloutOptions { rule: GroupRule::Exact, ..default };
    assert_eq!(count(options.clone()), 2);
    assert_eq!(count(RolloutOptions { margin: 1, ..options.clone() }), 4);
    assert_eq!(count(RolloutOptions { at_once: Some(3), ..options }), 3);
}

type Drawn = (Vec<i32>, u8);

proptest! {
    #![proptest_config(ProptestConfig { cases: 500, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn no_step_takes_a_partition_below_its_minimum(
        rows in prop::collection::vec((prop::sample::subsequence((0..9).collect::<Vec<i32>>(), 1..5), any::<u8>()), 1..20),
        fenced in prop::collection::vec(prop::bool::weighted(0.1), 9), min_isr in 1..4_u32, margin in 0..2_u32,
        is_strict in any::<bool>(),
    ) {
        let rows: Vec<Drawn> = rows;
        let mut current = state(&rows.iter().map(|row| row.0.as_slice()).collect::<Vec<_>>());
        for (partition, (replicas, bits)) in current.topics[0].partitions.iter_mut().zip(&rows) {
            partition.isr = Some(replicas.iter().copied().filter(|id| bits >> (id % 8) & 1 == 1).collect());
        }
        let brokers = (0..).zip(&fenced).map(|(id, fenced)| Broker { fenced: *fenced, ..Broker::new(id) });
        let rule = if is_strict { GroupRule::Strict } else { GroupRule::Exact };
        let options = RolloutOptions { min_isr: Some(min_isr), margin, rule, ..RolloutOptions::default() };
        let order = rollout(&RolloutRequest::new(cluster(brokers.collect()), current.clone()).with_options(options)).unwrap();
        let mut seen: Vec<i32> = order.steps.iter().flat_map(|step| step.brokers.clone()).collect();
        seen.extend(order.waiting.iter().map(|row| row.broker));
        seen.extend(&order.down);
        seen.sort_unstable();
        prop_assert_eq!(seen, (0..9).collect::<Vec<i32>>());
        let is_live = |id: i32| !fenced[usize::try_from(id).unwrap()];
        for step in &order.steps {
            for partition in &current.topics[0].partitions {
                let now = Condition::of(partition, min_isr, is_live);
                let then = Condition::of(partition, min_isr, |id| is_live(id) && !step.brokers.contains(&id));
                prop_assert!(now.under_min_isr() || !then.under_min_isr(), "{:?} {:?}", step, partition);
                prop_assert!(now.offline() || !then.offline(), "{:?} {:?}", step, partition);
                if is_strict {
                    prop_assert!(partition.replicas.iter().filter(|id| step.brokers.contains(id)).count() < 2);
                }
            }
        }
    }
}

#[test]
fn exhaustive_a_large_cluster_is_ordered() {
    let rows: Vec<Vec<i32>> =
        (0..200_000).map(|at| (0..3).map(|next| (at * 7 + next * (1 + at % 331)) % 1000).collect()).collect();
    let current = state(&rows.iter().map(Vec::as_slice).collect::<Vec<_>>());
    let cluster = cluster((0..1000).map(Broker::new).collect());
    let order = rollout(&RolloutRequest::new(cluster, current).with_min_insync_replicas(1)).unwrap();
    assert_eq!(order.steps.iter().map(|step| step.brokers.len()).sum::<usize>(), 1000);
}

#[test]
fn cordoned_brokers_and_every_replication_factor_count_for_what_can_be_created() {
    let rows: [&[&[i32]]; 3] = [&[&[1, 2, 3]], &[&[1, 2], &[1, 2, 3], &[2, 3, 4, 1]], &[&[1], &[1, 2, 3, 4]]];
    for (cordoned, rows) in (0..=4).flat_map(|id| rows.map(|rows| (id, rows))) {
        let brokers = |down: &[i32]| -> Vec<Broker> {
            let mut brokers: Vec<Broker> = (1..=4).map(Broker::new).collect();
            for broker in &mut brokers {
                broker.cordoned = broker.id == cordoned;
                broker.in_controlled_shutdown = down.contains(&broker.id);
            }
            brokers
        };
        let can_create = |factor: usize, down: &[i32]| {
            let topics = vec![TopicRequest::new("new", 1, i16::try_from(factor).unwrap())];
            place(&PlaceRequest::new(brokers(down), topics, 1)).is_ok()
        };
        for step in rollout(&RolloutRequest::new(cluster(brokers(&[])), state(rows))).unwrap().steps {
            let factors = rows.iter().map(|row| row.len());
            let blocked =
                factors.filter(|factor| can_create(*factor, &[]) && !can_create(*factor, &step.brokers));
            let said = step.cannot_create.first().map(|of| of.replication_factor);
            assert_eq!(
                said,
                blocked.max().map(|factor| factor as u64),
                "{cordoned} {rows:?} {:?}",
                step.brokers
            );
        }
    }
}

/// What a step says cannot be created is what the controller's placer refuses while its brokers shut down.
#[test]
fn what_cannot_be_created_is_what_the_placer_refuses() {
    let canary = CanarySpec { pod: "canary".into(), interval: 2 };
    for (of_canary, of_stable) in [(2, 2), (3, 2), (2, 3), (3, 3)] {
        let pods = (0..of_canary).map(|_| "canary").chain((0..of_stable).map(|_| "stable"));
        let brokers: Vec<Broker> = (1..).zip(pods).map(|(id, pod)| Broker::new(id).with_pod(pod)).collect();
        let first_stable = of_canary + 1;
        let current = state(&[&[first_stable, first_stable + 1], &[1, 2]]);
        let rules = IsolationRules::new(canary.rule().into_iter().collect()).unwrap();
        let under_rules = cluster(brokers.clone()).with_rules(rules);
        let order = rollout(&RolloutRequest::new(under_rules, current)).unwrap();
        for step in order.steps {
            let mut restarting = brokers.clone();
            for broker in &mut restarting {
                broker.in_controlled_shutdown = step.brokers.contains(&broker.id);
            }
            let topics = vec![TopicRequest::new("new", 2, 2)];
            let mut request = PlaceRequest::new(restarting, topics, 1);
            request.canary = Some(canary.clone());
            assert_eq!(place(&request).is_err(), !step.cannot_create.is_empty(), "{:?}", step.brokers);
        }
    }
}
