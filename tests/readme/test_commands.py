"""docs/commands.md has an example of each command. test_pages.py runs them."""

from __future__ import annotations

import re

import pytest
from runner import ROOT

DOC = (ROOT / "docs/commands.md").read_text(encoding="utf-8")
EXAMPLES = re.findall(r"^```sh\n(.*?)^```\n\n```text\n(.*?)^```$", DOC, re.M | re.S)
COMMANDS = (
    *("place", "snapshot", "generate", "show", "convert", "diff", "validate"),
    *("isolate", "drain", "fill", "fix", "change-replication-factor", "balance-leaders"),
    *("batches", "rollback", "elect"),
    *("recommend", "audit", "preflight", "blast-radius", "rollout"),
    *("explain", "impact", "fleet", "strays", "topic-hash"),
    *("partition-for", "assign"),
)


def test_every_shell_block_has_its_output() -> None:
    assert len(EXAMPLES) == DOC.count("```sh\n")


@pytest.mark.parametrize("command", COMMANDS)
def test_every_command_has_an_example(command: str) -> None:
    assert f"\n## {command}\n" in DOC
    assert any(f"podstripe {command} " in line for line, _ in EXAMPLES)
