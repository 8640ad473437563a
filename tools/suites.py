"""Selects suites from tools/suites.toml, runs them one after another, and prints the time of each."""

from __future__ import annotations

import argparse
import json
import subprocess
import sys
import time
import tomllib
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path

TABLE = Path(__file__).with_suffix(".toml")


@dataclass(frozen=True)
class Suite:
    """A row of the table."""

    name: str
    files: list[str]
    nightly: bool = False

    def cause(self, changed: list[str]) -> str | None:
        """Returns the first of these paths that bears on the suite."""
        for path in changed:
            if any(fnmatchcase(path, f"{pattern}*") for pattern in self.files):
                return path
        return None


def all_suites() -> list[Suite]:
    """Returns the suites in the order of the table."""
    return [Suite(name, **row) for name, row in tomllib.loads(TABLE.read_text(encoding="utf-8")).items()]


def changed_since(base: str) -> list[str]:
    """Returns the paths that have changed since this branch left a commit, whether or not they are committed."""

    def paths(*arguments: str) -> list[str]:
        ended = subprocess.run(["git", *arguments], capture_output=True, encoding="utf-8")
        if ended.returncode != 0:
            sys.exit(f"podstripe: cannot compare with {base}: {ended.stderr.strip()}")
        return ended.stdout.split("\0")[:-1]

    # Without --no-renames, the folder that a file has left would not be listed.
    tracked = paths("diff", "-z", "--name-only", "--no-renames", "--merge-base", base, "--")
    return tracked + paths("ls-files", "-z", "--others", "--exclude-standard")


def run(suites: list[Suite]) -> bool:
    """Runs every suite, also after one has failed. Returns whether all have passed."""
    rows, all_passed = [], True
    for suite in suites:
        start = time.monotonic()
        has_passed = subprocess.run(["make", "--no-print-directory", f"suite-{suite.name}"]).returncode == 0
        minutes, seconds = divmod(round(time.monotonic() - start), 60)
        rows.append(f"{suite.name:<14} {minutes:3} min {seconds:02} s  {'passed' if has_passed else 'FAILED'}")
        print("", *rows, "", sep="\n", flush=True)
        all_passed &= has_passed
    return all_passed


def main() -> int:
    """Returns the exit code."""
    parser = argparse.ArgumentParser(description=__doc__)
    choice = parser.add_mutually_exclusive_group(required=True)
    choice.add_argument("--all", action="store_true", help="select every suite")
    choice.add_argument("--changed-since", metavar="COMMIT", help="select the suites that the changed files bear on")
    choice.add_argument("--matrix", choices=("pull-request", "nightly"), help="print the names for GitHub, as JSON")
    parser.add_argument("--list", action="store_true", help="only print the selected suites")
    arguments = parser.parse_args()

    suites = all_suites()
    if arguments.matrix:
        print(json.dumps([it.name for it in suites if it.nightly == (arguments.matrix == "nightly")]))
        return 0
    changed = []
    if arguments.changed_since:
        changed = changed_since(arguments.changed_since)
        suites = [suite for suite in suites if suite.cause(changed)]
    if not suites:
        print(f"No change since {arguments.changed_since} bears on a suite. .ci/run has the remaining tests.")
    for suite in suites:
        print(f"suite-{suite.name:<14} {suite.cause(changed) or ''}".rstrip(), flush=True)
    return 0 if arguments.list or run(suites) else 1


if __name__ == "__main__":
    sys.exit(main())
