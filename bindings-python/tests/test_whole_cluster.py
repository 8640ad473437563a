"""However a cluster is passed, copied, saved or sent, it keeps its rule and gives the same answers."""

import copy
import inspect
import json
import pickle
import pydoc
import re
from pathlib import Path
from unittest.mock import Mock

import pytest
from test_cli import podstripe as command

import podstripe
from podstripe import Canary, Exemptions, PlacementError, Rule, Topic, fleet, load
from podstripe.kafka import CanaryAssignor, CanaryPartitioner

ROOT = Path(__file__).parents[2]
DATA = ROOT / "examples/data/kafka-4.4"
PODS = {"stable": [0, 1, 2], "canary": [3, 4, 5]}
CANARY = Canary("canary", 4, Exemptions(prefixes=["pay"], internal=True))
STOCK = load(DATA / "snapshot.json")
CLUSTER = load(STOCK, pods=PODS, canary=CANARY, min_insync_replicas=2)
NO_RULE = Canary("canary", 0)
NEW = [Topic("new", 8, 3)]
PLAN = CLUSTER.isolate()


def notes(result):
    return [note.code for note in result.notes]


def in_pod(placed, topic):
    rows = enumerate(placed.topics[topic].replicas, placed.topics[topic].start_partition)
    return [partition for partition, replicas in rows if set(replicas) & set(PODS["canary"])]


@pytest.mark.parametrize("options", [{}, {"best_of": 5}, {"spread": "grouped"}, {"algorithm": "classic"}])
def test_a_cluster_places_as_the_function_does(options):
    placed = CLUSTER.place([*NEW, Topic("payroll", 8, 3)], seed=1, **options)
    expected = podstripe.place(CLUSTER.brokers, [*NEW, Topic("payroll", 8, 3)], canary=CANARY, seed=1, **options)
    ours, theirs = json.loads(placed.to_json()), json.loads(expected.to_json())
    # Only the cluster has an ID, and it can check more.
    differing = {key for key in ours | theirs if ours.get(key) != theirs.get(key)}
    assert placed == expected and differing == {"clusterId", "notChecked", "overview"}
    assert (in_pod(placed, "new"), in_pod(placed, "payroll")) == ([3, 7], [])


def test_a_placement_is_valid_and_the_cluster_after_it_follows_the_rule():
    isolated = CLUSTER.after(CLUSTER.isolate(internal_topics=True))
    placed = isolated.place(NEW, seed=1)
    for plan in (placed, placed.to_json(), isolated.save_plan(placed), json.loads(placed.to_json())):
        assert isolated.validate(plan).counts["error"] == 0
    assert isolated.after(placed).audit().isolation.violations == 0
    assert "UNKNOWN_PARTITION" in {it.code for it in isolated.validate(placed.to_reassignment_json()).findings}
    assert notes(isolated.after(isolated.place(NEW, seed=2)).validate(placed)).count("TOPIC_EXISTS") == 1


def test_partitions_are_added_from_the_current_count():
    grown = CLUSTER.add_partitions("orders", 4, seed=1)
    assert (grown.topics["orders"].start_partition, in_pod(grown, "orders"), notes(grown)) == (6, [7], [])
    assert CLUSTER.add_partitions("orders", total_partitions=10, seed=1) == grown
    assert CLUSTER.place([Topic("orders", total_partitions=10, replication_factor=3)], seed=1) == grown
    # The topic is compacted.
    assert [it.code for it in CLUSTER.validate(grown).findings if it.severity == "error"] == ["PROTECTED_TOPIC"]
    allowed = CLUSTER.add_partitions("orders", 4, seed=1, allow_protected_growth=True)
    assert CLUSTER.validate(allowed).counts["error"] == 0
    assert CLUSTER.after(grown).add_partitions("orders", 1).topics["orders"].start_partition == 10
    assert pickle.loads(pickle.dumps(grown)) == grown


def test_partitions_that_exist_or_leave_a_gap_are_reported():
    assert notes(CLUSTER.place([Topic("orders", 8, 3)])) == ["TOPIC_EXISTS"]
    assert notes(CLUSTER.place([Topic("orders", 2, 3, start_partition=5)])) == ["TOPIC_EXISTS"]
    gap = CLUSTER.validate(CLUSTER.place([Topic("orders", 2, 3, start_partition=7)]))
    assert [it.partition for it in gap.findings if it.code == "UNKNOWN_PARTITION"] == [7]


@pytest.mark.parametrize(
    ("cluster", "topic", "count", "message"),
    [
        (CLUSTER, "nope", 1, "has no topic .nope."),
        (CLUSTER, "orders", None, "partitions: missing"),
        (load(CLUSTER.brokers), "orders", 1, "current: missing"),
        (load(CLUSTER.brokers, "Topic: t\tPartition: 3\tLeader: 1\tReplicas: 1\tIsr: 1"), "t", 1, "count is unknown"),
    ],
)
def test_partitions_are_added_only_to_a_known_topic(cluster, topic, count, message):
    with pytest.raises(PlacementError, match=message):
        cluster.add_partitions(topic, count)


def test_a_cluster_adopts_a_choice_in_place_of_its_pods_and_rule():
    choice = STOCK.recommend(max_exposure_percent=50).choices[0]
    other = load(STOCK, pods={"blue": [0, 1, 2], "green": [3, 4, 5]}, rules=[Rule("blue", partitions=[0])])
    for cluster in (STOCK.adopt(choice), other.adopt(choice)):
        assert tuple(it.id for it in cluster.brokers if it.pod == "canary") == choice.pod_brokers
        assert cluster.rules == (Rule("canary", choice.interval, exempt=Exemptions((), (), True)),)
        assert cluster.isolate().summary.replicas_added == choice.replicas_moved
    assert STOCK.rules == ()
    with pytest.raises(PlacementError, match="one of the choices"):
        STOCK.adopt(STOCK.recommend())
    with pytest.raises(PlacementError, match="has no broker"):
        load([{"id": 77}]).adopt(choice)


def test_a_cluster_lists_its_topics_and_compares_itself():
    assert {topic.name: len(topic.partitions) for topic in CLUSTER.topics}["orders"] == 6
    assert load(CLUSTER.brokers).topics is None
    assert len(CLUSTER.diff(CLUSTER.after(PLAN)).partitions) == len(PLAN.moves) > 0
    assert ("RULES_DIFFER" in notes(CLUSTER.diff(STOCK)), "RULES_DIFFER" in notes(CLUSTER.diff(CLUSTER))) == (
        True,
        False,
    )


FILTERED = "# one topic\nTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n"
LISTING = [{"broker": 1, "logDirs": [{"logDir": "/d", "logs": [{"dir": "gone-0", "size": 5, "topicId": None}]}]}]
LOADED = {
    "snapshot": CLUSTER,
    "no rule": STOCK,
    "after a plan": CLUSTER.after(PLAN),
    "kcat": load(DATA / "kcat.json", pods=PODS, rules=[Rule("canary", ranges=[(1, 3)])], rack_aware=False),
    "filtered text": load(
        DATA / "list-endpoints.txt", FILTERED, log_dirs=DATA / "log-dirs.txt", pods=PODS, canary=CANARY
    ),
    "disk listing": load(brokers=CLUSTER.brokers, current=CLUSTER.topics, log_dirs=LISTING, canary=CANARY),
    "old release": load(CLUSTER, kafka_version="3.9"),
}
COPIES = {
    "load": load,
    "list": lambda it: load([it]),
    "current": lambda it: load(current=it),
    "pickle": lambda it: pickle.loads(pickle.dumps(it)),
    "deepcopy": copy.deepcopy,
    "saved": lambda it: load(it.to_json()),
    "decoded": lambda it: load(json.loads(it.to_json())),
}
ARGUMENTS = {
    "can_restart": {"broker": 1},
    "place": {"topics": NEW, "seed": 1},
    "explain": {"topics": NEW, "seed": 1},
    "add_partitions": {"topic": "orders", "partitions": 3, "seed": 1},
    "create_step": {"placement": CLUSTER.place(NEW, seed=1)},
    "generate": {"seed": 1},
    "generate_text": {"seed": 1},
    "drain": {"broker_ids": [2]},
    "fill": {"broker_ids": [2]},
    "change_replication_factor": {"replication_factor": 2},
    "compare": {"choices": [{"interval": 2}]},
    "diff": {"after": CLUSTER.after(PLAN)},
    **{name: {"plan": PLAN} for name in ("validate", "impact", "batches", "rollback", "save_plan")},
}
METHODS = [name for name in vars(podstripe.Cluster.__base__) if not name.startswith("_")]


def outcome(function, **arguments):
    try:
        result = function(**arguments)
    except PlacementError as error:
        return error.code
    return result if isinstance(result, str) else result.to_json()


@pytest.mark.parametrize("way", COPIES)
@pytest.mark.parametrize("kind", LOADED)
@pytest.mark.exhaustive
def test_a_copy_gives_the_same_answers(kind, way):
    original = LOADED[kind]
    other = COPIES[way](original)
    for name in METHODS:
        arguments = ARGUMENTS.get(name, {})
        assert outcome(getattr(other, name), **arguments) == outcome(getattr(original, name), **arguments), name


def test_a_saved_filtered_listing_does_not_turn_other_topics_into_strays():
    cluster = load(DATA / "list-endpoints.txt", FILTERED, log_dirs=DATA / "log-dirs.txt")
    assert load(cluster.to_json()).find_strays().to_json() == cluster.find_strays().to_json()


PARTS = ("brokers", "current", "before")
FUNCTIONS = {name: it for name in podstripe.__all__ if inspect.isfunction(it := getattr(podstripe, name))}
TAKING_PARTS = {
    name: [it for it in inspect.signature(each).parameters if it in PARTS] for name, each in FUNCTIONS.items()
}
# These have no method, and a test of their own below.
WITHOUT_METHOD = {"load", "read_brokers", "assign_partitions", "apply_step", "deploy_step", "probe_step"}
FORMS = {"object": lambda it: it, "text": lambda it: it._as_snapshot(), "decoded": lambda it: json.loads(it.to_json())}


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize(
    ("name", "part"),
    [(name, part) for name, parts in TAKING_PARTS.items() for part in parts if name not in WITHOUT_METHOD],
)
def test_every_function_answers_as_the_method_does(name, part, form):
    function, arguments = FUNCTIONS[name], ARGUMENTS.get(name, {})
    cluster, parameters = FORMS[form](CLUSTER), inspect.signature(FUNCTIONS[name]).parameters
    required = {
        it: None
        for it in (*PARTS, "log_dirs")
        if it in parameters and parameters[it].default is inspect.Parameter.empty
    }
    if name == "diff" and part == "brokers":
        assert function(CLUSTER, PLAN, brokers=cluster).partitions == CLUSTER.diff(PLAN).partitions
        return
    expected = outcome(getattr(CLUSTER, name), **arguments)
    assert expected.startswith(("{", "Current"))
    assert outcome(function, **(required | arguments | {part: cluster})) == expected


@pytest.mark.parametrize("form", [*FORMS, "comment", "parsed", "merged"])
def test_the_rule_also_comes_with_plain_brokers_or_topics(form):
    more = {
        "comment": lambda it: f"# prod\n{it.to_json()}",
        "parsed": podstripe.parse,
        "merged": lambda it: podstripe.merge([it]),
    }
    cluster, violations = (FORMS | more)[form](CLUSTER), CLUSTER.audit().isolation.violations
    assert violations > 0
    assert podstripe.audit(cluster, CLUSTER.topics).isolation.violations == violations
    assert podstripe.audit(CLUSTER.brokers, cluster).isolation.violations == violations
    assert podstripe.audit(CLUSTER.brokers, CLUSTER.topics, canary=cluster).isolation.violations == violations
    assert in_pod(podstripe.place(cluster, NEW), "new") == [3, 7]
    assert in_pod(podstripe.place(CLUSTER.brokers, NEW, current=cluster), "new") == [3, 7]
    assert in_pod(podstripe.place(CLUSTER.brokers, NEW, rules=cluster), "new") == [3, 7]


def test_the_brokers_that_are_read_from_a_snapshot_keep_its_rule():
    assert in_pod(podstripe.place(podstripe.read_brokers(CLUSTER.to_json()), NEW), "new") == [3, 7]


def test_a_listed_rule_is_accepted_as_the_canary_rule():
    assert in_pod(podstripe.place(CLUSTER.brokers, NEW, canary=CLUSTER.rules[0]), "new") == [3, 7]


def test_a_cluster_given_as_a_plan_brings_its_rule():
    assert podstripe.validate(CLUSTER) == CLUSTER.validate(CLUSTER)
    assert "ISOLATION_BROKEN" in {it.code for it in podstripe.validate(CLUSTER, brokers=CLUSTER.brokers).findings}


def test_the_drivers_take_the_rule_of_a_cluster():
    bad = {"partitions": [{"topic": "orders", "partition": 0, "replicas": [3, 4, 5]}]}
    for cluster, brokers in ((STOCK, CLUSTER), (CLUSTER, None)):
        step = podstripe.apply_step(cluster, 0, plan=bad, first=True, brokers=brokers)
        assert (step.status, "ISOLATION_BROKEN" in {it.code for it in step.findings}) == ("rejected", True)
    explicit = {"brokers": CLUSTER.brokers, "canary": CANARY}
    for step, more in ((podstripe.deploy_step, {"build": "b", "first": True}), (podstripe.probe_step, {})):
        assert step(STOCK, 0, brokers=CLUSTER, **more).to_json() == step(STOCK, 0, **explicit, **more).to_json()


def test_clients_take_the_rule_of_a_cluster():
    members = [{"id": "a"}, {"id": "b", "canary": True}]
    assert podstripe.assign_partitions(members, current=CLUSTER).members[1].partitions["orders"] == (3,)
    own = podstripe.partitioner(8, canary=CLUSTER, traffic="canary", topic="t", preserve_keys=True)
    assert own.partition(b"k") in (3, 7)
    plugin = CanaryPartitioner(
        load(CLUSTER, canary=Canary("canary", 8, Exemptions())), traffic="canary", preserve_keys=False
    )
    assert plugin(b"k", list(range(8)), list(range(8))) == 7
    ranges = load(CLUSTER, rules=[Rule("canary", partitions=[1])])
    for create in (CanaryPartitioner, CanaryAssignor):
        for cluster, message in ((STOCK, "has no rule"), (ranges, "one rule with an interval")):
            with pytest.raises(PlacementError, match=message):
                create(cluster)


def test_a_fleet_takes_clusters(tmp_path):
    (tmp_path / "prod.json").write_text(CLUSTER.to_json())
    choices = fleet.choices(intervals=[2])
    expected = fleet.compare(tmp_path / "prod.json", choices).clusters
    assert expected[0].reached is not None
    assert fleet.compare({"prod": CLUSTER}, choices).clusters == expected
    assert len({it.name for it in fleet.compare([CLUSTER, CLUSTER, tmp_path / "prod.json"], choices).clusters}) == 3


def test_an_explicit_rule_or_pod_map_replaces_the_carried_one_with_a_note():
    text, other = CLUSTER.to_json(), Canary("canary", 2)
    for result in (load(text, canary=other).audit(), CLUSTER.audit(canary=other), CLUSTER.place(NEW, canary=NO_RULE)):
        assert notes(result).count("RULE_REPLACED") == 1
    assert load(text, canary=other).notes[-1].message == (
        'using pod "canary" with interval 2, except internal topics, pay*, '
        'but the cluster has pod "canary" with interval 4, except internal topics, pay*'
    )
    assert "RULE_REPLACED" not in notes(load(text, canary=CANARY, pods=PODS).audit())
    swapped = load(text, pods={"canary": [0, 1, 2]})
    assert ([it.pod for it in swapped.brokers], notes(swapped)[-1]) == (["canary"] * 3 + [None] * 3, "RULE_REPLACED")
    assert "RULE_REPLACED" not in notes(load(swapped.to_json()))


def test_version_3_is_written_only_with_something_to_carry():
    def version(*inputs, **options):
        return json.loads(load(*inputs, **options).to_json())["podstripeSnapshot"]

    assert [
        version(STOCK),
        version(STOCK, pods=PODS),
        version(DATA / "kcat.json"),
        version(CLUSTER, canary=NO_RULE),
    ] == [
        1,
        1,
        3,
        6,
    ]
    assert [version(STOCK, rack_aware=False), version(STOCK, min_insync_replicas=2)] == [3, 3]


def test_the_stored_snapshot_of_version_3_opens_whole():
    path = ROOT / "tests/compat/snapshot-3.json"
    cluster = load(path)
    assert json.loads(cluster.to_json()) == json.loads(path.read_bytes())
    assert cluster.rules == (Rule("canary", 4, exempt=Exemptions((), ("pay",), True)),)


def test_redaction_hides_exempt_names_and_keeps_them_exempt():
    cluster = load(
        DATA / "list-endpoints.txt",
        DATA / "describe.txt",
        pods=PODS,
        canary=Canary("canary", 2, Exemptions(["secret"], ["ord"])),
    )
    text = cluster.to_json(redact=True)
    assert not [word for word in ("secret", '"ord') if word in text]
    without = cluster.audit(canary=Canary("canary", 2, Exemptions()))
    assert load(text).audit().isolation == cluster.audit().isolation != without.isolation


def test_the_command_saves_the_rule_for_an_operator_without_settings(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("pods.json").write_text(json.dumps(PODS))
    Path("podstripe.toml").write_text('pods = "pods.json"\ncanary-name = "canary"\ncanary-interval = 4\n')
    command("snapshot", "--snapshot", str(DATA / "snapshot.json"), "-o", "shared.json")
    place = ("place", "--topic", "t", "--partitions", "8", "--replication-factor", "3", "--seed", "1")
    calls = [("audit",), ("isolate",), ("audit", "--topic", "orders"), place, ("explain", *place[1:]), ("rollout",)]
    expected = [command(*call, "--json", "--snapshot", str(DATA / "snapshot.json")).out for call in calls]
    Path("brokers.json").write_text(podstripe.convert(Path("shared.json"), "brokers"))
    calls, expected = [*calls, (*place, "--brokers", "brokers.json")], [*expected, expected[3]]
    Path("podstripe.toml").unlink()
    Path("pods.json").unlink()
    assert all(expected)
    assert [command(*call, "--json", "--snapshot", "shared.json").out for call in calls] == expected


def test_the_command_shows_a_carried_rule_and_adds_to_its_exemptions(tmp_path):
    (path := tmp_path / "cluster.json").write_text(CLUSTER.to_json())
    assert "rule for pod canary: interval 4; exempt: internal topics, pay*" in command("show", path).out
    found = json.loads(command("recommend", "--snapshot", path, "--exempt-topic", "orders", "--json").out)
    assert (found["exempt"], found["notes"]) == ({"topics": ["orders"], "prefixes": ["pay"], "internal": True}, [])


@pytest.mark.parametrize("empty", [{}, object()])
def test_an_unknown_object_is_not_an_empty_cluster(empty):
    for call in (
        lambda: podstripe.diff(empty, empty),
        lambda: podstripe.validate(PLAN, brokers=empty),
        lambda: load(empty),
    ):
        with pytest.raises(PlacementError):
            call()


def test_the_help_leads_to_the_cluster_and_completion_mocks_and_a_star_import_have_every_name():
    text = pydoc.render_doc(podstripe, renderer=pydoc.plaintext)
    screen = "".join(text.splitlines()[:20])
    assert "Start with `load`" in screen and "help(podstripe.Cluster)" in screen
    methods = re.findall(r"cluster\.(\w+)\(", screen)
    assert len(methods) > 10 and all(hasattr(podstripe.Cluster, name) for name in methods)
    assert "class Cluster(" in text
    mock = Mock(spec=podstripe)
    assert [name for name in podstripe.__all__ if name not in dir(podstripe) or not hasattr(mock, name)] == []
    names = {}
    exec("from podstripe import *", names)
    assert {"FollowerStart", "drain", *dir(podstripe)} - names.keys() == {"__version__"}
