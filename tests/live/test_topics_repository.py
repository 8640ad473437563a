"""The job of docs/create-topics.md, which keeps a cluster as a repository of topics declares it."""

import json
import re
import subprocess
from contextlib import closing, contextmanager

import pytest
from builds import QUICK, RULE, Build, deploy
from cluster import ROOT, until
from enforcing import pods_of
from kafka.admin import KafkaAdminClient
from node_clients import KAFKAJS, PLATFORMATIC, in_node

AT = "--bootstrap-server $KAFKA"


def job():
    page = (ROOT / "docs/create-topics.md").read_text(encoding="utf-8")
    block = re.search(r"## Keep topics in a repository.*?```sh\n(.*?)```", page, re.DOTALL)[1]
    return " && ".join(block.replace("localhost:9092", "$KAFKA").splitlines())


def declare(shell, *topics):
    (shell.folder / "topics").mkdir(exist_ok=True)
    (shell.folder / "topics/all.json").write_text(json.dumps(topics))


def shapes(shell):
    with closing(KafkaAdminClient(bootstrap_servers=shell.cluster.bootstrap)) as admin:
        topics = [it for it in admin.describe_topics() if not it["name"].startswith("__")]
    return {it["name"]: (len(it["partitions"]), len(it["partitions"][0]["replica_nodes"])) for it in topics}


@contextmanager
def quota(shell, rate):
    alter = f"kafka-configs.sh {AT} --alter --entity-type clients --entity-default"
    shell(f"{alter} --add-config controller_mutation_rate={rate}")
    try:
        yield
    finally:
        shell(f"{alter} --delete-config controller_mutation_rate")


def test_an_edit_fails_the_job_until_its_commands_are_run(shell):
    declare(shell, {"name": "a", "partitions": 2, "replicas": 2, "retention_ms": 10**6})
    assert "done: created topic a with 2 partitions" in shell(job())
    edits = {"replicas": 3, "retention_ms": 10**7, "cleanup_policy": ["compact", "delete"]}
    declare(shell, {"name": "a", "partitions": 2, **edits}, {"name": "b", "partitions": 1, "replicas": 3})
    report = re.sub(r"next: .*\n.*", "", shell(job(), status=1))
    commands = dict.fromkeys(re.findall(r"^  ((?:kafka-configs|podstripe).*)", report, re.MULTILINE))
    assert len(commands) == 3 and shapes(shell) == {"a": (2, 2), "b": (1, 3)}
    for command in commands:
        shell(command + " --yes" * command.startswith("podstripe apply"))
    assert "2 left alone" in shell(job())


def test_two_jobs_at_once_both_succeed(shell):
    declare(shell, *({"name": f"t{at}", "partitions": 6, "replicas": 3, "retention_ms": 10**6} for at in range(5)))
    plan, *rest = job().split(" && ")
    # Both plan before either applies, each with its own seed.
    for folder in "ab":
        shell(f"mkdir {folder} && cd {folder} && ln -s ../topics && {plan}")
    command, environment = ["bash", "-c", " && ".join(rest)], shell.cluster.environment
    jobs = [subprocess.Popen(command, cwd=shell.folder / folder, env=environment) for folder in "ab"]
    assert [it.wait(120) for it in jobs] == [0, 0]
    assert shapes(shell) == {f"t{at}": (6, 3) for at in range(5)}


def test_the_job_works_while_a_broker_of_the_pod_is_down(shell):
    shell(f"podstripe publish {AT} {RULE} --yes")
    declare(shell, {"name": "a", "partitions": 10, "replicas": 3})
    shell.cluster.stop(4)
    assert "done: created topic a" in shell(job())
    assert pods_of(shell, "a") == ["stable"] * 9 + ["canary"]


def test_a_missing_count_takes_the_default_of_the_controller(shell):
    declare(shell, {"name": "a", "partitions": -1})
    shell(f"kafka-topics.sh --create --topic kafkas {AT}")
    assert "the replication factor is 1, which is the cluster's default" in shell(job())
    assert shapes(shell) == {"a": (1, 1), "kafkas": (1, 1)}


def test_the_command_waits_out_a_quota(shell):
    declare(shell, *({"name": name, "partitions": 26, "replicas": 1} for name in "ab"))
    with quota(shell, 2):
        assert "for the cluster's controller_mutation_rate quota" in shell(f"({job()}) 2>&1")
    assert shapes(shell) == dict.fromkeys("ab", (26, 1))


@pytest.mark.slow
@pytest.mark.parametrize("client", [PLATFORMATIC, KAFKAJS])
def test_node_waits_out_a_quota(client, shell):
    # kafkajs is throttled on each connection, so there are more topics than brokers.
    counts = {"a": 60} | dict.fromkeys("bcdefgh", 1)
    topics = [{"name": name, "partitions": count, "replicationFactor": 1} for name, count in counts.items()]
    with quota(shell, 2):
        _, result = in_node(client, shell.cluster.bootstrap, ("place", {"topics": topics}), ("create", {}))
    assert result["ok"] and result["throttledMillis"] > 0, result
    assert shapes(shell) == {name: (count, 1) for name, count in counts.items()}


@pytest.mark.slow
def test_the_job_runs_during_a_deployment_and_does_not_fail_it(shell):
    shell.create_striped("orders", 20)
    shell(f"podstripe publish {AT} {RULE} --yes")
    topics = []

    def create(steps):
        """Adds topics at each restart, and while the canary pod is watched."""
        if steps[-1]["message"].startswith(("deploying", "watching")) and len(topics) < 12:
            topics.extend([{"name": f"t{len(topics)}-{it}", "partitions": 10, "replicas": it} for it in (1, 3)])
            declare(shell, *topics, {"name": "orders", "partitions": 20 + len(topics)})
            shell(job())
        return False

    # The deployment would wait for the topics with one replica.
    options = f"{QUICK} --soak 60 --allow-downtime"
    steps, restarted, _ = deploy(shell, Build("good", ""), options, 0, interrupts=create)
    assert (steps[-1]["status"], len(restarted)) == ("done", 6)
    until("the topics are shown", lambda: len(shapes(shell)) == len(topics) + 1)
    assert len(topics) >= 8 and pods_of(shell, topics[1]["name"]) == ["stable"] * 9 + ["canary"]
