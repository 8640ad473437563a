//! Checks that the kustomizations of a folder leave its topics as the files have them.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};
use core::fmt::Display;

use super::{
    layout::children,
    yaml::{Document, documents},
};
use crate::{
    error::{Error, ErrorCode},
    formats::text::refused,
    value::{Field, Value, brief},
};

/// The fields that cannot change the name, counts or configs of a topic.
const HARMLESS: &str = "apiVersion kind metadata namespace labels commonLabels images replicas \
    configMapGenerator secretGenerator generatorOptions sortOptions buildMetadata crds openapi";

/// What a kustomization does.
#[derive(Debug, Default)]
struct Kustomization {
    /// Its name in errors.
    source: String,
    /// Empty, or ends with a slash. It is `None` if the user has chosen the files, so that their paths are unknown.
    folder: Option<String>,
    /// The paths of the files and folders that it includes.
    included: Vec<String>,
    /// The paths of the patches that have no target, and so apply to the resources that they name.
    patches: Vec<String>,
    /// The field with which it renames its resources.
    renames: Option<String>,
}

/// The kustomizations of one call, and the files that they may include.
#[derive(Debug, Default)]
pub(super) struct Kustomizations {
    all: Vec<Kustomization>,
    /// The paths of the files that were read, and of the folders that have a kustomization.
    found: BTreeSet<String>,
    pub(super) with_topics: BTreeSet<String>,
    /// The files with a `KafkaTopic` that has no `topicName`. An unknown path is empty.
    pub(super) renamable: BTreeSet<String>,
    /// The files that have only resources of other kinds.
    other_resources: BTreeSet<String>,
}

fn unrendered(source: &str, what: impl Display) -> Error {
    let what = format_args!(
        "this kustomization {what}; run kubectl kustomize on its folder, and pass its output as the topics"
    );
    refused(source, ErrorCode::InvalidRequest, what, &"kustomization")
}

fn changes_topics(source: &str, key: &str) -> Error {
    unrendered(source, format_args!("changes its resources with {}", brief(key)))
}

/// Returns a path without `.`, `..` and repeated slashes, as far as possible.
pub(super) fn normalized(path: &str) -> String {
    let mut parts: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|last| *last != "..") => drop(parts.pop()),
            _ => parts.push(part),
        }
    }
    parts.join("/")
}

/// Returns whether a kind is not that of topics. In a target, it may also be a pattern.
fn is_other_kind(kind: &str) -> bool {
    !kind.is_empty()
        && kind.bytes().all(|it| it.is_ascii_alphanumeric())
        && !kind.contains("Topic")
        && kind != "List"
}

/// Returns whether there are documents, and all are resources that are not topics.
fn are_other_resources(documents: &[Document]) -> bool {
    !documents.is_empty() && documents.iter().all(|it| it.value.text_at("kind").is_some_and(is_other_kind))
}

impl Kustomization {
    fn path_of(&self, relative: &str) -> String {
        normalized(&format!("{}{relative}", self.folder.as_deref().unwrap_or_default()))
    }

    /// Returns `false` if a patch may apply to a topic. One in a file is checked when all files have been read.
    fn add_patch(&mut self, patch: &Value) -> bool {
        if let Some(target) = patch.at("target") {
            return target.text_at("kind").is_some_and(is_other_kind);
        }
        // An item of `patchesStrategicMerge` is a path, or the patch itself.
        let text = if let Value::Text(text) = patch { Some(text.as_str()) } else { patch.text_at("patch") };
        match (text, patch.text_at("path")) {
            (Some(text), _) if text.contains(':') => {
                documents("", text).is_ok_and(|all| are_other_resources(&all))
            }
            (Some(file), _) | (None, Some(file)) => {
                self.patches.push(self.path_of(file));
                self.folder.is_some()
            }
            (None, None) => false,
        }
    }

    /// Reads a field, and returns `false` if it may change a topic in a way that is not checked later.
    fn read(&mut self, key: &str, field: &Field<'_>) -> Result<bool, Error> {
        let items = children(field);
        match key {
            _ if matches!(field.value(), Value::Null | Value::List(_)) && items.is_empty() => {}
            "resources" | "bases" => {
                for (_, item) in items {
                    self.included.push(self.path_of(item.text("a path", usize::MAX)?));
                }
            }
            "namePrefix" | "nameSuffix" => self.renames = Some(key.into()),
            "commonAnnotations" => return Ok(items.iter().all(|(name, _)| !name.starts_with("strimzi.io/"))),
            _ if key.starts_with("patches") => {
                return Ok(!items.is_empty() && items.iter().all(|(_, patch)| self.add_patch(patch.value())));
            }
            _ => return Ok(HARMLESS.split(' ').any(|name| name == key)),
        }
        Ok(true)
    }
}

impl Kustomizations {
    /// Adds a kustomization, unless it changes topics. Without a path, the user has chosen the files.
    pub(super) fn add(&mut self, field: &Field<'_>, path: Option<&str>) -> Result<(), Error> {
        let folder = path.map(|path| normalized(path).trim_end_matches(|letter| letter != '/').into());
        let mut kustomization = Kustomization { source: field.path(), folder, ..Kustomization::default() };
        for (key, child) in children(field) {
            if !kustomization.read(key, &child)? {
                return Err(changes_topics(&kustomization.source, key));
            }
        }
        self.found.extend(kustomization.folder.as_deref().map(normalized));
        self.all.push(kustomization);
        Ok(())
    }

    /// Adds a file of a folder. It fails early for a patch of a topic, which would otherwise count as declared twice.
    pub(super) fn add_file(&mut self, path: &str, documents: &[Document]) -> Result<(), Error> {
        let path = normalized(path);
        if are_other_resources(documents) {
            self.other_resources.insert(path.clone());
        } else if let Some(patching) = self.all.iter().find(|it| it.patches.contains(&path)) {
            return Err(changes_topics(&patching.source, "patches"));
        }
        self.found.insert(path);
        Ok(())
    }

    /// Returns whether a kustomization includes a topic that has the name of its resource, also through others.
    fn includes_renamable(&self, first: &Kustomization) -> bool {
        if first.folder.is_none() {
            return !self.renamable.is_empty();
        }
        let mut seen = BTreeSet::new();
        let mut open: Vec<&String> = first.included.iter().collect();
        while let Some(path) = open.pop() {
            if self.renamable.contains(path) {
                return true;
            }
            if seen.insert(path) && !self.with_topics.contains(path) {
                let is_there = |it: &&Kustomization| {
                    it.folder.as_ref().is_some_and(|it| it.trim_end_matches('/') == path)
                };
                open.extend(self.all.iter().filter(is_there).flat_map(|it| &it.included));
            }
        }
        false
    }

    /// Fails unless the kustomizations include every file with topics below them, change none of those topics, and
    /// include nothing that was not read.
    pub(super) fn check(&self) -> Result<(), Error> {
        let mut omitted = self.with_topics.clone();
        for kustomization in &self.all {
            let Kustomization { source, folder, included, patches, renames } = kustomization;
            if let Some(key) = renames
                && self.includes_renamable(kustomization)
            {
                return Err(changes_topics(source, key));
            }
            if !patches.iter().all(|path| self.other_resources.contains(path)) {
                return Err(changes_topics(source, "patches"));
            }
            if folder.is_none() {
                continue;
            }
            for path in included {
                if !self.found.contains(path) {
                    return Err(unrendered(
                        source,
                        format_args!("includes {}, which is not in the folder", brief(path)),
                    ));
                }
                omitted.remove(path);
            }
        }
        for Kustomization { source, folder, .. } in &self.all {
            let Some(folder) = folder else { continue };
            if let Some(path) = omitted.range(folder.clone()..).next().filter(|path| path.starts_with(folder))
            {
                return Err(unrendered(source, format_args!("leaves out {}", brief(path))));
            }
        }
        Ok(())
    }
}
