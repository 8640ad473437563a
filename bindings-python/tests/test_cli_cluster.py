"""`--bootstrap-server`, `--command-config` and `--snapshot`: a cluster in place of files."""

from __future__ import annotations

import json
import signal
import socket
import subprocess
import threading
from collections.abc import Iterator
from contextlib import nullcontext
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from kafka.errors import KafkaConnectionError
from test_cli import CANARY, KAFKA, command, environment, podstripe

from podstripe.cli.errors import CommandError
from podstripe.cli.io import live
from podstripe.kafka._connection import bootstrap

SNAPSHOT = KAFKA / "snapshot.json"
CLUSTER = ("--snapshot", SNAPSHOT)
PODS = '{"stable": [0, 1, 2], "canary": [3, 4, 5]}'
PLAN = '{"partitions": [{"topic": "orders", "partition": 0, "replicas": [0, 1, 2]}]}'


@pytest.fixture
def pods(tmp_path: Path) -> Path:
    (tmp_path / "pods.json").write_text(PODS)
    return tmp_path / "pods.json"


@pytest.fixture
def plan(tmp_path: Path) -> Path:
    (tmp_path / "plan.json").write_text(PLAN)
    return tmp_path / "plan.json"


@pytest.mark.parametrize(
    "arguments",
    [
        ("audit", *CANARY),
        ("preflight", *CANARY),
        ("blast-radius", "--pod", "canary"),
        ("rollout", *CANARY),
        ("place", "--topic", "t", "--partitions", 10, "--replication-factor", 3, *CANARY),
        ("explain", "--topic", "t", "--partitions", 10, "--replication-factor", 3, *CANARY),
        ("generate", *CANARY),
        ("isolate", *CANARY),
        ("drain", "--broker-list", 1),
        ("fill", "--broker-list", 1),
        ("fix",),
        ("balance-leaders",),
        ("change-replication-factor", "--topic", "orders", "--replication-factor", 2),
    ],
    ids=lambda arguments: arguments[0],
)
def test_a_snapshot_stands_for_the_files(arguments: tuple[object, ...], pods: Path) -> None:
    ended = podstripe(*arguments, *CLUSTER, "--pods", pods)
    assert ended.code in (0, 1), ended.err


@pytest.mark.parametrize("command", ["impact", "validate", "batches", "rollback"])
def test_it_stands_for_what_a_plan_is_held_against(command: str, plan: Path) -> None:
    ended = podstripe(command, plan, *CLUSTER)
    assert ended.code in (0, 1), ended.err


def test_groups_and_sizes_come_from_it_too(plan: Path) -> None:
    found = json.loads(podstripe("impact", plan, *CLUSTER, "--json").out)
    assert [group["group"] for group in found["groups"]] == ["audit-log", "billing"]
    assert found["notChecked"] == [] or "bytes" not in str(found["notChecked"])


def test_preflight_looks_at_the_topics_of_a_snapshot() -> None:
    ended = podstripe("preflight", *CLUSTER)
    assert "load from these topics\n" in ended.out and "\npods\n" not in ended.out


def test_strays_and_show_need_no_other_file() -> None:
    assert podstripe("strays", *CLUSTER).code == 0
    shown = podstripe("show", *CLUSTER)
    assert shown.out.startswith("a cluster snapshot\n") and "orders" in shown.out
    assert "\n  billing    consumer  orders, pay-ments.v1\n" in shown.out


def test_a_file_that_is_given_stands_in_its_place(tmp_path: Path) -> None:
    brokers = tmp_path / "brokers.json"
    brokers.write_text('[{"id": 0, "rack": "a"}]')
    ended = podstripe("audit", *CLUSTER, "--brokers", brokers)
    assert ended.code == 1 and "broker 1 is not registered" in ended.out


def test_standard_input_is_read_once() -> None:
    ended = podstripe("audit", "--snapshot", "-", stdin=SNAPSHOT.read_bytes())
    assert ended == podstripe("audit", *CLUSTER)


def test_a_snapshot_may_have_been_sorted_and_indented() -> None:
    # As jq -S writes it.
    text = json.dumps(json.loads(SNAPSHOT.read_text()), indent=2, sort_keys=True)
    for asked in (("audit",), ("impact", KAFKA / "generate.txt", "--half", "proposed")):
        ended = podstripe(*asked, "--snapshot", "-", "--json", stdin=text.encode())
        assert ended.code < 2
        assert ended == podstripe(*asked, *CLUSTER, "--json")


def test_snapshots_are_saved_and_redacted(tmp_path: Path) -> None:
    saved = tmp_path / "saved.json"
    assert podstripe("snapshot", *CLUSTER, "-o", saved) == podstripe("snapshot", *CLUSTER, "-o", saved)
    assert saved.read_bytes() == SNAPSHOT.read_bytes()
    shown = podstripe("snapshot", *CLUSTER, "--redact").out
    assert "orders" not in shown and "billing" not in shown and "__consumer_offsets" in shown


BAD = {
    "nothing": (("audit",), "Missing option '--brokers', --bootstrap-server or --snapshot; see podstripe audit --help"),
    "nothing to save": (
        ("snapshot",),
        "Missing option --bootstrap-server or --snapshot; see podstripe snapshot",
    ),
    "both": (("audit", "--snapshot", "a", "--bootstrap-server", "b:1"), "--bootstrap-server and --snapshot cannot be"),
    "no port": (("audit", "--bootstrap-server", "b"), "expected HOST:PORT, or several with commas, got 'b'"),
    "a scheme that would not turn TLS on": (("audit", "--bootstrap-server", "SSL://127.0.0.1:1"), "expected HOST:PORT"),
    "no time": (
        ("audit", "--bootstrap-server", "b:1", "--timeout", 0),
        "expected at least 1 second, got 0",
    ),
    "a timeout for a file": (("audit", *CLUSTER, "--timeout", 5), "--timeout needs --bootstrap-server"),
    "a file that is none": (
        ("audit", "--snapshot", KAFKA / "list.txt"),
        "list.txt: expected a file written by podstripe snapshot",
    ),
}


@pytest.mark.parametrize(("arguments", "message"), BAD.values(), ids=BAD)
def test_what_is_wrong_is_one_line(arguments: tuple[object, ...], message: str) -> None:
    ended = podstripe(*arguments)
    assert (ended.code, ended.out, ended.err.count("\n")) == (2, "", 1)
    assert message in ended.err


def test_an_unreachable_server() -> None:
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        server = f"127.0.0.1:{free.getsockname()[1]}"
        ended = podstripe("audit", "--bootstrap-server", server)
    assert ended.code == 2
    assert ended.err == f"podstripe: --bootstrap-server {server}: cannot connect to {server}: Connection refused\n"


class Quiet(BaseHTTPRequestHandler):
    """A web server, which is no broker."""

    def log_message(self, format: str, *arguments: object) -> None: ...


@pytest.fixture
def web_server() -> Iterator[str]:
    server = HTTPServer(("127.0.0.1", 0), Quiet)
    threading.Thread(target=server.serve_forever).start()
    yield f"127.0.0.1:{server.server_port}"
    server.shutdown()
    server.server_close()


def test_another_server_than_a_broker(web_server: str) -> None:
    ended = podstripe("audit", "--bootstrap-server", web_server, "--timeout", 6)
    assert (ended.code, ended.err.count("\n")) == (2, 1)
    assert "does not answer as a Kafka broker does" in ended.err


def test_a_connection_that_is_lost_or_too_slow(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(bootstrap, "connect", lambda *_: nullcontext())
    never = threading.Event()

    def lose(*_, progress, **options):
        progress("topics")
        raise KafkaConnectionError("socket disconnected")

    def wait(*_, progress, **options):
        progress("topics")
        never.wait()
        return ""

    monkeypatch.setattr(live, "read", lose)
    with pytest.raises(CommandError, match=r"k:9092: socket disconnected, while reading topics"):
        live.read_live("k:9092", None, 1, ["topics"])
    monkeypatch.setattr(live, "read", wait)
    with pytest.raises(CommandError, match=r"k:9092: still reading topics after 1 s; increase --timeout"):
        live.read_live("k:9092", None, 1, ["topics"])
    never.set()


def test_ctrl_c_ends_it_while_it_connects() -> None:
    with socket.socket() as mute:
        mute.bind(("127.0.0.1", 0))
        mute.listen()
        server = f"127.0.0.1:{mute.getsockname()[1]}"
        running = subprocess.Popen(
            command(["audit", "--bootstrap-server", server]),
            env=environment(),
            # Whoever runs the tests may ignore interrupts.
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
        )
        # It is connected: the client waits for an answer.
        mute.accept()[0].close()
        mute.accept()
        running.send_signal(signal.SIGINT)
        assert running.wait(10) == -signal.SIGINT
