//! Whether a reassignment finishes, held against a small simulation of the controller; and the lists that it keeps, against
//! the table of what Kafka's own classes did.

use podstripe::{
    analysis::{BlockKind, BrokerStatus, Feasibility, KafkaVersion, Reassignment},
    state::{Leader, PartitionState},
};
use proptest::prelude::*;

const OLD: KafkaVersion = KafkaVersion::new(4, 2);
const NEW: KafkaVersion = KafkaVersion::new(4, 3);

fn partition(replicas: &[i32], isr: &[i32]) -> PartitionState {
    let leader = isr.first().map_or(Leader::None, |id| Leader::Broker(*id));
    PartitionState { leader, replicas: replicas.into(), isr: Some(isr.into()), ..PartitionState::default() }
}

/// Brokers 1 to 9, but for these, which are fenced.
fn fenced(ids: &[i32]) -> impl Fn(i32) -> BrokerStatus {
    move |id| match id {
        0..=9 => BrokerStatus::Registered { live: !ids.contains(&id), cordoned: false },
        _ => BrokerStatus::NotRegistered,
    }
}

#[test]
fn kafka_refuses_a_plan_that_names_a_cordoned_broker() {
    let status = |id| BrokerStatus::Registered { live: true, cordoned: id == 1 };
    for target in [&[1, 3], &[3, 1], &[1, 2]] {
        let found = Feasibility::new(&partition(&[1, 2], &[1, 2]), target, KafkaVersion::new(4, 4), status);
        let kinds: Vec<BlockKind> = found.blocks.iter().map(|block| block.kind).collect();
        assert_eq!((found.finishes(), found.changes, kinds), (false, false, vec![BlockKind::Cordoned]));
        // Only in 4.3.0 and 4.3.1 may the broker keep a replica (KAFKA-20832).
        for (release, may_keep) in [("4.3.0", true), ("4.3.1", true), ("4.3.2", false), ("4.3", false)] {
            let version = KafkaVersion::parse(release).unwrap();
            let finishes = |now| Feasibility::new(&partition(now, now), target, version, status).finishes();
            assert_eq!((finishes(&[1, 2]), finishes(&[2, 3])), (may_keep, false), "{release}");
        }
    }
    // What is in flight goes on.
    let mut moving = partition(&[1, 2, 3], &[1, 2]);
    (moving.adding, moving.removing) = (vec![1], vec![3]);
    assert!(Feasibility::in_flight(&moving, NEW, status).finishes());
}

/// Replicas, target, who is in sync; whether it completes up to 4.2 and from 4.3 on.
type Row = (&'static [i32], &'static [i32], &'static [i32], bool, bool);

#[test]
fn completion_is_as_kafkas_classes_decide_it() {
    let rows: [Row; 8] = [
        (&[1, 2, 3], &[1, 2, 6], &[1, 2, 3, 6], true, true),
        (&[1, 2, 3], &[1, 2, 6], &[3, 6], false, true),
        (&[1, 2, 3], &[1, 2, 6], &[1, 2, 3], false, false),
        (&[1, 2], &[1, 2, 6], &[2, 6], false, true),
        (&[1, 2, 3], &[1, 2], &[1, 2, 3], true, true),
        (&[1, 2, 3], &[1, 2], &[2, 3], false, false),
        // Fewer are added than removed: all targets must be in sync, in every release.
        (&[1, 2, 3], &[1, 6], &[3, 6], false, false),
        (&[1, 2, 3], &[1, 6], &[1, 6], true, true),
    ];
    for (from, target, isr, old, new) in rows {
        let lists = Reassignment::of(&partition(from, from)).retargeted(target);
        let completes = [OLD, NEW].map(|version| lists.completed(isr, version).is_some());
        assert_eq!(completes, [old, new], "{from:?} -> {target:?}, in sync {isr:?}");
    }
}

#[test]
fn a_plan_back_over_one_in_flight_contradicts_it() {
    let lists = Reassignment::new(vec![4, 5, 3, 0, 1, 2], vec![3, 4, 5], vec![0, 1, 2]);
    let back = lists.retargeted(&[1, 2, 0]);
    assert_eq!(back, Reassignment::new(vec![1, 2, 0, 3, 4, 5], vec![3, 4, 5], vec![3, 4, 5]));
    let all = [0, 1, 2, 3, 4, 5];
    assert_eq!([OLD, NEW].map(|version| back.completed(&all, version).is_some()), [true, false]);
    assert_eq!(lists.cancelled(), [0, 1, 2]);
    assert_eq!(lists.retargeted(&[4, 5, 3]), lists, "the same plan again changes nothing");
}

#[test]
fn what_blocks_a_plan_is_named() {
    let blocks = |now: &PartitionState, target: &[i32], version, down: &[i32]| {
        let found = Feasibility::new(now, target, version, fenced(down));
        found.blocks.into_iter().map(|block| (block.kind, block.brokers)).collect::<Vec<_>>()
    };
    let gone = partition(&[17, 18], &[]);
    let lost = PartitionState { isr: Some(vec![17]), ..gone };
    assert_eq!(blocks(&lost, &[1, 2], NEW, &[]), [(BlockKind::NothingToCopyFrom, vec![17])]);
    let healthy = partition(&[1, 2, 3], &[1, 2, 3]);
    assert_eq!(blocks(&healthy, &[4, 2, 3], NEW, &[4]), [(BlockKind::NewReplicaUnavailable, vec![4])]);
    assert_eq!(blocks(&healthy, &[4, 2, 30], NEW, &[]), [(BlockKind::NotRegistered, vec![30])]);
    let lagging = partition(&[1, 2, 3], &[1, 3]);
    assert_eq!(blocks(&lagging, &[2, 3, 4], OLD, &[2]), [(BlockKind::KeptReplicaUnavailable, vec![2])]);
    let ends = Feasibility::new(&lagging, &[2, 3, 4], NEW, fenced(&[2])).completed.expect("it completes");
    assert_eq!((ends.replicas, ends.isr), (vec![2, 3, 4], vec![3, 4]));
    assert_eq!(blocks(&healthy, &[1], OLD, &[1]), [(BlockKind::KeptReplicaUnavailable, vec![1])]);
}

#[test]
fn a_plan_that_removes_nothing_leaves_the_removals_in_flight() {
    let moving =
        PartitionState { adding: vec![1], removing: vec![7], ..partition(&[5, 3, 1, 7], &[3, 1, 7]) };
    for version in [OLD, NEW] {
        let judged = Feasibility::new(&moving, &[1, 5, 7, 3], version, fenced(&[]));
        assert_eq!(judged.completed.expect("it completes").replicas, [1, 5, 3]);
        let blocks: Vec<_> = judged.blocks.into_iter().map(|block| (block.kind, block.brokers)).collect();
        assert_eq!(blocks, [(BlockKind::StillRemoved, vec![7])]);
        let same = Feasibility::new(&moving, &[5, 3, 1, 7], version, fenced(&[]));
        assert_eq!(same.blocks, [], "the merged list names what is in flight");
    }
}

/// What the controller and the brokers do, step by step, for as long as anything changes. Written apart from the library:
/// `adding` and `removing` are kept as Kafka writes them.
fn runs_to_its_end(now: &PartitionState, target: &[i32], is_old: bool, live: &[bool]) -> bool {
    let is_live = |id: &i32| live[usize::try_from(*id).unwrap()];
    let (mut adding, mut removing) = (now.adding.clone(), now.removing.clone());
    let new: Vec<i32> = target.iter().filter(|id| !now.replicas.contains(id)).copied().collect();
    let gone: Vec<i32> = now.replicas.iter().filter(|id| !target.contains(id)).copied().collect();
    let replicas: Vec<i32> = target.iter().chain(&gone).copied().collect();
    if !new.is_empty() {
        adding = new;
    }
    if !gone.is_empty() {
        removing = gone;
    }
    let mut isr = now.isr.clone().unwrap();
    // A fenced broker leaves the ISR, but the last one stays in it.
    let shrink = |isr: &mut Vec<i32>| {
        if isr.iter().any(is_live) {
            isr.retain(is_live);
        }
    };
    shrink(&mut isr);
    loop {
        if adding.is_empty() && removing.is_empty() {
            return true;
        }
        let stays: Vec<i32> = replicas.iter().filter(|id| !removing.contains(id)).copied().collect();
        let left: Vec<i32> = isr.iter().filter(|id| !removing.contains(id)).copied().collect();
        let nothing_left = !removing.is_empty() && (stays.is_empty() || left.is_empty());
        let has = |ids: &[i32]| ids.iter().all(|id| left.contains(id));
        let complete = if is_old {
            has(&stays)
        } else {
            has(&adding) && (adding.len() >= removing.len() || has(&stays))
        };
        if complete && !nothing_left {
            return true;
        }
        // A live broker joins while there is a leader to copy from.
        let before = isr.clone();
        if isr.iter().any(is_live) {
            isr.extend(replicas.iter().filter(|id| is_live(id) && !before.contains(id)).take(1));
        }
        if isr == before {
            return false;
        }
    }
}

fn few_ids(least: usize) -> impl Strategy<Value = Vec<i32>> {
    prop::sample::subsequence((0..7).collect::<Vec<i32>>(), least..=4).prop_shuffle()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 20_000, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn it_finishes_if_and_only_if_the_simulation_does(
        from in few_ids(1), first in prop::option::of(few_ids(1)), target in few_ids(1), in_sync in any::<u8>(),
        live in any::<[bool; 7]>(), is_old in any::<bool>(),
    ) {
        let lists = Reassignment::of(&PartitionState { replicas: from.clone(), ..PartitionState::default() });
        // Perhaps another plan is in flight.
        let lists = first.map_or(lists.clone(), |first| lists.retargeted(&first));
        let mut isr: Vec<i32> = lists.replicas.iter().filter(|id| in_sync >> **id & 1 == 1).copied().collect();
        if isr.is_empty() {
            isr.push(from[0]);
        }
        let is_live = |id: &i32| live[usize::try_from(*id).unwrap()];
        let leader = isr.iter().find(|id| is_live(id)).map_or(Leader::None, |id| Leader::Broker(*id));
        let now = PartitionState {
            leader, isr: Some(isr), replicas: lists.replicas, adding: lists.adding, removing: lists.removing,
            ..PartitionState::default()
        };
        let version = if is_old { OLD } else { NEW };
        let status = |id| BrokerStatus::Registered { live: is_live(&id), cordoned: false };
        let found = Feasibility::new(&now, &target, version, status);
        prop_assert_eq!(found.finishes(), runs_to_its_end(&now, &target, is_old, &live), "{:?}", found);
        prop_assert_eq!(found.finishes(), found.blocks.iter().all(|block| block.kind == BlockKind::StillRemoved));
    }
}
