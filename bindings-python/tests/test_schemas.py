"""Recorded results and stored snapshots validate against the published schemas."""

import json
from pathlib import Path

import pytest
from jsonschema import Draft202012Validator

import podstripe

ROOT = Path(__file__).parents[2]
ROWS = [json.loads(line) for line in (ROOT / "tests/answers/table.jsonl").read_bytes().splitlines()]
# toClientCall returns JSON as text, which the table stores parsed.
for recorded in ROWS:
    if recorded["call"] == "toClientCall" and "answer" in recorded:
        recorded["answer"] = json.dumps(recorded["answer"])
# The table has no result of readBrokers.
BROKERS = podstripe.read_brokers((ROOT / "examples/data/kafka-4.4/list-endpoints.txt").read_text())
ROWS.append({"call": "readBrokers", "answer": json.loads(BROKERS.to_json())})


def closed(name):
    """Loads a schema and forbids unlisted fields, which the published one allows for later releases."""
    schema = json.loads((ROOT / f"docs/schemas/{name}.schema.json").read_bytes())
    Draft202012Validator.check_schema(schema)
    for definition in schema["$defs"].values():
        if "properties" in definition:
            definition["additionalProperties"] = False
    return schema


RESULTS, SNAPSHOT = closed("results"), Draft202012Validator(closed("snapshot"))


def validator(schema):
    return Draft202012Validator({**schema, "$defs": RESULTS["$defs"]})


@pytest.mark.parametrize("call", RESULTS["x-calls"])
def test_recorded_results(call):
    rows = [row for row in ROWS if row["call"] == call]
    assert any("answer" in row for row in rows)
    for row in rows:
        schema = RESULTS["x-calls"][call] if "answer" in row else {"$ref": "#/$defs/ErrorDetails"}
        validator(schema).validate(row.get("answer", row.get("error")))


def test_snapshots_of_every_version():
    texts = [row["answer"] for row in ROWS if row["call"] == "snapshot" and "answer" in row]
    texts += [path.read_text() for path in (ROOT / "tests/compat").glob("stored-*/cluster.json")]
    texts.append((ROOT / "tests/compat/snapshot-2.json").read_text())
    snapshots = [json.loads(text) for text in texts]
    assert {snapshot["podstripeSnapshot"] for snapshot in snapshots} == {1, 2, 3, 5}
    for snapshot in snapshots:
        SNAPSHOT.validate(snapshot)


@pytest.mark.parametrize("change", [{"verdict": "good"}, {"load": None}, {"unlisted": 1}])
def test_a_wrong_result_is_rejected(change):
    audit = next(row["answer"] for row in ROWS if row["call"] == "audit" and "answer" in row)
    assert not validator(RESULTS["x-calls"]["audit"]).is_valid(audit | change)
