"""Small clusters on which a planner once went wrong, from tests/planner-cases."""

import json
import subprocess
import sys
from collections import Counter
from pathlib import Path
from types import SimpleNamespace

import pytest

import podstripe
from podstripe.cli.reports.sections.findings import finding_lines

CASES = Path(__file__).parents[2] / "tests/planner-cases"
FILES = {"brokers": "brokers.json", "current": "describe.txt", "log_dirs": "log-dirs.json"}
CANARY = podstripe.Canary("canary", 2)
GB = 10**9


def case(number):
    [folder] = CASES.glob(f"{number:02}-*")
    return {name: folder / file for name, file in FILES.items() if (folder / file).exists()}


def topics(number):
    """A drain warns about a listing without `__consumer_offsets`, unless the topics are named."""
    return [topic.name for topic in podstripe.parse(case(number)["current"]).topics]


def command(number, words):
    files = [f"--{name.replace('_', '-')}={path}" for name, path in case(number).items()]
    return subprocess.run([sys.executable, "-m", "podstripe", *words.split(), *files], capture_output=True, text=True)


def rows(result):
    return {f"{row.topic}-{row.partition}": row.replicas for row in result.plan.partitions}


def plan(topic, *replicas):
    return {"partitions": [{"topic": topic, "partition": 0, "replicas": replicas}]}


def codes(result):
    return {finding.code for finding in result.findings}


def test_drain_prefers_the_empty_disk_to_the_low_count():
    planned = podstripe.drain(**case(1), broker_ids=[1], topics=topics(1))
    assert (rows(planned), planned.verdict, planned.notes) == ({"big-0": (3,)}, "fine", ())
    assert [disk.percent_after for disk in planned.disks] == ["0", "80", "40.2"]


@pytest.mark.parametrize("call", [podstripe.validate, podstripe.impact, podstripe.batches])
def test_an_overfilled_disk_is_an_error_with_the_broker_and_the_bytes(call):
    finding = call(**case(1), plan=plan("big", 2)).findings[0]
    assert (finding.code, finding.severity, finding.brokers) == ("DISK_FULL", "error", (2,))
    assert f"broker 2 would use 120% of its disk, 200.0 GB ({200 * GB} bytes) more than fits" in finding.message


@pytest.mark.parametrize(
    "words", ["drain --broker-list 1,3", "drain --broker-list 1 --max-disk-percent 40", "generate --broker-list 2"]
)
def test_a_plan_that_does_not_fit_fails_even_if_only_the_plan_is_printed(words):
    ran = command(1, f"{words} --reassignment-json")
    assert ran.returncode == 1 and "error DISK_FULL: broker" in ran.stderr


def test_findings_carry_their_advice_if_only_the_plan_is_printed():
    [cause] = podstripe.drain(**case(5), broker_ids=[3], topics=topics(5)).causes
    named = " ".join(f"--topic {name}" for name in topics(5))
    line = command(5, f"drain --broker-list 3 {named} --reassignment-json").stderr.splitlines()[0]
    assert line.startswith("podstripe: error RACKS_NARROW: ") and line.endswith(f"; {cause.advice}")


@pytest.mark.parametrize(
    ("partitions", "message", "expected"),
    [
        (2, "one is wrong", "all are wrong; fix it"),
        (1, "one is wrong", "one is wrong; fix it"),
        (1, "one is wrong; fix it", "one is wrong; fix it"),
        (1, "one is wrong; did you mean two?", "one is wrong; did you mean two?"),
    ],
)
def test_advice_is_appended_once(partitions, message, expected):
    shared = {"severity": "warning", "code": "CODE"}
    cause = SimpleNamespace(**shared, message="all are wrong", advice="fix it", partitions=partitions, topics=1)
    finding = SimpleNamespace(**shared, message=message, cause="CODE")
    assert finding_lines(SimpleNamespace(causes=[cause], findings=[finding])) == [f"warning CODE: {expected}"]


def test_unknown_sizes_and_capacities_are_reported_as_unknown():
    dirs = json.loads(case(1)["log_dirs"].read_text())
    dirs["brokers"][1]["logDirs"][0]["totalBytes"] = -1
    checked = podstripe.validate(**case(1) | {"log_dirs": dirs}, plan=plan("big", 2))
    assert checked.disks[1].percent_after is None and "disk capacity" in [each.what for each in checked.not_checked]
    del dirs["brokers"][0]
    checked = podstripe.validate(**case(1) | {"log_dirs": dirs}, plan=plan("big", 3))
    assert checked.disks[1].bytes_after is None and checked.not_checked[-1].what == "bytes, disks and time"
    with pytest.raises(podstripe.InvalidRequestError, match="max_disk_percent: no disk capacity is known"):
        podstripe.fix(**case(8), max_disk_percent=80)


@pytest.mark.parametrize(("free", "capacity"), [(200, 1000), (300, 2000)])
def test_a_replica_must_fit_one_volume_and_a_shared_volume_counts_once(free, capacity):
    dirs = json.loads(case(1)["log_dirs"].read_text())
    second = {"logDir": "/other", "totalBytes": 1000 * GB, "usableBytes": free * GB, "partitions": []}
    dirs["brokers"][1]["logDirs"].append(second)
    checked = podstripe.validate(**case(1) | {"log_dirs": dirs}, plan=plan("big", 2))
    assert checked.disks[1].capacity == capacity * GB and "DISK_FULL" in codes(checked)


def test_a_copy_in_progress_keeps_its_space():
    topics = json.loads(podstripe.parse(case(1)["current"]).to_json())["topics"]
    [large] = [row for topic in topics for row in topic["partitions"] if row["replicas"] == [2]]
    large |= {"replicas": [3, 2], "adding": [3], "removing": [2]}
    assert "DISK_FULL" in codes(podstripe.validate(**case(1) | {"current": topics}, plan=plan("big", 3)))


def test_fill_shares_bytes():
    planned = podstripe.fill(**case(2), broker_ids=[2])
    assert len(rows(planned)) == 2 and [disk.bytes_after for disk in planned.disks] == [400 * GB] * 2


def test_fill_shares_each_topic():
    planned = podstripe.fill(**case(3), broker_ids=[4])
    assert sorted(Counter(row.topic for row in planned.plan.partitions).values()) == [1, 1, 2, 2]
    assert len(rows(podstripe.fill(**case(3), broker_ids=[4], topics=["orders"]))) == 1


def test_fill_pairs_new_brokers_with_old_ones():
    planned = podstripe.fill(**case(11), broker_ids=[3, 4])
    assert (
        Counter(row.topic for row in planned.plan.partitions for id in row.replicas if id > 2).most_common(1)[0][1] == 4
    )
    assert planned.summary.replicas_added == 8
    for new in (3, 4):
        assert len({replicas[1] for replicas in rows(planned).values() if replicas[0] == new}) == 2


def test_leaders_are_balanced_per_topic():
    assert list(Counter(row.topic for row in podstripe.balance_leaders(**case(4)).plan.partitions).values()) == [2, 2]
    lists = {"a": [1, 2], "b": [2, 1]}
    current = [
        {"name": name, "partitions": [{"partition": at, "replicas": ids} for at in range(4)]}
        for name, ids in lists.items()
    ]
    planned = podstripe.balance_leaders(case(4)["brokers"], current)
    assert Counter(row.topic for row in planned.plan.partitions) == {"a": 2, "b": 2}


def test_demotion_copies_nothing():
    planned = podstripe.balance_leaders(**case(13), broker_ids=[1])
    assert planned.summary.replicas_added == planned.brokers[0].leaders_after == 0
    assert {replicas[-1] for replicas in rows(planned).values()} == {1}
    assert command(13, "balance-leaders --broker-list 1").returncode == 0
    assert "NO_OTHER_LEADER" in codes(podstripe.balance_leaders(**case(3), broker_ids=[1]))


def test_every_call_that_makes_or_costs_a_plan_warns_as_validate_does():
    drained = podstripe.drain(**case(5), broker_ids=[3], topics=topics(5))
    expected = podstripe.validate(**case(5), plan=drained).findings
    assert [finding.code for finding in expected] == ["RACKS_NARROW"]
    assert drained.findings[:1] == podstripe.impact(**case(5), plan=drained).findings == expected
    assert "RACKS_NARROW" in codes(podstripe.generate(**case(5), broker_ids=[1, 2, 4], seed=1))


@pytest.mark.parametrize("factor", [1, 2])
def test_a_factor_at_or_below_min_isr_fails(factor):
    ran = command(10, f"change-replication-factor --topic orders --replication-factor {factor} --reassignment-json")
    assert ran.returncode == 1 and "MIN_ISR_NEEDS_ALL_REPLICAS" in ran.stderr


def test_large_copies_share_a_batch():
    file = case(6)["current"].with_name("plan.json")
    split = podstripe.batches(**case(6), plan=file, max_moves_per_broker=1, throttle=10**8)
    assert [batch.seconds for batch in split.batches] == [3600, 10]


@pytest.mark.parametrize("options", [{}, {"max_partitions": 1}, {"isolated": "first"}])
def test_space_is_freed_before_it_is_filled(options):
    planned = podstripe.isolate(**case(7), canary=CANARY)
    assert codes(planned) == {"DISK_PEAK", "EMPTY_BROKER_FILLED"}
    split = podstripe.batches(**case(7), plan=planned, canary=CANARY, **options)
    assert [list(rows(batch)) for batch in split.batches] == [["b-0"], ["a-1"]] and split.verdict == "fine"
    assert [note.code for note in split.notes] == ["ORDER_CHANGED"] * ("isolated" in options)


def test_a_swap_that_no_order_can_fit_is_an_error():
    swap = {"partitions": [{"topic": "a", "partition": 1, "replicas": [3]}, *plan("b", 1)["partitions"]]}
    assert "DISK_FULL" in codes(podstripe.batches(**case(7), plan=swap))


def test_the_most_endangered_partition_comes_first():
    ran = command(8, "fix --max-moves 2 --reassignment-json")
    assert [row["topic"] for row in json.loads(ran.stdout)["partitions"]] == ["payments"]
    assert "LIMIT_REACHED" in ran.stderr and "ROLLBACK_REJECTED" in ran.stderr
    assert "payments-0" in rows(podstripe.fix(**case(8), max_moves_per_broker=1))
    split = podstripe.batches(**case(8), plan=podstripe.fix(**case(8)), max_partitions=1)
    assert list(rows(split.batches[0])) == ["payments-0"]


@pytest.mark.parametrize(
    ("number", "words", "name", "severity"),
    [
        (9, "drain --broker-list 1 --max-bytes 100GB", "big-0", "error"),
        (8, "fix --max-moves 1", "payments-0", "warning"),
    ],
)
def test_a_partition_larger_than_the_limit_is_named(number, words, name, severity):
    ran = command(number, f"{words} --reassignment-json")
    assert ran.returncode == 1 and f"{severity} LIMIT_TOO_LOW: skipped: {name}" in ran.stderr
    # It is an error if nothing else can move.
    assert (ran.stdout == "") == (severity == "error")


def test_three_of_four_replicas_in_one_of_two_racks():
    folder = case(12)["current"].parent
    assert "RACKS_NARROW" in codes(podstripe.audit(**case(12)))
    assert "RACKS_NARROW" in codes(
        podstripe.validate(folder / "plan.json", brokers=folder / "brokers.json", current=folder / "even.txt")
    )
    fixed, racks = (
        podstripe.fix(**case(12)),
        {each["id"]: each["rack"] for each in json.loads((folder / "brokers.json").read_text())},
    )
    assert fixed.verdict == "fine" and fixed.summary.replicas_added == len(rows(fixed)) > 0
    assert all(sorted(racks[id] for id in replicas) == list("aabb") for replicas in rows(fixed).values())


def test_rebalance_stays_in_the_pod_and_skips_under_replicated_partitions():
    brokers = [{"id": id, "rack": None, "pod": "canary" if id == 5 else "stable"} for id in range(1, 6)]
    partitions = [{"partition": at, "replicas": [1, 2], "isr": [1, 2] if at else [1]} for at in range(8)]
    planned = podstripe.rebalance(brokers, [{"name": "t", "partitions": partitions}])
    assert {row.broker: row.replicas_after for row in planned.brokers} == dict.fromkeys(range(1, 5), 4)
    assert "t-0" not in rows(planned) and "UNDER_REPLICATED" in codes(planned)


@pytest.mark.parametrize("call", [podstripe.isolate, podstripe.rebalance, podstripe.fix])
@pytest.mark.parametrize(("size", "total"), [(2**63 - 1, 1), (2**63 - 1, 2**63 - 1), (1, 2**63 - 1), (0, 0)])
def test_extreme_sizes_do_not_overflow(call, size, total):
    dirs = json.loads(case(7)["log_dirs"].read_text())
    for broker in dirs["brokers"][::2]:
        broker["logDirs"][0] |= {"totalBytes": total, "usableBytes": 0}
        for log in broker["logDirs"][0]["partitions"]:
            log["size"] = size
    assert call(**case(7) | {"log_dirs": dirs}, canary=CANARY).disks[0].bytes_before == 2 * size


def test_planners_keep_an_exempt_topic_out_of_the_pod():
    canary = {"pod": "canary", "interval": 2, "exempt": {"topics": ["a"]}}
    assert list(rows(podstripe.isolate(**case(7), canary=canary))) == ["b-0"]
    assert rows(podstripe.drain(**case(7), canary=canary, broker_ids=[1]))["a-1"] == (2,)


def test_nearly_full_disks_can_be_balanced_but_an_explicit_limit_holds():
    current = [{"name": "t", "partitions": [{"partition": at, "replicas": [1]} for at in range(6)]}]
    logs = {1: [{"partition": f"t-{at}", "size": GB} for at in range(6)], 2: []}
    dirs = [
        {
            "broker": id,
            "logDirs": [{"logDir": "/d", "totalBytes": 100 * GB, "usableBytes": (8 - len(own)) * GB, "logs": own}],
        }
        for id, own in logs.items()
    ]
    request = {"brokers": case(2)["brokers"], "current": current, "log_dirs": dirs, "min_insync_replicas": 1}
    planned = podstripe.rebalance(**request)
    assert int(planned.disks[0].percent_after) <= 96
    assert codes(planned) == {"DIRECTORY_NEARLY_FULL", "DISK_NEARLY_FULL", "EMPTY_BROKER_FILLED"}
    limited = podstripe.fill(**request, broker_ids=[2], max_disk_percent=90)
    assert codes(limited) == {"DIRECTORY_NEARLY_FULL", "LIMIT_TOO_LOW"}
