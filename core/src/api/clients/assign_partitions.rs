//! `assignPartitions`: which member of a group reads which partition.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    sync::Arc,
    vec::Vec,
};

use super::{
    held_partitions::HeldPartitions,
    partitioner::{canary_in, missing_rule, only_canary, partitions_from},
};
use crate::{
    api::{
        model::read::states_exemptions,
        request::{
            declared::{Declared, Signature, fields},
            inputs::current_from,
        },
    },
    client::{self, Assigned, Assignor, CanaryMembers, GroupTopic, Member},
    error::{Error, ErrorCode},
    findings::Finding,
    formats::{exempting, group_members, names_from},
    limits::{MAX_MEMBERS, MAX_NAME_BYTES, MAX_PARTITIONS, MAX_SUBSCRIPTIONS, MAX_TOPICS},
    placement::{CanarySpec, Exemptions, IsolationRules},
    planning::place::checks::{check_unique, over},
    setter::setter,
    sorting::CollectByInsertion as _,
    state::{ClusterFacts, ClusterState, Part, Settings, TopicId, replacement_note},
    value::{Field, Object, Top, Value, brief, opens_json},
};

const FIELDS: &[Declared] = fields! {
    /// The members, or the output of `kafka-consumer-groups --describe --members --verbose`.
    members: "members",
    /// The topics with their partition counts.
    topics: "groupTopics",
    /// All topics of a cluster, instead of `topics`.
    current: "current",
    /// Defaults to "range", as in a classic group, or to "uniform" if `members` is the table of a KIP-848 group.
    assignor: "assignor",
    /// The canary rule. Defaults to that of a cluster given as `current`.
    canary: "canary",
    /// The client id prefixes of canary members.
    canary_client_ids: "names",
    /// The instance ids of canary members.
    canary_instance_ids: "names",
};

pub(crate) const SIGNATURE: Signature =
    Signature { what: "an assign-partitions request", groups: &[FIELDS], required: &["members"] };

/// Request for [`assign_partitions()`].
///
/// ```
/// use podstripe::{
///     api::{AssignPartitionsRequest, assign_partitions},
///     client::{GroupTopic, Member},
///     placement::CanarySpec,
/// };
///
/// let members = ["a", "b", "c"].map(|id| Member::new(id, vec!["orders".into()]).with_canary(id == "c"));
/// let request = AssignPartitionsRequest::new(members.into(), vec![GroupTopic::new("orders", 8, None)])
///     .with_canary(CanarySpec { interval: 4, ..CanarySpec::default() });
/// let assigned = assign_partitions(&request);
/// assert_eq!(assigned.members[2].partitions["orders"], [3, 7]);
/// assert_eq!(assigned.members[0].partitions["orders"], [0, 1, 2]);
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct AssignPartitionsRequest {
    /// The members of the group.
    pub members: Vec<Member>,
    /// The topics.
    pub topics: Vec<GroupTopic>,
    /// The assignor to use.
    pub assignor: Assignor,
    /// The rule that selects canary partitions. Its pod is ignored.
    pub canary: CanarySpec,
    /// Which members are canaries.
    pub canary_members: CanaryMembers,
    /// Notes from parsing the inputs, copied to the result.
    pub notes: Vec<Finding>,
    /// The topics that have no canary partitions.
    pub exempt: Exemptions,
}

impl AssignPartitionsRequest {
    /// Creates a request without a canary.
    #[must_use]
    pub fn new(members: Vec<Member>, topics: Vec<GroupTopic>) -> Self {
        Self { members, topics, ..Self::default() }
    }

    setter!(fn with_canary, canary: CanarySpec);
    setter!(fn with_exempt, exempt: Exemptions);
    setter!(fn with_canary_members, canary_members: CanaryMembers);
    setter!(const fn with_assignor, assignor: Assignor);

    /// Reads a request from plain data.
    ///
    /// Requires `members` (a list, or the output of `kafka-consumer-groups --describe --members --verbose`) and either
    /// `topics` (`[{name, partitions, topicId}]`) or `current`. Accepts `assignor`, `canary`, `canaryClientIds`
    /// (prefixes) and `canaryInstanceIds`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST`, `UNKNOWN_TOPIC_OR_PARTITION` for a member's partitions, or a format error, with the
    /// field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        SIGNATURE.open(request, |object| {
            let mut facts = ClusterFacts::default();
            let topics = topics_in(&object, &mut facts)?;
            let mut notes = facts.notes.collect(&[Part::Topics]);
            let members = object.required("members", "the members of the group")?;
            let (members, is_classic) = members_in(&members, &topics, &mut notes)?;
            let assignor = if is_classic { Assignor::Range } else { Assignor::Uniform };
            let canary_members = CanaryMembers::new(
                texts_in(&object, "canaryClientIds")?,
                texts_in(&object, "canaryInstanceIds")?,
            );
            let rule = rule_in(&object, &facts, &mut notes)?;
            if rule.is_none() && members.iter().any(|member| canary_members.has(member)) {
                return Err(missing_rule(&object));
            }
            let (canary, exempt) = rule.unwrap_or_default();
            Ok(Self {
                members,
                topics,
                assignor: object.optional_choice("assignor", &Assignor::NAMES)?.unwrap_or(assignor),
                canary,
                canary_members,
                notes,
                exempt,
            })
        })
    }
}

/// Reads `canary`, which defaults to the rule of a cluster given as `current`.
fn rule_in(
    object: &Object<'_>,
    facts: &ClusterFacts<'_>,
    notes: &mut Vec<Finding>,
) -> Result<Option<(CanarySpec, Exemptions)>, Error> {
    let given = canary_in(object)?;
    let Some(current) = object.get("current")? else { return Ok(given) };
    let Some(Settings { rules, .. }) = Some(&facts.snapshot.settings).filter(|it| it.has_rules()) else {
        notes.extend(facts.rule_note().filter(|_| given.is_none()));
        return Ok(given);
    };
    let Some((canary, mut exempt)) = given else { return only_canary(&current, rules).map(Some) };
    if exempt == Exemptions::NONE && !states_exemptions(object)? {
        exempt = rules.as_slice().first().map_or(exempt, |rule| rule.matcher.exemptions().clone());
    }
    // Clients ignore the pod.
    let pod = rules.as_slice().first().map(|rule| rule.pod.clone()).unwrap_or_default();
    let rule =
        CanarySpec { pod, interval: canary.interval }.rule().map(|rule| exempting(rule, exempt.clone()));
    notes.extend(replacement_note(rules, &IsolationRules::new(rule.into_iter().collect())?));
    Ok(Some((canary, exempt)))
}

fn texts_in(object: &Object<'_>, name: &'static str) -> Result<Vec<String>, Error> {
    let Some(field) = object.get(name)? else { return Ok(Vec::new()) };
    field.list("ids", MAX_MEMBERS)?.map(|id| id.text("an id", MAX_NAME_BYTES).map(Into::into)).collect()
}

/// Reads the topics. The other facts of `current` go to `facts`.
fn topics_in(object: &Object<'_>, facts: &mut ClusterFacts<'static>) -> Result<Vec<GroupTopic>, Error> {
    let topics: Vec<GroupTopic> = match (object.get("topics")?, object.get("current")?) {
        (Some(topics), None) => {
            topics.list("topics", MAX_TOPICS)?.map(|topic| topic_from(&topic)).collect::<Result<_, _>>()?
        }
        (None, Some(current)) => {
            let (state, rest) = current_from(&current)?;
            *facts = rest;
            topics_of(&state)
        }
        (None, None) => return Err(object.missing("topics", "the topics with their numbers of partitions")),
        (Some(_), Some(current)) => {
            return Err(current.error(
                ErrorCode::InvalidRequest,
                format_args!("topics and current are both given; expected one of them"),
            ));
        }
    };
    check_unique(topics.iter().map(|topic| topic.name.as_str()))?;
    let partitions = topics.iter().map(|topic| u64::from(topic.partitions)).sum();
    over("topics", partitions, MAX_PARTITIONS, "partitions in total")?;
    Ok(topics)
}

fn topic_from(field: &Field<'_>) -> Result<GroupTopic, Error> {
    let object = field.object("a topic", &["name", "partitions", "topicId"])?;
    let id = object.get("topicId")?.map(|id| {
        let text = id.text("the topic's id", MAX_NAME_BYTES)?;
        TopicId::parse(text).ok_or_else(|| id.expected(format_args!("22 characters or a UUID")))
    });
    let partitions = partitions_from(&object.required("partitions", "the topic's partition count")?)?;
    Ok(GroupTopic::new(object.text("name", "the topic's name", MAX_NAME_BYTES)?, partitions, id.transpose()?))
}

/// A source that shows only some partitions may still say how many there are.
fn topics_of(state: &ClusterState) -> Vec<GroupTopic> {
    let topics = state.topics.iter().map(|topic| {
        let last = topic.partitions.iter().map(|row| row.partition.unsigned_abs() + 1).max();
        let said = topic.partition_count.and_then(|count| u32::try_from(count).ok());
        let id = topic.id.as_deref().and_then(TopicId::parse);
        GroupTopic::new(topic.name.as_str(), said.max(last).unwrap_or(0), id)
    });
    topics.collect()
}

/// Reads the members from data, JSON or the output of `kafka-consumer-groups`, and whether their group is classic.
fn members_in(
    field: &Field<'_>,
    topics: &[GroupTopic],
    notes: &mut Vec<Finding>,
) -> Result<(Vec<Member>, bool), Error> {
    let names = || topics.iter().map(|topic| topic.name.clone()).collect();
    let Value::Text(text) = field.value() else { return Ok((members_from(field, topics, &names())?, true)) };
    let path = field.path();
    let (members, subscribed, is_classic) = if opens_json(text) {
        (Value::from_json(&path, text)?, names(), true)
    } else {
        let (members, read, is_classic) = group_members(&path, text, notes)?;
        (members, read.into_iter().collect(), is_classic)
    };
    Ok((members_from(&Top::of_text(&path, &members).field(), topics, &subscribed)?, is_classic))
}

/// `subscribed` has the topics of members that do not name theirs.
fn members_from(
    field: &Field<'_>,
    topics: &[GroupTopic],
    subscribed: &Arc<[String]>,
) -> Result<Vec<Member>, Error> {
    // Each with its place: keys of an object have no order that an answer may depend on.
    let sizes: BTreeMap<&str, (usize, u32)> = (topics.iter().enumerate())
        .map(|(place, topic)| (topic.name.as_str(), (place, topic.partitions)))
        .collect_by_insertion();
    let fields: Vec<Field<'_>> = field.list("members", MAX_MEMBERS)?.collect();
    let mut held = HeldPartitions::new(&sizes, &fields)?;
    let (mut ids, mut members) = (BTreeSet::new(), Vec::new());
    let mut subscriptions = 0;
    for field in fields {
        let known = ["id", "instanceId", "clientId", "topics", "partitions", "generation", "canary"];
        let object = field.object("a member", &known)?;
        let text = |name, what| object.optional_text(name, what, MAX_NAME_BYTES);
        let id = object.text("id", "the member id", MAX_NAME_BYTES)?;
        if !ids.insert(id) {
            let field = object.required("id", "the member id")?;
            return Err(field
                .error(ErrorCode::InvalidRequest, format_args!("the member {} is listed twice", brief(id))));
        }
        let own = match object.get("topics")? {
            Some(topics) => names_from(&topics)?.into(),
            None => Arc::clone(subscribed),
        };
        subscriptions += own.len() as u64;
        over("members", subscriptions, MAX_SUBSCRIPTIONS, "topic subscriptions")?;
        members.push(Member {
            id: id.into(),
            instance_id: text("instanceId", "the instance id")?.map(Into::into),
            client_id: text("clientId", "the client id")?.map(Into::into),
            topics: own,
            partitions: held.of(&object)?,
            canary: object.get("canary")?.map(|flag| flag.flag()).transpose()?,
        });
    }
    Ok(members)
}

/// Assigns partitions as the group coordinator would, restricting canary members to canary partitions.
#[must_use]
pub fn assign_partitions(request: &AssignPartitionsRequest) -> Assigned {
    let AssignPartitionsRequest { members, topics, assignor, canary, canary_members, notes, exempt } =
        request;
    let mut assigned = client::assign(members, topics, *assignor, canary, exempt, canary_members);
    assigned.notes.splice(0..0, notes.iter().cloned());
    assigned
}
