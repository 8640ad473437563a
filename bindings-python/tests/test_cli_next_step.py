"""A plan's report names its risks, and suggests only a command that would work."""

import json
from pathlib import Path

import pytest
from test_cli import podstripe
from test_cli_one_screen import SOURCE, saved, screen
from test_health import placed_by_kafka

from podstripe import Canary, load
from podstripe.cli.layout.page import open_page
from podstripe.cli.reports.reassign import write_plan_report

DRAIN = ("drain", *SOURCE, "--broker-list", 1)


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def next_step(*job):
    return podstripe(*job).out.partition("\nnext: ")[2]


def with_pod(members, voters=(101,), interval=6):
    snapshot = json.loads(placed_by_kafka((4, 4, 4), use=0.1).snapshot())
    snapshot["quorum"] = voters and {"voters": list(voters)}
    pods = {id: "canary" if id in members else "stable" for id in range(1, 13)}
    return load(snapshot, pods=pods, canary=Canary("canary", interval))


def test_apply_is_suggested_only_with_a_disk_limit_that_it_accepts():
    saved(placed_by_kafka((2, 2, 2), use=0.485))
    for job in ((*DRAIN, "--save", "plan.json"), ("validate", "plan.json", *SOURCE)):
        assert next_step(*job).startswith("apply would reject this plan, so resolve DISK_NEARLY_FULL ")
        assert next_step(*job, "--max-disk-percent", 99).endswith("HOST:PORT --max-disk-percent 99\n")


def test_only_a_plain_plan_needs_consent_for_another_replication_factor():
    saved(placed_by_kafka((2, 2, 2), use=0.2))
    job = ("change-replication-factor", *SOURCE, "--replication-factor", 4)
    assert "podstripe apply plan.json" in next_step(*job, "--save", "plan.json")
    assert "podstripe apply plan.json" in next_step("validate", "plan.json", *SOURCE)
    plan = json.loads(podstripe(*job, "--reassignment-json").out)
    Path("plain.json").write_text(json.dumps({"version": 1, "partitions": plan["partitions"]}))
    assert "give apply --allow-replication-factor-change" in next_step("validate", "plain.json", *SOURCE)


def test_a_plan_that_is_too_large_for_apply_still_has_a_report(monkeypatch, capfd):
    cluster = saved(placed_by_kafka((2, 2, 2), use=0.2))
    planned = cluster.drain([1])
    oversized = cluster.save_plan(planned).replace(",", "," + " " * 2**26, 1)
    monkeypatch.setattr(type(cluster), "save_plan", lambda *_, **__: oversized)
    write_plan_report(open_page(False), cluster, planned, cluster.impact(planned), None, None, None, None)
    assert capfd.readouterr().out.endswith("too large for apply, so plan fewer topics at a time\n")


def test_kafkas_tool_gets_the_client_properties_of_the_settings():
    saved(placed_by_kafka((2, 2, 2), use=0.2))
    Path("client.properties").touch()
    Path("podstripe.toml").write_text('command-config = "client.properties"')
    assert podstripe(*DRAIN, "--all").out.count("HOST:PORT --command-config client.properties --") == 4


def test_generate_says_how_much_it_copies():
    cluster = saved(placed_by_kafka((3, 3, 3), use=0.2))
    costs = cluster.impact(cluster.generate(seed=2).proposed).overview.lines[0]
    lines = [" ".join(line.split()) for line in screen("generate", *SOURCE, "--seed", 2)]
    assert lines[2].startswith("▲ moves ") and costs.bytes and f"copies {costs.text}" in lines


@pytest.mark.parametrize(("size", "start"), [(2, "if you accept the risks above, run"), (8, "run")])
def test_the_next_step_mentions_a_side_effect(size, start):
    saved(placed_by_kafka((size,) * 3, use=0.2))
    assert next_step(*DRAIN).startswith(start)


def test_several_remedies_are_not_for_the_same_snapshot():
    saved(placed_by_kafka((3, 3, 3), use=0.2, down=[1]))
    for options, plans in (((), 1), (("--replication-factor", 4), 2)):
        shown = "\n".join(screen("audit", *SOURCE, *options))
        assert (shown.count("--save plan.json"), "one plan at a time" in shown) == (plans, plans > 1)


def test_an_empty_fix_does_not_sound_healthy_with_a_broker_down():
    headline = saved(placed_by_kafka((2, 2, 2), down=[1])).fix().overview.headline
    assert headline == "nothing to change, but the replicas on broker 1 stay unavailable"


@pytest.mark.parametrize(
    ("members", "options", "risks"),
    [
        ((1, 2, 5, 6, 9, 10), {"interval": 2}, []),
        ((1, 5, 9), {}, ["no spare"]),
        ((1, 5, 9), {"voters": (1, 5, 12)}, ["no spare", "quorum"]),
        ((1, 5, 9), {"voters": None}, ["no spare", "quorum"]),
        ((1, 5, 9), {"interval": 2}, ["no spare", "pod load"]),
        ((1, 5, 9), {"interval": 1000}, ["no spare", "coverage"]),
    ],
)
def test_isolate_names_the_weaknesses_of_its_pod(members, options, risks):
    overview = with_pod(members, **options).isolate().overview
    assert [line.label for line in overview.lines if line.severity] == risks
    assert not (risks and "no warnings" in overview.headline)


@pytest.mark.parametrize(("voters", "start"), [((101,), "keep brokers"), ((1, 5, 9), "not recommended: brokers")])
def test_only_a_pod_that_works_is_recommended(voters, start):
    assert with_pod((1, 5, 9), voters, interval=12).recommend().current.overview.headline.startswith(start)
