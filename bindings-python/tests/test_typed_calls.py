"""What type checkers accept, the calls accept; what they refuse, the calls refuse.

`make lint` runs mypy and pyright over this file. Both complain of a `type: ignore` that hides no error.
"""

from __future__ import annotations

import io
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any, assert_type, get_args

import numpy
import pytest

import podstripe
from podstripe import Broker, Canary, Topic
from podstripe.typing import (
    BrokersLike,
    CurrentLike,
    FindingCode,
    IdsLike,
    PlanLike,
    RemedyCall,
    Severity,
)

PLAN = '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2]}]}'
ROWS = [{"name": "orders", "partitions": [{"partition": 0, "replicas": [1, 2]}]}]
BROKERS = [Broker(1, "a"), Broker(2, "b"), Broker(3, "c")]
PLACED = podstripe.place(BROKERS, [Topic("orders", 1, 2)], seed=1)


class Node:
    """A broker of confluent-kafka."""

    def __init__(self, id: int) -> None:
        self.id = id
        self.rack = "abc"[id % 3]


class Cluster:
    """What its `describe_cluster` gives."""

    def __init__(self) -> None:
        self.nodes = [Node(1), Node(2), Node(3)]


def brokers(folder: Path) -> list[BrokersLike]:
    file = folder / "brokers.json"
    file.write_text('[{"id": 1}, {"id": 2}, {"id": 3}]')
    return [
        BROKERS,
        tuple(BROKERS),
        [{"id": 1}, {"id": 2}, {"id": 3}],
        {1: {"rack": "a"}, 2: {"rack": "b"}, 3: {}},
        {"brokers": [{"broker_id": 1}, {"broker_id": 2}, {"broker_id": 3}]},
        Cluster().nodes,
        Cluster(),
        file.read_text(),
        file,
        file.open(),
        podstripe.read_brokers(file),
        podstripe.parse(file),
    ]


def plans(folder: Path) -> list[PlanLike]:
    file = folder / "plan.json"
    file.write_text(PLAN)
    document = podstripe.parse(PLAN)
    assert document.plan is not None
    generated = podstripe.generate(BROKERS, PLAN, seed=1)
    moved = podstripe.drain(BROKERS, PLAN, broker_ids=[1])
    return [
        PLAN,
        file,
        file.open("rb"),
        io.StringIO(PLAN),
        ROWS,
        PLACED,
        document,
        document.plan,
        generated,
        generated.proposed,
        moved,
        podstripe.rollback(PLAN, moved),
        podstripe.batches(PLAN, moved).batches[0],
    ]


def test_every_input_is_taken_in_every_form(tmp_path: Path) -> None:
    for each in brokers(tmp_path):
        assert len(podstripe.audit(each, PLAN).load) == 3
    for each in brokers(tmp_path):
        assert podstripe.place(each, [Topic("t", 1, 3)], seed=1, require_racks=False).topics["t"].partitions == 1
    for plan in plans(tmp_path):
        assert podstripe.validate(plan, brokers=BROKERS).load
    for plan in plans(tmp_path):
        current: CurrentLike = plan
        assert podstripe.audit(BROKERS, current, canary=Canary("x", 0)).load


def test_answers_have_types(tmp_path: Path) -> None:
    audited = podstripe.audit(BROKERS, PLAN)
    severities: list[Severity] = [finding.severity for finding in audited.findings]
    assert audited.verdict in ("fine", "findings") and set(severities) <= {"info", "warning", "error"}
    assert podstripe.blast_radius(PLAN, broker_ids=numpy.array([1])) == podstripe.blast_radius(PLAN, broker_ids="1")


def test_codes_are_known_to_type_checkers() -> None:
    """Each is compared with a word of its type: a checker complains of any other."""
    answer = podstripe.audit([BROKERS[0]], PLAN)
    found: list[FindingCode] = [finding.code for finding in answer.findings]
    assert "UNKNOWN_BROKER" in found and answer.causes[0].code == "BROKER_NOT_REGISTERED"
    assert answer.causes[0].findings["UNKNOWN_BROKER"] == 1
    notes: list[FindingCode] = [note.code for note in podstripe.parse("log line\n" + PLAN).notes]
    assert notes == ["LINES_SKIPPED"]
    placed = podstripe.place([Broker(1)], [], seed=1, require_racks=False)
    warnings: list[FindingCode] = [warning.code for warning in placed.warnings]
    assert warnings == ["RACKS_UNKNOWN"]
    with pytest.raises(podstripe.PlacementError) as caught:
        podstripe.parse("")
    assert caught.value.code == "PARSE_ERROR"


def test_a_remedy_names_a_function() -> None:
    assert all(callable(getattr(podstripe, name)) for name in get_args(RemedyCall))
    answer = podstripe.audit(BROKERS, PLAN, replication_factor=3)
    remedies = [cause.remedy for cause in answer.causes if cause.remedy]
    assert [remedy.call for remedy in remedies] == ["change_replication_factor"]
    assert '"call":"changeReplicationFactor"' in answer.to_json()


IDS: dict[str, Callable[[], IdsLike]] = {
    "a set": lambda: {3, 1},
    "a frozen set": lambda: frozenset((3, 1)),
    "a range": lambda: range(1, 4, 2),
    "keys": lambda: {1: "a", 3: "c"}.keys(),
    "a generator": lambda: (broker.id for broker in BROKERS if broker.id != 2),
    "text": lambda: "1,3",
}


@pytest.mark.parametrize("ids", IDS.values(), ids=IDS)
def test_ids_come_in_any_collection(ids: Callable[[], IdsLike]) -> None:
    failing = podstripe.blast_radius(PLAN, brokers=BROKERS, broker_ids=ids())
    assert failing == podstripe.blast_radius(PLAN, brokers=BROKERS, broker_ids=[1, 3])
    proposed = podstripe.generate(BROKERS, PLAN, broker_ids=ids(), seed=1)
    assert proposed == podstripe.generate(BROKERS, PLAN, broker_ids=[1, 3], seed=1)


def test_a_set_is_refused_where_order_counts() -> None:
    with pytest.raises(podstripe.InvalidRequestError) as caught:
        podstripe.generate(BROKERS, PLAN, broker_ids={1, 3}, broker_order="given")
    assert str(caught.value) == (
        "broker_ids: expected a list of broker ids, because their order matters, got a set, which has no order"
    )
    with pytest.raises(podstripe.InvalidRequestError, match=r"replicas: expected a list of .*, got a set"):
        podstripe.audit(BROKERS, [{"name": "t", "partitions": [{"partition": 0, "replicas": {1, 2}}]}])
    with pytest.raises(podstripe.InvalidRequestError, match=r"^broker_ids: expected an integer .*, got -1$"):
        podstripe.blast_radius(PLAN, broker_ids={-1})


REFUSED: dict[str, Callable[[], Any]] = {
    "a number for topics": lambda: podstripe.audit(BROKERS, 42),  # type: ignore[arg-type]
    "a number for brokers": lambda: podstripe.audit(42, PLAN),  # type: ignore[arg-type]
    "a number for a plan": lambda: podstripe.validate(42),  # type: ignore[arg-type]
    "a number for log directories": lambda: podstripe.find_strays(PLAN, 42),  # type: ignore[arg-type]
    "bytes": lambda: podstripe.parse(b"1:2"),  # type: ignore[arg-type]
    "a list of numbers for topics": lambda: podstripe.diff([1], PLAN),  # type: ignore[list-item]
    "a number for the canary": lambda: podstripe.audit(BROKERS, PLAN, canary=10),  # type: ignore[arg-type]
    "an algorithm": lambda: podstripe.place(BROKERS, [], algorithm="stripe"),  # type: ignore[arg-type]
    "an option": lambda: podstripe.fix(BROKERS, PLAN, max_movs=1),  # type: ignore[arg-type]
    "an option's value": lambda: podstripe.generate_text(BROKERS, PLAN, rack_aware="no"),  # type: ignore[arg-type]
}


@pytest.mark.parametrize("call", REFUSED.values(), ids=REFUSED)
def test_what_checkers_refuse_is_refused(call: Callable[[], Any]) -> None:
    with pytest.raises(podstripe.PlacementError):
        call()


def test_objects_without_types_are_taken_too() -> None:
    nodes: Any = SimpleNamespace(nodes=[SimpleNamespace(id=1), SimpleNamespace(id=2)])
    assert podstripe.audit(nodes, PLAN).load


if TYPE_CHECKING:
    from confluent_kafka import Consumer
    from confluent_kafka.admin import AdminClient
    from kafka.admin import KafkaAdminClient

    from podstripe import kafka

    def checkers_accept_real_clients(admin: KafkaAdminClient, confluent: AdminClient, consumer: Consumer) -> None:
        kafka.read(admin)
        kafka.load(confluent, consumer=consumer)
        kafka.apply(admin, PLAN, "journal")
        kafka.apply(confluent, PLAN, "journal")  # type: ignore[arg-type]
        kafka.publish(admin)
        kafka.probe(admin, probe_client=admin)
        kafka.deploy(lambda: admin, None, "journal", probe_client=admin)
        kafka.enforce(admin, "journal")


def test_a_client_call_has_the_type_of_its_client() -> None:
    cluster = podstripe.load(BROKERS, current=ROWS)
    grown = cluster.add_partitions("orders", 1, seed=1)
    lists = [
        assert_type(PLACED.to_client_call("confluent-kafka", "create_topics"), list[dict[str, Any]]),
        assert_type(PLACED.to_client_call("aiokafka", "create_topics"), list[dict[str, Any]]),
        assert_type(grown.to_client_call("confluent-kafka", "create_partitions"), list[dict[str, Any]]),
    ]
    assert [type(each[0]) for each in lists] == [dict] * 3
    by_topic = [
        assert_type(PLACED.to_client_call("kafka-python", "create_topics"), dict[str, dict[str, Any]]),
        assert_type(grown.to_client_call("kafka-python", "create_partitions"), dict[str, dict[str, Any]]),
        assert_type(grown.to_client_call("aiokafka", "create_partitions"), dict[str, dict[str, Any]]),
    ]
    assert [type(each["orders"]) for each in by_topic] == [dict] * 3
    moves = cluster.drain(1).to_client_call("kafka-python", "alter_partition_reassignments")
    assert sorted(assert_type(moves, dict[Any, list[int]])["orders", 0]) == [2, 3]
