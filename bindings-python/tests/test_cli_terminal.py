"""`podstripe place` on a terminal: colours, marks, widths, and long topics."""

import fcntl
import json
import os
import pty
import re
import struct
import termios
from collections.abc import Mapping
from multiprocessing.connection import Connection
from pathlib import Path

import forked
import pytest
from test_cli import CANARY, FLEET, FLEET_PODS, MAIN_JOB, environment, overriding

FLEET_JOB = (
    *("place", "--brokers", FLEET, "--pods", FLEET_PODS, "--topic", "orders", "--replication-factor", 3),
    *(*CANARY, "--seed", 42),
)
"""It exits with 1, because broker 30 has no pod."""
ESCAPE = re.compile(r"\x1b\[[0-9;]*m")
PROGRESS = re.compile(r"(\rpodstripe: [^\r\n]* \(\d+ s\) *)+\r +\r")
"""The line that a slow run shows and then erases. Whether it appears depends on the machine's load."""


def on_terminal(
    *arguments: object,
    columns: int = 80,
    changes: Mapping[str, str] | None = None,
    code: int | None = 0,
    fresh: bool = False,
) -> str:
    """What the command writes to a terminal of some width. With a `code` of `None`, it may have findings."""
    ours, its = pty.openpty()
    fcntl.ioctl(its, termios.TIOCSWINSZ, struct.pack("HHHH", 40, columns, 0, 0))
    variables = {"TERM": "xterm-256color", "LC_ALL": "C.UTF-8", "PAGER": "cat", **(changes or {})}
    streams = [Connection(os.dup(its)) for _ in range(3)]
    process = forked.start([*map(str, arguments)], environment(**variables), streams, fresh)
    os.close(its)
    written = b""
    while True:
        try:
            piece = os.read(ours, 65536)
        except OSError:
            # How Linux says that the other side has gone.
            break
        if not piece:
            break
        written += piece
    os.close(ours)
    process.join(forked.TIMEOUT)
    assert process.exitcode in ((0, 1) if code is None else (code,))
    return PROGRESS.sub("", written.decode()).replace("\r\n", "\n")


def plain(text: str) -> str:
    return ESCAPE.sub("", text)


def test_colours_and_shapes() -> None:
    shown = on_terminal(*MAIN_JOB)
    assert "\x1b[35m" in shown
    assert "          9 ◆  6 canary  4 canary  5 canary\n" in plain(shown)
    assert "  ─────────    ────────  ──────────────────\n" in plain(shown)
    assert "isolation  2 of 20 partitions (10%) of orders are confined to pod canary\n" in plain(shown)
    assert "  stable       1            18            6\n" in plain(shown)


def test_a_person_sees_pods_and_racks_where_they_change() -> None:
    shown = plain(on_terminal(*FLEET_JOB, "--partitions", 24, "--all", code=1))
    load = shown[shown.index("new replicas") :]
    assert load.count("use1-az1  ") == 3
    assert load.count("  canary  use1") == 1


@pytest.mark.parametrize(("name", "value"), [("NO_COLOR", "1"), ("TERM", "dumb")])
def test_no_colours(name: str, value: str) -> None:
    shown = on_terminal(*MAIN_JOB, changes={name: value})
    assert "\x1b" not in shown
    assert "          9 ◆  6 canary" in shown


def test_a_terminal_that_has_only_ascii() -> None:
    shown = on_terminal(*MAIN_JOB, changes={"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}, fresh=True)
    assert shown.isascii()
    assert "          9 *  6 canary" in plain(shown)
    assert "  ------  ------  ------------  -----------\n" in plain(shown)


@pytest.mark.parametrize("columns", [40, 80, 140])
@pytest.mark.parametrize("factor", [1, 5])
def test_tables_stay_within_the_width(columns: int, factor: int) -> None:
    job = overriding(*FLEET_JOB, "--partitions", 24, "--replication-factor", factor)
    shown = plain(on_terminal(*job, "--all", columns=columns, code=1))
    tables = [line for line in shown.splitlines() if line.startswith("  ") and "use1-" in line]
    # The load of a broker needs 61 columns here.
    assert max(map(len, tables)) <= max(columns, 61)
    assert shown[shown.index("  partition ") : shown.index("new replicas")].count("use1-") == 24 * factor


def test_warnings_are_wrapped_and_in_their_colour() -> None:
    shown = on_terminal(*FLEET_JOB, "--partitions", 24, code=1)
    warnings = shown[shown.index("warning PODLESS") - 5 :]
    assert warnings.startswith("\x1b[33m")
    assert max(map(len, plain(warnings).splitlines())) <= 80


class TestLongTopics:
    JOB = (*FLEET_JOB, "--partitions", 5000)

    def test_show_head_canary_partitions_and_tail(self) -> None:
        shown = plain(on_terminal(*self.JOB, code=1))
        ids = [int(id) for id in re.findall(r"^ +(\d+) [ ◆] ", shown[: shown.index(" hidden")], re.MULTILINE)]
        assert ids == [0, 1, 9, 4999]
        assert shown.count("          ⋮\n") == 2
        assert "  4996 of 5000 partitions hidden, 498 of them marked ◆; --all shows them\n" in shown
        assert "isolation  500 of 5000 partitions (10%) of orders are confined to pod canary" in shown

    def test_are_shown_whole_if_asked_for(self) -> None:
        shown = plain(on_terminal(*self.JOB, "--all", code=1))
        assert len(re.findall(r"^ +\d+ [ ◆]  ", shown[: shown.index("new replicas")], re.MULTILINE)) == 5000
        assert "hidden" not in shown


def test_many_brokers_are_summed_up_by_pod_and_rack(tmp_path: Path) -> None:
    brokers = tmp_path / "brokers.json"
    pods = {True: "canary", False: "stable"}
    brokers.write_text(json.dumps([{"id": id, "rack": f"r{id % 3}", "pod": pods[id % 10 == 0]} for id in range(90)]))
    job = ("place", "--brokers", brokers, "--topic", "t", "--partitions", 100, "--replication-factor", 3, *CANARY)
    shown, whole = plain(on_terminal(*job)), plain(on_terminal(*job, "--all"))
    assert re.search(r"^  canary .*^  stable .* avg of \d+  ", shown, re.M | re.S)
    assert "  a row of several brokers shows their average; --all shows all 90\n" in shown
    assert "  canary  r0         0  " in whole
    assert "average" not in whole


def test_names_cannot_drive_the_terminal(tmp_path: Path) -> None:
    brokers = tmp_path / "brokers.json"
    brokers.write_text('[{"id": 1, "rack": "\\u001b[2J\\nx", "pod": "\\u202efdp"}]')
    shown = on_terminal("place", "--brokers", brokers, "--topic", "t", "--partitions", 1, "--replication-factor", 1)
    assert r"\x1b[2J\nx" in shown and r"\u202efdp" in shown
    assert "\x1b[2J" not in shown
