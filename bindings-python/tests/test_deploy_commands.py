"""The user's commands, the journal's lock and the options, without a cluster. tests/live runs whole deployments."""

import errno
import json
import os
import signal
import socket
import subprocess
import sys
import time
from contextlib import nullcontext
from functools import partial
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from kafka_admins import kafka_python
from prometheus_client import CollectorRegistry, Counter, start_http_server
from test_cli import KAFKA, podstripe

from podstripe import ClusterAction, deploy_step, probe_step, probe_verdict
from podstripe.cli.framework.probe_options import Thresholds
from podstripe.kafka import ExecutionError, deploy, read
from podstripe.kafka._connection import environment
from podstripe.kafka._connection.options import client_options
from podstripe.kafka._execute import commands as commands_module, prober
from podstripe.kafka._execute.commands import Commands, arguments_of
from podstripe.kafka._execute.deploy import _Driver
from podstripe.kafka._execute.routing import avoiding

SNAPSHOT = KAFKA / "snapshot.json"


def wait_for(is_reached):
    deadline = time.monotonic() + 60
    while not is_reached():
        assert time.monotonic() < deadline
        time.sleep(0.01)


def run(words, **action):
    commands = Commands({"restart": words})
    commands.start([ClusterAction(kind="restart", broker=4, **action)])
    wait_for(lambda: commands.states()[0]["exit_code"] is not None)
    return commands.states()[0]["exit_code"]


@pytest.mark.parametrize("install", ["sleep 99", "trap '' TERM; sleep 99"], ids=["obedient", "stubborn"])
def test_stopping_a_command_ends_the_processes_that_it_started(install, tmp_path, monkeypatch):
    monkeypatch.setattr(commands_module, "GRACE_SECONDS", 0.3)
    script = 'sh -c "$1" sh "$2" && echo restarted'
    commands = Commands({"restart": ["sh", "-c", script, "sh", f'echo $$ > "$1"; {install}', str(tmp_path / "pid")]})
    commands.start([ClusterAction(kind="restart", broker=4)])
    wait_for(lambda: (tmp_path / "pid").exists() and (tmp_path / "pid").read_text())
    commands.stop()
    ps = ["ps", "-o", "stat=", "-p", (tmp_path / "pid").read_text().strip()]
    wait_for(lambda: subprocess.run(ps, capture_output=True, text=True).stdout.strip()[:1] in ("", "Z"))


def test_commands_keep_the_users_identity(monkeypatch, capfd):
    monkeypatch.setattr(environment, "_originals", {})
    own = {"AWS_PROFILE": "mine", "AWS_ACCESS_KEY_ID": "dummy", "AWS_EC2_METADATA_DISABLED": "true"}
    monkeypatch.setattr(os, "environ", dict(own))
    login = 'software.amazon.msk.auth.iam.IAMLoginModule required awsProfileName="kafka";'
    client_options(f"security.protocol=SASL_SSL\nsasl.mechanism=AWS_MSK_IAM\nsasl.jaas.config={login}".encode())
    environment.override("KRB5CCNAME", "MEMORY:podstripe")
    assert (os.environ["AWS_PROFILE"], "AWS_ACCESS_KEY_ID" in os.environ) == ("kafka", False)
    assert run([sys.executable, "-c", "import json, os; print(json.dumps(dict(os.environ)))"]) == 0
    seen = json.loads(capfd.readouterr().err)
    assert {name: value for name, value in seen.items() if name.startswith(("AWS", "KRB5"))} == own


def test_a_command_may_name_the_host_and_does_not_run_without_it(capfd):
    words = arguments_of("restart", "echo ssh {host}", per_broker=True)
    assert (run(words, host="k4.example"), capfd.readouterr().err) == (0, "ssh k4.example\n")
    with pytest.warns(UserWarning, match="the host of broker 4 is unknown"):
        assert (run(words), capfd.readouterr().err) == (126, "")


@pytest.mark.parametrize(("host", "is_used"), [("k0.example", True), ("::1", True), ("-oX=y", False), ("a;b", False)])
def test_only_a_host_name_reaches_a_command(host, is_used):
    options = {"voters": [], "allow_uncontained": True, "hosts": [{"broker": id, "host": host} for id in range(6)]}
    journal = deploy_step(SNAPSHOT, 0, "v2", **options).journal
    (action,) = deploy_step(SNAPSHOT, 0, "v2", journal=journal, **options).actions
    assert action.host == (host if is_used else None)


def unreachable():
    raise OSError("connection refused")


def test_an_undo_runs_although_the_cluster_cannot_be_reached(root, tmp_path):
    journal = tmp_path / "deploy.journal"
    journal.write_bytes((root / "tests/compat/stored-d68981f1/deploy-failed.journal").read_bytes())
    with pytest.raises(ExecutionError, match="connection refused"):
        deploy(unreachable, None, journal, cancel=True)
    assert not list(tmp_path.glob("undone.*"))
    options = {"undo": ["touch", f"{tmp_path}/undone.{{broker}}"], "cancel": True, "deadline_seconds": 2}
    with pytest.raises(ExecutionError, match=r"has recorded no address.*allow_unseen_cluster=True"):
        deploy(unreachable, None, journal, **options)
    assert not list(tmp_path.glob("undone.*"))
    with pytest.raises(ExecutionError, match=r"waited 2 s: cannot read the cluster \(connection refused\)"):
        deploy(unreachable, None, journal, allow_unseen_cluster=True, **options)
    assert sorted(path.name for path in tmp_path.glob("undone.*")) == ["undone.4", "undone.5", "undone.6"]


@pytest.mark.parametrize("is_restarting", [True, False])
def test_an_undo_warns_of_a_restart_command_that_may_still_run(tmp_path, is_restarting):
    options = {"build": "v2", "allow_uncontained": True, "allow_downtime": True, "voters": [1000]}
    step = deploy_step(SNAPSHOT, 0, first=True, **options)
    if is_restarting:
        step = deploy_step(SNAPSHOT, 1, journal=step.journal, **options)
        assert [action.kind for action in step.actions] == ["restart"]
    journal, warnings = tmp_path / "deploy.journal", []
    journal.write_text(step.journal)
    # Without a restarted broker, there is no reason to go on without a connection.
    with nullcontext() if is_restarting else pytest.raises(ExecutionError, match="connection refused"):
        deploy(unreachable, None, journal, undo="true {broker}", cancel=True, dry_run=True, warn=warnings.append)
    assert ["was interrupted" in warning for warning in warnings] == [True] * is_restarting


def test_a_first_step_that_waits_for_the_lease_is_still_a_first_step(monkeypatch):
    restart = SimpleNamespace(
        status="running",
        actions=[SimpleNamespace(kind="restart")],
        findings=(),
        journal="",
        demotions=None,
        is_undoing=False,
        awaits_promotion=False,
        rule_topic=None,
    )
    steps, firsts = iter([restart, SimpleNamespace(status="done", journal="", demotions=None)]), []
    lease = Mock(**{"take.return_value": False, "confirm.side_effect": [False, True]})
    driver = _Driver(Mock(), Mock(), Mock(), {"retry": True}, lease, print)
    monkeypatch.setattr(driver, "decide", lambda first=False: firsts.append(first) or next(steps))
    monkeypatch.setattr(driver, "_act", Mock())
    assert driver.run(restart, None, None).status == "done"
    assert firsts == [True, False]


def test_requests_for_any_broker_avoid_the_new_build():
    cluster = SimpleNamespace(brokers=lambda: [SimpleNamespace(node_id=id, host="k", port=1) for id in (1, 2, 4)])
    manager = SimpleNamespace(least_loaded_node=lambda: 4, cluster=cluster, connection_delay=lambda id: id == 2)
    admin, distrusted = SimpleNamespace(_manager=manager, _refresh_controller_id=None), [4]
    with avoiding(admin, lambda: distrusted):
        assert manager.least_loaded_node() == 1
        distrusted.append(1)
        assert manager.least_loaded_node() == 4
        distrusted.pop()
    assert manager.least_loaded_node() == 4


def test_each_broker_of_a_half_upgraded_cluster_gets_its_own_request():
    admin, sent = kafka_python(list_config_resources={}), []
    send = admin._manager.send
    admin._manager.send = lambda request, node_id=None: sent.append(request) or send(request, node_id)
    read(admin, ["brokers", "topics"])
    assert len(set(map(id, sent))) == len(sent)
    # A broker before 4.1 lists no topics, which is no proof that none is hidden.
    assert any(type(request).__name__ == "DescribeLogDirsRequest" and request.topics is None for request in sent)


def test_on_windows_a_command_keeps_its_backslashes_and_a_batch_file_is_found(monkeypatch):
    started = []
    monkeypatch.setattr(commands_module, "sys", SimpleNamespace(platform="win32"))
    monkeypatch.setattr(commands_module.shutil, "which", lambda name: f"{name}.CMD")
    monkeypatch.setattr(commands_module.subprocess, "Popen", lambda words, **_: started.append(words) or 0)
    words = arguments_of("restart", r'C:\tools\install "D:\new builds\4.4" {broker} {pod}', per_broker=True)
    assert run(words, pod="canary") == 0
    with pytest.warns(UserWarning, match="not safe to pass to a batch file"):
        assert run(words, pod="a&b") == 126
    assert started == [[r"C:\tools\install.CMD", r"D:\new builds\4.4", "4", "canary"]]


@pytest.mark.parametrize(("code", "problem"), [(errno.ENOLCK, "cannot lock .*: No locks"), (errno.EAGAIN, "is in use")])
def test_a_lock_that_fails_is_reported_with_its_cause(code, problem, tmp_path, monkeypatch):
    def fail(_):
        raise OSError(code, os.strerror(code))

    monkeypatch.setattr("podstripe.kafka._execute.journal._acquire", fail)
    with pytest.raises(ExecutionError, match=problem):
        deploy(unreachable, "true {broker}", tmp_path / "deploy.journal")


def test_a_hangup_interrupts_a_run_once_so_that_it_cleans_up():
    program = """
import signal
from podstripe.cli.framework.session import interruptible
with interruptible(lambda: "advice"):
    try:
        signal.raise_signal(signal.SIGHUP)
    finally:
        signal.raise_signal(signal.SIGHUP)
        print("cleaned up")
"""
    default = partial(signal.signal, signal.SIGHUP, signal.SIG_DFL)
    ended = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, preexec_fn=default)
    assert ended.stdout == "cleaned up\n" and "Interrupted: interrupted: advice" in ended.stderr


def test_the_driver_and_the_core_name_the_same_topic():
    assert probe_step(SNAPSHOT, 0, canaries=[1]).probing.topic == prober.TOPIC


@pytest.mark.parametrize("name", list(vars(Thresholds())))
def test_every_threshold_option_is_one_of_the_core(name):
    assert probe_verdict([], [1], thresholds={name: 1}).status == "inconclusive"


@pytest.mark.parametrize(
    ("arguments", "problem"),
    [
        (("--no-probe", "--warm-up", 0), "--no-probe and the probe's options cannot be used together"),
        (("--no-traffic", "--baseline-time", 5), "--no-traffic and --baseline-time cannot be used together"),
        (("--max-exposure", "ten"), "expected a whole percentage"),
        (("--pause", "1.5s"), "expected a duration"),
    ],
)
def test_options_are_checked_before_connecting(arguments, problem):
    ended = podstripe("deploy", "--bootstrap-server", "127.0.0.1:1", "--exec", "true {broker}", *arguments)
    assert ended.code == 2 and problem in ended.err


def test_the_example_check_fails_once_the_application_counts_an_error(root, tmp_path):
    registry = CollectorRegistry()
    errors = Counter("produce_errors", "Writes that failed.", ["topic"], registry=registry)
    errors.labels("orders").inc(7)
    server, _ = start_http_server(0, "127.0.0.1", registry)

    def check(counter="produce_errors_total"):
        example, url = root / "examples/python/check_errors.py", f"http://127.0.0.1:{server.server_port}/metrics"
        ended = subprocess.run([sys.executable, example, url, counter, tmp_path / "n"], capture_output=True, text=True)
        return ended.returncode, ended.stderr

    with server:
        assert check() == check() == (0, "")
        assert check("other")[0] == 1
        errors.labels("clicks").inc()
        assert check() == (1, "produce_errors_total went from 7 to 8\n")
        server.shutdown()
    assert check()[0] == 1


@pytest.mark.parametrize(("is_recorded", "consent"), [(False, []), (False, ["--yes"]), (True, [])])
def test_the_command_undoes_an_unreachable_cluster_only_at_its_address_or_with_yes(
    root, tmp_path, is_recorded, consent
):
    journal = tmp_path / "deploy.journal"
    stored = json.loads((root / "tests/compat/deploy-journal-8.json").read_bytes())
    # The socket does not listen, so every connection is refused.
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        server = f"127.0.0.1:{closed.getsockname()[1]}"
        journal.write_text(json.dumps(stored | {"address": server if is_recorded else "127.0.0.1:1"}))
        options = ["--bootstrap-server", server, "--timeout", "1", "--deadline", "1", "--journal", str(journal)]
        ran = podstripe("deploy", "--cancel", "--undo", f"touch {tmp_path}/undone.{{broker}}", *options, *consent)
    undone = sorted(path.name for path in tmp_path.glob("undone.*"))
    if is_recorded or consent:
        assert undone == ["undone.4", "undone.5", "undone.6"]
    else:
        assert (ran.code, undone) == (1, []) and "has seen it at 127.0.0.1:1" in ran.out and "--yes" in ran.out
