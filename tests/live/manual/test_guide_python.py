"""The examples of docs/python.md that need a cluster. tests/readme runs the others."""

import guide
import pytest
from kafka.admin import KafkaAdminClient

from podstripe.kafka import load

pytestmark = pytest.mark.slow


def is_isolated_with_the_new_topic(box, printed):
    admin = KafkaAdminClient(bootstrap_servers=box.cluster.bootstrap)
    try:
        cluster = load(admin, retry_for=30)
    finally:
        admin.close()
    assert cluster.summary.settings.published
    assert cluster.audit().isolation.violations == 0
    partitions = cluster.topics["invoices"].partitions
    assert [it.partition for it in partitions if set(it.replicas) == {4, 5, 6}] == [9, 19]


def test_the_live_examples_read_and_change_a_cluster(tmp_path):
    changing = guide.Step(after=is_isolated_with_the_new_topic)

    def allow_a_full_disk(box):
        if box.has_full_disk():
            changing.changes["isolate()"] = "isolate(max_disk_percent=100)"
            changing.changes['throttle="50MB"'] = 'throttle="50MB", max_disk_percent=100'

    changing.before = allow_a_full_disk
    guide.follow("docs/python.md", tmp_path, {"isolate.journal": changing}, only_live=True)
