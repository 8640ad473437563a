//! Readers of plain data that several formats and the api share. Bottom up:
//!
//! | file | what it has |
//! |---|---|
//! | `client_names` | what Kafka's clients call things |
//! | `members`, `fields`, `ignored` | lists and maps by id or name; fields that many formats have; fields of no use here |
//! | `brokers`, `groups` | brokers; groups and names of topics |
//! | `shape` | which fields the records of a list have |
//! | `plan` | a reassignment plan, also written |
//! | `placed_rows` | a topic of a placement |
//! | `replica_lists` | a topic's own replica lists |
//! | `topics` | topics as they stand, from all of these |
//! | `rows` | what is asked of a plan before it is written |

mod brokers;
mod client_names;
mod compact;
mod configs;
mod disk_logs;
mod fields;
mod groups;
mod ignored;
mod members;
mod new_configs;
mod operations;
mod parsed_log_dirs;
mod placed_details;
mod placed_rows;
mod plan;
mod published;
mod replica_lists;
mod rows;
mod rules;
mod settings;
mod shape;
mod tool_log_dirs;
mod topics;

pub(crate) use brokers::brokers_from;
pub(super) use brokers::{broker_id_key, console_broker_from, name_from, note_broker_fields};
pub use client_names::attribute_names;
pub(super) use compact::Compact;
pub(super) use configs::{
    BROKER_RESOURCE, TOPIC_RESOURCE, add_resource, client_configs_from, set_broker_config,
};
pub(crate) use configs::{add_configs, broker_configs_from, topic_configs_from};
pub(super) use disk_logs::log_dirs_from;
pub(crate) use disk_logs::topic_id_from;
pub(crate) use fields::topic_name;
pub(super) use fields::{
    broker_ids_from, leader_from, partition_twice, some_broker_ids, topic_partition, versioned,
};
pub(crate) use groups::{groups_from, names_from};
pub(super) use ignored::Ignored;
pub(super) use members::id_in_key;
pub(crate) use new_configs::{add_new_config, new_configs_from};
pub(crate) use operations::{
    capacities_from, described_quorum_from, disks_from, quorum_from, rate_from, throttles_from,
    write_rates_from,
};
pub(super) use parsed_log_dirs::parsed_log_dirs_from;
pub(crate) use placed_details::{details_from, is_placement, placement_details_from};
pub(crate) use placed_rows::placed_rows;
pub use plan::reassignment_json;
pub(crate) use plan::write_reassignment;
pub(crate) use plan::{ORIGIN_KEYS, SAVED_PLAN, TOPIC_CONFIGS, origin_from, plan_from};
pub(crate) use published::{deployment_in, publication_in, suspect_in};
pub(crate) use replica_lists::{ListsFrom, replica_lists_from};
pub(crate) use rows::{check_rows, check_whole, nothing, one_topic, rows_of_topic};
pub(super) use rules::first_word;
pub(crate) use rules::{canary_from, canary_rules, exempting, exemptions_from, rule_from};
pub(crate) use settings::settings_from;
pub(super) use tool_log_dirs::ToolLogDirs;
pub(crate) use topics::state_from;
pub(super) use topics::{FieldNames, console_topics_from, denies_topic, topics_from};
