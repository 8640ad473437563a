//! Outputs of Kafka's tools that hold no assignment: an error about one names the tool, and not just what was expected.

/// What the first line that is not blank starts with, and whose output the text then is.
const STARTS: [(&str, &str); 15] = [
    ("Successfully cancelled partition reassignments", "the output of kafka-reassign-partitions --cancel"),
    ("None of the specified partition moves are active", "the output of kafka-reassign-partitions --cancel"),
    (
        "Cannot execute because there is an existing partition assignment",
        "an error from kafka-reassign-partitions, because another reassignment is running",
    ),
    ("Error while executing", "an error from a Kafka tool"),
    ("Dynamic configs for ", "the output of kafka-configs"),
    ("All configs for ", "the output of kafka-configs"),
    ("Default configs for ", "the output of kafka-configs"),
    ("Feature: ", "the output of kafka-features"),
    ("ClusterId: ", "the output of kafka-metadata-quorum"),
    ("GROUP ", "the output of kafka-consumer-groups"),
    ("Consumer group ", "the output of kafka-consumer-groups"),
    (
        "PARTITION  LEADER",
        "the output of rpk topic describe, which sorts replicas and so hides preferred leaders",
    ),
    ("SUMMARY", "the output of rpk topic describe, which sorts replicas and so hides preferred leaders"),
    (
        "PARTITION  OLDEST_OFFSET",
        "the output of kafkactl, which sorts replicas and so hides preferred leaders",
    ),
    ("NodeId", "the output of kafka-metadata-quorum"),
];

/// Which tool printed a text that cannot be read here.
pub(crate) fn output_of(text: &str) -> Option<&'static str> {
    let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let first = lines.next()?;
    if let Some((_, tool)) = STARTS.iter().find(|(start, _)| first.starts_with(start)) {
        return Some(tool);
    }
    if text.lines().all(|line| line.is_empty() || is_offset(line)) {
        return Some("the output of kafka-get-offsets");
    }
    if is_node_pool_heading(first) {
        return Some("a table of Strimzi node pools, which defines pods");
    }
    if is_yaml(text) {
        return Some("YAML");
    }
    let cells = |line: &str| line.split([',', ';', '\t']).count();
    if cells(first) > 1
        && !first.contains(['{', '[', ':'])
        && lines.clone().next().is_some_and(|line| cells(line) == cells(first))
    {
        return Some("CSV or TSV without a header such as id,rack,pod");
    }
    let is_name =
        |line: &str| line.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte));
    // One word alone may be anything.
    (is_name(first) && lines.next().is_some_and(is_name) && lines.all(is_name))
        .then_some("a list of names, such as the output of kafka-topics --list")
}

/// Returns whether a line is the heading of `kubectl get kafkanodepools`.
pub(crate) fn is_node_pool_heading(line: &str) -> bool {
    line.starts_with("NAME") && line.contains("ROLES") && line.contains("NODEIDS")
}

/// Returns whether a text looks like a YAML block: every unindented line is a list item or has a key.
pub(crate) fn is_yaml(text: &str) -> bool {
    let is_entry = |line: &str| {
        let key = line.split_once(": ").map(|(key, _)| key).or_else(|| line.trim_end().strip_suffix(':'));
        // Error messages have the same shape, but start with a capital.
        let is_key = |key: &str| {
            !key.contains([' ', '{', '[']) && !key.starts_with(|first: char| first.is_ascii_uppercase())
        };
        line.starts_with("- ") || line.trim_end() == "---" || key.is_some_and(is_key)
    };
    let mut lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with([' ', '#'])).peekable();
    lines.peek().is_some() && lines.all(is_entry)
}

/// `topic:partition:offset`.
fn is_offset(line: &str) -> bool {
    let mut parts = line.trim().rsplitn(3, ':');
    let mut is_number = || parts.next().is_some_and(|part| part.parse::<u64>().is_ok());
    is_number() && is_number() && parts.next().is_some_and(|topic| !topic.is_empty())
}

#[cfg(test)]
mod tests {
    use super::output_of;

    #[test]
    fn each_tool_is_named_by_what_it_prints() {
        for (text, tool) in [
            ("\nGROUP    TYPE\nbilling  Consumer\n", "kafka-consumer-groups"),
            ("events:0:4032\nevents:1:4096\n", "kafka-get-offsets"),
            ("__consumer_offsets\norders\n", "kafka-topics --list"),
            ("Successfully cancelled partition reassignments for: big-0\n", "--cancel"),
            ("PARTITION  LEADER  EPOCH  REPLICAS\n0          1       2      [0 1 2]\n", "rpk"),
            ("ClusterId:              MkU3OEVBNTcwNTJENDM2Qg\n", "kafka-metadata-quorum"),
        ] {
            assert!(output_of(text).is_some_and(|found| found.contains(tool)), "{text}");
        }
        for text in ["", "orders", "one two\nthree", "Error: connection refused\nsecond line"] {
            assert_eq!(output_of(text), None, "{text}");
        }
    }
}
