"""`podstripe show` and `podstripe convert`."""

from __future__ import annotations

from typing import Annotated

import typer

from ... import convert as convert_text, parse
from ..._results.enums import ReadableFormat, WritableFormat
from ..framework.command import Result, command
from ..framework.options import TOPICS
from ..framework.request import Given

Kind = Annotated[
    ReadableFormat | None, typer.Option("--format", metavar="FORMAT", help="Input format. [default: auto-detect]")
]


@command(needs=("file",), takes=("half", *TOPICS), cluster=("file",), ending=("as_json", "everything"), filters=False)
def show(given: Given, *, format: Kind = None) -> Result:
    """Show the output of Kafka's tools as tables.

    Shows topics, plans, brokers and log directories, and marks partitions that are offline, under min ISR or being
    reassigned.

    \b
    Examples:
      kafka-topics.sh --describe --bootstrap-server b:9092 | podstripe show -
      podstripe show log-dirs.txt
      podstripe show generate.txt --half proposed
      podstripe show describe.txt --json | jq .topics
    \b
    Reads kafka-topics --describe; kafka-reassign-partitions --generate,
    --execute and --list, its plans and its files; kafka-cluster list-endpoints;
    kafka-broker-api-versions; kafka-log-dirs; kcat -L with and without -J;
    brokers and topics as JSON; Cruise Control's load, state, brokerSets.json and
    proposals; topicctl; rpk cluster info; ZooKeeper's nodes.
    Values for --format: snapshot, brokers, list-endpoints, api-versions,
    rpk-cluster-info, kcat, kcat-json, describe, state, zookeeper,
    cruise-control-state, list, reassignment, generate, execute, topics-to-move,
    broker-list, replica-assignment, log-dirs, broker-sets, proposals,
    topicctl-partitions, topicctl. docs/texts.md describes each format.
    """
    from ..reports.show import write_document

    topics = given.topics.of(given.texts)["text"] if given.topics else None
    document = parse(**given.request, format=format, topics=topics)
    return Result(document, lambda page: write_document(page, document))


To = Annotated[WritableFormat, typer.Option("--to", metavar="FORMAT", help="Output format.")]
From = Annotated[
    ReadableFormat | None, typer.Option("--from", metavar="FORMAT", help="Input format. [default: auto-detect]")
]
Topic = Annotated[
    str | None, typer.Option("--topic", metavar="NAME", help="Topic to convert. [default: all, if the format allows]")
]


@command(needs=("file",), takes=("half",), ending=())
def convert(given: Given, *, to: To, from_: From = None, topic: Topic = None) -> Result:
    """Convert a file to another format.

    Reads the output of any of Kafka's tools. Writes only the converted data to standard output, so it can be piped.

    \b
    Examples:
      podstripe convert generate.txt --half current --to reassignment \\
          > rollback.json
      podstripe convert describe.txt --to replica-assignment --topic orders
      kcat -L -J -b b:9092 | podstripe convert - --to describe
    \b
    Values for --to: brokers, describe, state, reassignment, generate,
    topics-to-move, broker-list, replica-assignment, log-dirs, broker-sets,
    proposals, topicctl, kcl, rpk, kafkactl.
    Values for --from: see podstripe show --help.
    """
    given.names |= {"to": "--to", "topic": "--topic"}
    return Result(text=convert_text(**given.request, to=to, format=from_, topic=topic))
