"""Describes the command's behaviour by the exit codes of the scripts in tests/compat/scripts.txt."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from surfaces import Facts

VERDICTS = (0, 1)
"""The exit codes that a gate relies on. A script that a release rejected with any other code may work later."""


def listed(text: str) -> Iterator[tuple[str, str]]:
    """Yields the folder and the text of each script."""
    folders: list[str] = []
    for line in text.splitlines():
        if line.startswith("["):
            folders = line.strip("[]").split()
        elif line and not line.startswith("#"):
            yield from ((folder, line) for folder in folders)


def name_of(folder: str, script: str) -> str:
    """Returns a script's name in the records."""
    return f"{Path(folder).name}$ {script}"


def exit_code(folder: Path, script: str) -> int:
    """Runs a script in a copy of a folder, without the user's settings."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PODSTRIPE_")}
    environment["PATH"] = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"
    with tempfile.TemporaryDirectory() as copy:
        shutil.copytree(folder, copy, dirs_exist_ok=True)
        ended = subprocess.run(["bash", "-c", script], cwd=copy, env=environment, input=b"", capture_output=True)
    # Python also exits with 1 if it cannot start the command, which must not pass for a finding.
    if b"Traceback" in ended.stderr:
        raise RuntimeError(f"{script}\n{ended.stderr.decode()}")
    return ended.returncode


def scripts(root: Path) -> Facts:
    """Yields the exit code of each script."""
    cases = list(listed((root / "tests/compat/scripts.txt").read_text(encoding="utf-8")))
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        codes = pool.map(lambda case: exit_code(root / case[0], case[1]), cases)
    for (folder, script), code in zip(cases, codes, strict=True):
        item = name_of(folder, script)
        yield item, "is listed"
        if code in VERDICTS:
            yield item, f"exits with {code}"
