"""`podstripe explain`."""

from __future__ import annotations

from functools import partial
from typing import Annotated

from ..errors import CommandError
from ..framework.command import FINDINGS, Result, command
from ..framework.options import number
from ..framework.run import Run
from ..framework.shared import PlacerOptions, Plot
from ..framework.topics import BrokerChoice, NewTopics, PlacementCluster, with_cluster_defaults
from ..layout.page import Page
from ..layout.remarks import write_warnings


@command(*FINDINGS)
def explain(
    run: Run,
    options: PlacementCluster,
    placer: PlacerOptions,
    new: NewTopics,
    choice: BrokerChoice,
    resonance: Annotated[
        int | None,
        number(
            "--resonance",
            "Number of other seeds to compare for balance; 0 disables the comparison. [default: 100]",
            metavar="SEEDS",
        ),
    ] = None,
    plot: Plot = None,
) -> Result:
    """Explain the placement of each replica.

    Places topics as `podstripe place` does with the same seed, explains why each broker was chosen, and shows how
    balanced the placement is with other seeds. Does not modify the cluster. Use - as a FILE to read standard input.

    The plot shows at most 400 partitions. Above 120 brokers, it has one row per rack.

    \b
    Examples:
      podstripe explain --bootstrap-server b:9092 --topic orders \\
          --partitions 20 --replication-factor 3
      podstripe explain --brokers brokers.txt --pods pods.json --topic orders \\
          --partitions 20 --replication-factor 3 \\
          --canary-name canary --canary-interval 10 --seed 42
    \b
      Plot brokers and partitions:
      podstripe explain ... --plot orders.svg
    """
    from ..reports.explain import write_reasons

    if choice.balance:
        raise CommandError(
            "explain supports only Kafka's placer; use place, which shows the load, or pass --no-balance"
        )
    topics = new.arguments(run)
    cluster = new.load(run, options)
    new.require_one("--plot draws", plot is not None)
    seeds = None if resonance is None else {"seeds": resonance}
    call = partial(cluster.explain, **topics, **vars(placer), **choice.arguments(), resonance=seeds)
    explained = with_cluster_defaults(call, options.source)
    if plot is not None:
        from ..reports.plot import plot_explanation

        plot_explanation(explained, plot)

    def report(page: Page) -> None:
        write_reasons(page, cluster.brokers, explained)
        write_warnings(page, explained.warnings)

    return Result(explained, report)
