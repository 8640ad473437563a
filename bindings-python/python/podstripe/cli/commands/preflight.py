"""`podstripe preflight`."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from ... import Topic, preflight as look_ahead
from ..errors import CommandError
from ..framework.command import Result, command
from ..framework.options import RULES, WHAT_IF, integer, integers
from ..framework.request import Given

Topics = Annotated[list[str] | None, typer.Option("--topic", metavar="NAME", help="Planned topic. Can be repeated.")]
NewPartitions = Annotated[
    int | None, typer.Option("--partitions", metavar="N", parser=integer, help="Number of partitions per --topic.")
]
Factors = Annotated[
    Any,
    typer.Option(
        "--replication-factor",
        metavar="N[,N]",
        parser=integers,
        help="Replication factors to check. With --topic, the replication factor of those topics. [default: 3]",
    ),
]
WithoutInternal = Annotated[
    bool, typer.Option("--without-internal-topics", help="Exclude __consumer_offsets and __transaction_state.")
]


@command(needs=("brokers",), takes=("racks", "pods", "current", *RULES, *WHAT_IF), cluster=("brokers", "current"))
def preflight(
    given: Given,
    *,
    topic: Topics = None,
    partitions: NewPartitions = None,
    replication_factor: Factors = None,
    without_internal_topics: WithoutInternal = False,
) -> Result:
    """Check pods and the canary rule before use.

    Shows whether there are enough brokers for each replication factor, what happens to new topics while a whole pod is
    fenced or shutting down, each topic's exposure, and the resulting load. Topics come from --current or --topic. Use -
    as a FILE to read standard input.

    \b
    Examples:
      podstripe preflight --brokers brokers.txt --pods pods.json \\
          --canary-name canary --canary-interval 10
      podstripe preflight --brokers brokers.txt --pods pods.json \\
          --canary-name canary --canary-interval 10 \\
          --topic orders --partitions 20 --replication-factor 3
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.preflight import write_preflight

    factors = replication_factor
    if topic and factors is not None and len(factors) > 1:
        raise CommandError("--replication-factor: expected one number with --topic")
    if partitions is not None and not topic:
        raise CommandError("--partitions needs --topic")
    looked = look_ahead(
        topics=[Topic(name, partitions, factors[0] if factors else None) for name in topic or ()] or None,
        replication_factors=factors,
        internal_topics=False if without_internal_topics else None,
        **given.request,
    )
    return Result(looked, lambda page: write_preflight(page, looked))
