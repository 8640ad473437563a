//! Compares seeded runs with their recorded digests, so that a change of behaviour cannot go unnoticed.
//!
//! A run's digest covers every field of every step, including the journal. These runs check sameness, not safety.
//! `make recorded-runs` compares all of them, and with `UPDATE=1` records them again.

mod applying;
mod deploying;

use std::{collections::BTreeSet, env, fs, path::Path};

use podstripe::execute::StepStatus;
use serde::Serialize;
use xxhash_rust::xxh3::xxh3_64_with_seed;

use super::random_runs::{Seed, runs};
use crate::support::{Dice, files, quick_or_long};

/// The number of recorded runs of each command.
const RUNS: u32 = 5_000;

#[derive(Default)]
struct Recorder {
    /// The digest of the current run so far.
    digest: u64,
    /// The combinations of mode fields that the journals of all runs have had.
    modes: BTreeSet<String>,
}

impl Recorder {
    fn add(&mut self, step: &impl Serialize) {
        self.digest = xxh3_64_with_seed(&serde_json::to_vec(step).unwrap(), self.digest);
    }

    fn end_run(&mut self) -> String {
        format!("{:08x}", std::mem::take(&mut self.digest) >> 32)
    }
}

/// Returns the lines of a recorded file. An update of all runs first replaces them by `actual`.
fn recorded(name: &str, actual: &[String]) -> Vec<String> {
    let path = format!("tests/recorded-runs/{name}.txt");
    if runs(0) >= RUNS && env::var_os("UPDATE").is_some() {
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(&path);
        fs::write(file, actual.join("\n") + "\n").unwrap();
    }
    files::read(&path).lines().map(Into::into).collect()
}

fn assert_as_recorded(command: &str, run: fn(&mut Dice, &mut Recorder)) {
    let mut recorder = Recorder::default();
    let mut digests = Vec::new();
    for seed in 0..runs(quick_or_long(20, 300)).min(RUNS) {
        let _context = Seed(seed);
        run(&mut Dice::new(seed), &mut recorder);
        digests.push(recorder.end_run());
    }
    let expected = recorded(command, &digests);
    let changed: Vec<usize> = (0..digests.len()).filter(|seed| digests[*seed] != expected[*seed]).collect();
    assert!(changed.is_empty(), "{} runs have changed, first that of seed {}", changed.len(), changed[0]);

    let modes = Vec::from_iter(recorder.modes);
    let expected = recorded(&format!("{command}-modes"), &modes);
    assert_eq!(modes.iter().find(|mode| !expected.contains(mode)), None);
}

#[test]
fn runs_of_apply_are_as_recorded() {
    assert_as_recorded("apply", applying::run);
}

#[test]
fn runs_of_deploy_are_as_recorded() {
    assert_as_recorded("deploy", deploying::run);
}

/// Returns the path below `tests/compat` of every stored journal that has this field.
fn stored_journals(marker: &str) -> Vec<String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/compat");
    let names_in = |folder: &str| {
        fs::read_dir(root.join(folder)).unwrap().map(|it| it.unwrap().file_name().into_string().unwrap())
    };
    let mut paths: Vec<String> = names_in("").collect();
    for folder in names_in("").filter(|name| name.starts_with("stored-")) {
        paths.extend(names_in(&folder).map(|name| format!("{folder}/{name}")));
    }
    paths.retain(|path| {
        path.contains("journal") && fs::read_to_string(root.join(path)).unwrap().contains(marker)
    });
    paths.sort();
    paths
}

#[test]
fn exhaustive_stored_journals_resume_and_cancel_as_recorded() {
    let mut recorder = Recorder::default();
    let mut lines = Vec::new();
    for path in stored_journals("podstripeApply") {
        for option in ["resume", "cancel"] {
            let status =
                applying::run_stored(&files::read(&format!("tests/compat/{path}")), option, &mut recorder);
            let expected = if option == "cancel" { StepStatus::Cancelled } else { StepStatus::Done };
            assert_eq!(status, expected, "{path} {option}");
            lines.push(format!("{path} {option}: {status:?} {}", recorder.end_run()));
        }
    }
    for path in stored_journals("podstripeDeploy") {
        for option in ["resume", "retry", "cancel", "undo"] {
            let status =
                deploying::run_stored(&files::read(&format!("tests/compat/{path}")), option, &mut recorder);
            // A deployment may stop again for the reason that its journal records.
            let expected: &[StepStatus] = match option {
                "cancel" | "undo" => &[StepStatus::Cancelled],
                _ => &[StepStatus::Done, StepStatus::Stopped],
            };
            assert!(expected.contains(&status), "{path} {option}: {status:?}");
            lines.push(format!("{path} {option}: {status:?} {}", recorder.end_run()));
        }
    }
    assert_eq!(lines, recorded("stored", &lines));
}
