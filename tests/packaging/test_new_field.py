"""A new field of an answer is named in four places: the core's struct, the Python type, the TypeScript type and a test.

A copy of the sources gets a made-up field. Python and JSON text then show it, though nothing else was told of it.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]
# Where the field is named: what a line is, and what it becomes.
NAMED = {
    "core/src/analysis/audit.rs": (
        "pub struct RackSpread {",
        "pub struct RackSpread {\n    /// Made up.\n    pub made_up: u64,",
    ),
    "bindings-python/python/podstripe/_audit_types.py": (
        "    narrow: int | None",
        "    narrow: int | None\n    made_up: int",
    ),
    "bindings-wasm/index.d.ts": ("; narrow: number | null }", "; narrow: number | null; madeUp: number }"),
}
AUDIT = """
import json, podstripe
found = podstripe.audit([{"id": 1}], {"topics": [{"name": "t", "partitions": [{"partition": 0, "replicas": [1]}]}]})
print(found.racks.made_up, json.loads(found.to_json())["racks"]["madeUp"])
"""


def with_field(folder: Path) -> None:
    """Copies what is compiled, and names the field."""
    for name in ("Cargo.toml", "Cargo.lock", "README.md"):
        shutil.copy(ROOT / name, folder)
    members = (
        "core",
        "bindings-node",
        "bindings-python",
        "bindings-wasm",
        "examples/rust",
        "tests/conformance",
        "tests/live/draws",
        "tools",
    )
    for member in members:
        shutil.copytree(
            ROOT / member,
            folder / member,
            ignore=shutil.ignore_patterns("node_modules", "target", "*.so", "__pycache__"),
        )
    for file, (line, changed) in NAMED.items():
        text = (folder / file).read_text()
        assert text.count(line) == 1
        (folder / file).write_text(text.replace(line, changed))


def test_a_new_field_of_a_report_reaches_python_and_json(tmp_path: Path) -> None:
    with_field(tmp_path)
    target = ROOT / "target/new-field"
    build = ["cargo", "build", "--quiet", "--locked", "-p", "podstripe-python", "--features", "pyo3/extension-module"]
    subprocess.run(build, cwd=tmp_path, check=True, env={**os.environ, "CARGO_TARGET_DIR": str(target)})
    package = tmp_path / "bindings-python/python"
    library = "lib_native.dylib" if sys.platform == "darwin" else "lib_native.so"
    shutil.copy(target / "debug" / library, package / "podstripe/_native.abi3.so")
    ran = subprocess.run(
        [sys.executable, "-c", AUDIT], env={**os.environ, "PYTHONPATH": str(package)}, capture_output=True, text=True
    )
    assert ran.stdout.split() == ["0", "0"], ran.stderr
