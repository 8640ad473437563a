//! Writes pods and rules as the `server.properties` lines of KIP-1095.

use alloc::{format, string::String, vec, vec::Vec};

use super::result::PropertiesFile;
use crate::{
    cluster::Broker,
    formats::{BROKER_POD, CANARY_INTERVAL, CANARY_POD, NODE_ID, escaped, trimmed},
    placement::{Exemptions, IsolationRule},
};

const HEADER: &str =
    "# KIP-1095: add these lines to server.properties. Stock Kafka ignores the pod and the rule.";

/// Returns one file for each broker, and one for all controllers.
///
/// Brokers get the rule too, because clients can read only the configs of brokers.
pub(crate) fn properties_files(brokers: &[Broker], rules: &[IsolationRule]) -> Vec<PropertiesFile> {
    let rule = rule_lines(rules);
    let file = |name, own: &[String]| PropertiesFile {
        name,
        contents: [&[HEADER.into()], own, &rule].concat().join("\n") + "\n",
    };
    let of_broker = |broker: &Broker| {
        let pod = match broker.pod.as_deref() {
            Some(pod) if is_expressible(pod) => format!("{BROKER_POD}={}", escaped(pod)),
            Some(pod) => format!("# KIP-1095 cannot express the pod name \"{}\".", escaped(pod)),
            None => "# This broker has no pod.".into(),
        };
        file(format!("broker-{}.properties", broker.id), &[format!("{NODE_ID}={}", broker.id), pod])
    };
    brokers.iter().map(of_broker).chain([file("controllers.properties".into(), &[])]).collect()
}

/// Kafka trims values and expands `${...}`.
fn is_expressible(pod: &str) -> bool {
    !pod.is_empty() && trimmed(pod) == pod && !pod.contains("${") && !pod.contains("{{")
}

/// Returns the first rule that KIP-1095 can express, and a comment for everything that it cannot.
fn rule_lines(rules: &[IsolationRule]) -> Vec<String> {
    let (mut properties, mut comments) = (Vec::new(), Vec::new());
    for IsolationRule { pod, matcher } in rules {
        let name = escaped(pod);
        let omitted = match matcher.every() {
            None => "partition ranges",
            Some(_) if !is_expressible(pod) => "this pod name",
            Some(_) if !properties.is_empty() => "several rules",
            Some(interval) => {
                properties = vec![format!("{CANARY_POD}={name}"), format!("{CANARY_INTERVAL}={interval}")];
                if *matcher.exemptions() != Exemptions::NONE {
                    let comment = "# KIP-1095 cannot express exemptions: the controller applies the rule to all topics.";
                    comments.push(comment.into());
                }
                continue;
            }
        };
        comments
            .push(format!("# KIP-1095 cannot express {omitted}: the rule for pod \"{name}\" is omitted."));
    }
    if properties.is_empty() {
        properties.push(format!("{CANARY_INTERVAL}=0"));
    }
    [comments, properties].concat()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{formats::parse_brokers, placement::Matcher};

    fn written(pod: &str, rules: &[IsolationRule]) -> String {
        let brokers = [Broker { pod: Some(pod.into()), ..Broker::new(4) }, Broker::new(5)];
        let files = properties_files(&brokers, rules).into_iter();
        files.map(|file| format!("==> {} <==\n{}", file.name, file.contents)).collect::<Vec<_>>().concat()
    }

    fn rule(pod: &str, matcher: Matcher) -> IsolationRule {
        IsolationRule { pod: pod.into(), matcher }
    }

    #[test]
    fn any_name_reads_back() {
        for pod in ["canary", "a=b:c #d!\\", "zürich\u{a0}🐤", "a\nnode.id=9\nb", "\\u0041"] {
            let rules = [rule(pod, Matcher::interval(7))];
            let text = written(pod, &rules);
            assert!(text.is_ascii() && !text.contains("cannot"), "{text}");
            let read = parse_brokers("text", &text).unwrap();
            let pods: Vec<_> = read.brokers.iter().map(|it| (it.id, it.pod.as_deref())).collect();
            assert_eq!(pods, [(4, Some(pod)), (5, None)]);
            assert_eq!(read.settings.unwrap_or_default().rules.as_slice(), rules);
        }
    }

    #[test]
    fn comments_name_what_is_omitted() {
        let rules = [
            rule("a", Matcher::ranges([0..2, 4..5])),
            rule(" b", Matcher::interval(3)),
            rule("c", Matcher::interval(7).with_exemptions(Exemptions::INTERNAL)),
            rule("d", Matcher::interval(9)),
        ];
        let text = written(" b", &rules);
        for what in ["partition ranges", "this pod name", "the pod name", "exemptions", "several rules"] {
            assert!(text.contains(&format!("# KIP-1095 cannot express {what}")), "{what}");
        }
        let read = parse_brokers("text", &text).unwrap();
        assert_eq!(read.settings.unwrap_or_default().rules.as_slice(), [rule("c", Matcher::interval(7))]);
    }
}
