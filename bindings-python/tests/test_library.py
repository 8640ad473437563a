"""What people expect of a Python library's objects: they are inputs too, and can be copied, compared and kept."""

from __future__ import annotations

import ast
import copy
import doctest
import importlib
import inspect
import pickle
import pkgutil
import pydoc
from collections.abc import Sequence
from math import isnan
from pathlib import Path
from typing import Any

import numpy
import pytest

import podstripe
from podstripe import Broker, Canary, Placement, Share, Topic

BROKERS = [Broker(id, rack="abc"[id % 3], pod="canary" if id > 3 else "stable") for id in range(1, 7)]
CANARY = Canary("canary", interval=10)


def placed(seed: int = 1) -> Placement:
    return podstripe.place(BROKERS, [Topic("orders", 20, 3), Topic("bills", 4, 2)], canary=CANARY, seed=seed)


def test_a_placement_is_taken_wherever_topics_are() -> None:
    as_object = podstripe.audit(BROKERS, placed(), canary=CANARY)
    assert as_object == podstripe.audit(BROKERS, placed().to_json(), canary=CANARY)
    assert podstripe.diff(placed(), placed()).summary.unchanged == 24
    assert podstripe.isolate(BROKERS, placed(), canary=CANARY).plan.partitions == ()


def test_answers_are_taken_as_they_are() -> None:
    text = podstripe.convert(placed().to_reassignment_json(), "describe")
    document = podstripe.parse(text)
    assert podstripe.audit(BROKERS, document) == podstripe.audit(BROKERS, text)
    generated = podstripe.generate(BROKERS, document, canary=CANARY, seed=2)
    assert podstripe.diff(document, generated) == podstripe.diff(document, generated.proposed)
    moved = podstripe.change_replication_factor(BROKERS, document, 2, canary=CANARY, allow_fewer_replicas=True)
    assert podstripe.validate(moved, brokers=BROKERS) == podstripe.validate(moved.plan, brokers=BROKERS)
    with pytest.raises(podstripe.UnexpectedFormatError, match=r"brokers: the input contains .*; expected brokers"):
        podstripe.audit(document, document)


def test_log_directories_are_taken_as_parse_answers_them() -> None:
    data = Path(__file__).parents[2] / "examples/data/kafka-4.4"
    sizes, current = podstripe.parse(data / "log-dirs.txt"), data / "describe.txt"
    brokers = data / "list-endpoints.txt"
    assert sizes.log_dirs is not None
    for log_dirs in (sizes, sizes.log_dirs):
        found = podstripe.blast_radius(current, brokers=brokers, broker_ids=[1], log_dirs=log_dirs)
        assert found == podstripe.blast_radius(current, brokers=brokers, broker_ids=[1], log_dirs=data / "log-dirs.txt")
        assert podstripe.find_strays(current, log_dirs) == podstripe.find_strays(current, data / "log-dirs.txt")
    with pytest.raises(
        podstripe.UnexpectedFormatError, match=r"log_dirs: the input contains .*; expected log directories"
    ):
        podstripe.find_strays(current, podstripe.parse(current))


@pytest.mark.parametrize("copied", [copy.copy, copy.deepcopy, lambda it: pickle.loads(pickle.dumps(it))])
def test_placements_can_be_copied_and_compared(copied: Any) -> None:
    for it in (placed(), placed().topics["bills"], placed().topics["bills"].flat):
        again = copied(it)
        assert type(again) is type(it) and again == it and hash(again) == hash(it)
    assert placed() != placed(seed=2)


def test_the_buffer_is_a_sequence() -> None:
    flat = placed().topics["orders"].flat
    ids = list(flat)
    assert isinstance(flat, Sequence)
    assert (flat[0], flat[-1], list(flat[3:6])) == (ids[0], ids[-1], ids[3:6])
    assert (flat.count(4), flat.index(ids[5]), 7 in flat) == (ids.count(4), ids.index(ids[5]), False)
    with pytest.raises(IndexError):
        flat[60]
    with pytest.raises(ValueError, match="broker 7 has no replica"):
        flat.index(7)


def test_numpys_values_are_taken_for_what_they_are() -> None:
    fenced = Broker(numpy.int64(1), None, fenced=numpy.bool_(True))  # type: ignore[arg-type]
    with pytest.raises(podstripe.InvalidReplicationFactorError, match="fenced"):
        podstripe.place([fenced], [Topic("t", 1, 1)])
    of_array = podstripe.blast_radius(placed(), broker_ids=numpy.array([4, 5]))
    assert of_array == podstripe.blast_radius(placed(), broker_ids=[4, 5])
    with pytest.raises(podstripe.InvalidRequestError, match=r"got 1\.5"):
        podstripe.blast_radius(placed(), broker_ids=numpy.array([1.5]))


def test_every_plan_writes_the_file_of_kafka_s_tool() -> None:
    text = placed().to_reassignment_json()
    plan = podstripe.parse(text).plan
    assert plan is not None and plan.to_reassignment_json() == text
    assert podstripe.parse(plan.to_json()).plan == plan
    generated = podstripe.generate(BROKERS, placed(), seed=2, canary={"interval": 0})
    assert generated.to_reassignment_json() == podstripe.convert(
        podstripe.generate_text(BROKERS, placed(), seed=2, canary={"interval": 0}), "reassignment", half="proposed"
    )
    moved = podstripe.drain(BROKERS, placed(), broker_ids=[1], partial=True, canary={"interval": 0})
    for answer in (moved, podstripe.rollback(placed(), moved), podstripe.batches(placed(), moved).batches[0]):
        written = answer.to_reassignment_json()
        assert podstripe.diff(written, answer.plan.to_json()).summary.unchanged == len(answer.plan.partitions)
        # The origin follows the text that Kafka's tool would print.
        assert written.startswith(podstripe.convert(written, "reassignment")[:-1] + ',"podstripeOrigin":')


def test_an_empty_plan_is_written_too() -> None:
    nothing = podstripe.isolate(BROKERS, placed(), canary=CANARY)
    assert nothing.to_reassignment_json() == '{"version":1,"partitions":[]}'
    assert nothing.plan.to_json() == '{"version":1,"partitions":[]}'


def test_help_lists_the_options_that_calls_share() -> None:
    assert "max_moves: 'int | None' = None" in pydoc.plain(pydoc.render_doc(podstripe.isolate))
    options = {name: inspect.signature(getattr(podstripe, name)).parameters for name in ("generate", "generate_text")}
    shared = dict(options["generate_text"])
    assert shared.pop("allow_errors") and options["generate"] == shared
    assert "`racks` and `pods` are keyed by broker id" in pydoc.plain(pydoc.render_doc(podstripe.read_brokers))


def test_what_a_call_requires_goes_by_position_in_one_order() -> None:
    order = ["brokers", "current", "plan"]
    for name in podstripe.__all__:
        call = getattr(podstripe, name)
        if not inspect.isfunction(call):
            continue
        own = [each.name for each in inspect.signature(call).parameters.values() if each.kind is not each.KEYWORD_ONLY]
        shared = [each for each in own if each in order]
        assert shared == sorted(shared, key=order.index), name


def test_the_examples_of_all_docstrings_run() -> None:
    names = [module.name for module in pkgutil.iter_modules(podstripe.__path__) if module.name.startswith("_")]
    ran = [doctest.testmod(importlib.import_module(f"podstripe.{name}")) for name in names if name != "__main__"]
    assert sum(each.failed for each in ran) == 0
    undocumented = [name for name in podstripe.__all__ if not getattr(podstripe, name).__doc__]
    assert undocumented == []


def test_the_stub_names_what_the_package_has() -> None:
    stub = ast.parse(Path(podstripe.__file__).with_suffix(".pyi").read_text(encoding="utf-8"))
    imports = [each for each in stub.body if isinstance(each, ast.ImportFrom)]
    assert {alias.name: each.module for each in imports for alias in each.names} == podstripe._HOMES  # type: ignore[attr-defined]
    with pytest.raises(AttributeError, match="module 'podstripe' has no attribute 'plaice'"):
        podstripe.plaice  # type: ignore[attr-defined]  # noqa: B018


def test_a_share_is_a_number_too() -> None:
    assert Share(1, 4, "25").fraction == 0.25
    assert isnan(Share(0, 0, "0").fraction)


def test_the_package_has_its_version_and_shadows_nothing() -> None:
    import builtins
    from importlib.metadata import version

    assert podstripe.__version__ == version("podstripe")
    assert not set(podstripe.__all__) & set(dir(builtins))
