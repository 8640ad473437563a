"""`podstripe topic-hash`."""

from __future__ import annotations

from typing import Annotated

from ..errors import CommandError
from ..framework.cluster import ClusterOptions, KafkaVersion, LogDirsFile, MeasureWrites, MinIsr, PodsFile
from ..framework.command import REPORT, Result, command
from ..framework.groups import Without
from ..framework.marks import MarkOptions
from ..framework.rules import RuleOptions
from ..framework.run import Run


@command(*REPORT)
def topic_hash(
    run: Run,
    options: Annotated[
        ClusterOptions, Without(MeasureWrites, PodsFile, MarkOptions, LogDirsFile, RuleOptions, MinIsr, KafkaVersion)
    ],
) -> Result:
    """Compute Kafka's topic and group hashes.

    Matches Kafka 4.1 and later (KIP-1101). A topic hash covers the topic's id, name, partitions and racks; a group hash
    covers the hashes of the group's topics. Kafka bumps the group epoch when the group hash changes. Use - as a FILE to
    read standard input.

    \b
    Examples:
      podstripe topic-hash --bootstrap-server b:9092
      podstripe topic-hash --current describe.txt --brokers brokers.txt
      podstripe topic-hash --current describe.txt --brokers brokers.txt \\
          --groups groups.json
    """
    from ..reports.topic_hash import write_hashes

    cluster = options.load(run, "topicHashes")
    if options.topics and (options.groups or options.source.snapshot or options.source.bootstrap_server):
        raise CommandError("--groups: the hash of a group covers all of its topics; omit the topic filters")
    hashes = cluster.topic_hashes()
    return Result(hashes, lambda page: write_hashes(page, hashes))
