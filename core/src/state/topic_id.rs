//! A topic's id: 128 bits, which Kafka prints as 22 letters of URL-safe base64, and some clients as a UUID.

use core::fmt;

const LETTERS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// A topic id, stored in two halves like `org.apache.kafka.common.Uuid`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct TopicId {
    /// The most significant half.
    pub most: u64,
    /// The least significant half.
    pub least: u64,
}

impl TopicId {
    /// Parses a 22-character id or a UUID, or returns `None`. The four unused bits of the last character must be zero.
    ///
    /// ```
    /// use podstripe::state::TopicId;
    /// assert_eq!(TopicId::parse("AAAAAAAAAAEAAAAAAAAAAg"), Some(TopicId { most: 1, least: 2 }));
    /// assert_eq!(TopicId::parse("00000000-0000-0001-0000-000000000002"), Some(TopicId { most: 1, least: 2 }));
    /// assert_eq!(TopicId::parse("BvNH1/eqQrO7Pe21Ca5HTg").unwrap().to_string(), "BvNH1_eqQrO7Pe21Ca5HTg");
    /// assert_eq!(TopicId::parse("AAAAAAAAAAEAAAAAAAAAAh"), None);
    /// assert_eq!(TopicId::parse("foo"), None);
    /// ```
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        if text.len() == 36 {
            return Self::of_uuid(text);
        }
        if text.len() != 22 {
            return None;
        }
        let mut bits = 0_u128;
        for (at, letter) in text.bytes().enumerate() {
            let six = match letter {
                b'A'..=b'Z' => letter - b'A',
                b'a'..=b'z' => letter - b'a' + 26,
                b'0'..=b'9' => letter - b'0' + 52,
                // librdkafka prints the standard letters, Kafka the URL-safe ones.
                b'-' | b'+' => 62,
                b'_' | b'/' => 63,
                _ => return None,
            };
            bits = if at < 21 {
                bits << 6 | u128::from(six)
            } else if six.trailing_zeros() >= 4 {
                bits << 2 | u128::from(six >> 4)
            } else {
                return None;
            };
        }
        Some(Self::of_bits(bits))
    }

    /// Reads `664def3f-4996-426d-a5e2-70bb753d5a46`.
    fn of_uuid(text: &str) -> Option<Self> {
        let mut bits = 0_u128;
        for (at, letter) in text.chars().enumerate() {
            match letter {
                '-' if matches!(at, 8 | 13 | 18 | 23) => {}
                _ if matches!(at, 8 | 13 | 18 | 23) => return None,
                _ => bits = bits << 4 | u128::from(letter.to_digit(16)?),
            }
        }
        Some(Self::of_bits(bits))
    }

    fn of_bits(bits: u128) -> Self {
        let half = |bits: u128| u64::try_from(bits & u128::from(u64::MAX)).unwrap_or_default();
        Self { most: half(bits >> 64), least: half(bits) }
    }
}

/// The 22 letters.
impl fmt::Display for TopicId {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let bits = u128::from(self.most) << 64 | u128::from(self.least);
        for at in 0..22_u32 {
            let six = if at < 21 { bits >> (122 - 6 * at) } else { bits << 4 } & 63;
            let letter = usize::try_from(six).ok().and_then(|six| LETTERS.get(six)).copied();
            write!(out, "{}", char::from(letter.unwrap_or(b'?')))?;
        }
        Ok(())
    }
}
