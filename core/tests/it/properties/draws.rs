//! What a failing topic draws from the random stream stays drawn.
//!
//! How much that is, and in which order, is reckoned here from Kafka's classes alone: the stream, the hashes and the maps
//! are plain ones of this file's own and of [`NaiveMap`], so that a fault in the library's shows.

use podstripe::{
    api::{self, OnError, PlaceRequest, TopicRequest},
    cluster::Broker,
    java::RandomBits,
};
use proptest::prelude::{any, prop_assert, prop_assert_eq, proptest};

use super::{
    naive_map::NaiveMap,
    random::{brokers, config},
};

/// `java.util.Random`, as its documentation defines it.
#[derive(Clone)]
struct PlainRandom(u128);

impl PlainRandom {
    const MULTIPLIER: u128 = 0x5_DEEC_E66D;

    fn new(seed: i64) -> Self {
        Self((u128::from(seed.cast_unsigned()) ^ Self::MULTIPLIER) % (1 << 48))
    }
}

impl RandomBits for PlainRandom {
    fn next(&mut self, bits: u32) -> i32 {
        self.0 = (self.0 * Self::MULTIPLIER + 0xB) % (1 << 48);
        let top = u32::try_from(self.0 >> (48 - bits)).unwrap();
        top.cast_signed()
    }
}

/// Bits half of which are among the eight highest numbers. Java draws these again for most bounds, which else happens
/// once in millions of draws: how many bits two draws take now depends on which of them is first.
#[derive(Clone)]
struct OftenAgain(PlainRandom);

impl RandomBits for OftenAgain {
    fn next(&mut self, bits: u32) -> i32 {
        let drawn = self.0.next(bits);
        if drawn & 8 == 0 { drawn } else { i32::MAX - drawn % 8 }
    }
}

/// `Random.nextInt(bound)`: numbers of 31 bits, until one is below the last whole multiple of the bound.
fn draw(random: &mut dyn RandomBits, bound: usize) {
    let bound = i64::try_from(bound).unwrap();
    let is_power_of_two = bound & (bound - 1) == 0;
    let whole = (1 << 31) / bound * bound;
    while i64::from(random.next(31)) >= whole && !is_power_of_two {}
}

/// `String.hashCode()`, by its definition.
fn hash(text: &str) -> i32 {
    let modulus = 1_u64 << 32;
    let hash = text.encode_utf16().fold(0, |hash, unit| (hash * 31 + u64::from(unit)) % modulus);
    u32::try_from(hash).unwrap().cast_signed()
}

/// A rack of Kafka's `RackList`: its name, and how many of its brokers are fenced and are not.
struct Rack<'a> {
    name: Option<&'a str>,
    fenced: usize,
    unfenced: usize,
}

/// The draws of Kafka's `RackList` before its checks: brokers come as the controller's map by id has them, and become
/// racks in a map by name; where the fenced and the unfenced ones of each rack begin is drawn, then the first rack.
fn construction_draws(brokers: &[Broker], random: &mut dyn RandomBits) {
    let mut usable: Vec<&Broker> =
        brokers.iter().filter(|broker| !broker.in_controlled_shutdown && !broker.cordoned).collect();
    usable.sort_by_key(|broker| broker.id);
    let ids: Vec<i32> = usable.iter().map(|broker| broker.id).collect();
    let mut racks: Vec<Rack<'_>> = Vec::new();
    for broker in NaiveMap::of(&ids).keys().into_iter().map(|at| usable[at]) {
        let name = broker.rack.name();
        let at = racks.iter().position(|rack| rack.name == name).unwrap_or(racks.len());
        if at == racks.len() {
            racks.push(Rack { name, fenced: 0, unfenced: 0 });
        }
        *if broker.fenced { &mut racks[at].fenced } else { &mut racks[at].unfenced } += 1;
    }
    // `Optional.empty()` hashes to 0, and any other `Optional` as what it holds.
    let hashes: Vec<i32> = racks.iter().map(|rack| rack.name.map_or(0, hash)).collect();
    for rack in NaiveMap::of(&hashes).keys().into_iter().map(|at| &racks[at]) {
        for length in [rack.fenced, rack.unfenced].into_iter().filter(|length| *length > 0) {
            draw(random, length);
        }
    }
    if !racks.is_empty() {
        draw(random, racks.len());
    }
}

proptest! {
    #![proptest_config(config(1_000))]

    #[test]
    fn a_topic_behind_a_failing_one_is_placed_as_alone_after_the_same_draws(
        brokers in brokers(40),
        seed in any::<i64>(),
        fault in 0..3_usize,
        partitions in 1..30_i32,
    ) {
        let mut brokers = brokers;
        // One can lead, so that the good topic is placed.
        brokers[0] = Broker { rack: brokers[0].rack.clone(), ..Broker::new(brokers[0].id) };
        let factor = [0, -3, 41][fault];
        let failing = TopicRequest::new("failing", partitions, factor);
        let good = TopicRequest::new("good", 30, 1);
        let alone = PlaceRequest { errors: OnError::Report, ..PlaceRequest::new(brokers, vec![good.clone()], seed) };
        let both = PlaceRequest { topics: vec![failing, good], ..alone.clone() };

        let mut random = PlainRandom::new(seed);
        construction_draws(&alone.brokers, &mut random);
        let wanted = api::place_with(&alone, &mut random).unwrap();
        let answer = api::place(&both).unwrap();
        prop_assert!(answer.topics[0].outcome.is_err());
        prop_assert!(wanted.topics[0].outcome.is_ok());
        prop_assert_eq!(&answer.topics[1], &wanted.topics[0]);

        let mut random = OftenAgain(PlainRandom::new(seed));
        let answer = api::place_with(&both, &mut random.clone()).unwrap();
        construction_draws(&alone.brokers, &mut random);
        let wanted = api::place_with(&alone, &mut random).unwrap();
        prop_assert_eq!(&answer.topics[1], &wanted.topics[0]);
    }
}

#[test]
fn a_topic_that_fails_before_it_is_placed_draws_nothing() {
    let brokers: Vec<_> = (0..6).map(Broker::new).collect();
    let good = TopicRequest::new("good", 12, 3);
    let alone = PlaceRequest { errors: OnError::Report, ..PlaceRequest::new(brokers, vec![good.clone()], 9) };
    let both = PlaceRequest { topics: vec![TopicRequest::new("failing", -1, 3), good], ..alone.clone() };
    let answer = api::place(&both).unwrap();
    assert!(answer.topics[0].outcome.is_err());
    assert_eq!(answer.topics[1], api::place(&alone).unwrap().topics[0]);
}
