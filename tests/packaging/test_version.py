"""The version stands in Cargo.toml. All else takes it from there."""

from __future__ import annotations

import json
import re
import subprocess
import tomllib
from pathlib import Path
from typing import Any

import pytest

ROOT = Path(__file__).parents[2]
CARGO = tomllib.loads((ROOT / "Cargo.toml").read_text())["workspace"]
VERSION: str = CARGO["package"]["version"]
TRACKED = subprocess.run(["git", "ls-files"], cwd=ROOT, check=True, capture_output=True, text=True).stdout.split("\n")
# Lock files follow by themselves; the changelog has every version.
OWN_WAY = r"(.*/)?(Cargo|package-lock)\.(lock|json)|CHANGELOG\.md"


def manifest(source: str, folder: Path, *platform: str) -> dict[str, Any]:
    subprocess.run(["node", "tools/npm-manifest.mjs", source, folder, *platform], cwd=ROOT, check=True)
    made: dict[str, Any] = json.loads((folder / "package.json").read_text())
    return made


def test_the_tool_prints_it() -> None:
    assert subprocess.run([ROOT / "tools/version"], capture_output=True, text=True).stdout == f"{VERSION}\n"


def test_the_published_crates_agree() -> None:
    assert {CARGO["dependencies"][f"podstripe-{part}"]["version"] for part in ("placement", "snapshot")} == {VERSION}


def test_no_other_file_has_a_copy() -> None:
    copy = re.compile(
        rf"podstripe[^\n]{{0,40}}\b{re.escape(VERSION)}\b|^\s*\"?version\"?\s*[=:]\s*\"[\d.]+\"", re.MULTILINE
    )
    texts = (name for name in TRACKED if re.search(r"\.(toml|json|md|py|mjs|js|ts|html|yml)$", name))
    found = [name for name in texts if not re.fullmatch(OWN_WAY, name) and copy.search((ROOT / name).read_text())]
    assert found == ["Cargo.toml", "bindings-wasm/package.json", "package.json"]


def test_the_npm_manifests_for_installing_from_source_agree() -> None:
    root, binding = (json.loads((ROOT / folder / "package.json").read_text()) for folder in (".", "bindings-wasm"))
    assert root | {"scripts": None} == binding | {"scripts": None}
    assert root["version"] == VERSION


def test_the_python_manifests_agree() -> None:
    root = tomllib.loads((ROOT / "pyproject.toml").read_text().replace("bindings-python/", ""))
    binding = tomllib.loads((ROOT / "bindings-python/pyproject.toml").read_text())
    assert (root["build-system"], root["project"]) == (binding["build-system"], binding["project"])
    assert root["tool"]["maturin"] == binding["tool"]["maturin"] | {"manifest-path": "Cargo.toml", "profile": "source"}


@pytest.mark.parametrize("source", ["bindings-wasm/package.json", "bindings-node/package.json"])
def test_an_npm_package_gets_it_when_it_is_built(source: str, tmp_path: Path) -> None:
    made = manifest(source, tmp_path)
    assert made["version"] == VERSION
    needed = {**made.get("dependencies", {}), **made.get("optionalDependencies", {})}
    assert set(needed.values()) <= {VERSION}


@pytest.mark.parametrize("platform", [(), ("darwin-arm64",)])
def test_an_npm_package_built_by_a_workflow_names_its_repository(platform, tmp_path, monkeypatch):
    monkeypatch.setenv("GITHUB_SERVER_URL", "https://example.com")
    monkeypatch.setenv("GITHUB_REPOSITORY", "owner/name")
    made = manifest("bindings-node/package.json", tmp_path, *platform)
    assert made["repository"] == {"type": "git", "url": "git+https://example.com/owner/name.git"}
    monkeypatch.delenv("GITHUB_REPOSITORY")
    assert "repository" not in manifest("bindings-node/package.json", tmp_path, *platform)


@pytest.mark.parametrize(
    ("platform", "machine"),
    [
        ("linux-arm64-musl", {"os": ["linux"], "cpu": ["arm64"], "libc": ["musl"]}),
        ("linux-x64-gnu", {"os": ["linux"], "cpu": ["x64"], "libc": ["glibc"]}),
        ("darwin-arm64", {"os": ["darwin"], "cpu": ["arm64"]}),
        ("win32-x64-gnu", {"os": ["win32"], "cpu": ["x64"]}),
    ],
)
def test_the_package_of_an_addon_says_where_it_fits(
    platform: str, machine: dict[str, list[str]], tmp_path: Path
) -> None:
    made = manifest("bindings-node/package.json", tmp_path, platform)
    assert (made["name"], made["version"]) == (f"podstripe-node-{platform}", VERSION)
    assert made["main"] == f"./podstripe.{platform}.node"
    assert {name: made[name] for name in ("os", "cpu", "libc") if name in made} == machine
    whole = json.loads((ROOT / "bindings-node/package.json").read_text())
    assert made["name"] in whole["optionalDependencies"]


def test_a_dependency_before_its_first_major_version_has_an_upper_bound() -> None:
    extras = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["optional-dependencies"]
    unstable = [it for requirements in extras.values() for it in requirements if ">=0." in it]
    assert unstable and [it for it in unstable if not re.search(r",<0\.\d+$", it)] == []
