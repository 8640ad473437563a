"""`after`, `save_plan` and `rollback` skip work on large plans. Each shortcut is compared with the general way."""

import dataclasses
import itertools
import json
import pickle
import random
from collections import Counter

import pytest

from podstripe import Canary, PlacementError, load

BROKERS = range(1, 9)


def some_partition(draw, index, trouble):
    replicas = draw.sample(BROKERS, draw.choice([1, 2, 3, 3, 3]))
    row = {"partition": index, "leader": replicas[0], "replicas": replicas, "isr": replicas}
    if draw.random() < trouble:
        row["isr"] = draw.sample(replicas, draw.randint(1, len(replicas)))
        row["leader"] = row["isr"][0]
    if draw.random() < trouble / 2:
        row["leader"] = None
    if len(replicas) == 3 and draw.random() < trouble:
        row |= {"adding": replicas[1:2], "removing": replicas[2:]}
    if draw.random() < trouble / 2:
        del row["isr"]
    return row


def some_log_dirs(draw, topics, trouble):
    dirs = {id: [{"logDir": f"/{name}", "error": None, "partitions": []} for name in "ab"] for id in BROKERS}
    for topic in topics:
        for row in topic["partitions"]:
            for id in row["replicas"]:
                log = {"partition": f"{topic['name']}-{row['partition']}", "size": draw.randrange(1000), "offsetLag": 0}
                first, second = draw.sample(dirs[id], 2)
                if id in row.get("isr", [id]) or draw.random() < 0.3:
                    first["partitions"].append(log | {"isFuture": False})
                    if draw.random() < trouble:
                        second["partitions"].append(log | {"size": 1, "offsetLag": 9, "isFuture": True})
    for own in dirs.values():
        draw.shuffle(own[0]["partitions"])
        if draw.random() < trouble:
            own[1] |= {"error": "KafkaStorageException", "partitions": []}
    return [{"broker": id, "logDirs": own} for id, own in dirs.items() if draw.random() >= trouble / 2]


def some_case(seed):
    """Returns a snapshot with a few faults, and a plan for some of its partitions."""
    draw = random.Random(seed)
    trouble = draw.choice([0, 0.05, 0.15, 0.3])
    topics = [
        {"name": name, "partitions": [some_partition(draw, at, trouble) for at in range(draw.randint(1, 5))]}
        for name in draw.sample("abcde", 4)
    ]
    brokers = [{"id": id, "rack": "xyz"[id % 3], "pod": "pqrr"[id % 4]} for id in BROKERS]
    for broker in brokers:
        if draw.random() < trouble:
            broker[draw.choice(["fenced", "cordoned", "inControlledShutdown"])] = True
    free = draw.choice([500, 10**6, 10**6, 10**6])
    facts = {
        "podstripeSnapshot": 2,
        "kafkaVersion": draw.choice(["3.9", "4.2", "4.3"]),
        "brokers": [broker for broker in brokers if draw.random() >= trouble / 3],
        "topics": topics,
        "logDirs": {"version": 1, "brokers": some_log_dirs(draw, topics, trouble)},
        "disks": [
            {"broker": id, "logDir": f"/{name}", "totalBytes": 10**7, "usableBytes": free}
            for id in BROKERS
            for name in "ab"
        ],
    }
    rows = [(topic["name"], row) for topic in topics for row in topic["partitions"]]
    plan = []
    for name, row in draw.sample(rows, draw.randint(1, 4)):
        kept = draw.sample(row["replicas"], draw.randint(0, len(row["replicas"])))
        added = draw.sample([id for id in BROKERS if id not in row["replicas"]], draw.randint(0 if kept else 1, 2))
        plan.append({"topic": name, "partition": row["partition"], "replicas": kept + added})
    return facts, {"version": 1, "partitions": plan}


def some_rules(seed):
    """Returns no rule, one, two, or two that both match partition 4."""
    first = {"pod": "p", "partitions": [0, 4]}
    second = [{"pod": "q", "partitions": [1]}, {"pod": "q", "partitions": [4]}]
    return [[], [first], [first, second[0]], [first, second[1]]][seed % 4]


# A what-if may break a rule, or take a risk that `apply` accepts with an option.
SHOWN_BY_REPORTS = {
    *("ISOLATION_BROKEN", "RULE_IGNORED", "DISK_NEARLY_FULL", "DRAINED_BROKER", "MOVE_BLOCKS_WRITES", "MOVE_UNSAFE"),
    *("OBSERVERS_LOST", "RACKS_NARROW", "REDUNDANCY_REDUCED", "SUSPECT_BROKER"),
}


def first_error(cluster, plan):
    # `after` checks the partitions in sorted order.
    rows = sorted(plan["partitions"], key=lambda row: (row["topic"], row["partition"]))
    try:
        findings = cluster.validate({"partitions": rows}).findings
    except PlacementError as error:
        return error.code, None
    for finding in findings:
        if finding.severity == "error" and finding.code not in SHOWN_BY_REPORTS:
            return finding.code, f"this cluster assumes a change with the error {finding.code}: {finding.message}"
    return None, None


def test_after_notes_the_first_error_of_validate():
    seen = set()
    for seed in range(600):
        facts, plan = some_case(seed)
        cluster = load(facts, rules=some_rules(seed))
        code, message = first_error(cluster, plan)
        notes = [note.message for note in cluster.after(plan).notes if note.code == "CHANGE_REJECTED"]
        assert notes == ([message] if message else []), seed
        seen.add(code)
    assert seen >= {
        None,
        "CANCEL_FIRST",
        "CONFLICTING_POD_RULES",
        "DISK_FULL",
        "KEPT_REPLICA_UNAVAILABLE",
        "NOTHING_TO_COPY_FROM",
        "UNAVAILABLE_BROKER",
        "UNKNOWN_BROKER",
    }


def logs_of(cluster):
    """Returns the broker, directory and partition of each log."""
    brokers = json.loads(cluster.to_json())["logDirs"]["brokers"]
    dirs = {(it["broker"], own["logDir"]): own for it in brokers for own in it["logDirs"] if not own["error"]}
    return {key: [log["partition"] for log in own["partitions"]] for key, own in dirs.items()}


def test_logs_keep_their_order_and_new_ones_go_to_the_emptiest_directory():
    added = 0
    for seed in range(200):
        facts, plan = some_case(seed)
        cluster = load(facts)
        before, after = logs_of(cluster), logs_of(cluster.after(plan))
        targets = {f"{row['topic']}-{row['partition']}": row["replicas"] for row in plan["partitions"]}
        expected = {key: [it for it in logs if key[0] in targets.get(it, BROKERS)] for key, logs in before.items()}
        counts = Counter({key: len(logs) for key, logs in before.items()})
        for name, replicas in sorted(targets.items()):
            for id in replicas:
                own = [key for key in before if key[0] == id]
                # A partition of unknown size gets no new log.
                if any(name in after[key] for key in own) and not any(name in before[key] for key in own):
                    emptiest = min(own, key=counts.get)
                    counts[emptiest] += 1
                    expected[emptiest].append(name)
                    added += 1
        assert after == expected, seed
    assert added > 200


def chain(cluster, plan):
    """Returns the result or the error of each call."""
    calls = (
        lambda: (cluster.after(plan).to_json(), cluster.after(plan).notes),
        lambda: cluster.save_plan(plan),
        lambda: cluster.rollback(plan).to_json(),
    )
    outcomes = []
    for call in calls:
        try:
            outcomes.append(call())
        except PlacementError as error:
            outcomes.append((error.code, str(error)))
    return outcomes


@pytest.mark.parametrize(
    "change",
    [
        {},
        {"log_dirs": None},
        {"log_dirs": ["/a"]},
        {"topic": "a b"},
        {"topic": ""},
        {"topic": 1},
        {"partition": 0},
        {"partition": -1},
        {"partition": 2**31},
        {"partition": 1.0},
        {"replicas": []},
        {"replicas": [-1]},
        {"replicas": [2**31]},
        {"replicas": [True]},
        {"replicas": list(range(2**15))},
        {"other": None},
    ],
    ids=lambda change: str(change)[:30],
)
def test_the_order_of_a_plans_fields_changes_nothing(change):
    cluster = load([{"name": "a", "partitions": [{"partition": at, "replicas": [1]} for at in range(2)]}])
    rows = [{"topic": "a", "partition": 0, "replicas": [2]}, {"topic": "a", "partition": 1, "replicas": [3]} | change]
    for version in (1, 2):
        written, reordered = {"version": version, "partitions": rows}, {"partitions": rows, "version": version}
        assert chain(cluster, written) == chain(cluster, reordered)


def test_a_result_is_read_like_its_json():
    cases = [some_case(seed)[0] for seed in range(40)]
    clusters = [load(facts, canary=Canary("r", 2)) for facts in cases]
    checked = 0
    for cluster, other in itertools.pairwise(clusters):
        try:
            planned = cluster.drain([1])
        except PlacementError:
            continue
        data = json.loads(planned.to_json())
        assert chain(cluster, planned) == chain(cluster, data)
        assert chain(cluster, pickle.loads(pickle.dumps(planned))) == chain(cluster, data)
        assert chain(other, planned) == chain(other, data)
        undone = dataclasses.replace(planned, plan=planned.rollback)
        # An object passes on only the counts of its findings, so a refusal of a replaced plan quotes none.
        assert chain(cluster, undone) == chain(cluster, data | {"plan": data["rollback"], "findings": []})
        checked += bool(planned.moves)
    assert checked > 10
