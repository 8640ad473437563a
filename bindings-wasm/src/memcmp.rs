//! Compares memory a word at a time. The compiler's own `memcmp` takes a byte at a time on this target, which is slow
//! for topic names with a common prefix.

use std::slice;

/// Replaces the compiler's `memcmp`.
///
/// # Safety
/// Both pointers must be valid for reading `len` bytes.
#[unsafe(no_mangle)]
#[cfg_attr(hot_paths, optimize(speed))]
unsafe extern "C" fn memcmp(left: *const u8, right: *const u8, len: usize) -> i32 {
    if len == 0 {
        return 0;
    }
    // SAFETY: the caller guarantees that both ranges are readable, and they are not empty, so neither pointer is null.
    let (left, right) = unsafe { (slice::from_raw_parts(left, len), slice::from_raw_parts(right, len)) };
    let ((left_words, left_rest), (right_words, right_rest)) = (left.as_chunks(), right.as_chunks());
    for (left, right) in left_words.iter().zip(right_words) {
        let (left, right) = (u64::from_le_bytes(*left), u64::from_le_bytes(*right));
        if left != right {
            let shift = (left ^ right).trailing_zeros() & !7;
            return if (left >> shift) & 0xff < (right >> shift) & 0xff { -1 } else { 1 };
        }
    }
    let different = left_rest.iter().zip(right_rest).find(|(left, right)| left != right);
    different.map_or(0, |(left, right)| i32::from(*left) - i32::from(*right))
}
