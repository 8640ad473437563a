"""Write rates: how they are derived and stored, and what reports and planners make of them."""

import json
import pickle
import random
import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest

import podstripe
from podstripe import PlacementError, _native, load

MB = 10**6
FIXTURE = Path(__file__).parents[2] / "tests/compat/snapshot-5.json"


def snapshot(topics, rates=None, sizes=None, brokers=6, configs=None):
    """Returns a snapshot of topics with these replica lists. A partition has 1 GB unless `sizes` says otherwise."""
    logs = {id: [] for id in range(brokers)}
    listed = []
    for name, rows in topics.items():
        partitions = [{"partition": id, "leader": row[0], "replicas": row, "isr": row} for id, row in enumerate(rows)]
        listed.append({"name": name, "configs": configs or {}, "partitions": partitions})
        for id, row in enumerate(rows):
            for broker in row:
                size = sizes[name][id] if sizes else 1000 * MB
                logs[broker].append({"partition": f"{name}-{id}", "size": size, "offsetLag": 0, "isFuture": False})
    dirs = [{"broker": id, "logDirs": [{"logDir": "/d", "error": None, "partitions": logs[id]}]} for id in logs]
    document = {
        "podstripeSnapshot": 5 if rates else 2,
        "brokers": [{"id": id, "rack": "abc"[id % 3]} for id in logs],
        "topics": listed,
        "logDirs": {"version": 1, "brokers": dirs},
        "throttles": [{"broker": id} for id in logs],
    }
    return json.dumps(document | ({"writeRates": records(rates)} if rates else {}))


def records(rates):
    return [{"topic": name, "seconds": 60, "bytesPerSecond": each} for name, each in rates.items()]


def rates_of(text):
    return {it["topic"]: it["bytesPerSecond"] for it in json.loads(text).get("writeRates", ())}


def line(result, label):
    return next(it.text for it in result.overview.lines if it.label == label)


def planned(topics, result):
    after = {name: list(rows) for name, rows in topics.items()}
    for row in result.plan.partitions:
        after[row.topic][row.partition] = list(row.replicas)
    return after


def busiest(topics, amounts, brokers):
    led = Counter()
    for name, rows in topics.items():
        for row, amount in zip(rows, amounts[name], strict=True):
            led[row[0]] += amount
    return max(led.values()) * brokers / led.total()


def mixed_retention(brokers, seed, leaders=100, spread=1.5):
    """Returns the topics, rates and sizes of a cluster whose topics keep their data for an hour to a month."""
    dice = random.Random(seed)
    topics, rates, sizes = {}, {}, {}
    while sum(map(len, topics.values())) < leaders * brokers:
        name, count = f"t{len(topics)}", dice.choice([3, 6, 12, 24, 48])
        rate, hours = dice.lognormvariate(10, spread), dice.choice([1, 24, 168, 720])
        racks = [dice.sample(range(3), 3) for _ in range(count)]
        topics[name] = [[dice.randrange(rack, brokers, 3) for rack in row] for row in racks]
        rates[name] = [int(rate * dice.uniform(0.7, 1.3)) for _ in racks]
        sizes[name] = [each * hours * 3600 for each in rates[name]]
    return topics, rates, sizes


# Every broker leads as many partitions and bytes as the others, but broker 0 leads all busy ones.
SKEWED = {"busy": [[0, 1, 2]] * 6, "quiet": [[1, 2, 0], [2, 0, 1]] * 6}
RATES = {"busy": [MB] * 6, "quiet": [0] * 12}


def skewed(rates=RATES):
    return snapshot(SKEWED, rates, brokers=3)


SECONDS = [0, 1, 12, 14, 31, 34, 41, 46, 60]
COMPACT = {"cleanup.policy": "compact"}
TIERED = {"remote.storage.enable": "true"}
# The start offset and the bytes of a log by time. It has 10,000 records, and gets 10 of 100 bytes in each second.
LOGS = {
    "earlier records were smaller": ({}, lambda t: (0, 5000 + 1000 * t), 1000),
    "a segment expires": ({}, lambda t: (5000 * (t > 20), MB + 1000 * t - 500_000 * (t > 20)), 1000),
    "less expires than is written": ({}, lambda t: (150 * (t > 20), MB + 1000 * t - 15_000 * (t > 20)), 1000),
    "segments expire all the time": ({}, lambda t: (10 * t + t % 3, MB - 100 * (t % 3)), 1000),
    "records are purged": ({}, lambda t: (9990 + 10 * t, MB + 1000 * t), 1000),
    "it is compacted once": (COMPACT, lambda t: (0, 90_000 + 1000 * t - 50_000 * (t > 20)), 1000),
    "compaction removes little": (COMPACT, lambda t: (0, 90_000 + 1000 * t - 15_000 * (t > 20)), None),
    "it is compacted all the time": (COMPACT, lambda t: (0, 5000 + 100 * (t % 4)), None),
    "compaction keeps its size": (COMPACT, lambda t: (0, 5000), None),
    "Confluent's tiering removes little": (
        {"confluent.tier.enable": "true"},
        lambda t: (0, 90_000 + 1000 * t - 15_000 * (t > 20)),
        None,
    ),
    "a local segment is deleted": (TIERED, lambda t: (0, 90_000 + 1000 * t - 50_000 * (t > 20)), 1000),
}


def derived(*logs, configs=None):
    readings = [{"topic": "t", "partition": id, "readings": log} for id, log in enumerate(logs)]
    cluster = snapshot({"t": [[0]] * len(logs)}, configs=configs)
    return rates_of(_native.call("snapshot", {"snapshot": cluster, "logReadings": readings})).get("t", [None])


@pytest.mark.parametrize("name", LOGS)
def test_a_rate_is_right_or_unknown_when(name):
    configs, log, expected = LOGS[name]
    readings = [[1000 * t, log(t)[0], 10_000 + 10 * t, log(t)[1]] for t in SECONDS]
    assert derived(readings, configs=configs) == [expected]


def test_only_a_log_that_was_watched_and_got_no_record_is_idle():
    idle = [[1000 * t, 0, 7, 700] for t in SECONDS]
    recreated = [*idle[:4], [31_000, 0, 0, 0], *idle[5:]]
    one_byte = [*idle[:-1], [60_000, 0, 8, 701]]
    assert derived(idle, idle[:3], [], recreated, one_byte) == [0, None, None, None, 1]


def test_rates_travel_with_the_cluster():
    cluster = load(skewed())
    copies = [
        cluster,
        pickle.loads(pickle.dumps(cluster)),
        load(podstripe.parse(skewed())),
        load(skewed(), skewed(None)),
        load(skewed(None), json.dumps({"podstripeSnapshot": 5, "writeRates": records(RATES)})),
        load(podstripe.merge([skewed(), skewed(None)]).snapshot),
    ]
    for copy in copies:
        assert rates_of(copy.to_json()) == RATES
        assert copy.audit().busiest_leader.write_rate == 6 * MB
    assert podstripe.audit(brokers=skewed(), current=skewed()).busiest_leader.write_rate == 6 * MB
    assert cluster.after(cluster.balance_leaders()).audit().busiest_leader.write_rate == 2 * MB
    assert rates_of(load(skewed(), skewed({"busy": [5] * 6})).to_json()) == RATES | {"busy": [5] * 6}


def test_redaction_renames_every_measured_topic():
    redacted = load(skewed(RATES | {"removed": [1]})).to_json(redact=True)
    assert rates_of(redacted) == {"topic-1": RATES["busy"], "topic-2": RATES["quiet"], "topic-3": [1]}


def test_only_a_snapshot_with_rates_has_version_5():
    assert json.loads(load(skewed(None)).to_json())["podstripeSnapshot"] == 2
    assert json.loads(load(FIXTURE).to_json()) == json.loads(FIXTURE.read_text())


@pytest.mark.parametrize(
    "change", [{"seconds": 0}, {"topic": "busy"}, *({"bytesPerSecond": [it]} for it in (-1, 0.5, 10**12))]
)
def test_bad_rates_are_named(change):
    document = json.loads(skewed())
    document["writeRates"][1] |= change
    with pytest.raises(PlacementError, match=rf"writeRates\[1\].{next(iter(change))}"):
        load(json.dumps(document))


@pytest.mark.parametrize("has_sizes", [True, False])
def test_audit_finds_the_busy_leader(has_sizes):
    cluster = load(json.dumps(json.loads(skewed()) | ({} if has_sizes else {"logDirs": None})))
    audit = cluster.audit()
    assert "HOT_LEADER" in {it.code for it in audit.findings}
    assert (
        line(audit, "busiest leader") == "broker 0 now leads 3.0 times the average write rate: 6 partitions, 6.0 MB/s"
    )
    assert line(audit, "writes") == "6.0 MB/s, measured on all 18 partitions for 1 min; reads and CPU are not measured"


def test_the_last_step_of_a_planner_uses_the_rates():
    topics, rates, sizes = mixed_retention(12, 0, leaders=50)
    by_size, by_rate = (planned(topics, load(snapshot(topics, it, sizes, 12)).rebalance()) for it in (None, rates))
    assert busiest(by_rate, rates, 12) < 1.06 < busiest(by_size, rates, 12)
    assert all(list(map(set, by_rate[name])) == list(map(set, by_size[name])) for name in topics)


def test_an_unknown_rate_is_the_higher_of_two_means():
    audit = load(skewed(RATES | {"busy": [MB, None]})).audit()
    assert audit.busiest_leader.write_rate == 6 * MB
    audit = load(skewed(RATES | {"busy": [MB] * 4})).audit()
    assert "16 of 18 partitions for 1 min; the others count as 2.0 MB/s more" in line(audit, "writes")
    assert load(skewed(RATES | {"quiet": [0] * 6})).audit().busiest_leader.percent_of_mean == "200"


def test_a_broker_that_was_not_measured_is_never_fine():
    cluster = load(skewed({"quiet": [MB] * 12}))
    for result in (cluster.audit(), cluster.balance_leaders()):
        assert result.overview.headline.endswith("needs attention: writes")
        assert "most rates on broker 0 are unknown" in line(result, "writes")


def test_balancing_names_the_smaller_replicas_that_it_does_not_elect():
    document = json.loads(skewed())
    for broker in document["logDirs"]["brokers"][1:]:
        for log in broker["logDirs"][0]["partitions"][:6]:
            log["size"] = 100 * MB
    (finding,) = (it for it in load(json.dumps(document)).balance_leaders().findings if it.code == "REPLICA_LACKS_DATA")
    assert finding.severity == "info" and "busy-0" in finding.message and "plan again" in finding.message


@pytest.mark.parametrize("rates", [{"busy": RATES["busy"]}, RATES | {"busy": [100] * 6}])
def test_sizes_decide_if_little_was_measured_or_written(rates):
    result = load(skewed(rates)).balance_leaders()
    assert result.plan == load(skewed(None)).balance_leaders().plan
    assert line(result, "writes").endswith("so size stands in for traffic")


def test_a_balanced_placement_avoids_the_busy_leader():
    def leaders(text):
        placed = (load(text).place(podstripe.Topic("new", 2, 3), balance=True, seed=seed) for seed in range(20))
        return {row[0] for each in placed for row in each.topics["new"].replicas}

    assert (leaders(skewed(None)), leaders(skewed())) == ({0, 1, 2}, {1, 2})


@pytest.mark.parametrize("brokers", [30, 60, pytest.param(300, marks=pytest.mark.slow)])
@pytest.mark.parametrize("seed", range(3))
def test_traffic_is_evened_out_as_well_as_sizes_and_noise_moves_little(brokers, seed):
    topics, rates, sizes = mixed_retention(brokers, seed)

    def balanced(topics, rates, sizes):
        return planned(topics, load(snapshot(topics, rates, sizes, brokers)).balance_leaders())

    by_size, by_rate = balanced(topics, None, sizes), balanced(topics, rates, sizes)
    same_retention = {name: [rate * 86_400 for rate in each] for name, each in rates.items()}
    best = busiest(balanced(topics, None, same_retention), rates, brokers)
    assert busiest(by_rate, rates, brokers) <= 1.05 * best < busiest(by_size, rates, brokers)
    assert balanced(by_rate, rates, sizes) == by_rate

    dice = random.Random(seed)
    noisy = {name: [int(rate * dice.gauss(1, 0.1)) for rate in each] for name, each in rates.items()}
    again = balanced(by_rate, noisy, sizes)
    changed = [old[0] != new[0] for name in topics for old, new in zip(by_rate[name], again[name], strict=True)]
    levels = [f"{busiest(it, rates, brokers):.2f}" for it in (by_size, by_rate)]
    print(f"by size {levels[0]}, by rate {levels[1]}, noise changes {sum(changed) / len(changed):.2%}")
    assert sum(changed) < len(changed) / 100


def test_a_busy_partition_is_passed_on_through_a_broker_that_is_at_the_mean():
    busy = [[0, 1]] * 3 + [[1, 2]] * 2 + [[2, 1]]
    topics = {"busy": busy, "quiet": [[0, 1]] * 17 + [[1, 2]] * 18 + [[2, 0]] * 19}
    rates = {"busy": [5 * MB] * 6, "quiet": [0] * 54}
    result = load(snapshot(topics, rates, brokers=3)).balance_leaders()
    assert (len(result.moves), busiest(planned(topics, result), rates, 3)) == (2, 1)


@pytest.mark.parametrize("job", ["balance_leaders", "rebalance"])
def test_the_busy_partitions_of_a_leader_get_different_successors(job):
    rotations = [[0, 1, 2], [1, 2, 0], [2, 0, 1]]
    topics = {"busy": rotations * 2, "quiet": [[a, c, b] for a, b, c in rotations] * 2}
    cluster = load(snapshot(topics, {"busy": [MB] * 6, "quiet": [0] * 6}, brokers=3))
    result = getattr(cluster, job)()
    assert len({tuple(row[:2]) for row in planned(topics, result)["busy"]}) == 6
    assert not getattr(cluster.after(result), job)().moves


def test_the_remedy_for_a_busy_coordinator_includes_internal_topics():
    topics = {"__consumer_offsets": SKEWED["busy"], "quiet": SKEWED["quiet"]}
    cluster = load(snapshot(topics, {"__consumer_offsets": RATES["busy"], "quiet": RATES["quiet"]}, brokers=3))
    (cause,) = (it for it in cluster.audit().causes if it.code == "HOT_LEADER")
    assert cause.remedy.internal_topics
    assert cluster.after(cluster.balance_leaders(internal_topics=True)).audit().busiest_leader.write_rate == 2 * MB


def test_balancing_one_topic_points_out_the_busy_leader_that_it_creates():
    topics = {"a": [[0, 1, 2]] * 3, "b": [[1, 2, 0], [2, 0, 1]]}
    cluster = load(snapshot(topics, {"a": [MB] * 3, "b": [3 * MB] * 2}, brokers=3))
    assert cluster.balance_leaders(topics=["a"]).overview.headline.endswith("needs attention: busiest leader")


def test_under_a_rule_the_busiest_leader_is_compared_with_its_pod():
    topics, rates, sizes = mixed_retention(12, 1, leaders=30)
    cluster = load(snapshot(topics, rates, sizes, 12))
    assert "its pod's average write rate" in line(
        cluster.adopt(cluster.recommend().choices[0]).audit(), "busiest leader"
    )


def test_exposure_has_the_share_of_the_writes():
    topics, rates, sizes = mixed_retention(12, 1, leaders=30)
    cluster = load(snapshot(topics, rates, sizes, 12))
    choice = cluster.recommend().choices[0]
    pod = set(choice.pod_brokers)
    all_rows = [(id, row, rates[name][id]) for name, rows in topics.items() for id, row in enumerate(rows)]
    found = cluster.blast_radius(broker_ids=list(pod))
    assert found.writes == choice.before.writes
    assert choice.before.writes.part == sum(rate for _, row, rate in all_rows if pod & set(row))
    assert choice.after.writes.part == sum(rate for id, _, rate in all_rows if (id + 1) % choice.interval == 0)
    assert {rack.writes.part for rack in found.racks} == {sum(rate for *_, rate in all_rows)}
    assert load(skewed(None)).blast_radius(broker_ids=[0]).writes is None


# Broker 0 copies four partitions of 1 GB. It sends each one's 1 MB/s to two followers and to the new replica.
MOVING = {"t": [[0, 1, 2]] * 4}
MOVES = json.dumps({"partitions": [{"topic": "t", "partition": id, "replicas": [0, 1, 5]} for id in range(4)]})
BUSY = snapshot(MOVING, {"t": [MB] * 4})


@pytest.mark.parametrize(
    ("megabytes", "at_once", "paced", "words"),
    [
        (13, 4000, 400, "and 1 h 6 min with Kafka's tool"),
        (8, None, 800, "never finish"),
        (3, None, None, "6MB/s is enough"),
    ],
)
def test_the_time_of_a_plan_allows_for_writes(megabytes, at_once, paced, words):
    impact = load(BUSY).impact(MOVES, throttle=megabytes * MB)
    assert (impact.time.seconds, impact.time.paced_seconds) == (at_once, paced)
    assert line(impact, "time").endswith(words)
    logs = [{"topic": "t", "partition": id, "write_rate": MB} for id in range(4)]
    assert load(snapshot(MOVING)).impact(MOVES, throttle=megabytes * MB, logs=logs).time == impact.time
    assert podstripe.apply_step(BUSY, 0, plan=MOVES, throttle=megabytes * MB).progress.seconds_left == paced
    split = load(BUSY).batches(MOVES, throttle=megabytes * MB, max_partitions=4)
    assert [batch.seconds for batch in split.batches] == [paced and paced // 4] * 4
    for result in (impact, split):
        assert ("THROTTLE_TOO_LOW" in {it.code for it in result.findings}) == (paced is None)


def test_impact_names_a_move_whose_rate_is_unknown():
    impact = load(snapshot(MOVING, {"t": [10, None, 10, 10]})).impact(MOVES, throttle=MB)
    (finding,) = (it for it in impact.findings if it.code == "WRITE_RATE_UNKNOWN")
    assert "not checked for t-1," in finding.message


def test_a_throttle_is_checked_even_if_no_size_is_known():
    cluster = load(json.dumps(json.loads(BUSY) | {"logDirs": None}))
    for result in (cluster.impact(MOVES, throttle=3 * MB), cluster.drain([2], throttle=3 * MB, new_brokers=[5])):
        assert "THROTTLE_TOO_LOW" in {it.code for it in result.findings}


@pytest.mark.parametrize(("entries", "is_starved"), [("*", True), ("1:0,2:0,3:0", True), ("1:0,2:1,3:1", False)])
def test_writes_to_other_throttled_partitions_use_the_throttle_too(entries, is_starved):
    cluster = load(snapshot(MOVING, {"t": [MB] * 4}, configs={"leader.replication.throttled.replicas": entries}))
    move = json.dumps({"partitions": json.loads(MOVES)["partitions"][:1]})
    messages = [it.message for it in cluster.impact(move, throttle=8 * MB).findings]
    assert any(it.startswith("moves from broker 0 would never finish") for it in messages) == is_starved


def test_the_waiting_partitions_of_a_plan_use_the_throttle_if_they_are_listed():
    cluster = load(snapshot(MOVING, {"t": [MB] * 4}, configs={"leader.replication.throttled.replicas": "*"}))
    for throttle, is_starved in ((9 * MB, True), (10 * MB, False)):
        found = [it.brokers for it in cluster.impact(MOVES, throttle=throttle).findings if "never finish" in it.message]
        assert found == [(0,)] * is_starved


@pytest.mark.parametrize(("entries", "is_starved"), [("1:5,2:5,3:5", True), ("1:5,2:5,3:1", False)])
def test_listed_followers_that_are_in_sync_use_the_throttle_of_a_receiver(entries, is_starved):
    topics, configs = {"t": [[0, 1, 2], *[[3, 1, 5]] * 3]}, {"follower.replication.throttled.replicas": entries}
    move = json.dumps({"partitions": json.loads(MOVES)["partitions"][:1]})
    findings = load(snapshot(topics, {"t": [MB] * 4}, configs=configs)).impact(move, throttle=4 * MB).findings
    assert any(it.message.startswith("moves to broker 5 would never finish") for it in findings) == is_starved


def test_a_planner_never_suggests_a_throttle_that_is_too_low(tmp_path):
    (tmp_path / "busy.json").write_text(snapshot(MOVING, {"t": [MB] * 4}, configs={"min.insync.replicas": "2"}))

    def drain(options):
        command = f"-m podstripe drain --snapshot busy.json --broker-list 2 --to 5 --throttle {options}".split()
        return subprocess.run([sys.executable, *command], cwd=tmp_path, capture_output=True, text=True)

    low, enough, for_tool = drain("3MB"), drain("8MB"), drain("8MB --reassignment-json")
    assert (low.returncode, enough.returncode, for_tool.returncode) == (1, 0, 0)
    assert "change; 1 warning (at 3.0 MB/s, 4 moves would never finish" in low.stdout.splitlines()[0]
    assert "THROTTLE_TOO_LOW" in {it["code"] for it in json.loads(drain("3MB --json").stdout)["findings"]}
    assert low.stdout.endswith("--throttle 6MB --measure-writes 1m\n")
    assert enough.stdout.endswith("--throttle 8MB --measure-writes 1m\n")
    assert "would never finish" in for_tool.stderr and "to execute" not in for_tool.stderr


def test_a_drain_predicts_the_busiest_leader_of_the_next_audit():
    topics = {f"t{id}": [[id, (id + 1) % 6, (id + 2) % 6]] for id in range(6)}
    cluster = load(snapshot(topics, dict.fromkeys(topics, (MB,))))
    drained = cluster.drain(broker_ids=[0])
    assert "1.7 times" in line(cluster.after(drained).audit(), "busiest leader")
    assert "1.7 afterwards" in line(drained, "busiest leader")
    assert line(drained, "busiest leader").endswith("balance the leaders after this plan")


def test_recommend_keeps_a_hot_partition_out_of_the_pod():
    topics, rates, sizes = mixed_retention(12, 1, leaders=30)
    usual = load(snapshot(topics, None, sizes, 12)).recommend().choices[0].interval
    max(rates.values(), key=len)[usual - 1] = 100 * MB
    cluster = load(snapshot(topics, rates, sizes, 12))
    assert cluster.recommend().choices[0].after.writes.percent_number < 10
    assert any("% of the writes" in it.message for it in cluster.recommend(interval=usual).choices[0].findings)


def test_apply_names_a_throttle_that_is_enough():
    options = {"first": True, "write_rates": records({"t": [MB, 10, None, 10]})}
    step = podstripe.apply_step(snapshot(MOVING), 0, plan=MOVES, throttle=3 * MB, **options)
    messages = {it.code: it.message for it in step.findings}
    assert step.status == "rejected"
    assert messages["THROTTLE_TOO_LOW"].endswith(": t-0; a throttle of 6MB is enough")
    assert "t-2" in messages["WRITE_RATE_UNKNOWN"]
    journal = podstripe.apply_step(snapshot(MOVING), 0, plan=MOVES, throttle=6 * MB, **options).journal
    resumed = podstripe.apply_step(snapshot(MOVING), 1, journal=journal, throttle=MB, **options)
    assert (resumed.status, resumed.findings[0].code) == ("running", "THROTTLE_TOO_LOW")


@pytest.mark.parametrize(("throttle", "together"), [(6 * MB, 1), (24 * MB, 2), (100 * MB, 4), (None, 4)])
def test_busy_partitions_take_turns(throttle, together):
    journal = podstripe.apply_step(BUSY, 0, plan=MOVES, throttle=throttle, first=True).journal
    actions = podstripe.apply_step(BUSY, 1, journal=journal).actions
    assert sum(action.kind == "reassign" for action in actions) == together
