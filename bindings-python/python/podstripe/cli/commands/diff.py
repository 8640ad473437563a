"""`podstripe diff`."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import podstripe

from ..framework.cluster import BrokersFile, ClusterOptions, KafkaVersion, Source
from ..framework.command import FINDINGS, Result, command
from ..framework.groups import Only
from ..framework.options import argument
from ..framework.run import Run
from ..framework.shared import Half
from ..framework.topic_filter import TopicFilter
from ..io.files import read_input


@command(*FINDINGS)
def diff(
    run: Run,
    *,
    before: Annotated[Path | None, argument("Original assignment.")] = None,
    after: Annotated[Path | None, argument("New assignment or plan.")] = None,
    half: Half = None,
    options: Annotated[ClusterOptions, Only(BrokersFile, Source, KafkaVersion)],
    topics: TopicFilter,
) -> Result:
    """Compare two assignments or plans.

    Shows each changed partition with the reason, then each broker's load before and after. Both inputs can be in any
    format that lists replicas: --describe, --generate or kcat output, or a plan. One of them can be - for standard
    input; --half applies to AFTER. With --brokers, also reports problems that prevent a plan from completing.

    \b
    Examples:
      podstripe diff describe.txt plan.json
      podstripe diff describe.txt generate.txt --half proposed
      podstripe generate ... --reassignment-json | podstripe diff describe.txt -
    \b
    Exit codes: 0 no difference, 1 differences (see --fail-on), 2 bad input.
    """
    from ..reports.diff import write_diff

    old, new = run.read_argument("before", before, read_input), run.read_argument("after", after, read_input)
    cluster = options.load(run, "diff")
    run.notes = cluster.notes
    plans = topics.filtered({"before": old, "after": new})
    found = podstripe.diff(
        **plans, half=half, brokers=cluster if cluster.brokers else None, kafka_version=options.kafka_version
    )
    return Result(found, lambda page: write_diff(page, found))
