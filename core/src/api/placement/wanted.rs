//! Reads the topics to place, and fits them to those that the cluster has.

use alloc::{format, string::String, vec::Vec};

use super::{
    defaults::Defaults,
    manual::{check_growth, lists_from, manual_topic_in},
};
use crate::{
    api::{
        model::cluster::ClusterModel,
        plan_checks::validate::exists_note,
        request::place::{TOPIC_FIELDS, factor_in, partitions_in},
    },
    error::{Error, ErrorCode, listed, plural},
    findings::{Finding, FindingCode},
    formats::{TopicFiles, expected_bytes_in, new_configs_from, refused},
    limits::{MAX_NAME_BYTES, MAX_TOPICS},
    placement::Assignment,
    planning::place::{
        desired::Comparison,
        request::{Partitions, TopicRequest},
    },
    spelling::Name,
    state::{
        Coverage, DesiredTopic, ManualCounts, TopicConfigs, TopicState, add_default_configs,
        manual_assignment,
    },
    value::{Field, Object, Value, quoted},
};

/// A topic of a call.
#[derive(Clone, Debug)]
pub(super) enum Wanted {
    /// Partitions to place, whatever the cluster has.
    Placed(NewTopic),
    Desired(DesiredTopic),
}

/// Partitions to place, with what a [`TopicRequest`] cannot hold.
#[derive(Clone, Debug)]
pub(crate) struct NewTopic {
    pub(super) request: TopicRequest,
    pub(super) configs: TopicConfigs,
    pub(super) expected_bytes: Option<u64>,
    /// Its own replica lists. Once it is fitted, they are those of exactly the new partitions.
    pub(super) manual: Option<Assignment>,
    has_default_partitions: bool,
    has_default_factor: bool,
}

impl From<TopicRequest> for NewTopic {
    fn from(request: TopicRequest) -> Self {
        Self {
            request,
            configs: Vec::new(),
            expected_bytes: None,
            manual: None,
            has_default_partitions: false,
            has_default_factor: false,
        }
    }
}

/// The partitions that a call places.
#[derive(Default)]
pub(super) struct Fitted {
    pub(super) topics: Vec<NewTopic>,
    pub(super) comparison: Comparison,
    pub(super) notes: Vec<Finding>,
    pub(super) findings: Vec<Finding>,
}

/// Returns whether `topics` has a file.
pub(super) fn has_file(topics: &Value) -> bool {
    matches!(topics, Value::List(items) if items.iter().any(TopicFiles::is_file))
        || TopicFiles::is_file(topics)
}

impl ClusterModel<'_> {
    /// Reads `topics`: a file, or a list of files and topics.
    pub(super) fn wanted_from(
        &self,
        field: &Field<'_>,
        defaults: Defaults<'_>,
        notes: &mut Vec<Finding>,
    ) -> Result<Vec<Wanted>, Error> {
        let items: Vec<Field<'_>> = if TopicFiles::is_file(field.value()) {
            [*field].into()
        } else {
            field.list("topics", MAX_TOPICS)?.collect()
        };
        let (mut files, mut wanted) = (TopicFiles::default(), Vec::new());
        for item in items {
            if TopicFiles::is_file(item.value()) {
                wanted
                    .extend((self.readers.topics_file)(&mut files, &item)?.into_iter().map(Wanted::Desired));
            } else {
                wanted.push(Wanted::Placed(self.new_topic_from(&item, defaults)?));
            }
        }
        notes.extend((self.readers.finish_files)(&files)?);
        Ok(wanted)
    }

    fn new_topic_from(&self, field: &Field<'_>, defaults: Defaults<'_>) -> Result<NewTopic, Error> {
        let object = field.object("a topic", &TOPIC_FIELDS)?;
        let name = object.text("name", "the topic's name", MAX_NAME_BYTES)?;
        let start = object.optional_id("startPartition")?.unwrap_or(0);
        let grows = start > 0 || object.has("totalPartitions")?;
        if let Some((request, lists)) = manual_topic_in(&object, name)? {
            return Ok(NewTopic {
                configs: self.configs_in(&object, &request, grows)?,
                expected_bytes: expected_bytes_in(&object)?,
                manual: Some(lists),
                ..request.into()
            });
        }
        let lacks = |name| Ok::<_, Error>(object.get(name)?.is_none_or(|count| count.value().is_int(-1)));
        let (lacks_partitions, lacks_factor) = (lacks("partitions")? && !grows, lacks("replicationFactor")?);
        let existing = self.topic(name);
        if existing.is_some()
            && !grows
            && !object.has("replicationFactor")?
            && defaults.replication_factor.given.is_none()
        {
            let what = format_args!("topic {name} exists; to add partitions, give their new total");
            let total = format!("{}.{}", field.path(), Name("totalPartitions"));
            return Err(refused(&total, ErrorCode::InvalidRequest, what, &"null"));
        }
        let default = defaults.partitions().filter(|_| lacks_partitions);
        let partitions =
            default.map_or_else(|| partitions_in(&object), |count| Ok(Partitions::New(count)))?;
        let own = existing.filter(|_| grows).map(factor_of);
        let replication_factor = match own.or(defaults.replication_factor()).filter(|_| lacks_factor) {
            None if grows && self.topics().is_some() && !object.has("replicationFactor")? => {
                return Err(self.no_such_topic(&format!("{}.name", field.path()), name));
            }
            known => known.map_or_else(|| factor_in(&object), Ok)?,
        };
        let request =
            TopicRequest { name: name.into(), partitions, replication_factor, start_partition: start };
        Ok(NewTopic {
            configs: self.configs_in(&object, &request, grows)?,
            request,
            expected_bytes: expected_bytes_in(&object)?,
            manual: None,
            has_default_partitions: default.is_some(),
            has_default_factor: lacks_factor && own.is_none(),
        })
    }

    fn configs_in(
        &self,
        topic: &Object<'_>,
        request: &TopicRequest,
        grows: bool,
    ) -> Result<TopicConfigs, Error> {
        let Some(field) = topic.get("configs")? else { return Ok(Vec::new()) };
        let configs = new_configs_from(&field)?;
        if !configs.is_empty()
            && (request.start_partition > 0 || grows && self.topic(&request.name).is_some())
        {
            let what =
                format_args!("configs apply only to new topics; use kafka-configs for those that exist");
            return Err(field.error(ErrorCode::InvalidRequest, what));
        }
        Ok(configs)
    }

    /// Starts each topic that grows at its current partition count, and leaves out the desired ones that are complete.
    pub(super) fn fit(&self, wanted: Vec<Wanted>, defaults: Defaults<'_>) -> Result<Fitted, Error> {
        let (mut fitted, mut existing, mut absent) = (Fitted::default(), Vec::new(), Vec::<String>::new());
        for topic in wanted {
            let mut topic = match topic {
                Wanted::Placed(topic) => topic,
                Wanted::Desired(desired) => {
                    fitted.topics.extend(self.missing_part_of(desired, defaults, &mut fitted.comparison)?);
                    continue;
                }
            };
            let request = &mut topic.request;
            let is_total = request.start_partition == 0 && matches!(request.partitions, Partitions::Total(_));
            match self.topic(&request.name) {
                Some(state) if is_total => request.start_partition = partition_count(state)?,
                Some(state)
                    if request.start_partition
                        <= state.partitions.last().map_or(0, |last| last.partition) =>
                {
                    existing.push(state.name.as_str());
                }
                None if is_total && self.topics().is_some() => absent.push(request.name.clone()),
                _ => {}
            }
            if let Some(lists) = &mut topic.manual {
                check_growth(request, lists, self.topic(&request.name))?;
                *lists = lists_from(lists, request.start_partition);
            }
            fitted.topics.push(topic);
        }
        let (mut without_count, mut without_factor) = (Vec::new(), Vec::new());
        for NewTopic { request, configs, has_default_partitions, has_default_factor, .. } in
            &mut fitted.topics
        {
            if request.start_partition == 0 {
                add_default_configs(configs, defaults.configs);
            }
            without_count.extend(has_default_partitions.then_some(request.name.as_str()));
            without_factor.extend(has_default_factor.then_some(request.name.as_str()));
        }
        fitted.notes.extend(defaults.partitions.note("partition count", &without_count));
        fitted.notes.extend(defaults.replication_factor.note("replication factor", &without_factor));
        fitted.notes.extend(exists_note(existing));
        fitted.findings = fitted.comparison.findings();
        if !absent.is_empty() {
            let message = format!(
                "topic{} {}: not in the {}, so this creates a topic instead of adding partitions; check the name",
                plural(absent.len()),
                listed(&absent),
                if self.coverage() == Coverage::Partial { "input, which is incomplete" } else { "cluster" }
            );
            fitted.findings.push(Finding::warning(FindingCode::TopicMissing, message).with_topics(absent));
        }
        Ok(fitted)
    }

    pub(super) fn no_such_topic(&self, field: &str, topic: &str) -> Error {
        let name = quoted(topic);
        let what = if self.coverage() == Coverage::Partial {
            format!("the input is incomplete, and does not show topic {name}; use a snapshot with all topics")
        } else {
            format!("the cluster has no topic {name}; create it with place")
        };
        refused(field, ErrorCode::UnknownTopicOrPartition, what, &name)
    }

    /// Returns the partitions that a topic lacks.
    fn missing_part_of(
        &self,
        mut desired: DesiredTopic,
        defaults: Defaults<'_>,
        comparison: &mut Comparison,
    ) -> Result<Option<NewTopic>, Error> {
        let manual = manual_of(&mut desired).map_err(|error| error.with_topic(&desired.name))?;
        if let Some(state) = self.topic(&desired.name) {
            let count = partition_count(state)?;
            comparison.add(&desired, state, count);
            let Some(total) = desired.partitions.filter(|total| *total > count) else { return Ok(None) };
            let mut request = growth(state, Partitions::Total(total), count);
            if let (Some(_), Some(factor)) = (&manual, desired.replication_factor) {
                request.replication_factor = factor;
            }
            return Ok(Some(NewTopic {
                expected_bytes: desired.expected_bytes,
                manual: manual.map(|lists| lists_from(&lists, count)),
                ..request.into()
            }));
        }
        let lacks = |field, what: &str| {
            let message = format_args!("the file gives no {what}; add one, or give a default");
            let field = format!("{}", Name(field));
            refused(&field, ErrorCode::InvalidRequest, message, &"null").with_topic(&desired.name)
        };
        let count = desired.partitions.or(defaults.partitions());
        let count = count.ok_or_else(|| lacks("defaultPartitions", "partition count"))?;
        let factor = desired.replication_factor.or(defaults.replication_factor());
        let factor = factor.ok_or_else(|| lacks("defaultReplicationFactor", "replication factor"))?;
        let DesiredTopic { name, configs, expected_bytes, partitions, replication_factor, .. } = desired;
        Ok(Some(NewTopic {
            request: TopicRequest::new(name, count, factor),
            configs,
            expected_bytes,
            manual,
            has_default_partitions: partitions.is_none(),
            has_default_factor: replication_factor.is_none(),
        }))
    }
}

/// Returns a topic's own replica lists, and sets the counts that follow from them.
fn manual_of(desired: &mut DesiredTopic) -> Result<Option<Assignment>, Error> {
    let Some(lists) = &desired.replica_assignment else { return Ok(None) };
    let field = format!("{}", Name("replicaAssignment"));
    let assignment = manual_assignment(&field, 0, lists)?;
    let counts = ManualCounts::of(&field, &assignment, desired.partitions, desired.replication_factor)?;
    desired.partitions = Some(counts.total);
    desired.replication_factor = Some(counts.replication_factor);
    Ok(Some(assignment))
}

/// Returns the request that adds partitions to a topic that has `count`.
pub(super) fn growth(topic: &TopicState, partitions: Partitions, count: i32) -> TopicRequest {
    TopicRequest {
        name: topic.name.clone(),
        partitions,
        replication_factor: factor_of(topic),
        start_partition: count,
    }
}

/// Returns the replication factor of the topic's first partition. During a reassignment, only its target counts.
fn factor_of(topic: &TopicState) -> i16 {
    i16::try_from(topic.partitions.first().map_or(0, |first| first.target().len())).unwrap_or(i16::MAX)
}

pub(super) fn partition_count(topic: &TopicState) -> Result<i32, Error> {
    topic.known_partition_count().ok_or_else(|| {
        let what = format_args!("only some partitions of topic {} are listed, so its partition count is unknown; load a complete listing", topic.name);
        refused("current", ErrorCode::InvalidRequest, what, &topic.name)
    })
}
