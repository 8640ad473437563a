"""`podstripe blast-radius`."""

from __future__ import annotations

from typing import Annotated

import typer

from ... import blast_radius as count
from ..errors import CommandError, only_one_of
from ..framework.command import Result, command
from ..framework.options import RULES, TOPICS, WHAT_IF, Plot, Voters
from ..framework.request import Given

Groups = Annotated[
    list[str] | None, typer.Option("--group", metavar="ID", help="Show this group's coordinator. Can be repeated.")
]


@command(
    needs=("current",),
    takes=(
        *("broker_list", "pod", "rack", "brokers", "racks", "pods", "log_dirs"),
        *(*TOPICS, *RULES, "min_insync_replicas", *WHAT_IF),
    ),
    cluster=("current", "brokers", "log_dirs", "groups"),
    ending=("as_json", "everything"),
)
def blast_radius(given: Given, *, group: Groups = None, voters: Voters = None, plot: Plot = None) -> Result:
    """Show the blast radius of a set of brokers.

    Select the brokers by pod, rack or id. Counts the partitions that they host or lead, and those that would be offline
    or below min ISR if they failed, and the coordinators, groups and quorum voters affected. With --brokers, also
    reports on every pod and rack and can compare other canary intervals and pod sizes. Use - as a FILE to read
    standard input.

    \b
    Examples:
      podstripe blast-radius --current describe.txt --broker-list 4,5,6
      podstripe blast-radius --current describe.txt --pod canary \\
          --brokers brokers.txt --pods pods.json --min-insync-replicas 2
      podstripe blast-radius --current describe.txt --brokers brokers.txt \\
          --intervals 5,10,20 --pod-sizes 3,6 --plot exposure.svg
    \b
    Exit codes: 0 success, 2 bad input.
    """
    from ..reports.blast_radius import write_radius

    request = given.request
    only_one_of({f"--{name.replace('_', '-')}": name in request for name in ("pod", "rack", "broker_ids")})
    if "brokers" not in request:
        need = {"--pod": request.get("pod"), "--rack": request.get("rack")}
        need |= {"--intervals or --pod-sizes": request.get("what_if"), "--plot": plot}
        for option, value in need.items():
            if value is not None:
                raise CommandError(f"{option} needs --brokers")
        if "broker_ids" not in request:
            raise CommandError("expected --broker-list, or --brokers to report on each pod and rack")
    if plot is not None:
        # It draws the comparison.
        request.setdefault("what_if", {})
    answer = count(
        **request, group_ids=group or None, groups=given.snapshot, voters=given.snapshot if voters is None else voters
    )
    if plot is not None:
        from ..reports.plot import plot_exposure

        plot_exposure(answer.what_if, plot)
    return Result(answer, lambda page: write_radius(page, answer, given.isolated))
