//! A line of a text, with its number for errors, and what a line holds: numbers, and lists of broker ids.

use alloc::vec::Vec;
use core::fmt::Display;

use super::error::{line_error, refused};
use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode, count_of},
    findings::{Finding, FindingCode},
    value::shown,
};

/// A line that is being read.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Line<'t> {
    /// What the text is called in errors.
    pub source: &'t str,
    /// From 1 on.
    pub number: u32,
    /// Without blanks at either end.
    pub text: &'t str,
}

impl<'t> Line<'t> {
    /// The lines of a text that are not blank.
    pub(crate) fn all(source: &'t str, text: &'t str) -> impl Iterator<Item = Self> {
        (1..)
            .zip(text.split('\n'))
            .map(move |(number, text)| Self { source, number, text: text.trim() })
            .filter(|line| !line.text.is_empty())
    }

    /// The error that this line cannot be read: `what` completes the sentence, `value` is the offending piece.
    pub(crate) fn error(&self, what: impl Display, value: &str) -> Error {
        self.coded(ErrorCode::ParseError, what, value)
    }

    /// The error that something else stands here than what was expected.
    pub(crate) fn expected(&self, what: impl Display, got: &str) -> Error {
        if self.is_whole(got) {
            return self.error(format_args!("expected {what}"), got);
        }
        self.error(format_args!("expected {what}, got {}", shown(got.trim())), got)
    }

    fn is_whole(&self, piece: &str) -> bool {
        piece.trim() == self.text
    }

    /// The error that there are more of something than may be.
    pub(crate) fn over(&self, limit: usize, what: &str) -> Error {
        self.coded(ErrorCode::LimitExceeded, format_args!("the limit is {limit} {what}"), self.text)
            .with_number("limit", i64::try_from(limit).unwrap_or(i64::MAX))
    }

    /// The error with a code of its own.
    pub(crate) fn coded(&self, code: ErrorCode, what: impl Display, value: &str) -> Error {
        line_error(self.source, self.number.into(), code, what, Some(value).filter(|it| !self.is_whole(it)))
    }

    /// A broker's or a partition's id, or a count: decimal digits, nothing else.
    pub(crate) fn number(&self, what: &str, text: &str) -> Result<i32, Error> {
        number(text).ok_or_else(|| self.expected(format_args!("{what} from 0 to 2147483647"), text))
    }

    /// Broker ids with commas between; blank text is an empty list.
    pub(crate) fn ids(&self, what: &str, text: &str) -> Result<Vec<BrokerId>, Error> {
        if text.is_empty() {
            return Ok(Vec::new());
        }
        let count = text.split(',').count();
        let most = usize::from(i16::MAX.unsigned_abs());
        if count > most {
            return Err(self.over(most, "brokers in a list"));
        }
        text.split(',').map(|id| self.number(what, id.trim())).collect()
    }
}

/// A number from 0 on in decimal digits. Rust would take a sign too, which no tool prints.
fn number(text: &str) -> Option<i32> {
    text.parse().ok().filter(|_| text.bytes().all(|byte| byte.is_ascii_digit()))
}

/// The broker ids of a whole text, with a separator between them and blanks around each.
pub(crate) fn broker_ids(
    source: &str,
    text: &str,
    separator: char,
    most: usize,
) -> Result<Vec<BrokerId>, Error> {
    let id = |(at, piece): (usize, &str)| {
        if at == most {
            let what = format_args!("{source}: more than {most} broker ids in one list");
            return Err(Error::new(ErrorCode::LimitExceeded, what)
                .with_field(source)
                .with_number("limit", i64::try_from(most).unwrap_or(i64::MAX)));
        }
        number(piece.trim_matches([' ', '\t'])).ok_or_else(|| {
            let shown = shown(piece);
            let what = format_args!("expected a broker id from 0 to 2147483647, got {shown}");
            refused(source, ErrorCode::ParseError, what, &shown).with_number("line", 1)
        })
    };
    text.split(separator).enumerate().map(id).collect()
}

/// The lines that were passed over.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Skipped {
    count: u32,
    first: u32,
}

impl Skipped {
    /// Counts a line.
    pub(crate) fn add(&mut self, line: &Line<'_>) {
        if self.count == 0 {
            self.first = line.number;
        }
        self.count += 1;
    }

    /// Says how many they were, if there were any.
    pub(crate) fn note(self, notes: &mut Vec<Finding>) {
        if self.count > 0 {
            let Self { count, first } = self;
            notes.push(Finding::note(
                FindingCode::LinesSkipped,
                format_args!(
                    "{} skipped, not part of the listing; the first is line {first}",
                    count_of("line", count)
                ),
            ));
        }
    }
}
