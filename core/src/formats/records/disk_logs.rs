//! Brokers' log directories as plain data: what is on their disks.
//!
//! ```text
//! kafka-log-dirs, as data   {brokers: [{broker, logDirs: [{logDir, error, partitions: [LOG]}]}]}
//!                           LOG {partition: "orders-0", size, offsetLag, isFuture}
//! kafka-python              [{broker, log_dirs: [{error_code, log_dir, topics: [{name, partitions: [LOG]}]}]}]
//!                           LOG {partition_index, partition_size, offset_lag, is_future_key}
//! @platformatic/kafka       [{broker, results: [{logDir, topics: [{name, partitions: [LOG]}]}]}], the same LOG
//! a listing of directories  [{broker, logDirs: [{logDir, logs: [LOG]}]}]
//!                           LOG {dir: "orders-0.<32 hex>-stray", size, topicId}, or {topic, partition, size}
//! ```
//!
//! The last alone shows topic ids (of `partition.metadata`; null says that there is none) and what a broker renamed
//! already: no API of Kafka does.

use alloc::{collections::BTreeSet, format, sync::Arc, vec::Vec};

use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    formats::topic_name,
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_PARTITIONS, MAX_TOPICS},
    sorted_map::SortedMap,
    state::{
        CORDONED_LOG_DIRS, ClusterFacts, DiskCapacity, DiskLog, Disks, IdOnDisk, Listing, Log, MovedState,
        SharedName, SizesBuilder, TopicId, UnscannedDir,
    },
    value::{Field, Object, ToJson as _, Value, quoted},
};

/// What a file system keeps at its top; no log.
const LOST_FOUND: &str = "lost+found";
/// What a broker keeps of remote segments' indexes; no log.
const INDEX_CACHE: &str = "remote-log-index-cache";
/// What a log may have that is not known by its directory's name: as the tool and as clients call it.
const LOG_FIELDS: [&str; 9] = [
    "partition",
    "topic",
    "size",
    "isFuture",
    "topicId",
    "offsetLag",
    "partitionIndex",
    "partitionSize",
    "isFutureKey",
];
/// How a log's directory is called while it is moved, on its way out, or kept as stray, and what that is here.
const SUFFIXES: [(&str, Option<MovedState>); 3] =
    [("-future", None), ("-delete", Some(MovedState::Deleting)), ("-stray", Some(MovedState::StrayDir))];

/// Reads log directories that are plain data.
#[derive(Default)]
struct DiskReader<'a> {
    disks: Disks,
    /// All directories.
    dirs: Vec<(BrokerId, &'a str)>,
    /// How far each log lies behind; -1 where nobody says.
    lags: Vec<i64>,
    /// The brokers that have a directory which is not cordoned, or of which that is not known.
    open: BTreeSet<BrokerId>,
    capacities: Vec<DiskCapacity>,
    topic: SharedName,
    notes: Vec<Finding>,
}

/// Where a log lies.
struct Place<'a> {
    broker: BrokerId,
    log_dir: Arc<str>,
    /// The topic that logs are listed under, if they are.
    topic: Option<&'a str>,
}

/// Reads the sizes, the capacities and which brokers are cordoned. Logs that a broker renamed are not replicas.
pub(crate) fn log_dirs_from(
    field: &Field<'_>,
    notes: &mut Vec<Finding>,
) -> Result<ClusterFacts<'static>, Error> {
    let mut reader = DiskReader::default();
    reader.brokers(field)?;
    let DiskReader { disks, mut dirs, lags, open, capacities, notes: mut found, .. } = reader;
    notes.append(&mut found);
    let mut facts = ClusterFacts::default();
    for (broker, _) in dirs.iter().filter(|(broker, _)| !open.contains(broker)) {
        facts.pending.configs.set(format!("{broker}"), CORDONED_LOG_DIRS, "*");
    }
    dirs.sort_unstable();
    let errors: SortedMap<_, _> =
        disks.unscanned.iter().map(|dir| ((dir.broker, &*dir.log_dir), &*dir.error)).collect();
    let mut sizes = SizesBuilder::default();
    disks.brokers.iter().for_each(|broker| sizes.add_broker(*broker));
    let indexes: Vec<u32> =
        dirs.iter().map(|dir| sizes.add_dir(dir.0, dir.1, errors.get(dir).copied())).collect();
    for (log, offset_lag) in disks.logs.iter().zip(lags).filter(|(log, _)| log.moved.is_none()) {
        let dir = dirs.binary_search(&(log.broker, &log.log_dir)).ok().and_then(|at| indexes.get(at));
        let dir = dir.copied().unwrap_or_default();
        sizes.add_log(&log.topic, Log::new(log.partition, dir, log.size, offset_lag, log.is_future));
    }
    (facts.sizes, facts.snapshot.disks) = (Some(Arc::new(sizes.finish())), capacities);
    facts.listing = Some(Arc::new(Listing { disks, json: field.value().to_json() }));
    Ok(facts)
}

impl<'a> DiskReader<'a> {
    fn brokers(&mut self, field: &Field<'a>) -> Result<(), Error> {
        let list = match field.value() {
            Value::Map(_) => {
                field.open_object("log directories")?.required("brokers", "a list of brokers")?
            }
            _ => *field,
        };
        for entry in list.list("brokers", MAX_BROKERS)? {
            let object = entry.object("a broker", &["broker", "logDirs", "results", "throttleTimeMs"])?;
            let broker = object.required("broker", "the broker's id")?.id()?;
            self.disks.brokers.push(broker);
            let dirs = object.first_of(&["logDirs", "results"])?;
            let dirs = dirs.ok_or_else(|| object.missing("logDirs", "a list of log directories"))?;
            for dir in dirs.list("log directories", MAX_BROKERS)? {
                self.dir(&dir, broker)?;
            }
        }
        let twice = match (first_repeated(&self.disks.brokers), first_repeated(&self.dirs)) {
            (Some(broker), _) => format!("broker {broker}"),
            (None, Some((broker, dir))) => format!("the directory {} of broker {broker}", quoted(dir)),
            (None, None) => return Ok(()),
        };
        Err(list.error(ErrorCode::InvalidRequest, format_args!("{twice} is listed twice; expected it once")))
    }

    fn dir(&mut self, field: &Field<'a>, broker: BrokerId) -> Result<(), Error> {
        let known = [
            "logDir",
            "error",
            "logs",
            "partitions",
            "topics",
            "errorCode",
            "totalBytes",
            "usableBytes",
            "isCordoned",
        ];
        let dir = field.object("a log directory", &known)?;
        let path = dir.required("logDir", "the directory's path")?.text("the path", MAX_NAME_BYTES)?;
        self.dirs.push((broker, path));
        if !dir.flag_or("isCordoned", false)? {
            self.open.insert(broker);
        }
        let (total, usable) = (dir.optional_wide("totalBytes")?, dir.optional_wide("usableBytes")?);
        self.capacities.extend(DiskCapacity::reported(broker, path, total, usable));
        let error = dir.optional_text("error", "the error", MAX_NAME_BYTES)?;
        let mut code = 0;
        if let Some(field) = dir.get("errorCode")? {
            code = field.integer(i16::MIN.into(), i16::MAX.into(), ErrorCode::InvalidRequest)?;
        }
        let (logs, topics) = (dir.first_of(&["logs", "partitions"])?, dir.get("topics")?);
        let error: Option<Arc<str>> = match error {
            _ if code != 0 => Some(format!("error code {code}").into()),
            Some(error) => Some(error.into()),
            None if logs.is_none() && topics.is_none() => {
                return Err(dir.missing("logs", "a list of logs, or an error"));
            }
            None => None,
        };
        let mut place = Place { broker, log_dir: path.into(), topic: None };
        if let Some(error) = error {
            self.disks.unscanned.push(UnscannedDir::new(broker, place.log_dir.clone(), error));
        }
        let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
        if let Some(logs) = logs.filter(|logs| !logs.value().is_null()) {
            for log in logs.list("logs", most)? {
                self.log(&log, &place)?;
            }
        }
        if let Some(topics) = topics {
            for topic in topics.list("topics", MAX_TOPICS)? {
                let topic = topic.object("a topic of a log directory", &["name", "partitions"])?;
                let name = topic.required("name", "the topic's name")?;
                place.topic = Some(topic_name(&name)?);
                let partitions = topic.required("partitions", "a list of partitions")?;
                for log in partitions.list("partitions", most)? {
                    self.log(&log, &place)?;
                }
            }
        }
        Ok(())
    }

    fn log(&mut self, field: &Field<'a>, place: &Place<'a>) -> Result<(), Error> {
        let dir = field.open_object("a log")?.get("dir")?;
        let (log, name) = if let Some(dir) = dir {
            let name = dir.text("the directory's name", MAX_NAME_BYTES)?;
            if name == INDEX_CACHE {
                return Ok(());
            }
            if name == LOST_FOUND {
                let Place { broker, log_dir, .. } = place;
                let what = format_args!(
                    "{log_dir} of broker {broker} has {LOST_FOUND}: the broker will not start again until it is \
                     removed"
                );
                self.notes.push(Finding::note(FindingCode::NoLog, what));
                return Ok(());
            }
            let name = LogName::of_dir(name).ok_or_else(|| {
                dir.error(
                    ErrorCode::BadDirName,
                    format_args!(
                        "expected orders-0, or orders-0.<32 hex digits> and -future, -delete or -stray, \
                         got {}: Kafka does not start with it",
                        quoted(name)
                    ),
                )
            })?;
            (field.object("a log's directory", &["dir", "size", "topicId"])?, name)
        } else {
            let log = field.object("a log", &LOG_FIELDS)?;
            let name = LogName::of_fields(&log, place.topic)?;
            (log, name)
        };
        let size = one_of(&log, ["size", "partitionSize"])?.ok_or_else(|| log.missing("size", "bytes"))?;
        let bytes = size.wide_integer()?;
        if bytes < 0 {
            let error =
                size.error(ErrorCode::NegativeSize, format_args!("expected bytes, at least 0, got {bytes}"));
            let error = error.with_topic(name.topic).with_number("broker", place.broker);
            return Err(error.with_number("partition", name.partition));
        }
        let id = match log.get_or_null("topicId")? {
            None => IdOnDisk::NotShown,
            Some(id) if id.value().is_null() => IdOnDisk::Missing,
            Some(id) => IdOnDisk::Id(topic_id_from(&id)?),
        };
        self.lags.push(log.optional_wide("offsetLag")?.unwrap_or(-1));
        self.disks.logs.push(DiskLog {
            broker: place.broker,
            log_dir: place.log_dir.clone(),
            topic: self.topic.of(name.topic),
            partition: name.partition,
            size: bytes,
            is_future: name.is_future,
            id,
            moved: name.moved,
        });
        Ok(())
    }
}

/// The first item that is equal to an earlier one.
fn first_repeated<T: Ord + Copy>(items: &[T]) -> Option<T> {
    let mut seen = BTreeSet::new();
    items.iter().copied().find(|item| !seen.insert(*item))
}

/// A topic's id, as Kafka prints it.
pub(crate) fn topic_id_from(field: &Field<'_>) -> Result<TopicId, Error> {
    let text = field.text("a topic's id", MAX_NAME_BYTES)?;
    TopicId::parse(text)
        .ok_or_else(|| field.expected(format_args!("a 22-character topic id, as Kafka prints it")))
}

/// The field of either name, unless it is null.
fn one_of<'a>(object: &Object<'a>, names: [&'static str; 2]) -> Result<Option<Field<'a>>, Error> {
    Ok(object.first_of(&names)?.filter(|field| !field.value().is_null()))
}

/// What a log is called.
struct LogName<'a> {
    topic: &'a str,
    partition: i32,
    /// Whether it is a copy being made.
    is_future: bool,
    /// What became of it, if its broker renamed it.
    moved: Option<MovedState>,
}

impl<'a> LogName<'a> {
    /// As `UnifiedLog.parseTopicPartitionName` reads a directory's name.
    fn of_dir(name: &'a str) -> Option<Self> {
        for (suffix, moved) in SUFFIXES {
            let Some(rest) = name.strip_suffix(suffix) else { continue };
            let (rest, unique) = rest.rsplit_once('.')?;
            let is_unique = unique.len() == 32 && unique.bytes().all(|digit| digit.is_ascii_hexdigit());
            let (topic, partition) = name_parts(rest).filter(|_| is_unique)?;
            return Some(Self { topic, partition, is_future: moved.is_none(), moved });
        }
        let (topic, partition) = name_parts(name)?;
        Some(Self { topic, partition, is_future: false, moved: None })
    }

    /// From the fields of a log. `of` is the topic that it is listed under, if it is.
    fn of_fields(log: &Object<'a>, of: Option<&'a str>) -> Result<Self, Error> {
        let id = one_of(log, ["partition", "partitionIndex"])?;
        let id = id.ok_or_else(|| log.missing("partition", "topic and partition, or dir"))?;
        let (topic, partition) = match (id.value(), log.get("topic")?, of) {
            (Value::Text(name), None, None) => name_parts(name).ok_or_else(|| {
                id.error(
                    ErrorCode::BadPartitionName,
                    format_args!("expected topic and partition as \"orders-0\", got {}", quoted(name)),
                )
            })?,
            (_, None, Some(topic)) => (topic, id.id()?),
            (_, Some(topic), _) => (topic_name(&topic)?, id.id()?),
            (_, None, None) => {
                let what = format_args!("topic and partition as \"orders-0\", or a separate topic field");
                return Err(id.expected(what));
            }
        };
        let is_future = one_of(log, ["isFuture", "isFutureKey"])?.map_or(Ok(false), |flag| flag.flag())?;
        Ok(Self { topic, partition, is_future, moved: None })
    }
}

/// The topic and the partition of `orders-0`, split at the last dash.
fn name_parts(name: &str) -> Option<(&str, i32)> {
    let (topic, digits) = name.rsplit_once('-').filter(|(topic, _)| !topic.is_empty())?;
    // As Kafka writes it: a sign or a leading zero would be another name.
    let is_number =
        digits.bytes().all(|byte| byte.is_ascii_digit()) && (digits == "0" || !digits.starts_with('0'));
    digits.parse().ok().filter(|_| is_number).map(|partition| (topic, partition))
}
