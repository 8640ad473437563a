"""Output never destroys a file or activates a user's text, and input is bounded."""

import csv
import gzip
import json
import resource
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import pytest
from test_cli import KAFKA, command, podstripe

from podstripe import fleet, place
from podstripe.fleet._snapshots import SnapshotFile

CLUSTER = ("--snapshot", "clusters/c.json")
PLAN = json.dumps({"partitions": [{"topic": "orders", "partition": 0, "replicas": [0, 1, 2]}]})
FLEET = ("fleet", "clusters", "--intervals", 3, "--pod-sizes", 3)
WRITERS = [
    ("audit", *CLUSTER, "-o", "old.svg"),
    ("rollout", *CLUSTER, "--plot", "old.svg"),
    ("batches", "plan.json", *CLUSTER, "-o", "."),
]


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("clusters").mkdir()
    shutil.copy(KAFKA / "snapshot.json", "clusters/c.json")
    Path("old.svg").write_text("old")
    Path("plan.json").write_text(PLAN)


def files():
    return {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()}


@pytest.mark.parametrize("arguments", WRITERS)
def test_a_failed_write_changes_nothing(arguments):
    before = files()
    python, *rest = command(arguments)
    ended = subprocess.run(
        [python, "-B", *rest],
        capture_output=True,
        preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (50, 50)),
    )
    assert (ended.returncode, files()) == (2, before)
    assert b"File too large" in ended.stderr


@pytest.mark.parametrize("arguments", WRITERS)
def test_a_command_that_is_killed_while_writing_keeps_the_old_file(arguments):
    before = files()
    program = "import os, podstripe.__main__ as cli; os.fsync = lambda _: os.kill(os.getpid(), 9); cli.main()"
    assert subprocess.run([sys.executable, "-c", program, *arguments]).returncode == -signal.SIGKILL
    assert {path: data for path, data in files().items() if path.suffix != ".tmp"} == before


@pytest.mark.parametrize(
    ("arguments", "code", "message"),
    [
        (("drain", *CLUSTER, "--broker-list", "0,1,2,3,4", "--json", "-o", "plan.json"), 1, "not changed"),
        (("audit", *CLUSTER, "-o", "clusters/../clusters/c.json"), 2, "also an input"),
        (("rollback", "plan.json", *CLUSTER, "-o", "plan.json"), 2, "also an input"),
        (("rollout", *CLUSTER, "-o", "old.svg", "--plot", "old.svg"), 2, "another output"),
        (("snapshot", "--snapshot", "-", "-o", "plan.json"), 2, "not valid JSON"),
    ],
)
def test_a_failed_command_changes_nothing(arguments, code, message):
    before = files()
    ended = podstripe(*arguments, stdin=Path(CLUSTER[1]).read_bytes()[:500])
    assert (ended.code, files()) == (code, before)
    assert message in ended.err


def test_links_permissions_and_devices_are_kept():
    Path("old.svg").chmod(0o640)
    Path("link").symlink_to("old.svg")
    podstripe("audit", *CLUSTER, "-o", "link")
    assert Path("old.svg").read_text() == podstripe("audit", *CLUSTER, "-o", "/dev/stdout").out
    assert Path("old.svg").stat().st_mode & 0o777 == 0o640


def test_a_folder_name_cannot_act_on_the_terminal():
    assert "a\\x1b[2J/batch-001.json" in podstripe("batches", "plan.json", *CLUSTER, "-o", "a\x1b[2J").out


BOMB = "a0: &a0 [1]\n" + "".join(f"a{n + 1}: &a{n + 1} [*a{n}, *a{n}, {'x' * 200}]\n" for n in range(40))
OVERSIZED = {
    "many values": ("--groups", "g.gz", lambda: gzip.compress(b"[" + b"{}," * 10**7 + b"{}]", 1), "the limit is"),
    "many bytes": ("--groups", "g.gz", lambda: gzip.compress(b" " * 2**20) * 70, "the limit is"),
    "many keys": (
        "--rules",
        "r",
        lambda: b"{%s}" % b",".join(b'"%d":1' % min(n, 200_000) for n in range(200_002)),
        "duplicate key",
    ),
    "aliases": ("--pods", "p.yaml", BOMB.encode, "aliases"),
    "nested YAML": ("--pods", "p.yaml", lambda: b"- " * 5000, "nested too deeply"),
    "nested TOML": ("--pods", "podstripe.toml", lambda: b"pods = " + b"[" * 5000, "nested too deeply"),
}


@pytest.mark.parametrize(("option", "name", "content", "message"), OVERSIZED.values(), ids=OVERSIZED)
def test_oversized_input_is_rejected(option, name, content, message):
    Path(name).write_bytes(content())
    ended = podstripe("impact", "plan.json", *CLUSTER, option, name)
    assert ended.code == 2 and message in ended.err, ended.err


@pytest.mark.parametrize(("pattern", "message"), [("([a-z]+-?)+", "too slow"), ("a{99999999999}", "too large")])
def test_an_expensive_pattern_is_rejected(pattern, message):
    ended = podstripe("show", "-", "--topic-regex", pattern, stdin=PLAN.replace("orders", "a" * 60 + ".1"))
    assert ended.code == 2 and message in ended.err, ended.err


def test_running_out_of_memory_is_not_reported_as_a_bug():
    program = (
        "import podstripe.cli.framework.command as c, podstripe.__main__ as m; "
        "c._show = lambda *_: bytes(2**62); exit(m.main())"
    )
    ended = subprocess.run([sys.executable, "-c", program, "show", "plan.json"], capture_output=True)
    assert ended.returncode == 2 and b"out of memory" in ended.stderr


def test_a_large_plan_is_written_in_pieces():
    topics = [{"name": name, "partitions": 5000, "replication_factor": 1} for name in "ba"]
    placement = place([{"id": 1}], topics, rack_aware=False)
    pieces = []
    placement.write_reassignment_json(pieces.append)
    assert "".join(pieces) == placement.to_reassignment_json() and max(map(len, pieces)) < 70_000


def test_the_locale_does_not_affect_reading():
    Path("b.json").write_text('[{"id": 1, "rack": "Zürich"}]', "utf-8")
    Path("podstripe.toml").write_text("# Zürich\ncanary-interval = 2", "utf-8-sig")
    ascii_locale = {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}
    assert '"Zürich"' in podstripe("show", "b.json", "--json", **ascii_locale).out
    assert podstripe("show", "b.json", **ascii_locale).code == 0


def table():
    return list(csv.DictReader(Path("t.csv").read_text().splitlines()))


def test_a_cluster_name_is_not_a_formula():
    Path("clusters/c.json").rename("clusters/=1+1.json")
    podstripe(*FLEET, "-o", "t.csv")
    assert table()[0]["cluster"] == "'=1+1"


def test_fleet_exit_codes():
    assert podstripe(*FLEET, "--fail-on", "error").code == 0
    Path("clusters/broken.json").write_text("{")
    assert [podstripe(*FLEET, "--fail-on", level, "-o", "t.csv").code for level in ("never", "error", "warning")] == [
        0,
        1,
        1,
    ]
    Path("clusters/c.json").unlink()
    ended = podstripe(*FLEET, "-o", "t.csv")
    assert (ended.code, len(table())) == (2, 2) and "no snapshot could be read" in ended.err


def test_a_damaged_journal_line_is_named_and_computed_again():
    podstripe(*FLEET, "-o", "t.csv")
    before, journal = table(), Path("t.csv.journal")
    journal.write_bytes(journal.read_bytes()[:60] + b"\n")
    ended = podstripe(*FLEET, "-o", "t.csv")
    assert (ended.code, table()) == (0, before) and "t.csv.journal: ignored damaged line 1" in ended.err


def test_a_file_that_changes_after_hashing_is_not_recorded(monkeypatch):
    digest = SnapshotFile.digest
    monkeypatch.setattr(SnapshotFile, "digest", lambda file: (digest(file), Path(file.path).write_text("{"))[0])
    (cluster,) = fleet.compare("clusters", [{"interval": 3, "pod_size": 3}], output="t.csv").clusters
    assert "changed while" in cluster.error and Path("t.csv.journal").read_bytes() == b""


@pytest.mark.parametrize(("end", "error"), [(None, ""), (20, "UNREADABLE")])
def test_fleet_reads_a_gzipped_plan(end, error):
    Path("plans").mkdir()
    Path("plans/c.json.gz").write_bytes(gzip.compress(PLAN.encode())[:end])
    podstripe(*FLEET, "--plans", "plans", "-o", "t.csv")
    assert [(row["plan"], row["error_code"]) for row in table()] == [("false", ""), ("true", error)]
