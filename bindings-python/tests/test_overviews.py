"""Every report prints a summary that fits a screen, and does not present an unknown as fine."""

import json
from pathlib import Path

import pytest
from test_health import audit_of, placed_by_kafka

import podstripe
from podstripe import Canary, Topic, load

ROWS = {"partitions": [{"topic": "t", "partition": at, "replicas": [1 + at % 3, 4]} for at in range(4)]}


def reports(cluster):
    planned = cluster.drain([2], partial=True)
    return [
        *(planned, cluster.audit(), cluster.validate(planned), cluster.impact(planned), cluster.recommend()),
        *(cluster.blast_radius(), cluster.blast_radius(3), cluster.rollout(), cluster.preflight()),
        *(podstripe.diff(cluster, planned), cluster.batches(planned), cluster.rollback(planned), cluster.elect()),
        cluster.compare(choices=[{"interval": it, "pod_size": 3} for it in range(2, 50)]),
        cluster.explain([Topic(f"new-{at}", 3, 3) for at in range(100)], seed=1),
        *(cluster.generate(seed=1), cluster.find_strays(), cluster.topic_hashes()),
    ]


@pytest.mark.parametrize("size", [3, pytest.param(100, marks=pytest.mark.slow)])
def test_every_report_prints_at_most_40_lines_whatever_the_names(size):
    stock = placed_by_kafka((size,) * 3, topics=6 * size, down=[1])
    stock.racks = {id: f"{rack}\n\u2028\x1b[2J" + "é" * 100 for id, rack in stock.racks.items()}
    pods = {"can\nary": [size, 2 * size, 3 * size]}
    cluster = load(audit_of(stock)[0].to_json(), pods=pods, canary=Canary("can\nary", 10))
    for result in reports(cluster):
        text = str(result)
        assert text == result.overview.text and text.startswith(result.overview.headline) and text
        assert len(text.splitlines()) <= 40 and len(text.encode()) <= 10_000, text
        assert all(line.isprintable() and not line.startswith("ary") for line in text.split("\n")), text


def test_a_blast_radius_says_what_its_counts_assume():
    assert podstripe.blast_radius(ROWS, broker_ids=[4]).overview.headline == (
        "broker 4 can affect 4 of 4 partitions (100%): leader of 0; 0 offline and an unknown number below min ISR "
        "if it fails, assuming that all replicas are in sync"
    )
    known = podstripe.blast_radius(ROWS, broker_ids=[4], min_insync_replicas=2)
    assert "0 offline and 4 below min ISR" in known.overview.headline
    assert [it.what for it in known.overview.not_checked] == ["in-sync replicas"]


def test_a_blast_radius_without_a_selection_names_the_worst_rack():
    brokers = [{"id": id, "rack": rack} for id, rack in enumerate("abcb", 1)]
    overview = podstripe.blast_radius(ROWS, brokers=brokers, min_insync_replicas=1).overview
    assert overview.headline == "4 partitions: one rack can affect up to 100%"
    assert overview.lines[0].text.startswith("b can affect 4 partitions (100%); 1 offline and 1 below min ISR")


def test_a_rollout_says_first_that_brokers_must_wait():
    cluster, _ = audit_of(placed_by_kafka((2, 2, 2), down=[1]))
    order = cluster.rollout()
    assert order.waiting and f", and {len(order.waiting)} that must wait; " in order.overview.headline


def test_a_preflight_names_the_factor_that_fails():
    brokers = [{"id": id, "rack": None, "pod": "canary" if id < 2 else "stable"} for id in range(6)]
    report = podstripe.preflight(brokers, canary=Canary("canary", 10), replication_factors=[2, 3])
    lines = {line.label: line.text for line in report.overview.lines}
    assert report.overview.headline.startswith("findings: ") and "exposure" not in lines
    assert lines["new topics"] == "replication factor 3 fails in pod canary, for topics with 10 partitions or more"


def test_a_diff_names_the_brokers_that_change_most_and_what_it_did_not_check():
    after = json.loads(json.dumps(ROWS).replace("[1, 4]", "[2, 4]"))
    assert str(podstripe.diff(ROWS, after)).splitlines() == [
        "4 partitions on both sides: 2 move (2 replicas to copy), 2 unchanged, 2 preferred leaders change",
        "  topics      t",
        "  gains most  broker 2, from 1 to 3 replicas",
        "  loses most  broker 1, from 2 to 0 replicas",
        "not checked: whether the moves can finish (needs the brokers and the current assignment)",
    ]


def test_the_impact_of_a_plan_shows_the_disks_as_its_planner_does():
    cluster = podstripe.load(Path(__file__).parents[2] / "examples/notebook/cluster.json")
    plan = cluster.drain(3)
    [planned], [estimated] = (
        [it for it in result.overview.lines if it.label == "fullest disk"] for result in (plan, cluster.impact(plan))
    )
    assert estimated == planned
