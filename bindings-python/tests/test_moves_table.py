"""The table of docs/moves.md is what the published package gives, and says what it should."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest


@pytest.mark.integration
def test_the_document_is_what_the_example_writes(root: Path) -> None:
    example = root / "examples/python/moves_table.py"
    written = subprocess.run([sys.executable, example], check=True, capture_output=True, text=True, timeout=300)
    assert written.stdout == (root / "docs/moves.md").read_text(encoding="utf-8")


def test_the_fewest_moves_are_as_few_as_any_and_break_nothing(root: Path) -> None:
    text = (root / "docs/moves.md").read_text(encoding="utf-8")
    table = [line.strip("| ").split(" | ") for line in text.splitlines() if line.startswith("| ")][1:]
    jobs: dict[tuple[str, str], list[list[str]]] = {}
    for cluster, job, *plan in table:
        jobs.setdefault((cluster, job), []).append(plan)
    assert len(jobs) == 12
    for *others, ours in jobs.values():
        moves = [int(plan[2].replace(",", "")) for plan in (*others, ours)]
        assert moves[-1] == min(moves) < moves[0], "as few as any other tool, and fewer than placing anew"
        assert ours[-1] == "0", "no partition breaks the rule or loses a rack"
