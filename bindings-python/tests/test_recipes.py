"""The recipes of the manual end well when each step sees the result of the one before."""

import json
from collections import Counter

import pytest
from test_balance import GB, brokers_in, snapshot as snapshot_of
from test_cli_common import podstripe
from test_goals import ROWS, stock
from uneven_clusters import Broker, generate

from podstripe import PlacementError, Topic, apply_step, load, parse, publish_step, read_brokers

OFFSETS = "__consumer_offsets"


def with_offsets(cluster, racks):
    """Adds 50 small partitions, with a replica in each rack and even leaders."""
    by_rack = [[id for id, it in cluster.brokers.items() if it.rack == rack] for rack in racks]
    for at in range(50):
        row = [ids[(at // 3 + turn) % len(ids)] for turn, ids in enumerate(by_rack)]
        cluster.replicas[OFFSETS, at] = row[at % 3 :] + row[: at % 3]
        cluster.sizes[OFFSETS, at] = 10**6
    return cluster


def three_racks(seed, size, topics=30):
    cluster = generate(seed, (size,) * 3, topics, 0.5)
    return with_offsets(cluster, sorted({it.rack for it in cluster.brokers.values()}))


def add_broker(cluster, like, rack=None):
    model = cluster.brokers[like]
    cluster.brokers[id := max(cluster.brokers) + 1] = Broker(rack or model.rack, model.capacity)
    return id


def finding(result, code):
    (found,) = (it for it in result.findings if it.code == code)
    return found


@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize("size", [1, 2])
@pytest.mark.parametrize("leave", ["balance_leaders", "drain"])
def test_a_broker_that_returns_gets_its_share_of_the_coordinators(seed, size, leave):
    cluster = three_racks(seed, size + (leave == "drain")).load()
    cluster = cluster.after(getattr(cluster, leave)([2]))
    cluster = cluster.after(cluster.fill([2]))
    coordinators = Counter(row.replicas[0] for row in cluster.topics[OFFSETS].partitions)
    share = 50 / len(cluster.brokers)
    assert len(coordinators) == len(cluster.brokers)
    assert share - 2 < min(coordinators.values()) <= max(coordinators.values()) < share + 2


@pytest.mark.parametrize("seed", range(4))
def test_rebalancing_in_steps_of_bytes_ends_like_one_plan(seed):
    cluster = generate(seed, (2, 2, 2), 30, 0.8)
    new = [add_broker(cluster, like) for like in (1, 3, 5)]
    loaded = cluster.load()
    whole = loaded.rebalance()
    total = sum(move.bytes for move in whole.moves)
    copied = []
    while (planned := loaded.rebalance(max_bytes=total // 3)).moves:
        copied.append(sum(move.bytes for move in planned.moves))
        loaded = loaded.after(planned)
        assert len(copied) <= 6
    assert max(copied) <= total // 3 and sum(copied) <= 1.2 * total
    counts = Counter(id for topic in loaded.topics for row in topic.partitions for id in row.replicas)
    assert all(counts[it.broker] >= 0.8 * it.replicas_after for it in whole.brokers if it.broker in new)


def test_a_rack_that_is_too_small_is_reported_once_with_its_count():
    cluster = generate(1, (3, 3), 30, 0.85)
    new = add_broker(cluster, 1, rack="new")
    loaded = cluster.load()
    for planned in (loaded.rebalance(), loaded.fill([new])):
        audit = loaded.after(planned).audit()
        narrow = sum(it.code == "RACKS_NARROW" for it in audit.findings)
        assert f"leaves {narrow} partitions in too few racks" in finding(planned, "RACKS_NARROW").message


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize(("count", "fraction"), [(2, 0.5), (1, 0.2)])
def test_a_rack_of_small_disks_gets_only_its_share(seed, count, fraction):
    cluster = generate(seed, (4, 4), 30, 0.7)
    new = [add_broker(cluster, 1, rack="new") for _ in range(count)]
    for id in new:
        cluster.brokers[id].capacity = int(cluster.brokers[id].capacity * fraction)
    loaded = cluster.load()
    for planned in (loaded.rebalance(), loaded.fill(new)):
        used = Counter()
        for topic in loaded.after(planned).topics:
            for row in topic.partitions:
                used.update(dict.fromkeys(row.replicas, cluster.sizes[topic.name, row.partition]))
        use = {id: used[id] / it.capacity for id, it in cluster.brokers.items()}
        others = [share for id, share in use.items() if id not in new]
        assert all(0.8 * min(others) < use[id] < 1.15 * max(others) for id in new)
        assert "SHORTER_PLAN" not in [it.code for it in planned.findings]
        assert not {"DISK_SKEW", "UNDERUSED_BROKER"} & {it.code for it in loaded.after(planned).audit().findings}
    assert finding(loaded.audit(), "UNDERUSED_BROKER").brokers == tuple(new)


def test_audit_suggests_no_rack_repair_that_apply_would_reject():
    cluster = generate(1, (3, 3), 30, 0.5)
    new = add_broker(cluster, 1, rack="new")
    needed = sum(cluster.sizes[key] for key, ids in cluster.replicas.items() if len(ids) > 2)
    for use, has_remedy in [(0.8, True), (0.95, False)]:
        cluster.brokers[new].capacity = int(needed / use)
        (cause,) = (it for it in cluster.load().audit().causes if it.code == "RACKS_NARROW")
        assert (cause.remedy is not None) == has_remedy


def test_fill_names_a_stopped_broker_that_keeps_replicas():
    cluster = generate(1, (1, 1, 1), 10, 0.5)
    cluster.brokers[2].fenced = True
    new = add_broker(cluster, 2)
    assert finding(cluster.load().fill([new]), "UNAVAILABLE_BROKER_KEPT").brokers == (2,)


@pytest.mark.parametrize(("is_down", "call"), [(True, "drain"), (False, "fill")])
def test_audit_does_not_advise_filling_the_replacement_of_a_dead_broker(is_down, call):
    cluster = generate(1, (2, 2, 2), 30, 0.3)
    cluster.brokers[2].fenced = is_down
    add_broker(cluster, 2)
    calls = {it.remedy.call for it in cluster.load().audit().causes if it.remedy}
    assert calls & {"drain", "fill"} == {call}


@pytest.mark.parametrize(("other", "state"), [(2, "cordoned"), (3, "cordoned"), (3, "unregistered")])
def test_a_demotion_reports_the_partitions_that_kafka_will_not_reorder(other, state):
    snapshot = json.loads(generate(1, (2, 2, 2), 10, 0.3).load().to_json())
    brokers = [{**it, "cordoned": it["id"] == other} for it in snapshot["brokers"]]
    brokers = [it for it in brokers if state == "cordoned" or it["id"] != other]
    cluster = load(brokers=brokers, current=snapshot["topics"])
    planned = cluster.balance_leaders([2])
    rows = [row.replicas for topic in cluster.topics for row in topic.partitions]
    stuck = sum(replicas[0] == 2 and other in replicas for replicas in rows)
    skipped = finding(planned, "NO_OTHER_LEADER")
    assert skipped.severity == "warning" and f"{stuck} partitions" in skipped.message
    assert f"{state} broker {other}" in skipped.message


@pytest.mark.parametrize("state", ["retiring", "demoted"])
def test_publish_records_only_brokers_that_the_cluster_has(state):
    snapshot = three_racks(1, 2).load().to_json()
    assert publish_step(load(snapshot, **{state: [3]})).status == "confirm"
    with pytest.raises(PlacementError, match=f"{state}: the cluster has no broker 33"):
        publish_step(load(snapshot, **{state: [33]}))


def test_the_rollback_of_a_new_replication_factor_is_no_surprise():
    cluster = stock()
    planned = cluster.change_replication_factor(4, topics=[cluster.topics[0].name])
    rollback = apply_step(cluster.to_json(), 0, plan=planned, first=True).rollback
    undo = apply_step(cluster.after(planned).to_json(), 0, plan=rollback, first=True)
    assert undo.status == "confirm" and "REPLICATION_FACTOR_CHANGE" not in [it.code for it in undo.findings]


def test_fix_also_replaces_the_lost_replicas_of_internal_topics():
    cluster = three_racks(1, 2).load()
    cluster = load(current=cluster.topics, brokers=[it for it in cluster.brokers if it.id != 2])
    after = cluster.after(cluster.fix())
    assert all(2 not in row.replicas for row in after.topics[OFFSETS].partitions)


def test_lowering_the_factor_does_not_advise_it_for_internal_topics():
    cluster = three_racks(1, 2).load()
    assert "INTERNAL_TOPICS" not in [it.code for it in cluster.change_replication_factor(2).findings]
    assert finding(cluster.change_replication_factor(4), "INTERNAL_TOPICS").severity == "warning"


OFFLINE = """Topic: t PartitionCount: 2 ReplicationFactor: 2 Configs: min.insync.replicas=1
Topic: t Partition: 0 Leader: none Replicas: 2,1 Isr: 1
Topic: t Partition: 1 Leader: 3 Replicas: 3,4 Isr: 3,4"""
INVENTORY = "id,rack\n1,west\n2,west\n3,east\n4,east\n"


def test_a_broker_with_only_offline_partitions_gets_no_replica_without_a_warning():
    cluster = load(OFFLINE, INVENTORY)
    assert finding(cluster.drain([3]), "UNAVAILABLE_BROKER").severity == "warning"
    assert "UNAVAILABLE_BROKER" in [it.code for it in cluster.place(Topic("new", 4, 2), balance=True).findings]


def test_audit_names_the_broker_that_brings_an_offline_partition_back():
    assert finding(load(OFFLINE, INVENTORY).audit(), "OFFLINE_PARTITION").message.endswith("last in sync: broker 1")


@pytest.mark.parametrize(
    ("leaders", "preferred", "is_advised"),
    [("123123", "111111", False), ("123", "111", False), ("111111", "123123", True), ("111111", "111123", True)],
)
def test_audit_advises_no_election_that_overloads_a_broker(leaders, preferred, is_advised):
    replicas = {"1": "1,2,3", "2": "2,3,1", "3": "3,1,2"}
    rows = enumerate(zip(leaders, preferred, strict=True))
    lines = [
        f"Topic: t Partition: {at} Leader: {now} Replicas: {replicas[then]} Isr: 1,2,3" for at, (now, then) in rows
    ]
    audit = load("\n".join(lines), [{"id": id, "rack": None} for id in (1, 2, 3)]).audit()
    (cause,) = (it for it in audit.causes if it.code == "LEADERS_NOT_PREFERRED")
    assert (cause.remedy is not None, cause.advice is not None) == (is_advised, is_advised)
    assert ("would give broker 1 3.0 times the average count" in cause.message) != is_advised


@pytest.mark.parametrize(
    ("version", "min_isr", "rejected"), [("3.6", 3, 1), ("3.6", 2, 0), ("3.7", 3, 0), (None, 3, 0)]
)
def test_audit_reports_the_writes_that_an_older_kafka_rejects(version, min_isr, rejected):
    listing = (
        f"Topic: t PartitionCount: 1 Configs: min.insync.replicas={min_isr}\n"
        "Topic: t Partition: 0 Leader: 1 Replicas: 1,3 Isr: 1,3"
    )
    audit = load(listing, INVENTORY, kafka_version=version).audit()
    assert (audit.health.under_min_isr, audit.counts["error"]) == (rejected, rejected)
    assert ("some topics reject every write" in str(audit)) == bool(rejected)


@pytest.mark.parametrize(("configs", "is_rejected"), [("", False), ("min.insync.replicas=3", True)])
def test_apply_is_said_to_reject_a_lower_factor_only_on_evidence(configs, is_rejected):
    listing = (
        f"Topic: t PartitionCount: 1 Configs: {configs}\nTopic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3"
    )
    cluster = load(listing, INVENTORY)
    checked = cluster.validate(cluster.change_replication_factor(2, topics=["t"]), for_apply=True)
    assert ("MOVE_UNSAFE" in [it.code for it in checked.findings]) == is_rejected


@pytest.mark.parametrize("prompt", ["[kafka@broker-1 bin]$", "[root@k1 ~]#", "me@host:~$"])
def test_a_proposal_is_found_after_any_prompt(prompt):
    plan = '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[%d]}]}'
    text = (
        f"Current partition replica assignment\n{plan % 1}\n\nProposed partition reassignment configuration\n{plan % 2}"
    )
    assert parse(f"{prompt} kafka-reassign-partitions.sh --generate\n{text}").format == parse(text).format == "generate"


@pytest.mark.parametrize("text", ["id\n1\n2\n", '\ufeff"Broker ID"\r\n1\r\n2'])
def test_an_inventory_may_have_only_ids(text):
    assert [it.id for it in read_brokers(text).brokers] == [1, 2]


def test_audit_says_that_its_command_needs_the_racks():
    listing = "Topic: t PartitionCount: 1\nTopic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1"
    for rack, is_said in [({}, True), ({"rack": None}, False)]:
        snapshot = load(listing, [{"id": id, **rack} for id in (1, 2, 3)]).to_json()
        out = podstripe("audit", "--snapshot", "-", stdin=snapshot).out
        assert "podstripe change-replication-factor" in out and ("add --racks FILE" in out) == is_said


def test_place_does_not_advise_creating_a_topic_that_exists():
    snapshot = load(OFFLINE, INVENTORY).to_json()
    counts = ("--partitions", "1", "--replication-factor", "1")
    for name, is_advised in [("t", False), ("new", True)]:
        out = podstripe("place", "--snapshot", "-", "--topic", name, *counts, stdin=snapshot).out
        assert ("podstripe apply" in out) == is_advised


@pytest.mark.parametrize(("factor", "is_shown"), [("2", True), ("3", False)])
def test_place_says_that_a_topic_needs_all_its_replicas(factor, is_shown):
    topic = ("--topic", "new", "--topic-config", "min.insync.replicas=2")
    counts = ("--partitions", "1", "--replication-factor", factor)
    ended = podstripe("place", "--snapshot", "-", *topic, *counts, stdin=snapshot_of(brokers_in("abc")))
    assert ended.code == 0 and ("info MIN_ISR_NEEDS_ALL_REPLICAS: new:" in ended.out) == is_shown


RULE_TOPIC = {"__podstripe_rule": [([2, 3, 4], 1000)]}


@pytest.mark.parametrize("state", ["cordoned", "fenced"])
def test_a_broker_that_cannot_be_filled_stays_retiring(state):
    brokers = [{**it, state: it["id"] == 10} for it in brokers_in("abcabcabca")]
    # Broker 1 leads every partition that it has, so a fill would also reorder replicas.
    cluster = load(snapshot_of(brokers, {"t": [(row, GB) for row in ROWS]}, drained=[10]))
    planned = cluster.fill([10])
    assert not planned.moves and not planned.goal.restores
    assert finding(planned, "UNAVAILABLE_BROKER").brokers == (10,)
    assert cluster.after(planned).summary.settings.published.drained == (10,)


def test_a_plan_without_moves_says_what_it_records():
    cluster = load(snapshot_of(brokers_in("abca"), RULE_TOPIC))
    step = apply_step(cluster.to_json(), 0, plan=cluster.drain([1]), first=True)
    assert step.message == "no partition has to change; record in topic __podstripe_rule that broker 1 is retiring"


@pytest.mark.parametrize("topics", [{}, {"t": [(row, GB) for row in ROWS]}])
def test_recommend_does_not_count_the_rule_topic(topics):
    without, with_it = (load(snapshot_of(brokers_in("abcabcabc"), topics | more)) for more in ({}, RULE_TOPIC))
    expected, found = (it.recommend(max_exposure_percent=20).choices[0] for it in (without, with_it))
    assert found.coverage == expected.coverage and found.coverage.topics.whole == len(topics)


def test_a_plan_for_some_topics_does_not_take_the_rule_topic_for_one_of_kafkas():
    cluster = load(snapshot_of(brokers_in("abcabc"), RULE_TOPIC | {"t": [([1, 2, 3], GB)]}))
    assert [it.topic for it in cluster.drain([2], exclude_topics=["t"], new_brokers=[5, 6]).moves] == [
        "__podstripe_rule"
    ]


@pytest.mark.parametrize(("drained", "is_reported"), [(1, True), (3, False)])
def test_a_plan_says_that_a_cordon_adds_moves(drained, is_reported):
    cluster = load(snapshot_of(brokers_in("abcabc", cordoned=[3]), {"t": [([1, 2, 3], GB)]}))
    planned = cluster.drain([drained], new_brokers=[4, 5, 6])
    assert 3 in planned.moves[0].removed
    assert [it.brokers for it in planned.findings if it.code == "CORDON_ADDS_MOVES"] == ([(3,)] if is_reported else [])
