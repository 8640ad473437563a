"""The command works with the dependencies that a user gets. INSTALLED names that environment."""

import os
import socket
import subprocess
from pathlib import Path

import commands
import pytest
import terminal


@pytest.fixture(autouse=True)
def installed():
    folder = Path(os.environ["INSTALLED"])
    assert terminal.run("command -v podstripe", folder).stdout == f"{folder}/bin/podstripe\n"
    return folder


def test_every_example_of_the_reference_prints_what_it_shows():
    assert commands.page() == commands.PAGE.read_text(encoding="utf-8"), (
        "if only the page is stale, run `make generate`"
    )


def test_the_help_lists_every_command(tmp_path):
    ended = terminal.run("podstripe --help", tmp_path)
    assert (ended.returncode, ended.stderr) == (0, "")
    assert all(f"\n  {name} " in ended.stdout for name in commands.COMMANDS)


def test_a_mistake_is_a_usage_error(tmp_path):
    ended = terminal.run("podstripe drain --broker-list three", tmp_path)
    assert ended.returncode == 2 and "expected an integer, got 'three'; see podstripe drain --help" in ended.stderr


def test_a_fleet_is_read_from_a_url_and_written_as_parquet(tmp_path):
    snapshot = (terminal.ROOT / "examples/data/kafka-4.4/cluster.json").as_uri()
    ended = terminal.run(f"podstripe fleet {snapshot} --intervals 5 --pod-sizes 3 -o fleet.parquet", tmp_path)
    assert (ended.returncode, ended.stderr) == (0, "")
    assert (tmp_path / "fleet.parquet").read_bytes().startswith(b"PAR1")


@pytest.mark.parametrize("codec", ["gzip", "lz4", "snappy", "zstd"])
def test_the_probe_can_use_every_codec(installed, codec):
    program = f"import kafka.codec as c; print(c.{codec}_decode(c.{codec}_encode(b'a' * 99)) == b'a' * 99)"
    assert subprocess.check_output([installed / "bin/python", "-c", program], text=True) == "True\n"


def test_the_metrics_server_starts_and_stops(installed):
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    program = f"""
from http.client import HTTPConnection
from podstripe.kafka._enforce.metrics import serving
with serving("127.0.0.1", {port}):
    (connection := HTTPConnection("127.0.0.1", {port})).request("GET", "/metrics")
    print(connection.getresponse().read().decode())
"""
    assert "_violations NaN" in subprocess.check_output([installed / "bin/python", "-c", program], text=True)
