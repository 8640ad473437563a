"""The canary deployment of docs/tutorial.md: each of its commands, while a producer writes and a group reads."""

from __future__ import annotations

import json
import os
import re
import shlex
import shutil

import pytest
import terminal
from builds import QUICK
from cluster import ROOT
from records import Member, Writer, count
from shell import Shell

PAGE = ROOT / "docs/tutorial.md"
STEP = re.compile(r"^```sh\n(?P<commands>.*?)^```$(?:\n\n```text\n(?P<shown>.*?)^```$)?", re.M | re.S)
# The soaks are shorter, but each still waits for a good verdict.
SOAKS = {"--soak 10m": "--soak 3s", "--soak 1m": "--soak 0"}
# For a test machine whose own disk is nearly full.
FULL_DISK = {f"{name} ": f"{name} --max-disk-percent 100 " for name in ("apply", "recommend", "audit")}


def run(shell: Shell, commands: str, thresholds: str = "") -> tuple[str, list[int]]:
    """What the commands print, and the brokers that they deployed to."""
    deployed: list[int] = []
    disk = shutil.disk_usage(shell.folder)
    changes = SOAKS | {"localhost:9092": shell.cluster.bootstrap} | (FULL_DISK if disk.free < disk.total // 8 else {})
    changes["podstripe deploy"] = f"podstripe deploy {thresholds}"
    for text, change in changes.items():
        commands = commands.replace(text, change)
    on_terminal = shlex.join(["python", terminal.__file__, commands])
    return shell(on_terminal, meanwhile=lambda: deployed.extend(shell.serve_restarts()), seconds=600), deployed


def words(text: str) -> list[str]:
    """Without its numbers and sizes, which differ from one placement to another, and so do the widths of columns."""
    text = re.sub(r'cluster-id = "[\w-]{22}"', "cluster-id = ID", text)
    return re.sub(r"\d+(\.\d+)?( [kM]?B\b| bytes)?", "N", text).split()


@pytest.mark.parametrize("thresholds", [QUICK, pytest.param("", marks=pytest.mark.slow)], ids=["quick", "default"])
def test_the_walk_through_a_canary_rollout(shell: Shell, thresholds: str) -> None:
    page = PAGE.read_text(encoding="utf-8")
    create, *steps = STEP.finditer(page)
    (shell.folder / "pods.json").unlink()
    run(shell, create["commands"])
    deployed, outputs = [], {}
    bootstrap = shell.cluster.bootstrap
    writer = Writer(bootstrap, [("orders", id) for id in range(20)])
    # In an almost empty topic, a record on its way would change the share of the data in a partition.
    writer.once(100)
    writer.flush()
    with Member(bootstrap, "billing", "orders"), writer:
        for step in steps:
            printed, brokers = run(shell, step["commands"], thresholds)
            deployed += brokers
            outputs[step] = terminal.abridge_like(printed, step["shown"])
            assert "UPDATE" in os.environ or words(outputs[step]) == words(step["shown"]), printed
    assert writer.failures == []
    assert len(writer.written) == 20
    assert count(bootstrap, "orders", 20) == writer.written
    pods = json.loads(shell.read("pods.json"))
    assert deployed[:3] == pods["canary"] and sorted(deployed[3:]) == pods["stable"]
    if "UPDATE" in os.environ:
        for step, output in reversed(outputs.items()):
            page = page[: step.start("shown")] + output + page[step.end("shown") :]
        PAGE.write_text(page, encoding="utf-8")
