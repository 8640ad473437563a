"""The sandbox, and each command of docs/tutorial.md on it."""

import json
import os
import re
import shlex
import signal
import subprocess
import sys
import tempfile
from collections import Counter
from contextlib import contextmanager
from pathlib import Path

import pytest
import sandbox
import terminal
from builds import QUICK
from cluster import ROOT, until
from guide import BLOCK, rewrite, words
from records import count

PAGE = ROOT / "docs/tutorial.md"
# The soaks are shorter, but each still waits for a good verdict.
QUICKER = {"--soak 1m": "--soak 3s", "--soak 10s": "--soak 0", "podstripe deploy": f"podstripe deploy {QUICK}"}
# The sandbox's advice for a machine whose own disk is nearly full.
FULL_DISK = {f"{name} ": f"{name} --max-disk-percent 100 " for name in ("apply", "recommend", "isolate")}
FULL_DISK["podstripe audit"] = "podstripe audit --max-disk-percent 100"


@pytest.mark.parametrize("changes", [QUICKER, pytest.param({}, marks=pytest.mark.slow)], ids=["quick", "default"])
def test_the_tutorial(tmp_path, changes):
    page = PAGE.read_text(encoding="utf-8")
    start, connect, *steps = BLOCK.finditer(page)
    assert start["code"] == "make sandbox\n"
    (folder := tmp_path / "target/sandbox").mkdir(parents=True)
    deployed, outputs = [], {}
    with sandbox.running(folder) as box:
        for step in steps:
            commands, is_bad = step["code"], "{broker} bad" in step["code"]
            for text, change in (changes | (FULL_DISK if box.has_full_disk() else {})).items():
                commands = commands.replace(text, change)
            failures_before = len(box.writer.failures)
            printed = box.cluster.run(
                shlex.join(["python", terminal.__file__, connect["code"] + commands]),
                folder=tmp_path,
                status=int(is_bad),
                meanwhile=lambda: deployed.extend(box.serve()),
                seconds=600,
            )
            print(commands, printed)
            assert (len(box.writer.failures) > failures_before) == is_bad
            if is_bad:
                chosen = set(
                    re.findall(r"[a-z]+-\d*9\b", printed.partition("during the soak, broker")[2].partition(":")[0])
                )
            assert ("this run ends after the soak" in printed) == ("--canary-only" in commands)
            if "podstripe isolate" in commands:
                assert f"apply plan.json --bootstrap-server {box.cluster.bootstrap}" in re.sub(r"\\\n *", "", printed)
            outputs[step] = terminal.abridge_like(printed, step["shown"])
            assert "UPDATE" in os.environ or words(outputs[step]) == words(step["shown"])
        pods = json.loads((box.work / "pods.json").read_text())
        good, bad, with_pod = deployed[:6], deployed[6:8], deployed[8:]
        # The bad build reached one broker, and was undone there.
        assert sorted(good) == sorted(box.cluster.racks) and bad[0] == bad[1] and not any(box.cluster.builds.values())
        assert with_pod[:3] == sorted(with_pod[3:6]) == pods["canary"] and sorted(with_pod[6:]) == pods["stable"]
        box.writer.__exit__(None, None, None)
        failed = Counter(failure.partition(":")[0] for failure in box.writer.failures)
        assert set(failed) == chosen
        stored = sum((count(box.cluster.bootstrap, *topic) for topic in sandbox.TOPICS.items()), Counter())
        # A write that fails while its leader changes can have been stored all the same.
        for (topic, partition), acknowledged in box.writer.written.items():
            assert 0 <= stored[topic, partition] - acknowledged <= failed[f"{topic}-{partition}"], (topic, partition)
        assert len(box.writer.written) == sum(sandbox.TOPICS.values())
    if "UPDATE" in os.environ:
        rewrite(PAGE, page, outputs)


def processes_in(folder):
    listing = subprocess.check_output(["ps", "-A", "-ww", "-o", "args"], text=True)
    return [line for line in listing.splitlines() if f"{folder}/podstripe-live-" in line]


@contextmanager
def stopped_by(number, folder):
    """Starts the program, and yields the folder of its brokers. Then checks that a signal leaves nothing behind."""
    # The path of a socket must be short.
    with tempfile.TemporaryDirectory() as data:
        command, environment = [sys.executable, sandbox.__file__, folder], os.environ | {"TMPDIR": data}
        with subprocess.Popen(command, env=environment, process_group=0) as program:
            try:
                yield data
                os.killpg(program.pid, number)
                assert program.wait(90) == 0
            finally:
                program.kill()
        assert (processes_in(data), list(Path(data).iterdir()), (folder / "env").exists()) == ([], [], False)


def test_ctrl_c_during_the_start_leaves_nothing_behind(tmp_path):
    with stopped_by(signal.SIGINT, tmp_path) as data:
        until("the brokers are starting", lambda: len(processes_in(data)) == 8)
        second = subprocess.run([sys.executable, sandbox.__file__, tmp_path], capture_output=True, text=True)
        assert second.returncode == 1 and "already running" in second.stderr


@pytest.mark.slow
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGHUP])
def test_a_signal_during_a_restart_leaves_nothing_behind(tmp_path, number):
    with stopped_by(number, tmp_path) as data:
        until("the sandbox is ready", (tmp_path / "env").exists, 300)
        command = ["bash", "-c", "source ./env && deploy-broker 4 bad"]
        restart = subprocess.Popen(command, cwd=tmp_path, stderr=subprocess.PIPE, text=True)
        until("the bad build is starting", lambda: "message.max" in next(Path(data).glob("*/4.properties")).read_text())
    assert "the sandbox is not running" in restart.communicate()[1] and restart.returncode == 1
