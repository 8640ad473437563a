//! Chooses who reads the messages of this process: a Python program, or a user of the command.

use podstripe::api::Reader;
use pyo3::prelude::*;
use std::sync::atomic::{AtomicBool, Ordering};

/// The command owns its process, and reads results in several threads.
static IS_COMMAND: AtomicBool = AtomicBool::new(false);

pub(crate) fn reader() -> Reader {
    if IS_COMMAND.load(Ordering::Relaxed) { Reader::Command } else { Reader::Python }
}

/// Makes the advice in all later results and errors name the command's flags.
#[pyfunction]
pub(crate) fn spell_for_command() {
    IS_COMMAND.store(true, Ordering::Relaxed);
}
