"""`podstripe generate`."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Annotated

import typer

from ... import diff, generate as propose, generate_text, save_plan
from ..framework.command import Result, command
from ..framework.options import RULES, TOPICS, integer
from ..framework.request import Given
from ..io.files import name_of, read_text
from ..layout.page import Page

TopicsFile = Annotated[
    Path | None,
    typer.Option(
        "--topics-to-move-json-file",
        metavar="FILE",
        help='Topics to reassign, in Kafka\'s format: {"topics": [{"topic": "orders"}]}. [default: all]',
    ),
]
ReplicationFactor = Annotated[
    int | None,
    typer.Option(
        "--replication-factor", metavar="N", parser=integer, help="Replicas per partition. [default: unchanged]"
    ),
]


@command(
    needs=("brokers", "current"),
    takes=("racks", "pods", *TOPICS, "broker_list", *RULES, "log_dirs", "algorithm", "spread", "seed"),
    cluster=("brokers", "current"),
    ending=("as_text", "as_json", "as_reassignment", "everything", "save"),
    filters=False,
)
def generate(
    given: Given, *, topics_to_move: TopicsFile = None, replication_factor: ReplicationFactor = None
) -> Result:
    """Propose a plan, as Kafka's --generate does.

    On a terminal, shows the changes in the plan. In a pipe, prints the current assignment (keep it for a rollback) and
    the proposed one, in the exact format of kafka-reassign-partitions --generate. Does not modify the cluster. Use - as
    a FILE to read standard input. Exits with 1 if --log-dirs shows that the plan overfills a disk.

    \b
    Examples:
      kafka-topics.sh --describe --bootstrap-server b:9092 > describe.txt
      podstripe generate --brokers brokers.txt --current describe.txt \\
          --pods pods.json --canary-name canary --canary-interval 10
    \b
      Write a plan for kafka-reassign-partitions.sh --execute:
      podstripe generate ... --seed 42 --reassignment-json > plan.json
    """
    from ..reports.generate import write_proposal
    from ..reports.sections.findings import finding_lines

    request = given.request
    if topics_to_move is not None:
        given.names["topics_to_move"] = name_of(topics_to_move)
        request["topics_to_move"] = read_text("--topics-to-move-json-file", topics_to_move)
    elif given.topics:
        request["topics_to_move"] = given.topics.of({"current": request["current"]})["current"]
    # The user can be asked for racks.
    request |= {"replication_factor": replication_factor, "require_racks": True}
    generated = propose(**request)
    is_seeded, request["seed"] = "seed" in request, generated.seed
    if given.wanted is None and not sys.stdout.isatty():
        given.wanted = "--text"

    def report(page: Page) -> None:
        write_proposal(page, given.brokers, generated, diff(generated.current, generated.proposed))

    return Result(
        generated,
        report,
        formats={"--text": lambda: generate_text(**request), "--reassignment-json": generated.to_reassignment_json},
        remarks=[*(() if is_seeded else [f"seed {generated.seed}"]), *finding_lines(generated)],
        failed=any(cause.code == "DISK_FULL" for cause in generated.causes),
        saved=lambda: save_plan(request["current"], generated.proposed),
    )
