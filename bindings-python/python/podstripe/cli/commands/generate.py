"""`podstripe generate`."""

from __future__ import annotations

import sys
from functools import partial
from pathlib import Path
from typing import Annotated

import podstripe

from ..framework.cluster import ClusterOptions, GroupsFile, KafkaVersion, MeasureWrites, MinIsr
from ..framework.command import EXPORTS, FINDINGS, AsText, Result, command
from ..framework.groups import Without
from ..framework.options import file, number
from ..framework.run import Run
from ..framework.shared import BrokerList, PlacerOptions
from ..framework.topic_filter import TopicFilter
from ..layout.page import Page


@command(*FINDINGS, AsText, *EXPORTS)
def generate(
    run: Run,
    *,
    options: Annotated[ClusterOptions, Without(MeasureWrites, GroupsFile, TopicFilter, MinIsr, KafkaVersion)],
    topics: TopicFilter,
    broker_ids: BrokerList = None,
    placer: PlacerOptions,
    topics_to_move: Annotated[
        Path | None,
        file(
            "--topics-to-move-json-file",
            'Topics to reassign, in Kafka\'s format: {"topics": [{"topic": "orders"}]}. [default: all]',
        ),
    ] = None,
    replication_factor: Annotated[
        int | None, number("--replication-factor", "Replicas per partition. [default: unchanged]")
    ] = None,
) -> Result:
    """Propose a plan, as Kafka's --generate does.

    On a terminal, shows the changes in the plan. In a pipe, prints the current assignment (keep it for a rollback) and
    the proposed one, in the exact format of kafka-reassign-partitions --generate. Does not modify the cluster. Use - as
    a FILE to read standard input.

    By default, reassigns all topics across all available brokers. With --log-dirs, the current assignment names the
    real directories, as in Kafka's tool. Unlike that tool, it counts only the target replicas of a partition that is
    being reassigned.

    \b
    Examples:
      podstripe generate --bootstrap-server b:9092 --topic orders
      kafka-topics.sh --describe --bootstrap-server b:9092 > describe.txt
      podstripe generate --brokers brokers.txt --current describe.txt \\
          --pods pods.json --canary-name canary --canary-interval 10
    \b
      Write a plan for kafka-reassign-partitions.sh --execute:
      podstripe generate ... --seed 42 --reassignment-json > plan.json
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.generate import write_proposal
    from ..reports.sections.findings import finding_lines

    cluster = options.load(run, "generate")
    selected = run.read("topics_to_move", "--topics-to-move-json-file", topics_to_move)
    if selected is None and topics:
        selected = topics.names({"current": cluster})["current"]
    request = vars(placer) | {"broker_ids": broker_ids, "topics_to_move": selected}
    request |= {"replication_factor": replication_factor}
    generated = cluster.generate(**request)
    request["seed"] = generated.seed
    if run.format is None and not sys.stdout.isatty():
        run.format = "--text"

    def report(page: Page) -> None:
        changes = podstripe.diff(generated.current, generated.proposed)
        write_proposal(page, cluster, generated, changes, run.saved_as, options.source.bootstrap_server)

    return Result(
        generated,
        report,
        formats={
            "--text": partial(cluster.generate_text, **request),
            "--reassignment-json": generated.to_reassignment_json,
        },
        remarks=[*(() if placer.seed is not None else [f"seed {generated.seed}"]), *finding_lines(generated)],
        saved=partial(cluster.save_plan, generated.proposed),
    )
