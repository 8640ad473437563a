//! A part of a whole, as two counts.

use alloc::{format, string::String};

use serde::{Serialize, Serializer};

use crate::value::{Complete, Number};

/// An exact ratio of `part` to `whole`. The percentage is computed with integer arithmetic.
///
/// ```
/// use podstripe::analysis::Share;
/// assert_eq!(Share { part: 2, whole: 20 }.percent(), "10");
/// assert_eq!(Share { part: 1, whole: 19 }.percent(), "5.3");
/// assert_eq!(Share { part: 0, whole: 0 }.percent(), "0");
/// // Something is never rounded to nothing, nor most to all.
/// assert_eq!(Share { part: 1, whole: 10_000 }.percent(), "<0.1");
/// assert_eq!(Share { part: 1_999, whole: 2_000 }.percent(), ">99.9");
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Share {
    /// The numerator.
    pub part: u64,
    /// The denominator.
    pub whole: u64,
}

impl Share {
    /// Returns the ratio of two amounts of any size, in millionths.
    pub(crate) fn of_wide(part: i128, whole: i128) -> Self {
        let part = part.max(0).saturating_mul(1_000_000) / whole.max(1);
        Self { part: u64::try_from(part).unwrap_or(u64::MAX), whole: 1_000_000 }
    }

    /// Returns the percentage rounded to one decimal place, without a trailing `.0`.
    #[must_use]
    pub fn percent(&self) -> String {
        let whole = self.whole.max(1);
        let tenths = self.part.saturating_mul(1000).saturating_add(whole / 2) / whole;
        if tenths == 0 && self.part > 0 {
            return "<0.1".into();
        }
        if tenths == 1000 && self.part < self.whole {
            return ">99.9".into();
        }
        let (percent, tenth) = (tenths / 10, tenths % 10);
        if tenth == 0 { format!("{percent}") } else { format!("{percent}.{tenth}") }
    }
}

impl Serialize for Share {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // A placement has shares and bypasses the adapter, so a share writes its own number.
        let percent = self.percent();
        let percent_number = Number::of(&percent);
        Complete(ShareData { part: self.part, whole: self.whole, percent, percent_number })
            .serialize(serializer)
    }
}

crate::schema::schema_as!(Share => ShareData);

/// A part of a whole.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename = "Share", rename_all = "camelCase")]
struct ShareData {
    /// The numerator.
    part: u64,
    /// The denominator.
    whole: u64,
    /// The percentage, rounded to one decimal: `"10"`, `"5.3"`, `"<0.1"`.
    percent: String,
    #[cfg_attr(feature = "schema", schemars(skip))]
    percent_number: Number,
}
