"""The everyday reports fit one screen, say what the libraries print, and lose nothing in a pipe."""

import json
import re
import shlex
import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import pytest
from test_cli import podstripe
from test_cli_terminal import on_terminal, plain
from test_health import audit_of, placed_by_kafka, with_use

import podstripe as library

SOURCE = ("--snapshot", "cluster.json")
RULE = ("--pods", "pods.json", "--canary-name", "canary", "--canary-interval", 10)
TOPIC = ("--topic", "new", "--partitions", 48, "--replication-factor", 3)


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def saved(stock):
    cluster, _ = audit_of(stock)
    Path("cluster.json").write_text(cluster.to_json())
    return cluster


def screen(*job, columns=100):
    """Returns the lines that a terminal gets."""
    return plain(on_terminal(*job, columns=columns, code=None)).splitlines()


@pytest.mark.parametrize("is_down", [False, True], ids=["healthy", "down"])
@pytest.mark.parametrize("size", [1, 2, 5, *(pytest.param(size, marks=pytest.mark.slow) for size in (4, 20, 100))])
def test_every_report_fits_35_lines(size, is_down):
    stock = placed_by_kafka((size,) * 3, topics=max(30, 6 * size), down=[2] * is_down, use=0.3)
    new = range(3 * size + 1, 3 * size + 4)
    stock.racks |= dict(zip(new, "abc", strict=True))
    saved(with_use(stock, 0.3))
    Path("pods.json").write_text(json.dumps({"canary": list(new), "stable": list(range(1, new[0]))}))
    added = ("--new-brokers", ",".join(map(str, new)))
    jobs = [
        ("audit",),
        ("audit", *RULE),
        ("drain", "--broker-list", 1),
        ("drain", "--broker-list", 1, *added, "--save", "plan.json", "--allow-errors"),
        ("validate", "plan.json"),
        ("impact", "plan.json", "--throttle", "50MB", *RULE),
        ("blast-radius", *RULE),
        ("blast-radius", "--rack", "a", *RULE),
        ("blast-radius", "--broker-list", 1, "--intervals", "2,5,10,20", "--pod-sizes", "3,6"),
        ("rollout",),
        ("rollout", *RULE),
        ("preflight",),
        ("preflight", *RULE),
        ("drain", "--rack", "a", *added, *RULE),
        ("fill", "--broker-list", ",".join(map(str, new))),
        ("isolate", *RULE, "--throttle", "50MB"),
        ("rebalance",),
        ("fix", *added),
        ("balance-leaders",),
        ("change-replication-factor", "--replication-factor", 4, *added),
        ("generate", "--seed", 2),
        ("place", *TOPIC, *RULE),
        ("place", *TOPIC, "--topic", "other", "--balance"),
        ("recommend",),
    ]
    # Kafka's placer needs three live brokers outside the pod.
    if 3 * size - is_down >= 3:
        jobs.append(("generate", "--seed", 2, *RULE))
    for job in jobs:
        lines = screen(*job, *SOURCE)
        assert len(lines) <= 35 and max(map(len, lines)) <= 100, "\n".join(lines)
    lines = screen("diff", "cluster.json", "plan.json")
    assert len(lines) <= 35 and max(map(len, lines)) <= 100, "\n".join(lines)


def test_a_terminal_names_the_tables_that_it_hides():
    saved(placed_by_kafka((8, 8, 8), topics=60))
    job = ("blast-radius", *SOURCE, "--rack", "a")
    assert re.fullmatch("tables hidden: .*what if; --all shows them", screen(*job)[-1])
    piped = podstripe(*job).out
    assert "what if: " in piped and "topic-59 " in piped and "hidden" not in piped


def test_a_terminal_shows_a_cause_once_and_a_pipe_every_row():
    stock = placed_by_kafka((20, 20, 20), topics=100, down=[1])
    saved(stock)
    affected = sum(1 in replicas for replicas, _ in stock.rows.values())
    shown, piped = "\n".join(screen("audit", *SOURCE)), podstripe("audit", *SOURCE).out
    assert shown.count("[BROKER_FENCED]") == 1 and "UNDER_REPLICATED" not in shown
    assert piped.count("UNDER_REPLICATED") == affected
    assert re.search(rf"^  under-replicated +{affected}$", piped, re.M)
    assert re.search(r"^  a +1 +\? +\? +\d+ +0  fenced$", shown, re.M) and "avg of" in shown
    for id, used in stock.used().items():
        assert id == 1 or re.search(rf"^  \w +{id} +[\d.]+% +{used} ", piped, re.M)


def test_the_command_of_a_remedy_runs_as_it_is_shown():
    saved(placed_by_kafka((3, 3, 3), down=[1]))
    lines = "\n".join(screen("audit", *SOURCE)).replace("\\\n", "").splitlines()
    [command] = [line for line in lines if line.lstrip().startswith("podstripe ")]
    assert podstripe(*shlex.split(command)[1:]).out.startswith("plan to drain broker 1: ")
    assert Path("plan.json").is_file()


def test_a_remedy_stays_within_the_topics_that_were_audited():
    saved(placed_by_kafka((3, 3, 3), use=0.2))
    printed = podstripe("audit", *SOURCE, "--topic", "topic-0", "--replication-factor", 4).out
    command = re.search(r"podstripe (change-replication-factor .*)", printed)[1]
    plan = json.loads(podstripe(*shlex.split(command), "--reassignment-json").out)
    assert {row["topic"] for row in plan["partitions"]} == {"topic-0"}


def test_the_recipe_stays_out_of_a_file_that_gets_both_streams():
    saved(placed_by_kafka((3, 3, 3)))
    job = [sys.executable, "-m", "podstripe", "drain", *SOURCE, "--broker-list", "1", "--reassignment-json"]
    assert json.loads(subprocess.check_output(job, stderr=subprocess.STDOUT))["partitions"]


def test_a_plan_names_the_neighbour_whose_data_doubles():
    cluster = saved(placed_by_kafka((2, 2, 2), use=0.3))
    effect = "the data on broker 2 doubles, because the replicas of broker 1 stay in rack a"
    planned = cluster.drain([1])
    assert effect in str(planned) and effect in str(cluster.validate(planned))
    assert any(re.match(r" +2  █+▒+·+ ", line) for line in screen("drain", *SOURCE, "--broker-list", 1))
    assert "side effect" not in str(cluster.change_replication_factor(6))


@pytest.mark.parametrize(("use", "fits"), [(0.47, True), (0.55, False)])
def test_a_higher_disk_limit_is_suggested_only_if_the_plan_then_fits(use, fits):
    saved(with_use(placed_by_kafka((2, 2, 2)), use))
    printed = podstripe("drain", *SOURCE, "--broker-list", 1).out
    assert "apply would reject this plan" in printed
    assert ("--max-disk-percent" in printed) == fits


def test_a_drain_says_why_more_leaders_change_than_the_broker_had():
    stock = placed_by_kafka((4, 4, 4), use=0.3)
    planned = saved(stock).drain([1])
    led = sum(replicas[0] == 1 for replicas, _ in stock.rows.values())
    assert f", {planned.summary.preferred_leader_changes - led} of them to even out the load" in str(planned)


def test_a_plan_says_when_a_rack_failure_would_stop_more_writes():
    stock = placed_by_kafka((3, 3, 3), use=0.3)
    text = str(saved(stock).drain(rack="a"))
    assert f"{len(stock.rows)} more partitions would reject writes with acks=all if the rack" in text


def test_printing_a_result_gives_the_summary_of_the_command():
    cluster = saved(placed_by_kafka((3, 3, 3), down=[1]))
    planned = cluster.drain([2])
    Path("plan.json").write_text(cluster.save_plan(planned))
    results = {
        ("audit",): cluster.audit(),
        ("drain", "--broker-list", 2): planned,
        ("validate", "plan.json"): cluster.validate(planned),
        ("impact", "plan.json"): cluster.impact(planned),
        ("recommend",): cluster.recommend(),
        ("blast-radius",): cluster.blast_radius(),
        ("blast-radius", "--broker-list", 4): cluster.blast_radius(4),
        ("rollout",): cluster.rollout(),
        ("preflight",): cluster.preflight(),
    }
    for job, result in results.items():
        shown = " ".join(" ".join(screen(*job, *SOURCE, columns=400)).split())
        headline, *lines = str(result).splitlines()
        assert shown.startswith(headline) and lines
        for line in lines:
            # The command has the examples of a cause before its advice.
            assert " ".join(re.sub(r"^(error|warning|info): |; .*| \(and \d+ more\)$", "", line).split()) in shown


def test_a_placement_prints_and_shows_its_errors_as_errors():
    cluster = saved(placed_by_kafka((2, 2, 2)))
    lines = str(cluster.place([library.Topic("topic-0", 24, 3)])).splitlines()
    assert lines[0] == "placement of topic-0: 24 partitions, replication factor 3"
    (error,) = [line.removeprefix("error: ") for line in lines if line.startswith("error: ")]
    shown = podstripe("place", *SOURCE, "--topic", "topic-0", "--partitions", 24, "--replication-factor", 3).out
    assert {lines[0], f"error CREATION_REJECTED: {error}"} <= set(shown.splitlines())
    assert "podstripe apply" not in shown


def test_a_result_without_an_overview_prints_its_warnings():
    cluster = saved(placed_by_kafka((1, 1, 1)))
    # That is how the pickle of an earlier release opens.
    old = replace(cluster.preflight(replication_factors=[4]), overview=None)
    head, *problems = str(old).splitlines()
    assert head.startswith("Preflight(") and problems[0].startswith("error POD_TOO_SMALL: ")


@pytest.mark.parametrize("balance", [False, True])
def test_the_most_even_placement_is_not_called_uneven(balance):
    cluster = saved(placed_by_kafka((4, 4, 4, 3)))
    for seed in range(5):
        placed = cluster.place([library.Topic("new", 12, 3)], balance=balance, seed=seed)
        counts = [it.replicas for it in placed.load]
        if max(counts) - min(counts) <= 1:
            assert "UNEVEN_RACKS" not in [it.code for it in placed.warnings]
        else:
            assert not balance
