"""The Ansible play of docs/deploy.md, on three brokers that are also the controllers."""

import re
import signal
import sys

import pytest
from cluster import ROOT, Cluster
from leader_canary import ORDERS, PARTITIONS, assert_no_record_is_lost, create_orders
from records import Writer
from sandbox import STOCK_KAFKA
from shell import Shell

SYSTEMCTL = 'test "$*" = "restart kafka" && touch "$REQUEST" && while test -e "$REQUEST"; do sleep 0.1; done'
"""Waits for `play` to restart the broker. Like systemd, it does not wait until the broker is ready."""


def write_script(path, line):
    path.write_text(f"#!/bin/sh\n{line}\n")
    path.chmod(0o755)


@pytest.fixture(scope="module")
def shell(tmp_path_factory):
    folder = tmp_path_factory.mktemp("play")
    (play,) = re.findall(r"(?ms)^```yaml\n(.*?)^```$", (ROOT / "docs/deploy.md").read_text(encoding="utf-8"))
    (folder / "restart.yml").write_text(play)
    with Cluster(STOCK_KAFKA, is_combined=True) as cluster:
        write_script(cluster.home / "bin/systemctl", SYSTEMCTL)
        hosts = ["[kafka]"]
        for id in cluster.racks:
            # Every host is this machine, so its interpreter says which one it is.
            write_script(folder / f"python{id}", f'REQUEST={folder}/restart.{id} exec {sys.executable} "$@"')
            settings = f"ansible_connection=local ansible_become=false ansible_python_interpreter={folder}/python{id}"
            hosts.append(f"kafka{id} broker_id={id} {settings}")
        (folder / "hosts").write_text("\n".join(hosts))
        shell = Shell(cluster, folder)
        create_orders(shell)
        yield shell


def play(shell, *, options="", status=0, killed=(), lost=()):
    """Runs the play, and returns its log and the brokers that it has stopped. The `lost` ones do not start again."""
    cluster, stopped = shell.cluster, []

    def serve():
        for request in shell.folder.glob("restart.[0-9]"):
            broker = int(request.suffix[1:])
            assert not shell.partitions("--under-replicated-partitions")
            stopped.append(broker)
            cluster.processes[broker].send_signal(signal.SIGKILL if broker in killed else signal.SIGTERM)
            cluster.processes[broker].wait(60)
            del cluster.processes[broker]
            if broker not in lost:
                cluster.launch(broker, "server", str(cluster.settings(broker)))
            request.unlink()

    variables = "PODSTRIPE_BOOTSTRAP_SERVER=$KAFKA ANSIBLE_HOME=$PWD/home ANSIBLE_REMOTE_TEMP=$PWD/home LC_ALL=C.UTF-8"
    command = f"{variables} ansible-playbook -i hosts restart.yml {options} 2>&1"
    print(log := shell(command, status=status, meanwhile=serve, seconds=600))
    return log, stopped


def test_it_restarts_every_broker_and_no_write_is_lost(shell):
    with Writer(shell.cluster.bootstrap, ORDERS) as writer:
        # For some seconds, the cluster still lists a killed broker as live and in sync.
        _, stopped = play(shell, killed=[2])
    print(f"{writer.written.total()} records in {PARTITIONS} partitions, {len(writer.failures)} failures")
    assert (stopped, writer.failures) == ([1, 2, 3], [])
    assert not shell.partitions("--under-replicated-partitions")
    assert_no_record_is_lost(shell, writer)


def test_it_stops_if_a_broker_does_not_return(shell):
    log, stopped = play(shell, options="-e patience=20s", status=2, killed=[1], lost=[1])
    assert stopped == [1] and "broker 1 is down" in log
