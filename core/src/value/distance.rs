//! Compares names, to suggest the one that was meant.

use alloc::{vec, vec::Vec};

/// How many letters have to be put in, taken out or replaced (Levenshtein); capitals count as small letters.
pub(crate) fn distance(left: &[u8], right: &[u8]) -> usize {
    let mut row: Vec<usize> = (0..=right.len()).collect();
    for (at, letter) in left.iter().enumerate() {
        let mut next = vec![at + 1];
        for ((other, both), above) in right.iter().zip(&row).zip(row.iter().skip(1)) {
            let replaced = both + usize::from(!letter.eq_ignore_ascii_case(other));
            let before = next.last().copied().unwrap_or_default();
            next.push(replaced.min(above + 1).min(before + 1));
        }
        row = next;
    }
    row.last().copied().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn letters_put_in_taken_out_and_replaced_count_one_each() {
        for (left, right, far) in [
            ("", "", 0),
            ("canary", "", 6),
            ("canray", "canary", 2),
            ("Canary", "canary", 0),
            ("rack", "crack", 1),
        ] {
            assert_eq!(distance(left.as_bytes(), right.as_bytes()), far, "{left} {right}");
            assert_eq!(distance(right.as_bytes(), left.as_bytes()), far, "{right} {left}");
        }
    }
}
