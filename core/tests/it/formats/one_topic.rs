//! A conversion that names a topic writes that topic alone, in every format that holds topics.

use podstripe::{
    ErrorCode,
    api::{ConvertRequest, ParseRequest, convert},
    formats::Format,
};

use super::example;

const ORDERS: &str = "orders";
const OTHER: &str = "pay-ments.v1";

#[test]
fn every_format_is_cut_to_the_topic() {
    let describe = example("describe.txt");
    let formats = [
        Format::State,
        Format::Describe,
        Format::Reassignment,
        Format::TopicsToMove,
        Format::Kcl,
        Format::Rpk,
        Format::Kafkactl,
    ];
    for to in formats {
        let whole = ConvertRequest::new(ParseRequest::new(&describe), to);
        let all = convert(&whole).unwrap();
        assert!(all.contains(ORDERS) && all.contains(OTHER), "{to:?}: {all}");
        let one = convert(&whole.clone().with_topic(ORDERS)).unwrap();
        assert!(one.contains(ORDERS) && !one.contains(OTHER), "{to:?}: {one}");
        let error = convert(&whole.with_topic("nope")).unwrap_err();
        assert_eq!((error.code(), error.field()), (ErrorCode::InvalidRequest, Some("topic")), "{to:?}");
    }
}

#[test]
fn so_are_both_plans_and_sizes() {
    for (file, to) in [("generate.txt", Format::Generate), ("log-dirs.txt", Format::LogDirs)] {
        let text = example(file);
        let one = convert(&ConvertRequest::new(ParseRequest::new(&text), to).with_topic(ORDERS)).unwrap();
        assert!(one.contains(ORDERS) && !one.contains(OTHER), "{file}: {one}");
    }
}

#[test]
fn a_text_without_topics_has_none_to_choose() {
    let brokers = r#"[{"id": 1}]"#;
    let request = ConvertRequest::new(ParseRequest::new(brokers), Format::Brokers).with_topic(ORDERS);
    assert_eq!(convert(&request).unwrap_err().code(), ErrorCode::UnexpectedFormat);
}
