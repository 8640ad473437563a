"""`podstripe show` and `podstripe convert`."""

from __future__ import annotations

from typing import Annotated

import typer

from ... import convert as convert_text, parse
from ..._formats import ReadableFormat, WritableFormat
from ..framework.command import Result, command
from ..framework.options import TOPICS
from ..framework.request import Given

Kind = Annotated[
    ReadableFormat | None,
    typer.Option("--format", metavar="FORMAT", help="The format of the text, if it cannot be detected."),
]


@command(needs=("file",), takes=("half", *TOPICS), cluster=("file",), ending=("as_json", "everything"), filters=False)
def show(given: Given, *, format: Kind = None) -> Result:
    """Show the output of Kafka's tools as tables.

    Topics, with partitions that are offline, under min ISR or being reassigned; plans; brokers; log directories.

    \b
    Examples:
      kafka-topics.sh --describe --bootstrap-server b:9092 | podstripe show -
      podstripe show log-dirs.txt
      podstripe show generate.txt --half proposed
      podstripe show describe.txt --json | jq .topics
    \b
    It reads kafka-topics --describe; kafka-reassign-partitions --generate,
    --execute and --list, its plans and its files; kafka-cluster list-endpoints;
    kafka-broker-api-versions; kafka-log-dirs; kcat -L with and without -J;
    brokers and topics as JSON; Cruise Control's load, state, brokerSets.json and
    proposals; topicctl; rpk cluster info; ZooKeeper's nodes.
    Names for --format: snapshot, brokers, list-endpoints, api-versions,
    rpk-cluster-info, kcat, kcat-json, describe, state, zookeeper,
    cruise-control-state, list, reassignment, generate, execute, topics-to-move,
    broker-list, replica-assignment, log-dirs, broker-sets, proposals,
    topicctl-partitions, topicctl. docs/texts.md says what each can show.
    """
    from ..reports.show import write_document

    topics = given.topics.of(given.texts)["text"] if given.topics else None
    document = parse(**given.request, format=format, topics=topics)
    return Result(document, lambda page: write_document(page, document))


To = Annotated[WritableFormat, typer.Option("--to", metavar="FORMAT", help="The format to write.")]
From = Annotated[
    ReadableFormat | None,
    typer.Option("--from", metavar="FORMAT", help="The format of the text, if it cannot be detected."),
]
Topic = Annotated[
    str | None,
    typer.Option("--topic", metavar="NAME", help="The topic to write. Default: all, if the format can hold them."),
]


@command(needs=("file",), takes=("half",), ending=())
def convert(given: Given, *, to: To, from_: From = None, topic: Topic = None) -> Result:
    """Convert a text to another format.

    Reads the output of any of Kafka's tools. Only the new text is written to standard output, so that it can be piped.

    \b
    Examples:
      podstripe convert generate.txt --half current --to reassignment \\
          > rollback.json
      podstripe convert describe.txt --to replica-assignment --topic orders
      kcat -L -J -b b:9092 | podstripe convert - --to describe
    \b
    Names for --to: brokers, describe, state, reassignment, generate,
    topics-to-move, broker-list, replica-assignment, log-dirs, broker-sets,
    proposals, topicctl, kcl, rpk, kafkactl.
    Names for --from: see podstripe show --help.
    """
    given.names |= {"to": "--to", "topic": "--topic"}
    return Result(text=convert_text(**given.request, to=to, format=from_, topic=topic))
