//! A part of an answer as an input of the next call: from its tape, without an object for each row.

use podstripe::{
    Error,
    value::{Budget, Value},
};

use crate::tape::{Tape, Token};

/// Reads values from a tape. Takes no lock: call it without the interpreter's.
pub(crate) struct Replay<'t> {
    tape: &'t Tape,
    /// The names of the fields, by shape.
    names: Vec<Vec<&'static str>>,
    at: usize,
    budget: &'t mut Budget,
}

impl<'t> Replay<'t> {
    pub(crate) fn new(tape: &'t Tape, at: usize, budget: &'t mut Budget) -> Self {
        let names = (0..tape.shapes()).map(|shape| tape.shape(shape).1).collect();
        Self { tape, names, at, budget }
    }

    /// The items of a list that ends there.
    pub(crate) fn list(&mut self, end: usize, depth: u32) -> Result<Value, Error> {
        let mut items = Vec::new();
        while self.at < end {
            items.push(self.value(depth + 1)?);
        }
        Ok(Value::List(items))
    }

    fn value(&mut self, depth: u32) -> Result<Value, Error> {
        self.budget.take(depth)?;
        Ok(match self.tape.read(&mut self.at) {
            Token::Null => Value::Null,
            Token::Bool(flag) => Value::Bool(flag),
            Token::Int(number) => Value::Int(number),
            Token::Wide(number) => Value::Huge(number.to_string()),
            Token::Float(number) => Value::Float(number),
            Token::Text(text) => Value::Text(text.into()),
            Token::List { end } => self.list(end, depth)?,
            Token::Map { end } => {
                let mut entries = Vec::new();
                while self.at < end {
                    let key = match self.value(depth + 1)? {
                        Value::Text(text) => text,
                        other => other.shown(),
                    };
                    entries.push((key, self.value(depth + 1)?));
                }
                Value::Map(entries)
            }
            Token::Record { shape } => {
                let mut entries = Vec::with_capacity(self.names[shape].len());
                for at in 0..self.names[shape].len() {
                    entries.push((self.names[shape][at].to_owned(), self.value(depth + 1)?));
                }
                Value::Map(entries)
            }
        })
    }
}
