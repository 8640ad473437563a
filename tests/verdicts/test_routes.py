"""The right result of single changes, and the same codes from the command, Python and Node."""

import itertools
import json
import pickle
import subprocess
import sys
from pathlib import Path

import pytest
import views
from truth import GB, Truth

from podstripe import ExportRefusedError, InvalidRequestError, Topic, apply_step, load, merge, parse, place
from podstripe._reads import READS, TOPIC_CONFIGS

ROOT = Path(__file__).parents[2]
NEW = [Topic("new", 6, 3)]


@pytest.fixture
def truth():
    """A healthy cluster in three racks, with two volumes per broker and without a rule."""
    for it in map(Truth, itertools.count()):
        if (it.troubles, it.has_rule, len(it.zones(it.nodes)), len(it.nodes[1].volumes)) == (set(), False, 3, 2):
            return it


def loaded(truth, **changes):
    return load(views.snapshot(truth, **changes))


def one_per_zone(truth, needed):
    """Returns so few brokers that a placement cannot leave out this one."""
    return sorted({truth.nodes[id].zone: id for id in (*truth.nodes, needed)}.values())


def serious(result):
    return {it.code: it.severity for it in result.findings if it.severity != "info"}


def agreed(cluster, placed, of_placer=()):
    """Returns the errors and warnings of a placement. Apart from the placer's, they are the same by every route."""
    expected = serious(placed)
    assert serious(pickle.loads(pickle.dumps(placed))) == expected
    for code in of_placer:
        del expected[code]
    is_rejected = "error" in serious(placed).values()
    if is_rejected:
        with pytest.raises(ExportRefusedError):
            cluster.save_plan(placed)
    saved = cluster.save_plan(placed, allow_errors=is_rejected)
    again = cluster.save_plan(saved, allow_errors=is_rejected)
    results = [cluster.validate(it) for it in (placed, saved, again)] + [cluster.create_step(placed)]
    results += [apply_step(cluster.to_json(), 0, plan=it, first=True) for it in (placed, saved)]
    assert [serious(it) for it in results] == [expected] * len(results)
    assert ("CHANGE_REJECTED" in [it.code for it in cluster.after(placed).notes]) == is_rejected
    assert any(topic.actions for topic in cluster.create_step(placed).topics) != is_rejected
    return expected


@pytest.mark.parametrize(
    "name",
    [
        "__consumer_offsets",
        "__share_group_state",
        "__remote_log_metadata",
        "_schemas",
        "connect-configs",
        "my_connect_statuses",
        "mirrormaker2-cluster-offsets",
    ],
)
def test_a_protected_topic_grows_only_with_consent(truth, name):
    truth, _ = truth.after({(name, 0): truth.pick(0)})
    topics = [it | {"configs": it["configs"] | {"cleanup.policy": "compact"}} for it in views.topics(truth)]
    cluster = loaded(truth, topics=topics)
    assert agreed(cluster, cluster.add_partitions(name, partitions=2)) == {"PROTECTED_TOPIC": "error"}
    assert agreed(cluster, cluster.place(f"- {{name: {name}, partitions: 40}}")) == {"PROTECTED_TOPIC": "error"}
    allowed = cluster.add_partitions(name, partitions=2, allow_protected_growth=True)
    assert agreed(cluster, allowed) == {"PROTECTED_TOPIC": "warning"}


@pytest.mark.parametrize(
    ("name", "warns"),
    [("__transaction_state", True), ("__podstripe_rule", True), ("__podstripe_probe", True), ("_schemas", False)],
)
def test_only_the_owner_should_create_its_topic(truth, name, warns):
    created, grown = (place(views.brokers(truth), [Topic(name, 1, 3, start)]) for start in (0, 1))
    assert (serious(created), serious(grown)) == (
        {"PROTECTED_TOPIC": "warning"} if warns else {},
        {"PROTECTED_TOPIC": "error"},
    )


def test_a_creation_is_checked_on_the_volume_that_kafka_chooses(truth):
    volume = truth.nodes[truth.new[0]].volumes[0]
    volume.other, volume.total = 990 * GB, 1000 * GB
    cluster = loaded(truth)
    for size, expected in ((None, {"DISK_NEARLY_FULL": "warning"}), (24 * 20 * GB, {"DISK_FULL": "error"})):
        topics = [Topic("new", 24, 3, expected_bytes=size)]
        assert agreed(cluster, cluster.place(topics, seed=1, broker_ids=one_per_zone(truth, truth.new[0]))) == expected
        for balance in (False, True):
            assert agreed(cluster, cluster.place(topics, seed=1, balance=balance)) == {}


def test_a_saved_plan_of_version_3_opens_whole(truth):
    text, cluster = (
        (ROOT / "tests/compat/saved-plan-3.json").read_text().strip(),
        loaded(truth, clusterId="c", topics=None),
    )
    assert cluster.save_plan(text) == text
    assert serious(cluster.validate(text)) == {
        "DISK_FULL": "error",
        "PROTECTED_TOPIC": "warning",
        "SINGLE_REPLICA": "warning",
    }


def test_a_change_stays_with_its_cluster_and_its_starting_state(truth):
    cluster, other = loaded(truth), loaded(truth, clusterId="other")
    placed, saved = (
        cluster.place(NEW),
        cluster.save_plan(cluster.drain(broker_ids=[1], topics=["t0"], new_brokers=truth.new)),
    )
    for result in (other.validate(placed), other.create_step(placed), other.validate(other.save_plan(placed))):
        assert serious(result) == {"WRONG_CLUSTER": "error"}
    changed = loaded(truth.after({key: ids[:2] for key, ids in truth.replicas.items()})[0])
    for now, code in ((other, "WRONG_CLUSTER"), (changed, "PLAN_STALE")):
        results = [now.validate(saved), now.impact(saved), now.batches(saved), apply_step(now.to_json(), 0, plan=saved)]
        assert [serious(it).get(code) for it in results] == ["error"] * 4


@pytest.mark.parametrize("topic", [Topic("bad", 0, 3), Topic("bad", 1, 99)])
@pytest.mark.parametrize("others", [[], NEW])
def test_a_topic_without_partitions_is_an_error(truth, topic, others):
    cluster = loaded(truth)
    placed = cluster.place([topic, *others], errors="report")
    for result in (placed, cluster.validate(placed), step := cluster.create_step(placed)):
        assert serious(result) == {"CREATION_REJECTED": "error"}
    assert step.topics[0].error and all(it.actions for it in step.topics[1:])
    with pytest.raises(InvalidRequestError, match="topic bad could not be placed"):
        cluster.save_plan(placed)


@pytest.mark.parametrize("voters", [[], [100]])
def test_zookeeper_mode_rejects_more_growth(truth, voters):
    mode, rejected = {"kafkaVersion": "3.9", "quorum": {"voters": voters}}, {"CREATION_REJECTED": "error"}
    topics = views.topics(truth, ["t0"])
    row = topics[0]["partitions"][1]
    row |= {"replicas": [*row["replicas"], truth.new[0]], "adding": truth.new[:1], "removing": row["replicas"][:1]}
    moving = loaded(truth, topics=topics, **mode)
    assert agreed(moving, moving.add_partitions("t0", partitions=1)) == ({} if voters else rejected)
    for node in truth.nodes.values():
        node.is_up = node.zone != "a"
    stopped, accepted = loaded(truth, **mode), {"UNAVAILABLE_BROKER": "warning"}
    assert agreed(stopped, stopped.add_partitions("t0", partitions=1, balance=True)) == (
        accepted if voters else rejected
    )
    assert agreed(stopped, stopped.place(NEW, balance=True)) == accepted


@pytest.mark.parametrize(
    ("version", "voters", "skips"), [("3.1", [100], True), ("3.1", [], False), ("3.3", [100], False)]
)
def test_early_kraft_is_not_asked_to_validate(truth, version, voters, skips):
    cluster = loaded(truth, kafkaVersion=version, quorum={"voters": voters})
    step = apply_step(cluster.to_json(), 0, plan=cluster.add_partitions("t0", partitions=1))
    assert bool(step.skips_validation) == any("policies" in it.what for it in step.not_checked) == skips


def test_a_missing_fact_that_cannot_matter_is_no_warning(truth):
    truth.nodes[truth.new[0]].declares_rack = False
    topics = views.topics(truth, ["t0", "t1"])
    del topics[1]["configs"]
    cluster = loaded(truth, topics=topics, unknown=[{"what": "configs", "why": "t1"}])
    reorder = {"partitions": [{"topic": "t0", "partition": 0, "replicas": truth.replicas["t0", 0][::-1]}]}
    assert serious(cluster.validate(reorder)) == agreed(cluster, cluster.place(NEW, exclude_brokers=truth.new)) == {}
    whole = loaded(truth)
    assert "RACKS_INCOMPLETE" in serious(whole.after(whole.fill(broker_ids=truth.new)).audit()).keys() - serious(
        whole.audit()
    )


def test_a_later_snapshot_replaces_an_earlier_one_and_a_filtered_listing_does_not(truth):
    older, _ = truth.after({("deleted", 0): truth.pick(0)})
    older.add_node("a", None, 1)
    older.nodes[1].is_up = False
    first = views.snapshot(older, unknown=[{"what": "hiddenTopics", "why": "denied"}])
    both = merge([first, views.snapshot(truth)])
    assert both.snapshot == merge([views.snapshot(truth)]).snapshot and both.notes[0].code == "INPUTS_CONFLICT"
    for filtered in (views.describe(truth, ["t0"]), views.kcat(truth, "t0")):
        for form in (filtered, merge([filtered]).snapshot, load(filtered).to_json()):
            assert len(load(views.snapshot(truth), form).topics) == len(views.topics(truth))


def test_a_snapshot_that_may_be_filtered_removes_nothing(truth):
    whole = views.snapshot(truth)
    unmarked = json.dumps({"podstripeSnapshot": 1, "topics": views.topics(truth, ["t0"])})
    for later in (unmarked, filtered := parse(whole, topics=["t0"]), filtered.to_json()):
        assert len(load(whole, later).topics) == len(load(whole).topics)
    drained = load(filtered).drain(broker_ids=[1], new_brokers=truth.new)
    assert "topics that the listing may omit" in [it.what for it in drained.not_checked]
    assert 99 in [it.id for it in load([{"id": 99, "rack": "a"}], whole).brokers]


def test_a_stopped_or_failed_broker_is_noticed_whichever_input_shows_it(truth):
    healthy, running, dirs = views.snapshot(truth), views.kcat(truth), views.log_dirs(truth)
    for it in dirs["brokers"][0]["logDirs"]:
        it |= {"error": "KAFKA_STORAGE_ERROR", "partitions": []}
    failed, wide = loaded(truth, logDirs=dirs, disks=None), [Topic("new", 30, 3)]
    placed = failed.place(wide)
    assert agreed(failed, placed) == {} and ("UNUSABLE_BROKERS", (1,)) in [
        (it.code, it.brokers) for it in placed.findings
    ]
    assert agreed(failed, failed.place(wide, broker_ids=one_per_zone(truth, 1))) == {"LOG_DIRECTORY_FAILED": "warning"}
    placed = load(healthy).place(wide)
    truth.nodes[1].is_up = False
    unavailable = {"UNAVAILABLE_BROKER": "warning"}
    for later in (views.kcat(truth), views.describe(truth)):
        assert serious(load(healthy, current=later).validate(placed)) == unavailable
        assert serious(load(healthy, later).validate(placed)) == unavailable | {"INPUTS_CONFLICT": "warning"}
    assert not load(views.snapshot(truth), running).brokers[0].fenced


def test_the_disk_limit_of_a_placement_is_no_gate_for_its_creation(truth):
    for node in truth.nodes.values():
        node.volumes[0].other = node.volumes[1].other = 2000 * GB
    cluster = loaded(truth)
    placed = cluster.place(NEW, max_disk_percent=50)
    assert serious(placed) == serious(cluster.validate(placed, max_disk_percent=50)) == {"DISK_FULL": "error"}
    for plan, expected in ((placed, {"CHANGE_REJECTED": "error"}), (cluster.save_plan(placed, allow_errors=True), {})):
        assert serious(cluster.validate(plan)) == {}
        assert serious(apply_step(cluster.to_json(), 0, plan=plan, first=True)) == expected
    assert serious(cluster.create_step(placed)) == {}


def test_harmless_changes_to_a_saved_plan_or_its_partitions_pass(truth):
    cluster = loaded(truth)
    saved = json.loads(cluster.save_plan(cluster.drain(broker_ids=[1], topics=["t0"], new_brokers=truth.new)))
    reordered = loaded(truth.after({key: ids[::-1] for key, ids in truth.replicas.items()})[0])
    assert {it.severity for it in reordered.validate(saved).findings if it.code == "PLAN_STALE"} == {"info"}
    assert cluster.validate(saved | {"comment": "CHG-1"}) == cluster.validate(saved)
    assert cluster.validate(cluster.save_plan(cluster.add_partitions("t0", partitions=0))).verdict == "fine"


def test_a_partial_list_still_knows_the_length_of_its_topics(truth):
    plan = {"partitions": [{"topic": "t0", "partition": 99, "replicas": truth.pick(0)}]}
    found = serious(load(views.kcat(truth, "t0")).validate(plan))
    assert found == {"UNKNOWN_PARTITION": "error", "RACKS_UNKNOWN": "warning"}


def test_redaction_keeps_every_config_that_is_read(truth):
    configs = dict.fromkeys(TOPIC_CONFIGS, "2") | {
        "compression.type": "lz4",
        "confluent.placement.constraints": "secret",
    }
    text = loaded(truth, topics=[views.topics(truth)[0] | {"configs": configs}]).to_json(redact=True)
    assert load(text).topics[0].configs.keys() == configs.keys() and "secret" not in text


def test_the_declared_parts_are_all_that_a_call_depends_on(truth):
    groups = [{"id": "g", "topics": ["t0"]}]
    whole = loaded(truth, groups=groups)
    plan = whole.fill(broker_ids=truth.new)
    calls = {name: lambda it, name=name: getattr(it, name)() for name in ("audit", "preflight", "recommend", "rollout")}
    calls |= {
        name: lambda it, name=name: getattr(it, name)(plan) for name in ("validate", "batches", "rollback", "elect")
    }
    calls |= {name: lambda it, name=name: getattr(it, name)(NEW, seed=1) for name in ("place", "explain")}
    calls |= {
        "reassign": lambda it: it.rebalance(),
        "generate": lambda it: it.generate(seed=1),
        "findStrays": lambda it: it.find_strays(),
    }
    for name, call in calls.items():
        parts = {part for tier in READS[name].values() for part in tier}
        fields = {
            "brokers": "brokers",
            "topics": "topics",
            "logDirs": "log_dirs",
            "disks": "log_dirs",
            "groups": "groups",
        }
        unread = {field: None for field, part in fields.items() if part not in parts}
        assert call(loaded(truth, **{"groups": groups} | unread)).to_json() == call(whole).to_json(), name


NODE = """
const [text, topic] = JSON.parse(fs.readFileSync(0));
const cluster = require("podstripe").load(text), placed = cluster.place([topic], { seed: 1 });
const saved = cluster.savePlan(placed, { allowErrors: true });
console.log(JSON.stringify([placed, cluster.validate(saved), cluster.createStep(placed)]));
"""


def test_the_command_python_and_node_agree(truth, tmp_path):
    truth.nodes[truth.new[0]].declares_rack = False
    text = views.snapshot(truth.after({("_schemas", 0): truth.pick(0)})[0])
    (tmp_path / "s.json").write_text(text)
    topic = {"name": "_schemas", "totalPartitions": 20, "expectedBytes": 900_000 * GB}
    results = json.loads(
        subprocess.check_output(
            ["node", "-e", NODE], input=json.dumps([text, topic]), text=True, cwd=ROOT / "target/npm"
        )
    )
    for line in (
        "place --topic _schemas --total-partitions 20 --expected-bytes 900TB --seed 1 --save p.json --allow-errors",
        "validate p.json",
        "validate p.json --topic _schemas",
    ):
        command = [sys.executable, "-m", "podstripe", *line.split(), "--snapshot", "s.json", "--json"]
        ended = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True)
        assert ended.returncode == 1, ended.stderr
        results.append(json.loads(ended.stdout))
    expected = {"PROTECTED_TOPIC": "error", "DISK_FULL": "error", "RACKS_INCOMPLETE": "warning"}
    assert agreed(load(text), load(text).place([topic], seed=1), of_placer=["UNEVEN_RACKS"]) == expected
    by_route = [expected | {"UNEVEN_RACKS": "warning", "KEYS_MOVE": "info"}, expected, expected]
    assert [{it["code"]: it["severity"] for it in result["findings"]} for result in results] == by_route * 2


def test_a_topic_that_only_the_log_directories_show_is_not_new(truth):
    name = next(it.name for it in parse(views.snapshot(truth)).topics if not it.name.startswith("_"))
    assert serious(loaded(truth, topics=None).place([Topic(name, 3, 3)])) == {"CREATION_REJECTED": "warning"}


@pytest.mark.parametrize("replicas", [None, "1,2,3", 7])
def test_a_damaged_placement_is_not_an_empty_one(truth, replicas):
    cluster = loaded(truth)
    placed = json.loads(cluster.place(NEW).to_json())
    placed["topics"][0].update(replicas=replicas, error=None)
    with pytest.raises(InvalidRequestError):
        cluster.validate(json.dumps(placed))


def test_the_part_of_a_placement_that_exists_is_named(truth):
    placed = loaded(truth).place(NEW)
    cluster = loaded(truth.after({("new", 0): list(placed.topics["new"].replicas[0])})[0])
    assert [(it.topic, it.partition) for it in cluster.validate(placed).findings if it.code == "NO_OP"] == [("new", 0)]


def test_the_report_of_place_says_that_the_disks_are_unknown(truth, tmp_path):
    (tmp_path / "s.json").write_text(views.snapshot(truth, disks=None))
    line = "place --snapshot s.json --topic new --partitions 3 --replication-factor 3 --expected-bytes 900TB"
    report = subprocess.check_output([sys.executable, "-m", "podstripe", *line.split()], cwd=tmp_path, text=True)
    assert "not checked: disk" in report
