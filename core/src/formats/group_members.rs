//! The table of `kafka-consumer-groups --describe --members --verbose`: the members of a group, and what each of them reads.
//!
//! ```text
//! GROUP   CONSUMER-ID HOST       CLIENT-ID #PARTITIONS CURRENT-EPOCH CURRENT-ASSIGNMENT TARGET-EPOCH TARGET-ASSIGNMENT
//! billing b7ab        /10.0.0.12 app-1     3           6             orders:0,1;pay:4   6            orders:0,1;pay:4
//! ```
//!
//! Older releases have one column `ASSIGNMENT`, `orders(0,1), pay(4)`, in place of the last four. `GROUP-INSTANCE-ID` stands
//! before the host if any member has one, and is blank for the others; a host begins with a slash. Nothing shows what members
//! are subscribed to.

use alloc::{collections::BTreeSet, string::String, vec::Vec};

use super::text::{Line, Skipped, or_file_name};
use crate::{
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    limits::MAX_TEXT_BYTES,
    value::{Value, brief, checked_text},
};

/// Which columns a table has.
#[derive(Clone, Copy, Debug)]
struct Columns {
    has_instance: bool,
    /// Whether an epoch stands before the assignment, and more behind it.
    has_epochs: bool,
}

/// Returns the members as a request gives them, the topics that they read, and whether the group is classic (has no epochs).
///
/// # Errors
/// `PARSE_ERROR` with the line, for one that cannot be read, for members of a second group, and for a table made without
/// `--verbose`; `LIMIT_EXCEEDED`.
pub(crate) fn group_members(
    source: &str,
    text: &str,
    notes: &mut Vec<Finding>,
) -> Result<(Value, BTreeSet<String>, bool), Error> {
    let text = checked_text(source, text, MAX_TEXT_BYTES)?;
    let (mut columns, mut skipped) = (None, Skipped::default());
    let (mut group, mut is_classic) = (None, true);
    let (mut members, mut topics) = (Vec::new(), BTreeSet::new());
    for line in Line::all(source, text) {
        let Some(columns) = columns else {
            columns = heading(&line)?;
            if columns.is_none() {
                skipped.add(&line);
            }
            continue;
        };
        let row = Row::read(&line, columns)?;
        if *group.get_or_insert(row.group) != row.group {
            let first = brief(group.unwrap_or_default());
            return Err(line.expected(
                format_args!("another member of the group {first}, as only one is allowed"),
                row.group,
            ));
        }
        topics.extend(row.partitions.iter().map(|(topic, _)| topic.clone()));
        is_classic &= !row.has_epoch;
        members.push(row.into_value());
    }
    if columns.is_none() {
        let what = format_args!(
            "{source}: neither JSON nor the table of kafka-consumer-groups --describe --members --verbose"
        );
        return Err(or_file_name(source, text, Error::new(ErrorCode::ParseError, what).with_field(source)));
    }
    skipped.note(notes);
    notes.push(Finding::note(
        FindingCode::SubscriptionsUnknown,
        "the table does not show subscriptions, so members are assumed to subscribe to all topics that the group \
         reads now",
    ));
    Ok((Value::List(members), topics, is_classic))
}

/// The columns, if the line is the heading.
fn heading(line: &Line<'_>) -> Result<Option<Columns>, Error> {
    let has = |name| line.text.split_whitespace().any(|word| word == name);
    if !(line.text.starts_with("GROUP ") && has("CONSUMER-ID")) {
        return Ok(None);
    }
    let has_epochs = has("CURRENT-ASSIGNMENT");
    if !(has("#PARTITIONS") && (has_epochs || has("ASSIGNMENT"))) {
        let what = "a table with the partitions of each member, which --members --verbose gives";
        return Err(line.expected(what, line.text));
    }
    Ok(Some(Columns { has_instance: has("GROUP-INSTANCE-ID"), has_epochs }))
}

/// A member, as its row has it.
struct Row<'t> {
    group: &'t str,
    id: &'t str,
    instance_id: Option<&'t str>,
    client_id: &'t str,
    has_epoch: bool,
    partitions: Vec<(String, Vec<Value>)>,
}

impl<'t> Row<'t> {
    fn read(line: &Line<'t>, columns: Columns) -> Result<Self, Error> {
        let shape = || line.expected("group, member, host, client and its partitions", line.text);
        let mut rest = line.text;
        let mut word = || {
            let (word, after) = rest.split_once(char::is_whitespace).unwrap_or((rest, ""));
            rest = after.trim_start();
            Some(word).filter(|word| !word.is_empty()).ok_or_else(shape)
        };
        let (group, id) = (word()?, word()?);
        let (mut instance_id, mut host) = (None, word()?);
        if columns.has_instance && !host.starts_with('/') {
            instance_id = Some(host);
            host = word()?;
        }
        if !host.starts_with('/') {
            return Err(line.expected("a host, which begins with a slash, before the client id", host));
        }
        let client_id = word()?;
        let count = line.number("a number of partitions", word()?)?;
        let (has_epoch, assignment) =
            if columns.has_epochs { (word()? != "-", word()?) } else { (false, rest) };
        let partitions = if assignment == "-" { Vec::new() } else { assigned(line, assignment)? };
        let listed: usize = partitions.iter().map(|(_, ids)| ids.len()).sum();
        if usize::try_from(count) != Ok(listed) {
            return Err(line.expected(format_args!("{count} partition(s), as the row says"), assignment));
        }
        Ok(Self { group, id, instance_id, client_id, has_epoch, partitions })
    }

    /// What a request says of the member.
    fn into_value(self) -> Value {
        let text = |text: &str| Value::Text(text.into());
        let mut fields = Vec::from([("id", text(self.id)), ("clientId", text(self.client_id))]);
        fields.extend(self.instance_id.map(|id| ("instanceId", text(id))));
        let partitions = self.partitions.into_iter().map(|(topic, ids)| (topic, Value::List(ids)));
        fields.push(("partitions", Value::Map(partitions.collect())));
        Value::Map(fields.into_iter().map(|(name, value)| (name.into(), value)).collect())
    }
}

/// `orders:0,1;pay:4`, or `orders(0,1), pay(4)`.
fn assigned(line: &Line<'_>, text: &str) -> Result<Vec<(String, Vec<Value>)>, Error> {
    let (topics, between, before_ids) = match text.strip_suffix(')') {
        Some(topics) => (topics, "), ", '('),
        None => (text, ";", ':'),
    };
    let topic = |piece: &str| {
        let (topic, ids) = piece
            .split_once(before_ids)
            .ok_or_else(|| line.expected("a topic with its partitions, such as orders:0,1", piece))?;
        let ids = ids.split(',').map(|id| line.number("a partition id", id).map(|id| Value::Int(id.into())));
        Ok((topic.into(), ids.collect::<Result<_, Error>>()?))
    };
    topics.split(between).map(topic).collect()
}

#[cfg(test)]
mod tests {
    use super::group_members;
    use crate::{findings::Finding, value::Value};
    use alloc::{string::String, vec::Vec};

    const LIVE: &str = "
GROUP           CONSUMER-ID            HOST            CLIENT-ID       #PARTITIONS     CURRENT-EPOCH   CURRENT-ASSIGNMENT   TARGET-EPOCH    TARGET-ASSIGNMENT
f-con           b0nzI5cwS26vhex6s9FuZg /127.0.0.1      f-con           3               6               f:0,1;g:4           6               f:0,1;g:4
f-con           c1                     /127.0.0.1      f-con           0               6               -                   6               -
";
    const STATIC: &str = "
GROUP    CONSUMER-ID GROUP-INSTANCE-ID HOST       CLIENT-ID #PARTITIONS ASSIGNMENT
billing  b7ab        host-1            /10.0.0.12 app-1     3           orders(0,1), pay(4)
billing  c31d                          /10.0.0.13 app-2     0           -
";

    fn read(text: &str) -> Result<(Value, Vec<String>, Vec<Finding>), String> {
        let mut notes = Vec::new();
        let read = group_members("members", text, &mut notes).map_err(|error| error.message().into());
        read.map(|(members, topics, _)| (members, topics.into_iter().collect(), notes))
    }

    fn json(text: &str) -> Value {
        Value::from_json("json", text).unwrap()
    }

    #[test]
    fn both_tables_give_members_with_their_partitions() {
        let (members, topics, notes) = read(LIVE).unwrap();
        let first =
            r#"{"id": "b0nzI5cwS26vhex6s9FuZg", "clientId": "f-con", "partitions": {"f": [0, 1], "g": [4]}}"#;
        let second = r#"{"id": "c1", "clientId": "f-con", "partitions": {}}"#;
        assert_eq!(members, Value::List([json(first), json(second)].into()));
        assert_eq!(topics, ["f", "g"]);
        assert_eq!(notes.iter().map(|note| note.code.name()).collect::<Vec<_>>(), ["SUBSCRIPTIONS_UNKNOWN"]);

        let (members, topics, _) = read(STATIC).unwrap();
        let first = r#"{"id": "b7ab", "clientId": "app-1", "instanceId": "host-1", "partitions": {"orders": [0, 1], "pay": [4]}}"#;
        let second = r#"{"id": "c31d", "clientId": "app-2", "partitions": {}}"#;
        assert_eq!(members, Value::List([json(first), json(second)].into()));
        assert_eq!(topics, ["orders", "pay"]);
    }

    #[test]
    fn what_cannot_be_read_for_certain_is_refused_with_its_line() {
        let fault = |text: &str| read(text).unwrap_err();
        assert!(
            fault("Consumer group 'billing' has no active members.").contains("neither JSON nor the table")
        );
        assert!(fault(&LIVE.replace("f:0,1;g:4", "f:0,1")).contains("line 3: expected 3 partition(s)"));
        assert!(
            fault(&LIVE.replace("f-con           c1", "other c1"))
                .contains("line 4: expected another member of the group f-con")
        );
        assert!(fault(&LIVE.replace("g:4", "g")).contains("expected a topic with its partitions"));
        assert!(fault(&STATIC.replace("/10.0.0.13 app-2", "")).contains("line 4"));
        let without_verbose =
            "GROUP  CONSUMER-ID  HOST  CLIENT-ID  #PARTITIONS\nf-con  b0  /127.0.0.1  f-con  6\n";
        assert!(fault(without_verbose).contains("--members --verbose"));
        let offsets =
            "GROUP  TOPIC  PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CONSUMER-ID  HOST  CLIENT-ID\n";
        assert!(fault(offsets).contains("--members --verbose"));
    }
}
