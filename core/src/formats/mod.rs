//! The text and JSON that Kafka's tools read and write.
//!
//! | file | format | in | out |
//! |---|---|---|---|
//! | `list_endpoints` | the table of `kafka-cluster list-endpoints` | yes | |
//! | `api_versions` | the brokers in the output of `kafka-broker-api-versions` | yes | |
//! | `rpk_cluster_info`, `tool_brokers` | brokers as `rpk` and other tools list them, as text and in JSON | yes | |
//! | `inventory`, `msk`, `node_pools` | brokers as CSV or TSV; Amazon MSK's nodes; Strimzi's node pools | yes | |
//! | `server_properties` | brokers, pods and the canary rule in `server.properties` | yes | |
//! | `settings_file` | `podstripe.toml` | yes | |
//! | `kcat`, `kcat_text` | `kcat -L -J`; the text of `kcat -L` | yes | |
//! | `describe` | the listing of `kafka-topics --describe` | yes | yes |
//! | `configs`, `metadata_quorum` | the output of `kafka-configs` and of `kafka-metadata-quorum` | yes | |
//! | `zookeeper` | `ZooKeeper`'s nodes of brokers and topics | yes | |
//! | `cruise_control` | Cruise Control's state of all partitions | yes | |
//! | `in_flight` | the output of `kafka-reassign-partitions --list` | yes | |
//! | `reassignment` | the plan that it takes, and what it prints with `--generate` and `--execute` | yes | yes |
//! | `topics_to_move` | the topics that it takes with `--topics-to-move-json-file` | yes | yes |
//! | `broker_list` | the argument `--broker-list` of Kafka's tools | yes | yes |
//! | `replica_assignment` | the argument `--replica-assignment` of `kafka-topics` | yes | yes |
//! | `group_members` | the members of a group in the output of `kafka-consumer-groups` | yes | |
//! | `log_dirs` | `kafka-log-dirs --describe` | yes | yes |
//! | `broker_sets` | Cruise Control's `brokerSets.json` | yes | yes |
//! | `proposals` | Cruise Control's proposals | yes | yes |
//! | `topicctl` | topicctl's partitions, and a topic's static assignment | yes | yes |
//! | `topic_files` | topics to create: Strimzi's resources, topicctl's configs and plain lists | yes | |
//! | `move_commands` | what kcl, rpk and kafkactl take to move partitions | | yes |
//! | `client_calls` | what Kafka's clients take to create, grow and move topics | | yes |
//!
//! ```text
//! any/       an input of any kind, as facts; a snapshot, which holds several; brokers in any form; which broker has which rack or pod
//!  │
//! a file a format: none knows another
//!  │
//! records/   readers of plain data that formats and the api share: brokers, topics, plans, what clients call them
//!  │
//! text/      what all of them share about texts: errors, lines, pieces of JSON, which kind a text is
//! ```
//!
//! Each module depends only on lower layers. A new format needs a file here, its kind in `text::format`, and a line in
//! `any::texts` that reads it or in `any::content` that writes it.
//!
//! Errors give the line and field, and notes report any skipped input. Formats do not depend on the placers.

mod any;
mod api_versions;
mod broker_list;
mod client_calls;
mod configs;
mod consoles;
mod cruise_control;
mod describe;
mod group_members;
mod in_flight;
mod inventory;
mod kcat;
mod list_endpoints;
mod log_dirs;
mod metadata_quorum;
mod move_commands;
mod msk;
mod node_pools;
mod reassignment;
mod records;
mod replica_assignment;
mod rpk_cluster_info;
mod server_properties;
mod settings_file;
mod text;
mod tool_brokers;
mod topic_files;
mod topicctl;
mod topics_to_move;
mod zookeeper;

pub use crate::deprecated::formats::*;
pub use crate::state::broker_list_text;
#[cfg(feature = "schema")]
pub(crate) use any::SnapshotData;
pub use any::{
    BrokersText, Content, Document, parse_brokers, parse_name_map, read_document, snapshot_json, yaml_as_json,
};
pub(crate) use any::{
    Hints, Input, Readers, Record, brokers_from_data, facts_json, is_cluster, missing_part, notes_of_result,
    part_of_result, read_input, read_labels, read_text, reject_empty, topics_from_data, unknown_from,
};
pub use api_versions::parse_api_versions;
pub use broker_list::parse_broker_list;
pub use client_calls::client_call;
pub(crate) use client_calls::placed_client_call;
pub use cruise_control::broker_sets::{BrokerSetEntry, broker_sets_json, parse_broker_sets};
pub use cruise_control::proposals::{Proposal, parse_proposals, proposals_json, proposals_plan};
pub use cruise_control::state::parse_cruise_control_state;
pub use describe::{describe_text, parse_describe};
pub(crate) use group_members::group_members;
pub use in_flight::parse_in_flight;
pub use kcat::json::parse_kcat_json;
pub use kcat::text::parse_kcat_text;
pub use list_endpoints::parse_list_endpoints;
pub use log_dirs::{log_dirs_text, parse_log_dirs};
pub use move_commands::{kafkactl_text, kcl_text, rpk_text};
pub use reassignment::{GenerateOutput, Half, generate_text, parse_generate, parse_reassignment};
pub(crate) use records::{
    ListsFrom, ORIGIN_KEYS, SAVED_PLAN, TOPIC_CONFIGS, add_configs, broker_configs_from, brokers_from,
    canary_from, canary_rules, check_rows, check_whole, deployment_in, described_quorum_from, details_from,
    disks_from, exempting, exemptions_from, is_placement, names_from, new_configs_from, nothing, one_topic,
    origin_from, placed_rows, placement_details_from, plan_from, publication_in, rate_from,
    replica_lists_from, rows_of_topic, rule_from, suspect_in, throttles_from, topic_configs_from,
    topic_id_from, topic_name, write_rates_from, write_reassignment,
};
pub use records::{attribute_names, reassignment_json};
pub use replica_assignment::{parse_replica_assignment, replica_assignment};
pub use rpk_cluster_info::parse_rpk_cluster_info;
pub use settings_file::SettingsFile;
pub use text::Format;
pub(crate) use text::properties::{BROKER_POD, CANARY_INTERVAL, CANARY_POD, NODE_ID, escaped, trimmed};
pub(crate) use text::{Joined, has_keys, or_file_name, own_json, refused, state_notes};
pub use topic_files::parse_topics_files;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use topic_files::topic_documents;
pub(crate) use topic_files::{TopicFiles, expected_bytes_in};
pub use topicctl::{parse_topicctl_partitions, parse_topicctl_topic, topicctl_json};
pub(crate) use topics_to_move::topics_to_move_from;
pub use topics_to_move::{parse_topics_to_move, topics_to_move_json};
pub use zookeeper::parse_zookeeper;
