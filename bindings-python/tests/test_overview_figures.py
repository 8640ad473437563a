"""The figures, the risks and the states of brokers that a page shows, against independent arithmetic."""

import json

import pytest
from test_health import audit_of, placed_by_kafka

from podstripe import load

UNITS = {"kB": 10**3, "MB": 10**6, "GB": 10**9, "TB": 10**12}


def figures_of(result):
    return {figure.label: figure for figure in result.overview.figures}


@pytest.mark.parametrize("seed", range(3))
def test_the_figures_of_a_plan_match_its_moves(seed):
    stock = placed_by_kafka((3, 3, 3), seed=seed)
    cluster, _ = audit_of(stock)
    planned = cluster.drain(2)
    used, copied = stock.used(), 0
    fullest_before = max(used.values())
    for move in planned.moves:
        size = stock.rows[move.topic, move.partition][1]
        for broker in set(move.after) - set(move.before):
            used[broker] += size
            copied += size
    used[2] = 0

    figures = figures_of(planned)
    changed, disk = figures["partitions changed"], figures["fullest disk"]
    assert (changed.value, changed.detail) == (str(len(planned.moves)), f"of {len(stock.rows)}")
    assert figures["leader changes"].value == str(sum(it.before[0] != it.after[0] for it in planned.moves))
    number, unit = figures["data to copy"].value.split()
    assert float(number) == pytest.approx(copied / UNITS[unit], abs=0.051)
    percents = [100 * it / stock.capacity[1] for it in (fullest_before, max(used.values()))]
    assert [float(it.rstrip("%")) for it in (disk.before, disk.value)] == pytest.approx(percents, abs=0.11)
    assert figures_of(cluster.validate(planned)) == figures


def test_an_unknown_figure_has_no_value_and_a_partial_one_says_so():
    brokers = [{"id": id, "rack": None} for id in (1, 2, 3)]
    topics = [{"name": "t", "partitions": [{"partition": at, "replicas": [1, 2]} for at in range(2)]}]
    bare = load(brokers, topics)
    assert [it.value for it in bare.drain(1).overview.figures][:2] == ["2", None]
    assert [it.value for it in bare.audit().overview.figures][:3] == [None, None, None]

    log = {"partition": "t-0", "size": 5000, "offsetLag": 0, "isFuture": False}
    directories = [{"broker": id, "logDirs": [{"logDir": "/d", "error": None, "partitions": [log]}]} for id in (1, 2)]
    figures = figures_of(load(brokers, topics, {"version": 1, "brokers": directories}).drain(1))
    assert (figures["data to copy"].value, figures["fullest disk"].value) == ("≥ 5.0 kB", None)


def test_a_plan_that_copies_nothing_and_an_empty_plan():
    cluster, _ = audit_of(placed_by_kafka((2, 2, 2)))
    figures = figures_of(cluster.balance_leaders([1]))
    assert (figures["data to copy"].value, figures["fullest disk"].before) == ("none", None)
    assert not cluster.fix().overview.figures


def test_an_audit_counts_an_outage_and_lists_its_causes_as_risks():
    stock = placed_by_kafka((2, 2, 2), down=[1])
    _, audit = audit_of(stock)
    figures = figures_of(audit)
    lagging = sum(1 in replicas for replicas, _ in stock.rows.values())
    assert (figures["offline"].value, figures["offline"].severity) == ("0", None)
    assert (figures["under-replicated"].value, figures["under-replicated"].severity) == (str(lagging), "warning")
    risks = {(it.code, it.severity, it.message, it.advice) for it in audit.overview.risks}
    assert risks and risks == {(it.code, it.severity, it.message, it.advice) for it in audit.causes}


def test_results_name_the_brokers_that_are_down_avoided_or_empty():
    snapshot = json.loads(placed_by_kafka((3, 3, 3), down=[1]).snapshot())
    snapshot["brokers"][1]["cordoned"] = True
    snapshot["brokers"] = [*snapshot["brokers"][:-1], {"id": 20, "rack": "new"}]
    cluster = load(snapshot)
    planned = cluster.balance_leaders([4])
    for result in (cluster.audit(), planned, cluster.validate(planned)):
        assert {it.broker: it.down for it in result.doubtful} == {1: True, 2: False, 9: True}
    assert [(it.rack, it.replicas) for it in planned.load if it.broker == 20] == [("new", 0)]


def test_the_figures_of_a_failure_count_what_stops():
    lists = [[1, 2, 3], [2, 3, 4], [1, 2], [3, 4, 1], [3, 4]]
    rows = [{"partition": at, "replicas": ids, "leader": ids[0], "isr": ids} for at, ids in enumerate(lists)]
    cluster = load(brokers=[{"id": n} for n in range(1, 5)], current=[{"name": "t", "partitions": rows}])
    known = figures_of(cluster.blast_radius([1, 2], min_insync_replicas=2))
    assert {label: it.value for label, it in known.items()} == {
        "offline": "1",
        "writes stopped": "2",
        "no margin": "2",
        "leaders lost": "3",
    }
    assert figures_of(cluster.blast_radius([1, 2]))["writes stopped"].value == "≥ 1"
    assert figures_of(cluster.blast_radius([1]))["writes stopped"].value is None
    assert not cluster.blast_radius().overview.figures
