//! Writes sizes and durations for people.

use alloc::{format, string::String};

use crate::error::count_of;

/// Returns a size with one decimal and a decimal unit, such as `2.1 TB`.
pub(crate) fn size_text(bytes: i128) -> String {
    let mut unit = 1000;
    let mut name = "kB";
    if bytes < unit {
        return count_of("byte", bytes.max(0));
    }
    for larger in ["MB", "GB", "TB", "PB", "EB"] {
        if bytes >= unit * 1000 {
            unit *= 1000;
            name = larger;
        }
    }
    let tenths = (bytes + unit / 20) / (unit / 10);
    format!("{}.{} {name}", tenths / 10, tenths % 10)
}

/// Returns a duration in two units, such as `2 h 3 min`. It rounds down, because the times of a plan are lower bounds.
pub(crate) fn duration_text(seconds: i128) -> String {
    let (large, length, small, part) = match seconds {
        ..60 => return format!("{seconds} s"),
        60..3600 => ("min", 60, "s", 1),
        3600..86_400 => ("h", 3600, "min", 60),
        _ => ("d", 86_400, "h", 3600),
    };
    match seconds % length / part {
        0 => format!("{} {large}", seconds / length),
        rest => format!("{} {large} {rest} {small}", seconds / length),
    }
}

/// Returns a ratio with one decimal, such as `1.0` or `3.7`.
pub(crate) fn ratio_text(part: i128, whole: i128) -> String {
    let whole = whole.max(1);
    let tenths = part.saturating_mul(10).saturating_add(whole / 2) / whole;
    format!("{}.{}", tenths / 10, tenths % 10)
}

/// Returns the tenths of a percent in a result of [`Share::percent`](crate::analysis::Share::percent).
pub(crate) fn percent_tenths(percent: &str) -> i128 {
    let digits = percent.bytes().filter(u8::is_ascii_digit);
    let number = digits.fold(0, |number, digit| number * 10 + i128::from(digit - b'0'));
    if percent.contains('.') { number } else { number * 10 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_rounded_to_one_decimal() {
        let texts = [0, 1, 999, 1000, 1049, 1050, 2_149_000_000_000].map(size_text);
        assert_eq!(texts, ["0 bytes", "1 byte", "999 bytes", "1.0 kB", "1.0 kB", "1.1 kB", "2.1 TB"]);
    }

    #[test]
    fn durations_are_rounded_down_to_two_units() {
        let texts = [0, 59, 60, 61, 3659, 7380, 90_000].map(duration_text);
        assert_eq!(texts, ["0 s", "59 s", "1 min", "1 min 1 s", "1 h", "2 h 3 min", "1 d 1 h"]);
    }

    #[test]
    fn percentages_are_read_back() {
        assert_eq!(
            ["0", "<0.1", "5.3", "30", ">99.9", "104"].map(percent_tenths),
            [0, 1, 53, 300, 999, 1040]
        );
    }
}
