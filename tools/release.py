"""Lists what would be published where, with the commands that publish it, and fails if something is wrong with it.

It reads the archives that `make release-check` has built, copies them to dist/publish, and uploads nothing.
"""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
import tarfile
import tomllib
import zipfile
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from importlib.metadata import PackageMetadata, distribution
from pathlib import Path
from typing import Any

from packaging.requirements import Requirement

ROOT = Path(__file__).parents[1]
CRATES = ("podstripe-placement", "podstripe-snapshot", "podstripe")
PLATFORM_PACKAGES = "podstripe-node-[a-z]*.tgz"
# Relative to dist. The podstripe-node in dist itself is for tarball installs, and depends on no platform's package.
NPM_PACKAGES = ("podstripe", "addons/podstripe-node", "podstripe-elements")
# The release workflow uploads this folder.
STAGED = "dist/publish"
# crates.io takes no more.
LIMIT = 10 * 1024 * 1024
# Of what pip installs beside the package. They ask for their notice alone; the Rust crates are judged by deny.toml.
LICENCES = {"Apache-2.0", "BSD-2-Clause", "BSD-3-Clause", "ISC", "MIT", "MIT-0", "PSF-2.0"}
# What npm packages need that is not ours: under the BSD and MIT licences.
FOREIGN = {"lit", "react", "@types/react"}
# Packages without a licence expression name it in words.
IN_WORDS = {"MIT License": "MIT", "ISC License (ISCL)": "ISC"}
# "BSD License" does not say which one. The licence files of these packages have three clauses.
THREE_CLAUSE_BSD = {"lz4", "python-snappy"}


@dataclass(frozen=True)
class Package:
    """An archive, and what it says of itself."""

    registry: str
    file: Path
    name: str
    version: str
    files: frozenset[str]
    # Of npm alone.
    manifest: dict[str, Any]


def contents(archive: Path) -> dict[str, bytes]:
    if archive.suffix == ".whl":
        with zipfile.ZipFile(archive) as wheel:
            return {name: wheel.read(name) for name in wheel.namelist()}
    with tarfile.open(archive) as files:
        members = (member for member in files if member.isfile())
        return {member.name: read.read() for member in members if (read := files.extractfile(member))}


def package(archive: Path) -> Package:
    files = contents(archive)
    names = frozenset(Path(name).name for name in files)

    def text(pattern: str) -> str:
        (name,) = (name for name in files if re.fullmatch(pattern, name))
        return files[name].decode()

    if archive.suffix == ".crate":
        manifest = tomllib.loads(text(r"[^/]+/Cargo\.toml"))["package"]
        return Package("crates.io", archive, manifest["name"], manifest["version"], names, {})
    if archive.suffix == ".tgz":
        manifest = json.loads(text(r"package/package\.json"))
        return Package("npm", archive, manifest["name"], manifest["version"], names, manifest)
    described = text(r"[^/]+\.dist-info/METADATA" if archive.suffix == ".whl" else r"[^/]+/PKG-INFO")
    name, version = (re.findall(rf"^{field}: (.+)$", described, re.MULTILINE)[0] for field in ("Name", "Version"))
    return Package("PyPI", archive, name, version, names, {})


def archives(root: Path, version: str) -> list[Path]:
    """All that is published, in the order in which it must be: what others need comes first."""
    dist = root / "dist"
    return [
        *(root / f"target/crates/package/{crate}-{version}.crate" for crate in CRATES),
        *sorted((dist / "wheels").glob("*.whl")),
        dist / f"podstripe-{version}.tar.gz",
        *sorted((dist / "addons").glob(PLATFORM_PACKAGES)),
        *(dist / f"{name}-{version}.tgz" for name in NPM_PACKAGES),
    ]


def faults(packages: list[Package], version: str) -> Iterator[str]:
    """What is wrong with the archives."""
    for found in packages:
        if found.version != version:
            yield f"{found.file.name} has version {found.version}, Cargo.toml {version}"
        for name in sorted({"LICENSE", "NOTICE"} - found.files):
            yield f"{found.file.name} has no {name}"
        if (size := found.file.stat().st_size) > LIMIT:
            yield f"{found.file.name} has {size} bytes, more than {LIMIT}"
    npm = {found.name: found for found in packages if found.registry == "npm"}
    for found in npm.values():
        for kind in ("dependencies", "optionalDependencies", "peerDependencies"):
            for name, wanted in found.manifest.get(kind, {}).items():
                if name in FOREIGN:
                    continue
                if name not in npm:
                    yield f"{found.name} needs the npm package {name}, which is not built"
                elif wanted != npm[name].version:
                    yield f"{found.name} needs {name} {wanted}, which is built as {npm[name].version}"


def licence(described: PackageMetadata) -> str:
    if "License-Expression" in described:
        return described["License-Expression"]
    classifiers: list[str] = described.get_all("Classifier", [])
    words = [line.rpartition(" :: ")[2] for line in classifiers if line.startswith("License")]
    if words == ["BSD License"] and described["Name"] in THREE_CLAUSE_BSD:
        return "BSD-3-Clause"
    return " AND ".join(IN_WORDS.get(word, word) for word in words) or "none named"


def is_allowed(expression: str) -> bool:
    """Whether every licence in an SPDX expression is allowed."""
    return set(re.split(" OR | AND ", expression)) <= LICENCES


def installed_with(requirements: Iterable[str]) -> dict[str, str]:
    """The licence of each package that pip installs for these requirements, from this environment."""
    found: dict[str, str] = {}
    waiting = [Requirement(line) for line in requirements]
    while waiting:
        wanted = waiting.pop()
        if wanted.name in found or (wanted.marker and not wanted.marker.evaluate({"extra": ""})):
            continue
        installed = distribution(wanted.name)
        found[wanted.name] = licence(installed.metadata)
        waiting += [Requirement(line) for line in installed.requires or []]
    return found


def python_dependencies(root: Path) -> dict[str, str]:
    project = tomllib.loads((root / "bindings-python/pyproject.toml").read_text())["project"]
    extras = project["optional-dependencies"].values()
    return installed_with([*project["dependencies"], *(line for extra in extras for line in extra)])


def changes(changelog: str, version: str) -> tuple[str, str]:
    """What the heading of a version says after it, and its entry. Both are empty if there is none."""
    entry = re.search(rf"^## {re.escape(version)}(?!\S)(.*)$\n((?:(?!## ).*\n?)*)", changelog, re.MULTILINE)
    return (entry[1].strip(" ()"), entry[2].strip()) if entry else ("", "")


def table(packages: list[Package], root: Path) -> Iterator[str]:
    width = max(len(found.name) for found in packages)
    for found in packages:
        size = f"{found.file.stat().st_size / 1024:,.0f} KB"
        yield f"{found.registry:9}  {found.name:{width}}  {size:>8}  {found.file.relative_to(root)}"


def stage(packages: list[Package], folder: Path) -> None:
    """Copies the archives for PyPI and npm to a folder each. The npm archives are numbered in publishing order."""
    for number, found in enumerate(packages):
        if found.registry == "crates.io":
            continue
        name = f"{number:02}-{found.file.name}" if found.registry == "npm" else found.file.name
        (folder / found.registry.lower()).mkdir(parents=True, exist_ok=True)
        shutil.copy(found.file, folder / found.registry.lower() / name)


def commands() -> list[str]:
    return [
        f"cargo publish {' '.join(f'-p {crate}' for crate in CRATES)}",
        f".venv/bin/twine upload {STAGED}/pypi/*",
        f'for file in ./{STAGED}/npm/*.tgz; do npm publish "$file"; done',
    ]


def main() -> int:
    version = subprocess.run([ROOT / "tools/version"], check=True, capture_output=True, text=True).stdout.strip()
    shutil.rmtree(ROOT / STAGED, ignore_errors=True)
    expected = archives(ROOT, version)
    packages = [package(file) for file in expected if file.exists()]
    wrong = [f"{file.relative_to(ROOT)} is not built" for file in expected if not file.exists()]
    wrong += faults(packages, version)
    licences = python_dependencies(ROOT)
    rejected = [name for name, named in licences.items() if not is_allowed(named)]
    wrong += [f"{name} has the licence {licences[name]}" for name in rejected]
    date, entry = changes((ROOT / "CHANGELOG.md").read_text(), version)
    if not entry:
        wrong.append(f"CHANGELOG.md has no entry for {version}")

    print(f"podstripe {version}: {len(packages)} archives. Nothing has been uploaded.\n")
    print(*table(packages, ROOT), sep="\n")
    print(f"\nLicences of what pip installs for the extras: {', '.join(sorted(set(licences.values())))}")
    if wrong:
        print("\nNot ready:", *wrong, sep="\n  ")
        return 1
    if date == "unreleased":
        print(f"\nCHANGELOG.md calls {version} unreleased: replace that by the date before publishing.")
    stage(packages, ROOT / STAGED)
    print(f"\nTo publish, push the tag v{version}. To publish by hand:", *commands(), sep="\n  ")
    print("\nThe Go and JVM modules are not published: `make install-go` and `make install-jvm` install them.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
