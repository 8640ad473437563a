//! The hash by which Kafka's producers spread keys over partitions.

/// Returns the Murmur2 hash of a key, with the seed of Kafka's `Utils.murmur2`.
///
/// ```
/// use podstripe::client::murmur2;
/// assert_eq!(murmur2(b"21"), -973_932_308);
/// assert_eq!(murmur2(b""), 275_646_681);
/// ```
#[must_use]
pub fn murmur2(key: &[u8]) -> i32 {
    const SEED: u32 = 0x9747_b28c;
    const MULTIPLIER: u32 = 0x5bd1_e995;

    // Java's arrays have at most 2^31 - 1 bytes, so no key of Kafka's loses a bit here.
    #[expect(clippy::cast_possible_truncation, reason = "as said")]
    let mut hash = SEED ^ key.len() as u32;
    let (words, rest) = key.as_chunks::<4>();
    for word in words {
        let mut mixed = u32::from_le_bytes(*word).wrapping_mul(MULTIPLIER);
        mixed ^= mixed >> 24;
        hash = hash.wrapping_mul(MULTIPLIER) ^ mixed.wrapping_mul(MULTIPLIER);
    }
    if !rest.is_empty() {
        let last = rest.iter().rev().fold(0, |last, byte| last << 8 | u32::from(*byte));
        hash = (hash ^ last).wrapping_mul(MULTIPLIER);
    }
    hash = (hash ^ hash >> 13).wrapping_mul(MULTIPLIER);
    (hash ^ hash >> 15).cast_signed()
}

/// The hash without its sign, as Kafka's `Utils.toPositive` takes it: the lowest 31 bits.
pub(super) fn positive(hash: i32) -> u32 {
    hash.cast_unsigned() & i32::MAX.cast_unsigned()
}
