//! How much of a caller's data a binding may still turn into values.

use crate::{
    error::{Error, ErrorCode},
    limits::{MAX_DEPTH, MAX_VALUES},
};

/// Limits the number of values that a binding converts, because a runtime's objects may be cyclic or expand
/// exponentially.
///
/// ```
/// use podstripe::value::Budget;
/// let mut budget = Budget::default();
/// assert!(budget.take(0).is_ok());
/// assert_eq!(budget.take(1_000).unwrap_err().code().name(), "LIMIT_EXCEEDED");
/// ```
#[derive(Clone, Debug, Default)]
pub struct Budget {
    taken: u32,
}

impl Budget {
    /// Counts one value at the given nesting depth.
    ///
    /// # Errors
    /// Returns `LIMIT_EXCEEDED`.
    pub fn take(&mut self, depth: u32) -> Result<(), Error> {
        if depth > MAX_DEPTH {
            return Err(Error::new(
                ErrorCode::LimitExceeded,
                format_args!("the request is nested more than {MAX_DEPTH} levels deep"),
            )
            .with_number("limit", MAX_DEPTH));
        }
        if self.taken == MAX_VALUES {
            return Err(Error::new(
                ErrorCode::LimitExceeded,
                format_args!("the request has more than {MAX_VALUES} values"),
            )
            .with_number("limit", MAX_VALUES));
        }
        self.taken += 1;
        Ok(())
    }
}
