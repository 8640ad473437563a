"""Runs the shell examples of the documentation on a terminal, so that their output is what a reader sees.

As a script, it prints that output and passes on the exit code: tools/site/terminal.py COMMANDS
"""

from __future__ import annotations

import os
import pty
import subprocess
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

ROOT = Path(__file__).parents[2]
BIN = Path(os.environ["INSTALLED"], "bin") if "INSTALLED" in os.environ else Path(sys.executable).parent
"""The folder of `podstripe` and `python`. INSTALLED selects an environment of tools/install_wheel.py."""
ELLIPSIS = "...\n"
"""The line that stands for omitted output."""


def run(commands: str, folder: Path) -> subprocess.CompletedProcess[str]:
    """Runs shell commands with a colourless terminal of 120 columns as standard output. Stops at the first failure."""
    path = f"{BIN}{os.pathsep}{os.environ['PATH']}"
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("PODSTRIPE_")}
    settings = {"PATH": path, "COLUMNS": "120", "NO_COLOR": "1", "TERM": "xterm", "PYTHONIOENCODING": "utf-8"}
    reader, writer = pty.openpty()
    with (
        tempfile.TemporaryFile("w+", encoding="utf-8") as errors,
        subprocess.Popen(
            ["bash", "-e", "-c", commands],
            cwd=folder,
            env=inherited | settings,
            stdin=subprocess.DEVNULL,
            stdout=writer,
            stderr=errors,
        ) as process,
    ):
        os.close(writer)
        output = bytearray()
        # Linux reports the end of the output as an error.
        with suppress(OSError):
            while piece := os.read(reader, 65536):
                output += piece
        os.close(reader)
        code = process.wait()
        errors.seek(0)
        text = "".join(f"{line.rstrip()}\n" for line in output.decode().splitlines())
        return subprocess.CompletedProcess(commands, code, text, errors.read())


def prepare(folder: Path) -> None:
    """Makes an empty folder stand in for the root of the repository."""
    (folder / "examples").symlink_to(ROOT / "examples")
    (folder / "target").mkdir()


def abridge(output: str, head: int, tail: int = 0) -> str:
    """Returns the first `head` and last `tail` lines, with an ellipsis in place of the others."""
    lines = output.splitlines(keepends=True)
    if len(lines) <= head + tail:
        return output
    return "".join([*lines[:head], ELLIPSIS, *lines[len(lines) - tail :]])


def abridge_like(output: str, shown: str) -> str:
    """Returns the output with as many lines before and after an ellipsis as `shown` has, or whole if it has none."""
    lines = shown.splitlines(keepends=True)
    if ELLIPSIS not in lines:
        return output
    head = lines.index(ELLIPSIS)
    return abridge(output, head, len(lines) - head - 1)


if __name__ == "__main__":
    ended = run(sys.argv[1], Path.cwd())
    sys.stdout.buffer.write(ended.stdout.encode())
    sys.stderr.write(ended.stderr)
    sys.exit(ended.returncode)
