"""A pickle opens with the same content, also in a later release."""

import copy
import dataclasses
import json
import pickle
import re
from pathlib import Path

import pytest

from podstripe import Broker, Canary, ExportRefusedError, Finding, ParseError, Rule, Topic, load, place
from podstripe._place import place_again

COMPAT = Path(__file__).parents[2] / "tests/compat"


def unpickled(name):
    return pickle.loads((COMPAT / name).read_bytes())


def placements():
    """Returns results that together use every field."""
    cluster = load(COMPAT / "stored-14222c16/cluster.json")
    file = """
    - {name: orders, partitions: 30, replicationFactor: 2, configs: {x: y}}
    - {name: new, partitions: 10, replicationFactor: 3, expectedBytes: 900000000000000, configs: {retention.ms: 1}}
    """
    brokers = [Broker(1, "a", "x"), Broker(2, None, "y"), Broker(3, fenced=True), Broker(4, "", cordoned=True)]
    topics = [Topic("good", 1, 1), Topic("empty", 0, 1), Topic("wide", 1, 9), Topic("conflict", 6, 1)]
    topics += [Topic("shrunk", None, 1, 5, 2), Topic("none", 1, 0)]
    rules = [Rule("x", 2), Rule("y", 3)]
    return [
        cluster.place(file, balance=True, seed=-(2**63)),
        place(brokers, topics, rules=rules, errors="report", seed=1, require_racks=False),
        place(brokers, topics, algorithm="classic", spread="grouped", errors="report", seed=1, require_racks=False),
        place([Broker(1, fenced=True)], topics, errors="report", seed=1, require_racks=False),
    ]


def test_a_placement_keeps_every_field():
    for placed in placements():
        copy = pickle.loads(pickle.dumps(placed))
        assert (copy, copy.to_json(), copy.findings, copy.not_checked) == (
            placed,
            placed.to_json(),
            placed.findings,
            placed.not_checked,
        )


def test_a_pickle_holds_the_replicas_and_does_not_place_again():
    stored = pickle.dumps(place([Broker(1, None), Broker(2, None)], [Topic("t", 1, 1)], seed=1, broker_ids=[1]))
    assert pickle.loads(stored.replace(b'"replicas":[1]', b'"replicas":[2]')).topics["t"].replicas == [[2]]


def test_the_pickle_of_one_topic_leaves_out_the_others():
    placed = place(
        [Broker(1, None, "a"), Broker(2, None)], [Topic("other", 4, 1), Topic("own", 4, 1)], canary=Canary("a", 2)
    )
    own = placed.topics["own"]
    again = pickle.loads(stored := pickle.dumps(own))
    assert (again, again.specs, again.exposure) == (own, own.specs, own.exposure) and b"other" not in stored


def test_a_newer_or_damaged_pickle_is_rejected():
    restore, (version, text) = placements()[0].__reduce__()
    with pytest.raises(ParseError, match="expected version 1 to 2, got 3"):
        restore(version + 1, text)
    with pytest.raises(ParseError, match="damaged"):
        restore(version, text.replace('"factor":3', '"factor":7'))


def as_in_version_1(placed):
    """Returns the JSON of a placement without the severities that its warnings and notes have gained."""
    data = json.loads(placed.to_json())
    for name, severity in (("warnings", "warning"), ("notes", "info")):
        assert all(it.pop("severity") == severity for it in data.get(name, ()))
    return data


def test_placements_of_version_2_open_whole():
    stored = unpickled("placements-2.pickle")
    assert len(stored) == 4
    for placed, text in stored:
        assert json.loads(placed.to_json()).items() >= json.loads(text).items()


def test_the_notes_and_warnings_of_earlier_releases_become_findings():
    found = []
    for path in sorted(COMPAT.glob("stored-*/*.pickle")):
        stored = pickle.loads(path.read_bytes())
        for result in stored.values() if isinstance(stored, dict) else ():
            for name in ("notes", "warnings") if "_json" in getattr(result, "__dict__", ()) else ():
                rows, written = getattr(result, name, ()), json.loads(result.to_json()).get(name, [])
                assert [(it.code, it.message) for it in rows] == [(it["code"], it["message"]) for it in written]
                found += rows
    assert found and all(type(it) is Finding and it.severity in ("info", "warning") for it in found)


def test_placements_of_version_1_open_whole():
    stored = unpickled("placements-1.pickle")
    assert len(stored) == 4
    for placed, text in stored:
        assert as_in_version_1(placed).items() >= json.loads(text).items()


def test_a_stored_check_and_the_stored_scope_of_a_cluster_open_whole():
    cluster, placed, text = unpickled("checked-1.pickle")
    assert as_in_version_1(placed).items() >= json.loads(text).items() and placed.verdict == "findings"
    source = json.loads(cluster.__reduce__()[1][0])["source"]
    assert source["impliedTopics"] and source["allTopics"]


def test_placements_that_were_pickled_as_requests_keep_their_replicas():
    assignment = (COMPAT / "stored-14222c16/placement.txt").read_text().strip()
    assert unpickled("stored-14222c16/placement.pickle").to_replica_assignment() == assignment
    # Balanced by the function and by both methods, with uneven racks, mixed disks, and stopped and drained brokers.
    stored = unpickled("stored-14222c16/balanced.pickle")
    # Results of Kafka's placers, where the input does not list a stopped broker.
    stored += unpickled("stored-14222c16/stopped-broker.pickle")
    stored += unpickled("stored-282523e7/stopped-broker.pickle")
    assert len(stored) == 36
    for placed, replicas in stored:
        assert {name: topic.replicas for name, topic in placed.topics.items()} == replicas


def test_older_objects_get_the_defaults_of_their_new_fields():
    stored = unpickled("stored-282523e7/objects.pickle")
    assert (stored["topic"], stored["canary"]) == (Topic("orders", 4, 2), Canary("canary", 10))
    assert len(place([Broker(1, None), Broker(2, None)], [stored["topic"]]).topics["orders"].replicas) == 4
    with pytest.raises(ExportRefusedError, match="the topic already exists"):
        stored["placement"].to_replica_assignment()
    assert stored["placement"].to_replica_assignment(allow_errors=True) == stored["assignment"]
    # `asdict` reads every field at every depth.
    audit, found, document = (dataclasses.asdict(stored[name]) for name in ("audit", "recommendation", "document"))
    assert audit["causes"][0]["remedy_proven"] is None and found["choices"][0]["rack_balance"] is None
    assert not document["throttles"] and document["brokers"][0]["id"] == 1


def test_a_placement_of_version_0_4_ignores_the_fields_that_its_files_did_not_use():
    pairs = unpickled("stored-14222c16/topics-files.pickle")
    assert len(pairs) == 6
    for placement, replicas in pairs:
        assert placement.topics["a"].replicas == replicas


def test_results_of_version_0_5_open_whole():
    stored = unpickled("stored-2de1e685/results.pickle")
    assignment = (COMPAT / "stored-2de1e685/placement.txt").read_text().strip()
    assert stored["placement"].to_replica_assignment() == assignment
    plan, audit = (json.loads(stored[name].to_json()) for name in ("plan", "audit"))
    assert [it["percent_before"] for it in dataclasses.asdict(stored["plan"])["disks"]] == [
        it["percentBefore"] for it in plan["disks"]
    ]
    assert [it["replicas"] for it in dataclasses.asdict(stored["audit"])["load"]] == [
        it["replicas"] for it in audit["load"]
    ]


def test_results_of_version_0_6_open_whole():
    stored = unpickled("stored-c8d77444/results.pickle")
    assignment = (COMPAT / "stored-c8d77444/placement.txt").read_text().strip()
    assert stored["placement"].to_replica_assignment(allow_errors=True) == assignment
    assert stored["topics"] == stored["cluster"].topics
    for name in ("audit", "plan", "radius"):
        # `asdict` reads every field at every depth.
        fields, text = dataclasses.asdict(stored[name]), json.loads(stored[name].to_json())
        assert len(fields) >= len(text) and fields.get("verdict") == text.get("verdict")
    moves = json.loads(stored["plan"].to_json())["moves"]
    assert [list(it.after) for it in stored["plan"].moves] == [it["after"] for it in moves] != []


def assert_fields(value, expected, path):
    """Asserts that a result has the values of its JSON at every depth. Rows were pickled without the fields' names."""
    if dataclasses.is_dataclass(value):
        for key, item in expected.items():
            # Only JSON has a size twice, as text and as a number.
            if not key.endswith("Number"):
                assert_fields(getattr(value, re.sub("[A-Z]", r"_\g<0>", key).lower()), item, f"{path}.{key}")
    elif isinstance(expected, dict):
        assert list(map(str, value)) == list(expected), path
        assert_fields(list(value.values()), list(expected.values()), path)
    elif isinstance(expected, list):
        for at, (row, item) in enumerate(zip(value, expected, strict=True)):
            assert_fields(row, item, f"{path}[{at}]")
    elif isinstance(expected, str) and isinstance(value, int | float):
        # JSON has sizes and percentages as text.
        assert value == type(value)(expected), path
    else:
        assert value == expected, path


def test_results_of_version_0_7_open_whole():
    stored = unpickled("stored-f4234c1a/results.pickle")
    assignment = (COMPAT / "stored-f4234c1a/placement.txt").read_text().strip()
    assert stored.pop("placement").to_replica_assignment() == assignment
    cluster = stored.pop("cluster")
    assert (len(cluster.brokers), len(cluster.partitions)) == (6, 66)
    assert cluster.audit().isolation.violations == stored["audit"].isolation.violations > 0
    assert stored.keys() == {"recommendation", "plan", "audit", "blast", "impact", "rollout"}
    for name, result in stored.items():
        assert_fields(result, json.loads(result.to_json()), name)


@pytest.mark.parametrize(
    ("given", "interval"),
    [({"rules": [], "canary": None}, 0), ({"canary": {"pod": "canary", "interval": 2, "exempt": None}}, 2)],
)
def test_the_rules_in_a_pickle_of_version_0_4_still_replace_those_of_its_cluster(given, interval):
    brokers = [Broker(id, None, "canary" if id > 3 else "stable") for id in range(1, 7)]
    request = {"topics": [{"name": "t", "partitions": 6, "replication_factor": 3}], "seed": 1}
    ruled = load(brokers=brokers, canary={"pod": "canary", "interval": 3, "exempt": {"topics": ["t"]}}).to_json()
    opened = place_again(ruled, "place", json.dumps(request | given))
    expected = place(brokers, request["topics"], seed=1, canary=Canary("canary", interval))
    assert json.loads(opened.to_json())["topics"][0]["replicas"] == expected.topics["t"].replicas


def marked_brokers():
    brokers = [Broker(id, None, "canary" if id < 3 else "stable") for id in range(1, 7)]
    return load(brokers=brokers, canary=Canary("canary", 2), retiring=[6]).brokers


@pytest.mark.parametrize(
    "copy_of",
    [
        lambda it: pickle.loads(pickle.dumps(it)),
        lambda it: copy.deepcopy(list(it)),
        lambda it: list(map(copy.copy, it)),
        lambda _: unpickled("brokers-1.pickle"),
    ],
    ids=["pickle", "deepcopy", "copy", "stored"],
)
def test_copies_of_the_brokers_of_a_cluster_keep_its_rule_and_marks(copy_of):
    brokers = copy_of(marked_brokers())
    assert list(brokers) == list(marked_brokers())
    rows = place(brokers, [Topic("t", 20, 2)], seed=1).topics["t"].replicas
    assert [{id for row in rows[start::2] for id in row} for start in (0, 1)] == [{3, 4, 5}, {1, 2}]
