"""tools/release.py finds what is wrong with the archives, the changelog and the licences."""

from __future__ import annotations

import io
import json
import re
import shutil
import subprocess
import tarfile
from pathlib import Path
from typing import Any

import pytest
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


def test_staged_npm_archives_sort_in_publishing_order(tmp_path):
    names = [f"package-{letter}" for letter in "kjihgfedcba"]
    wheel = tmp_path / "a-1-py3-none-any.whl"
    wheel.touch()
    others = [release.Package(registry, wheel, "a", "1", frozenset(), {}) for registry in ("crates.io", "PyPI")]
    release.stage([*others, *(npm(tmp_path, name) for name in names)], tmp_path / "publish")
    assert [release.package(file).name for file in sorted(tmp_path.glob("publish/npm/*"))] == names
    assert list(tmp_path.glob("publish/*/*.whl")) == [tmp_path / "publish/pypi" / wheel.name]


@pytest.mark.parametrize(
    ("version", "tag", "error"),
    [
        ("0.2.0", "v0.2.0", ""),
        ("0.2.0", "v0.2.1", "the tag is v0.2.1, but Cargo.toml has version 0.2.0\n"),
        ("0.2.0", "v0.2.0", "CHANGELOG.md has unreleased changes, which are not part of 0.2.0\n"),
        ("0.3.0", "v0.3.0", "CHANGELOG.md has no heading '## 0.3.0 (YYYY-MM-DD)'\n"),
    ],
)
def test_a_tag_must_name_a_dated_version(tmp_path, version, tag, error):
    (tmp_path / "tools").mkdir()
    for name in ("tools/check-tag", "tools/version"):
        shutil.copy(release.ROOT / name, tmp_path / name)
    (tmp_path / "Cargo.toml").write_text(f'version = "{version}"\n')
    (tmp_path / "CHANGELOG.md").write_text("## Unreleased\n" * ("unreleased changes" in error) + CHANGELOG)
    ended = subprocess.run([tmp_path / "tools/check-tag", tag], capture_output=True, text=True)
    assert (ended.returncode, ended.stderr) == (1 if error else 0, error)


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


def test_every_workflow_runs_make_on_a_node_that_the_live_tests_accept():
    root = Path(__file__).parents[1]
    needed = int(re.search(r"nodejs>=(\d+)", (root / "tools/node-current").read_text())[1])
    workflows = "".join(path.read_text() for path in (root / ".github").rglob("*.yml"))
    assert min(map(int, re.findall(r"node-version: (\d+)", workflows))) >= needed
