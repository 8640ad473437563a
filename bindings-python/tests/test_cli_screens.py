"""Each report as a person sees it, kept in `screens/`: `UPDATE=1 pytest tests/test_cli_screens.py` writes them anew.

`cat` shows the coloured ones, `*.ansi`."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from conftest import ROOT
from rich.cells import cell_len
from test_cli_terminal import on_terminal, plain

SCREENS = Path(__file__).parent / "screens"
# Reports repeat their arguments, so these must not depend on where the repository is.
DATA = Path("examples/data")
KAFKA, COSTS = DATA / "kafka-4.4", DATA / "plan-costs"

CANARY = ("--canary-name", "canary", "--canary-interval", 3)
PODS = ("--pods", COSTS / "pods.json")
RULED = ("--brokers", KAFKA / "list-endpoints.txt", *PODS, *CANARY)
DOWN = KAFKA / "describe-brokers-down.txt"
CURRENT = ("--current", KAFKA / "describe.txt")
TOPIC = ("--topic", "orders", "--partitions", 12, "--replication-factor", 3, "--seed", 42)

REPORTS: dict[str, tuple[tuple[object, ...], int]] = {
    "place": (("place", *RULED, *TOPIC), 0),
    "explain": (("explain", *RULED, *TOPIC, "--resonance", 10), 0),
    "generate": (("generate", *RULED, *CURRENT, "--seed", 1), 0),
    "show-topics": (("show", DOWN), 0),
    "show-brokers": (("show", KAFKA / "list-endpoints-fenced.txt"), 0),
    "show-log-dirs": (("show", KAFKA / "log-dirs-reassigning.txt"), 0),
    "show-plan": (("show", KAFKA / "generate.txt"), 0),
    "diff": (("diff", KAFKA / "describe.txt", KAFKA / "generate.txt", "--half", "proposed"), 1),
    "validate": (("validate", KAFKA / "generate.txt", "--half", "proposed", *RULED, *CURRENT), 1),
    "isolate": (("isolate", *RULED, *CURRENT, "--log-dirs", KAFKA / "log-dirs.txt", "--throttle", "1MB"), 0),
    "drain": (("drain", *RULED, *CURRENT, "--broker-list", 5), 1),
    "batches": (("batches", KAFKA / "generate.txt", "--half", "proposed", *CURRENT, "--max-partitions", 4), 0),
    "audit": (("audit", "--brokers", KAFKA / "list-endpoints-fenced.txt", "--current", DOWN, *PODS, *CANARY), 1),
    "preflight": (("preflight", *RULED, "--topic", "orders", "--partitions", 20, "--replication-factor", 3), 1),
    "blast-radius": (
        ("blast-radius", *RULED, *CURRENT, "--pod", "canary", "--intervals", "2,3", "--pod-sizes", "2,3"),
        0,
    ),
    "rollout": (("rollout", *RULED, *CURRENT), 1),
    "impact": (
        (
            *("impact", KAFKA / "generate.txt", "--half", "proposed", *RULED, *CURRENT, "--throttle", "50kB"),
            *("--log-dirs", KAFKA / "log-dirs.txt", "--groups", COSTS / "groups.json"),
        ),
        1,
    ),
    "fleet": (
        (
            *("fleet", KAFKA / "snapshot.json", KAFKA / "kcat.json", KAFKA / "describe.txt"),
            *("--intervals", "2,3", "--pod-sizes", "3,4", "--internal-topics"),
        ),
        0,
    ),
    "strays": (("strays", *CURRENT, "--log-dirs", COSTS / "listing.json"), 1),
    "topic-hash": (("topic-hash", "--brokers", KAFKA / "list-endpoints.txt", *CURRENT), 0),
    "partition-for": (
        (
            *("partition-for", "--partitions", 20, "--canary-interval", 10),
            *("--traffic", "canary", "--no-preserve-keys", "order-1", "order-2"),
        ),
        0,
    ),
    "key-growth": (("partition-for", "--partitions", 6, "--canary-interval", 10, "--grow-to", 12), 0),
    "assign": (
        (
            *("assign", *CURRENT, "--members", COSTS / "members.txt"),
            *("--canary-interval", 3, "--canary-client-id", "canary-"),
        ),
        0,
    ),
    "config": (("config",), 0),
}


@pytest.mark.parametrize("name", REPORTS)
def test_the_report_looks_as_it_did(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(ROOT)
    arguments, code = REPORTS[name]
    for kind, changes in {"txt": {"NO_COLOR": "1"}, "ansi": {}}.items():
        shown = ""
        for columns in (80, 140):
            screen = on_terminal(*arguments, columns=columns, changes=changes, code=code)
            assert [line for line in plain(screen).splitlines() if cell_len(line) > columns] == []
            shown += f"{'=' * columns}\n{screen}"
        file = SCREENS / f"{name}.{kind}"
        if "UPDATE" in os.environ:
            file.parent.mkdir(exist_ok=True)
            file.write_text(shown, encoding="utf-8")
        assert shown == file.read_text(encoding="utf-8")
