//! Sums of bytes: exact beyond 64 bits, and unknown until something is added to them.

use serde::{Serialize, Serializer};

use crate::value::Decimal;

/// A sum; none of nothing. As JSON it is text, or null.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Bytes(Option<i128>);

impl Bytes {
    /// A sum that is known to be 0.
    pub(crate) const ZERO: Self = Self(Some(0));

    /// Adds an amount.
    pub fn add(&mut self, bytes: i64) {
        self.0 = Some(self.get() + i128::from(bytes));
    }

    /// The sum; 0 of nothing.
    #[must_use]
    pub fn get(&self) -> i128 {
        self.0.unwrap_or_default()
    }

    /// The same, where nothing is known to be 0.
    pub(crate) fn or_zero(&self) -> Self {
        Self(Some(self.get()))
    }
}

impl Serialize for Bytes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.map(Decimal::from).serialize(serializer)
    }
}

crate::schema::schema_as!(Bytes => Option<Decimal>);
