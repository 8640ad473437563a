//! `read_brokers`: the cluster from the texts that a person has.

use alloc::{borrow::Cow, vec::Vec};

use crate::{
    analysis::similar_labels,
    api::{
        model::read::add_labels,
        request::object::{requested, text_or_json},
    },
    error::Error,
    findings::{Finding, FindingCode},
    formats::{BrokersText, Hints, Readers, read_text},
    setter::setter,
    state::Part,
    value::Value,
};

/// Request for [`read_brokers`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct BrokersRequest<'a> {
    /// The brokers: see [`parse_brokers`](crate::formats::parse_brokers).
    pub brokers: Cow<'a, str>,
    /// The rack of each broker: see [`parse_name_map`](crate::formats::parse_name_map).
    pub racks: Option<Cow<'a, str>>,
    /// The pod of each broker.
    pub pods: Option<Cow<'a, str>>,
}

impl<'a> BrokersRequest<'a> {
    /// Creates a request without rack or pod maps.
    #[must_use]
    pub const fn new(brokers: &'a str) -> Self {
        Self { brokers: Cow::Borrowed(brokers), racks: None, pods: None }
    }

    setter!(fn with_racks, racks: impl Into<Option<&'a str>> => racks.into().map(Cow::Borrowed));
    setter!(fn with_pods, pods: impl Into<Option<&'a str>> => pods.into().map(Cow::Borrowed));

    /// Reads a request from plain data: the brokers, and the options `racks` and `pods`, which may be null. Each is
    /// text, or the equivalent plain data.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` and `LIMIT_EXCEEDED`, with the field path.
    pub fn from_values(brokers: &'a Value, options: &'a Value) -> Result<Self, Error> {
        let brokers = text_or_json("brokers", "the brokers", brokers)?;
        if options.is_null() {
            return Ok(Self { brokers, racks: None, pods: None });
        }
        requested(options, "the options", &[&["racks", "pods"]], |object| {
            object.get("racks").and(object.get("pods")).map(|_| ())
        })?;
        let map = |name, what| match options.at(name) {
            None | Some(Value::Null) => Ok(None),
            Some(map) => text_or_json(name, what, map).map(Some),
        };
        Ok(Self { brokers, racks: map("racks", "a rack map")?, pods: map("pods", "a pod map")? })
    }
}

/// Reads brokers, their racks and their pods.
///
/// ```
/// use podstripe::api::{BrokersRequest, read_brokers};
/// let table = "ID HOST PORT RACK STATE ENDPOINT_TYPE\n\
///              1  k1   9092 a    unfenced broker\n\
///              2  k2   9092 b    fenced   broker\n";
/// let read = read_brokers(&BrokersRequest::new(table).with_pods(r#"{"canary": [2]}"#))?;
/// assert!(read.brokers[1].fenced);
/// assert_eq!(read.brokers[1].pod.as_deref(), Some("canary"));
/// # Ok::<(), podstripe::Error>(())
/// ```
///
/// # Errors
/// Returns a format error; `BROKER_ID_NOT_REGISTERED` if a map names a broker that a complete listing lacks;
/// `INVALID_REQUEST` if a map and the broker input disagree. The pods of a snapshot are replaced instead, with a note.
pub fn read_brokers(request: &BrokersRequest<'_>) -> Result<BrokersText, Error> {
    let mut read = read_text("brokers", &request.brokers, Hints::of(Part::Brokers))?.take_facts();
    // The result has the listed brokers only. Its notes let a later call add those that are stopped.
    read.pending.configs.topic.clear();
    (read.topics, read.other_notes) = (None, Vec::new());
    for (name, map) in [("racks", &request.racks), ("pods", &request.pods)] {
        map.iter().try_for_each(|map| add_labels(&mut read, name, map, Readers::ALL))?;
    }
    read.pending.changed.clear();
    read.resolve(false)?;
    let mut read = BrokersText::from(read);
    let similar = similar_labels(&read.brokers);
    read.notes.extend(similar.iter().map(|message| Finding::note(FindingCode::SimilarLabels, message)));
    Ok(read)
}
