"""Records what Kafka's tools and four clients say of one cluster, and checks the matrix of facts on that.

With UPDATE=1, the recording replaces tests/matrix/recorded.
"""

import json
import os
import shutil
import subprocess
import sys
from contextlib import closing
from pathlib import Path

from cluster import until
from confluent_kafka import TopicCollection
from confluent_kafka.admin import AdminClient
from enforcing import snapshot, topics
from kafka.admin import ConfigResource, KafkaAdminClient
from records import client

from podstripe.kafka._rule_topic import RuleTopic

MATRIX = Path(__file__).parents[1] / "matrix"
AT = "--bootstrap-server $KAFKA"
BROKER_5 = f"kafka-configs.sh {AT} --entity-type brokers --entity-name 5"
TOOLS = {
    "snapshot.json": f"podstripe snapshot {AT}",
    "list-endpoints.txt": f"kafka-cluster.sh list-endpoints --include-fenced-brokers {AT}",
    "api-versions.txt": f"kafka-broker-api-versions.sh {AT} | grep -E 'id: |Produce|^\\)'",
    "describe.txt": f"kafka-topics.sh --describe {AT}",
    "log-dirs.txt": f"kafka-log-dirs.sh --describe --topic-list orders {AT}",
    "topic-configs.txt": f"kafka-configs.sh --describe --entity-type topics --entity-name orders {AT}",
    "broker-configs.txt": f"{BROKER_5} --describe",
    "quorum.txt": f"kafka-metadata-quorum.sh {AT} describe --status",
}


def tagged(value):
    """Returns a client's object as the JSON that tests/matrix restores it from."""
    if type(value).__name__.lower() == "uuid":
        return str(value)
    if isinstance(value, set):
        return sorted(value)
    return {"$object": vars(value)} if hasattr(value, "__dict__") and not hasattr(value, "_value_") else str(value)


def python_results(bootstrap):
    confluent = AdminClient(client(bootstrap))
    with closing(KafkaAdminClient(bootstrap_servers=bootstrap)) as admin:
        wanted = [ConfigResource("TOPIC", "orders", dict.fromkeys(["min.insync.replicas", "cleanup.policy"]))]
        return {
            "kafka-python-describe_cluster": admin.describe_cluster(),
            "kafka-python-describe_topics": admin.describe_topics(),
            "kafka-python-describe_configs": admin.describe_configs(wanted, config_filter="all"),
            "kafka-python-describe_log_dirs": admin.describe_log_dirs({"orders": [0, 1]}, [1, 2, 3, 4, 5]),
            "kafka-python-describe_metadata_quorum": admin.describe_metadata_quorum(),
            "rule-log": RuleTopic(admin).read(),
            "confluent-describe_cluster": confluent.describe_cluster().result(),
            "confluent-list_topics": confluent.list_topics(timeout=30),
            "confluent-describe_topics": [
                it.result() for it in confluent.describe_topics(TopicCollection(["orders"])).values()
            ],
        }


def record(shell, folder):
    running = ",".join(shell.cluster.bootstrap.split(",")[:5])
    texts = {name: shell(f"export KAFKA={running}; {command}") for name, command in TOOLS.items()}
    results = python_results(running)
    results |= json.loads(shell(f"node {Path(__file__).with_name('js')}/describe.mjs {running} orders"))
    texts |= {f"{name}.json": json.dumps(it, default=tagged) + "\n" for name, it in results.items()}
    author = json.loads(texts["snapshot.json"])["settings"]["published"]["by"]
    for name, text in texts.items():
        (folder / name).write_text(text.replace(str(shell.cluster.home), "/data").replace(author, "ops"))


def test_every_fact_of_real_tools_and_clients_arrives_by_every_way(shell, tmp_path):
    shell(
        f"kafka-topics.sh --create --topic orders --replica-assignment 1:2:3,4:5:6 --config min.insync.replicas=3 {AT}"
    )
    until("orders is listed", lambda: "orders" in topics(shell))
    shell(f"podstripe publish {AT} --pods pods.json --canary-name canary --canary-interval 2 --yes")
    shell(f"{BROKER_5} --alter --add-config 'cordoned.log.dirs=*'")
    try:
        shell.cluster.stop(6)
        until(
            "the states are shown", lambda: sum(it["fenced"] + it["cordoned"] for it in snapshot(shell)["brokers"]) == 2
        )
        record(shell, tmp_path)
    finally:
        shell(f"{BROKER_5} --alter --delete-config cordoned.log.dirs")
    if os.environ.get("UPDATE"):
        shutil.copytree(tmp_path, MATRIX / "recorded", dirs_exist_ok=True)
    environment = os.environ | {"RECORDED": str(tmp_path)}
    checked = subprocess.run(
        [sys.executable, "-m", "pytest", "-q", MATRIX, "-k", "not command"],
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )
    assert checked.returncode == 0, checked.stdout[-5000:]
