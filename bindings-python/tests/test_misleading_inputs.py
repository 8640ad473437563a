"""Inputs that could pass for a whole, healthy Kafka cluster, and files that hold several outputs."""

from __future__ import annotations

import json
import pickle
from pathlib import Path
from typing import Any

import pytest
from test_cli import podstripe

from podstripe import Cluster, InvalidRequestError, Topic, UnexpectedFormatError, convert, load, parse

DATA = Path(__file__).parents[2] / "examples/data"
BROKERS = [{"id": id, "rack": "abc"[id % 3]} for id in range(1, 7)]
ORDERS = {"partition": 0, "leader": 1, "replicas": [1, 2, 3], "isr": [1, 2, 3]}


def example(name: str) -> str:
    return (DATA / name if "/" in name else DATA / "kafka-4.4" / name).read_text()


def messages(result: Any, code: str) -> str:
    return " ".join(it.message for it in (*result.notes, *getattr(result, "findings", ())) if it.code == code)


def describe(*names: str, configs: str = "") -> str:
    return "".join(
        f"Topic: {name}\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: {configs}\n"
        f"\tTopic: {name}\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n"
        for name in names
    )


def kcat(subject: str = "all topics", name: str = "orders", error: str = "") -> str:
    brokers = "".join(f"  broker {id} at k{id}:9092\n" for id in range(1, 7))
    return (
        f"Metadata for {subject} (from broker 1: k1:9092/1):\n 6 brokers:\n{brokers} {1 + bool(error)} topics:\n"
        f'  topic "{name}" with 1 partitions:\n    partition 0, leader 1, replicas: 1,2,3, isrs: 1,2,3\n'
    ) + (error and f'  topic "refunds" with 0 partitions: {error}\n')


def copies(cluster: Cluster) -> list[Cluster]:
    return [cluster, pickle.loads(pickle.dumps(cluster)), load(cluster.to_json())]


LEADERLESS = "Broker: Leader not available (try again)"
FAILED_TOPICS = {
    "kcat": kcat(error=LEADERLESS),
    "parsed": parse(kcat(error=LEADERLESS)),
    "converted": convert(kcat(error=LEADERLESS), to="describe"),
    "kcat-json": json.dumps(
        {
            "controllerid": 1,
            "brokers": [{"id": 1}],
            "topics": [{"topic": "refunds", "error": LEADERLESS, "partitions": []}],
        }
    ),
    "kafka-python": [{"name": "refunds", "error_code": 5, "partitions": []}],
    "confluent-kafka": {"topics": {"refunds": {"topic": "refunds", "error": Exception(), "partitions": {}}}},
    "redpanda-console": {"topics": [{"topicName": "refunds", "error": "not authorized", "partitions": []}]},
    "kafka-ui": {"pageCount": 1, "topics": [{"name": "refunds", "partitionCount": 0, "partitions": []}]},
}


@pytest.mark.parametrize("source", FAILED_TOPICS)
def test_a_topic_without_partitions_makes_the_view_partial(source: str) -> None:
    for cluster in copies(load(describe("orders"), FAILED_TOPICS[source], brokers=BROKERS)):
        for result in (cluster.audit(), cluster.drain([3], new_brokers=[6])):
            assert messages(result, "PARTIAL_VIEW")
            assert "refunds" in messages(result, "PARTIAL_VIEW") + messages(result, "NOT_READ")


def test_a_topic_that_does_not_exist_hides_nothing() -> None:
    cluster = load(brokers=BROKERS, current=kcat(error="Broker: Unknown topic or partition"))
    assert not messages(cluster.audit(), "PARTIAL_VIEW")


def test_a_listing_without_consumer_offsets_looks_filtered() -> None:
    for cluster in copies(load(brokers=BROKERS, current=describe("orders"))):
        for result in (cluster.drain([3]), cluster.rollout(), cluster.can_restart(3)):
            assert "lacks __consumer_offsets" in messages(result, "PARTIAL_VIEW")
        for result in (cluster.drain([3], topics=["orders"]), cluster.audit(), cluster.rebalance()):
            assert not messages(result, "PARTIAL_VIEW")


@pytest.mark.parametrize(
    "current",
    [
        describe("orders", "__consumer_offsets"),
        kcat(),
        [{"name": "orders", "partitions": [ORDERS]}],
        example("cluster.json"),
    ],
    ids=["describe", "kcat", "objects", "snapshot"],
)
def test_a_whole_listing_does_not(current: Any) -> None:
    for cluster in copies(load(brokers=BROKERS, current=current)):
        assert "__consumer_offsets" not in messages(cluster.drain([3]), "PARTIAL_VIEW")


def test_a_plan_does_not_replace_the_other_partitions(tmp_path: Path) -> None:
    cluster = load(example("snapshot.json"))
    drained, placed = cluster.drain([0]), cluster.place([Topic("new", 2, 3)])
    text = drained.to_reassignment_json()
    for plan in (drained, drained.to_json(), text, json.loads(text), parse(text), placed, placed.to_json()):
        with pytest.raises(InvalidRequestError, match=r"this is a plan, and would hide \d+ other partitions"):
            load(cluster, current=plan)
    (tmp_path / "plan.json").write_text(text)
    ended = podstripe("audit", "--snapshot", DATA / "kafka-4.4/snapshot.json", "--current", tmp_path / "plan.json")
    assert ended.code == 2 and "validate or impact" in ended.err


def test_a_plan_that_is_in_effect_changes_nothing() -> None:
    cluster = load(example("snapshot.json"))
    rollback = cluster.rollback(cluster.drain([0])).to_reassignment_json()
    assert load(cluster, current=rollback).audit().health == cluster.audit().health


REDPANDA = {
    "console": [
        {"clusterInfo": {"kafkaVersion": "Redpanda v25.3.1", "brokers": [{"brokerId": 1, "address": "r1"}]}},
        describe("orders"),
    ],
    "rpk": [example("other-tools/rpk-cluster-info.txt"), describe("orders")],
    "rpk in a session": [describe("orders") + example("other-tools/rpk-cluster-info.txt")],
    "client": [{"clusterId": "redpanda.6b1f", "brokers": BROKERS}, describe("orders")],
    "configs": [BROKERS, describe("orders", configs="redpanda.remote.delete=true")],
    "topic": [kcat(name="_redpanda.audit_log")],
}


@pytest.mark.parametrize("source", REDPANDA)
def test_redpanda_is_named(source: str) -> None:
    cluster = load(*REDPANDA[source])
    parsed = [parse(it if isinstance(it, str) else json.dumps(it)) for it in REDPANDA[source]]
    for copy in (*copies(cluster), load(cluster.to_json(redact=True)), load(*parsed)):
        found = [it for it in copy.blast_radius(broker_ids=[1, 2]).findings if it.code == "NOT_KAFKA"]
        assert [it.severity for it in found] == ["warning"]


def test_rpk_alone_does_not_show_redpanda() -> None:
    text = example("other-tools/rpk-cluster-info.txt").replace("redpanda.6b1f", "5L6g3nShT-eMCtK--X86sw")
    assert not messages(load(text), "NOT_KAFKA")


def test_the_output_of_generate_is_both_the_plan_and_the_current_assignment() -> None:
    text = example("generate.txt")
    cluster = load(brokers=example("list-endpoints.txt"), current=text)
    for call in (cluster.validate, cluster.impact, cluster.batches, cluster.rollback, cluster.diff):
        assert call(text).to_json() == call(text, half="proposed").to_json()
    # Once the plan has run, either half may be meant.
    with pytest.raises(UnexpectedFormatError, match="two plans"):
        cluster.after(text).validate(text)


@pytest.mark.parametrize("prompt", ["", "$ kafka-topics.sh --describe\n"])
@pytest.mark.parametrize(
    "name",
    [
        *(
            "describe.txt",
            "kcat.txt",
            "kcat.json",
            "list-endpoints.txt",
            "list.txt",
            "list-running.txt",
            "log-dirs.txt",
        ),
        *(f"other-tools/{name}" for name in ("api-versions.txt", "rpk-cluster-info.txt")),
        *(f"other-tools/cruise-control-{name}.json" for name in ("load", "state")),
    ],
)
def test_two_runs_of_a_tool_load_as_two_inputs_do(name: str, prompt: str) -> None:
    text = example(name).rstrip() + "\n"
    stated = [json.loads(it.to_json()) | {"source": None} for it in (load(2 * (prompt + text)), load(text, text))]
    assert stated[0] | {"podstripeSnapshot": 1} == stated[1] | {"podstripeSnapshot": 1}


def test_runs_for_different_topics_and_brokers_add_up() -> None:
    def sizes(broker: int) -> str:
        log = {"partition": "a-0", "size": 1, "offsetLag": 0, "isFuture": False}
        listing = {"version": 1, "brokers": [{"broker": broker, "logDirs": [{"logDir": "/d", "partitions": [log]}]}]}
        return f"Querying brokers for log directories information\n{json.dumps(listing)}\n"

    summary = load(describe("a") + sizes(1) + describe("b") + sizes(2) + sizes(3)).summary
    assert (summary.topics, summary.sizes) == (2, 3)
    assert load(brokers=BROKERS, current=describe("a"), log_dirs=sizes(1) + sizes(2)).summary.sizes == 2
    filtered = load(brokers=BROKERS, current=kcat("a", "a") + kcat("b", "b"))
    assert filtered.summary.topics == 2 and messages(filtered.drain([3]), "PARTIAL_VIEW")
    assert load(sizes(1) + example("other-tools/zookeeper.txt")).summary.topics


def test_the_later_of_two_runs_wins_with_a_warning() -> None:
    later = "$ kafka-topics --describe --under-replicated-partitions\n"
    later += "\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2\n"
    audit = load(brokers=BROKERS, current=describe("a") + later).audit()
    assert audit.health.under_replicated == 1 and messages(audit, "INPUTS_CONFLICT")
