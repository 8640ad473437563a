"""The example console, from the packed tarballs, in a browser."""

import json
import os
import re
import subprocess
from contextlib import contextmanager
from http.client import HTTPConnection
from pathlib import Path

from cluster import ROOT
from enforcing import RULE, pods_of, snapshot, topics
from node_clients import current_node

import podstripe

AT = "--bootstrap-server $KAFKA"
FORM = {"name": "forged", "partitions": 20, "replicationFactor": 3, "policy": "delete", "seed": 1}


@contextmanager
def console(*arguments):
    command = ["node", ROOT / "examples/console/server.js", *arguments]
    with subprocess.Popen(command, env=os.environ | {"PORT": "0"}, stdout=subprocess.PIPE, text=True) as server:
        try:
            yield server.stdout.readline().split()[0]
        finally:
            server.terminate()


def request(address, method, path, body=None, **headers):
    connection = HTTPConnection(address.split("/")[2], timeout=60)
    connection.request(method, path, body and json.dumps(body), {"origin": address.rstrip("/"), **headers})
    response = connection.getresponse()
    return response.status, json.loads(response.read())


def in_browser(address, name, script="browse.mjs"):
    command = ["node", Path(__file__).with_name(script), address, name]
    return json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=True, timeout=120).stdout)


def run_the_guide(cluster):
    """Runs the program of the guide that needs a cluster, and compares its output with the page."""
    section = (ROOT / "docs/javascript.md").read_text().partition("## Build a console")[2]
    program, shown = re.search(r"```js\n(.*?)```\n\n```text\n(.*?)```", section, re.S).groups()
    program = program.replace("localhost:9092", cluster.bootstrap.split(",")[0])
    command = [current_node(), "--input-type=module", "-e", program]
    assert subprocess.check_output(command, cwd=ROOT / "examples/console", text=True, timeout=60) == shown


def test_preview_mode_draws_a_topic_and_creates_nothing():
    with console() as address:
        seen = in_browser(address, "refunds")
        assert (seen["status"], seen["faults"]) == ("Preview mode: this is a sample cluster.", [])
        assert seen["canaries"] == [9, 19] and "affects 2 of 24" in seen["sentence"]
        assert request(address, "POST", "/topics", FORM)[0] == 409


def test_the_console_offers_the_plan_of_a_drain_only_if_it_has_no_error():
    cluster = podstripe.load((ROOT / "examples/console/snapshot.json").read_text())
    with console() as address:
        stable, canary = (in_browser(address, id, "retire.mjs") for id in ("3", "10"))
    assert stable["faults"] == canary["faults"] == []
    assert "Plan to drain broker 3" in stable["verdict"] and stable["plan"] == cluster.save_plan(cluster.drain(3))
    assert "cannot reach the goal" in canary["verdict"] and canary["plan"] is None


def test_apply_retires_a_broker_with_the_downloaded_plan(shell):
    shell(f"kafka-topics.sh {AT} --create --topic spread --partitions 12 --replication-factor 3")
    with console(shell.cluster.bootstrap) as address:
        seen = in_browser(address, "3", "retire.mjs")
    assert seen["faults"] == []
    (shell.folder / "retire-3.json").write_text(seen["plan"])
    shell(f"podstripe apply retire-3.json {AT} --yes")
    hosts = {id for topic in snapshot(shell)["topics"] for row in topic["partitions"] for id in row["replicas"]}
    assert hosts and 3 not in hosts


def test_the_console_creates_a_topic_under_the_published_rule(shell):
    shell(f"podstripe publish {AT} {RULE} --exempt-internal-topics --yes && rm *")
    with console(shell.cluster.bootstrap) as address:
        for headers in ({"origin": "http://other.example"}, {"origin": "null"}, {"host": "other.example"}):
            assert request(address, "POST", "/topics", FORM, **headers)[0] == 403
            assert request(address, "GET", "/cluster", **headers)[0] == 403
        assert request(address, "GET", "/../server.js")[0] == 404
        assert request(address, "POST", "/topics", FORM | {"name": "a b"})[0] == 400
        assert "forged" not in topics(shell)

        seen = in_browser(address, "refunds")
        assert (seen["status"], seen["faults"], seen["canaries"]) == ("Created refunds.", [], [9, 19])
        assert request(address, "POST", "/topics", FORM | {"name": "refunds"})[0] == 409
        assert request(address, "POST", "/topics", FORM | {"replicas": [[4, 5, 6]] * 20})[0] == 201
    assert pods_of(shell, "forged").count("canary") == 2
    run_the_guide(shell.cluster)
    assert "orders" in topics(shell)
    [created] = (it for it in snapshot(shell)["topics"] if it["name"] == "refunds")
    assert created["configs"]["cleanup.policy"] == "compact"
    # Kafka placed its own topic before the rule existed.
    audit = shell.json(f"podstripe audit {AT} --fail-on never --topic refunds --topic forged")
    assert (audit["isolation"]["holds"], audit["isolation"]["violations"]) == (True, 0)
