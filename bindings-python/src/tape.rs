//! An answer of the core's as one run of bytes.
//!
//! # Goals
//! 1. All that can be done without the interpreter's lock is done without it: an answer is walked once, by serde, into
//!    the tape, and Python objects are made from the tape alone.
//! 2. A list can be passed over without being read, so that its objects are made when somebody looks at it.
//! 3. Small: some 40 bytes for a partition as it stands, where its objects take 600.
//!
//! A value is a tag and what follows from it. Names of structs and fields are not repeated for each: a record has the
//! number of its *shape*, which is the way through a tree of names from the struct's to its last field's. Fields that
//! one record leaves out, and another has, are different ways.
//!
//! ```text
//! [Finding { code: "A", brokers: [1, 2] }, Finding { code: "B" }]
//!
//! LIST 23  RECORD 3  TEXT 1 A  LIST 4  INT 2  INT 4      shapes: 1 Finding ─ 2 code ─ 3 brokers
//!          RECORD 2  TEXT 1 B
//! ```

use podstripe::value::WithNumbers;
use serde::{
    Serialize, Serializer,
    de::value::Error,
    ser::{
        Error as _, Impossible, SerializeMap, SerializeSeq, SerializeStruct, SerializeTuple,
        SerializeTupleStruct,
    },
};

/// An answer, written.
#[derive(Debug, Default)]
pub(crate) struct Tape {
    bytes: Vec<u8>,
    shapes: Shapes,
}

/// A value on a tape; a list, a map and a record are followed by their parts.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Token<'t> {
    Null,
    Bool(bool),
    Int(i64),
    Wide(i128),
    Float(f64),
    Text(&'t str),
    /// Items up to this place.
    List {
        end: usize,
    },
    /// Keys and values in turn, up to this place.
    Map {
        end: usize,
    },
    /// The values of a shape's fields.
    Record {
        shape: usize,
    },
}

const NULL: u8 = 0;
const FALSE: u8 = 1;
const TRUE: u8 = 2;
const INT: u8 = 3;
const WIDE: u8 = 4;
const TEXT: u8 = 5;
const LIST: u8 = 6;
const MAP: u8 = 7;
const RECORD: u8 = 8;
const FLOAT: u8 = 9;

/// A number that is written before it is known: the length of a list, the shape of a record.
const WORD: usize = size_of::<u32>();

impl Tape {
    /// Writes an answer. Takes no lock: call it without the interpreter's.
    pub(crate) fn of(answer: &impl Serialize) -> Result<Self, String> {
        let mut tape = Self::default();
        WithNumbers::percentages(answer).serialize(&mut tape).map_err(|error| error.to_string())?;
        tape.bytes.shrink_to_fit();
        Ok(tape)
    }

    /// How many shapes there are. Their numbers are below that.
    pub(crate) const fn shapes(&self) -> usize {
        self.shapes.0.len()
    }

    /// The name of a shape's struct, and of its fields in order.
    pub(crate) fn shape(&self, shape: usize) -> (&'static str, Vec<&'static str>) {
        self.shapes.names(shape)
    }

    /// The places of a list's items: from its first to behind its last.
    pub(crate) fn items(&self, start: usize, end: usize) -> Box<[usize]> {
        let mut places = Vec::new();
        let mut at = start;
        while at < end {
            places.push(at);
            self.skip(&mut at);
        }
        places.into()
    }

    /// Moves a place behind the value that is there.
    fn skip(&self, at: &mut usize) {
        match self.read(at) {
            Token::List { end } | Token::Map { end } => *at = end,
            Token::Record { shape } => (0..self.shapes.0[shape].fields).for_each(|_| self.skip(at)),
            Token::Null
            | Token::Bool(_)
            | Token::Int(_)
            | Token::Wide(_)
            | Token::Float(_)
            | Token::Text(_) => {}
        }
    }

    /// Reads the value at a place, and moves the place behind it: to the first part of a list, map or record.
    ///
    /// Only places that the tape itself gave are read, so that nothing here can be out of range.
    pub(crate) fn read(&self, at: &mut usize) -> Token<'_> {
        let tag = self.bytes[*at];
        *at += 1;
        match tag {
            NULL => Token::Null,
            FALSE => Token::Bool(false),
            TRUE => Token::Bool(true),
            INT => {
                let number = self.varint(at);
                Token::Int((number >> 1).cast_signed() ^ -(number & 1).cast_signed())
            }
            WIDE => Token::Wide(i128::from_le_bytes(self.array(at))),
            FLOAT => Token::Float(f64::from_le_bytes(self.array(at))),
            TEXT => {
                let length = usize::try_from(self.varint(at)).unwrap_or(usize::MAX);
                let text = &self.bytes[*at..*at + length];
                *at += length;
                Token::Text(str::from_utf8(text).unwrap_or_default())
            }
            LIST => Token::List { end: self.word(at) + *at },
            MAP => Token::Map { end: self.word(at) + *at },
            _ => Token::Record { shape: self.word(at) },
        }
    }

    fn array<const LENGTH: usize>(&self, at: &mut usize) -> [u8; LENGTH] {
        let mut array = [0; LENGTH];
        array.copy_from_slice(&self.bytes[*at..*at + LENGTH]);
        *at += LENGTH;
        array
    }

    fn word(&self, at: &mut usize) -> usize {
        u32::from_le_bytes(self.array(at)) as usize
    }

    fn varint(&self, at: &mut usize) -> u64 {
        let (mut number, mut shift) = (0, 0);
        loop {
            let byte = self.bytes[*at];
            *at += 1;
            number |= u64::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                return number;
            }
            shift += 7;
        }
    }

    fn write_varint(&mut self, mut number: u64) {
        while number >= 0x80 {
            self.bytes.push(number.to_le_bytes()[0] | 0x80);
            number >>= 7;
        }
        self.bytes.push(number.to_le_bytes()[0]);
    }

    fn write_int(&mut self, number: i64) {
        self.bytes.push(INT);
        self.write_varint((number << 1 ^ number >> 63).cast_unsigned());
    }

    fn write_wide(&mut self, number: i128) {
        if let Ok(number) = i64::try_from(number) {
            return self.write_int(number);
        }
        self.bytes.push(WIDE);
        self.bytes.extend_from_slice(&number.to_le_bytes());
    }

    /// A tag and room for a number. Gives the place behind both.
    fn open(&mut self, tag: u8) -> usize {
        self.bytes.push(tag);
        self.bytes.extend_from_slice(&[0; WORD]);
        self.bytes.len()
    }

    /// Writes the number that [`open`](Self::open) left room for.
    fn fill(&mut self, behind: usize, number: usize) -> Result<(), Error> {
        let number = u32::try_from(number).map_err(|_| Error::custom("a result of more than 4 GiB"))?;
        self.bytes[behind - WORD..behind].copy_from_slice(&number.to_le_bytes());
        Ok(())
    }

    fn parts(&mut self, tag: u8) -> Parts<'_> {
        let start = self.open(tag);
        Parts { tape: self, start }
    }
}

/// The ways through the names of structs and fields. The first step leads nowhere: it is where all ways begin.
#[derive(Debug)]
struct Shapes(Vec<Step>);

#[derive(Debug, Default)]
struct Step {
    name: &'static str,
    from: usize,
    /// How many fields lie on the way to it, its own included.
    fields: usize,
    next: Vec<usize>,
}

impl Default for Shapes {
    fn default() -> Self {
        Self(vec![Step::default()])
    }
}

impl Shapes {
    fn step(&mut self, from: usize, name: &'static str) -> usize {
        let known = self.0[from].next.iter().copied().find(|next| self.0[*next].name == name);
        known.unwrap_or_else(|| {
            let next = self.0.len();
            let fields = if from == 0 { 0 } else { self.0[from].fields + 1 };
            self.0.push(Step { name, from, fields, next: Vec::new() });
            self.0[from].next.push(next);
            next
        })
    }

    fn names(&self, shape: usize) -> (&'static str, Vec<&'static str>) {
        let way = std::iter::successors(Some(&self.0[shape]), |step| Some(&self.0[step.from]));
        let mut names: Vec<_> = way.take_while(|step| !step.name.is_empty()).map(|step| step.name).collect();
        let name = names.pop().unwrap_or_default();
        names.reverse();
        (name, names)
    }
}

/// A list or map that is being written.
pub(crate) struct Parts<'t> {
    tape: &'t mut Tape,
    start: usize,
}

impl Parts<'_> {
    fn close(self) -> Result<(), Error> {
        let length = self.tape.bytes.len() - self.start;
        self.tape.fill(self.start, length)
    }
}

/// A record that is being written.
pub(crate) struct Record<'t> {
    tape: &'t mut Tape,
    start: usize,
    shape: usize,
}

/// What no answer has, and nothing on a tape stands for.
fn none_such<T>(what: &str) -> Result<T, Error> {
    Err(Error::custom(format_args!("a result has {what}")))
}

impl<'t> Serializer for &'t mut Tape {
    type Ok = ();
    type Error = Error;
    type SerializeSeq = Parts<'t>;
    type SerializeTuple = Parts<'t>;
    type SerializeTupleStruct = Parts<'t>;
    type SerializeTupleVariant = Impossible<(), Error>;
    type SerializeMap = Parts<'t>;
    type SerializeStruct = Record<'t>;
    type SerializeStructVariant = Impossible<(), Error>;

    fn serialize_bool(self, flag: bool) -> Result<(), Error> {
        self.bytes.push(if flag { TRUE } else { FALSE });
        Ok(())
    }

    fn serialize_i8(self, number: i8) -> Result<(), Error> {
        self.serialize_i64(number.into())
    }

    fn serialize_i16(self, number: i16) -> Result<(), Error> {
        self.serialize_i64(number.into())
    }

    fn serialize_i32(self, number: i32) -> Result<(), Error> {
        self.serialize_i64(number.into())
    }

    fn serialize_i64(self, number: i64) -> Result<(), Error> {
        self.write_int(number);
        Ok(())
    }

    fn serialize_u8(self, number: u8) -> Result<(), Error> {
        self.serialize_i64(number.into())
    }

    fn serialize_u16(self, number: u16) -> Result<(), Error> {
        self.serialize_i64(number.into())
    }

    fn serialize_u32(self, number: u32) -> Result<(), Error> {
        self.serialize_i64(number.into())
    }

    fn serialize_u64(self, number: u64) -> Result<(), Error> {
        self.write_wide(number.into());
        Ok(())
    }

    fn serialize_f32(self, _: f32) -> Result<(), Error> {
        none_such("a 32-bit float")
    }

    fn serialize_f64(self, number: f64) -> Result<(), Error> {
        self.bytes.push(FLOAT);
        self.bytes.extend_from_slice(&number.to_le_bytes());
        Ok(())
    }

    fn serialize_char(self, letter: char) -> Result<(), Error> {
        self.serialize_str(letter.encode_utf8(&mut [0; 4]))
    }

    fn serialize_str(self, text: &str) -> Result<(), Error> {
        self.bytes.push(TEXT);
        self.write_varint(text.len() as u64);
        self.bytes.extend_from_slice(text.as_bytes());
        Ok(())
    }

    fn serialize_bytes(self, _: &[u8]) -> Result<(), Error> {
        none_such("bytes")
    }

    fn serialize_none(self) -> Result<(), Error> {
        self.serialize_unit()
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<(), Error> {
        value.serialize(self)
    }

    fn serialize_unit(self) -> Result<(), Error> {
        self.bytes.push(NULL);
        Ok(())
    }

    fn serialize_unit_struct(self, _: &'static str) -> Result<(), Error> {
        self.serialize_unit()
    }

    fn serialize_unit_variant(self, _: &'static str, _: u32, variant: &'static str) -> Result<(), Error> {
        self.serialize_str(variant)
    }

    /// A `Decimal` is the text of a number, and becomes the number. A `Number` is a float even if it is whole.
    fn serialize_newtype_struct<T: Serialize + ?Sized>(
        self,
        name: &'static str,
        value: &T,
    ) -> Result<(), Error> {
        let start = self.bytes.len();
        value.serialize(&mut *self)?;
        if name == "Decimal"
            && let Token::Text(digits) = self.read(&mut start.clone())
        {
            let number = digits.parse().map_err(Error::custom)?;
            self.bytes.truncate(start);
            self.write_wide(number);
        } else if name == "Number"
            && let Token::Int(whole) = self.read(&mut start.clone())
        {
            self.bytes.truncate(start);
            #[expect(clippy::cast_precision_loss, reason = "it has at most 53 bits")]
            self.serialize_f64(whole as f64)?;
        }
        Ok(())
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: u32,
        _: &'static str,
        _: &T,
    ) -> Result<(), Error> {
        none_such("a variant with a value")
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Parts<'t>, Error> {
        Ok(self.parts(LIST))
    }

    fn serialize_tuple(self, _: usize) -> Result<Parts<'t>, Error> {
        Ok(self.parts(LIST))
    }

    fn serialize_tuple_struct(self, _: &'static str, _: usize) -> Result<Parts<'t>, Error> {
        Ok(self.parts(LIST))
    }

    fn serialize_tuple_variant(
        self,
        _: &'static str,
        _: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Self::SerializeTupleVariant, Error> {
        none_such("a variant with values")
    }

    fn serialize_map(self, _: Option<usize>) -> Result<Parts<'t>, Error> {
        Ok(self.parts(MAP))
    }

    fn serialize_struct(self, name: &'static str, _: usize) -> Result<Record<'t>, Error> {
        let start = self.open(RECORD);
        let shape = self.shapes.step(0, name);
        Ok(Record { tape: self, start, shape })
    }

    fn serialize_struct_variant(
        self,
        _: &'static str,
        _: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Self::SerializeStructVariant, Error> {
        none_such("a variant with fields")
    }
}

impl SerializeSeq for Parts<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Error> {
        value.serialize(&mut *self.tape)
    }

    fn end(self) -> Result<(), Error> {
        self.close()
    }
}

impl SerializeTuple for Parts<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Error> {
        value.serialize(&mut *self.tape)
    }

    fn end(self) -> Result<(), Error> {
        self.close()
    }
}

impl SerializeTupleStruct for Parts<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Error> {
        value.serialize(&mut *self.tape)
    }

    fn end(self) -> Result<(), Error> {
        self.close()
    }
}

impl SerializeMap for Parts<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Result<(), Error> {
        key.serialize(&mut *self.tape)
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Error> {
        value.serialize(&mut *self.tape)
    }

    fn end(self) -> Result<(), Error> {
        self.close()
    }
}

impl SerializeStruct for Record<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, key: &'static str, value: &T) -> Result<(), Error> {
        self.shape = self.tape.shapes.step(self.shape, key);
        value.serialize(&mut *self.tape)
    }

    fn end(self) -> Result<(), Error> {
        self.tape.fill(self.start, self.shape)
    }
}
