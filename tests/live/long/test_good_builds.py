"""A good build passes while another process keeps every core busy part of the time."""

import os
import subprocess
import sys

import pytest
from builds import Build, deploy

# Busy for 15 s of every 40 s. The clock keeps the processes of parallel tests in step.
HOG = """
import os, time
parent = os.getppid()
while os.getppid() == parent:
    if time.time() % 40 >= 15:
        time.sleep(0.1)
"""


@pytest.fixture
def busy_cores():
    hogs = [subprocess.Popen([sys.executable, "-c", HOG]) for _ in range(os.cpu_count())]
    yield
    for hog in hogs:
        hog.kill()
        hog.wait()


@pytest.mark.parametrize("run", range(20))
def test_a_good_build_passes_its_soak(shell, busy_cores, run):
    shell.create_isolated("orders")
    steps, restarted, _ = deploy(shell, Build("good", ""), "--canary-only --soak 1m", status=0)
    assert (steps[-1]["awaitsPromotion"], steps[-1]["evidence"]["status"], restarted) == (True, "good", [4, 5, 6])
