//! Finds the header of a broker table in CSV, TSV or Markdown, and splits its rows.

use alloc::{string::String, vec, vec::Vec};
use csv_core::{ReadFieldResult, Reader, ReaderBuilder};

/// The names of each column, in lower case and without punctuation. If a table has several, the first here is used.
pub(crate) const ID: &[&str] = &["brokerid", "nodeid", "id", "broker", "node"];
pub(crate) const RACK: &[&str] =
    &["brokerrack", "rack", "rackid", "rackname", "availabilityzone", "zone", "az"];
pub(crate) const POD: &[&str] = &["brokerpod", "pod", "nodepool", "pool"];
const HOST: &[&str] = &["host", "hostname"];

/// The header must be among this many non-blank lines, and be at most this long.
const HEADER_LINES: usize = 20;
const HEADER_BYTES: usize = 1 << 16;

/// A table of brokers. Iterating yields each row below the header, with its line number.
pub(crate) struct Table<'t> {
    pub(crate) header: Vec<String>,
    /// Whether `|` separates the cells. Such a table may have Markdown's ruler and emphasis.
    has_pipes: bool,
    reader: Reader,
    rest: &'t [u8],
    line: u32,
}

impl<'t> Table<'t> {
    /// Returns the table whose header names a broker id and a rack, pod or host. Lines above it are a title.
    ///
    /// A table of only ids has no title, unless a ruler shows its header.
    pub(crate) fn find(text: &'t str) -> Option<Self> {
        if let Some((header, rest)) = text.split_once('\n')
            && header.len() <= HEADER_BYTES
            && rest.starts_with(|first: char| first.is_ascii_digit())
        {
            let header = vec![unpadded(header).into()];
            let table =
                Self { header, has_pipes: false, reader: Reader::new(), rest: rest.as_bytes(), line: 2 };
            if !table.columns(ID).is_empty() {
                return Some(table);
            }
        }
        let lines = (1..).zip(text.split_inclusive('\n')).scan(0, |end, (number, line)| {
            *end += line.len();
            Some((number, line, *end))
        });
        for (number, line, end) in lines.filter(|(_, line, _)| !line.trim().is_empty()).take(HEADER_LINES) {
            if line.len() > HEADER_BYTES || line.trim_start().starts_with('{') {
                return None;
            }
            for separator in b",;\t|".iter().filter(|separator| line.as_bytes().contains(separator)) {
                let reader = ReaderBuilder::new().delimiter(*separator).build();
                let mut table = Self {
                    header: Vec::new(),
                    has_pipes: *separator == b'|',
                    reader,
                    rest: line.as_bytes(),
                    line: number,
                };
                (_, table.header) = table.next_row()?;
                let has = |names| !table.columns(names).is_empty();
                let has_only_ids = || {
                    let next_line = text.get(end..).and_then(|rest| rest.lines().next());
                    table.header.iter().filter(|cell| !cell.is_empty()).count() == 1
                        && next_line.is_some_and(is_ruler)
                };
                if has(ID) && ([RACK, POD, HOST].into_iter().any(has) || has_only_ids()) {
                    table.reader.reset();
                    return Some(Self { rest: text.as_bytes().get(end..)?, line: number + 1, ..table });
                }
            }
        }
        None
    }

    /// Returns the indexes of the columns with the first of `names` that the header has.
    pub(crate) fn columns(&self, names: &[&str]) -> Vec<usize> {
        let indexes = |name: &&str| -> Vec<usize> {
            let matches = |cell: &str| {
                let letters = cell.chars().filter(|letter| !" ._-#\"".contains(*letter));
                letters.map(|letter| letter.to_ascii_lowercase()).eq(name.chars())
            };
            (0..).zip(&self.header).filter(|(_, cell)| matches(cell)).map(|(at, _)| at).collect()
        };
        names.iter().map(indexes).find(|found| !found.is_empty()).unwrap_or_default()
    }

    fn advance(&mut self, bytes: usize) {
        let (read, rest) = self.rest.split_at(bytes);
        self.line += read.iter().map(|byte| u32::from(*byte == b'\n')).sum::<u32>();
        self.rest = rest;
    }

    fn next_row(&mut self) -> Option<(u32, Vec<String>)> {
        self.advance(self.rest.iter().take_while(|byte| b"\r\n".contains(byte)).count());
        let line = self.line;
        let (mut cells, mut cell, mut buffer) = (Vec::new(), Vec::new(), [0; 256]);
        loop {
            let (result, read, written) = self.reader.read_field(self.rest, &mut buffer);
            self.advance(read);
            cell.extend(buffer.iter().take(written));
            match result {
                ReadFieldResult::InputEmpty | ReadFieldResult::OutputFull => {}
                ReadFieldResult::Field { record_end } => {
                    // No header has more cells than bytes, so this bounds memory and loses no column.
                    if cells.len() <= HEADER_BYTES {
                        let text = String::from_utf8_lossy(&cell);
                        let text = unpadded(&text);
                        cells.push(if self.has_pipes { without_markup(text) } else { text.into() });
                    }
                    cell.clear();
                    if record_end {
                        return Some((line, cells));
                    }
                }
                ReadFieldResult::End => return None,
            }
        }
    }
}

impl Iterator for Table<'_> {
    type Item = (u32, Vec<String>);

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            let (line, cells) = self.next_row()?;
            if !(self.has_pipes && is_ruler(&cells.concat())) {
                return Some((line, cells));
            }
        }
    }
}

/// Returns whether a line only separates rows, as `|:--|--:|` does in Markdown and `+---+---+` in a database's output.
fn is_ruler(line: &str) -> bool {
    line.contains(['-', '=']) && line.bytes().all(|byte| b"-=:+| \t".contains(&byte))
}

/// Removes the bold, italic and code marks around a cell, and the escape of an underscore.
fn without_markup(mut cell: &str) -> String {
    let inside = |cell, mark| str::strip_prefix(cell, mark).and_then(|rest| rest.strip_suffix(mark));
    while let Some(inner) = ["*", "`", "__"].into_iter().find_map(|mark| inside(cell, mark)) {
        cell = inner.trim();
    }
    cell.replace("\\_", "_")
}

/// Trims a cell, and removes the quotes that the CSV reader keeps when a space precedes them.
fn unpadded(cell: &str) -> &str {
    let cell = cell.trim();
    cell.strip_prefix('"').and_then(|cell| cell.strip_suffix('"')).unwrap_or(cell)
}
