"""tools/release.py finds what is wrong with the archives, the changelog and the licences."""

from __future__ import annotations

import io
import json
import tarfile
from pathlib import Path
from typing import Any

import release

CHANGELOG = """# Changelog

## 0.3.0 (unreleased)

### Added
- Something.

## 0.2.0 (2026-01-31)
- The first.

## 0.1.0

"""


def npm(folder: Path, name: str, *files: str, version: str = "0.2.0", **manifest: Any) -> release.Package:
    archive = folder / f"{name}.tgz"
    with tarfile.open(archive, "w:gz") as made:
        text = json.dumps({"name": name, "version": version, **manifest}).encode()
        for file in ("package.json", *files):
            entry = tarfile.TarInfo(f"package/{file}")
            entry.size = len(text)
            made.addfile(entry, io.BytesIO(text))
    return release.package(archive)


def test_archives_that_fit_together_have_no_fault(tmp_path: Path) -> None:
    addon = npm(tmp_path, "addon", "LICENSE", "NOTICE")
    whole = npm(tmp_path, "whole", "LICENSE", "NOTICE", optionalDependencies={"addon": "0.2.0"})
    assert list(release.faults([addon, whole], "0.2.0")) == []


def test_each_fault_names_its_archive(tmp_path: Path) -> None:
    old = npm(tmp_path, "old", "LICENSE", "NOTICE", version="0.1.0")
    bare = npm(tmp_path, "bare", "LICENSE")
    needs = npm(tmp_path, "needs", "LICENSE", "NOTICE", dependencies={"old": "0.2.0", "gone": "0.2.0"})
    assert list(release.faults([old, bare, needs], "0.2.0")) == [
        "old.tgz has version 0.1.0, Cargo.toml 0.2.0",
        "bare.tgz has no NOTICE",
        "needs needs old 0.2.0, which is built as 0.1.0",
        "needs needs the npm package gone, which is not built",
    ]


def test_an_entry_of_the_changelog_is_found_by_its_version() -> None:
    assert release.changes(CHANGELOG, "0.3.0") == ("unreleased", "### Added\n- Something.")
    assert release.changes(CHANGELOG, "0.2.0") == ("2026-01-31", "- The first.")
    assert release.changes(CHANGELOG, "0.1.0") == ("", ""), "a heading alone is no entry"
    assert release.changes(CHANGELOG, "0.2") == ("", "")


def test_licences_are_those_of_all_that_is_installed() -> None:
    found = release.installed_with(["rich>=14"])
    assert found["rich"] == "MIT"
    assert found["pygments"] == "BSD-2-Clause", "rich needs it"


def test_every_licence_of_an_expression_must_be_allowed() -> None:
    assert release.is_allowed(release.installed_with(["prometheus-client"])["prometheus-client"])
    assert not any(map(release.is_allowed, ("MIT AND GPL-3.0-only", "MIT OR GPL-3.0-only", "none named")))
