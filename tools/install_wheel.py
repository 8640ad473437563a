"""Installs a wheel with all its extras into a new environment, as a user does: without constraints.txt."""

from __future__ import annotations

import argparse
import os
import re
import subprocess
import sys
import tomllib
import venv
from pathlib import Path

ROOT = Path(__file__).parents[1]
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
EXTRAS: dict[str, list[str]] = PROJECT["optional-dependencies"]


def lowest(requirement: str) -> str:
    """Returns a requirement for exactly the lowest version that another one allows."""
    found = re.match(r"([\w-]+)>=([\d.]+)", requirement)
    if found is None:
        sys.exit(f"{requirement} has no lower bound")
    return f"{found[1]}=={found[2]}"


def install(wheel: Path, folder: Path, versions: str) -> None:
    """Replaces the folder with the environment."""
    wanted = [f"{wheel}[{','.join(EXTRAS)}]"]
    if versions == "lowest":
        wanted += [lowest(requirement) for extra in EXTRAS.values() for requirement in extra]
    venv.create(folder, clear=True, symlinks=True)
    pip = [sys.executable, "-m", "pip", "--python", str(folder / "bin/python")]
    environment = {name: value for name, value in os.environ.items() if name not in ("PIP_CONSTRAINT", "PYTHONPATH")}
    subprocess.run([*pip, "install", "-q", "--no-compile", *wanted], env=environment, check=True)
    subprocess.run([*pip, "freeze", "--exclude", "podstripe"], env=environment, check=True)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("wheel", type=Path)
    parser.add_argument("folder", type=Path)
    parser.add_argument("versions", choices=("newest", "lowest"), help="the versions of the dependencies")
    install(**vars(parser.parse_args()))
