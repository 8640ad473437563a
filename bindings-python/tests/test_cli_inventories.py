"""The command reads YAML and spreadsheet files, and reports problems with its input."""

import json

import pytest
from test_cli import KAFKA, podstripe

from podstripe.cli.framework.cluster import ClusterOptions
from podstripe.cli.framework.groups import call
from podstripe.cli.framework.run import Run

POOL = "kind: KafkaNodePool\nmetadata:\n  name: %s\nspec:\n  roles: [%s]\nstatus:\n  nodeIds: [%d]\n"


def load(**options):
    return call(ClusterOptions, options).load(Run(), "place")


@pytest.mark.parametrize("suffix", [".yaml", ""])
@pytest.mark.parametrize(
    "pods",
    [
        "stable: [1]\n'2': [2]",
        "# Pods\n1: stable\n2: 2",
        "---\n".join(POOL % pool for pool in [("stable", "broker", 1), ("2", "broker", 2), ("c", "controller", 9)]),
    ],
)
def test_yaml_names_stay_as_typed(tmp_path, pods, suffix):
    files = [tmp_path / f"{name}{suffix}" for name in "bp"]
    files[0].write_text("- &first {id: 1, rack: no, fenced: yes}\n- <<: *first\n  id: 2\n  rack: 01")
    files[1].write_text(pods)
    brokers = load(brokers=files[0], pods=files[1]).brokers
    assert [(one.id, one.rack, one.pod, one.fenced) for one in brokers] == [
        (1, "no", "stable", True),
        (2, "01", "2", True),
    ]


@pytest.mark.parametrize(("encoding", "newline"), [("cp1252", "\r\n"), ("utf-16", "\r\n"), ("utf-8-sig", "\r")])
def test_spreadsheet_encodings(tmp_path, encoding, newline):
    (tmp_path / "b.csv").write_text("ID;Rack\n1;Zürich\n", encoding, newline=newline)
    assert load(brokers=tmp_path / "b.csv").brokers[0].rack == "Zürich"


def test_similar_labels_are_reported_once():
    job = ("place", "--brokers", "-", "--topic", "t", "--partitions", 1, "--replication-factor", 1)
    assert podstripe(*job, stdin="id,rack\n1,a\n2,A").out.count("SIMILAR_LABELS") == 1


@pytest.mark.parametrize("topics", [(), ("--exclude-internal",)])
def test_a_topic_filter_does_not_hide_input_problems(topics):
    snapshot = json.loads((KAFKA / "snapshot.json").read_text()) | {"unknown": [{"what": "hiddenTopics", "why": "no"}]}
    audited = podstripe("audit", "--snapshot", "-", *topics, stdin=json.dumps(snapshot))
    assert audited.code == 1 and "  PARTIAL_VIEW" in audited.out
    plan = '// Move it\n{"partitions": [{"topic": "orders", "partition": 0, "replicas": [0, 1, 2]}]}'
    validated = podstripe("validate", "-", *topics, stdin=plan)
    assert validated.code == 1 and "PLAN_NOT_JSON" in validated.out


@pytest.mark.parametrize(
    "table",
    [
        "| id | rack |\n|----|------|\n| 1 | eu_a |\n| 2 | b |\n",
        "# Brokers\n\nid | rack\n:-: | ---:\n1 | eu\\_a\n2 | b",
        "| **Broker ID** | `rack` |\r\n| :--- | - |\r\n| **1** | `eu_a` |\r\n| `2` | **`b`** |\r\n",
        "+----+------+\n| id | rack |\n+====+======+\n| 1 | eu_a |\n+----+------+\n| 2 | b |\n+----+------+\n",
    ],
)
def test_a_markdown_table_gives_brokers_and_racks(tmp_path, table):
    (tmp_path / "b.md").write_text(table, newline="")
    (tmp_path / "ids.md").write_text("| id |\n|---|\n| 1 |\n| 2 |\n")
    for cluster in (load(brokers=tmp_path / "b.md"), load(brokers=tmp_path / "ids.md", racks=tmp_path / "b.md")):
        assert [(one.id, one.rack) for one in cluster.brokers] == [(1, "eu_a"), (2, "b")]
