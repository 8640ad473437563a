"""A good build passes beside erratic applications, while other processes keep every core busy part of the time."""

import os
import subprocess
import sys

import pytest
from application import bursty_writer, reader, running, use_transactions
from builds import Build, deploy

# Busy for 15 s of every 40 s.
HOG = """
import os, time
parent = os.getppid()
while os.getppid() == parent:
    if time.time() % 40 >= 15:
        time.sleep(0.1)
"""


@pytest.fixture
def busy_cores(worker_id):
    """With several clusters at once, the first keeps the cores busy for all."""
    count = os.cpu_count() if worker_id in ("master", "gw0") else 0
    hogs = [subprocess.Popen([sys.executable, "-c", HOG]) for _ in range(count)]
    yield
    for hog in hogs:
        hog.kill()
        hog.wait()


@pytest.mark.parametrize("run", range(20))
def test_a_good_build_passes_its_soak(shell, busy_cores, run):
    bootstrap = shell.cluster.bootstrap
    for topic in ("orders", "fading"):
        shell.create_isolated(topic)
    use_transactions(bootstrap)
    # This topic may fade at its first contact with the build, which holds a deployment.
    options = "--canary-only --soak 1m --disregard fading"
    with running(
        bursty_writer(bootstrap, "orders", run),
        bursty_writer(bootstrap, "fading", 100 + run, seconds=60 + 5 * run),
        reader(bootstrap, "restarting", "orders", lifetime=40 + run, downtime=10),
        reader(bootstrap, "slow", "orders", commit_seconds=60),
        reader(bootstrap, "idle", "fading"),
    ):
        steps, restarted, _ = deploy(shell, Build("good", "", brokers=()), options, status=0)
    evidence = steps[-1]["evidence"]
    assert (steps[-1]["awaitsPromotion"], evidence["status"], restarted) == (True, "good", [4, 5, 6])
    assert evidence["traffic"]["status"] == "good", evidence
    print(f"{steps[-1]['at'] - steps[0]['at']:.0f} s: {evidence['traffic']['message']}")
