"""`podstripe elect` and `podstripe rollback`."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Annotated

from ..framework.cluster import BrokersFile, ClusterOptions, CurrentFile, KafkaVersion, Source
from ..framework.command import AsJson, OutputFile, Result, command
from ..framework.groups import Only
from ..framework.marks import MarkOptions
from ..framework.options import file
from ..framework.run import Run
from ..framework.shared import Half, PlanFile
from ..framework.topic_filter import TopicFilter


@command(AsJson, OutputFile)
def elect(
    run: Run,
    options: Annotated[ClusterOptions, Only(BrokersFile, MarkOptions, CurrentFile, Source, TopicFilter, KafkaVersion)],
    half: Half = None,
    plan: Annotated[Path | None, file("--plan", "Assume that this plan is executed first.")] = None,
) -> Result:
    """List partitions that need a leader election.

    Lists the partitions that are not led by their preferred leader, now or after a plan, as input for
    kafka-leader-election. With --brokers, fenced brokers are not elected. Use - as a FILE to read standard input.

    \b
    Examples:
      podstripe elect --current describe.txt > elect.json
      kafka-leader-election.sh --bootstrap-server b:9092 \\
          --election-type preferred --path-to-json-file elect.json
    """
    answer = options.load(run, "elect").elect(run.read("plan", "--plan", plan), half=half)
    remarks = () if answer.partitions else ("found no partition that needs an election",)
    if run.format:
        return Result(answer)
    text = json.dumps({"partitions": json.loads(answer.to_json())["partitions"]}, separators=(",", ":"))
    return Result(answer, text=text, remarks=remarks)


@command(AsJson, OutputFile)
def rollback(
    run: Run,
    options: Annotated[ClusterOptions, Only(CurrentFile, Source, TopicFilter)],
    plan: PlanFile = None,
    half: Half = None,
) -> Result:
    """Print a plan that reverts the given plan.

    A planner's plan has its starting state, so it can be reverted after it has run. For any other, --current must
    describe the topics before it runs. Pass the output to apply or kafka-reassign-partitions. If a partition is already
    being reassigned, the rollback restores its original replicas; cancel that reassignment first.
    Use - as a FILE to read standard input.

    \b
    Examples:
      podstripe rollback plan.json --current describe.txt > rollback.json
    """
    cluster, moves = options.load_with_plan(run, run.read_argument("plan", plan), "rollback")
    answer = cluster.rollback(moves, half=half)
    return Result(answer, text=None if run.format else answer.plan.to_json())
