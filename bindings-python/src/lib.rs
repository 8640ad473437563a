//! `podstripe._native`: converts, calls one function of `podstripe::api`, converts.
//!
//! No default, no message and no decision about placements lives here.

mod answer;
mod call;
mod columns;
mod convert;
mod dataclass;
mod deprecated;
mod errors;
mod files;
mod model;
mod names;
mod partitioner;
mod placement;
mod replay;
mod replicas;
mod settings;
mod spelling;
mod tape;
mod texts;

use pyo3::prelude::*;

#[pymodule]
mod _native {
    #[pymodule_export]
    use crate::answer::Rows;
    #[pymodule_export]
    use crate::call::{AnswerJson, call, place, place_text, plan_json};
    #[pymodule_export]
    use crate::deprecated::place_json;
    #[pymodule_export]
    use crate::model::Model;
    #[pymodule_export]
    use crate::partitioner::Partitioner;
    #[pymodule_export]
    use crate::placement::{Placement, TopicPlacement, restore_placement, topic_at};
    #[pymodule_export]
    use crate::replicas::Replicas;
    #[pymodule_export]
    use crate::settings::parse_settings;
    #[pymodule_export]
    use crate::spelling::spell_for_command;
    #[pymodule_export]
    use crate::texts::{is_deployed, is_outdated_rollback, is_unfinished, parse_size, yaml_as_json};
    /// The names of the settings in `podstripe.toml`.
    #[pymodule_export]
    const SETTINGS: &[&str] = podstripe::formats::SettingsFile::NAMES;
    /// The maximum size of that file.
    #[pymodule_export]
    const MAX_SETTINGS_BYTES: usize = podstripe::formats::SettingsFile::MAX_BYTES;
    /// The package's version.
    #[pymodule_export]
    const VERSION: &str = env!("CARGO_PKG_VERSION");
    /// How long a text may be, so that nobody reads a longer file.
    #[pymodule_export]
    const MAX_TEXT_BYTES: usize = podstripe::limits::MAX_TEXT_BYTES;
    /// The maximum size of a JSON input.
    #[pymodule_export]
    const MAX_JSON_BYTES: usize = podstripe::limits::MAX_JSON_BYTES;
    /// The maximum size of a topics file.
    #[pymodule_export]
    const MAX_TOPIC_FILE_BYTES: usize = podstripe::limits::MAX_TOPIC_FILE_BYTES;
}
