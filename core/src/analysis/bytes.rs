//! Sums of bytes: exact beyond 64 bits, and unknown until something is added to them.

use serde::{Serialize, Serializer};

use crate::value::Decimal;

/// A byte total, serialized as a decimal string, or as null if no size is known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Bytes(Option<i128>);

impl Bytes {
    /// A sum that is known to be 0.
    pub(crate) const ZERO: Self = Self(Some(0));

    /// Adds an amount.
    pub fn add(&mut self, bytes: i64) {
        self.0 = Some(self.get() + i128::from(bytes));
    }

    /// Returns the total, or 0 if nothing was added.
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
