"""The table of suites agrees with the Makefile and the documentation, and selects the suites of a change."""

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest
import suites

ROOT = Path(__file__).parents[1]
SUITES = suites.all_suites()
NAMES = [suite.name for suite in SUITES]
RULES = "".join((ROOT / name).read_text() for name in ("Makefile", "tools/build.mk", "tools/suites.mk"))
HELP = (ROOT / "tools/make-help.txt").read_text()


def git(*arguments, cwd=ROOT):
    identity = ["-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
    return subprocess.run(["git", *identity, *arguments], cwd=cwd, check=True, capture_output=True, text=True).stdout


def script(*arguments, cwd=ROOT):
    return subprocess.run([sys.executable, suites.__file__, *arguments], cwd=cwd, capture_output=True, text=True)


@pytest.fixture
def clone(tmp_path):
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/tutorial.md").write_text("Start here.\n")
    (tmp_path / "Makefile").write_text("suite-manual:\n\t@false\nsuite-tutorial:\n\t@echo ran the tutorial\n")
    git("init", cwd=tmp_path)
    git("add", ".", cwd=tmp_path)
    git("commit", "-m", "Start", cwd=tmp_path)
    return tmp_path


def test_every_suite_has_a_target_a_line_of_help_and_a_row_in_the_guide():
    assert re.findall(r"^suite-([a-z-]+):", RULES, re.M) == NAMES
    assert " ".join(NAMES) in " ".join(HELP.split())
    assert re.findall(r"^\| `suite-([a-z-]+)`", (ROOT / "CONTRIBUTING.md").read_text(), re.M) == NAMES


def test_github_runs_every_suite_in_one_of_its_workflows():
    kinds = {"pull-request": "ci.yml", "nightly": "long.yml"}
    assert [name for kind in kinds for name in json.loads(script("--matrix", kind).stdout)] == NAMES
    for kind, workflow in kinds.items():
        assert f"when: {kind}" in (ROOT / ".github/workflows" / workflow).read_text()


def test_every_pattern_matches_a_file():
    files = git("ls-files").splitlines()
    assert [it for suite in SUITES for it in suite.files if not suites.Suite("", [it]).cause(files)] == []


def test_the_help_fits_one_screen_and_names_only_targets():
    lines = HELP.splitlines()
    assert len(lines) < 24 and max(map(len, lines)) < 80
    named = [name for line in re.findall(r"^  ([a-z-]+(?:, [a-z-]+)*)", HELP, re.M) for name in line.split(", ")]
    assert len(named) > 20 and [it for it in named if not re.search(rf"^{it}:", RULES, re.M)] == []


@pytest.mark.parametrize("folder", ["tools", "tests"])
def test_the_readme_of_a_folder_names_every_entry(folder):
    entries = {path.split("/")[1] for path in git("ls-files", folder).splitlines()} - {"README.md"}
    named = {name.rstrip("/") for name in re.findall(r"`([^`]+)`", (ROOT / folder / "README.md").read_text())}
    assert entries - named == set()


def test_nothing_runs_without_a_change(clone):
    ended = script("--changed-since", "HEAD", cwd=clone)
    assert ended.returncode == 0 and ended.stdout.startswith("No change since HEAD bears on a suite.")


def test_new_files_and_the_old_path_of_a_moved_one_count(clone):
    git("mv", "docs/tutorial.md", "start.txt", cwd=clone)
    git("commit", "-m", "Move", cwd=clone)
    (clone / "examples/go").mkdir(parents=True)
    (clone / "examples/go/new file.go").touch()
    assert script("--changed-since", "HEAD~1", "--list", cwd=clone).stdout.splitlines() == [
        "suite-hosts          examples/go/new file.go",
        "suite-manual         docs/tutorial.md",
        "suite-tutorial       docs/tutorial.md",
    ]


def test_a_failed_suite_fails_the_run_and_the_others_still_run(clone):
    (clone / "docs/tutorial.md").write_text("Changed.\n")
    ended = script("--changed-since", "HEAD", cwd=clone)
    assert ended.returncode == 1 and "ran the tutorial" in ended.stdout
    assert re.search(r"manual .* FAILED\ntutorial .* passed\n", ended.stdout)


def test_an_unknown_base_is_an_error(clone):
    ended = script("--changed-since", "mian", cwd=clone)
    assert ended.returncode == 1 and "cannot compare with mian" in ended.stderr
