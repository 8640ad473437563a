"""Deployments on combined brokers and controllers. `make kafka-upgrade` runs them, because each takes minutes."""

import json
import os
import subprocess
import sys
import time
from contextlib import closing

import pytest
from cluster import until
from release import NEWEST, RACKS, Release
from test_releases import login

DEPLOY = ("deploy", "--pods", "pods.json", "--canary-name", "canary", "--canary-interval", "2", "--yes", "--json")


def deploy(kafka, *options, restart, status=0, meanwhile=lambda: None):
    """Deploys over TLS with SCRAM. The commands only ask this process to call `restart`. Returns the last step."""
    (kafka.home / "admin.properties").write_text(login("admin", "SCRAM-SHA-512"))
    servers = ",".join(kafka.address("SASL", node) for node in RACKS)
    connection = ("--bootstrap-server", servers, "--command-config", "admin.properties")
    command = [sys.executable, "-m", "podstripe", *DEPLOY, *options, *connection]
    with (kafka.home / "steps").open("w") as log, subprocess.Popen(command, cwd=kafka.home, stdout=log) as process:
        try:
            deadline = time.monotonic() + 900
            while process.poll() is None:
                assert time.monotonic() < deadline, (kafka.home / "steps").read_text()[-3000:]
                for request in kafka.home.glob("restart.*"):
                    request.unlink()
                    restart(int(request.suffix[1:]))
                meanwhile()
                time.sleep(0.2)
        finally:
            process.kill()
    last = (kafka.home / "steps").read_text().splitlines()[-1]
    assert process.returncode == status, last
    return json.loads(last)


@pytest.mark.parametrize("old", os.environ.get("KAFKA_UPGRADES", "3.9.1 4.1.0").split())
def test_a_rolling_upgrade_completes_and_the_cluster_is_usable_halfway(old, tmp_path, classes):
    with closing(Release(old, "kraft", tmp_path, classes)) as kafka:
        kafka.start()
        kafka.install(NEWEST)
        options = ("--exec", "touch restart.{broker}", "--soak", "30s", "--allow-uncontained")
        assert deploy(kafka, *options, "--canary-only", restart=kafka.restart)["deployed"] == [3, 4, 5]

        # Requests for any broker reach either release, whichever the client started from.
        for node in (1, 4) * 3:
            ended = kafka.run("snapshot", server=kafka.address("PLAIN", node))
            snapshot = json.loads(ended.stdout)
            assert {fact["what"] for fact in snapshot["unknown"]} <= {"fencedBrokers"}, ended.stderr
            assert [broker["broker"] for broker in snapshot["logDirs"]["brokers"]] == list(RACKS)
        for node, replicas in ((4, [5, 1]), (1, [3, 2])):
            plan = {"version": 1, "partitions": [{"topic": "payments", "partition": 0, "replicas": replicas}]}
            (tmp_path / f"{node}.json").write_text(json.dumps(plan))
            limits = ("--throttle", "10MB", "--max-disk-percent", 100, "--kafka-version", old, "--allow-fewer-racks")
            ended = kafka.run("apply", f"{node}.json", "--yes", *limits, server=kafka.address("PLAIN", node))
            assert ended.returncode == 0, ended.stdout + ended.stderr

        last = deploy(kafka, *options, restart=kafka.restart)
        assert (last["message"], last["evidence"]["status"] != "bad") == ("deployed to 5 brokers", True)
        for node in RACKS:
            snapshot = json.loads(kafka.run("snapshot", server=kafka.address("PLAIN", node)).stdout)
            assert NEWEST.startswith(snapshot["kafkaVersion"])


@pytest.mark.parametrize("is_automatic", [True, False], ids=["automatic", "cancel"])
def test_a_build_that_stops_the_quorum_needs_consent_and_is_undone(is_automatic, tmp_path, classes):
    with closing(Release(NEWEST, "kraft", tmp_path, classes)) as kafka:
        kafka.start()
        (tmp_path / "pods.json").write_text(json.dumps({"canary": [2, 3], "stable": [1, 4, 5]}))
        options = ("--exec", "touch restart.{broker}", "--warm-up", "0", "--latency-window", "3")
        undo, undone = ("--undo", "touch restart.{broker}"), []
        rejected = deploy(kafka, *options, restart=kafka.restart, status=1)
        errors = {row["code"] for row in rejected["findings"] if row["severity"] == "error"}
        assert errors == {"QUORUM_IN_POD", "ISOLATION_BROKEN"}

        def kill_the_pod():
            for node in (2, 3):
                kafka.processes[node].kill()
            undone.append("killed")

        def restart(node):
            undone.extend([node] if undone else [])
            kafka.restart(node)

        def kill_during_the_soak():
            if not undone and "watching the canary pod" in (tmp_path / "steps").read_text():
                kill_the_pod()

        options += ("--allow-uncontained",)
        if is_automatic:
            last = deploy(kafka, *options, *undo, restart=restart, status=1, meanwhile=kill_during_the_soak)
        else:
            deploy(kafka, *options, "--soak", "0", "--canary-only", restart=restart)
            kill_the_pod()
            last = deploy(kafka, "--cancel", *undo, restart=restart)
        assert last["message"].endswith("the deployment was undone")
        assert (last["deployed"], sorted(undone[1:])) == ([], [2, 3])
        until("all brokers are live", kafka.is_live)
