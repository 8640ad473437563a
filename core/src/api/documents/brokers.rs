//! `read_brokers`: the cluster from the texts that a person has.

use alloc::{borrow::Cow, collections::BTreeMap, string::String, vec::Vec};

use crate::{
    analysis::similar_labels,
    api::model::carried::{clear_moved_pods, replacement_note},
    api::request::object::{requested, text_or_json},
    cluster::{Broker, BrokerId, Rack},
    error::{Error, ErrorCode, listed, named},
    formats::{
        BrokersText, Note, NoteCode, is_snapshot, parse_brokers, parse_name_map, refused, server_properties,
    },
    setter::setter,
    value::{Value, quoted},
};

/// Request for [`read_brokers`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct BrokersRequest<'a> {
    /// The brokers: see [`parse_brokers`].
    pub brokers: Cow<'a, str>,
    /// The rack of each broker: see [`parse_name_map`].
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
    let mut read = parse_brokers("brokers", &request.brokers)?;
    let BrokersText { brokers, notes, settings } = &mut read;
    if let Some(racks) = &request.racks {
        apply_racks(brokers, &parse_name_map("racks", racks)?, notes)?;
    }
    if let Some(pods) = &request.pods {
        let map = parse_name_map("pods", pods)?;
        if is_snapshot(&request.brokers) {
            notes.extend(clear_moved_pods(brokers, |id| map.get(&id)?.as_ref()));
        }
        apply_pods(brokers, &map, notes)?;
        if let Some(declared) = server_properties("pods", pods)?.filter(|it| it.settings.has_rules()) {
            let rules = &mut settings.get_or_insert_default().rules;
            notes.extend(replacement_note(rules, &declared.settings.rules));
            *rules = declared.settings.rules;
        }
    }
    notes.extend(similar_labels(brokers).iter().map(|message| Note::new(NoteCode::SimilarLabels, message)));
    Ok(read)
}

fn check_known(
    source: &str,
    map: &BTreeMap<BrokerId, Option<String>>,
    brokers: &[Broker],
    notes: &mut Vec<Note>,
) -> Result<(), Error> {
    let mut ids: Vec<BrokerId> = brokers.iter().map(|broker| broker.id).collect();
    ids.sort_unstable();
    let unknown: Vec<BrokerId> = map.keys().filter(|id| ids.binary_search(id).is_err()).copied().collect();
    match unknown.first() {
        None => Ok(()),
        Some(_) if notes.iter().any(|note| note.code == NoteCode::FencedBrokersMissing) => {
            let message = format_args!(
                "{source}: ignored {}, which the cluster does not list; a stopped broker is missing from this input",
                named(&unknown)
            );
            notes.push(Note::new(NoteCode::UnknownBrokers, message));
            Ok(())
        }
        Some(first) => Err(refused(
            source,
            ErrorCode::BrokerIdNotRegistered,
            format_args!("the cluster has no {}; it has {}", named(&unknown), listed(&ids)),
            first,
        )
        .with_number("broker", *first)),
    }
}

fn contradiction(source: &str, id: BrokerId, known: &str, given: &str) -> Error {
    let (given, known) = (quoted(given), quoted(known));
    let what = format_args!("broker {id} is in {given} here and in {known} in the broker input");
    refused(source, ErrorCode::InvalidRequest, what, &given).with_number("broker", id)
}

/// Sets the racks of the brokers.
pub(crate) fn apply_racks(
    brokers: &mut [Broker],
    racks: &BTreeMap<BrokerId, Option<String>>,
    notes: &mut Vec<Note>,
) -> Result<(), Error> {
    check_known("racks", racks, brokers, notes)?;
    for broker in &mut *brokers {
        // A rack map speaks of all brokers: one that it leaves out has no rack.
        let rack = racks.get(&broker.id).cloned().flatten();
        broker.rack = match (&broker.rack, rack) {
            (Rack::Named(known), Some(rack)) if *known != rack => {
                return Err(contradiction("racks", broker.id, known, &rack));
            }
            (Rack::Named(known), _) => Rack::Named(known.clone()),
            (_, Some(rack)) => Rack::Named(rack),
            (Rack::Unknown, None) if broker.fenced => Rack::Unknown,
            (_, None) => Rack::None,
        };
    }
    notes.retain(|note| note.code != NoteCode::RacksUnknown);
    Ok(())
}

/// Sets the pods of the brokers.
pub(crate) fn apply_pods(
    brokers: &mut [Broker],
    pods: &BTreeMap<BrokerId, Option<String>>,
    notes: &mut Vec<Note>,
) -> Result<(), Error> {
    check_known("pods", pods, brokers, notes)?;
    for broker in brokers {
        match (&broker.pod, pods.get(&broker.id).cloned().flatten()) {
            (Some(known), Some(pod)) if *known != pod => {
                return Err(contradiction("pods", broker.id, known, &pod));
            }
            (_, Some(pod)) => broker.pod = Some(pod),
            (_, None) => {}
        }
    }
    Ok(())
}
