"""A seeded cluster as kafka-ui, Redpanda Console and AKHQ serve it. As a program, it prints the responses by URL."""

import json
import random
from dataclasses import dataclass
from typing import Any

Json = Any
OFFSETS = "__consumer_offsets"
DIR = "/data"


@dataclass(frozen=True)
class Partition:
    id: int
    replicas: list[int]
    isr: list[int]
    sizes: dict[int, int]


@dataclass(frozen=True)
class Cluster:
    racks: dict[int, str]
    """The rack of each running broker."""
    topics: dict[str, list[Partition]]
    min_isr: dict[str, int]

    def configs(self, topic: str) -> dict[str, str]:
        return {"cleanup.policy": "delete", "min.insync.replicas": str(self.min_isr[topic])}

    def broker_configs(self, id: int) -> dict[str, str | None]:
        return {"node.id": str(id), "broker.rack": self.racks[id], "min.insync.replicas": "1", "ssl.key.password": None}

    def logs(self, broker: int) -> list[tuple[str, Partition]]:
        return [(name, row) for name, rows in self.topics.items() for row in rows if broker in row.sizes]


def generate(seed: int, down: int | None = None) -> Cluster:
    """Returns nine brokers in three racks. One of them lags, and the broker `down` is stopped."""
    draw = random.Random(seed)
    ids = range(1, 10)
    lagging = draw.choice(ids)
    topics = {}
    for name in (OFFSETS, *(f"topic-{at}" for at in range(7))):
        rows = []
        for partition in range(draw.randint(2, 8)):
            replicas = [draw.choice(ids[rack::3]) for rack in draw.sample(range(3), 3)]
            isr = [id for id in replicas if id != down and (id != lagging or partition > 0)]
            size = draw.randrange(10**9, 10**10)
            rows.append(Partition(partition, replicas, isr, {id: size + id for id in replicas if id != down}))
        topics[name] = rows
    racks = {id: "abc"[(id - 1) % 3] for id in ids if id != down}
    return Cluster(racks, topics, {name: draw.randint(1, 2) for name in topics})


def snapshot(cluster: Cluster) -> Json:
    """Returns a snapshot with the facts that every console can show."""

    def topic(name: str) -> Json:
        rows = cluster.topics[name]
        partitions = [{"partition": it.id, "leader": it.isr[0], "replicas": it.replicas, "isr": it.isr} for it in rows]
        return {"name": name, "configs": cluster.configs(name), "partitions": partitions}

    def log_dir(id: int) -> Json:
        logs = [
            {"partition": f"{name}-{row.id}", "size": row.sizes[id], "offsetLag": 0, "isFuture": False}
            for name, row in cluster.logs(id)
        ]
        return {"logDir": DIR, "error": None, "partitions": logs}

    return {
        "podstripeSnapshot": 2,
        "brokers": [{"id": id, "rack": rack} for id, rack in cluster.racks.items()],
        "topics": [topic(name) for name in cluster.topics],
        "logDirs": {"version": 1, "brokers": [{"broker": id, "logDirs": [log_dir(id)]} for id in cluster.racks]},
        "unknown": [{"what": "fencedBrokers", "why": "only running brokers are listed"}],
    }


def entries(configs: dict[str, Any], **flags: bool) -> Json:
    return [{"name": name, "value": value, "source": "DEFAULT_CONFIG", **flags} for name, value in configs.items()]


def split(items: list[Json], size: int) -> list[list[Json]]:
    return [items[at : at + size] for at in range(0, len(items), size)]


@dataclass(frozen=True)
class KafkaUi:
    cluster: Cluster

    def brokers(self) -> Json:
        def broker(id: int) -> Json:
            count = len(self.cluster.logs(id)) or None
            counts = {"partitionsLeader": count, "partitions": count, "inSyncPartitions": count, "partitionsSkew": 1.5}
            return {"id": id, "host": f"k{id}", "port": 9092, "bytesInPerSec": None, **counts}

        return [broker(id) for id in self.cluster.racks]

    def topic(self, name: str) -> Json:
        def partition(row: Partition) -> Json:
            replicas = [{"broker": id, "leader": id == row.isr[0], "inSync": id in row.isr} for id in row.replicas]
            return {"partition": row.id, "leader": row.isr[0], "replicas": replicas, "offsetMax": 5, "offsetMin": 0}

        rows = self.cluster.topics[name]
        return {
            "name": name,
            "internal": name == OFFSETS,
            "partitionCount": len(rows),
            "replicationFactor": 3,
            "replicas": 3 * len(rows),
            "inSyncReplicas": sum(len(row.isr) for row in rows),
            "segmentSize": sum(sum(row.sizes.values()) for row in rows),
            "cleanUpPolicy": "DELETE",
            "partitions": [partition(row) for row in rows],
        }

    def pages(self, size: int = 3, internal: bool = True) -> Json:
        pages = split([self.topic(name) for name in self.cluster.topics if internal or name != OFFSETS], size)
        return [{"pageCount": len(pages), "topics": topics} for topics in pages]

    def log_dirs(self) -> Json:
        def log_dir(id: int) -> Json:
            topics: dict[str, Json] = {}
            for name, row in self.cluster.logs(id):
                log = {"partition": row.id, "size": row.sizes[id], "offsetLag": 0, "broker": id}
                topics.setdefault(name, {"name": name, "partitions": []})["partitions"].append(log)
            return {"name": DIR, "error": None, "topics": list(topics.values())}

        return [log_dir(id) for id in self.cluster.racks]

    def configs(self, configs: dict[str, Any]) -> Json:
        return entries(configs, isSensitive=False, isReadOnly=False)

    def beside_topics(self) -> Json:
        cluster = self.cluster
        of_brokers = [self.configs(cluster.broker_configs(id)) for id in cluster.racks]
        of_topics = {name: self.configs(cluster.configs(name)) for name in cluster.topics}
        return [self.brokers(), self.log_dirs(), *of_brokers, {"topic": of_topics}]


@dataclass(frozen=True)
class Redpanda:
    cluster: Cluster

    def brokers(self) -> Json:
        return [
            {"brokerId": id, "isController": id == 1, "address": f"k{id}", "rack": rack, "totalLogDirSizeBytes": 9}
            for id, rack in self.cluster.racks.items()
        ]

    def cluster_info(self) -> Json:
        def broker(id: int, rack: str) -> Json:
            config = {"configs": entries(self.cluster.broker_configs(id), isReadOnly=True)}
            return {"brokerId": id, "logDirSize": -1, "address": f"k{id}", "rack": rack, "config": config}

        brokers = [broker(id, rack) for id, rack in self.cluster.racks.items()]
        return {"clusterInfo": {"controllerId": 1, "brokers": brokers, "kafkaVersion": "at least v4.0"}}

    def names(self) -> Json:
        rest = {"replicationFactor": 3, "cleanupPolicy": "delete", "logDirSummary": {"totalSizeBytes": 9}}
        return {
            "topics": [
                {"topicName": name, "isInternal": name == OFFSETS, "partitionCount": len(rows), **rest}
                for name, rows in self.cluster.topics.items()
            ]
        }

    def topic(self, name: str) -> Json:
        def log(row: Partition, id: int) -> Json:
            size = {"size": row.sizes[id]} if id in row.sizes else {"error": "no response", "size": -1}
            return {"brokerId": id, "partitionId": row.id, **size}

        def partition(row: Partition) -> Json:
            state = {"replicas": row.replicas, "offlineReplicas": None, "inSyncReplicas": row.isr, "leader": row.isr[0]}
            return {"id": row.id, **state, "waterMarkLow": 0, "partitionLogDirs": [log(row, id) for id in row.replicas]}

        return {"topicName": name, "partitions": [partition(row) for row in self.cluster.topics[name]]}

    def details(self) -> Json:
        return {"topics": [self.topic(name) for name in self.cluster.topics]}

    def pages(self) -> Json:
        return [{"topics": topics} for topics in split(self.details()["topics"], 3)]

    def topic_configs(self) -> Json:
        return {
            "topicDescriptions": [
                {"topicName": name, "configEntries": entries(self.cluster.configs(name)), "error": None}
                for name in self.cluster.topics
            ]
        }

    def beside_topics(self) -> Json:
        return [self.cluster_info(), self.names(), self.topic_configs()]


@dataclass(frozen=True)
class Akhq:
    cluster: Cluster

    def node(self, id: int) -> Json:
        if id not in self.cluster.racks:
            return {"id": id, "port": -1}
        return {"id": id, "host": f"k{id}", "port": 9092, "rack": self.cluster.racks[id]}

    def brokers(self) -> Json:
        return {"id": "one", "nodes": [self.node(id) for id in self.cluster.racks], "controller": self.node(1)}

    def log(self, name: str, row: Partition, id: int) -> Json:
        place = {"brokerId": id, "path": DIR, "topic": name, "partition": row.id}
        return {**place, "size": row.sizes[id], "offsetLag": 0, "future": False}

    def topic(self, name: str) -> Json:
        def partition(row: Partition) -> Json:
            nodes = {
                id: {**self.node(id), "leader": id == row.isr[0], "inSyncReplicas": id in row.isr}
                for id in row.replicas
            }
            logs = [self.log(name, row, id) for id in row.sizes]
            return {
                "leader": nodes[row.isr[0]],
                "id": row.id,
                "topic": name,
                "nodes": [*nodes.values()],
                "logDir": logs,
            }

        partitions = [partition(row) for row in self.cluster.topics[name]]
        logs = [log for row in partitions for log in row["logDir"]]
        # The size of a topic is its number of records.
        return {"name": name, "internal": name == OFFSETS, "partitions": partitions, "size": 5, "logDir": logs}

    def pages(self, size: int = 3, internal: bool = True, query: str = "show=ALL") -> Json:
        topics = [self.topic(name) for name in self.cluster.topics if internal or name != OFFSETS]
        pages = split(topics, size)

        def page(number: int, results: Json) -> Json:
            others = {"before": number - 1, "after": number + 1}
            links = {key: f"/api/local/topic?{query}&page={at}" for key, at in others.items() if 0 < at <= len(pages)}
            return {"results": results, **links, "page": len(pages), "total": len(topics), "pageSize": size}

        return [page(number, results) for number, results in enumerate(pages, 1)]

    def configs(self, configs: dict[str, Any]) -> Json:
        listed = entries(configs, sensitive=False, readOnly=False)
        return [{key: value for key, value in entry.items() if value is not None} for entry in listed]

    def beside_topics(self) -> Json:
        cluster = self.cluster
        of_topics = {name: self.configs(cluster.configs(name)) for name in cluster.topics}
        return [self.brokers(), self.configs(cluster.broker_configs(1)), {"topic": of_topics}]


def routes(cluster: Cluster) -> dict[str, Json]:
    """Returns the response to each request of the manual's recipes."""
    ui, redpanda, akhq = KafkaUi(cluster), Redpanda(cluster), Akhq(cluster)
    found = {
        "/api/clusters/local/brokers": ui.brokers(),
        "/api/clusters/local/brokers/logdirs": ui.log_dirs(),
        "/api/cluster": redpanda.cluster_info(),
        "/api/topics": redpanda.names(),
        "/api/operations/topic-details": redpanda.details(),
        "/api/topics-configs": redpanda.topic_configs(),
        "/api/local/node": akhq.brokers(),
    }
    for number, page in enumerate(ui.pages(), 1):
        found[f"/api/clusters/local/topics?showInternal=true&page={number}"] = page
    for number, page in enumerate(akhq.pages(), 1):
        found[f"/api/local/topic?show=ALL&page={number}"] = page
    for id in cluster.racks:
        found[f"/api/clusters/local/brokers/{id}/configs"] = ui.configs(cluster.broker_configs(id))
        found[f"/api/local/node/{id}/configs"] = akhq.configs(cluster.broker_configs(id))
    for name in cluster.topics:
        found[f"/api/clusters/local/topics/{name}/config"] = ui.configs(cluster.configs(name))
        found[f"/api/local/topic/{name}/configs"] = akhq.configs(cluster.configs(name))
    return found


if __name__ == "__main__":
    print(json.dumps(routes(generate(3))))
