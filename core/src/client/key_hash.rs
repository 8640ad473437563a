//! The hashes that Kafka's clients use to map a key to a partition.

use crc::{CRC_32_ISO_HDLC, Crc};

use super::{murmur2, murmur2::positive};

static CRC32: Crc<u32> = Crc::<u32>::new(&CRC_32_ISO_HDLC);

/// The hash of a client's default partitioner.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum KeyHash {
    /// `"murmur2"`, the lowest 31 bits: the Java client, kafka-python, aiokafka and kafkajs.
    #[default]
    Murmur2,
    /// `"crc32"`: librdkafka and the clients built on it, such as confluent-kafka.
    Crc32,
    /// `"murmur2-unsigned"`, all 32 bits: `@platformatic/kafka`.
    Murmur2Unsigned,
}

impl KeyHash {
    pub(crate) const NAMES: &[(&str, Self)] =
        &[("murmur2", Self::Murmur2), ("crc32", Self::Crc32), ("murmur2-unsigned", Self::Murmur2Unsigned)];

    /// Returns the number that the client takes modulo the partition count.
    pub(super) fn of(self, key: &[u8]) -> u32 {
        match self {
            Self::Murmur2 => positive(murmur2(key)),
            Self::Crc32 => CRC32.checksum(key),
            Self::Murmur2Unsigned => murmur2(key).cast_unsigned(),
        }
    }
}
