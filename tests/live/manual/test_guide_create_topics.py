"""Follows docs/create-topics.md."""

import re
from contextlib import closing

import guide
import pytest
from cluster import RACKS, ROOT, until
from guide import Step
from kafka.admin import KafkaAdminClient

pytestmark = pytest.mark.slow
PAGE = "docs/create-topics.md"


def replicas(box, topic):
    with closing(KafkaAdminClient(bootstrap_servers=box.cluster.bootstrap)) as admin:
        return [
            row["replica_nodes"] for it in admin.describe_topics() if it["name"] == topic for row in it["partitions"]
        ]


def expect(box, topic, count, config=""):
    """Asserts that a topic has this config, and each partition in all racks, and replicas on all brokers."""
    until(f"{topic} has {count} partitions", lambda: len(replicas(box, topic)) == count)
    rows = replicas(box, topic)
    assert all(sorted(RACKS[id] for id in row) == ["a", "b", "c"] for row in rows)
    assert {id for row in rows for id in row} == RACKS.keys()
    assert config in box.cluster.run(f"kafka-configs.sh --bootstrap-server $KAFKA --describe --topic {topic}")


def nothing_is_created(box, _):
    assert replicas(box, "invoices") == []


def save_the_file(box):
    expect(box, "invoices", 12, "retention.ms=86400000")
    (text,) = re.findall(r"^```yaml\n(.*?)^```$", (ROOT / PAGE).read_text(encoding="utf-8"), re.M | re.S)
    (box.work / "topics").mkdir()
    (box.work / "topics/shop.yaml").write_text(text)


def add_a_file(box):
    expect(box, "invoices", 18)
    expect(box, "prices", 12, "cleanup.policy=compact")
    (box.work / "topics/refunds.yaml").write_text("- {name: refunds, partitions: 6, replicationFactor: 3}\n")


def the_files_match(box, printed):
    expect(box, "refunds", 6)
    assert "3 left alone" in printed
    (box.work / "odd.yaml").write_text("- {name: prices, configs: {vendor.setting: 1}}\n")
    compare = "podstripe place --bootstrap-server $KAFKA --topics-file odd.yaml --fail-on difference 2>&1"
    assert "CONFIGS_UNKNOWN" in box.cluster.run(compare, folder=box.work, status=1)


def test_the_guide(tmp_path):
    steps = {
        "--topic-config": Step(after=nothing_is_created),
        "topics/shop.yaml": Step(before=save_the_file),
        "--fail-on difference": Step(before=add_a_file, after=the_files_match),
        "--total-partitions 24": Step(after=lambda box, _: expect(box, "invoices", 24)),
        "--replica-assignment": Step(after=lambda box, _: expect(box, "invoices", 30)),
    }
    guide.follow(PAGE, tmp_path, steps)
