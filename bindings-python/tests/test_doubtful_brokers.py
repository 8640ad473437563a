"""No call chooses a doubtful broker while another will do, and reports label such brokers."""

import json

import pytest
from enforced_cluster import PODS, EnforcedCluster
from sized_clusters import stock
from test_balance import GB, brokers_in, snapshot
from test_cli import podstripe
from test_fair_shares import codes

from podstripe import Canary, Topic, apply_step, load

RACKS = "abc" * 3
TOPICS = stock(RACKS, [12] * 8)
SUSPECT = {"podstripeDrained": 1, "inService": True, "suspect": {"build": "b", "journal": "j"}}
DEMOTED = {"podstripeDrained": 1, "demoted": True}


def rule_log(marks, pods=None):
    rules = [{"pod": "canary", "interval": 10}] if pods else []
    values = {"rule": {"podstripeRule": 1, "pods": pods or {}, "rules": rules}}
    values |= {f"drained/{id}": mark for id, mark in marks.items()}
    records = [{"offset": at, "key": key, "value": json.dumps(it)} for at, (key, it) in enumerate(values.items())]
    return {"records": records, "end": len(records)}


def doubting(broker, doubt, racks=RACKS, topics=TOPICS):
    data = json.loads(snapshot(brokers_in(racks), topics))
    data["disks"] = [
        {"broker": it["broker"], "logDir": it["logDirs"][0]["logDir"], "totalBytes": 200 * GB}
        | {"usableBytes": 200 * GB - sum(log["size"] for log in it["logDirs"][0]["partitions"])}
        for it in data["logDirs"]["brokers"]
    ]
    if doubt == "too full":
        next(it for it in data["disks"] if it["broker"] == broker)["usableBytes"] = 16 * GB
    for row in (row for topic in data["topics"] for row in topic["partitions"] if doubt == "looks stopped"):
        row["isr"] = [id for id in row["replicas"] if id != broker]
        row["leader"] = row["isr"][0]
    marks = {"suspect": {broker: SUSPECT}, "demoted": {broker: DEMOTED}}.get(doubt)
    return load(data, rule_log(marks)) if marks else load(data)


def receivers(planned):
    return {id for move in planned.moves for id in move.added}


@pytest.mark.parametrize("doubt", ["too full", "looks stopped", "suspect"])
def test_a_doubtful_broker_gets_no_replica_while_its_rack_has_another(doubt):
    cluster = doubting(4, doubt)
    assert [(it.broker, it.reasons) for it in cluster.summary.doubtful] == [(4, (doubt,))]
    drained = cluster.drain(1)
    assert receivers(drained) == {7} and f"broker 4 ({doubt})" in drained.overview.text
    assert 4 not in receivers(cluster.change_replication_factor(4, topics=["t0"])) | receivers(cluster.rebalance())
    placed = cluster.place(Topic("new", 30, 3), balance=True, seed=1)
    assert all(4 not in row for row in placed.topics["new"].replicas)


@pytest.mark.parametrize(
    ("doubt", "code"),
    [("too full", "DISK_NEARLY_FULL"), ("looks stopped", "UNAVAILABLE_BROKER"), ("suspect", "SUSPECT_BROKER")],
)
def test_the_last_broker_of_a_rack_is_used_with_a_finding(doubt, code):
    topics = stock("abcabc", [6] * 2, size=1000)
    planned = doubting(4, doubt, "abcabc", topics).drain(1)
    assert receivers(planned) == {4} and codes(planned)[code] == ("error" if doubt == "too full" else "warning")


def test_a_lower_factor_removes_the_replicas_of_a_suspect_first():
    planned = doubting(4, "suspect").change_replication_factor(2, min_insync_replicas=1, allow_fewer_replicas=True)
    assert planned.moves and all(4 not in move.after for move in planned.moves)


def test_the_table_of_brokers_has_the_labels():
    for doubt in ("too full", "looks stopped", "suspect", "demoted"):
        report = podstripe("audit", "--snapshot", "-", stdin=doubting(4, doubt).to_json()).out
        assert [line.split()[1] for line in report.splitlines() if line.rstrip().endswith(f"  {doubt}")] == ["4"]


def test_rollout_names_a_suspect():
    assert codes(doubting(4, "suspect").rollout())["SUSPECT_BROKER"] == "warning"


@pytest.mark.parametrize("doubt", ["suspect", "demoted"])
def test_recommend_takes_a_doubtful_broker_only_if_it_must(doubt):
    (best, *_) = doubting(None, None).recommend().choices[0].pod_brokers
    assert all(best not in it.pod_brokers for it in doubting(best, doubt).recommend().choices)
    others = [id for id in range((best - 1) % 3 + 1, 10, 3) if id != best]
    forced = doubting(best, doubt).recommend(exclude=others).choices[0]
    assert best in forced.pod_brokers and codes(forced)["DOUBTFUL_BROKER"] == "warning"


def test_a_retiring_broker_is_no_spare_and_a_fourth_broker_covers_one_rack():
    pods = {"canary": [1, 2, 3, 4], "stable": [5, 6, 7, 8, 9]}
    cluster = load(doubting(None, None), pods=pods, canary=Canary("canary", 12))
    (partial,) = [it for it in cluster.preflight().findings if it.code == "NO_SPARE_BROKER"]
    assert partial.severity == "info" and "no spare in the rack of brokers 2, 3" in partial.message
    retired = load(cluster, retiring=[4])
    assert codes(retired.preflight())["NO_SPARE_BROKER"] == "warning"
    current = retired.recommend().current
    assert current.pod_brokers == (1, 2, 3) and codes(current)["NO_SPARE_BROKER"] == "warning"
    assert "never in the pod" not in current.overview.text


def test_a_rack_that_has_only_a_retiring_broker_is_named():
    cluster = load(doubting(None, None, "aabbc", {"old": [([1, 3], GB)]}), retiring=[5], min_insync_replicas=1)
    placed = cluster.place(Topic("new", 6, 3), balance=True, seed=1)
    assert ("RACK_RETIRING", "info", (5,)) in [(it.code, it.severity, it.brokers) for it in placed.findings]
    assert codes(cluster.change_replication_factor(3, new_brokers=[2, 4]))["RACK_RETIRING"] == "info"


def test_enforce_waits_until_a_suspect_is_cleared(monkeypatch, tmp_path):
    cluster = EnforcedCluster(monkeypatch, tmp_path / "journal")
    cluster.create("orders", [4, 2, 3], *[[1, 2, 3]] * 9)
    cluster.rule_log = rule_log({5: SUSPECT}, PODS)
    cluster.once()
    event = cluster.once()
    assert event.status == "waiting" and "broker 5 (suspect); resume or undo" in event.message
    assert cluster.replicas("orders") == [[1, 2, 3]] * 10
    cluster.rule_log = rule_log({}, PODS)
    assert cluster.once().status == "compliant" and cluster.replicas("orders")[9] == [4, 5, 6]


@pytest.mark.parametrize(
    ("mark", "job"),
    [
        (DEMOTED, lambda it: it.drain(3)),
        (DEMOTED, lambda it: it.balance_leaders(3)),
        (DEMOTED, lambda it: it.fill(10)),
        ({"podstripeDrained": 1}, lambda it: it.fill(10)),
    ],
)
def test_a_rollback_restores_the_marks_from_before_the_plan(mark, job):
    before = load(doubting(None, None, RACKS + "a"), rule_log({3: mark, 10: mark}))
    planned = job(before)
    rollback = apply_step(before.to_json(), 0, plan=before.save_plan(planned), first=True).rollback
    assert before.after(planned).after(rollback).summary.doubtful == before.summary.doubtful


@pytest.mark.parametrize("doubt", ["looks stopped", "suspect", "demoted"])
def test_the_last_broker_of_a_rack_gets_replicas_but_no_leaders(doubt):
    planned = doubting(4, doubt, "abcabc", stock("abcabc", [12] * 2, size=1000)).drain(1)
    assert receivers(planned) == {4} and all(move.after[0] != 4 for move in planned.moves)


def test_no_remedy_ends_a_demotion():
    audit = doubting(4, "demoted", RACKS, stock("abc", [12] * 8, size=1000)).audit()
    (remedy,) = [it.remedy for it in audit.causes if it.remedy and it.remedy.call == "fill"]
    assert remedy.broker_ids == (5, 6, 7, 8, 9)


def test_a_pod_is_not_advised_if_apply_rejects_its_plan():
    data = json.loads(doubting(1, None, "abcabc", stock("abcabc", [20] * 10)).to_json())
    for disk in data["disks"]:
        used = int(disk["totalBytes"]) - int(disk["usableBytes"])
        disk.update(totalBytes=190 * GB, usableBytes=190 * GB - used)
    data["quorum"] = {"voters": [100, 101, 102]}
    found = load(data).recommend()
    assert (found.verdict, found.prefers_leader_canary) == ("fine", True)
    assert codes(found.choices[0])["DISK_NEARLY_FULL"] == "warning"
    ended = podstripe("recommend", "--snapshot", "-", "--choice", 1, stdin=json.dumps(data))
    assert "not advised: " in ended.out and ended.out.count("DISK_NEARLY_FULL") == 1
