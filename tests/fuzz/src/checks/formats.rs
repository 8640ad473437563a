//! What holds for the text of a format.
//!
//! ```text
//! text ──> its reader ──┬──> an error: with a code of ours, and words
//!                       └──> a document ──┬──> JSON
//!                                         └──> the same format ──> the reader ──> the same document
//! ```

use podstripe::{
    formats::{Content, Format, Half, parse_name_map, parse_topics_files, read_document},
    state::Plan,
    value::ToJson as _,
};

use super::{check_error, check_json};

/// A map of broker ids to names. Whether it is one, as for the others here.
pub(crate) fn check_name_map(text: &str) -> bool {
    let read = parse_name_map("pods", text);
    match &read {
        Ok(map) => assert!(map.keys().all(|id| *id >= 0)),
        Err(error) => check_error(error),
    }
    read.is_ok()
}

/// A topics file. What it declares has valid counts, and each config once.
pub(crate) fn check_topics_file(text: &str) -> bool {
    let read = parse_topics_files(&[("topics", text)], &mut Vec::new());
    for topic in read.as_ref().inspect_err(|error| check_error(error)).into_iter().flatten() {
        assert!(topic.partitions.is_none_or(|count| count > 0), "{topic:?}");
        assert!(topic.replication_factor.is_none_or(|count| count > 0), "{topic:?}");
        assert!(topic.configs.is_sorted_by(|left, right| left.0 < right.0), "{topic:?}");
    }
    read.is_ok()
}

/// A text of one format.
pub(crate) fn check_format(format: Format, text: &str) -> bool {
    let halves: &[Option<Half>] = match format {
        Format::Reassignment | Format::Generate | Format::Execute => {
            &[None, Some(Half::Current), Some(Half::Proposed)]
        }
        _ => &[None],
    };
    let mut is_read = false;
    let is_writable = Format::writable().any(|(_, writable)| writable == format);
    for half in halves {
        let read = match read_document("text", text, Some(format), *half) {
            Ok(read) => read,
            Err(error) => {
                check_error(&error);
                continue;
            }
        };
        is_read = true;
        check_json(&read.to_json());
        if !is_writable {
            continue;
        }
        match read.content.write(format, topic_of(&read.content)) {
            Ok(written) => check_written(&read.content, format, &written),
            Err(error) => check_error(&error),
        }
    }
    is_read
}

/// What was written is read as the same, and written as the same again.
fn check_written(content: &Content, format: Format, written: &str) {
    let again = read_document("text", written, Some(format), None);
    let again = again.unwrap_or_else(|error| panic!("written and refused: {error}\n{written}"));
    assert_eq!(plain(&again.content, format), escaped(plain(content, format), format), "{written}");
    assert_eq!(again.content.write(format, topic_of(content)).as_deref(), Ok(written));
}

/// The topic to name where the text names none.
fn topic_of(content: &Content) -> Option<&'static str> {
    matches!(content, Content::Replicas(_)).then_some("t")
}

/// The content without what its format cannot say: the order of a plan's partitions, whether a log directory was left
/// out or is "any"; and without the counts of a topic, which a listing has even if they were not known.
fn plain(content: &Content, format: Format) -> Content {
    let mut content = content.clone();
    match &mut content {
        // `server.properties` may have a rule, which a list of brokers cannot hold.
        Content::Snapshot(snapshot) if format == Format::Brokers => {
            return Content::Brokers(snapshot.brokers.take().unwrap_or_default());
        }
        Content::Plan(plan) => settle(plan),
        Content::Plans(plans) => plans.current.iter_mut().chain(&mut plans.proposed).for_each(settle),
        Content::State(state) if format == Format::Describe => {
            for topic in &mut state.topics {
                (topic.partition_count, topic.replication_factor) = (None, None);
            }
        }
        _ => {}
    }
    content
}

/// Returns the content with control characters escaped, as a listing must write them.
fn escaped(mut content: Content, format: Format) -> Content {
    let escape =
        |letter: char| if letter.is_control() { letter.escape_default().to_string() } else { letter.into() };
    if let (Content::State(state), Format::Describe) = (&mut content, format) {
        for topic in &mut state.topics {
            let configs = topic.configs.iter_mut().flatten().flat_map(|(name, value)| [name, value]);
            for text in configs.chain(&mut topic.id) {
                *text = text.chars().map(escape).collect();
            }
        }
    }
    content
}

fn settle(plan: &mut Plan) {
    plan.entries.sort_by(|left, right| (&left.topic, left.partition).cmp(&(&right.topic, right.partition)));
    for entry in &mut plan.entries {
        let any = || vec!["any".into(); entry.replicas.len()];
        entry.log_dirs.get_or_insert_with(any);
    }
}

/// A text that is read as what it looks like is so read by name too, and every format writes it or says why not.
pub(crate) fn check_any(text: &str) -> bool {
    let read = match read_document("text", text, None, None) {
        Ok(read) => read,
        Err(error) => {
            check_error(&error);
            return false;
        }
    };
    let named = read_document("text", text, Some(read.format), None);
    assert_eq!(named.as_ref(), Ok(&read));
    let plan = read.content.plan("text", Some("t"));
    let topic = plan.ok().and_then(|plan| plan.rows().first().map(|row| String::from(row.topic)));
    for (_, format) in Format::writable() {
        if let Err(error) = read.content.write(format, topic.as_deref()) {
            check_error(&error);
        }
    }
    true
}
