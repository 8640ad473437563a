"""A fact that an input holds reaches every call, whichever way the input is passed."""

import json
import subprocess
import sys
from functools import cache, partial
from pathlib import Path
from typing import get_args

import pytest
from evaluate import evaluate, observe, snake_case
from facts import FACTS, FIELDS
from sources import SOURCES, WITHOUT_FACTS
from ways import arguments, ways

import podstripe
from podstripe.typing import ReadableFormat

HERE = Path(__file__).parent
FLAGS = {"brokers": "--brokers", "current": "--current", "logDirs": "--log-dirs", "pods": "--pods", "racks": "--racks"}
each_source = pytest.mark.parametrize("name", SOURCES)


@cache
def observed(engine):
    cells = {name: {"source": source.content, "ways": ways(source)} for name, source in SOURCES.items()}
    if engine == "python":
        return {
            name: {way: observe(it, cell["source"]) for way, it in cell["ways"].items()} for name, cell in cells.items()
        }
    return json.loads(
        subprocess.check_output(["node", HERE / "evaluate.mjs", engine], input=json.dumps(cells), text=True)
    )


@each_source
@pytest.mark.parametrize("engine", ["python", "podstripe", "podstripe-node"])
def test_every_cell_keeps_its_fact(engine, name):
    lost = {
        way: cluster.get("error") or [fact for fact in SOURCES[name].facts.split(", ") if not FACTS[fact](cluster)]
        for way, cluster in observed(engine)[name].items()
    }
    assert {way: facts for way, facts in lost.items() if facts} == {}


def test_no_fact_holds_without_its_source():
    bare = observe(ways(SOURCES["log-dirs"])["last input"], SOURCES["log-dirs"].content)
    assert [fact for fact, holds in FACTS.items() if holds(bare)] == ["replicas", "size"]


def outcome(place):
    """Returns a placement as JSON, or the fact that it lacks."""
    try:
        return place().to_json()
    except (podstripe.RacksUnknownError, podstripe.RuleUnknownError) as error:
        return error.code


@each_source
def test_a_function_answers_as_the_loaded_cluster_does(name):
    source = SOURCES[name]
    for argument, given in arguments(source).items():
        given = snake_case(evaluate(given, source.content))
        if argument in ("brokers", "current", "logDirs"):
            assert (
                podstripe.audit(**{"brokers": None, "current": None} | given).to_json()
                == podstripe.load(**given).audit().to_json()
            ), argument
        if argument in ("brokers", "current"):
            topics = [podstripe.Topic("new", 4, 2)]
            function = partial(podstripe.place, topics=topics, seed=1, **{"brokers": None} | given)
            method = partial(podstripe.load(**given).place, topics, seed=1)
            assert outcome(function) == outcome(method), argument
            if not outcome(method).startswith("{"):
                waived = {"require_racks": False, "canary": podstripe.Canary("canary", 0)}
                assert function(**waived).to_json() == method(**waived).to_json(), argument


@pytest.mark.parametrize("name", [name for name, source in SOURCES.items() if source.format and source.arguments])
@pytest.mark.exhaustive
def test_the_command_answers_as_the_loaded_cluster_does(name, tmp_path):
    source = SOURCES[name]
    for argument, given in arguments(source).items():
        if argument not in FLAGS:
            continue
        given, command = evaluate(given, source.content), [sys.executable, "-m", "podstripe", "audit", "--json"]
        if argument in ("logDirs", "pods", "racks") and "current" not in given:
            given["current"] = source.content
        for field, text in given.items():
            (tmp_path / field).write_text(text)
            command += [FLAGS[field], field]
        ended = subprocess.run(
            [*command, "--ignore-unknown-pod"], cwd=tmp_path, capture_output=True, text=True, check=False
        )
        assert ended.returncode in (0, 1), ended.stderr
        printed, expected = json.loads(ended.stdout), json.loads(podstripe.load(**snake_case(given)).audit().to_json())
        for field in ("isolation", "health", "counts", "verdict"):
            assert printed[field] == expected[field], (argument, field)


def test_every_format_is_in_the_matrix():
    formats = {name: source.format for name, source in SOURCES.items() if source.format}
    assert {name: podstripe.parse(SOURCES[name].content).format for name in formats} == formats
    assert {*formats.values(), *WITHOUT_FACTS} == set(get_args(ReadableFormat))


def test_every_field_of_a_snapshot_is_in_the_matrix():
    schemas = json.loads((HERE.parents[1] / "docs/schemas/snapshot.schema.json").read_text())["$defs"]
    assert {name: set(schemas[name]["properties"]) for name in FIELDS} == {name: set(it) for name, it in FIELDS.items()}
    held = {fact for source in SOURCES.values() for fact in source.facts.split(", ")}
    assert held == set(FACTS) >= {fact for fields in FIELDS.values() for fact in fields.values() if fact}
