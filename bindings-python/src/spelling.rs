//! Chooses who reads the messages of this process: a Python program, or a user of the command.

use podstripe::api::Reader;
use pyo3::prelude::*;
use std::sync::atomic::{AtomicBool, Ordering};

/// The command reads results in several threads.
static IS_COMMAND: AtomicBool = AtomicBool::new(false);

pub(crate) fn reader() -> Reader {
    if IS_COMMAND.load(Ordering::Relaxed) { Reader::Command } else { Reader::Python }
}

/// Sets whether the advice in later results and errors names the command's flags.
#[pyfunction]
pub(crate) fn spell_for_command(is_command: bool) {
    IS_COMMAND.store(is_command, Ordering::Relaxed);
}
