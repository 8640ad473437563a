//! Reads one topic in each format of topic files.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use crate::{
    error::{Error, ErrorCode},
    formats::records::{new_configs_from, topic_name},
    limits::MAX_NAME_BYTES,
    state::{DesiredTopic, check_name},
    value::{Field, Object, Value, brief, same_name},
};

/// What a document holds.
pub(super) enum Resource {
    Topic(Declared),
    /// Something to skip, for this reason.
    Skipped(String),
}

/// A topic in a file.
pub(super) struct Declared {
    pub(super) topic: DesiredTopic,
    /// What identifies its cluster, such as `("cluster", "main")`.
    pub(super) cluster: Vec<(&'static str, String)>,
    /// The paths of the fields that are not used.
    pub(super) ignored: Vec<String>,
}

impl Declared {
    fn new(name: &Field<'_>) -> Result<Self, Error> {
        // YAML reads a name of digits as a number.
        let name = match name.value() {
            Value::Int(number) => check_name(name, &number.to_string()).map(|()| number.to_string())?,
            _ => topic_name(name)?.into(),
        };
        Ok(Self { topic: DesiredTopic::new(name), cluster: Vec::new(), ignored: Vec::new() })
    }

    fn ignore_all_but(&mut self, object: &Object<'_>, path: &str, used: &[&str]) {
        let others = object.keys().filter(|key| !used.iter().any(|name| same_name(name, key)));
        self.ignored.extend(others.take(20).map(|key| format!("{path}{}", brief(key))));
    }

    fn identify(&mut self, what: &'static str, value: Option<&Value>) {
        self.cluster.extend(value.and_then(scalar).filter(|name| !name.is_empty()).map(|name| (what, name)));
    }

    /// Reads the counts and configs, each from the one of its fields that is present.
    fn read(&mut self, object: &Object<'_>, [factor, configs]: [&[&'static str]; 2]) -> Result<(), Error> {
        let topic = &mut self.topic;
        if let Some(count) = object.get("partitions")? {
            topic.partitions = Some(positive(&count, i32::MAX, ErrorCode::InvalidPartitions)?);
        }
        if let Some(count) = only(object, factor)? {
            let count = positive(&count, i16::MAX.into(), ErrorCode::InvalidReplicationFactor)?;
            topic.replication_factor = count.try_into().ok();
        }
        if let Some(configs) = only(object, configs)? {
            topic.configs = new_configs_from(&configs)?;
        }
        Ok(())
    }

    /// Completes the topic, and names it in any error.
    fn with(mut self, read: impl FnOnce(&mut Self) -> Result<(), Error>) -> Result<Resource, Error> {
        read(&mut self).map_err(|error| error.with_topic(&self.topic.name))?;
        Ok(Resource::Topic(self))
    }
}

/// Reads a Kubernetes resource. Its labels, annotations and status describe the resource, not the topic.
pub(super) fn strimzi_from(field: &Field<'_>) -> Result<Resource, Error> {
    let (root, value) = (field.open_object("a resource")?, field.value());
    let kind = root.text("kind", "KafkaTopic", MAX_NAME_BYTES)?;
    let metadata = |name| value.at("metadata").and_then(|metadata| metadata.at(name));
    if kind != "KafkaTopic" {
        // Skipping a mistyped kind would leave its topic out.
        if kind.eq_ignore_ascii_case("KafkaTopic") || !kind.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
            return Err(root.required("kind", "KafkaTopic")?.expected(format_args!("KafkaTopic")));
        }
        return Ok(Resource::Skipped(format!("resources of kind {}", brief(kind))));
    }
    if let Some(api) = root.get("apiVersion")?
        && !api.text("the API version", MAX_NAME_BYTES)?.starts_with("kafka.strimzi.io/")
    {
        return Err(api.expected(format_args!("a version of kafka.strimzi.io")));
    }
    let spec = root.get("spec")?.map(|spec| spec.open_object("an object")).transpose()?;
    let name = match spec.as_ref().map(|spec| spec.get("topicName")).transpose()?.flatten() {
        Some(name) => name,
        None => root.required("metadata", "{name}")?.open_object("{name}")?.required("name", "a name")?,
    };
    let mut declared = Declared::new(&name)?;
    let is = |name, value: &str| {
        let annotation = metadata("annotations").and_then(|all| all.at(name)).and_then(scalar);
        annotation.is_some_and(|text| text.eq_ignore_ascii_case(value))
    };
    let reasons = [
        (is("strimzi.io/managed", "false"), "unmanaged"),
        (is("strimzi.io/pause-reconciliation", "true"), "paused"),
        (metadata("deletionTimestamp").is_some_and(|time| !time.is_null()), "being deleted"),
    ];
    if let Some((_, reason)) = reasons.iter().find(|(applies, _)| *applies) {
        return Ok(Resource::Skipped(format!("{} ({reason})", declared.topic.name)));
    }
    declared.identify("cluster", metadata("labels").and_then(|labels| labels.at("strimzi.io/cluster")));
    declared.identify("namespace", metadata("namespace"));
    declared.ignore_all_but(&root, "", &["apiVersion", "kind", "metadata", "spec", "status"]);
    declared.with(|declared| {
        let Some(spec) = spec else { return Ok(()) };
        declared.ignore_all_but(&spec, "spec.", &["topicName", "partitions", "replicas", "config"]);
        declared.read(&spec, [&["replicas"], &["config"]])
    })
}

/// Reads a config of topicctl.
pub(super) fn topicctl_from(field: &Field<'_>) -> Result<Resource, Error> {
    let root = field.open_object("a topic config {meta, spec}")?;
    let (meta, spec) = (root.required("meta", "{name}")?, root.required("spec", "{partitions}")?);
    if ["bootstrapAddrs", "acls"].iter().any(|name| spec.value().at(name).is_some()) {
        return Ok(Resource::Skipped("topicctl's configs of clusters and ACLs".into()));
    }
    let mut declared = Declared::new(&meta.open_object("{name}")?.required("name", "the topic's name")?)?;
    for what in ["cluster", "environment", "region"] {
        declared.identify(what, meta.value().at(what));
    }
    declared.ignore_all_but(&root, "", &["meta", "spec"]);
    let labels = ["name", "cluster", "environment", "region", "description", "labels", "consumers"];
    declared.ignore_all_but(&meta.open_object("{name}")?, "meta.", &labels);
    declared.with(|declared| {
        let spec = spec.open_object("an object {partitions, replicationFactor}")?;
        let used = ["partitions", "replicationFactor", "retentionMinutes", "settings"];
        declared.ignore_all_but(&spec, "spec.", &used);
        declared.read(&spec, [&["replicationFactor"], &["settings"]])?;
        // topicctl reads 0 as not set.
        let Some(field) = spec.get("retentionMinutes")?.filter(|it| !it.value().is_int(0)) else {
            return Ok(());
        };
        let minutes = field.integer(0, i64::MAX / 60_000, ErrorCode::InvalidConfig)?;
        if declared.topic.configs.iter().any(|(name, _)| name == "retention.ms") {
            let what = format_args!("the settings have retention.ms too; give only one of them");
            return Err(field.error(ErrorCode::InvalidConfig, what));
        }
        declared.topic = declared.topic.clone().with_config("retention.ms", (minutes * 60_000).to_string());
        Ok(())
    })
}

/// Reads an item of a plain list.
pub(super) fn plain_from(field: &Field<'_>) -> Result<Resource, Error> {
    const FACTOR: &[&str] = &["replicationFactor", "replication-factor", "replicas"];
    const CONFIGS: &[&str] = &["configs", "config"];
    let object = field.open_object("a topic {name, partitions, replicationFactor, configs}")?;
    Declared::new(&object.required("name", "the topic's name")?)?.with(|declared| {
        let used = [&["name", "partitions", "expectedBytes"], FACTOR, CONFIGS].concat();
        declared.ignore_all_but(&object, "", &used);
        declared.topic.expected_bytes = expected_bytes_in(&object)?;
        declared.read(&object, [FACTOR, CONFIGS])
    })
}

/// Reads `expectedBytes`.
pub(crate) fn expected_bytes_in(object: &Object<'_>) -> Result<Option<u64>, Error> {
    let read = |field: Field<'_>| {
        field.wide_integer()?.try_into().map_err(|_| field.expected(format_args!("bytes, at least 0")))
    };
    object.get("expectedBytes")?.map(read).transpose()
}

/// Returns the field that has one of these names. Two of them are an error.
fn only<'a>(object: &Object<'a>, names: &[&'static str]) -> Result<Option<Field<'a>>, Error> {
    let mut found = None;
    for name in names {
        match (found, object.get(name)?) {
            (Some((other, _)), Some(field)) => {
                return Err(field.error(ErrorCode::InvalidRequest, format_args!("{other} is given too")));
            }
            (None, field) => found = field.map(|field| (name, field)),
            _ => {}
        }
    }
    Ok(found.map(|(_, field)| field))
}

/// Reads a count. Templates often put it in quotes.
fn positive(field: &Field<'_>, most: i32, outside: ErrorCode) -> Result<i32, Error> {
    let quoted =
        scalar(field.value()).filter(|text| !text.starts_with(['0', '+'])).and_then(|it| it.parse().ok());
    match quoted.filter(|count| (1..=most).contains(count)) {
        Some(count) => Ok(count),
        None => Ok(field.integer(1, most.into(), outside)?.try_into().unwrap_or(most)),
    }
}

fn scalar(value: &Value) -> Option<String> {
    match value {
        Value::Text(text) => Some(text.clone()),
        Value::Bool(_) | Value::Int(_) => Some(value.to_string()),
        _ => None,
    }
}
