"""`podstripe elect` and `podstripe rollback`."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Annotated

import typer

from ... import elect as find, rollback as undo
from ..framework.command import Result, command
from ..framework.options import TOPICS
from ..framework.request import Given
from ..io.files import name_of, read_text

OptionalPlanFile = Annotated[
    Path | None, typer.Option("--plan", metavar="FILE", help="Assume that this plan is executed first.")
]


@command(
    needs=("current",), takes=("half", "brokers", *TOPICS, "kafka_version"), cluster=("current", "brokers"), ending=()
)
def elect(given: Given, *, plan: OptionalPlanFile = None) -> Result:
    """List partitions that need a leader election.

    Lists the partitions that are not led by their preferred leader, now or after a plan, as input for
    kafka-leader-election. With --brokers, fenced brokers are not elected. Use - as a FILE to read standard input.

    \b
    Examples:
      podstripe elect --current describe.txt > elect.json
      kafka-leader-election.sh --bootstrap-server b:9092 \\
          --election-type preferred --path-to-json-file elect.json
    """
    if plan is not None:
        given.names["plan"] = name_of(plan)
        given.request["plan"] = read_text("--plan", plan)
    answer = find(**given.request)
    remarks = () if answer.partitions else ("found no partition that needs an election",)
    return Result(
        answer,
        text=json.dumps({"partitions": json.loads(answer.to_json())["partitions"]}, separators=(",", ":")),
        remarks=remarks,
    )


@command(needs=("plan", "current"), takes=("half", *TOPICS), cluster=("current",), ending=("as_json",))
def rollback(given: Given) -> Result:
    """Print a plan that reverts the given plan.

    --current must describe the topics before the plan is executed. Pass the output to kafka-reassign-partitions. Use -
    as a FILE to read standard input.

    \b
    Examples:
      podstripe rollback plan.json --current describe.txt > rollback.json
    """
    answer = undo(**given.request)
    return Result(answer, text=None if given.wanted else answer.plan.to_json())
