"""`podstripe explain`."""

from __future__ import annotations

from typing import Annotated

import typer

from ... import Topic, explain as explain_topics
from ..errors import CommandError
from ..framework.command import Result, command
from ..framework.options import RULES, Plot, integer
from ..framework.request import Given
from .place import NewPartitions, ReplicationFactor, StartPartition, Topics, TotalPartitions

ResonanceSeeds = Annotated[
    int | None,
    typer.Option(
        "--resonance",
        metavar="SEEDS",
        parser=integer,
        help="Number of other seeds to compare for balance; 0 disables the comparison. [default: 100]",
    ),
]


@command(
    needs=("brokers",),
    takes=("racks", "pods", *RULES, "algorithm", "spread", "seed"),
    cluster=("brokers",),
    ending=("as_json", "everything"),
)
def explain(
    given: Given,
    *,
    topic: Topics,
    partitions: NewPartitions = None,
    replication_factor: ReplicationFactor = None,
    start_partition: StartPartition = None,
    total_partitions: TotalPartitions = None,
    resonance: ResonanceSeeds = None,
    plot: Plot = None,
) -> Result:
    """Explain the placement of each replica.

    Places topics as `podstripe place` does with the same seed, explains why each broker was chosen, and shows how
    balanced the placement is with other seeds. Does not modify the cluster. Use - as a FILE to read standard input.

    \b
    Examples:
      podstripe explain --brokers brokers.txt --pods pods.json --topic orders \\
          --partitions 20 --replication-factor 3 \\
          --canary-name canary --canary-interval 10 --seed 42
    \b
      Plot brokers and partitions:
      podstripe explain ... --plot orders.svg
    """
    from ..reports.explain import write_reasons

    if plot is not None and len(topic) > 1:
        raise CommandError(f"--plot draws one topic; --topic is given {len(topic)} times")
    explained = explain_topics(
        topics=[Topic(name, partitions, replication_factor, start_partition, total_partitions) for name in topic],
        # The user can be asked for racks.
        require_racks=True,
        resonance=None if resonance is None else {"seeds": resonance},
        **given.request,
    )
    if plot is not None:
        from ..reports.plot import plot_explanation

        plot_explanation(explained, plot)
    return Result(explained, lambda page: write_reasons(page, given.brokers, explained))
