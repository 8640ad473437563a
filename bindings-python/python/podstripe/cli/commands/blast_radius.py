"""`podstripe blast-radius`."""

from __future__ import annotations

from typing import Annotated

import typer

from ... import blast_radius as count
from ..errors import CommandError, only_one_of
from ..framework.command import Result, command
from ..framework.options import RULES, TOPICS, WHAT_IF, Plot
from ..framework.request import Given

Groups = Annotated[
    list[str] | None, typer.Option("--group", metavar="ID", help="A group whose coordinator to name. Can be repeated.")
]


@command(
    needs=("current",),
    takes=(
        *("broker_list", "pod", "rack", "brokers", "racks", "pods", "log_dirs"),
        *(*TOPICS, *RULES, "min_insync_replicas", *WHAT_IF),
    ),
    cluster=("current", "brokers", "log_dirs"),
    ending=("as_json", "everything"),
)
def blast_radius(
    given: Given,
    *,
    group: Groups = None,
    plot: Plot = None,
) -> Result:
    """Show the blast radius of a set of brokers.

    The set is a pod, a rack or a list. Counts the partitions with a replica or the leader there, and those that would
    be offline or below min ISR without these brokers; the same for every pod and rack. With --brokers, also compares
    other canary intervals and pod sizes. A FILE may be - for standard input.

    \b
    Examples:
      podstripe blast-radius --current describe.txt --broker-list 4,5,6
      podstripe blast-radius --current describe.txt --pod canary \\
          --brokers brokers.txt --pods pods.json --min-insync-replicas 2
      podstripe blast-radius --current describe.txt --brokers brokers.txt \\
          --intervals 5,10,20 --pod-sizes 3,6 --plot exposure.svg
    \b
    Exit codes: 0 done, 2 bad input.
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
            raise CommandError("expected --broker-list, or --brokers to look at each pod and rack")
    if plot is not None:
        # It draws the comparison.
        request.setdefault("what_if", {})
    answer = count(
        **request,
        group_ids=group or None,
    )
    if plot is not None:
        from ..reports.plot import plot_exposure

        plot_exposure(answer.what_if, plot)
    return Result(answer, lambda page: write_radius(page, answer, given.isolated))
