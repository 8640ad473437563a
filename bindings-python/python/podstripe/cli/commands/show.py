"""`podstripe show` and `podstripe convert`."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import podstripe

from ..._reads import PARTS
from ..._results.enums import ReadableFormat, WritableFormat
from ..framework.cluster import ClusterId, Source
from ..framework.command import REPORT, AllowErrors, OutputFile, Result, command, noting_refusal
from ..framework.groups import Without
from ..framework.options import argument, option
from ..framework.run import Run
from ..framework.shared import Half
from ..framework.topic_filter import TopicFilter
from ..io.files import read_input

InputFile = Annotated[Path | None, argument("Input file, or - for standard input.", metavar="FILE")]


@command(*REPORT)
def show(
    run: Run,
    *,
    path: InputFile = None,
    half: Half = None,
    topics: TopicFilter,
    format: Annotated[
        ReadableFormat | None, option("--format", "Input format. [default: auto-detect]", metavar="FORMAT")
    ] = None,
    source: Annotated[Source, Without(ClusterId)],
) -> Result:
    """Show the output of Kafka's tools as tables.

    Shows topics, plans, brokers and log directories, and marks partitions that are offline, under min ISR or being
    reassigned.

    \b
    Examples:
      podstripe show describe.txt
      kafka-topics.sh --describe --bootstrap-server b:9092 | podstripe show -
      podstripe show log-dirs.txt
      podstripe show generate.txt --half proposed
      podstripe show describe.txt --json | jq .topics
    \b
    Reads kafka-topics --describe; kafka-reassign-partitions --generate,
    --execute and --list, its plans and its files; kafka-cluster list-endpoints;
    kafka-broker-api-versions; kafka-log-dirs; kcat -L with and without -J;
    brokers and topics as JSON; Cruise Control's load, state, brokerSets.json and
    proposals; topicctl; rpk cluster info; ZooKeeper's nodes; server.properties,
    or a folder of them.
    Values for --format: snapshot, brokers, list-endpoints, api-versions,
    rpk-cluster-info, kcat, kcat-json, describe, state, zookeeper,
    cruise-control-state, list, reassignment, generate, execute, topics-to-move,
    broker-list, replica-assignment, log-dirs, broker-sets, proposals,
    topicctl-partitions, topicctl. docs/inputs.md describes each format.
    """
    from ..reports.show import write_document

    text = run.read("text", "", path, read_input)
    if text is None:
        text, run.names["text"] = source.read(run, PARTS), source.name
    if text is None:
        raise run.missing("argument 'FILE', --bootstrap-server or --snapshot")
    selected = topics.names({"text": text})["text"] if topics else None
    document = podstripe.parse(text, half=half, format=format, topics=selected)
    return Result(document, lambda page: write_document(page, document))


@command(OutputFile, AllowErrors)
def convert(
    run: Run,
    *,
    path: InputFile = None,
    half: Half = None,
    to: Annotated[WritableFormat, option("--to", "Output format.", metavar="FORMAT")],
    from_: Annotated[
        ReadableFormat | None, option("--from", "Input format. [default: auto-detect]", metavar="FORMAT")
    ] = None,
    topic: Annotated[
        str | None, option("--topic", "Topic to convert. [default: all, if the format allows]", metavar="NAME")
    ] = None,
) -> Result:
    """Convert a file to another format.

    Reads the output of any of Kafka's tools. Writes only the converted data to standard output, so it can be piped.

    \b
    Examples:
      podstripe convert describe.txt --to replica-assignment --topic orders
      podstripe convert generate.txt --half current --to reassignment \\
          > rollback.json
      kcat -L -J -b b:9092 | podstripe convert - --to describe
    \b
    Values for --to: brokers, describe, state, reassignment, generate,
    topics-to-move, broker-list, replica-assignment, log-dirs, broker-sets,
    proposals, topicctl, kcl, rpk, kafkactl.
    Values for --from: see podstripe show --help.
    """
    if path is None:
        raise run.missing("argument 'FILE'")
    text = run.read("text", "", path, read_input)
    run.names |= {"to": "--to", "topic": "--topic"}
    result = Result(text="", keeps_output=True)
    with noting_refusal(result):
        result.text = podstripe.convert(
            text, half=half, to=to, format=from_, topic=topic, allow_errors=run.allows_errors
        )
        result.keeps_output = False
    return result
