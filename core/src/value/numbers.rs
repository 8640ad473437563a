//! The numbers that JSON has beside percentages and sizes, which are strings.
//!
//! A field `x` of the table is followed by `xNumber`, the number that its string shows. The result structs have no such
//! fields: [`WithNumbers`] adds them while a result is serialized, and `tools/generate` adds them to the schemas.

use core::fmt::Display;

use alloc::string::ToString as _;
use serde::{
    Serialize, Serializer,
    ser::{SerializeMap, SerializeSeq, SerializeStruct},
};

/// A field, the name of its number, and whether it is a percentage.
type Sibling = (&'static str, &'static str, bool);

macro_rules! table {
    ($($owner:ident: $($size:ident)* $(% $($percentage:ident)+)?;)+) => {
        &[$((stringify!($owner), &[
            $((stringify!($size), concat!(stringify!($size), "Number"), false),)*
            $($((stringify!($percentage), concat!(stringify!($percentage), "Number"), true),)+)?
        ])),+]
    };
}

/// The fields that have a number, by the serialized name of their struct. Percentages follow `%`; the others are sizes,
/// rates and seconds. `make generate` fails for a field that is missing here.
#[doc(hidden)]
pub const NUMBER_FIELDS: &[(&str, &[Sibling])] = table! {
    ApplyProgress: bytes bytesLeft secondsLeft bytesPerSecond;
    ApplyStep: throttle;
    BalanceStep: bytes % percentAboveMean;
    Batch: bytes seconds;
    Batches: throttle;
    BrokerDisk: bytesBefore bytesAfter capacity % percentBefore percentPeak percentAfter;
    BrokerTime: seconds;
    BusiestLeader: bytes writeRate % percentOfMean;
    BytesReach: total anyReplica leader allReplicas belowMinIsr;
    ChoiceOutcome: bytesMoved;
    CopiedBytes: fullLocal lastTiered saved;
    CopyTime: seconds;
    DirectoryCost: seconds;
    DirectoryMove: bytes;
    DirectoryPeak: extra;
    DiskCapacity: totalBytes usableBytes;
    DiskChange: peakExtraByBroker freedByBroker leftAsStrayByBroker;
    DiskOver: extra usable;
    FollowerStart: savedBytes;
    FoundLog: size;
    FullestDirectory: % percent;
    FullestDisk: % percent;
    MoveProgress: bytesLeft;
    OverviewLine: bytes;
    PartitionMove: bytes;
    PartitionRow: bytes writeRate;
    PlacedTopic: partitionBytes;
    PlanTime: seconds pacedSeconds sufficientThrottle;
    PodDisk: bytes capacity % percent;
    PodExposure: bytes % bytesPercent;
    RackBalance: % beforePercent afterPercent;
    Radius: bytesHosted bytesLed bytesTotal;
    RecommendedChoice: bytesMoved % podLoadPercent peakLoadPercent;
    ReplicaCopy: bytesFullLocal bytesLastTiered;
    ReplicaRow: bytes writeRate;
    ReplicaSize: size;
    SetRadius: bytesHosted bytesLed bytesTotal;
    Share: % percent;
    Start: bytes;
    StrayLeft: size;
    Strays: strayBytes strayBytesByBroker;
};

/// The number that a percentage or a [`Decimal`](super::Decimal) shows, written as JavaScript writes it.
///
/// It serializes as a newtype of this name, which Python converts to a float.
#[derive(Serialize)]
pub(crate) struct Number(Shown);

struct Shown(f64);

impl Number {
    /// Reads an integer, or a percentage with at most one decimal. It is exact up to 2^53, and needs no float parser.
    #[expect(clippy::float_arithmetic, reason = "IEEE 754 fixes each step, and no decision reads the number")]
    pub(crate) fn of(text: &str) -> Self {
        let digits = text.bytes().filter(u8::is_ascii_digit);
        let digits = digits.fold(0.0, |number, digit| number * 10.0 + f64::from(digit - b'0'));
        Self(Shown(match text.as_bytes() {
            [b'<', ..] => 0.05,
            [b'>', ..] => 99.95,
            [b'-', ..] => -digits,
            [.., b'.', _] => digits / 10.0,
            _ => digits,
        }))
    }
}

impl Serialize for Shown {
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_precision_loss,
        clippy::float_cmp,
        reason = "the round trip tests for a whole number"
    )]
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        const MAX_SAFE_INTEGER: u64 = (1 << 53) - 1;
        match self.0 as i64 {
            whole if whole.unsigned_abs() > MAX_SAFE_INTEGER => serializer.serialize_none(),
            whole if whole as f64 == self.0 => serializer.serialize_i64(whole),
            _ => serializer.serialize_f64(self.0),
        }
    }
}

/// A value that writes its own numbers, so [`WithNumbers`] passes it through.
#[derive(Serialize)]
pub(crate) struct Complete<T>(pub(crate) T);

/// Serializes a value with the numbers of its fields.
#[doc(hidden)]
#[derive(Debug)]
pub struct WithNumbers<'a, T: ?Sized>(&'a T, Mode);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mode {
    /// Adds every number.
    All,
    /// Adds the numbers of percentages.
    Percentages,
    /// Writes the number of a field: its strings become numbers.
    Number,
}

impl<'a, T: ?Sized> WithNumbers<'a, T> {
    /// Adds every number.
    pub(crate) const fn all(value: &'a T) -> Self {
        Self(value, Mode::All)
    }

    /// Adds only the numbers of percentages, for a runtime whose sizes are integers.
    pub const fn percentages(value: &'a T) -> Self {
        Self(value, Mode::Percentages)
    }
}

impl<T: Serialize + ?Sized> Serialize for WithNumbers<'_, T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.serialize(Adapter(serializer, self.1))
    }
}

/// A serializer, or its list or map in progress.
struct Adapter<S>(S, Mode);

/// A struct in progress, with its row of the table.
struct Record<S>(S, Mode, &'static [Sibling]);

macro_rules! forward {
    ($($method:ident($($name:ident: $kind:ty),*) -> $Result:ident;)+) => {$(
        fn $method(self, $($name: $kind),*) -> Result<S::$Result, S::Error> {
            self.0.$method($($name),*)
        }
    )+};
}

/// Tuples and variants with fields pass through: no result has a struct in one.
impl<S: Serializer> Serializer for Adapter<S> {
    type Ok = S::Ok;
    type Error = S::Error;
    type SerializeSeq = Adapter<S::SerializeSeq>;
    type SerializeMap = Adapter<S::SerializeMap>;
    type SerializeStruct = Record<S::SerializeStruct>;
    type SerializeTuple = S::SerializeTuple;
    type SerializeTupleStruct = S::SerializeTupleStruct;
    type SerializeTupleVariant = S::SerializeTupleVariant;
    type SerializeStructVariant = S::SerializeStructVariant;

    forward! {
        serialize_bool(value: bool) -> Ok;
        serialize_i8(value: i8) -> Ok;
        serialize_i16(value: i16) -> Ok;
        serialize_i32(value: i32) -> Ok;
        serialize_i64(value: i64) -> Ok;
        serialize_i128(value: i128) -> Ok;
        serialize_u8(value: u8) -> Ok;
        serialize_u16(value: u16) -> Ok;
        serialize_u32(value: u32) -> Ok;
        serialize_u64(value: u64) -> Ok;
        serialize_u128(value: u128) -> Ok;
        serialize_f32(value: f32) -> Ok;
        serialize_f64(value: f64) -> Ok;
        serialize_char(value: char) -> Ok;
        serialize_bytes(value: &[u8]) -> Ok;
        serialize_none() -> Ok;
        serialize_unit() -> Ok;
        serialize_unit_struct(name: &'static str) -> Ok;
        serialize_unit_variant(name: &'static str, at: u32, variant: &'static str) -> Ok;
        serialize_tuple(length: usize) -> SerializeTuple;
        serialize_tuple_struct(name: &'static str, length: usize) -> SerializeTupleStruct;
        serialize_tuple_variant(name: &'static str, at: u32, variant: &'static str, length: usize)
            -> SerializeTupleVariant;
        serialize_struct_variant(name: &'static str, at: u32, variant: &'static str, length: usize)
            -> SerializeStructVariant;
    }

    fn serialize_str(self, text: &str) -> Result<S::Ok, S::Error> {
        if self.1 == Mode::Number { Number::of(text).serialize(self.0) } else { self.0.serialize_str(text) }
    }

    fn collect_str<T: Display + ?Sized>(self, text: &T) -> Result<S::Ok, S::Error> {
        if self.1 == Mode::Number { self.serialize_str(&text.to_string()) } else { self.0.collect_str(text) }
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<S::Ok, S::Error> {
        self.0.serialize_some(&WithNumbers(value, self.1))
    }

    #[expect(clippy::inline_always, reason = "the name is a constant, so `podstripe/place` links no adapter")]
    #[inline(always)]
    fn serialize_newtype_struct<T: Serialize + ?Sized>(
        self,
        name: &'static str,
        value: &T,
    ) -> Result<S::Ok, S::Error> {
        match name {
            "Complete" => value.serialize(self.0),
            _ => self.0.serialize_newtype_struct(name, &WithNumbers(value, self.1)),
        }
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        name: &'static str,
        at: u32,
        variant: &'static str,
        value: &T,
    ) -> Result<S::Ok, S::Error> {
        self.0.serialize_newtype_variant(name, at, variant, &WithNumbers(value, self.1))
    }

    fn serialize_seq(self, length: Option<usize>) -> Result<Self::SerializeSeq, S::Error> {
        Ok(Adapter(self.0.serialize_seq(length)?, self.1))
    }

    fn serialize_map(self, length: Option<usize>) -> Result<Self::SerializeMap, S::Error> {
        Ok(Adapter(self.0.serialize_map(length)?, self.1))
    }

    fn serialize_struct(self, name: &'static str, length: usize) -> Result<Self::SerializeStruct, S::Error> {
        Ok(Record(self.0.serialize_struct(name, length)?, self.1, siblings_of(name)))
    }
}

fn siblings_of(name: &str) -> &'static [Sibling] {
    NUMBER_FIELDS.iter().find(|(owner, _)| *owner == name).map_or(&[], |(_, siblings)| siblings)
}

fn number_of(siblings: &[Sibling], key: &str, mode: Mode) -> Option<&'static str> {
    let (_, number, is_percentage) = siblings.iter().find(|(field, ..)| *field == key)?;
    (*is_percentage || mode == Mode::All).then_some(number)
}

impl<S: SerializeSeq> SerializeSeq for Adapter<S> {
    type Ok = S::Ok;
    type Error = S::Error;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), S::Error> {
        self.0.serialize_element(&WithNumbers(value, self.1))
    }

    forward! { end() -> Ok; }
}

impl<S: SerializeMap> SerializeMap for Adapter<S> {
    type Ok = S::Ok;
    type Error = S::Error;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Result<(), S::Error> {
        self.0.serialize_key(key)
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), S::Error> {
        self.0.serialize_value(&WithNumbers(value, self.1))
    }

    forward! { end() -> Ok; }
}

impl<S: SerializeStruct> SerializeStruct for Record<S> {
    type Ok = S::Ok;
    type Error = S::Error;

    fn serialize_field<T: Serialize + ?Sized>(
        &mut self,
        key: &'static str,
        value: &T,
    ) -> Result<(), S::Error> {
        self.0.serialize_field(key, &WithNumbers(value, self.1))?;
        number_of(self.2, key, self.1)
            .map_or(Ok(()), |number| self.0.serialize_field(number, &WithNumbers(value, Mode::Number)))
    }

    forward! { end() -> Ok; }
}

#[cfg(test)]
mod tests {
    use alloc::{collections::BTreeMap, string::String};

    use super::*;
    use crate::{
        analysis::Share,
        value::{Decimal, ToJson as _},
    };

    #[derive(Serialize)]
    struct PodDisk {
        bytes: Decimal,
        #[serde(skip_serializing_if = "Option::is_none")]
        capacity: Option<Decimal>,
        percent: Option<&'static str>,
    }

    #[derive(Serialize)]
    #[serde(rename_all = "camelCase")]
    struct DiskChange {
        freed_by_broker: BTreeMap<i32, Decimal>,
        bytes: Decimal,
    }

    #[test]
    fn a_number_is_what_its_string_shows() {
        for text in ["0", "10", "0.1", "5.3", "99.9", "1234.5", "-7", "9007199254740991", "-9007199254740991"]
        {
            assert_eq!(Number::of(text).to_json(), text);
        }
        assert_eq!(["<0.1", ">99.9"].map(Number::of).to_json(), "[0.05,99.95]");
        for text in ["9007199254740992", "9007199254740993", "-9007199254740992", &i128::MAX.to_string()] {
            assert_eq!(Number::of(text).to_json(), "null");
        }
    }

    #[test]
    fn a_number_is_null_or_absent_with_its_field() {
        let rows = [(None, None), (Some(8_i64.into()), Some("62.5"))].map(|(capacity, percent)| PodDisk {
            bytes: 5_i64.into(),
            capacity,
            percent,
        });
        let expected = [
            r#"[{"bytes":"5","bytesNumber":5,"percent":null,"percentNumber":null},{"bytes":"5","bytesNumber":5,"#,
            r#""capacity":"8","capacityNumber":8,"percent":"62.5","percentNumber":62.5}]"#,
        ];
        assert_eq!(rows[..].to_json(), String::from_iter(expected));
        assert_eq!(
            serde_json::to_string(&WithNumbers::percentages(&rows[1])).unwrap(),
            r#"{"bytes":"5","capacity":"8","percent":"62.5","percentNumber":62.5}"#
        );
    }

    #[test]
    fn a_map_keeps_its_keys_and_other_fields_have_no_number() {
        let freed_by_broker = [(1, 2_i64.into()), (3, i64::MAX.into())].into();
        assert_eq!(
            DiskChange { freed_by_broker, bytes: 1_i64.into() }.to_json(),
            r#"{"freedByBroker":{"1":"2","3":"9223372036854775807"},"freedByBrokerNumber":{"1":2,"3":null},"bytes":"1"}"#
        );
    }

    #[test]
    fn a_share_has_one_number() {
        let expected = r#"{"part":1,"whole":19,"percent":"5.3","percentNumber":5.3}"#;
        assert_eq!(Share { part: 1, whole: 19 }.to_json(), expected);
    }
}
