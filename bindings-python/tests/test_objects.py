"""Answers as Python objects: what core's JSON says, made when it is looked at, then kept."""

from __future__ import annotations

import copy
import dataclasses
import gc
import json
import pickle
import signal
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from types import FrameType
from typing import Any, Literal, get_args, get_origin, get_type_hints

import pytest
from advice_words import in_python

import podstripe
from podstripe import Broker, Finding, PlanPartition, Topic, _native

TABLE = [
    json.loads(line)
    for line in (Path(__file__).parents[2] / "tests/answers/table.jsonl").read_text(encoding="utf-8").splitlines()
]
CALLS = ("audit", "blastRadius", "diff", "explain", "generate", "parse", "preflight", "readMetadata", "validate")
DATA = [row for row in TABLE if row["call"] in CALLS and "answer" in row]


def camel(name: str) -> str:
    first, *others = name.rstrip("_").split("_")
    return first + "".join(part.capitalize() for part in others)


def words_of(hint: Any) -> tuple[Any, ...]:
    """The words that a type allows; none if it allows any."""
    if get_origin(hint) is Literal:
        return get_args(hint)
    return tuple(word for part in get_args(hint) for word in words_of(part))


@cache
def words_of_fields(cls: type) -> dict[str, tuple[Any, ...]]:
    return {name: words for name, hint in get_type_hints(cls).items() if (words := words_of(hint))}


def assert_says(value: Any, stated: Any) -> None:
    """The value is what JSON states; what JSON leaves out has its default."""
    if dataclasses.is_dataclass(value):
        left = dict(stated)
        cls: Any = type(value)
        for name, words in words_of_fields(cls).items():
            own = getattr(value, name)
            if isinstance(own, str):
                assert own in words
            elif own and isinstance(next(iter(own)), str):
                assert set(own) <= set(words)
        for field in dataclasses.fields(value):
            # In camelCase, or in Kafka's own spelling.
            key = field.name if field.name in left else camel(field.name)
            own = getattr(value, field.name)
            if key in left:
                # A call goes by the name that it has in Python.
                assert_says(camel(own) if key == "call" else own, left.pop(key))
            else:
                assert own == field.default
        # A size is an integer in Python, and needs no second field.
        assert all(key.endswith("Number") and not key.lower().count("percent") for key in left), left
    elif isinstance(stated, list):
        assert isinstance(value, tuple) and len(value) == len(stated)
        for own, item in zip(value, stated, strict=True):
            assert_says(own, item)
    elif isinstance(stated, dict):
        assert isinstance(value, dict) and [str(key) for key in value] == list(stated)
        for own, item in zip(value.values(), stated.values(), strict=True):
            assert_says(own, item)
    elif isinstance(value, int) and isinstance(stated, str):
        assert str(value) == stated, "64 bits, which JSON carries as text"
    elif isinstance(value, float):
        assert value == stated, "JSON writes a whole percentage without a fraction"
    elif isinstance(stated, str):
        assert value == in_python(stated) and type(value) is str
    else:
        assert value == stated and type(value) is type(stated)


@pytest.mark.parametrize("row", DATA, ids=lambda row: row["name"])
def test_objects_say_what_json_says(row: dict[str, Any]) -> None:
    answer = _native.call(row["call"], *row["arguments"])
    assert_says(answer, row["answer"])
    assert json.loads(answer.to_json()) == row["answer"]


BROKERS = [Broker(id, f"rack-{id % 3}") for id in range(6)]


def found_many(count: int) -> podstripe.Audit:
    """As many findings as partitions: each has a broker that is not registered."""
    partitions = [{"partition": id, "replicas": [0, 99]} for id in range(count)]
    return podstripe.audit(BROKERS, [{"name": "t", "partitions": partitions}])


def findings_alive() -> int:
    return sum(isinstance(each, Finding) for each in gc.get_objects())


def test_rows_are_made_when_they_are_looked_at_and_then_kept() -> None:
    before = findings_alive()
    audited = found_many(100)
    assert findings_alive() == before, "nobody has looked yet"
    findings = audited.findings
    assert isinstance(findings, tuple) and len(findings) > 100
    assert findings_alive() == before + len(findings)
    assert audited.findings is findings
    assert findings_alive() == before + len(findings)
    # The other lists are still as they were.
    assert isinstance(vars(audited)["load"], _native.Rows)


def test_rows_below_rows_wait_too() -> None:
    document = podstripe.parse(podstripe.place(BROKERS, [Topic("t", 20, 3)], seed=1).to_reassignment_json())
    assert document.plan is not None and document.plan is document.plan
    before = sum(isinstance(each, PlanPartition) for each in gc.get_objects())
    assert document.plan.partitions[19] is document.plan.partitions[19]
    assert sum(isinstance(each, PlanPartition) for each in gc.get_objects()) == before + 20


def test_a_placement_s_parts_are_made_once() -> None:
    topics = [Topic("a", 20, 3), Topic("b", 20, 9)]
    placed = podstripe.place(BROKERS, topics, canary={"pod": "x", "interval": 5}, seed=1, errors="report")
    for name in ("topics", "errors", "warnings", "load"):
        part = getattr(placed, name)
        assert part and getattr(placed, name) is part
    topic = placed.topics["a"]
    assert placed.topics["a"] is topic
    for name in ("replicas", "specs", "exposure"):
        assert getattr(topic, name) is getattr(topic, name)
    assert topic.replicas[7] is topic.replicas[7]


def test_answers_can_be_copied_and_sent_to_another_process() -> None:
    for looked_at in (False, True):
        audited = found_many(3)
        if looked_at:
            assert audited.findings
        text = audited.to_json()
        for again in (copy.copy(audited), copy.deepcopy(audited), pickle.loads(pickle.dumps(audited))):
            assert again == audited and again.to_json() == text
        assert audited.findings == found_many(3).findings
        assert dataclasses.replace(audited, verdict="fine").findings is audited.findings
    topic = podstripe.parse("Topic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n").topics
    assert topic is not None and pickle.loads(pickle.dumps(topic)) == topic


def test_answers_are_plain_dataclasses_of_tuples() -> None:
    audited = found_many(2)
    plain = json.loads(json.dumps(dataclasses.asdict(audited)))
    assert [finding["code"] for finding in plain["findings"]] == [finding.code for finding in audited.findings]
    assert hash(audited.findings) == hash(found_many(2).findings)
    match audited.findings:
        case [Finding(code="UNKNOWN_BROKER"), *_]:
            pass
        case others:
            pytest.fail(f"{others}")


def test_other_threads_run_while_the_core_works() -> None:
    """With threads switched as good as never, another one gets in only where the lock is given away."""
    text = podstripe.place(BROKERS, [Topic("t", 50_000, 3)], seed=1).to_reassignment_json()
    interval = sys.getswitchinterval()
    try:
        for _ in range(100):
            go, ran = threading.Lock(), threading.Event()
            go.acquire()
            thread = threading.Thread(target=lambda go=go, ran=ran: go.acquire() and ran.set())
            thread.start()
            sys.setswitchinterval(1000)
            go.release()
            podstripe.parse(text)
            was_in = ran.is_set()
            sys.setswitchinterval(interval)
            thread.join()
            if was_in:
                return
    finally:
        sys.setswitchinterval(interval)
    pytest.fail("the lock was held all the time")


class Stopped(Exception):
    """What the signal raises."""


@contextmanager
def stopped_soon() -> Iterator[None]:
    """Within, an alarm goes off. It is looked at by Python code, of which none runs in the calls, or by the calls."""

    def stop(_: int, __: FrameType | None) -> None:
        raise Stopped

    before = signal.signal(signal.SIGALRM, stop)
    gc.collect()
    gc.disable()  # what the collector calls would swallow the exception
    try:
        with pytest.raises(Stopped):
            signal.setitimer(signal.ITIMER_REAL, 0.01)
            yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)
        signal.signal(signal.SIGALRM, before)
        gc.enable()


def test_a_signal_stops_the_making_of_objects() -> None:
    topic = podstripe.place(BROKERS, [Topic("t", 500_000, 3)], seed=1).topics["t"]
    with stopped_soon():
        assert topic.replicas is None, "the alarm came while they were made"
    assert len(topic.replicas) == 500_000, "and they can be had afterwards"


def test_a_signal_stops_the_reading_of_objects() -> None:
    partitions = tuple(PlanPartition("t", id, (1, 2, 3)) for id in range(200_000))
    with stopped_soon():
        assert podstripe.validate(podstripe.Plan(partitions)) is None, "the alarm came while they were read"


def test_answers_are_read_without_their_objects() -> None:
    """What a call answered is an input of the next one as it is: no partition becomes an object on the way."""
    placed = podstripe.place(BROKERS, [Topic("t", 100, 3)], seed=1)
    document = podstripe.parse(placed.to_reassignment_json())
    generated = podstripe.generate(BROKERS, document, seed=2)
    before = partitions_alive()
    compared = podstripe.diff(document, generated)
    assert compared.summary.partitions == 100
    assert podstripe.validate(generated.proposed, current=document).verdict
    assert generated.to_reassignment_json() == generated.proposed.to_reassignment_json()
    assert partitions_alive() == before, "nobody has looked yet"
    assert len(generated.proposed.partitions) == 100 and partitions_alive() == before + 100
    assert podstripe.diff(document, generated) == compared, "the objects say the same"


def partitions_alive() -> int:
    return sum(isinstance(each, PlanPartition) for each in gc.get_objects())
