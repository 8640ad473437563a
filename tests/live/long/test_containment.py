"""What a bad canary pod does to clients of ordinary partitions, and what helps. docs/concepts.md has the figures."""

import subprocess
from contextlib import ExitStack

from builds import BUILDS, settings_of


def install(shell, name):
    shell.create_isolated("orders")
    shell.cluster.install({id: settings_of(BUILDS[name], shell.cluster, id, ExitStack()) for id in (4, 5, 6)})
    shell(
        "kafka-leader-election.sh --election-type preferred --all-topic-partitions --bootstrap-server $KAFKA_INTERNAL"
    )


def writes(java, mode, brokers, *settings):
    command = [*java, "Bystander", mode, f"bootstrap.servers={','.join(brokers)}", *settings]
    written = int(subprocess.run(command, capture_output=True, text=True, check=True, timeout=600).stdout)
    print(mode, f"{len(brokers)} bootstrap brokers", *settings, written)
    return written


def test_new_producers_fail_unless_they_bootstrap_from_stable_brokers(shell, java):
    install(shell, "denies-clients")
    every = shell.cluster.bootstrap.split(",")
    assert writes(java, "new", every) < 40
    assert writes(java, "new", every[:3]) == 40


def test_canary_records_fill_a_shared_buffer(shell, java):
    install(shell, "closed-port")
    stable = shell.cluster.bootstrap.split(",")[:3]
    assert writes(java, "shared", stable) * 10 < writes(java, "separate", stable)
