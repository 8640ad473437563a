"""`make demo` tells its story on one screen."""

import re
import subprocess
import sys

from test_cli import podstripe


def test_the_demo_shows_what_the_rule_gains(root, monkeypatch):
    monkeypatch.chdir(root)
    printed = subprocess.check_output([sys.executable, "examples/demo.py"], text=True)
    assert re.findall(r"\d+ of \d+(?= partitions)", printed) == ["18 of 20", "2 of 20", "59 of 66", "6 of 66"]
    assert sum(int(after) - int(before) for before, after in re.findall(r"(\d+) -> (\d+)", printed)) == 20
    lines = printed.splitlines()
    assert len(lines) <= 24 and max(map(len, lines)) <= 80
    assert podstripe(*re.search("bin/podstripe (.*)", printed)[1].split()).code == 0
