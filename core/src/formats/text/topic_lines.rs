//! Topics that are found line by line, and collect their partitions from wherever these stand.
//!
//! ```text
//! text ─> Line (source, number, text) ─> Topics: add, add, add ─> finish: ascending, nothing twice ─> ClusterState
//! ```

use alloc::{collections::BTreeMap, format, vec::Vec};

use super::line::Line;
use crate::{
    error::Error,
    limits::{MAX_PARTITIONS, MAX_REPLICAS, MAX_TOPICS},
    sorting::OrderBy as _,
    state::{ClusterState, PartitionState, TopicState, name_fault},
};

/// Topics in the order in which they are first met. Their partitions may come in any order, and among those of others.
#[derive(Debug)]
pub(crate) struct Topics<'t> {
    source: &'t str,
    found: Vec<TopicLines>,
    /// Where in `found` a topic is.
    places: BTreeMap<&'t str, usize>,
    partitions: usize,
    replicas: usize,
}

/// A topic whose lines are being found.
#[derive(Debug)]
struct TopicLines {
    /// The topic; its partitions are yet to come.
    state: TopicState,
    /// The line that describes the topic itself.
    described: Option<u32>,
    /// The partitions, each with its line.
    partitions: Vec<(u32, PartitionState)>,
}

const MOST_PARTITIONS: usize = at_most(MAX_PARTITIONS);
const MOST_REPLICAS: usize = at_most(MAX_REPLICAS);

#[expect(clippy::cast_possible_truncation, reason = "both limits are below 2^32")]
const fn at_most(limit: u64) -> usize {
    limit as usize
}

impl<'t> Topics<'t> {
    pub(crate) const fn new(source: &'t str) -> Self {
        Self { source, found: Vec::new(), places: BTreeMap::new(), partitions: 0, replicas: 0 }
    }

    /// How many topics there are.
    pub(crate) const fn len(&self) -> usize {
        self.found.len()
    }

    fn lines(&mut self, line: &Line<'t>, name: &'t str) -> Result<&mut TopicLines, Error> {
        // Nearly always the lines of a topic stand together.
        let place = match self.found.last() {
            Some(last) if last.state.name == name => self.found.len() - 1,
            _ => self.place(line, name)?,
        };
        self.found.get_mut(place).ok_or_else(|| Error::internal("a topic that was met is missing"))
    }

    /// Where the topic is; if it is not there yet, it comes last.
    fn place(&mut self, line: &Line<'t>, name: &'t str) -> Result<usize, Error> {
        if let Some(place) = self.places.get(name) {
            return Ok(*place);
        }
        if let Some(fault) = name_fault(name) {
            return Err(line.error(fault, name));
        }
        if self.found.len() == MAX_TOPICS {
            return Err(line.over(MAX_TOPICS, "topics"));
        }
        let place = self.found.len();
        self.places.insert(name, place);
        let state = TopicState::named(name);
        self.found.push(TopicLines { state, described: None, partitions: Vec::new() });
        Ok(place)
    }

    /// The topic of this name, of which a line shows a partition.
    pub(crate) fn topic(&mut self, line: &Line<'t>, name: &'t str) -> Result<&mut TopicState, Error> {
        Ok(&mut self.lines(line, name)?.state)
    }

    /// The topic of this name, which the line describes. `what` says so in the error that another line did that already.
    pub(crate) fn described(
        &mut self,
        line: &Line<'t>,
        name: &'t str,
        what: &str,
    ) -> Result<&mut TopicState, Error> {
        let topic = self.lines(line, name)?;
        match topic.described.replace(line.number) {
            None => Ok(&mut topic.state),
            Some(first) => {
                Err(line.error(format_args!("topic {name} is {what} twice, first in line {first}"), name))
            }
        }
    }

    /// Adds a partition to a topic.
    pub(crate) fn add(
        &mut self,
        line: &Line<'t>,
        name: &'t str,
        partition: PartitionState,
    ) -> Result<(), Error> {
        if partition.replicas.is_empty() {
            return Err(
                line.error("the list of replicas is empty; expected at least one broker id", line.text)
            );
        }
        self.partitions += 1;
        if self.partitions > MOST_PARTITIONS {
            return Err(line.over(MOST_PARTITIONS, "partitions"));
        }
        self.replicas = self.replicas.saturating_add(partition.replicas.len());
        if self.replicas > MOST_REPLICAS {
            return Err(line.over(MOST_REPLICAS, "replicas"));
        }
        self.lines(line, name)?.partitions.push((line.number, partition));
        Ok(())
    }

    /// All topics, each with its partitions ascending.
    ///
    /// # Errors
    /// `PARSE_ERROR` for a partition that is there twice.
    pub(crate) fn finish(self) -> Result<ClusterState, Error> {
        let topics = self.found.into_iter().map(|topic| topic.finish(self.source));
        Ok(ClusterState { topics: topics.collect::<Result<_, _>>()? })
    }
}

impl TopicLines {
    /// The topic, with its partitions in their order.
    fn finish(mut self, source: &str) -> Result<TopicState, Error> {
        self.partitions.order_by_key(|(_, partition)| partition.partition);
        let mut same_id = self.partitions.chunk_by(|(_, left), (_, right)| left.partition == right.partition);
        if let Some([(first, _), (second, partition), ..]) = same_id.find(|same| same.len() > 1) {
            let name = format!("{}-{}", self.state.name, partition.partition);
            let line = Line { source, number: *second, text: "" };
            return Err(line.error(format_args!("{name} is given twice, first in line {first}"), &name));
        }
        self.state.partitions = self.partitions.into_iter().map(|(_, partition)| partition).collect();
        Ok(self.state)
    }
}
