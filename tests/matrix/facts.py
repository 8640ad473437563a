"""Each fact about the recorded cluster, as a condition on `{snapshot, notes}` of a loaded one."""

CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qg"
RULE = [{"pod": "canary", "interval": 2}]


def broker(cluster, id):
    return next((it for it in cluster["snapshot"].get("brokers", ()) if it["id"] == id), {})


def orders(cluster):
    return next((it for it in cluster["snapshot"].get("topics", ()) if it["name"] == "orders"), {})


def second_partition(cluster):
    return next((it for it in orders(cluster).get("partitions", ()) if it["partition"] == 1), {})


def settings(cluster):
    return cluster["snapshot"].get("settings", {})


def logs(cluster):
    brokers = cluster["snapshot"].get("logDirs", {}).get("brokers", ())
    return {(it["broker"], log["partition"]) for it in brokers for dir in it["logDirs"] for log in dir["partitions"]}


def min_isr(cluster):
    return orders(cluster).get("configs", {}).get("min.insync.replicas", settings(cluster).get("minInsyncReplicas"))


FACTS = {
    "rack": lambda it: [broker(it, id).get("rack") for id in (1, 5)] == ["a", "b"],
    "pod": lambda it: [broker(it, id).get("pod") for id in (1, 5)] == ["stable", "canary"],
    "fenced": lambda it: [broker(it, id).get("fenced") for id in (5, 6)] == [False, True],
    "stopping": lambda it: broker(it, 2).get("inControlledShutdown"),
    "cordoned": lambda it: [broker(it, id).get("cordoned") for id in (4, 5)] == [False, True],
    "rule": lambda it: settings(it).get("rules") == RULE and "RULE_UNKNOWN" not in it["notes"],
    "published": lambda it: settings(it).get("published", {}).get("rules") == RULE,
    "unread rule": lambda it: "RULE_UNKNOWN" in it["notes"],
    "rack awareness": lambda it: settings(it).get("rackAware") is False,
    "retiring": lambda it: settings(it).get("retiring") == [3],
    "demoted": lambda it: settings(it).get("demoted") == [2],
    "new broker": lambda it: settings(it).get("newBrokers") == [1],
    "no rule": lambda it: settings(it).get("noRule") is True,
    "later exemption": lambda it: settings(it).get("exempt", {}).get("internal") is True,
    "replicas": lambda it: sorted(second_partition(it).get("replicas", ())) == [4, 5, 6],
    "leader": lambda it: second_partition(it).get("leader") == 4,
    "isr": lambda it: sorted(second_partition(it).get("isr", ())) == [4, 5],
    "reassignment": lambda it: second_partition(it).get("adding") == [6],
    "topic id": lambda it: len(orders(it).get("topicId", "")) == 22,
    "undescribed topic": lambda it: "PARTIAL_VIEW" in it["notes"],
    "min ISR": lambda it: str(min_isr(it)) == "3",
    "size": lambda it: (5, "orders-1") in logs(it),
    "capacity": lambda it: {disk["broker"] for disk in it["snapshot"].get("disks", ())} == {1, 2, 3, 4, 5},
    "throttle": lambda it: len(it["snapshot"].get("throttles", ())) == 5,
    "write rate": lambda it: [row["bytesPerSecond"] for row in it["snapshot"].get("writeRates", ())] == [[500, None]],
    "group": lambda it: [group["id"] for group in it["snapshot"].get("groups", ())] == ["billing"],
    "quorum": lambda it: it["snapshot"].get("quorum", {}).get("voters") == [1000],
    "cluster id": lambda it: it["snapshot"].get("clusterId") == CLUSTER_ID,
    "release": lambda it: it["snapshot"].get("kafkaVersion") == "4.4",
}

# The fact that stands for each field of a snapshot, of its brokers and of its settings.
FIELDS = {
    "Snapshot": {
        "podstripeSnapshot": None,
        "clusterId": "cluster id",
        "kafkaVersion": "release",
        "settings": "rule",
        "brokers": "rack",
        "topics": "replicas",
        "logDirs": "size",
        "groups": "group",
        "quorum": "quorum",
        "disks": "capacity",
        "throttles": "throttle",
        "writeRates": "write rate",
        "unknown": "undescribed topic",
        "source": "unread rule",
    },
    "Broker": {
        "id": None,
        "rack": "rack",
        "pod": "pod",
        "fenced": "fenced",
        "inControlledShutdown": "stopping",
        "cordoned": "cordoned",
    },
    "Settings": {
        "rules": "rule",
        "rackAware": "rack awareness",
        "minInsyncReplicas": "min ISR",
        "published": "published",
        "retiring": "retiring",
        "demoted": "demoted",
        "newBrokers": "new broker",
        "noRule": "no rule",
        "exempt": "later exemption",
    },
}
