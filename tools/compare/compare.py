"""Runs the same jobs with a release and with the current build, and fails if one ends worse."""

from __future__ import annotations

import argparse
import json
import os
import shutil
import subprocess
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from jobs import Job, on_clusters, on_stored_plans, plans_to_store, write_inputs
from outcomes import FINE, Outcome, accepted_patterns, is_accepted, regressions

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
ACCEPTED = ROOT / "tests/compat/accepted-differences.txt"
SCRATCH = ROOT / "target/compare-release"


@dataclass(frozen=True)
class Build:
    """A checkout with the development builds of the Python package and the Node addon."""

    name: str
    root: Path

    def run(self, jobs: list[Job]) -> dict[str, Outcome]:
        """Returns the outcome of each job, by name."""
        python = [self.root / ".venv/bin/python", HERE / "worker.py"]
        node = [Path("node"), HERE / "worker.mjs", self.root / "target/npm"]
        outcomes = self._run_with(python, [job for job in jobs if job["kind"] != "node"])
        return outcomes | self._run_with(node, [job for job in jobs if job["kind"] == "node"])

    def _run_with(self, worker: list[Path], jobs: list[Job]) -> dict[str, Outcome]:
        if not jobs:
            return {}
        given, replies = SCRATCH / f"{self.name}.jobs", SCRATCH / f"{self.name}.replies"
        given.write_text("".join(json.dumps(job) + "\n" for job in jobs), encoding="utf-8")
        environment = {name: it for name, it in os.environ.items() if not name.startswith(("PODSTRIPE_", "PYTHONPATH"))}
        subprocess.run([*worker, given, replies], cwd=SCRATCH, env=environment, stdin=subprocess.DEVNULL, check=True)
        with replies.open(encoding="utf-8") as lines:
            return {job["name"]: Outcome.of(json.loads(line)) for job, line in zip(jobs, lines, strict=True)}


def compare(release: Build, seeds: list[int]) -> bool:
    """Prints the jobs that end worse, and returns whether every difference is accepted."""
    patterns = accepted_patterns(ACCEPTED.read_text(encoding="utf-8"))
    shutil.rmtree(SCRATCH, ignore_errors=True)
    SCRATCH.mkdir(parents=True)
    clusters = write_inputs(SCRATCH, seeds)
    stored = list(plans_to_store(clusters))
    release.run(stored)
    jobs = [*on_clusters(clusters), *on_stored_plans(SCRATCH, stored)]
    with ThreadPoolExecutor() as threads:
        old, new = threads.map(lambda build: build.run(jobs), (release, Build("current", ROOT)))

    found = [f"{release.name} {name}: {it}" for name in old for it in regressions(old[name], new[name])]
    worse = [difference for difference in found if not is_accepted(difference, patterns)]
    print(*worse, sep="\n", end="\n" if worse else "")
    # A job that already fails with the release proves little.
    passed = Counter(job["kind"] for job in jobs if old[job["name"]].code == FINE)
    for kind in ("command", "python", "node", "apply"):
        print(f"{kind}: {passed[kind]} of {sum(job['kind'] == kind for job in jobs)} jobs pass with {release.name}")
        if not passed[kind]:
            sys.exit(f"{release.name} passes none of these jobs, so they were not compared.")
    print(f"{len(worse)} end worse, {len(found) - len(worse)} accepted; the files are in {SCRATCH.relative_to(ROOT)}")
    return not worse


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("release", type=Path, help="a built checkout, in a folder that is named after the release")
    parser.add_argument("seeds", type=int, nargs="+", help="each seed generates one cluster of every scenario")
    arguments = parser.parse_args()
    if not compare(Build(arguments.release.name, arguments.release.resolve()), arguments.seeds):
        sys.exit("Released programs would break. See 'Compatibility' in CONTRIBUTING.md.")
