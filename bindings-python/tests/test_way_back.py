"""A plan keeps its starting state, goal and throttle in every form, and no command overwrites the way back."""

import json
import pickle
from collections import Counter
from pathlib import Path

import pytest
from test_cli import podstripe
from test_fair_shares import codes
from test_goals import RACKS, TOPICS, marks, stock
from test_pickles import COMPAT

from podstripe import apply_step, load, parse, save_plan

FORMS = {
    "result": lambda _, it: it,
    "plan": lambda _, it: it.plan,
    "result as JSON": lambda _, it: it.to_json(),
    "plan as JSON": lambda _, it: it.plan.to_json(),
    "decoded plan": lambda _, it: json.loads(it.plan.to_json()),
    "pickled plan": lambda _, it: pickle.loads(pickle.dumps(it.plan)),
    "parsed file": lambda _, it: parse(it.plan.to_json()).plan,
    "for Kafka's tool": lambda _, it: it.to_reassignment_json(),
    "saved": lambda cluster, it: cluster.save_plan(it),
    "parsed saved plan": lambda cluster, it: parse(cluster.save_plan(it)).plan,
    "saved plan": lambda cluster, it: cluster.save_plan(it.plan),
}
THROTTLES = {"throttles": [{"broker": id} for id in range(1, len(RACKS) + 1)]}
SOURCE = ("--snapshot", "cluster.json")


def first_step(cluster, plan, **options):
    return apply_step(cluster.to_json(), 0, plan=plan, first=True, **options)


@pytest.mark.parametrize("form", FORMS)
def test_every_form_has_the_starting_state_the_goal_and_the_throttle(form):
    cluster = stock(clusterId="one", **THROTTLES)
    planned = cluster.drain(3, throttle="7MB")
    plan = FORMS[form](cluster, planned)
    step = first_step(cluster, plan)
    assert (step.status, step.throttle, cluster.batches(plan).throttle) == ("confirm", 7_000_000, 7_000_000)
    assert json.loads(step.rollback)["throttle"] == 7_000_000
    assert marks(cluster.after(plan)) == ((3,), ())

    newer = stock({"t": [([4, 5, 3], 1), *TOPICS["t"][1:]]}, clusterId="one", **THROTTLES)
    assert codes(first_step(newer, plan))["PLAN_STALE"] == "error"
    assert codes(first_step(stock(clusterId="other", **THROTTLES), plan))["WRONG_CLUSTER"] == "error"


def test_a_rollback_and_a_batch_are_checked_for_staleness_too():
    cluster = stock(**THROTTLES)
    planned = cluster.drain(3)
    newer = stock({"t": [([7, 8, 9], 1), *TOPICS["t"][1:]]}, **THROTTLES)
    (batch,) = (it for it in cluster.batches(planned).batches if any(row.partition == 0 for row in it.plan.partitions))
    for plan in (planned.rollback, cluster.rollback(planned), batch, batch.rollback):
        stale = [it.partition for it in first_step(newer, plan).findings if it.code == "PLAN_STALE"]
        assert stale == [0]


def test_batches_have_the_pace_and_the_throttle_of_apply():
    cluster = stock()
    planned = cluster.drain(3)
    split = cluster.batches(planned)
    assert split.throttle == 100_000_000 and len(split.batches) > 1
    for batch in split.batches:
        rows = zip(batch.plan.partitions, batch.rollback.partitions, strict=True)
        added = Counter(id for after, before in rows for id in after.replicas if id not in before.replicas)
        assert max(added.values()) <= 5
    assert cluster.batches(planned, unthrottled=True).throttle is None
    assert len(cluster.batches(planned, max_partitions=1000).batches) == 1


def test_the_stored_formats_open_whole():
    saved, plain = ((COMPAT / name).read_text().strip() for name in ("saved-plan-5.json", "plan-origin-1.json"))
    assert save_plan(None, saved) == save_plan(None, plain) == saved
    cluster = load(COMPAT / "snapshot-4.json")
    assert first_step(load(json.loads(cluster.to_json()) | THROTTLES), plain).throttle == 50_000_000


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("cluster.json").write_text(stock(**THROTTLES).to_json())
    assert podstripe("drain", *SOURCE, "--broker-list", 3, "--save", "plan.json").code == 0


@pytest.mark.usefixtures("folder")
@pytest.mark.parametrize("output", [("--save",), ("-o",), ("--reassignment-json", "-o")])
def test_the_plan_and_the_journal_of_an_unfinished_run_are_not_overwritten(output):
    cluster, plan = load(Path("cluster.json")), Path("plan.json").read_text()
    Path("plan.journal").write_text(journal := first_step(cluster, plan).journal)
    for name in ("plan.json", "plan.journal"):
        ended = podstripe("drain", *SOURCE, "--broker-list", 4, *output, name)
        assert ended.code == 2 and "choose another name" in ended.err
    assert (Path("plan.json").read_text(), Path("plan.journal").read_text()) == (plan, journal)

    for now in range(10):
        journal = apply_step(cluster.to_json(), now, journal=journal, first=not now, cancel=True).journal or journal
    Path("plan.journal").write_text(journal)
    assert podstripe("drain", *SOURCE, "--broker-list", 4, *output, "plan.json").code == 0


@pytest.mark.usefixtures("folder")
@pytest.mark.parametrize(
    ("name", "command"),
    [
        ("undo.json", ("rollback", "other.json", *SOURCE, "-o")),
        ("undo.json", ("drain", *SOURCE, "--broker-list", 4, "--rollback-json", "-o")),
        ("plan.rollback.json", ("drain", *SOURCE, "--broker-list", 4, "--save")),
    ],
)
def test_an_earlier_rollback_is_kept(name, command):
    podstripe("drain", *SOURCE, "--broker-list", 4, "--save", "other.json")
    podstripe("rollback", "plan.json", *SOURCE, "-o", name)
    earlier = Path(name).read_text()
    for _ in range(2):
        assert podstripe(*command, name).code == 0
    kept = list(Path().glob(name.replace(".json", ".*.json")))
    assert [it.read_text() for it in kept] == [earlier] and Path(name).read_text() != earlier


@pytest.mark.usefixtures("folder")
def test_the_rollback_of_a_plan_that_has_run_restores_its_start():
    cluster = load(Path("cluster.json"))
    drained = cluster.after(Path("plan.json"))
    Path("cluster.json").write_text(drained.to_json())
    restored = drained.after(podstripe("rollback", "plan.json", *SOURCE).out)
    assert not cluster.diff(restored).partitions and marks(restored) == ((), ())
    reordered = drained.after(drained.balance_leaders([1, 2]))
    assert reordered.rollback(Path("plan.json")).plan.partitions == cluster.drain(3).rollback.partitions


@pytest.mark.usefixtures("folder")
def test_a_plan_is_kept_while_a_journal_with_another_name_is_unfinished():
    plan = Path("plan.json").read_text()
    Path("run.journal").write_text(first_step(load(Path("cluster.json")), plan).journal)
    assert podstripe("drain", *SOURCE, "--broker-list", 4, "--save", "plan.json").code == 0
    assert Path("plan.1.json").read_text() == plan


@pytest.mark.usefixtures("folder")
@pytest.mark.parametrize("broker", [4, 99], ids=["planned", "failed"])
def test_the_rollback_of_an_earlier_plan_does_not_pass_for_that_of_the_next(broker):
    rollback = first_step(load(Path("cluster.json")), Path("plan.json")).rollback
    Path("plan.rollback.json").write_text(rollback)
    podstripe("drain", *SOURCE, "--broker-list", broker, "--save", "plan.json")
    assert not Path("plan.rollback.json").exists() and Path("plan.rollback.1.json").read_text() == rollback
