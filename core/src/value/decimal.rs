//! Integers that may need more than the 53 bits of a JavaScript number.

use core::{fmt, ops::AddAssign};
use serde::{Serialize, Serializer};

/// An integer that is a decimal string in JSON, such as a size, offset, hash or seed.
///
/// It serializes as a newtype of this name around the string. JSON and JavaScript get the string; Python converts it to
/// an integer.
///
/// ```
/// use podstripe::value::{Decimal, ToJson};
/// assert_eq!(Decimal::from(-7_923_985_949_393_701_696_i64).to_json(), r#""-7923985949393701696""#);
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Decimal(i128);

impl Decimal {
    /// Returns the number.
    #[must_use]
    pub const fn get(self) -> i128 {
        self.0
    }
}

impl From<i64> for Decimal {
    fn from(number: i64) -> Self {
        Self(number.into())
    }
}

impl From<i128> for Decimal {
    fn from(number: i128) -> Self {
        Self(number)
    }
}

impl From<u64> for Decimal {
    fn from(number: u64) -> Self {
        Self(number.into())
    }
}

impl<T: Into<Self>> AddAssign<T> for Decimal {
    fn add_assign(&mut self, more: T) {
        self.0 += more.into().0;
    }
}

impl fmt::Display for Decimal {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl Serialize for Decimal {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_newtype_struct("Decimal", &Text(*self))
    }
}

crate::schema::named_schema!(Decimal, "Decimal", {
    "description": "An integer that may exceed 53 bits, as a decimal string.",
    "type": "string",
    "pattern": "^-?[0-9]+$",
});

struct Text(Decimal);

impl Serialize for Text {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(&self.0)
    }
}

/// A number of a model as a [`Decimal`]: for `serialize_with`.
#[allow(
    clippy::trivially_copy_pass_by_ref,
    reason = "serde's derive hands over a reference; on 32 bits the lint is silent"
)]
pub(crate) fn as_decimal<S: Serializer>(number: &i64, serializer: S) -> Result<S::Ok, S::Error> {
    Decimal::from(*number).serialize(serializer)
}
