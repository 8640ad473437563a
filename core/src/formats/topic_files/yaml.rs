//! Converts YAML documents to plain data, in memory that is proportional to the file.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};
use core::{cell::Cell, fmt::Display, str::Chars};
use saphyr_parser::{BufferedInput, Event, Parser, ScalarStyle, Tag};

use super::scalars::{resolve, unquoted};
use crate::{
    error::{Error, ErrorCode},
    formats::text::Line,
    limits::{MAX_DEPTH, MAX_TOPIC_FILE_BYTES},
    value::{Value, brief, excerpt},
};

/// What a value costs apart from its text. It bounds the memory of a file that has many tiny values, or many aliases.
const VALUE_BYTES: usize = 8;
/// How many times its own size a file may cost. A short line can merge a long list of configs.
const MAX_EXPANSION: usize = 256;
/// The most punctuation that the parser may read for one event. A list in brackets could turn out to be a key, so the
/// parser keeps all its tokens, at about 200 bytes for each mark.
const MAX_LOOKAHEAD: usize = 1 << 20;

/// A document that is not empty.
pub(crate) struct Document {
    pub(super) line: u32,
    pub(crate) value: Value,
    /// The keys whose values are used by aliases.
    pub(super) templates: BTreeSet<String>,
}

/// The characters of a file. They end early once the parser has read too far ahead.
struct Input<'t> {
    letters: Chars<'t>,
    lookahead: &'t Cell<usize>,
}

impl Iterator for Input<'_> {
    type Item = char;

    fn next(&mut self) -> Option<char> {
        let letter = self.letters.next().filter(|_| self.lookahead.get() <= MAX_LOOKAHEAD)?;
        self.lookahead.set(self.lookahead.get() + usize::from(letter.is_ascii_punctuation()));
        Some(letter)
    }
}

/// Returns the documents of a topics file that are not empty. Their keys are sorted.
pub(super) fn documents(source: &str, text: &str) -> Result<Vec<Document>, Error> {
    read(source, text, true, &Cell::new(None))
}

/// Returns the documents of any other file. Keys keep their order, and unquoted scalars are `Foreign`.
///
/// Most tools accept a comment without a space before it, and an unindented line within brackets or quotes. The parser
/// does not, so the spaces are added for it.
pub(crate) fn unresolved_documents(source: &str, text: &str) -> Result<Vec<Document>, Error> {
    const SPACES: &str = "        ";
    let (mut text, mut parsed_bytes, unspaced) = (String::from(text), 0, Cell::new(None));
    loop {
        let documents = read(source, &text, false, &unspaced);
        parsed_bytes += text.len();
        let Some((index, is_quoted)) = unspaced.take().filter(|_| parsed_bytes < MAX_TOPIC_FILE_BYTES) else {
            return documents;
        };
        let (mut spaced, mut quote, mut previous) = (String::new(), None, ' ');
        for (at, letter) in text.chars().enumerate() {
            if at == index && !is_quoted || quote.is_some() && previous == '\n' {
                spaced.push_str(SPACES);
            }
            quote = if at == index && is_quoted {
                Some(letter)
            } else {
                quote.filter(|it| *it != letter || previous == '\\' && letter == '"')
            };
            spaced.push(letter);
            previous = letter;
        }
        if spaced.len() == text.len() {
            return documents;
        }
        text = spaced;
    }
}

fn read(
    source: &str,
    text: &str,
    has_topics: bool,
    unspaced: &Cell<Option<(usize, bool)>>,
) -> Result<Vec<Document>, Error> {
    let lookahead = &Cell::new(0);
    let parser = Parser::new_from_iter(Input { letters: text.chars(), lookahead });
    let (anchors, templates) = (BTreeMap::new(), BTreeSet::new());
    let mut reader = Reader {
        source,
        text,
        parser,
        lookahead,
        line: 1,
        anchors,
        templates,
        bytes: 0,
        has_topics,
        unspaced,
    };
    // The parser takes a NUL for the end of the file.
    if let Some(at) = text.find(|letter: char| letter.is_ascii_control() && !letter.is_ascii_whitespace()) {
        reader.line = u32::try_from(text.split_at(at).0.matches('\n').count() + 1).unwrap_or(u32::MAX);
        return Err(reader.invalid("it contains a control character"));
    }
    let mut documents = Vec::new();
    loop {
        match reader.next()? {
            Event::StreamEnd => return Ok(documents),
            Event::StreamStart | Event::DocumentStart(_) | Event::DocumentEnd | Event::Nothing => {}
            event => {
                let (line, mut value) = (reader.line, reader.value(event, 0, "")?);
                if has_topics {
                    resolve(&mut value, "", false);
                }
                let templates = core::mem::take(&mut reader.templates);
                documents.extend((!value.is_null()).then_some(Document { line, value, templates }));
            }
        }
    }
}

struct Anchor {
    value: Value,
    bytes: usize,
    /// The key that it is the value of, or empty.
    key: String,
}

struct Reader<'t> {
    source: &'t str,
    text: &'t str,
    parser: Parser<'t, BufferedInput<Input<'t>>>,
    lookahead: &'t Cell<usize>,
    /// The line of the latest event.
    line: u32,
    anchors: BTreeMap<usize, Anchor>,
    templates: BTreeSet<String>,
    bytes: usize,
    /// Whether this is a topics file.
    has_topics: bool,
    /// Receives the index of the character at which the parser misses a space, and whether it opens a quoted scalar.
    unspaced: &'t Cell<Option<(usize, bool)>>,
}

impl<'t> Reader<'t> {
    fn next(&mut self) -> Result<Event<'t>, Error> {
        let event = self.parser.next_event();
        if self.lookahead.replace(0) > MAX_LOOKAHEAD {
            let what = "a list or object in brackets is too long; write it as JSON, or one item per line with dashes";
            return Err(self.error(ErrorCode::LimitExceeded, what));
        }
        let (line, event) = match event {
            Some(Ok((event, span))) => (span.start.line(), Ok(event)),
            Some(Err(error)) => (error.marker().line(), Err(error)),
            None => return Ok(Event::StreamEnd),
        };
        self.line = u32::try_from(line).unwrap_or(u32::MAX);
        event.map_err(|error| {
            let is_quoted = error.info() == "invalid indentation in quoted scalar";
            if is_quoted
                || matches!(error.info(), "invalid indentation" | "invalid indentation in flow construct")
                || error.info().starts_with("comments must be separated")
            {
                self.unspaced.set(Some((error.marker().index(), is_quoted)));
            }
            self.invalid(error.info())
        })
    }

    fn value(&mut self, event: Event<'t>, depth: u32, key: &str) -> Result<Value, Error> {
        if depth >= MAX_DEPTH {
            let what = format_args!("lists and objects are nested too deeply, the limit is {MAX_DEPTH}");
            return Err(self.error(ErrorCode::LimitExceeded, what));
        }
        let before = self.bytes;
        self.spend(VALUE_BYTES)?;
        let (value, anchor) = match event {
            Event::Alias(anchor) => {
                self.spend(self.anchors.get(&anchor).map_or(0, |it| it.bytes))?;
                let anchor = self.anchors.get_mut(&anchor);
                let value = anchor.map(|Anchor { value, key, .. }| {
                    self.templates.extend(Some(core::mem::take(key)).filter(|key| !key.is_empty()));
                    &*value
                });
                let value = value.filter(|value| depth + depth_of(value) < MAX_DEPTH).cloned();
                (value.ok_or_else(|| self.invalid("an alias contains itself, or is nested too deeply"))?, 0)
            }
            Event::Scalar(text, style, anchor, tag) => {
                self.spend(text.len())?;
                let is_quoted = style != ScalarStyle::Plain && (self.has_topics || tag.is_none());
                let value = if self.is_text(tag.as_deref())? || is_quoted {
                    Value::Text(text.into())
                } else if self.has_topics || text.is_empty() {
                    unquoted(&text)
                } else {
                    Value::Foreign(text.into())
                };
                (value, anchor)
            }
            Event::SequenceStart(anchor, tag) => {
                self.is_text(tag.as_deref().filter(|_| self.has_topics))?;
                let mut items = Vec::new();
                loop {
                    match self.next()? {
                        Event::SequenceEnd => break (Value::List(items), anchor),
                        event => items.push(self.value(event, depth + 1, "")?),
                    }
                }
            }
            Event::MappingStart(anchor, tag) => {
                self.is_text(tag.as_deref().filter(|_| self.has_topics))?;
                (self.mapping(depth)?, anchor)
            }
            _ => return Err(self.invalid("expected a value")),
        };
        if anchor > 0 {
            let bytes = self.bytes - before;
            self.spend(bytes)?;
            self.anchors.insert(anchor, Anchor { value: value.clone(), bytes, key: key.into() });
        }
        Ok(value)
    }

    fn mapping(&mut self, depth: u32) -> Result<Value, Error> {
        let (mut entries, mut defaults) = (BTreeMap::<String, Value>::new(), Vec::new());
        let (mut own_keys, mut keys) = (Vec::new(), Vec::new());
        loop {
            let key = match self.next()? {
                Event::MappingEnd => break,
                Event::Scalar(key, ScalarStyle::Plain, ..)
                    if key.starts_with("//") || key.starts_with("/*") =>
                {
                    return Err(self.invalid("a comment must start with #"));
                }
                event @ (Event::Alias(_) | Event::Scalar(_, _, 1.., _)) if !self.has_topics => {
                    match self.value(event, depth, "")? {
                        Value::Text(key) | Value::Foreign(key) => key.into(),
                        _ => return Err(self.invalid("expected a name as the key")),
                    }
                }
                Event::Scalar(key, ..) => key,
                _ => return Err(self.invalid("expected a name as the key")),
            };
            if entries.contains_key(&*key) {
                return Err(self.invalid(format_args!("the key {} is given twice", brief(&excerpt(&key)))));
            }
            self.spend(VALUE_BYTES + key.len())?;
            let event = self.next()?;
            match (&*key, self.value(event, depth + 1, &key)?) {
                ("<<", Value::List(maps)) => defaults.extend(maps),
                ("<<", map) => defaults.push(map),
                (name, value) => {
                    if !self.has_topics {
                        own_keys.push(String::from(name));
                    }
                    entries.insert(key.into(), value);
                }
            }
        }
        for map in defaults {
            let Value::Map(map) = map else { return Err(self.invalid("<< expects mappings")) };
            for (key, value) in map {
                if !self.has_topics && !entries.contains_key(&*key) {
                    keys.push(key.clone());
                }
                entries.entry(key).or_insert(value);
            }
        }
        if self.has_topics {
            return Ok(Value::Map(entries.into_iter().collect()));
        }
        // A placement may depend on the order of the brokers.
        let mut ordered = Vec::new();
        keys.append(&mut own_keys);
        for key in keys {
            let value = core::mem::replace(entries.entry(key.clone()).or_insert(Value::Null), Value::Null);
            ordered.push((key, value));
        }
        Ok(Value::Map(ordered))
    }

    /// Returns whether a tag makes a scalar a string. Tags of applications are an error.
    fn is_text(&self, tag: Option<&Tag>) -> Result<bool, Error> {
        match tag {
            Some(tag) if !tag.is_yaml_core_schema() || tag.suffix == "binary" => {
                Err(self.invalid("custom tags are not supported"))
            }
            tag => Ok(tag.is_some_and(|tag| tag.suffix == "str")),
        }
    }

    fn spend(&mut self, bytes: usize) -> Result<(), Error> {
        self.bytes = self.bytes.saturating_add(bytes);
        if self.bytes <= self.text.len().saturating_mul(MAX_EXPANSION).min(2 * MAX_TOPIC_FILE_BYTES) {
            return Ok(());
        }
        Err(self.error(ErrorCode::LimitExceeded, "the file has too many values, including those of aliases"))
    }

    fn invalid(&self, what: impl Display) -> Error {
        self.error(ErrorCode::ParseError, format!("not valid YAML: {what}"))
    }

    fn error(&self, code: ErrorCode, what: impl Display) -> Error {
        let text = self.text.lines().nth(self.line.saturating_sub(1) as usize).unwrap_or_default();
        // A file that was given by mistake may have a password after the name.
        let name = text.split([':', '=']).next().unwrap_or_default();
        Line { source: self.source, number: self.line, text }.coded(code, what, name)
    }
}

fn depth_of(value: &Value) -> u32 {
    let deepest = match value {
        Value::List(items) => items.iter().map(depth_of).max(),
        _ => value.entries().iter().map(|(_, value)| depth_of(value)).max(),
    };
    deepest.map_or(0, |depth| depth + 1)
}
