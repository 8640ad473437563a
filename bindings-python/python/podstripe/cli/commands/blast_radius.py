"""`podstripe blast-radius`."""

from __future__ import annotations

from typing import Annotated

from ..errors import CommandError
from ..framework.cluster import ClusterOptions, GroupsFile, KafkaVersion
from ..framework.command import FINDINGS, Result, command
from ..framework.groups import Without
from ..framework.marks import MarkOptions
from ..framework.options import option
from ..framework.run import Run
from ..framework.shared import BrokerSelection, Plot, Voters, WhatIfOptions
from ..layout.page import Page
from ..layout.remarks import write_warnings


@command(*FINDINGS)
def blast_radius(
    run: Run,
    selection: BrokerSelection,
    options: Annotated[ClusterOptions, Without(GroupsFile, MarkOptions, KafkaVersion)],
    what_if: WhatIfOptions,
    group_ids: Annotated[
        list[str] | None, option("--group", "Show this group's coordinator. Can be repeated.", metavar="ID")
    ] = None,
    voters: Voters = None,
    plot: Plot = None,
) -> Result:
    """Show the blast radius of a set of brokers.

    Select the brokers by pod, rack or id. Counts the partitions that they host or lead, and those that would be offline
    or below min ISR if they failed, and the coordinators, groups and quorum voters affected. With --brokers, also
    reports on every pod and rack and can compare other canary intervals and pod sizes. Use - as a FILE to read standard
    input.

    A snapshot or live cluster supplies the voters and the groups that have members. With files, pass --voters and
    --group; the latter needs __consumer_offsets in --current.

    \b
    Examples:
      podstripe blast-radius --bootstrap-server b:9092 --broker-list 4,5,6
      podstripe blast-radius --current describe.txt --broker-list 4,5,6
      podstripe blast-radius --current describe.txt --pod canary \\
          --brokers brokers.txt --pods pods.json --min-insync-replicas 2
      podstripe blast-radius --current describe.txt --brokers brokers.txt \\
          --intervals 5,10,20 --pod-sizes 3,6 --plot exposure.svg
    \b
    Exit codes: 0 success, 1 the input is in doubt (see --fail-on), 2 bad input.
    """
    from ..reports.blast_radius import write_radius

    cluster = options.load(run, "blastRadius", voters=voters)
    flag, choices = selection.flag(), what_if.argument()
    if not cluster.brokers:
        values = {
            "--pod": selection.pod,
            "--rack": selection.rack,
            "--intervals or --pod-sizes": choices,
            "--plot": plot,
        }
        if given := [name for name, value in values.items() if value]:
            raise CommandError(f"{given[0]} needs --brokers")
        if flag is None:
            raise CommandError("expected --broker-list, or --brokers to report on each pod and rack")
    answer = cluster.blast_radius(
        **selection.arguments(cluster.brokers),
        # The plot draws the comparison.
        what_if=choices or ({} if plot else None),
        group_ids=group_ids,
    )
    if plot is not None:
        from ..reports.plot import plot_exposure

        plot_exposure(answer.what_if, plot)
    isolated = set(cluster.summary.isolated_pods)

    def report(page: Page) -> None:
        write_radius(page, answer, isolated, has_what_if=bool(choices))
        write_warnings(page, answer.findings)

    return Result(answer, report)
