"""`podstripe topic-hash`."""

from __future__ import annotations

from ... import topic_hashes
from ..errors import CommandError
from ..framework.command import Result, command
from ..framework.options import TOPICS
from ..framework.request import Given


@command(
    needs=("brokers", "current"),
    takes=("racks", "groups", *TOPICS),
    cluster=("brokers", "current", "groups"),
    ending=("as_json", "everything"),
)
def topic_hash(given: Given) -> Result:
    """Compute Kafka's topic and group hashes.

    Matches Kafka 4.1 and later (KIP-1101). A topic hash covers the topic's id, name, partitions and racks; a group hash
    covers the hashes of the group's topics. Kafka bumps the group epoch when the group hash changes. Use - as a FILE to
    read standard input.

    \b
    Examples:
      podstripe topic-hash --current describe.txt --brokers brokers.txt
      podstripe topic-hash --current describe.txt --brokers brokers.txt \\
          --groups groups.json
    """
    from ..reports.topic_hash import write_hashes

    if given.topics and "groups" in given.request:
        raise CommandError("--groups: the hash of a group covers all of its topics; omit the topic filters")
    hashes = topic_hashes(**given.request)
    return Result(hashes, lambda page: write_hashes(page, hashes))
