//! Producers and consumers that keep to the canary's split.

use podstripe::{
    analysis::FindingCode,
    analysis::Share,
    api::{PartitionForRequest, partition_for},
    client::{Draw, PartitionSet, Partitioner, Sticky, Traffic, key_growth, murmur2},
    java::{JavaRandom, RandomBits},
    placement::{CanarySpec, Matcher},
};
use proptest::prelude::*;
use std::convert::Infallible;

fn every(interval: i32) -> CanarySpec {
    CanarySpec { interval, ..CanarySpec::default() }
}

fn partitioner(partitions: u32, interval: i32, traffic: Traffic) -> Partitioner {
    Partitioner::new(PartitionSet::new(partitions, &every(interval), traffic), 100, false)
}

/// Whether KIP-1095 calls the partition a canary, said once more.
fn is_canary(partition: u32, interval: u32) -> bool {
    (partition + 1).is_multiple_of(interval)
}

/// Hashes that Kafka's own tests state.
#[test]
fn keys_are_hashed_as_kafka_does() {
    for (key, hash) in [
        ("21", -973_932_308),
        ("foobar", -790_332_482),
        ("a-little-bit-long-string", -985_981_536),
        ("a-little-bit-longer-string", -1_486_304_829),
        ("lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8", -58_897_971),
        ("abc", 479_470_107),
    ] {
        assert_eq!(murmur2(key.as_bytes()), hash, "{key}");
    }
}

/// A million keys in topics of all sizes: each partition is one of its traffic's, and each of those is used.
#[test]
fn no_record_lands_among_the_partitions_of_the_other_traffic() {
    let mut random = JavaRandom::new(20);
    for _ in 0..1_000 {
        let interval = 2 + random.next_int(30);
        let partitions = (interval + random.next_int(300)).cast_unsigned();
        for traffic in [Traffic::Canary, Traffic::Other] {
            let mut partitioner = partitioner(partitions, interval, traffic);
            for _ in 0..500 {
                let key = random.next(32).to_le_bytes();
                let key = (random.next_int(10) > 0).then_some(&key[..]);
                let mut draw = || Ok::<_, Infallible>(Draw { random: random.next(32), available: None });
                let Ok(partition) = partitioner.next(key, 60, &mut draw);
                assert!(partition < partitions);
                let is_canary = is_canary(partition, interval.cast_unsigned());
                assert_eq!(is_canary, traffic == Traffic::Canary, "{partition} of {partitions}, {interval}");
            }
        }
    }
}

#[test]
fn a_topic_that_the_rule_does_not_cut_is_for_all_and_says_so() {
    for (partitions, interval, code) in [
        (9, 10, FindingCode::NoCanaryPartition),
        (9, 0, FindingCode::NoCanaryPartition),
        (9, 1, FindingCode::OnlyCanaryPartitions),
    ] {
        let canary = every(interval);
        for traffic in [Traffic::Canary, Traffic::Other] {
            let set = PartitionSet::new(partitions, &canary, traffic);
            assert!(set.iter().eq(0..partitions));
            assert_eq!(set.note(&canary).map(|note| note.code), Some(code));
        }
    }
    assert_eq!(PartitionSet::new(10, &every(10), Traffic::Canary).note(&every(10)), None);
}

#[test]
fn records_without_a_key_stay_for_a_batch_and_then_go_where_the_next_number_says() {
    let mut request = PartitionForRequest::new(partitioner(20, 5, Traffic::Canary), vec![None; 6]);
    request.sizes = vec![60, 39, 1, 200, 10, 10];
    request.random = vec![1, 6];
    // 100 bytes go to each: the third record fills the first batch, the fourth the second, and no third number is given.
    assert_eq!(partition_for(request).partitions, [Some(9), Some(9), Some(9), Some(14), None, None]);
}

#[test]
fn records_without_a_key_go_to_available_partitions_and_keys_stay_where_they_are() {
    let set = PartitionSet::new(20, &every(5), Traffic::Canary);
    let pick = |random, available: &[i32]| {
        let draw = Draw { random, available: Some(available.to_vec()) };
        let Ok(partition) = Sticky::new(100).next(&set, 1, || Ok::<_, Infallible>(draw));
        partition
    };
    // In the client's order; what is not the canary's does not count.
    assert_eq!([0, 1, 2].map(|random| pick(random, &[14, 0, 1, 4, 99, -1])), [14, 4, 14]);
    // None is available: any of the set.
    assert_eq!(pick(2, &[0, 1, 2]), 14);
    assert_eq!(pick(-1, &[]), set.at(i32::MAX.cast_unsigned() % 4));
}

#[test]
fn keys_of_either_traffic_stay_unless_its_own_partitions_grow() {
    let growth = key_growth(10, 14, &every(5));
    assert_eq!((growth.canary.before, growth.canary.after), (2, 2));
    assert_eq!(growth.canary.moved, Share { part: 0, whole: 1 });
    assert_eq!((growth.other.before, growth.other.after), (8, 12));
    assert!(growth.notes.is_empty());
    assert_eq!(key_growth(3, 6, &every(5)).notes.len(), 1);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 2_000, failure_persistence: None, ..ProptestConfig::default() })]

    /// The place of a partition among those that match, and among those that do not, found by counting.
    #[test]
    fn places_among_partitions_are_found(
        interval in 0..12_u32,
        ranges in prop::collection::vec((0..60_u32, 0..8_u32), 0..6),
    ) {
        let ranges = Matcher::ranges(ranges.into_iter().map(|(start, length)| start..start + length));
        for matcher in [Matcher::interval(interval), ranges] {
            let (matching, others): (Vec<u32>, Vec<u32>) = (0..100).partition(|id| matcher.matches(*id));
            for (place, id) in (0..).zip(matching) {
                prop_assert_eq!(matcher.nth(place), Some(id));
            }
            for (place, id) in (0..).zip(others) {
                prop_assert_eq!(matcher.nth_other(place), Some(id));
            }
        }
    }

    /// The share of keys that move, counted over all hashes of a period.
    #[test]
    fn the_share_of_keys_that_move_is_exact(from in 1..40_u32, more in 0..20_u32, interval in 0..12_i32) {
        let (to, canary) = (from + more, every(interval));
        let growth = key_growth(from, to, &canary);
        for (traffic, grown) in [(Traffic::Canary, growth.canary), (Traffic::Other, growth.other)] {
            let [before, after] = [from, to].map(|size| PartitionSet::new(size, &canary, traffic));
            let period = before.len() * after.len();
            let moved = (0..period).filter(|hash| before.at(hash % before.len()) != after.at(hash % after.len()));
            let moved = moved.count() as u64;
            prop_assert_eq!(moved * grown.moved.whole, grown.moved.part * u64::from(period));
        }
    }
}
