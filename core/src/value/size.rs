//! Sizes and rates with a unit.

const UNITS: [(&str, u64); 11] = [
    ("", 1),
    ("B", 1),
    ("kB", 1000),
    ("KB", 1000),
    ("MB", 1_000_000),
    ("GB", 1_000_000_000),
    ("TB", 1_000_000_000_000),
    ("KiB", 1 << 10),
    ("MiB", 1 << 20),
    ("GiB", 1 << 30),
    ("TiB", 1 << 40),
];

/// Parses bytes, or bytes per second, such as `50000000`, `50MB`, `1.5 GiB` or `50MB/s`.
///
/// Returns `None` for any other text, a fraction of a byte, or 2^63 bytes and more.
#[must_use]
pub fn parse_size(text: &str) -> Option<i64> {
    let text = text.strip_suffix("/s").unwrap_or(text);
    let digits = text.bytes().take_while(|byte| byte.is_ascii_digit() || *byte == b'.').count();
    let (number, unit) = text.split_at_checked(digits)?;
    let unit = unit.strip_prefix(' ').unwrap_or(unit);
    let (_, unit) = UNITS.iter().find(|(name, _)| *name == unit)?;
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let mut part = 0;
    for digit in Some(fraction).filter(|it| !it.is_empty())?.bytes().rev() {
        let tenths = u64::from(char::from(digit).to_digit(10)?) * unit + part;
        part = tenths.is_multiple_of(10).then_some(tenths / 10)?;
    }
    whole.parse::<i64>().ok()?.checked_mul(unit.cast_signed())?.checked_add(part.cast_signed())
}
