"""`podstripe rollout`."""

from __future__ import annotations

from typing import Annotated

import typer

from ... import rollout as order_of
from ..framework.command import Result, command
from ..framework.options import CANARY, Plot, Voters, integer, percent
from ..framework.request import Given

Strict = Annotated[
    bool,
    typer.Option("--strict", help="Never restart two replicas of a partition together, even if min ISR allows it."),
]
Margin = Annotated[
    int | None,
    typer.Option("--margin", metavar="N", parser=integer, help="In-sync replicas to keep above min ISR. [default: 0]"),
]
AtOnce = Annotated[
    int | None,
    typer.Option("--at-once", metavar="N", parser=integer, help="Maximum brokers per step. [default: no limit]"),
]
PodOrder = Annotated[
    list[str] | None,
    typer.Option(
        "--pod", metavar="NAME", help="Pod to restart first. Repeat to set the order. [default: the canary pod]"
    ),
]
Controller = Annotated[
    int | None,
    typer.Option("--controller", metavar="ID", parser=integer, help="Active controller, which restarts last."),
]
AllowDowntime = Annotated[
    bool,
    typer.Option("--allow-downtime", help="Also schedule restarts that are never safe, as with replication factor 1."),
]
MaxExposure = Annotated[
    int | None,
    typer.Option(
        "--max-exposure",
        metavar="PERCENT",
        parser=percent,
        help="Fail if a larger share of partitions has a replica in the canary pod. [default: no limit]",
    ),
]


@command(
    needs=("brokers", "current"),
    takes=("racks", "pods", *CANARY, "min_insync_replicas"),
    cluster=("brokers", "current"),
)
def rollout(
    given: Given,
    *,
    strict: Strict = False,
    margin: Margin = None,
    at_once: AtOnce = None,
    pod: PodOrder = None,
    controller: Controller = None,
    plot: Plot = None,
    voters: Voters = None,
    allow_downtime: AllowDowntime = False,
    max_exposure: MaxExposure = None,
) -> Result:
    """Plan a rolling restart.

    Starts with the canary pod, and groups each pod's brokers into steps that can restart together. No step takes a
    partition offline or below min ISR, or stops a majority of the quorum voters. Brokers that cannot restart yet are
    listed first, with the reason. Use - as a FILE to read standard input.

    \b
    Examples:
      podstripe rollout --brokers brokers.txt --pods pods.json \\
          --current describe.txt --canary-name canary --canary-interval 10
      podstripe rollout ... --strict --at-once 2
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.rollout import write_rollout

    order = order_of(
        **given.request,
        rule="strict" if strict else None,
        margin=margin,
        at_once=at_once,
        pod_order=pod,
        controller=controller,
        voters=given.snapshot if voters is None else voters,
        allow_downtime=allow_downtime,
        max_exposure_percent=max_exposure,
    )
    if plot is not None:
        from ..reports.plot import plot_rollout

        plot_rollout(order, given.brokers, plot)
    return Result(order, lambda page: write_rollout(page, order))
