"""In every engine, a what-if gives the results of a snapshot of that cluster. The snapshots are edited here."""

import json
import subprocess
from pathlib import Path

import clusters
import pytest
from test_parity import CANARY, snake

import podstripe

DISK = 50 * 10**9
CASES = {
    "three more": ["addBrokers", 3, {"diskBytes": DISK, "rack": "b"}],
    "a lower id": ["addBrokers", [0], {"diskBytes": DISK, "rack": "d", "pod": "canary"}],
    "a broker down": ["takeDown", 8],
    "a rack down": ["takeDown", {"rack": "a"}],
}
CALLS = {
    "audit": {},
    "isolate": {},
    "drain": {"brokerIds": [8]},
    "fix": {},
    "rebalance": {},
    "balanceLeaders": {},
    "recommend": {"maxExposurePercent": 30, "interval": 4},
    "blastRadius": {"rack": "c"},
    "rollout": {},
}


@pytest.fixture(scope="module", params=[1, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(2, 12))])
def folder(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("cluster")
    clusters.write(folder, request.param)
    return folder


def add(snapshot, pods, ids, rack, pod):
    pods[pod] += ids
    snapshot["settings"] = {"rules": [{"pod": "canary", "interval": 4}], "newBrokers": ids}
    for id in ids:
        snapshot["brokers"].append({"id": id, "rack": rack, "fenced": False})
        empty = {"logDir": "/data", "error": None, "partitions": []}
        snapshot["logDirs"]["brokers"].append({"broker": id, "logDirs": [empty]})
        snapshot["disks"].append({"broker": id, "logDir": "/data", "totalBytes": DISK, "usableBytes": DISK})
    snapshot["brokers"].sort(key=lambda it: it["id"])
    for listed in (snapshot["disks"], snapshot["logDirs"]["brokers"]):
        listed.sort(key=lambda it: it["broker"])


def stop(snapshot, ids):
    """Fences brokers one by one, as Kafka's controller does. The leader of each partition goes last."""
    for broker in snapshot["brokers"]:
        broker["fenced"] |= broker["id"] in ids
    for row in (row for topic in snapshot["topics"] for row in topic["partitions"]):
        for id in sorted(set(ids) & set(row["isr"]), key=lambda id: id == row["leader"]):
            rest = [other for other in row["isr"] if other != id]
            row["isr"] = rest or row["isr"]
            if row["leader"] == id:
                row["leader"] = next((other for other in row["replicas"] if other in rest), None)
    for listed in (snapshot["disks"], snapshot["logDirs"]["brokers"]):
        listed[:] = [it for it in listed if it["broker"] not in ids]


def from_snapshot(folder, case):
    snapshot, pods = (json.loads((folder / name).read_bytes()) for name in ("snapshot.json", "pods.json"))
    edits = {
        "three more": lambda: add(snapshot, pods, [10, 11, 12], "b", "stable"),
        "a lower id": lambda: add(snapshot, pods, [0], "d", "canary"),
        "a broker down": lambda: stop(snapshot, [8]),
        "a rack down": lambda: stop(snapshot, [1, 4, 7]),
    }
    edits[case]()
    return podstripe.load(snapshot, pods=pods, canary=CANARY)


def called(cluster, method, *values):
    options = values[-1] if isinstance(values[-1], dict) else {}
    first = [value for value in values if value is not options]
    return getattr(cluster, snake(method))(*first, **{snake(name): value for name, value in options.items()})


def results_of(cluster):
    results = {call: json.loads(called(cluster, call, request).to_json()) for call, request in CALLS.items()}
    return results | {name: json.loads(cluster._model.call(name)) for name in ("partitions", "replicas")}


@pytest.fixture(scope="module")
def javascript(folder):
    arguments = [folder, json.dumps(CASES), json.dumps(CALLS)]
    return {
        package: json.loads(
            subprocess.check_output(["node", Path(__file__).with_name("what_if.mjs"), package, *arguments])
        )
        for package in ("podstripe", "podstripe/worker", "podstripe-node")
    }


@pytest.mark.parametrize("case", CASES)
def test_a_what_if_gives_the_results_of_a_snapshot(folder, javascript, case):
    expected = results_of(from_snapshot(folder, case))
    loaded = podstripe.load(folder / "snapshot.json", pods=folder / "pods.json", canary=CANARY)
    assert expected["audit"] != json.loads(loaded.audit().to_json())
    engines = {package: results[case] for package, results in javascript.items()}
    engines["Python"] = results_of(called(loaded, *CASES[case]))
    for engine, results in engines.items():
        for call in expected:
            assert results[call] == expected[call], f"{engine}: {call}"
