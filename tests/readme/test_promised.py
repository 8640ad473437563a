"""The programs of the 0.7 manual still work, except those that have an upgrade step in the changelog."""

from __future__ import annotations

import re
import shutil
import tomllib
from dataclasses import dataclass, field
from pathlib import Path

import pytest
import static
import terminal
from runner import ROOT, run_lines

MANUAL = ROOT / "tests/compat/manual"


@dataclass(frozen=True)
class Program:
    """An entry of programs.toml."""

    language: str
    code: str
    needs: str = ""
    """What keeps the test from running it: a `cluster`, a `browser` or a `build`. It is then parsed or type-checked."""
    files: dict[str, str] = field(default_factory=dict)
    """The files that the reader has, each with the file of the repository that stands in for it."""
    status: int = 0
    silent: bool = False
    """Whether it prints nothing."""

    @property
    def is_compiled(self) -> bool:
        return self.language != "sh" and (bool(self.needs) or self.language not in ("python", "js"))

    def run(self, folder: Path) -> str:
        """Runs it, and returns how it has failed, or ""."""
        terminal.prepare(folder)
        for name, source in self.files.items():
            shutil.copy(ROOT / source, folder / name)
        ran = run_lines(self.language, self.code, folder)
        if ran.returncode != self.status:
            return f"it exits with {ran.returncode}, not {self.status}:\n{ran.stdout}{ran.stderr}"
        # A pipeline has only the status of its last command.
        if not ran.stdout and not self.silent:
            return f"it prints nothing:\n{ran.stderr}"
        # Reading a property that no longer exists is not an error in JavaScript.
        if self.language == "js" and "undefined" in ran.stdout:
            return f"it prints undefined:\n{ran.stdout}"
        return ""


def read(name: str) -> dict:
    return tomllib.loads((MANUAL / name).read_text(encoding="utf-8"))


PROGRAMS = {name: Program(**keys) for name, keys in read("programs.toml").items()}
UPGRADES: dict[str, str] = read("upgrades.toml")


@pytest.fixture(scope="module")
def typescript_project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    project = tmp_path_factory.mktemp("typescript")
    static.install_typescript(project)
    return project


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=[pytest.mark.compiled] * it.is_compiled) for name, it in PROGRAMS.items()]
)
def test_a_program_works_unless_it_has_an_upgrade_step(name: str, tmp_path: Path, request: pytest.FixtureRequest):
    program = PROGRAMS[name]
    if not program.needs:
        failure = program.run(tmp_path)
    elif program.language == "sh":
        failure = static.check_shell(program.code)
    elif program.language == "python":
        failure = static.check_python(program.code, tmp_path)
    else:
        failure = static.check_typescript(program.code, request.getfixturevalue("typescript_project"))
    if name in UPGRADES:
        assert failure, "the program works, so remove it from upgrades.toml"
    else:
        assert not failure, f"{program.code}\n{failure}"


def has_step(changelog: str, quote: str) -> bool:
    """Returns whether an "Upgrading" section of a release after 0.7.0 has these words."""
    newer = changelog[: changelog.index("\n## 0.7.0 ")]
    sections = re.findall(r"^### Upgrading.*?(?=^#{2,3} |\Z)", newer, re.M | re.S)
    return len(quote.split()) >= 3 and any(" ".join(quote.split()) in " ".join(it.split()) for it in sections)


def test_each_upgrade_names_a_program_and_quotes_its_step():
    changelog = (ROOT / "CHANGELOG.md").read_text(encoding="utf-8")
    assert UPGRADES.keys() - PROGRAMS.keys() == set()
    assert [name for name, quote in UPGRADES.items() if not has_step(changelog, quote)] == []


def test_only_a_new_upgrade_step_counts():
    changelog = (
        "\n## Unreleased\n### Upgrading\nPass the\n  racks.\n### Added\nA new option.\n"
        "## 0.7.0 (2027-01-08)\n### Upgrading to 0.7\nRead the finding.\n"
    )
    quotes = ("Pass the racks", "Pass", "A new option", "Read the finding")
    assert [quote for quote in quotes if has_step(changelog, quote)] == ["Pass the racks"]


@pytest.mark.parametrize(
    ("code", "reason"),
    [
        ("podstripe audit &&\npodstripe inspect", "no command inspect"),
        ("list=$(podstripe place \\\n  --topic a --shuffle) && true", "--shuffle"),
        ("podstripe audit --fail-on sometimes", "sometimes"),
        ("make -C /path/to/podstripe tarballs", "no target tarballs"),
        ('pip install ".[cli,gui]"', "no extra gui"),
    ],
)
def test_a_command_line_that_would_be_rejected_is_found(code: str, reason: str):
    assert reason in static.check_shell(code).partition(": ")[2]


@pytest.mark.parametrize(
    ("language", "code", "reason"),
    [
        ("python", "from podstripe import unload", "exits with 1"),
        ("sh", "podstripe inspect | cut -c 1-120", "prints nothing"),
        ("js", 'import { load } from "podstripe"; console.log(load([{ id: 1, rack: null }]).size);', "undefined"),
    ],
)
def test_a_broken_program_is_found(language: str, code: str, reason: str, tmp_path: Path):
    assert reason in Program(language, code).run(tmp_path)


@pytest.mark.compiled
def test_an_unknown_name_is_found_without_a_cluster(tmp_path: Path, typescript_project: Path):
    python = "from podstripe.kafka import publish\npublish(object(), hurry=True).nodes\n"
    assert all(f'"{name}"' in static.check_python(python, tmp_path) for name in ("hurry", "nodes"))
    python = "from podstripe.kafka import apply\napply(eval('admin'), None, 'journal', hurry=True)\n"
    assert static.check_python(python, tmp_path) == 'apply has no option "hurry"'
    script = 'import { load } from "podstripe/kafka";\n(await load({ createTopics() {} }, { hurry: true })).nodes;\n'
    assert all(f"'{name}'" in static.check_typescript(script, typescript_project) for name in ("hurry", "nodes"))
