"""The examples of the library print the same in each language, and the pages name only commands that work."""

from __future__ import annotations

import re

import pytest
from runner import ROOT, run, run_program

README = (ROOT / "README.md").read_text(encoding="utf-8")
LIBRARY = (ROOT / "docs/library.md").read_text(encoding="utf-8").partition("## Examples in Python")[0]


@pytest.mark.parametrize("name", re.findall(r"^\[.+\]\(\.\./(.+)\)$", LIBRARY, re.M))
def test_each_language_prints_the_same(name: str) -> None:
    shown = re.search(r"^(?:Both|All three) print:\n\n```text\n(.*?)^```$", LIBRARY.partition(name)[2], re.M | re.S)
    assert shown
    assert run_program(name).stdout == shown[1]


def test_nothing_suggests_installing_from_a_registry() -> None:
    by_name = r"""(pip install|npm install|cargo add)\s+["']?podstripe[\w\[\],-]*+(?! @ | --git )"""
    files = run("git", "ls-files", "*.md", "*.py", "*.js", "*.ts", "*.rs", "*.sh").stdout.splitlines()
    assert "README.md" in files
    assert [name for name in files if re.search(by_name, (ROOT / name).read_text(encoding="utf-8"))] == []


def test_readme_names_the_commands_that_the_makefile_has() -> None:
    makefile = (ROOT / "Makefile").read_text(encoding="utf-8")
    for target in re.findall(r"^make ([a-z-]+)|`make ([a-z-]+)", README, re.M):
        assert re.search(rf"^{''.join(target)}:", makefile, re.M), f"make {''.join(target)}"
