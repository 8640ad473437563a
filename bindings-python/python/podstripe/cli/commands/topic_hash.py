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
    """Compute Kafka's hashes of topics and groups.

    As Kafka 4.1 and later (KIP-1101): the hash of a topic covers its id, name, partitions and racks, that of a group
    its topics' hashes. If it differs from the stored one, the group's epoch is bumped. A FILE may be - for standard
    input.

    \b
    Examples:
      podstripe topic-hash --current describe.txt --brokers brokers.txt
      podstripe topic-hash --current describe.txt --brokers brokers.txt \\
          --groups groups.json
    """
    from ..reports.topic_hash import write_hashes

    if given.topics and "groups" in given.request:
        raise CommandError("--groups: the hash of a group covers all of its topics; leave out --topic and the like")
    hashes = topic_hashes(**given.request)
    return Result(hashes, lambda page: write_hashes(page, hashes))
