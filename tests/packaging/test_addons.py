"""The npm package of each platform has an addon that loads there."""

from __future__ import annotations

import json
import re
import tarfile
from pathlib import Path

import binaries
import pytest

ROOT = Path(__file__).parents[2]
NEEDED = json.loads((ROOT / "bindings-node/package.json").read_text())["optionalDependencies"]
PLATFORMS = [name.removeprefix("podstripe-node-") for name in NEEDED]
# Node looks for it in what it loads.
ENTRY = "napi_register_module_v1"
MACHINES = {"x64": "x86_64", "arm64": "aarch64"}


def addon(platform: str) -> bytes:
    (archive,) = (ROOT / "dist/addons").glob(f"podstripe-node-{platform}-*.tgz")
    with tarfile.open(archive) as files:
        read = files.extractfile(f"package/podstripe.{platform}.node")
        assert read is not None
        return read.read()


def test_there_is_a_package_for_every_platform_and_no_other() -> None:
    built = [re.sub(r"-[^-]+$", "", archive.name) for archive in (ROOT / "dist/addons").iterdir()]
    assert sorted(built) == sorted([*NEEDED, "podstripe-node"])


@pytest.mark.parametrize("platform", [platform for platform in PLATFORMS if platform.startswith("linux")])
def test_linux_has_what_the_addon_needs(platform: str) -> None:
    _, cpu, library = platform.split("-")
    binary = binaries.elf(addon(platform), MACHINES[cpu], ENTRY)
    if library == "gnu":
        binaries.needs_no_newer_glibc(binary, (2, 17))
    else:
        binaries.needs_musl_alone(binary)


def test_musl_has_every_symbol_but_those_of_node(tmp_path: Path) -> None:
    (cpu,) = (cpu for cpu, machine in MACHINES.items() if machine == binaries.musl_machine()[1])
    library = tmp_path / "podstripe.node"
    library.write_bytes(addon(f"linux-{cpu}-musl"))
    missing = binaries.missing_in_musl(library)
    assert "napi_create_function" in missing, missing
    binaries.assert_all(missing, r"napi_\w+")


@pytest.mark.parametrize(("cpu", "machine", "oldest"), [("x64", "x86_64", (10, 12)), ("arm64", "arm64", (11, 0))])
def test_macos_has_what_the_addon_needs(cpu: str, machine: str, oldest: tuple[int, int]) -> None:
    binaries.mach_o(addon(f"darwin-{cpu}"), machine, oldest, ENTRY)


def test_windows_has_what_the_addon_needs() -> None:
    # Nothing of Node's is linked: the addon asks the running program, whatever its name.
    assert binaries.pe(addon("win32-x64-gnu"), ENTRY) == []
