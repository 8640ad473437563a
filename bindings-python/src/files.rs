//! Objects that stand for a text: paths, open files and loaded clusters.

use podstripe::limits::MAX_TEXT_BYTES;
use pyo3::prelude::*;
use std::{
    fs,
    path::{Path, PathBuf},
};

/// Returns the text that an object stands for, or `None` if it is no such object.
pub(crate) fn text_of(object: &Bound<'_, PyAny>) -> PyResult<Option<String>> {
    let py = object.py();
    if let Some(snapshot) = object.getattr_opt("_as_snapshot")? {
        return snapshot.call0()?.extract().map(Some);
    }
    if object.hasattr("__fspath__")? {
        if let Some(text) = object.extract::<PathBuf>().ok().and_then(|path| py.detach(|| plain_text(&path)))
        {
            return Ok(Some(text));
        }
    } else if !object.hasattr("read")? {
        return Ok(None);
    }
    py.import("podstripe._files")?.getattr("input_of")?.call1((object,))?.extract().map(Some)
}

/// Reads a large regular file in UTF-8 without copying it. `podstripe._files` reads any other, and raises the errors.
fn plain_text(path: &Path) -> Option<String> {
    const LARGE: u64 = 1 << 20;
    let is_table =
        path.extension().is_some_and(|it| it.eq_ignore_ascii_case("csv") || it.eq_ignore_ascii_case("tsv"));
    let file = fs::metadata(path).ok().filter(|file| file.is_file() && !is_table)?;
    (LARGE..=MAX_TEXT_BYTES as u64).contains(&file.len()).then(|| fs::read_to_string(path).ok())?
}
