"""The library and the command read the same YAML."""

import json
from pathlib import Path

import pytest
from test_cli import podstripe

from podstripe import PlacementError, load, parse

BLOCK = "- id: 2\n  rack: no\n  fenced: yes\n- id: 10\n  rack: 1.10\n"
BROKERS = {
    "block": BLOCK,
    "Windows": "\ufeff" + BLOCK.replace("\n", "\r\n"),
    "old Mac": BLOCK.replace("\n", "\r"),
    "markers": f"%YAML 1.1\n--- # Brokers\n{BLOCK}...\n---\n",
    "a comment like a header": f"# id, rack\n{BLOCK}",
    "indented": "  " + BLOCK.replace("\n", "\n  "),
    "lone dashes": BLOCK.replace("- ", "-\n  "),
    "by id": "brokers:\n  2: {rack: no, fenced: on}\n  10: {rack: 1.10}",
    "merged": "- &a {id: 2, &k rack: no, fenced: true}\n- {<<: *a, id: 10, *k : 1.10, fenced: off}",
    "tagged": '- !Broker {id: !!int "2", rack: !!str no, fenced: true}\n- {id: 10, rack: 1.10}',
    "unindented brackets": "brokers: [\n{id: 2, rack: no,\nfenced: yes},\n{id: 10, rack: 1.10}\n]",
    "a comment without a space": "# Zürich €\n- {id: 2, rack: no, fenced: yes}# down\n- {id: 10, rack: '1.10'}#",
    "unindented quotes": "# Zürich €\n" + BLOCK.replace("no", '"n\\\no"'),
    "a no-break space": BLOCK.replace("id: ", "id:\xa0"),
    "JSON items": '-\n  {"id": 2, "rack": "no", "fenced": true}\n- {"id": 10, "rack": "1.10"}',
}
TOPICCTL = "meta:\n  name: 2024\nspec:\n  placement:\n    strategy: static\n    staticAssignments:\n      - [2, 10]\n"


def saved(folder: Path, text: str) -> Path:
    (path := folder / "input.yaml").write_bytes(text.encode())
    return path


@pytest.mark.parametrize("text", BROKERS.values(), ids=BROKERS)
def test_brokers_are_the_same_on_every_route(tmp_path: Path, text: str) -> None:
    path = saved(tmp_path, text)
    shown = [podstripe("convert", name, "--to", "brokers", stdin=text).out for name in (path, "-")]
    for given in (path, text, text.encode(), *shown):
        for cluster in (load(given), load(brokers=given)):
            assert [(it.id, it.rack, it.fenced) for it in cluster.brokers] == [(2, "no", True), (10, "1.10", False)]


@pytest.mark.parametrize(
    ("text", "pods"),
    [
        ("2: True\n10: 7", ["True", "7"]),
        ("2: 01\n10: ~", ["01", None]),
        ("Canary pod: [2]\nStable:\n- 10", ["Canary pod", "Stable"]),
        ("brokerSets:\n- {brokerSetId: 1, brokerIds: [2, 10]}", ["1", "1"]),
    ],
)
def test_pods_stay_as_typed(tmp_path: Path, text: str, pods: list[str | None]) -> None:
    for given in (text, saved(tmp_path, text)):
        assert [it.pod for it in load(BLOCK, pods=given).brokers] == pods
        assert [it.pod for it in load(BLOCK, given).brokers] == pods


def test_other_formats(tmp_path: Path) -> None:
    assert [(it.topic, it.replicas) for it in parse(TOPICCTL).plan.partitions] == [("2024", (2, 10))]
    cluster = load(BLOCK, pods={"canary": [10]}, canary={"pod": "canary", "interval": 4})
    snapshot = "".join(f"{key}: {json.dumps(it)}\n" for key, it in json.loads(cluster.to_json()).items())
    assert load(snapshot).to_json() == load(saved(tmp_path, snapshot)).to_json() == cluster.to_json()


@pytest.mark.parametrize(
    ("text", "kind"),
    [('[{"id": 1},]', "brokers"), ("partitions:\n- {topic: t, partition: 0, replicas: [1]}", "reassignment")],
)
def test_broken_json_and_plans_are_yaml_only_by_name(tmp_path: Path, text: str, kind: str) -> None:
    assert parse(saved(tmp_path, text)).format == kind
    with pytest.raises(PlacementError):
        parse(text)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("- id: 1\n  id: 2", "line 2: not valid YAML: the key id is given twice"),
        ("- id: 010", 'got "010"'),
        ("- id: !env ID", "custom tags"),
        ("- id: 1\n---\n- id: 2", "expected one YAML document, found 2"),
        ("brokers: [\nid: 1\nrack: a", "not valid YAML"),
        pytest.param("- id: 1\n" * 140_000, "too large", id="large"),
    ],
)
def test_errors(tmp_path: Path, text: str, message: str) -> None:
    for given in (text, path := saved(tmp_path, text)):
        with pytest.raises(PlacementError, match=message):
            load(given)
    ended = podstripe("show", path)
    assert ended.code == 2 and message in ended.err and path.name in ended.err
