"""The canary deployment of docs/tutorial.md: each of its commands, while a producer writes and a group reads."""

from __future__ import annotations

import json
import re

from builds import QUICK
from cluster import ROOT
from records import Member, Writer, count
from shell import Shell

PAGE = (ROOT / "docs/tutorial.md").read_text(encoding="utf-8")
STEPS: list[tuple[str, str]] = re.findall(r"^```sh\n(.*?)^```$(?:\n\n```text\n(.*?)^```$)?", PAGE, re.M | re.S)
# The test machine's own disk may be nearly full, and a short soak without a warm-up is enough here.
CHANGES = {
    "podstripe apply": "podstripe apply --max-disk-percent 100",
    "podstripe recommend": "podstripe recommend --max-disk-percent 100",
    "podstripe audit": "podstripe audit --max-disk-percent 100",
    "--soak 10m": f"--soak 3s {QUICK}",
    "--soak 1m": f"--soak 0 {QUICK}",
}


def run(shell: Shell, commands: str) -> tuple[str, list[int]]:
    """What the commands print, and the brokers that they deployed to."""
    deployed: list[int] = []
    for text, change in (CHANGES | {"localhost:9092": shell.cluster.bootstrap}).items():
        commands = commands.replace(text, change)
    # `head` may close a pipe early, but a failed `podstripe` before `tail` must fail the test.
    prelude = "set -e +o pipefail\n" if "| head" in commands else "set -e\n"
    return shell(prelude + commands, meanwhile=lambda: deployed.extend(shell.serve_restarts())), deployed


def words(text: str) -> list[str]:
    """Without its numbers and sizes, which differ from one placement to another, and so do the widths of columns."""
    return re.sub(r"\d+(\.\d+)?( [kM]?B\b| bytes)?", "N", text).split()


def test_the_walk_through_a_canary_rollout(shell: Shell) -> None:
    create, *steps = STEPS
    (shell.folder / "pods.json").unlink()
    run(shell, create[0])
    deployed = []
    bootstrap = shell.cluster.bootstrap
    with Member(bootstrap, "billing", "orders"), Writer(bootstrap, [("orders", id) for id in range(20)]) as writer:
        for commands, shown in steps:
            printed, brokers = run(shell, commands)
            deployed += brokers
            if shown:
                assert words(printed) == words(shown), commands
    assert writer.failures == []
    assert len(writer.written) == 20
    assert count(bootstrap, "orders", 20) == writer.written
    pods = json.loads(shell.read("pods.json"))
    assert deployed[:3] == pods["canary"] and sorted(deployed[3:]) == pods["stable"]
