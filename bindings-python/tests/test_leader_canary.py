"""The leader canary that `rollout` and `recommend` report, and that `deploy` follows."""

import json
import random
import shlex
from pathlib import Path

import pytest
from test_cli import podstripe

from podstripe import Canary, Exemptions, InvalidRequestError, deploy_step, load

GB = 10**9


def snapshot(topics, brokers=3, *, controller=1, voters=(1, 2, 3), fenced=(), disk_percent=None):
    """`topics` has each topic's replica lists, or its number of partitions. Every replica holds a gigabyte."""

    def lists(given):
        return (
            given if isinstance(given, list) else [[(id + at) % brokers + 1 for at in range(3)] for id in range(given)]
        )

    ids = range(1, brokers + 1)
    cluster = {
        "podstripeSnapshot": 2,
        "brokers": [{"id": id, "rack": "abc"[id % 3], "fenced": id in fenced} for id in ids],
        "topics": [
            {
                "name": name,
                "configs": {"min.insync.replicas": "1"},
                "partitions": [
                    {"partition": id, "replicas": row, "isr": row, "leader": row[0]}
                    for id, row in enumerate(lists(given))
                ],
            }
            for name, given in topics.items()
        ],
        "quorum": {"voters": list(voters), "leader": controller, "lagging": []},
    }
    if disk_percent is not None:
        rows = [(it["name"], row) for it in cluster["topics"] for row in it["partitions"]]
        used = {id: sum(id in row["replicas"] for _, row in rows) * GB for id in ids}
        logs = {
            id: [
                {"partition": f"{name}-{row['partition']}", "size": GB, "offsetLag": 0, "isFuture": False}
                for name, row in rows
                if id in row["replicas"]
            ]
            for id in ids
        }
        directories = [
            {"broker": id, "logDirs": [{"logDir": "/d", "error": None, "partitions": logs[id]}]} for id in ids
        ]
        totals = {id: used[id] * 100 // disk_percent for id in ids}
        cluster["disks"] = [
            {"broker": id, "logDir": "/d", "totalBytes": totals[id], "usableBytes": totals[id] - used[id]} for id in ids
        ]
        return load(json.dumps(cluster), json.dumps({"version": 1, "brokers": directories})).to_json()
    return json.dumps(cluster)


def canary_of(text, **options):
    return load(text).rollout(leader_canary=True, **options).leader_canary


def names(canary):
    return [f"{it.topic}-{it.partition}" for it in canary.partitions]


def test_on_three_brokers_it_leads_a_tenth_instead_of_a_third_and_comes_first():
    order = load(snapshot({"orders": 30})).rollout(leader_canary=True)
    canary = order.leader_canary
    assert (canary.broker, names(canary)) == (2, ["orders-9", "orders-19", "orders-29"])
    assert (canary.led.percent, canary.usually_led.percent, canary.hosted.percent) == ("10", "33.3", "100")
    assert ([step.brokers for step in order.steps], order.verdict) == ([(2,), (3,), (1,)], "fine")
    assert load(snapshot({"orders": 30})).rollout().leader_canary is None


def test_it_never_leads_an_exempt_or_shared_topic_and_follows_a_rule_without_a_pod():
    text = snapshot({"__consumer_offsets": 50, "_schemas": 10, "audit": 10, "orders": 10})
    assert names(canary_of(text)) == ["audit-9", "orders-9"]
    order = load(text, canary=Canary(interval=5, exempt=Exemptions(["audit"]))).rollout(leader_canary=True)
    assert (names(order.leader_canary), order.findings, order.notes) == (["orders-4", "orders-9"], (), ())


def test_its_usual_share_is_the_limit_and_is_spread_over_the_topics():
    cluster = load(snapshot({"a": 30, "b": 3, "c": 3}), canary=Canary(interval=1))
    canary = cluster.rollout(leader_canary=True).leader_canary
    assert (canary.led.part, canary.usually_led.part, canary.topics.part) == (12, 12, 3)


@pytest.mark.parametrize(
    ("topics", "expected"),
    [
        ({f"t{number}": 3 for number in range(20)} | {"long": 6}, ["long-4", "t0-1", "t1-1"]),
        ({"a": 6, "b": 6, "c": 6, "d": 6}, ["a-4", "b-4"]),
        ({"only": 3}, ["only-1"]),
    ],
)
def test_short_topics_get_a_few_substitutes_within_the_interval(topics, expected):
    order = load(snapshot(topics)).rollout(leader_canary=True)
    assert (names(order.leader_canary), order.leader_canary.substitutes) == (expected, len(expected))
    assert [(it.code, it.severity) for it in order.findings] == [("NO_ISOLATED_PARTITION", "info")]


def test_the_choice_avoids_the_controller_voters_doubtful_brokers_and_single_replicas():
    assert canary_of(snapshot({"t": 30}, controller=2)).broker == 1
    assert canary_of(snapshot({"t": 40}, 4)).broker == 4
    assert load(snapshot({"t": 30}), demoted=[2]).rollout(leader_canary=True).leader_canary.broker == 3
    assert canary_of(snapshot({"t": 30, "scratch": [[2]]}), allow_downtime=True).broker == 3


def test_what_it_cannot_contain_is_reported_and_stops_a_deployment():
    text = snapshot({"t": 30, "scratch": [[2]]})
    options = {"leader_canary_broker": 2, "allow_downtime": True}
    order = load(text).rollout(max_exposure_percent=10, **options)
    assert (order.leader_canary.led.part, order.leader_canary.unprotected) == (4, 1)
    assert {"EXPOSURE_TOO_HIGH", "HAND_BACK_UNAVAILABLE"} <= {it.code for it in order.findings}
    for allowed, status in [(False, "rejected"), (True, "confirm")]:
        step = deploy_step(text, 0, "v2", inspects_brokers=True, allow_uncontained=allowed, **options)
        assert step.status == status
    alone = load(snapshot({"t": 30}, voters=[1])).rollout(leader_canary_broker=1, allow_downtime=True)
    assert "no majority without broker 1, so" in " ".join(it.message for it in alone.findings)


@pytest.mark.parametrize(
    ("text", "broker", "message"),
    [
        (snapshot({"t": [[1, 2]]}, 2), None, "needs 3 live brokers, but the cluster has 2 live brokers"),
        (snapshot({"t": 30}), 7, "broker 7 is not registered"),
        (snapshot({"t": 30}, 4, fenced=[4]), 4, "broker 4 is not running"),
    ],
)
def test_an_impossible_canary_is_an_error(text, broker, message):
    with pytest.raises(InvalidRequestError, match=message):
        canary_of(text, leader_canary_broker=broker)


@pytest.mark.parametrize("seed", range(10))
def test_recommend_rollout_and_deploy_agree_and_keep_both_limits(seed):
    dice = random.Random(seed)
    brokers = dice.choice([3, 4, 5, 8])
    topics = {
        name: [dice.sample(range(1, brokers + 1), 3) for _ in range(dice.choice([1, 3, 6, 12, 40]))]
        for name in ("a", "b", "c", "d", "e", "__consumer_offsets")
    }
    text = snapshot(topics, brokers)
    canary = canary_of(text)
    assert canary == load(text).recommend().leader_canary
    assert canary == deploy_step(text, 0, "v2", leader_canary=True, inspects_brokers=True).leader_canary
    rows = [row for name, lists in topics.items() if name != "__consumer_offsets" for row in lists]
    assert 0 < canary.led.part <= min(max(1, len(rows) // 10), sum(row[0] == canary.broker for row in rows))
    assert all(canary.broker in topics[it.topic][it.partition] for it in canary.partitions)


@pytest.mark.parametrize(
    ("brokers", "headline"),
    [
        (3, "no canary pod works on this cluster; use a leader canary"),
        (6, "a canary pod would add 80% to the fullest broker's load; use a leader canary"),
        (24, "use brokers"),
    ],
)
def test_recommend_shows_both_ways_and_advises_one(brokers, headline):
    found = load(snapshot({"a": 120, "b": 120}, brokers, voters=[100], controller=100, disk_percent=50)).recommend()
    assert found.overview.headline.startswith(headline)
    assert (found.prefers_leader_canary, bool(found.choices)) == (brokers < 24, brokers > 3)
    assert "nothing is copied" in found.overview.text and ("copies" in found.overview.text) == (brokers > 3)


@pytest.mark.parametrize(("percent", "is_tight"), [(5, False), (53, True)])
def test_a_pod_strains_only_disks_that_lack_room(percent, is_tight):
    found = load(snapshot({"a": 120, "b": 120}, 6, voters=[100], controller=100, disk_percent=percent)).recommend()
    assert found.prefers_leader_canary and ("would strain the disks" in found.overview.headline) == is_tight


def test_writing_a_pod_repeats_the_advice_against_it(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("cluster.json").write_text(snapshot({"a": 120, "b": 120}, 6, voters=[100], controller=100, disk_percent=53))
    ended = podstripe("recommend", "--snapshot", "cluster.json", "--write")
    assert Path("pods.json").exists() and "not advised: a canary pod would strain the disks; use a leader" in ended.out


def test_the_command_that_recommend_prints_gives_the_same_canary(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("cluster.json").write_text(snapshot({"a": 60, "b": 60}))
    options = ("--snapshot", "cluster.json", "--exclude", "2", "--max-exposure", "5", "--exempt-topic", "b")
    ran = podstripe("recommend", *options)
    command = shlex.split(ran.out[ran.out.index("podstripe deploy") :].replace("\\\n", ""))
    chosen = command[command.index("HOST:PORT") + 1 : command.index("--exec")]
    assert (ran.code, chosen[:2]) == (0, ["--leader-canary-broker", "3"])
    order = podstripe("rollout", "--snapshot", "cluster.json", *chosen, "--json")
    expected = json.loads(podstripe("recommend", *options, "--json").out)["leaderCanary"]
    assert (order.code, json.loads(order.out)["leaderCanary"], expected["led"]["part"]) == (0, expected, 3)


def test_a_deployment_without_a_canary_names_the_leader_canary():
    (finding,) = deploy_step(snapshot({"t": 30}), 0, "v2").findings
    assert finding.code == "CANARY_NOT_DEPLOYED" and "use a leader canary (leader_canary=True)" in finding.message


def test_audit_warns_that_the_skew_of_an_unfinished_deployment_is_intended(root, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("cluster.json").write_text(snapshot({"t": [[1, 3, 2], [3, 1, 2]] * 150}))
    assert "unfinished" not in podstripe("audit", "--snapshot", "cluster.json").err
    Path("deploy.journal").write_bytes((root / "tests/compat/deploy-journal-7.json").read_bytes())
    assert "deploy.journal has an unfinished deployment" in podstripe("audit", "--snapshot", "cluster.json").err
