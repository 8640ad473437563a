"""A missing toolchain gives one line that says what to install."""

import shutil
import subprocess
from pathlib import Path

import pytest


@pytest.mark.parametrize(
    ("tool", "advice"),
    [
        ("rust", "rustup"),
        ("python", "Python 3.11"),
        ("node", "Node.js 20"),
        ("java", "JDK 17"),
        ("chromium", "CHROMIUM"),
    ],
)
def test_a_missing_tool(tool, advice, tmp_path):
    command = [shutil.which("bash"), Path(__file__).with_name("need"), tool]
    ran = subprocess.run(command, env={"PATH": str(tmp_path)}, capture_output=True, text=True)
    (line,) = ran.stderr.splitlines()
    assert ran.returncode == 1 and advice in line and "install" in line
