//! Reads the quorum, disk capacities, throttles and write rates of a snapshot.

use alloc::{collections::BTreeSet, vec::Vec};

use super::topic_name;
use crate::{
    error::{Error, ErrorCode},
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_TOPICS, MAX_VALUES},
    sorting::OrderBy as _,
    state::{BrokerThrottle, DiskCapacity, Quorum, TopicWriteRates},
    value::{Decimal, Field, Value},
};

/// Reads `{voters, leader, lagging}`.
pub(crate) fn quorum_from(field: &Field<'_>) -> Result<Quorum, Error> {
    let object = field.object("a quorum", &["voters", "leader", "lagging"])?;
    Ok(Quorum {
        leader: object.optional_id("leader")?,
        lagging: object.get("lagging")?.map(|ids| ids.ids("node ids", MAX_BROKERS)).transpose()?,
        ..Quorum::new(object.required("voters", "node ids")?.ids("node ids", MAX_BROKERS)?)
    })
}

/// Reads a partition of a `DescribeQuorum` response: `{leaderId, currentVoters: [{replicaId, lastCaughtUpTimestamp}]}`.
pub(crate) fn described_quorum_from(field: &Field<'_>) -> Result<Quorum, Error> {
    let object = field.open_object("a quorum")?;
    let mut voters = Vec::new();
    for voter in object.required("currentVoters", "a list of voters")?.list("voters", MAX_BROKERS)? {
        let voter = voter.open_object("a voter")?;
        // Kafka sends -1 for a voter that has never caught up, and no timestamps before 3.3.
        let caught_up = voter.optional_wide("lastCaughtUpTimestamp")?.unwrap_or(-1);
        voters.push((voter.id("replicaId", "the voter's id")?, caught_up));
    }
    voters.sort_unstable();
    let newest = voters.iter().map(|(_, time)| *time).max().filter(|time| *time >= 0);
    let behind = |newest: i64| {
        voters.iter().filter(|(_, time)| Quorum::is_behind(*time, newest)).map(|(id, _)| *id).collect()
    };
    Ok(Quorum {
        leader: object.optional_id("leaderId")?,
        lagging: newest.map(behind),
        ..Quorum::new(voters.iter().map(|(id, _)| *id).collect())
    })
}

/// Reads `[{broker, logDir, totalBytes, usableBytes}]`.
pub(crate) fn disks_from(field: &Field<'_>) -> Result<Vec<DiskCapacity>, Error> {
    let mut disks = Vec::new();
    for disk in field.list("disks", MAX_VALUES as usize)? {
        // The numbers of a result are accepted and ignored: the strings are exact.
        let known =
            ["broker", "logDir", "totalBytes", "totalBytesNumber", "usableBytes", "usableBytesNumber"];
        let disk = disk.object("a disk", &known)?;
        disks.push(DiskCapacity {
            broker: disk.id("broker", "the broker's id")?,
            log_dir: disk.text("logDir", "the directory's path", MAX_NAME_BYTES)?.into(),
            total_bytes: bytes_from(&disk.required("totalBytes", "bytes")?)?,
            usable_bytes: bytes_from(&disk.required("usableBytes", "bytes")?)?,
        });
    }
    disks.order_by(|left, right| (left.broker, &left.log_dir).cmp(&(right.broker, &right.log_dir)));
    Ok(disks)
}

/// Reads `[{broker, leaderRate, followerRate, logDirRate}]`.
pub(crate) fn throttles_from(field: &Field<'_>) -> Result<Vec<BrokerThrottle>, Error> {
    let mut throttles = Vec::new();
    for entry in field.list("brokers", MAX_BROKERS)? {
        let entry =
            entry.object("a broker's throttles", &["broker", "leaderRate", "followerRate", "logDirRate"])?;
        let rate = |name| rate_from(entry.get(name)?);
        throttles.push(BrokerThrottle {
            broker: entry.id("broker", "the broker's id")?,
            leader_rate: rate("leaderRate")?,
            follower_rate: rate("followerRate")?,
            log_dir_rate: rate("logDirRate")?,
        });
    }
    throttles.order_by_key(|throttle| throttle.broker);
    Ok(throttles)
}

/// Reads `[{topic, seconds, bytesPerSecond}]`.
pub(crate) fn write_rates_from(field: &Field<'_>) -> Result<Vec<TopicWriteRates>, Error> {
    let mut topics = Vec::new();
    let mut names = BTreeSet::new();
    for entry in field.list("topics", MAX_TOPICS)? {
        let entry = entry.object("a topic's write rates", &["topic", "seconds", "bytesPerSecond"])?;
        let name = entry.required("topic", "the topic's name")?;
        let topic = topic_name(&name)?;
        if !names.insert(topic) {
            return Err(name.error(ErrorCode::InvalidRequest, format_args!("topic {topic} is given twice")));
        }
        let seconds = entry.optional_number("seconds", i32::MAX, ErrorCode::InvalidRequest)?;
        let seconds = seconds.ok_or_else(|| entry.missing("seconds", "the length of the measurement"))?;
        let mut rates = Vec::new();
        for rate in entry
            .required("bytesPerSecond", "a rate for each partition")?
            .list("rates", MAX_VALUES as usize)?
        {
            let most = TopicWriteRates::MAX_RATE.cast_signed();
            rates.push(match rate.value() {
                Value::Null => None,
                _ => Some(rate.integer(0, most, ErrorCode::InvalidRequest)?.unsigned_abs()),
            });
        }
        topics.push(TopicWriteRates::new(topic, seconds, rates));
    }
    Ok(topics)
}

/// Reads a throttle. Kafka's default means that there is none.
pub(crate) fn rate_from(field: Option<Field<'_>>) -> Result<Option<Decimal>, Error> {
    Ok(field.as_ref().map(bytes_from).transpose()?.filter(|rate| *rate != i64::MAX.into()))
}

/// Reads `totalBytes` and `usableBytes` from any listing of log directories by broker.
pub(crate) fn capacities_from(field: &Field<'_>) -> Result<Vec<DiskCapacity>, Error> {
    let brokers = match field.value() {
        Value::Map(_) => field.open_object("log directories")?.required("brokers", "a list of brokers")?,
        _ => *field,
    };
    let mut capacities = Vec::new();
    for broker in brokers.list("brokers", MAX_BROKERS)? {
        let broker = broker.open_object("a broker")?;
        let Some(dirs) = broker.first_of(&["logDirs", "results"])? else { continue };
        for dir in dirs.list("log directories", MAX_BROKERS)? {
            let dir = dir.open_object("a log directory")?;
            let (total, usable) = (dir.optional_wide("totalBytes")?, dir.optional_wide("usableBytes")?);
            if total.is_some() {
                let path = dir.text("logDir", "the directory's path", MAX_NAME_BYTES)?;
                capacities.extend(DiskCapacity::reported(
                    broker.id("broker", "the broker's id")?,
                    path,
                    total,
                    usable,
                ));
            }
        }
    }
    Ok(capacities)
}

fn bytes_from(field: &Field<'_>) -> Result<Decimal, Error> {
    match field.wide_integer()? {
        bytes @ 0.. => Ok(bytes.into()),
        _ => Err(field.expected(format_args!("bytes, at least 0"))),
    }
}
