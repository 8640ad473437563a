//! Names in sentences, spelled for their reader: `bytesOnly` in JSON, `bytes_only` in Python, `--bytes-only` in a shell.
//!
//! An error marks the names of fields in a [`Sentence`]. The messages of results are plain strings, which are copied and
//! joined, so they cannot carry marks. They use the phrases of [`PHRASES`] instead, which a [`Reader`] replaces.

use alloc::{
    borrow::Cow,
    string::{String, ToString as _},
    vec::Vec,
};
use core::fmt;

/// Stands before a name while a sentence is put together. Unicode assigns it to nothing, so no text should have it.
const MARK: char = '\u{fdd0}';

/// The name of a field, in camelCase, as a part of a [`Sentence`].
#[derive(Clone, Copy, Debug)]
pub(crate) struct Name<'a>(pub(crate) &'a str);

impl fmt::Display for Name<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{MARK}{}", self.0)
    }
}

/// A text that knows which of its words are names of fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Sentence {
    marked: String,
    plain: String,
}

impl Sentence {
    /// The names in it are those that were written as [`Name`].
    pub(crate) fn new(words: impl fmt::Display) -> Self {
        let marked = words.to_string();
        Self { plain: marked.replace(MARK, ""), marked }
    }

    /// The text, its names in camelCase.
    pub(crate) fn as_str(&self) -> &str {
        &self.plain
    }

    /// The same with its names in another spelling.
    pub(crate) fn spelt(&self, spell: fn(&str) -> String) -> Self {
        let mut pieces = self.marked.split(MARK);
        let mut text = String::from(pieces.next().unwrap_or_default());
        for piece in pieces {
            let end = piece.find(|letter: char| !letter.is_ascii_alphanumeric()).unwrap_or(piece.len());
            let (name, rest) = piece.split_at(end);
            text.push_str(&spell(name));
            text.push_str(rest);
        }
        Self::new(text)
    }
}

/// As part of a longer one.
impl fmt::Display for Sentence {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.marked)
    }
}

/// The phrases that name an option or a call: as the core writes them, for Python, and for the command.
///
/// Each has several words, so that no topic name can match it. A phrase whose job JavaScript has no function for names
/// the command in full. `tests/it/spelling.rs` fails for a message that needs a row, and for a row that is unused.
const PHRASES: &[[&str; 3]] = &[
    ["set partial to plan", "set partial=True to plan", "pass --partial to plan"],
    ["Set bytesOnly to plan", "Set bytes_only=True to plan", "Pass --bytes-only to plan"],
    [
        "place it with allowProtectedGrowth",
        "place it with allow_protected_growth=True",
        "place it with --allow-protected-growth",
    ],
    [
        "is complete, set containsAllReplicas",
        "is complete, set contains_all_replicas=True",
        "is complete, pass --all-topics",
    ],
    [
        "set exempt.internal if clients",
        "set exempt=Exemptions(internal=True) if clients",
        "pass --exempt-internal-topics if clients",
    ],
    [
        "add it to the option retiring and",
        "pass it to load as retiring=[...] and",
        "pass it with --retiring and",
    ],
    [
        "(voters: [1, 2, 3] in load, or [] if",
        "(voters=[1, 2, 3] in load, or voters=[] if",
        "(--voters 1,2,3, or --voters none if",
    ],
    ["or set rackAware to false, and", "or set rack_aware=False, and", "or pass --disable-rack-aware, and"],
    [
        "Set rackAware to false to make",
        "Set rack_aware=False to make",
        "Add --disable-rack-aware in command line to make",
    ],
    [
        "choose one with replicationFactor",
        "choose one with replication_factor",
        "choose one with --replication-factor",
    ],
    [
        "accept the loss with acceptChanges",
        "accept the loss with accept_changes",
        "accept the loss with --accept-change",
    ],
    [
        "leave the file out or move it",
        "ignore the file (ignore= of topics_in) or move it",
        "ignore the file (--ignore-file) or move it",
    ],
    [
        "and pass its output as the topics",
        "and pass its output as the topics",
        "and pipe that to --topics-file -",
    ],
    [
        ", or add a planned broker with addBrokers",
        ", or add a planned broker with add_brokers",
        // The command has no what-if.
        "",
    ],
    ["list new ones in newBrokers", "list new ones in new_brokers", "list new ones in --new-brokers"],
    [
        "drained ones in the option retiring",
        "drained ones in retiring=[...] of load",
        "drained ones in --retiring",
    ],
    ["or set allowFewerReplicas", "or set allow_fewer_replicas=True", "or pass --allow-fewer-replicas"],
    ["Or set unthrottled to copy", "Or pass unthrottled=True to copy", "Or pass --throttle none to copy"],
    [
        "or set allowUnseenCluster to undo",
        "or pass allow_unseen_cluster=True to undo",
        "or pass --yes to undo",
    ],
    [
        "with an undo command, or set allowSuspectLeaders if",
        "with undo, or with allow_suspect_leaders=True if",
        "with --undo, or with --allow-suspect-leaders if",
    ],
    ["or resume with allowDowntime", "or resume with allow_downtime=True", "or resume with --allow-downtime"],
    [
        "or set allowFewerExemptions",
        "or pass allow_fewer_exemptions=True",
        "or pass --allow-fewer-exemptions",
    ],
    ["or set allowFewerRacks", "or pass allow_fewer_racks=True", "or pass --allow-fewer-racks"],
    ["use the balanced placer, which", "place with balance=True, which", "place with --balance, which"],
    ["set takeOver to make", "pass take_over=True to make", "pass --take-over to make"],
    ["run balanceLeaders first", "run balance_leaders first", "run balance-leaders first"],
    [
        "run balanceLeaders with brokerIds",
        "run balance_leaders with broker_ids",
        "run balance-leaders --broker-list",
    ],
    ["balanceLeaders cannot help", "balance_leaders cannot help", "balance-leaders cannot help"],
    [
        "changeReplicationFactor cannot help",
        "change_replication_factor cannot help",
        "change-replication-factor cannot help",
    ],
    [
        "with changeReplicationFactor, if",
        "with change_replication_factor, if",
        "with change-replication-factor, if",
    ],
    [
        "move replicas to them with fill",
        "move replicas to them with fill",
        "move replicas to them with podstripe fill",
    ],
    [
        "podstripe apply --clear-throttles",
        "podstripe.kafka.apply(..., clear_throttles=True)",
        "podstripe apply --clear-throttles",
    ],
    [
        "use a leader canary, which",
        "use a leader canary (leader_canary=True), which",
        "use a leader canary (deploy --leader-canary), which",
    ],
    ["podstripe apply --cancel", "podstripe.kafka.apply(..., cancel=True)", "podstripe apply --cancel"],
    ["podstripe publish --retiring", "podstripe.kafka.publish with retiring", "podstripe publish --retiring"],
    ["podstripe publish --demoted", "podstripe.kafka.publish with demoted", "podstripe publish --demoted"],
];

/// Someone who writes options and calls differently from JSON, JavaScript and the messages of the core.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Reader {
    /// The author of a Python program.
    Python,
    /// A user of the command.
    Command,
}

impl Reader {
    /// Whether a field of this name holds sentences of the core. Any other may hold the user's own text.
    #[must_use]
    pub fn is_prose(owner: &str, field: &str) -> bool {
        matches!(
            (owner, field),
            (_, "message" | "advice" | "needs") | ("Overview" | "OverviewLine", "text" | "headline")
        )
    }

    /// Returns a message with its advice in this reader's spelling. Quoted text is the user's, and is kept.
    #[must_use]
    pub fn spell(self, message: &str) -> Cow<'_, str> {
        let mut text = Cow::Borrowed(message);
        for [written, python, command] in PHRASES {
            if !text.contains(written) {
                continue;
            }
            let own = if self == Self::Python { python } else { command };
            let mut pieces: Vec<String> = text.split('"').map(String::from).collect();
            for unquoted in pieces.iter_mut().step_by(2) {
                *unquoted = unquoted.replace(written, own);
            }
            text = Cow::Owned(pieces.join("\""));
        }
        text
    }

    /// Returns the phrases that [`spell`](Self::spell) replaces.
    pub fn phrases() -> impl Iterator<Item = &'static str> {
        PHRASES.iter().map(|[written, ..]| *written)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_alone_are_respelt() {
        let sentence =
            Sentence::new(format_args!("{}[0]: no {}, got \"logDirs\"", Name("logDirs"), Name("logEnd")));
        assert_eq!(sentence.as_str(), "logDirs[0]: no logEnd, got \"logDirs\"");
        assert_eq!(sentence.spelt(str::to_uppercase).as_str(), "LOGDIRS[0]: no LOGEND, got \"logDirs\"");
    }
}
