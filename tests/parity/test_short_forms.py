"""Python and every JavaScript engine accept the same short forms, which give the result of the full form."""

import inspect
import json
import re
import subprocess
from functools import partial
from pathlib import Path
from typing import Any

import pytest

import podstripe

HERE = Path(__file__).parent
BROKERS = [{"id": id, "rack": "abc"[id % 3], "pod": "canary" if id > 6 else "stable"} for id in range(1, 10)]
EMPTY = podstripe.load(BROKERS, current=[])
CLUSTER = EMPTY.after(EMPTY.place([podstripe.Topic("orders", 9, 2), podstripe.Topic("bills", 9, 2)], seed=1))
TOPIC = {"name": "new", "partitions": 4, "replicationFactor": 2}
RULE = {"pod": "canary", "interval": 3}
GROUP = {"id": "billing", "topics": ["bills"]}
SEED = {"seed": 7}

Options = dict[str, Any]
# The method, the positional arguments and options of the short form, and the options of the full form.
SHORT: list[tuple[str, list[Any], Options, Options]] = [
    ("drain", [[3]], {}, {"brokerIds": [3]}),
    ("drain", [3], {"maxMoves": 1}, {"brokerIds": [3], "maxMoves": 1}),
    ("drain", ["3,4"], {}, {"brokerIds": [3, 4]}),
    ("drain", [{3, 4}], {}, {"brokerIds": [3, 4]}),
    ("drain", [None], {"rack": "a"}, {"rack": "a"}),
    ("drain", [], {"brokerIds": 3, "to": {6, 9}}, {"brokerIds": [3], "to": [6, 9]}),
    ("fill", [3], {}, {"brokerIds": [3]}),
    ("balanceLeaders", [[3]], {}, {"brokerIds": [3]}),
    ("blastRadius", [3], {}, {"brokerIds": [3]}),
    ("isolate", [], {"rules": RULE, "topics": "bills"}, {"rules": [RULE], "topics": ["bills"]}),
    ("isolate", [], {"rules": RULE, "excludeTopics": "bills"}, {"rules": [RULE], "excludeTopics": ["bills"]}),
    ("place", [TOPIC], {"excludeBrokers": 3, **SEED}, {"topics": [TOPIC], "excludeBrokers": [3], **SEED}),
    ("explain", [TOPIC], SEED, {"topics": [TOPIC], **SEED}),
    ("preflight", [], {"rules": RULE, "topics": TOPIC}, {"rules": [RULE], "topics": [TOPIC]}),
    ("addPartitions", ["bills"], {"totalPartitions": 11, **SEED}, {"topic": "bills", "partitions": 2, **SEED}),
    ("load", [], {"rules": RULE, "retiring": 3}, {"rules": [RULE], "retiring": [3]}),
    ("load", [CLUSTER.to_json()], {"rules": RULE}, {"rules": [RULE]}),
    ("load", [], {"groups": GROUP}, {"groups": [GROUP]}),
]
INVALID: list[tuple[str, list[Any], Options]] = [
    ("drain", [True], {}),
    ("drain", [1.5], {}),
    ("drain", [3], {"rack": "a"}),
    ("audit", [], {"rules": {"interval": 3}}),
    ("place", [{"new": 4}], {}),
]
CALLS = [case[:3] for case in SHORT] + INVALID


def snake(name: str) -> str:
    return re.sub("[A-Z]", lambda letter: f"_{letter[0].lower()}", name)


def in_python(method: str, positional: list[Any], options: Options) -> Any:
    keywords = {snake(name): value for name, value in options.items()}
    call = getattr(CLUSTER, snake(method), None) or partial(podstripe.load, CLUSTER)
    try:
        return json.loads(call(*positional, **keywords).to_json())
    except podstripe.PlacementError as error:
        return {"error": error.code}


@pytest.fixture(scope="module")
def expected() -> list[Any]:
    full = [in_python(method, [], options) for method, _, _, options in SHORT]
    assert [result for result in full if "error" in result] == []
    return full + [{"error": "INVALID_REQUEST"}] * len(INVALID)


def test_python(expected: list[Any]) -> None:
    assert [in_python(*call) for call in CALLS] == expected


@pytest.mark.parametrize("package", ["podstripe", "podstripe-node", "podstripe/worker"])
def test_javascript(package: str, expected: list[Any]) -> None:
    cases = json.dumps({"snapshot": CLUSTER.to_json(), "calls": CALLS}, default=lambda ids: {"set": sorted(ids)})
    results = json.loads(subprocess.check_output(["node", HERE / "short_forms.mjs", package, cases]))
    for call, result, wanted in zip(CALLS, results, expected, strict=True):
        assert result == wanted, call


def test_typescript_declares_every_method_with_the_same_positional_arguments() -> None:
    declarations = (HERE.parents[1] / "bindings-wasm/index.d.ts").read_text(encoding="utf-8")
    interface = declarations.partition("export interface Cluster {")[2].partition("\n}")[0]
    declared = {
        (snake(name), *(snake(each) for each in re.findall(r"(?:^|,)\s*(\w+)\??:", parameters) if each != "options"))
        for name, parameters in re.findall(r"^  (\w+)\((.*?)\): ", interface, re.M | re.S)
    }
    for name, method in inspect.getmembers(CLUSTER, inspect.ismethod):
        positional = [it.name for it in inspect.signature(method).parameters.values() if it.kind != it.KEYWORD_ONLY]
        assert name.startswith("_") or (name, *positional) in declared
