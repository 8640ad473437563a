"""Reassignments on their way, between disks, off a broker that is down, and off one that is in use."""

from __future__ import annotations

import json
from collections import Counter

import records
from cluster import until
from shell import Shell

INPUTS = "--brokers brokers.txt --current describe.txt --log-dirs log-dirs.txt"


def create_events(shell: Shell) -> None:
    """Three partitions with 400 KB each."""
    assignment = "1:2:3,2:3:1,4:5:6"
    shell(f"kafka-topics.sh --create --topic events --replica-assignment {assignment} --bootstrap-server $KAFKA")
    records.write(shell.cluster.bootstrap, "events", partitions=3, each=400)
    shell.wait_for_replicas()
    shell.describe()


def test_a_reassignment_in_flight_is_seen_and_its_cancellation_predicted(shell: Shell) -> None:
    create_events(shell)
    before = shell.topic("events")
    shell.plan(events={0: [4, 5, 6], 1: [2, 3, 4]})
    shell("podstripe rollback plan.json --current describe.txt > rollback.json")
    shell.start_slowly()
    shell.describe()
    in_flight = shell.topic("events")
    assert {id: (row.adding, row.removing) for id, row in in_flight.items()} == {
        0: ((4, 5, 6), (1, 2, 3)),
        1: ((4,), (1,)),
        2: ((), ()),
    }
    audit = shell.json("podstripe audit --brokers brokers.txt --current describe.txt")
    # As soon as a new preferred leader is in sync, an election could have it lead.
    codes = [code for finding in audit["findings"] if (code := finding["code"]) != "LEADERS_NOT_PREFERRED"]
    assert codes == ["REASSIGNMENT_IN_FLIGHT"] * 2
    assert audit["health"]["moving"] == 2

    # Kafka changes nothing if it is given the same plan once more, and never completes the plan back.
    again = shell.json(f"podstripe impact plan.json {INPUTS}", status=1)
    assert again["findings"][0]["code"] == "PLAN_CHANGES_NOTHING"
    assert (again["moves"]["replicaAdds"], again["moves"]["replicaContinues"]) == (0, 4)
    shell.start_slowly()
    shell.describe()
    assert {id: row.replicas for id, row in shell.topic("events").items()} == {
        id: row.replicas for id, row in in_flight.items()
    }
    back = shell.json(f"podstripe impact rollback.json {INPUTS}", status=1)
    assert {finding["code"] for finding in back["findings"]} == {"CANCEL_FIRST", "PLAN_STALE"}

    cancel = shell.json(f"podstripe impact plan.json --cancel {INPUTS}")
    assert (cancel["moves"]["replicaAdds"], cancel["moves"]["replicaRemoves"]) == (0, 4)
    assert cancel["leaders"]["forcedChanges"] == 0
    shell.reassign("--cancel")
    shell.describe()
    after = shell.topic("events")
    assert {id: (row.leader, row.replicas) for id, row in after.items()} == {
        id: (row.leader, row.replicas) for id, row in before.items()
    }
    until("the partial copies are deleted", lambda: shell.sizes("events").keys() == replicas(shell))
    shell("podstripe strays --current describe.txt --log-dirs log-dirs.txt")


def replicas(shell: Shell) -> set[tuple[int, int]]:
    """Describes the cluster, and gives the replicas of `events`, by partition and broker."""
    shell.describe()
    return {(id, broker) for id, row in shell.topic("events").items() for broker in row.replicas}


def test_a_replica_moves_between_the_directories_of_a_broker(shell: Shell) -> None:
    create_events(shell)
    # Broker 1 has two directories. Which one has the replica depends on the topics of earlier tests.
    source = shell.directory("events", 0, 1)
    (target,) = set(map(str, shell.cluster.log_dirs(1))) - {source}
    row = {"topic": "events", "partition": 0, "replicas": [1, 2, 3], "log_dirs": [target, "any", "any"]}
    (shell.folder / "plan.json").write_text(json.dumps({"version": 1, "partitions": [row]}))
    impact = shell.json(f"podstripe impact plan.json {INPUTS}")
    [move] = impact["directoryMoves"]
    assert (move["broker"], move["fromDir"], move["toDir"]) == (1, source, target)
    assert int(move["bytes"]) == shell.sizes("events")[0, 1]
    assert impact["moves"]["replicaAdds"] == 0
    shell.complete()
    shell.describe()
    assert shell.directory("events", 0, 1) == target


def test_a_replica_left_on_a_stopped_broker_is_reported_as_stray(shell: Shell) -> None:
    create_events(shell)
    shell.cluster.stop(6)
    shell.plan(events={2: [4, 5, 3]})
    shell.describe()
    size = shell.sizes("events")[2, 4]
    impact = shell.json(f"podstripe impact plan.json {INPUTS}")
    [left] = impact["straysLeft"]
    assert (left["topic"], left["partition"], left["broker"], int(left["size"])) == ("events", 2, 6, size)
    shell.complete()

    for returned in (False, True):
        if returned:
            shell.cluster.start(6)
        shell.describe()
        (shell.folder / "listing.json").write_text(json.dumps([shell.cluster.listing(6)]))
        strays = shell.json("podstripe strays --current describe.txt --log-dirs listing.json", status=1)
        # An earlier deployment may have deleted the probe's topic while this broker was down.
        [stray] = (
            row for row in strays["alreadyMoved" if returned else "strays"] if row["topic"] != "__podstripe_probe"
        )
        assert (stray["topic"], stray["partition"], stray["broker"]) == ("events", 2, 6)
        assert int(stray["size"]) >= size
    # Kafka does not list it any more, and the report says so.
    listed = shell.json("podstripe strays --current describe.txt --log-dirs log-dirs.txt")
    assert listed["strays"] == []
    assert [note["code"] for note in listed["notes"]] == ["RENAMED_LOGS_NOT_SHOWN"]


def test_leaders_are_balanced_without_a_copy(shell: Shell) -> None:
    assignment = ",".join(["1:2:3"] * 12)
    shell(f"kafka-topics.sh --create --topic orders --replica-assignment {assignment} --bootstrap-server $KAFKA")
    shell.wait_for_replicas()
    inputs = "--bootstrap-server $KAFKA --exclude-topic __consumer_offsets"
    skewed = shell.json(f"podstripe audit {inputs}")
    assert "balanceLeaders" in [cause["remedy"]["call"] for cause in skewed["causes"] if cause["remedy"]]
    shell(f"podstripe balance-leaders {inputs} --reassignment-json > plan.json")
    shell.complete()
    shell.describe()
    shell("podstripe elect --current describe.txt > elect.json")
    shell("kafka-leader-election.sh --election-type preferred --path-to-json-file elect.json --bootstrap-server $KAFKA")
    shell.describe()
    leaders = Counter(row.leader for row in shell.topic("orders").values())
    # Only these brokers have a replica.
    assert leaders == {1: 4, 2: 4, 3: 4}


def test_drain_empties_a_broker_under_load(shell: Shell) -> None:
    shell("kafka-topics.sh --create --topic orders --partitions 12 --replication-factor 3 --bootstrap-server $KAFKA")
    partitions = [("orders", id) for id in range(12)]
    with records.Writer(shell.cluster.bootstrap, partitions) as writer:
        until("every partition is written to", lambda: len(writer.written) == len(partitions))
        shell.describe()
        plan = f"podstripe drain {INPUTS} --broker-list 3 --internal-topics"
        shell(f"{plan} --reassignment-json > plan.json")
        shell.complete()
        written = writer.written.copy()
        until("writes go on", lambda: all(writer.written[id] > written[id] for id in partitions))
    assert writer.failures == []

    def hosted() -> set[int]:
        shell.describe()
        return {broker for _, broker in shell.sizes("orders")}

    until("broker 3 has deleted its logs", lambda: 3 not in hosted())
    assert all(3 not in row.replicas for row in shell.topic("orders").values())
    shell("podstripe audit --brokers brokers.txt --current describe.txt --fail-on error")
    assert records.count(shell.cluster.bootstrap, "orders", 12) == writer.written
