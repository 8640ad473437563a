"""Writes the texts that fuzzing starts from, a folder a target: tests/fuzz/seeds.py FOLDER

What Kafka's tools printed and what people pasted, for the readers; the rows of the tables of answers and of bad input,
for the calls.
"""

import json
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

# What Kafka 4.4's tools printed.
EXAMPLES = {
    "list-endpoints": ["list-endpoints.txt", "list-endpoints-fenced.txt"],
    "kcat": ["kcat.txt"],
    "kcat-json": ["kcat.json"],
    "describe": ["describe.txt", "describe-brokers-down.txt", "describe-reassigning.txt", "describe-under-min-isr.txt"],
    "list": ["list.txt", "list-running.txt"],
    "generate": ["generate.txt"],
    "execute": ["execute.txt", "execute-running.txt"],
    "snapshot": ["snapshot.json"],
    "log-dirs": ["log-dirs.txt", "log-dirs-reassigning.txt"],
}

# What other tools print.
OTHER_TOOLS = {
    "api-versions": "api-versions.txt",
    "rpk-cluster-info": "rpk-cluster-info.txt",
    "zookeeper": "zookeeper.txt",
    "cruise-control-state": "cruise-control-state.json",
    "brokers": "cruise-control-load.json",
}

# The field of a case's input that holds a text, by the target that reads it.
FIELDS = {"describe_text": "describe", "metadata_json": "kcat-json", "reassignment_json": "reassignment"}
CASES = {"D05": "log-dirs", "G05": "generate"}

PLAN = '{"version":1,"partitions":[{"topic":"a-b.c","partition":0,"replicas":[1,2],"log_dirs":["any","/d"]}]}'
BROKERS = [
    {"id": 1, "rack": "a", "pod": "stable", "fenced": False},
    {"id": 2, "rack": "b", "pod": "canary", "cordoned": True},
    {"id": 3, "rack": "c", "pod": "canary", "inControlledShutdown": False},
    {"id": 4, "rack": "a", "pod": "stable"},
]
CURRENT = [{"name": "t", "partitions": [{"partition": 0, "replicas": [1, 2]}, {"partition": 1, "replicas": [4, 3]}]}]
TOPIC = {"name": "t", "partitions": 4, "replicationFactor": 2}
RULES = [{"pod": "canary", "ranges": [[0, 4]]}, {"pod": "stable", "partitions": [5, 7]}]

# Of the calls and options that no row of the tables answers: a list of arguments, or the one request.
REQUESTS = {
    "place": {
        "report": {
            "brokers": BROKERS,
            "topics": [TOPIC | {"startPartition": 3}, {"name": "u", "totalPartitions": 4, "replicationFactor": 1}],
            "rules": RULES,
            "seed": "42",
            "errors": "report",
            "rackAware": True,
            "requireRacks": False,
        },
        "given": {"brokers": BROKERS, "topics": [TOPIC], "brokerOrder": "given", "seed": 7},
    },
    "canRestart": {
        "all": {
            "brokers": BROKERS,
            "current": CURRENT,
            "broker": 1,
            "minInsyncReplicas": 1,
            "margin": 1,
            "allowDowntime": True,
        },
        "plain": {"brokers": BROKERS, "current": CURRENT, "broker": 2},
    },
    "readBrokers": {
        "maps": [json.dumps(BROKERS), {"racks": '{"1":"a"}', "pods": '{"x":[1,2]}'}],
        "table": ["ID HOST PORT RACK STATE ENDPOINT_TYPE\n1 k 9092 a unfenced broker\n"],
    },
    "rollout": {
        "all": {
            "brokers": BROKERS,
            "current": CURRENT,
            "rules": RULES,
            "minInsyncReplicas": 1,
            "rule": "strict",
            "margin": 1,
            "atOnce": 2,
            "podOrder": ["stable"],
            "controller": 1,
        },
        "plain": {"brokers": BROKERS, "current": CURRENT},
    },
    "diff": {"plan": {"before": CURRENT, "after": PLAN}},
}


# Of the formats that neither shows.
WRITTEN = {
    "brokers": {
        "list": json.dumps(BROKERS),
        "map": '{"brokers": {"1": {"rack": "a"}, "2": {"nodeId": 2, "isFenced": true, "host": "h", "port": 9092}}}',
        "nodes": '{"nodes": [{"id": 1, "idString": "1", "host": "h", "port": 9092, "rack": null}], "clusterId": "c"}',
        "rest": '{"kind":"KafkaBrokerList","data":[{"broker_id":1,"host":"h","port":9092,"rack":null}]}',
        "rpk": '{"cluster_name":"c","brokers":[{"id":1,"host":"h","port":9092,"rack":"a"}],"topics":[]}',
        "kadm": '{"Controller":1,"Brokers":[{"NodeID":1,"Port":9092,"Host":"h","Rack":null}],"Topics":{}}',
        "snake": '[{"node_id": 1, "rack": ""}, {"broker_id": 2, "is_fenced": false}]',
        "properties": "==> a <==\nnode.id=4\nbroker.pod=c\\u0041\ncanary.partition.interval=10\nprocess.roles=broker\n",
    },
    "state": {
        "list": json.dumps(CURRENT),
        "full": '{"topics":[{"name":"t","topicId":"x","configs":{"a":"b"},"partitions":[{"partition":0,"leader":1,'
        '"replicas":[1,2],"isr":[1],"elr":[],"lastKnownElr":[2],"addingReplicas":[2],"removingReplicas":[],'
        '"logDirs":["any","/d"]}]}]}',
        "client": '[{"name":"t","isInternal":false,"partitions":[{"partitionErrorCode":0,"partitionId":0,"leader":1,'
        '"replicas":[{"id":1},{"nodeId":2}],"isr":[1],"offlineReplicas":[]}]}]',
        "console": '{"topicName":"t","partitions":[{"id":0,"replicas":[1,2],"inSyncReplicas":[1],"leader":1},'
        '{"id":1,"partitionError":"e","replicas":null}]}',
        "akhq": '{"total":2,"after":"?show=ALL","results":[{"name":"t","partitions":[{"id":0,"leader":{"id":1},'
        '"nodes":[{"id":1,"rack":"a","inSyncReplicas":true}],'
        '"logDir":[{"brokerId":1,"path":"/d","topic":"t","partition":0,"size":5,"future":false}]}]}]}',
        "kafka-ui": '{"name":"t","partitions":[{"partition":0,"replicas":[{"broker":1,"inSync":true}]}]}',
        "snake": '{"topics":[{"topic":"t","error_code":0,"partitions":[{"partition":0,"leader":1,"leader_epoch":0,'
        '"replicas":[1],"isr":[1],"offline_replicas":[]}]}],"brokers":[]}',
    },
    "reassignment": {"any": PLAN, "plain": '{"partitions":[{"topic":"t","partition":1,"replicas":[2]}]}'},
    "topics-file": {
        "map": "defaults: &d {num_partitions: 1_0, rf: -1}\ntopics:\n  a: {<<: *d, retention_hours: 1}\n  b:\n",
        "pairs": "- topic: {name: a, configs: [{name: x, value: 0x1}], partitons: 3}\n",
        "kustomization": "resources: [a.yaml]\nnamespace: b\n---\nkafka: {topics: [{name: a}]}\n",
    },
    "topics-to-move": {"two": '{"topics":[{"topic":"a"},{"topic":"b.c"}],"version":1}'},
    "broker-list": {"plain": "0,1,2", "blanks": " 5, 2147483647 ,6\n"},
    "replica-assignment": {"plain": "0:1:2,1:2:0,2:0:1", "blanks": " 0 : 1 , 1 : 0\n"},
    "broker-sets": {
        "two": '{"brokerSets":[{"brokerSetId":"stable","brokerIds":[1,2],"doc":"the \\"rest\\""},'
        '{"brokerSetId":"canary","brokerIds":[]}]}'
    },
    "proposals": {
        "answer": '{"summary":{"numReplicaMovements":2},"goalSummary":[],"version":1,"proposals":[{"topicPartition":'
        '{"hash":0,"partition":3,"topic":"a"},"oldLeader":1,"oldReplicas":[1,2],"newReplicas":[3,2]},'
        '{"topicPartition":"or-ders-12","oldLeader":-1,"oldReplicas":[],"newReplicas":[4]}]}'
    },
    "topicctl-partitions": {
        "two": '[{"topic":"b","ID":1,"leader":2,"version":1,"replicas":[2,3],"isr":[3,2],"controllerEpoch":0},'
        '{"topic":"a","ID":0,"leader":-1,"replicas":[1],"isr":[]}]'
    },
    "topicctl": {
        "static": '{"meta":{"name":"t","cluster":"c"},"spec":{"partitions":2,"replicationFactor":2,"placement":'
        '{"strategy":"static","picker":"randomized","staticAssignments":[[1,2],[2,3]]}}}'
    },
    "name-map": {
        "ids": '{"1": "stable", "4": "canary", "6": null}',
        "names": '{"stable": [1, 2, 3], "canary": [4, 5]}',
        "sets": '{"brokerSets":[{"brokerSetId":"canary","brokerIds":[4,5],"doc":"d"}]}',
    },
    "any": {
        "constraints": '{"version":2,"replicas":[{"count":2,"constraints":{"rack":"a"}}],"observers":[]}',
        "verify": "Status of partition reassignment:\nReassignment of partition t-0 is completed.\n",
    },
}


def arguments(call, request):
    """What a call is given for a row of bad input, which names the parts of what is no single request."""
    match call:
        case "readBrokers":
            return [request["brokers"], {key: text for key, text in request.items() if key != "brokers"}]
        case "readMetadata":
            return [request["text"]]
        case "toReassignmentJson" | "toReplicaAssignment" | "toClientCall":
            return list(request.values())
        case _:
            return [request]


def requests():
    """The arguments of each call, with the call and a name."""
    for at, row in enumerate((ROOT / "tests/answers/table.jsonl").read_text().splitlines()):
        row = json.loads(row)
        yield row["call"], f"answer-{at}", row["arguments"]
    for at, row in enumerate(json.loads((ROOT / "tests/bad-input/table.json").read_text())):
        yield row["call"], f"bad-{at}", arguments(row["call"], row["request"])
    for call, named in REQUESTS.items():
        for name, request in named.items():
            yield call, name, request


def texts():
    """Each text of a reader, with its target and a name."""
    for target, files in EXAMPLES.items():
        for file in files:
            yield target, Path(file).stem, (ROOT / "examples/data/kafka-4.4" / file).read_text()
    for target, file in OTHER_TOOLS.items():
        yield target, Path(file).stem, (ROOT / "examples/data/other-tools" / file).read_text()
    for file in sorted((ROOT / "examples/data/topics").iterdir()):
        yield "topics-file", file.stem, file.read_text()
    for case in sorted((ROOT / "tests/cases").glob("*.json")):
        given = json.loads(case.read_text())["input"]
        name = case.stem[:3]
        for field, target in FIELDS.items():
            if field in given:
                yield target, name, given[field]
        if name in CASES:
            yield CASES[name], name, given["text"]
        if name in ("G03", "G09"):
            for at, text in enumerate(given["variants"]):
                text = text if isinstance(text, str) else json.dumps(text)
                yield "reassignment", f"{name}-{at}", text
                yield "topics-to-move", f"{name}-{at}", text
    for target, named in WRITTEN.items():
        for name, text in named.items():
            yield target, name, text


def main(folder):
    """Writes all of them."""

    def write(target, name, text):
        path = Path(folder, target, name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)

    for target, name, text in texts():
        write(target, name, text)
        # What a text is has to be found out by one target, from texts of all kinds.
        if target not in ("any", "name-map"):
            write("any", f"{target}-{name}", text)
    for call, name, request in requests():
        write(f"call-{call}", name, json.dumps(request))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
