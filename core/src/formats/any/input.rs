//! One input, read.

use alloc::{borrow::Cow, vec::Vec};
use core::mem::take;

use super::{content::Content, name_map::labels_of, snapshot::missing_part};
use crate::{
    error::{Error, ErrorCode, refused},
    findings::{Finding, FindingCode},
    formats::{
        GenerateOutput, Half,
        text::{Format, unexpected},
    },
    limits::MAX_TOPICS,
    state::{ClusterFacts, ClusterState, Part, Plan, Snapshot, lists_unread_rule, unknown_broker},
    value::{Top, Value},
};

/// What errors expect for brokers.
pub(super) const EXPECTED: &str =
    "brokers as JSON, the output of kafka-cluster list-endpoints, or the output of kcat -L";

/// What a caller knows about an input.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Hints {
    /// The format of a text. It is detected if this is `None`.
    pub(crate) format: Option<Format>,
    /// Which of two plans to read.
    pub(crate) half: Option<Half>,
    /// The part that the input stands for. It decides how an ambiguous input is read, and what errors expect.
    pub(crate) part: Option<Part>,
}

impl Hints {
    /// Returns the hints for an argument that stands for a part of a cluster.
    pub(crate) fn of(part: Part) -> Self {
        Self { format: None, half: (part == Part::Topics).then_some(Half::Current), part: Some(part) }
    }
}

/// What an input holds.
#[derive(Debug)]
pub(crate) struct Input {
    pub(crate) format: Format,
    /// A description of the input for messages.
    pub(crate) what: &'static str,
    pub(crate) facts: ClusterFacts<'static>,
    /// Content that has a form of its own, such as a plan or broker sets.
    pub(crate) other: Option<Content>,
    /// Whether only [`Content::Snapshot`] can hold the facts.
    pub(super) is_whole: bool,
}

impl Input {
    /// Creates an input of a format that can hold several kinds of facts.
    pub(crate) const fn whole(format: Format, what: &'static str, facts: ClusterFacts<'static>) -> Self {
        Self { format, what, facts, other: None, is_whole: true }
    }

    /// Creates an input from facts, which need a snapshot only if they are more than its format usually has.
    pub(super) fn of_facts(format: Format, facts: ClusterFacts<'static>) -> Self {
        let has_topics_and_sizes = format == Format::State && facts.has(Part::LogDirs);
        let is_whole = has_topics_and_sizes
            || !facts.snapshot.disks.is_empty()
            || facts.snapshot.settings.if_any().is_some();
        Self { is_whole, ..Self::whole(format, format.what(), facts) }
    }

    /// Creates an input from the result of a format's parser.
    pub(super) fn of_content(format: Format, content: Content) -> Self {
        let (mut snapshot, mut other) = (Snapshot::default(), None);
        match content {
            Content::Brokers(brokers) => snapshot.brokers = Some(brokers),
            Content::State(state) => snapshot.topics = Some(state),
            Content::Cluster(brokers, state) => {
                (snapshot.brokers, snapshot.topics) = (Some(brokers), Some(state));
            }
            content => other = Some(content),
        }
        let mut facts = ClusterFacts::from(snapshot);
        facts.scope.hides_cordoned = true;
        Self { other, ..Self::of_facts(format, facts) }
    }

    /// Adds the notes of a parser to the parts that they concern, and records what they say about the source.
    pub(super) fn with_notes(mut self, notes: Vec<Finding>, hints: Hints) -> Self {
        let facts = &mut self.facts;
        let main = [Part::Topics, Part::Brokers, Part::LogDirs].into_iter().find(|part| facts.has(*part));
        for note in notes {
            if note.code == FindingCode::FencedBrokersMissing {
                facts.lists_live_brokers(&note.message);
            }
            let part = match note.code {
                FindingCode::FencedBrokersMissing | FindingCode::RacksUnknown => Part::Brokers,
                FindingCode::TopicsFiltered => Part::Topics,
                _ => hints.part.or(main).unwrap_or(Part::Topics),
            };
            facts.notes.of(part).push(note);
        }
        self
    }

    /// Returns whether the input describes a cluster, and not only a plan or the names of topics.
    pub(crate) const fn describes_cluster(&self) -> bool {
        matches!(
            self.other,
            None | Some(
                Content::BrokerList(_)
                    | Content::BrokerSets(_)
                    | Content::Plans(GenerateOutput { current: Some(_), proposed: Some(_) })
            )
        )
    }

    /// Checks that the input has the part that it stands for. A plan may stand for topics.
    pub(super) fn with_part(mut self, source: &str, hints: Hints) -> Result<Self, Error> {
        let Some(part) = hints.part else { return Ok(self) };
        if part != Part::Topics {
            // A client returns no topics if it was asked for none.
            self.facts.topics.take_if(|state| state.topics.is_empty() && !self.is_whole);
        }
        if part == Part::Topics
            && let Some(plan) = self.take_plan(source)?
        {
            let state = ClusterState::from_plan(&plan);
            // A plan does not count its topics while it is read.
            Top::new(source, &Value::Null).field().check_count(state.topics.len(), "topics", MAX_TOPICS)?;
            self.facts.topics = Some(Cow::Owned(state));
        }
        // A snapshot may lack these, and reports then list them as not checked.
        let is_optional = matches!(part, Part::LogDirs | Part::Groups) && self.facts.scope.is_snapshot();
        if self.facts.has(part) || is_optional { Ok(self) } else { Err(self.lacks(source, part)) }
    }

    /// Takes the plan, or returns `None` if the input has topics instead. Any other input is an error.
    pub(crate) fn take_plan(&mut self, source: &str) -> Result<Option<Plan>, Error> {
        match self.other.take() {
            _ if self.facts.has(Part::Topics) => Ok(None),
            Some(Content::Plan(plan)) => Ok(Some(plan)),
            Some(content) => Ok(Some(content.plan(source, None)?.into_owned())),
            None => Err(self.lacks(source, Part::Topics)),
        }
    }

    /// Returns the error for a part that the input should have.
    fn lacks(&self, source: &str, part: Part) -> Error {
        let expected = match part {
            _ if self.facts.scope.is_snapshot() => return missing_part(source, &self.facts.snapshot, part),
            Part::Topics if !self.is_whole => {
                let holds = if self.facts.has(Part::Brokers) { "brokers" } else { "replica sizes" };
                let what = format_args!("the input contains {holds}; expected the replicas of partitions");
                return refused(source, ErrorCode::UnexpectedFormat, what, &holds);
            }
            Part::Topics => "topics or a plan",
            Part::Brokers => EXPECTED,
            Part::LogDirs => "the output of kafka-log-dirs --describe",
            Part::Groups => "a list of groups, or a snapshot",
        };
        unexpected(source, self.what, expected)
    }

    /// Takes everything that the input says about its cluster.
    pub(crate) fn take_facts(&mut self) -> ClusterFacts<'static> {
        let mut facts = take(&mut self.facts);
        match &self.other {
            Some(Content::BrokerList(ids)) => {
                facts.snapshot.brokers = Some(ids.iter().copied().map(unknown_broker).collect());
                facts.scope.hides_fenced = true;
            }
            Some(Content::BrokerSets(sets)) if facts.pending.pods.is_empty() => {
                facts.pending.pods.push(labels_of(sets));
            }
            Some(Content::Plans(GenerateOutput { current: Some(current), proposed: Some(_) })) => {
                facts.pending.assignments.push(ClusterState::from_plan(current));
            }
            _ => {}
        }
        for state in facts.topics.iter_mut().filter(|_| self.format == Format::InFlight).map(Cow::to_mut) {
            state.topics.iter_mut().for_each(|topic| topic.partial = true);
        }
        find_rule_topic(&mut facts);
        facts
    }
}

/// Records whether the facts list the rule topic. The note of an earlier result is replaced by a current one later.
pub(super) fn find_rule_topic(facts: &mut ClusterFacts<'_>) {
    facts.scope.lists_rule_topic |= lists_unread_rule(facts.topics.as_deref(), &facts.other_notes);
    facts.other_notes.retain(|note| note.code != FindingCode::RuleUnknown);
}
