//! `podstripe-public-api [--write]`: compares the public items of the crates with the lists in the repository, so that a
//! change of them is seen in review; with `--write` renews the lists.

use std::{
    collections::BTreeSet,
    env,
    error::Error,
    ffi::OsString,
    fs,
    path::{Path, PathBuf},
    process::{Command, ExitCode},
};

/// The crates and their lists, from the root of the repository.
const LISTS: [(&str, &str); 2] =
    [("podstripe-placement", "core/placement/public-api.txt"), ("podstripe", "core/public-api.txt")];

fn main() -> ExitCode {
    match run() {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => {
            eprintln!("public items have changed: if they are to, `make public-api` renews the lists");
            ExitCode::FAILURE
        }
        Err(error) => {
            eprintln!("podstripe-public-api: {error}");
            ExitCode::FAILURE
        }
    }
}

/// Whether the lists are those of the crates.
fn run() -> Result<bool, Box<dyn Error>> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let write = match env::args_os().nth(1) {
        None => false,
        Some(option) if option == "--write" => true,
        Some(_) => return Err("usage: podstripe-public-api [--write]".into()),
    };
    let mut same = true;
    for (name, list) in LISTS {
        let items = public_items(&root, name)?;
        let path = root.join(list);
        if write {
            fs::write(path, items)?;
            continue;
        }
        let listed = fs::read_to_string(path).unwrap_or_default();
        let (now, before): (BTreeSet<&str>, BTreeSet<&str>) =
            (items.lines().collect(), listed.lines().collect());
        before.difference(&now).for_each(|item| println!("{list}: - {item}"));
        now.difference(&before).for_each(|item| println!("{list}: + {item}"));
        same &= items == listed;
    }
    Ok(same)
}

/// Returns one item per line, like `cargo public-api -sss`.
fn public_items(root: &Path, name: &str) -> Result<String, Box<dyn Error>> {
    let cargo = env::var_os("CARGO").unwrap_or_else(|| OsString::from("cargo"));
    // A folder of its own: RUSTC_BOOTSTRAP makes Cargo rebuild proc-macro2 and all that depends on it.
    let target =
        env::var_os("CARGO_TARGET_DIR").map_or_else(|| root.join("target"), PathBuf::from).join("public-api");
    let status = Command::new(cargo)
        .current_dir(root)
        // rustdoc's JSON is not stable, and a stable rustdoc makes it only if told that it may.
        .env("RUSTC_BOOTSTRAP", "1")
        .args(["rustdoc", "--quiet", "--lib", "--package", name, "--target-dir"])
        .arg(&target)
        .args(["--", "-Z", "unstable-options", "--output-format", "json"])
        .status()?;
    if !status.success() {
        return Err(format!("rustdoc failed for {name}").into());
    }
    let json = target.join("doc").join(name.replace('-', "_")).with_extension("json");
    let api = public_api::Builder::from_rustdoc_json(json)
        .omit_blanket_impls(true)
        .omit_auto_trait_impls(true)
        .omit_auto_derived_impls(true)
        .build()?;
    Ok(api.to_string())
}
