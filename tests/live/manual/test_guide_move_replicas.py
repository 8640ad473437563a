"""Each recipe of docs/move-replicas.md reaches its goal on the sandbox, while the application keeps writing."""

import json
import shlex
import signal
import subprocess
from collections import Counter

import pytest
from cluster import until
from guide import Step, follow
from records import write
from sandbox import TOPICS

from podstripe import parse

pytestmark = pytest.mark.slow

AT = "--bootstrap-server $KAFKA"
# The test machine's own disk may be nearly full.
LIMITS = f"{AT} --max-disk-percent 100"


def run(box, command):
    return box.cluster.run(command, folder=box.work)


def partitions(box):
    topics = parse(run(box, f"kafka-topics.sh --describe {AT}")).topics
    return {(topic.name, row.partition): row for topic in topics for row in topic.partitions}


def assignment(box):
    """Returns the replica lists, except that of the topic that the first drain creates."""
    return {key: row.replicas for key, row in partitions(box).items() if key[0] != "__podstripe_rule"}


def replicas(box):
    return Counter(broker for row in partitions(box).values() for broker in row.replicas)


def leaders(box):
    return Counter(row.leader for row in partitions(box).values())


def is_moving(box):
    return "No partition reassignments" not in run(box, f"kafka-reassign-partitions.sh --list {AT}")


def is_throttled(box):
    return "throttled" in run(
        box, f"for it in brokers topics; do kafka-configs.sh --describe --entity-type $it {AT}; done"
    )


def is_settled(box):
    """Returns whether every replica is in sync, every preferred leader leads, and no throttle is left."""
    rows = partitions(box).values()
    return all(
        set(row.isr) == set(row.replicas) and row.leader == row.replicas[0] for row in rows
    ) and not is_throttled(box)


def reaches(goal):
    """Returns the check that the cluster reaches a goal and settles."""

    def check(box, printed):
        until("the recipe has reached its goal", lambda: goal(box) and is_settled(box))
        assert not box.writer.failures

    return check


def prints(text):
    def check(box, printed):
        assert text in printed

    return check


def avoids(box, broker):
    """Returns whether a new plan gives a broker no leader, as it must while the broker is retiring or demoted."""
    plan = json.loads(run(box, f"podstripe rebalance {LIMITS} --fail-on never --json"))["plan"]
    return not leaders(box)[broker] and all(row["replicas"][0] != broker for row in plan["partitions"])


def is_recorded(box, broker):
    published = json.loads(run(box, f"podstripe snapshot {AT}"))["settings"]["published"]
    return any(broker in published.get(state, ()) for state in ("drained", "demoted"))


def crash_during_the_plan(box):
    """Undoes plan.json, starts it again under a throttle that lets no copy finish, and kills the command."""
    run(box, f"podstripe apply plan.rollback.json {LIMITS} --yes")
    command = f"podstripe apply plan.json {LIMITS} --throttle 1kB --yes".replace("$KAFKA", box.cluster.bootstrap)
    with subprocess.Popen(shlex.split(command), cwd=box.work, env=box.cluster.environment) as process:
        try:
            until("moves have started", lambda: is_moving(box) and is_throttled(box))
        finally:
            process.kill()


def leave_a_throttle(box):
    rate = "leader.replication.throttled.rate=9"
    run(box, f"kafka-configs.sh --alter --entity-type brokers --entity-name 1 --add-config {rate} {AT}")
    until("the throttle is set", lambda: is_throttled(box))


def narrow(box):
    """Creates a topic whose partitions have two replicas in rack a, and starts a broker in rack d."""
    run(box, f"kafka-topics.sh --create --topic narrow --replica-assignment 1:4:2:3,4:7:5:6 {AT}")
    box.cluster.add(8, "d")


def uses_rack_d(box):
    now = assignment(box)
    return all(8 in now["narrow", id] for id in (0, 1)) and replicas(box)[8] > 10


def is_cordoned(box):
    return "cordoned.log.dirs=*" in run(box, f"kafka-configs.sh --describe --entity-type brokers --entity-name 3 {AT}")


def replace_broker_5(box):
    box.cluster.stop(5, by=signal.SIGKILL)
    box.cluster.add(9, "b")


def has_replaced_broker_5(box):
    listed = run(box, f"kafka-cluster.sh list-endpoints --include-fenced-brokers {AT}")
    return replicas(box)[9] and not replicas(box)[5] and "5" not in [line.split()[0] for line in listed.splitlines()]


def restore_in_both_ways(box, printed):
    is_restored = reaches(lambda box: leaders(box)[2] and not is_recorded(box, 2))
    is_restored(box, printed)
    run(box, f"podstripe balance-leaders {AT} --broker-list 2 --save again.json")
    run(box, f"podstripe apply again.json {LIMITS} --yes")
    assert is_recorded(box, 2)
    run(box, f"podstripe fill {LIMITS} --broker-list 2 --save restore.json")
    run(box, f"podstripe apply restore.json {LIMITS} --yes")
    is_restored(box, printed)


def crowd_three_brokers(box):
    run(box, f"kafka-topics.sh --create --topic archive --replica-assignment {','.join(['1:2:3'] * 12)} {AT}")
    write(box.cluster.bootstrap, "archive", 12, 2000)


def has_spread_the_archive(box):
    held = Counter(broker for (topic, _), ids in assignment(box).items() if topic == "archive" for broker in ids)
    return max(held.values()) < 12


def busy_leaders(box):
    return Counter(row.leader for (topic, _), row in partitions(box).items() if topic in TOPICS)


def crowd_the_leaders(box):
    rows = [
        dict(topic=topic, partition=id, replicas=sorted(ids))
        for (topic, id), ids in assignment(box).items()
        if topic in TOPICS
    ]
    (box.work / "crowd.json").write_text(json.dumps({"version": 1, "partitions": rows}))
    run(box, f"podstripe apply crowd.json {LIMITS} --yes")
    assert max(busy_leaders(box).values()) > 7


def has_four_replicas_of_clicks(box):
    return {len(ids) for (topic, _), ids in assignment(box).items() if topic == "clicks"} == {4}


def test_the_guide(tmp_path):
    start = {}
    steps = {
        "podstripe audit": Step(before=lambda box: start.update(assignment(box))),
        "apply plan.json\n": Step(after=reaches(lambda box: not replicas(box)[3] and is_recorded(box, 3))),
        "trial.json": Step(changes={"1m": "10s"}, after=prints("writes")),
        "--cancel": Step(before=crash_during_the_plan, after=reaches(lambda box: not is_moving(box))),
        "plan.rollback.json": Step(
            before=lambda box: run(box, f"podstripe apply plan.json {LIMITS} --yes"),
            after=reaches(lambda box: assignment(box) == start),
        ),
        "--clear-throttles": Step(before=leave_a_throttle, after=reaches(lambda box: True)),
        "add.json": Step(before=lambda box: box.cluster.add(7, "a"), after=reaches(lambda box: replicas(box)[7] >= 10)),
        "rack.json": Step(before=narrow, after=reaches(uses_rack_d)),
        "retire.json": Step(after=reaches(lambda box: not replicas(box)[3] and is_recorded(box, 3) and avoids(box, 3))),
        "--add-config": Step(after=reaches(is_cordoned)),
        "return.json": Step(after=reaches(lambda box: replicas(box)[3] >= 10 and not is_recorded(box, 3))),
        "replace.json": Step(before=replace_broker_5, after=reaches(has_replaced_broker_5)),
        "--save demote.json": Step(
            after=reaches(lambda box: replicas(box)[2] and is_recorded(box, 2) and avoids(box, 2))
        ),
        "demote.rollback.json": Step(after=restore_in_both_ways),
        "disks.json": Step(before=crowd_three_brokers, after=reaches(has_spread_the_archive)),
        "leaders.json": Step(
            before=crowd_the_leaders,
            changes={"5m": "10s"},
            after=reaches(lambda box: max(busy_leaders(box).values()) <= 7),
        ),
        "factor.json": Step(after=reaches(has_four_replicas_of_clicks)),
        "theirs.json": Step(status=1, after=prints("RACKS_NARROW")),
        "elect.json": Step(
            before=lambda box: until("the moves have ended", lambda: not is_moving(box), 180),
            after=reaches(lambda box: not replicas(box)[7]),
        ),
    }
    follow("docs/move-replicas.md", tmp_path, steps)
