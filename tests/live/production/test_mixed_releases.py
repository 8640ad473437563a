"""Node on a cluster that is halfway through an upgrade."""

from contextlib import closing

import pytest
from cluster import until
from node_clients import CLIENTS, KAFKAJS, in_node, unknown
from release import NEWEST, PODS, Release
from test_releases import RULE


@pytest.mark.slow
def test_node_reads_and_creates_through_a_broker_of_either_release(tmp_path, classes):
    with closing(Release("3.6.2", "kraft", tmp_path, classes)) as kafka:
        kafka.start()
        ended = kafka.run("publish", *RULE, "--yes", server=kafka.address("PLAIN"))
        assert ended.returncode == 0, ended.stdout + ended.stderr
        kafka.install(NEWEST)
        for node in (4, 5):
            kafka.restart(node)
        for node in (4, 5):
            until(
                "the new release answers",
                lambda node=node: (
                    '"kafkaVersion":"4' in kafka.run("snapshot", server=kafka.address("PLAIN", node)).stdout
                ),
                180,
            )
        until("all brokers are live", kafka.is_live, 180)

        for at, client in enumerate(CLIENTS):
            for node in (1, 4):
                topic = {"name": f"new-{at}-{node}", "partitions": 2, "replicationFactor": 2}
                calls = ["place", {"topics": [topic]}], ["create"], ["read"]
                _, created, read = in_node(client, kafka.address("PLAIN", node), *calls, consumer=client == KAFKAJS)
                assert created.get("ok"), (client, node, created)
                assert unknown(read) <= {"fencedBrokers", *(("logDirs", "kafkaVersion") if client == KAFKAJS else ())}
                rows = kafka.admin.list_topics(timeout=30).topics[topic["name"]].partitions
                assert set(rows[0].replicas) == set(PODS["stable"]) and set(rows[1].replicas) < set(PODS["canary"])
