"""The crates as they are published: what is in them, what they say of themselves, and that they build from it."""

from __future__ import annotations

import json
import re
import subprocess
import tempfile
from pathlib import Path
from typing import Any

import pytest

ROOT = Path(__file__).parents[2]
CRATES = {
    "podstripe-placement": ROOT / "core/placement",
    "podstripe-snapshot": ROOT / "core/snapshot",
    "podstripe": ROOT / "core",
}
# Made by cargo.
CARGOS_OWN = {".cargo_vcs_info.json", "Cargo.lock", "Cargo.toml", "Cargo.toml.orig"}


def cargo(*arguments: str) -> str:
    ran = subprocess.run(["cargo", *arguments], cwd=ROOT, capture_output=True, text=True)
    assert ran.returncode == 0, ran.stderr
    return ran.stdout


def described() -> dict[str, dict[str, Any]]:
    metadata = json.loads(cargo("metadata", "--format-version", "1", "--no-deps", "--locked"))
    return {package["name"]: package for package in metadata["packages"]}


@pytest.mark.parametrize("crate", CRATES)
def test_a_crate_holds_its_sources_and_what_a_reader_needs(crate: str) -> None:
    listed = set(cargo("package", "--list", "--allow-dirty", "--locked", "-p", crate).split())
    folder = CRATES[crate]
    sources = {str(file.relative_to(folder)) for file in (folder / "src").rglob("*.rs")}
    assert listed == CARGOS_OWN | sources | {"LICENSE", "NOTICE", "README.md"}


@pytest.mark.release
def test_the_crates_build_from_what_is_published() -> None:
    packages = [option for crate in CRATES for option in ("-p", crate)]
    # Cargo caches a packaged dependency by version and target folder, so a reused folder would test old sources.
    with tempfile.TemporaryDirectory() as target:
        cargo("package", "--quiet", "--allow-dirty", "--locked", "--target-dir", target, *packages)


def test_only_these_crates_are_published_and_they_describe_themselves() -> None:
    packages = described()
    # An empty list of registries is `publish = false`.
    assert {name for name, package in packages.items() if package["publish"] != []} == set(CRATES)
    for name in CRATES:
        package = packages[name]
        assert package["documentation"] == f"https://docs.rs/{name}"
        assert package["license"] == "Apache-2.0" and package["readme"] == "README.md"
        assert package["description"] and package["keywords"] and package["categories"]


@pytest.mark.parametrize("readme", ["core/README.md", "core/placement/README.md", "bindings-python/README.md"])
def test_a_readme_names_the_oldest_rust_that_is_checked(readme: str) -> None:
    (needed,) = re.findall(r"[Nn]eeds Rust (\d+\.\d+)", (ROOT / readme).read_text())
    assert needed == described()["podstripe"]["rust_version"]


@pytest.mark.parametrize("folder", [*CRATES.values(), ROOT / "bindings-python"], ids=lambda folder: folder.name)
@pytest.mark.parametrize("name", ["LICENSE", "NOTICE"])
def test_each_package_has_the_same_licence_and_notice(folder: Path, name: str) -> None:
    assert (folder / name).read_bytes() == (ROOT / name).read_bytes()


def test_the_notice_names_each_compiled_in_library_that_asks_for_it() -> None:
    tree = ["--edges", "normal,no-proc-macro", "--target", "all", "--prefix", "none", "--format", "{p}|{l}"]
    bindings = [option for name in ("node", "python", "wasm") for option in ("-p", f"podstripe-{name}")]
    licences = {
        line.split()[0]: line.split("|")[1] for line in cargo("tree", "--locked", *bindings, *tree).split("\n") if line
    }
    # The Apache License is in each package. The other two ask for nothing in compiled code.
    free = r"\b(Apache-2\.0|BSL-1\.0|Unlicense)\b"
    asking = {name for name, licence in licences.items() if not re.search(free, licence)}
    notice = (ROOT / "NOTICE").read_text()
    listed = re.findall(r"^  (\S+(?:, \S+)*) +(?:Copyright|by) .* (?:MIT|ISC)$", notice, re.MULTILINE)
    # birpc is the JavaScript library that tools/wasm-package copies.
    assert {name for names in listed for name in names.split(", ")} == asking | {"birpc"}
