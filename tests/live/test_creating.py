"""Creates and grows topics on the live cluster, and compares `validate` with the controller."""

import json
import random
from collections import Counter
from contextlib import closing

import pytest
from cluster import RACKS, until
from enforcing import RULE, create, pods_of, snapshot, topics
from kafka import TopicPartition
from kafka.admin import KafkaAdminClient

from podstripe.kafka import apply, load

AT = "--bootstrap-server $KAFKA"
PLACE = f"podstripe place {AT} --topics-file topics.json --balance --save plan.json"
APPLY = f"podstripe apply plan.json {AT} --yes"
FENCED, CORDONED, UNKNOWN = 6, 5, 99


@pytest.fixture
def admin(shell):
    with closing(KafkaAdminClient(bootstrap_servers=shell.cluster.bootstrap)) as admin:
        yield admin


def delete_many(shell, admin, names):
    """Deletes topics in one request, and waits: kafka-topics fails if only some brokers still list a topic."""
    admin.delete_topics(names)
    logs = [folder / f"{name}-0" for broker in RACKS for folder in shell.cluster.log_dirs(broker) for name in names]
    until("every broker has deleted the topics", lambda: not any(log.exists() for log in logs))


def drawn(draw, counts):
    """Returns a topic's name, its first new partition, the replicas and the configs, with faults of every kind."""
    name = draw.choice(["new", "new.x", "a_b", "a.b_", "__cluster_metadata", "bad name", "x" * 250, *counts, *counts])
    start = draw.choice([counts.get(name, 0)] * 8 + [0, 1, 7])
    factor = draw.choice([2, 2, 2, 1, 3, 4])
    rows = []
    for _ in range(draw.randint(1, 3)):
        brokers = [1, 2, 3, 4, FENCED, *draw.choice([[]] * 8 + [[CORDONED], [UNKNOWN], [1]])]
        rows.append(draw.sample(brokers, factor + (draw.random() < 0.04)))
    if draw.random() < 0.01:
        rows = rows[:1] * draw.choice([9998, 9999, 10000, 10001])
    configs = {} if start else draw.choice([{}, {}, *({"min.insync.replicas": it} for it in ("1", "2", "0", "x"))])
    return name, start, rows, configs


def kafka_rejects(admin, name, start, rows, configs):
    try:
        if start == 0:
            topic = {"assignments": dict(enumerate(rows)), "configs": configs}
            (result,) = admin.create_topics({name: topic}, validate_only=True, raise_errors=False)["topics"]
            return result["error_code"] and f"{result['error_code']} {result['error_message']}"
        topic = {"count": start + len(rows), "assignments": rows}
        (result,) = admin.create_partitions({name: topic}, validate_only=True, raise_errors=False).results
        return result.error_code and f"{result.error_code} {result.error_message}"
    except ValueError as error:
        pytest.fail(f"the client did not send the request: {error}")


def validate_rejects(cluster, name, start, rows, configs):
    partitions = [{"topic": name, "partition": at, "replicas": row, "from": []} for at, row in enumerate(rows, start)]
    plan = {"version": 2, "podstripePlan": 2, "partitions": partitions, "topicConfigs": {name: configs}}
    try:
        findings = cluster.validate(plan).findings
    except ValueError as error:
        return [error.code]
    # `apply` splits a request that is too large, and skips partitions that already have their replicas.
    codes = [it.code for it in findings if it.severity == "error" or it.code in ("REQUEST_TOO_LARGE", "NO_OP")]
    # Growth while partition 0 moves is a warning. For a topic of two partitions, the controller compares with that one.
    return codes + [it.code for it in findings if it.severity == "warning" and "being reassigned" in it.message]


def test_validate_agrees_with_the_controller(shell):
    create(shell, "a.b", "1:2,2:3")
    create(shell, "single", "1")
    cordon = f"kafka-configs.sh {AT} --alter --entity-type brokers --entity-name {CORDONED}"
    shell(f"{cordon} --add-config 'cordoned.log.dirs=*'")
    shell.cluster.stop(FENCED)
    admin = KafkaAdminClient(bootstrap_servers=shell.cluster.bootstrap.split(",")[0])
    try:
        # The move cannot finish, because its new replica is on the stopped broker.
        create(shell, "stuck", "1:2,2:3")
        admin.alter_partition_reassignments({TopicPartition("stuck", 0): [1, FENCED]})
        until("the cordon is shown", lambda: snapshot(shell)["brokers"][CORDONED - 1]["cordoned"])
        until("the move is shown", lambda: "adding" in json.dumps(snapshot(shell)["topics"]))
        cluster, draw, reasons = load(admin, retry_for=60), random.Random(1), Counter()
        counts = {it.name: len(it.partitions) for it in cluster.topics if not it.name.startswith("__")}
        for _ in range(1000):
            case = drawn(draw, counts)
            theirs, ours = kafka_rejects(admin, *case), validate_rejects(cluster, *case)
            # Kafka lets a topic grow with the extra replica of a running move, and so with a wrong replication factor.
            keeps_extra_replica = case[:2] == ("stuck", 2) and len(case[2][0]) == 3
            is_rejected = bool(theirs) or keeps_extra_replica
            assert is_rejected == bool(ours), (case[:2], case[2][:3], len(case[2]), case[3], theirs, ours)
            reasons["".join(it for it in theirs if not it.isdigit())[:75] if theirs else "accepted"] += 1
    finally:
        admin.close()
        shell(f"{cordon} --delete-config cordoned.log.dirs")
    print(*reasons.most_common(), sep="\n")
    for words in (
        "accepted",
        "already exists",
        "collides",
        "prohibited",
        "more than once",
        "All brokers",
        "Excessively",
    ):
        assert any(words in reason for reason in reasons), words


@pytest.mark.landing
def test_a_file_is_the_desired_state(shell, admin):
    def write(declared):
        (shell.folder / "topics.json").write_text(json.dumps(declared))

    def planned(status=0):
        return {it["name"]: len(it["replicas"]) for it in shell.json(PLACE, status=status)["topics"]}

    shell(f"podstripe publish {AT} {RULE} --yes")
    (shell.folder / "pods.json").unlink()
    try:
        declared = [
            {
                "name": f"t{at}",
                "partitions": 10 if at < 2 else 1,
                "replicas": 2,
                "configs": {"retention.ms": 10**6 + at},
            }
            for at in range(50)
        ]
        # Only Kafka knows that these configs are invalid.
        write([*declared, *({"name": it, "partitions": 3, "replicas": 2, "configs": {"nonsense": 1}} for it in "xy")])
        shell(PLACE)
        for options in ("--dry-run", ""):
            findings = shell.json(f"{APPLY} {options}", status=1)["findings"]
            assert [it["topic"] for it in findings if it["code"] == "CREATION_REJECTED"] == ["x", "y"]
        assert "t0" not in topics(shell)

        write(declared)
        assert len(planned()) == 50 and "done" in shell(APPLY)
        assert pods_of(shell, "t1") == ["stable"] * 9 + ["canary"]
        states = {it.name: it.configs for it in load(admin, all_configs=True, retry_for=60).topics}
        assert all(states[it["name"]]["retention.ms"] == str(it["configs"]["retention.ms"]) for it in declared)
        again = shell.json(PLACE)
        assert (again["topics"], again["warnings"], again.get("notes")) == ([], [], None)
        assert "already matches" in shell(APPLY)

        declared[2]["partitions"], declared[3]["configs"] = 10, {"retention.ms": 5}
        # One step creates 200 topics, so the run is interrupted between two steps.
        write([*declared, *({"name": f"u{at:03}", "partitions": 1, "replicas": 1} for at in range(210))])
        assert "topic t3: retention.ms is 1000003 instead of 5" in shell(PLACE, status=1)
        assert {name: count for name, count in planned(status=1).items() if name[0] == "t"} == {"t2": 9}

        def interrupt(step):
            if step.progress.done > 200:
                raise InterruptedError

        with pytest.raises(InterruptedError):
            apply(admin, shell.read("plan.json"), shell.folder / "plan.journal", progress=interrupt)
        until("the first topics are shown", lambda: "u000" in admin.list_topics())
        assert "u209" not in admin.list_topics()
        assert "done" in shell(APPLY)
        assert planned(status=1) == {} and pods_of(shell, "t2") == ["stable"] * 9 + ["canary"]
    finally:
        delete_many(shell, admin, [name for name in admin.list_topics() if name[0] in "tu"])


def test_a_topic_is_created_and_grown_with_its_own_lists(shell):
    def shown():
        rows = [row for it in snapshot(shell)["topics"] if it["name"] == "pinned" for row in it["partitions"]]
        return [row["replicas"] for row in rows]

    for lists in ([[2, 1], [2, 3]], [[2, 1], [2, 3], [3, 1]]):
        (shell.folder / "topics.json").write_text(json.dumps([{"name": "pinned", "replicaAssignment": lists}]))
        shell(PLACE)
        assert "done" in shell(APPLY)
        until("the lists are shown", lambda lists=lists: shown() == lists)


@pytest.mark.slow
def test_a_file_that_exceeds_one_request_is_created(shell, admin):
    names = "segment.ms retention.ms retention.bytes flush.ms flush.messages delete.retention.ms file.delete.delay.ms"
    names += " max.message.bytes index.interval.bytes segment.bytes segment.index.bytes segment.jitter.ms"
    names += " max.compaction.lag.ms message.timestamp.before.max.ms message.timestamp.after.max.ms"
    configs = dict.fromkeys(names.split(), 2 << 20) | {"file.delete.delay.ms": 1000}
    declared = [{"name": f"t{at}", "partitions": 1, "replicas": 1, "configs": configs} for at in range(600)]
    (shell.folder / "topics.json").write_text(json.dumps(declared))
    try:
        shell(PLACE)
        checked = shell.json(f"podstripe validate plan.json {AT} --fail-on error")
        assert "REQUEST_TOO_LARGE" in {it["code"] for it in checked["findings"]}
        assert "done" in shell(APPLY)
        assert shell.json(PLACE)["topics"] == []
    finally:
        delete_many(shell, admin, [name for name in admin.list_topics() if name[0] == "t"])


def test_topics_that_set_their_min_isr_fit_the_controllers_limit(shell):
    configs = {"min.insync.replicas": 2}
    declared = [{"name": f"t{at}", "partitions": 24, "replicas": 3, "configs": configs} for at in range(400)]
    (shell.folder / "topics.json").write_text(json.dumps(declared))
    shell(f"podstripe place {AT} --topics-file topics.json --save plan.json")
    assert "create 400 topics" in shell(f"{APPLY} --dry-run")
