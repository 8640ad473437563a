//! The output of `kafka-metadata-quorum describe`, with `--status` or `--replication`.
//!
//! ```text
//! LeaderId:               1             NodeId  LogEndOffset  Lag  LastFetchTimestamp  LastCaughtUpTimestamp  Status
//! MaxFollowerLagTimeMs:   0             1       5239          0    1790000000000       1790000000000          Leader
//! CurrentVoters:          [1,2,3]       2       5239          0    1790000000000       1790000000000          Follower
//! ```

use alloc::{string::String, vec::Vec};

use super::text::Line;
use crate::{cluster::BrokerId, error::Error, limits::MAX_BROKERS, state::Quorum};

/// The lines of `--status` that are not needed.
const UNUSED: [&str; 3] = ["LeaderEpoch", "HighWatermark", "CurrentObservers"];

/// Reads the lines of either output, or of both.
#[derive(Debug, Default)]
pub(super) struct QuorumReader {
    pub(super) cluster_id: Option<String>,
    voters: Vec<BrokerId>,
    pub(super) leader: Option<BrokerId>,
    /// Whether `--status` shows a follower that lacks records.
    has_lag: Option<bool>,
    /// For how long the slowest follower has been behind, or -1 if it has never caught up.
    lag_millis: Option<i64>,
    /// The voters in the table, with their lag and the time at which they last caught up, if that is a number.
    rows: Vec<(BrokerId, i64, Option<i64>)>,
    /// The index of the table's column `Lag`, while the table is being read.
    lag_column: Option<usize>,
}

impl QuorumReader {
    /// Returns whether a text may contain one of the outputs.
    pub(super) fn may_be_in(text: &str) -> bool {
        ["CurrentVoters:", "LeaderId:", "LogEndOffset"].iter().any(|word| text.contains(word))
    }

    /// Reads a line. Returns whether it belongs to one of the outputs.
    pub(super) fn read(&mut self, line: &Line<'_>) -> Result<bool, Error> {
        if line.text.starts_with("NodeId") || line.text.starts_with("ReplicaId") {
            self.lag_column = line.text.split_whitespace().position(|heading| heading == "Lag");
            // The later of two runs counts.
            self.rows.retain(|_| self.lag_column.is_none());
            return Ok(self.lag_column.is_some());
        }
        self.lag_column =
            self.lag_column.filter(|_| line.text.starts_with(|first: char| first.is_ascii_digit()));
        if let Some(column) = self.lag_column {
            return self.read_row(line, column).map(|()| true);
        }
        let Some((key, value)) = line.text.split_once(':').map(|(key, value)| (key, value.trim())) else {
            return Ok(false);
        };
        match key {
            "ClusterId" => self.cluster_id = Some(value.into()),
            "LeaderId" => self.leader = value.parse().ok().filter(|id| *id >= 0),
            "MaxFollowerLag" => self.has_lag = Some(value != "0"),
            "MaxFollowerLagTimeMs" => self.lag_millis = value.parse().ok(),
            "CurrentVoters" => self.voters = voters(line, value)?,
            _ => return Ok(UNUSED.contains(&key)),
        }
        Ok(true)
    }

    fn read_row(&mut self, line: &Line<'_>, lag_column: usize) -> Result<(), Error> {
        let cell = |at| line.text.split_whitespace().nth(at).unwrap_or_default();
        let mut from_end = line.text.split_whitespace().rev();
        let (id, status) = (line.number("a node id", cell(0))?, from_end.next().unwrap_or_default());
        match status {
            "Observer" => return Ok(()),
            "Leader" => self.leader = Some(id),
            "Follower" => {}
            _ => return Err(line.expected("the status Leader, Follower or Observer", status)),
        }
        if self.rows.len() == MAX_BROKERS {
            return Err(line.over(MAX_BROKERS, "voters"));
        }
        let lag = cell(lag_column).parse().map_err(|_| line.expected("a lag", cell(lag_column)))?;
        self.rows.push((id, lag, from_end.next().and_then(|time| time.parse().ok())));
        Ok(())
    }

    /// Returns the quorum, if the lines showed its voters.
    pub(super) fn finish(&self) -> Option<Quorum> {
        let voters = self.voters.iter().copied().chain(self.rows.iter().map(|(id, ..)| *id)).collect();
        let quorum = Some(Quorum::new(voters)).filter(|quorum| !quorum.voters.is_empty())?;
        let newest = self.rows.iter().filter_map(|(.., time)| *time).max().filter(|time| *time >= 0);
        let is_behind = |id: &BrokerId| match self.rows.iter().find(|(other, ..)| other == id) {
            Some((_, lag, time)) => {
                newest.zip(*time).map_or(*lag != 0, |(newest, time)| Quorum::is_behind(time, newest))
            }
            // `--status` does not say which follower is behind, so each one may be.
            None if self.rows.is_empty() => {
                let is_recent =
                    self.lag_millis.is_some_and(|millis| (0..=Quorum::MAX_LAG_MILLIS).contains(&millis));
                self.has_lag == Some(true) && !is_recent && self.leader != Some(*id)
            }
            None => true,
        };
        let shows_lag = self.has_lag.is_some() || !self.rows.is_empty();
        let lagging = shows_lag.then(|| quorum.voters.iter().copied().filter(is_behind).collect());
        Some(Quorum { leader: self.leader, lagging, ..quorum })
    }
}

/// Reads `[1,2,3]`, or since Kafka 3.9 `[{"id": 1, "endpoints": [...]}, ...]`.
fn voters(line: &Line<'_>, value: &str) -> Result<Vec<BrokerId>, Error> {
    let is_whole = !value.contains('{') || value.ends_with("}]");
    let list = value.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).filter(|_| is_whole);
    let list = list.ok_or_else(|| line.expected("a complete list of voters", value))?;
    if !list.contains('{') {
        return line.ids("a voter's id", list);
    }
    let id =
        |rest: &str| line.number("a voter's id", rest.split([',', '}']).next().unwrap_or_default().trim());
    list.split("\"id\":").skip(1).take(MAX_BROKERS).map(id).collect()
}
