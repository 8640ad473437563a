//! What each call reads from a live cluster. `make generate` writes this into the Python and npm packages.

use serde_json::{Value, json};

use crate::{
    analysis::DEFAULT_THROTTLE,
    formats::{CANARY_INTERVAL, CANARY_POD},
    state::{
        BROKER_POD, BROKER_STATE, FOLLOWER_RATE, LEADER_RATE, LOG_DIR_RATE, PROBE_TOPIC,
        Part::{self, Brokers, Groups, LogDirs, Topics},
        RETENTION_MILLIS, USED_TOPIC_CONFIGS,
    },
};

/// The parts that the results of some calls depend on.
struct Reads {
    calls: &'static [&'static str],
    /// The parts without which the calls fail.
    needs: &'static [Part],
    /// The parts that the calls check if they are known.
    uses: &'static [Part],
    /// Likewise, but if files have all the others, a command does not connect for these unless it is asked to.
    extras: &'static [Part],
}

const READS: &[Reads] = &[
    Reads { calls: &["place"], needs: &[Brokers], uses: &[], extras: &[Topics, LogDirs] },
    Reads { calls: &["explain"], needs: &[Brokers], uses: &[], extras: &[Topics] },
    Reads {
        // `reassign` stands for all planners.
        calls: &["applyStep", "audit", "createStep", "reassign"],
        needs: &[Brokers, Topics],
        uses: &[LogDirs],
        extras: &[],
    },
    Reads {
        calls: &["canRestart", "generate", "recommend", "rollout"],
        needs: &[Brokers, Topics],
        uses: &[],
        extras: &[LogDirs],
    },
    Reads { calls: &["validate"], needs: &[], uses: &[Brokers, Topics, LogDirs], extras: &[] },
    Reads { calls: &["batches"], needs: &[Topics], uses: &[Brokers, LogDirs], extras: &[] },
    Reads { calls: &["impact"], needs: &[Topics, Brokers], uses: &[LogDirs, Groups], extras: &[] },
    Reads { calls: &["blastRadius"], needs: &[Topics], uses: &[Brokers, LogDirs], extras: &[Groups] },
    Reads { calls: &["preflight"], needs: &[Brokers], uses: &[Topics], extras: &[LogDirs] },
    Reads { calls: &["findStrays"], needs: &[Topics, LogDirs], uses: &[], extras: &[Brokers] },
    Reads { calls: &["topicHashes"], needs: &[Brokers, Topics], uses: &[Groups], extras: &[] },
    Reads { calls: &["elect"], needs: &[Topics], uses: &[Brokers], extras: &[LogDirs] },
    Reads { calls: &["assignPartitions", "rollback"], needs: &[Topics], uses: &[], extras: &[Brokers] },
    Reads { calls: &["diff"], needs: &[], uses: &[Brokers], extras: &[Topics] },
    Reads { calls: &["deployStep", "probeStep"], needs: &[Brokers, Topics], uses: &[], extras: &[] },
];

/// Returns the constants of the live readers, by name.
#[must_use]
pub fn reads() -> Value {
    let names = |parts: &[Part]| parts.iter().map(|part| part.name()).collect::<Value>();
    let mut calls = serde_json::Map::new();
    for Reads { calls: own, needs, uses, extras } in READS {
        let parts = json!({"needs": names(needs), "uses": names(uses), "extras": names(extras)});
        calls.extend(own.iter().map(|call| ((*call).into(), parts.clone())));
    }
    let rates = [LEADER_RATE, FOLLOWER_RATE, LOG_DIR_RATE];
    let broker_configs = [&rates[..], &[BROKER_POD, CANARY_POD, CANARY_INTERVAL], &BROKER_STATE].concat();
    json!({
        // Logs are read before topics, so that a new topic does not appear stray.
        "PARTS": names(&[Brokers, LogDirs, Topics, Groups]),
        "READS": calls,
        "TOPIC_CONFIGS": USED_TOPIC_CONFIGS,
        "RETENTION_CONFIGS": [RETENTION_MILLIS],
        "BROKER_CONFIGS": broker_configs,
        "RATE_CONFIGS": rates,
        // Kafka reports these topics as unknown only to a user who may describe any name. No prefix ACL covers both.
        "PROBES": ["0-podstripe-permission-check", "Z-podstripe-permission-check"],

        "PROBE_TOPIC": PROBE_TOPIC,
        "DEFAULT_THROTTLE": DEFAULT_THROTTLE,
    })
}
