//! The outputs of several tools in one text, read as one cluster.
//!
//! Each tells its own part: `list-endpoints` the brokers with their racks, `kafka-topics --describe` the topics,
//! `kafka-log-dirs` the sizes, `kafka-reassign-partitions --list` what moves.

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use super::content::Content;
use crate::{
    cluster::Broker,
    error::{Error, ErrorCode},
    formats::text::{Format, Joined, Output, refused},
    state::{ClusterState, DiskCapacity, LogDirs, Snapshot, TopicState},
    value::{Note, NoteCode},
};

/// Reads all of them, each by `read`, and notes which they are.
///
/// # Errors
/// Those of each output; `UNEXPECTED_FORMAT` for two that tell the same, and for one that is no part of a cluster.
pub(super) fn read_several(
    source: &str,
    text: &str,
    outputs: &[Output],
    notes: &mut Vec<Note>,
    read: impl Fn(&str, &mut Vec<Note>) -> Result<Content, Error>,
) -> Result<Snapshot, Error> {
    let mut parts = Parts::default();
    for output in outputs {
        let content = read(&output.text_in(text), notes)?;
        if let Err(what) = parts.add(output.format, content) {
            let (tool, line) = (output.format.what(), output.first);
            let what = format_args!("line {line} begins {tool}, and {what}; pass it separately");
            return Err(refused(source, ErrorCode::UnexpectedFormat, what, &tool).with_number("line", line));
        }
    }
    let tools: Vec<&str> = outputs.iter().map(|output| output.format.what()).collect();
    notes.push(Note::new(
        NoteCode::SeveralOutputs,
        format_args!("the input contains {}", Joined(&tools, ", then ")),
    ));
    Ok(parts.joined(notes))
}

#[derive(Default)]
struct Parts {
    /// Brokers of a tool that lists them alone, which says more of them.
    brokers: Option<Vec<Broker>>,
    /// Brokers that are listed beside topics.
    brokers_beside: Option<Vec<Broker>>,
    topics: Option<ClusterState>,
    moving: Option<ClusterState>,
    log_dirs: Option<LogDirs>,
    disks: Vec<DiskCapacity>,
}

impl Parts {
    /// Takes what an output holds, or says why it cannot.
    fn add(&mut self, format: Format, content: Content) -> Result<(), &'static str> {
        fn set<T>(part: &mut Option<T>, value: T, twice: &'static str) -> Result<(), &'static str> {
            if part.is_some() {
                return Err(twice);
            }
            *part = Some(value);
            Ok(())
        }
        const BROKERS: &str = "another output lists brokers too";
        const TOPICS: &str = "another output lists topics too";
        match content {
            Content::Brokers(brokers) => set(&mut self.brokers, brokers, BROKERS),
            Content::Cluster(brokers, topics) => {
                set(&mut self.brokers_beside, brokers, BROKERS)?;
                set(&mut self.topics, topics, TOPICS)
            }
            Content::State(moving) if format == Format::InFlight => {
                set(&mut self.moving, moving, "another output lists reassignments too")
            }
            Content::State(topics) => set(&mut self.topics, topics, TOPICS),
            Content::LogDirs(log_dirs) => {
                set(&mut self.log_dirs, log_dirs, "another output lists log directories too")
            }
            Content::Snapshot(with_capacities) if format == Format::LogDirs => {
                self.disks = with_capacities.disks;
                self.add(format, Content::LogDirs(with_capacities.log_dirs.unwrap_or_default()))
            }
            _ => Err("it does not describe the state of a cluster"),
        }
    }

    fn joined(self, notes: &mut Vec<Note>) -> Snapshot {
        if self.brokers.is_some() && self.brokers_beside.is_some() {
            notes
                .retain(|note| !matches!(note.code, NoteCode::RacksUnknown | NoteCode::FencedBrokersMissing));
        }
        let topics = match (self.topics, self.moving) {
            (Some(mut topics), Some(moving)) => {
                add_moving(&mut topics, moving);
                Some(topics)
            }
            (topics, moving) => topics.or(moving),
        };
        Snapshot {
            brokers: self.brokers.or(self.brokers_beside),
            topics,
            log_dirs: self.log_dirs,
            disks: self.disks,
            ..Snapshot::default()
        }
    }
}

/// Puts what moves into the topics. Those that were not listed are added: they are known in part.
fn add_moving(topics: &mut ClusterState, moving: ClusterState) {
    let mut moving: BTreeMap<String, TopicState> =
        moving.topics.into_iter().map(|topic| (topic.name.clone(), topic)).collect();
    for topic in &mut topics.topics {
        for moved in moving.remove(&topic.name).into_iter().flat_map(|topic| topic.partitions) {
            let place = topic.partitions.binary_search_by_key(&moved.partition, |listed| listed.partition);
            let listed = place.ok().and_then(|place| topic.partitions.get_mut(place));
            // A newer kafka-topics shows it by itself.
            if let Some(listed) =
                listed.filter(|listed| listed.adding.is_empty() && listed.removing.is_empty())
            {
                (listed.adding, listed.removing) = (moved.adding, moved.removing);
            }
        }
    }
    topics.topics.extend(moving.into_values());
}
