"""Each format and client result, with the facts that it holds about the recorded cluster."""

import json
import os
from dataclasses import dataclass
from pathlib import Path

from facts import CLUSTER_ID, RULE

RECORDED = Path(os.environ.get("RECORDED") or Path(__file__).with_name("recorded"))
BROKERS = [(id, "abc"[(id - 1) % 3], "stable" if id <= 3 else "canary") for id in range(1, 7)]
LIVE = BROKERS[:5]
ROWS = [(0, [1, 2, 3], [1, 2, 3]), (1, [4, 5, 6], [4, 5])]
PLAN = {"version": 1, "partitions": [{"topic": "orders", "partition": at, "replicas": ids} for at, ids, _ in ROWS]}

# These name no fact about a cluster: they are plans or lists of names.
WITHOUT_FACTS = {
    "execute",
    "reassignment",
    "topics-to-move",
    "broker-list",
    "replica-assignment",
    "proposals",
    "topicctl",
}


@dataclass(frozen=True)
class Source:
    content: object
    """A text, or a client's result with the tags of `evaluate`."""
    facts: str
    arguments: str = ""
    """The arguments of `load` that it can stand for."""
    format: str | None = None
    """What `parse` detects."""
    snapshot_fields: str = ""
    """The fields of `snapshot` that add it to a saved one."""


def text(name, *rest):
    return Source((RECORDED / name).read_text(), *rest)


def result(name, facts, arguments="", snapshot_fields=""):
    return Source(json.loads((RECORDED / f"{name}.json").read_text()), facts, arguments, None, snapshot_fields)


def lines(*parts):
    return "".join(f"{line}\n" for part in parts for line in ([part] if isinstance(part, str) else part))


def joined(ids):
    return ",".join(map(str, ids))


def kcat():
    topics = {"orders": ROWS, "__podstripe_rule": ROWS[:1]}
    return lines(
        "Metadata for all topics (from broker 1: k1:9092/1):",
        " 5 brokers:",
        (f"  broker {id} at k{id}:9092" for id, _, _ in LIVE),
        " 2 topics:",
        *(
            [f'  topic "{name}" with {len(rows)} partitions:']
            + [
                f"    partition {at}, leader {ids[0]}, replicas: {joined(ids)}, isrs: {joined(isr)}"
                for at, ids, isr in rows
            ]
            for name, rows in topics.items()
        ),
    )


def kcat_json():
    def nodes(ids):
        return [{"id": id} for id in ids]

    rows = [{"partition": at, "leader": ids[0], "replicas": nodes(ids), "isrs": nodes(isr)} for at, ids, isr in ROWS]
    topics = [{"topic": "orders", "partitions": rows}, {"topic": "__podstripe_rule", "partitions": rows[:1]}]
    return json.dumps({"controllerid": 1, "brokers": [{"id": id, "name": "k"} for id, _, _ in LIVE], "topics": topics})


def zookeeper():
    prompt = "[zk: localhost:2181(CONNECTED) 0] get /brokers"
    brokers = (
        f"{prompt}/ids/{id}\n" + json.dumps({"listener_security_protocol_map": {}, "host": "k", "rack": rack})
        for id, rack, _ in LIVE
    )
    topic = {"removing_replicas": {}, "partitions": {at: ids for at, ids, _ in ROWS}, "adding_replicas": {1: [6]}}
    return lines(brokers, f"{prompt}/topics/orders", json.dumps(topic))


def properties():
    rule = "canary.pod.name=canary\ncanary.partition.interval=2"
    return lines(
        f"==> {id}.properties <==\nnode.id={id}\nbroker.rack={rack}\nbroker.pod={pod}\n{rule}\nlog.dirs=/a,/b\n"
        + {4: "cordoned.log.dirs=/a", 5: "cordoned.log.dirs=/b,/a/"}.get(id, "")
        for id, rack, pod in BROKERS
    )


def all_configs():
    def block(id, rack, pod):
        configs = {"node.id": id, "broker.rack": rack, "broker.pod": pod, "min.insync.replicas": 3}
        configs |= {"canary.pod.name": "canary", "canary.partition.interval": 2, "cordoned.log.dirs": "*" * (id == 5)}
        return [
            f"All configs for broker {id} are:",
            *(f"  {k}={v} sensitive=false synonyms={{}}" for k, v in configs.items()),
        ]

    return lines(*(block(*it) for it in LIVE))


def own_brokers():
    states = {2: "inControlledShutdown", 5: "cordoned", 6: "fenced"}
    return json.dumps(
        [{"id": id, "rack": rack, "pod": pod, states.get(id, "fenced"): id in states} for id, rack, pod in BROKERS]
    )


def saved_snapshot():
    groups = [{"id": "billing", "topics": ["orders"]}]
    settings = {
        "rules": RULE,
        "rackAware": False,
        "minInsyncReplicas": 3,
        "retiring": [3],
        "demoted": [2],
        "newBrokers": [1],
    }
    topics = [{"name": "orders", "partitions": [{"partition": at, "replicas": ids} for at, ids, _ in ROWS]}]
    parts = {"brokers": json.loads(own_brokers()), "topics": topics, "groups": groups, "settings": settings}
    parts["writeRates"] = [{"topic": "orders", "seconds": 60, "bytesPerSecond": [500, None]}]
    return json.dumps({"podstripeSnapshot": 4, **parts, "unknown": [{"what": "hiddenTopics", "why": "denied"}]})


STATE = "replicas, leader, isr"
LIVE_SNAPSHOT = f"rack, pod, fenced, cordoned, rule, published, {STATE}, topic id, min ISR, size, capacity, throttle"
ANY_PART = "brokers current logDirs groups voters kafkaVersion"
SOURCES = {
    "snapshot": text(
        "snapshot.json", f"{LIVE_SNAPSHOT}, quorum, cluster id, release", f"{ANY_PART} pods racks", "snapshot"
    ),
    "saved snapshot": Source(
        saved_snapshot(),
        "stopping, rule, rack awareness, min ISR, retiring, demoted, new broker, group, undescribed topic, write rate",
        "brokers current groups voters",
        "snapshot",
    ),
    "snapshot without a rule": Source(
        json.dumps(
            {
                "podstripeSnapshot": 6,
                "settings": {"rules": [], "noRule": True, "exempt": {"internal": True}},
                "brokers": json.loads(own_brokers()),
            }
        ),
        "pod, no rule, later exemption",
        "brokers",
        "snapshot",
    ),
    "list-endpoints": text("list-endpoints.txt", "rack, fenced", "brokers", "list-endpoints"),
    "api-versions": text("api-versions.txt", "rack, fenced", "brokers", "api-versions"),
    "describe": text("describe.txt", f"{STATE}, topic id, min ISR, unread rule", "current", "describe"),
    "log-dirs": text("log-dirs.txt", "size", "logDirs", "log-dirs"),
    "kafka-configs for a topic": text("topic-configs.txt", "min ISR", "", "snapshot"),
    "kafka-configs for a broker": text("broker-configs.txt", "cordoned", "", "snapshot"),
    "kafka-configs --all": Source(all_configs(), "rack, pod, rule, cordoned, min ISR", "", "snapshot"),
    "kafka-metadata-quorum": text("quorum.txt", "quorum, cluster id", "voters", "snapshot"),
    "kcat": Source(kcat(), f"fenced, {STATE}, unread rule", "brokers current", "kcat"),
    "kcat -J": Source(kcat_json(), f"fenced, {STATE}, unread rule", "brokers current", "kcat-json"),
    "ZooKeeper": Source(zookeeper(), "rack, fenced, replicas, reassignment", "brokers current", "zookeeper"),
    "brokers": Source(own_brokers(), "rack, pod, fenced, stopping, cordoned", "brokers", "brokers"),
    "inventory": Source(
        lines("id,rack,pod,fenced,cordoned", (f"{id},{rack},{pod},{id == 6},{id == 5}" for id, rack, pod in BROKERS)),
        "rack, pod, fenced, cordoned",
        "brokers pods racks",
        "brokers",
    ),
    "server.properties": Source(properties(), "rack, pod, rule, cordoned", "brokers pods racks", "brokers"),
    "rpk": Source(
        lines(
            f"CLUSTER\n=======\n{CLUSTER_ID}\n\nBROKERS\n=======\nID  HOST  PORT  RACK",
            (f"{id}  k  9092  {rack}" for id, rack, _ in LIVE),
        ),
        "rack, fenced, cluster id",
        "brokers",
        "rpk-cluster-info",
    ),
    "rpk as JSON": Source(
        json.dumps({"cluster_name": CLUSTER_ID, "brokers": [{"id": id, "rack": rack} for id, rack, _ in LIVE]}),
        "rack, fenced, cluster id",
        "brokers",
        "brokers",
    ),
    "Cruise Control's load": Source(
        json.dumps(
            {
                "hosts": [],
                "brokers": [
                    {"Broker": id, "Rack": rack, "BrokerState": "DEAD" if id == 6 else "ALIVE"}
                    for id, rack, _ in BROKERS
                ],
            }
        ),
        "rack, fenced",
        "brokers",
        "brokers",
    ),
    "Cruise Control's state": Source(
        json.dumps(
            {
                "KafkaPartitionState": {
                    "other": [
                        {"topic": "orders", "partition": at, "leader": ids[0], "replicas": ids, "in-sync": isr}
                        for at, ids, isr in ROWS
                    ]
                }
            }
        ),
        STATE,
        "current",
        "cruise-control-state",
    ),
    "topicctl's partitions": Source(
        json.dumps(
            [{"topic": "orders", "ID": at, "leader": ids[0], "replicas": ids, "isr": isr} for at, ids, isr in ROWS]
        ),
        STATE,
        "current",
        "topicctl-partitions",
    ),
    "topics": Source(
        json.dumps(
            {
                "topics": [
                    {
                        "name": "orders",
                        "configs": {"min.insync.replicas": "3"},
                        "partitions": [
                            {"partition": at, "leader": ids[0], "replicas": ids, "isr": isr} for at, ids, isr in ROWS
                        ],
                    }
                ]
            }
        ),
        f"{STATE}, min ISR",
        "current",
        "state",
    ),
    "kafka-reassign-partitions --list": Source(
        lines("Current partition reassignments:", "orders-1: replicas: 4,5,6. adding: 6."),
        "replicas, reassignment",
        "current",
        "list",
    ),
    "kafka-reassign-partitions --generate": Source(
        lines(
            "Current partition replica assignment",
            json.dumps(PLAN),
            "\nProposed partition reassignment configuration",
            json.dumps(PLAN),
        ),
        "replicas",
        "current",
        "generate",
    ),
    "brokerSets": Source(
        json.dumps(
            {
                "brokerSets": [
                    {"brokerSetId": "stable", "brokerIds": [1, 2, 3]},
                    {"brokerSetId": "canary", "brokerIds": [4, 5, 6]},
                ]
            }
        ),
        "pod",
        "pods",
        "broker-sets",
    ),
    "pods.json": Source(json.dumps({id: pod for id, _, pod in BROKERS}), "pod", "pods", "broker-sets"),
    "podstripe.toml": Source(
        'canary-name = "canary"\ncanary-interval = 2\nmin-insync-replicas = 3\n'
        f'kafka-version = "4.4"\ncluster-id = "{CLUSTER_ID}"\n',
        "rule, min ISR, release, cluster id",
        "",
        "snapshot",
    ),
    "the rule topic's records": result("rule-log", "pod, rule, published", "", "ruleLog"),
    "kafka-python describe_cluster": result("kafka-python-describe_cluster", "rack, fenced, cluster id", "brokers"),
    "kafka-python describe_topics": result(
        "kafka-python-describe_topics", f"{STATE}, topic id, unread rule", "current"
    ),
    "kafka-python describe_configs": result("kafka-python-describe_configs", "min ISR"),
    "kafka-python describe_log_dirs": result(
        "kafka-python-describe_log_dirs", "size, capacity, cordoned", "logDirs", "logDirs"
    ),
    "kafka-python describe_metadata_quorum": result("kafka-python-describe_metadata_quorum", "quorum", "voters"),
    "confluent-kafka describe_cluster": result("confluent-describe_cluster", "rack, fenced, cluster id", "brokers"),
    "confluent-kafka list_topics": result(
        "confluent-list_topics", f"fenced, cluster id, {STATE}, unread rule", "brokers current"
    ),
    "confluent-kafka describe_topics": result("confluent-describe_topics", f"rack, {STATE}, topic id", "current"),
    "kafkajs describeCluster": result("kafkajs-describeCluster", "fenced, cluster id", "brokers"),
    "kafkajs fetchTopicMetadata": result("kafkajs-fetchTopicMetadata", f"{STATE}, unread rule", "current"),
    "kafkajs describeConfigs": result("kafkajs-describeConfigs", "min ISR, cordoned", "", "configs"),
    "Platformatic metadata": result(
        "platformatic-metadata",
        f"rack, fenced, cluster id, {STATE}, topic id, unread rule, undescribed topic",
        "brokers current",
    ),
    "Platformatic describeLogDirs": result("platformatic-describeLogDirs", "size, capacity", "logDirs", "logDirs"),
    "Platformatic describeConfigs": result("platformatic-describeConfigs", "min ISR", "", "configs"),
}
