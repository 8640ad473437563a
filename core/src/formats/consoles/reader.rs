//! Reads a response as its row of the table describes it.

use alloc::{borrow::Cow, format, sync::Arc, vec, vec::Vec};

use super::{
    logs::sizes_from,
    path::{field_at, walk},
    table::{Holds, Response, Topics, UNUSED},
};
use crate::{
    cluster::Rack,
    error::{Error, ErrorCode, listed},
    findings::{Finding, FindingCode},
    formats::{
        records::{
            BROKER_RESOURCE, TOPIC_RESOURCE, add_configs, add_resource, console_broker_from,
            console_topics_from, note_broker_fields, topic_name,
        },
        text::{Keys, live_brokers_note},
    },
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
    state::{BROKER_RACK, ClusterFacts, Configs, Fact, Page, Part, Rank, Unknown},
    value::{Field, Top, Value},
};

impl Response {
    /// Reads a response, or a list of responses that starts with one of this kind.
    pub(crate) fn read(&self, field: &Field<'_>) -> Result<ClusterFacts<'static>, Error> {
        let mut facts = ClusterFacts::default();
        if self.is_wrapper() && matches!(field.value(), Value::List(_)) {
            for item in field.list("responses", MAX_BROKERS)? {
                let row = Self::of(item.value());
                let row = row.ok_or_else(|| item.expected(format_args!("a response of a console")))?;
                let path = item.path();
                facts.merge(row.read(&item)?, Rank::Input { field: &path, name: &path })?;
            }
            return Ok(facts);
        }
        let none = Value::List(Vec::new());
        let none = Top::new("", &none);
        let records = field_at(field, self.records)?.unwrap_or(none.field());
        let mut reader = Reader { facts, configs: Configs::default(), notes: Vec::new() };
        reader.add(&self.holds, &records)?;
        let Reader { mut facts, configs, mut notes } = reader;
        add_configs(&mut facts, configs);
        add_page_of(field.value(), &mut facts);
        if self.records == "nodes" {
            facts.snapshot.cluster_id = field
                .open_object("a cluster")?
                .optional_text("id", "its id", MAX_NAME_BYTES)?
                .map(Into::into);
        }
        let keys = Keys::of_value(field.value());
        for unused in UNUSED.iter().filter(|unused| keys.fit(unused.marks)) {
            notes.push(Finding::note(
                FindingCode::FieldsIgnored,
                format_args!("{}{}", unused.what, unused.request),
            ));
        }
        match [Part::Topics, Part::Brokers, Part::LogDirs].into_iter().find(|part| facts.has(*part)) {
            Some(part) => facts.notes.of(part).append(&mut notes),
            None => facts.other_notes = notes,
        }
        let release = field.value().at("clusterInfo").and_then(|cluster| cluster.text_at("kafkaVersion"));
        if release.is_some_and(|release| release.contains("Redpanda")) {
            facts.note_redpanda();
        }
        Ok(facts)
    }
}

struct Reader {
    facts: ClusterFacts<'static>,
    configs: Configs,
    notes: Vec<Finding>,
}

impl Reader {
    fn add(&mut self, holds: &Holds, records: &Field<'_>) -> Result<(), Error> {
        match holds {
            Holds::Brokers { configs } => self.add_brokers(records, *configs)?,
            Holds::Topics(topics) => self.add_topics(records, topics)?,
            Holds::Partitions(topics) => {
                let name = records.list("partitions", usize::MAX)?.find_map(|it| it.value().text_at("topic"));
                let topic = Value::Map(vec![
                    ("name".into(), Value::Text(name.unwrap_or_default().into())),
                    ("partitions".into(), records.value().clone()),
                ]);
                self.add_topics(&Top::new(&records.path(), &topic).field(), topics)?;
            }
            Holds::Names { request } => {
                self.facts.topics = Some(Cow::Owned(console_topics_from(records, &mut self.notes)?));
                self.facts.add_page(Page::AllNames { request });
            }
            Holds::Logs(logs) => {
                self.facts.sizes = Some(Arc::new(sizes_from(records, logs, &mut self.notes)?));
            }
            Holds::TopicConfigs => self.add_topic_configs(records)?,
            Holds::Configs => add_resource(&mut self.configs, BROKER_RESOURCE, broker_in(records)?, records)?,
        }
        Ok(())
    }

    fn add_brokers(&mut self, records: &Field<'_>, configs_at: Option<&'static str>) -> Result<(), Error> {
        let mut brokers = Vec::new();
        let mut without_configs = Vec::new();
        walk(records, "", &mut |record, _| {
            let broker = console_broker_from(record)?;
            if let Some(configs) = configs_at.map_or(Ok(None), |path| field_at(record, path))? {
                add_resource(&mut self.configs, BROKER_RESOURCE, &format!("{}", broker.id), &configs)?;
            } else if record.value().at("config").is_some() {
                without_configs.push(format!("broker {}", broker.id));
            }
            brokers.push(broker);
            Ok(())
        })?;
        records.check_count(brokers.len(), "brokers", MAX_BROKERS)?;
        if !without_configs.is_empty() {
            let owners = listed(&without_configs);
            let message = format_args!("the console could not read the configs of {owners}");
            self.notes.push(Finding::note(FindingCode::NotRead, message));
        }
        if brokers.iter().any(|broker| broker.rack == Rack::Unknown) {
            let message = "the console shows no rack for some brokers; add their configs, or a rack map";
            self.notes.push(Finding::note(FindingCode::RacksUnknown, message));
        }
        self.facts.snapshot.brokers = Some(brokers);
        (self.facts.scope.hides_fenced, self.facts.scope.hides_cordoned) = (true, true);
        // The caller may have added the states to the records.
        if let Value::List(_) = records.value() {
            note_broker_fields(records, &mut self.facts)?;
        }
        if self.facts.scope.hides_fenced || self.facts.snapshot.lacks(Fact::FencedBrokers) {
            let note = live_brokers_note("the console");
            self.facts.lists_live_brokers(&note.message);
            self.notes.push(note);
        }
        Ok(())
    }

    fn add_topics(&mut self, records: &Field<'_>, topics: &Topics) -> Result<(), Error> {
        if let Some(key) = topics.other_response {
            walk(records, "partitions", &mut |partition, _| {
                if partition.value().at(key).is_none() {
                    return Ok(());
                }
                let what = format_args!("a console's list of reassignments lacks the replicas; leave it out");
                Err(records.error(ErrorCode::InvalidRequest, what))
            })?;
        }
        let why = "a console's topics do not show which replicas are moving".into();
        self.facts.add_unknown([Unknown { what: Fact::Reassignments, why }].into());
        self.facts.topics = Some(Cow::Owned(console_topics_from(records, &mut self.notes)?));
        self.facts.add_page(Page::MayOmitInternal { advice: topics.advice });
        if let Some(path) = topics.racks {
            walk(records, path, &mut |node, trail| {
                if let Some(rack) = node.value().text_at("rack") {
                    self.configs.set(format!("{}", trail.required("id")?.id()?), BROKER_RACK, rack);
                }
                Ok(())
            })?;
        }
        if let Some(logs) = &topics.logs {
            let sizes = sizes_from(records, logs, &mut self.notes)?;
            if !sizes.brokers.is_empty() {
                self.facts.sizes = Some(Arc::new(sizes));
            }
        }
        Ok(())
    }

    fn add_topic_configs(&mut self, records: &Field<'_>) -> Result<(), Error> {
        walk(records, "", &mut |record, trail| {
            let name = topic_name(&trail.required("topicName")?)?;
            let Some(entries) = field_at(record, "configEntries")? else {
                self.configs.unread.push(name.into());
                return Ok(());
            };
            add_resource(&mut self.configs, TOPIC_RESOURCE, name, &entries)
        })
    }
}

/// Returns the id that a broker has among its configs. Those of a topic do not name it.
fn broker_in<'f>(configs: &Field<'f>) -> Result<&'f str, Error> {
    for config in configs.list("configs", MAX_NAME_BYTES)? {
        let config = config.value();
        if let (Some("node.id" | "broker.id"), Some(id)) = (config.text_at("name"), config.text_at("value"))
            && !id.starts_with('-')
        {
            return Ok(id);
        }
    }
    let what = format_args!(
        "these configs do not name their topic or broker; pass them as {{\"topic\": {{NAME: configs}}}} or \
         {{\"broker\": {{ID: configs}}}}"
    );
    Err(configs.error(ErrorCode::InvalidRequest, what))
}

/// Records what a page of topics says about the rest of its listing.
pub(crate) fn add_page_of(page: &Value, facts: &mut ClusterFacts<'_>) {
    let Some(state) = &facts.topics else { return };
    let names = || state.topics.iter().map(|topic| topic.name.clone()).collect();
    if let Some(&Value::Int(count)) = page.at("pageCount") {
        // An only page is the whole listing, but a page after it is empty.
        if count > i64::from(!state.topics.is_empty()) {
            facts.add_page(Page::OneOf { count, names: names() });
        }
    } else if let Some(&Value::Int(total)) = page.at("total")
        && page.at("results").or(page.at("pageSize")).is_some()
        && usize::try_from(total) != Ok(state.topics.len())
    {
        facts.add_page(Page::PartOf { total, names: names() });
    }
    // AKHQ repeats the query in its links to other pages.
    let shows_filter = |link: &str| {
        let has_search = link.split(['?', '&']).any(|it| it.starts_with("search=") && it != "search=");
        has_search || link.contains("show=HIDE")
    };
    if ["before", "after"].iter().any(|name| page.text_at(name).is_some_and(shows_filter)) {
        let message = "the topics were listed with a filter; fetch /topic?show=ALL without a search";
        facts.notes.of(Part::Topics).push(Finding::note(FindingCode::TopicsFiltered, message));
    }
}
