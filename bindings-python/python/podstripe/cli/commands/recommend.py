"""`podstripe recommend`."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from ..errors import CommandError
from ..framework.cluster import ClusterOptions, GroupsFile
from ..framework.command import FINDINGS, Result, command
from ..framework.completion import broker_ids
from ..framework.groups import Without
from ..framework.options import OUTPUT, number, option, percentage
from ..framework.rules import IgnoreUnknownPod, Rule, RulesFile
from ..framework.run import Run
from ..framework.shared import MaxDiskPercent, Voters, Yes
from ..framework.topic_filter import TopicFilter
from ..io.adoption import PODS, is_adopted, write_choice
from ..io.output import check_outputs
from ..io.settings import DEFAULT, is_typed

MaxExposure = Annotated[
    int | None,
    percentage("--max-exposure", "Highest acceptable share of partitions with a replica in the pod. [default: 10]"),
]
Write = Annotated[
    bool,
    option(
        "--write",
        "Save the choice in pods.json and podstripe.toml in the working directory. Asks before it replaces a pod.",
        OUTPUT,
    ),
]
WriteProperties = Annotated[
    Path | None,
    option(
        "--write-properties",
        "Write the KIP-1095 configs of each broker and of the controllers to this folder. Never overwrites.",
        OUTPUT,
        metavar="FOLDER",
    ),
]
Choice = Annotated[int | None, number("--choice", "The choice to show in full and to write. [default: 1]", OUTPUT)]


@command(*FINDINGS)
def recommend(
    run: Run,
    options: Annotated[ClusterOptions, Without(GroupsFile, TopicFilter, Rule, RulesFile, IgnoreUnknownPod)],
    max_exposure_percent: MaxExposure = None,
    include: Annotated[
        list[int] | None, broker_ids("--include", "Brokers that must be in the pod, such as 1,2.")
    ] = None,
    exclude: Annotated[list[int] | None, broker_ids("--exclude", "Brokers that must not be in the pod.")] = None,
    pod_size: Annotated[int | None, number("--pod-size", "Consider only pods of this size.")] = None,
    voters: Voters = None,
    max_disk_percent: MaxDiskPercent = None,
    choice: Choice = None,
    write: Write = False,
    write_properties: WriteProperties = None,
    yes: Yes = False,
) -> Result:
    """Recommend a canary: a pod and its interval, or a leader canary.

    Shows the best choice and alternatives, each with its exposure, coverage, bytes to copy and fullest disk. A pod and
    rule that the cluster already has come first if they work. In every choice, both pods span the racks and hold every
    replication factor, no disk overflows, and the quorum keeps its majority without the pod.

    If no pod works or a pod would strain the other brokers, it advises a leader canary, which copies nothing.
    --canary-interval limits the search to one interval, and 0 ignores the current rule.
    The exit code follows the findings of the advice, whichever choice is shown.
    Internal and shared topics are always exempt. Use - as a FILE to read standard input.

    \b
    Examples:
      podstripe recommend --bootstrap-server b:9092
      podstripe recommend --snapshot cluster.json --max-exposure 5 --exclude 1,2
      podstripe recommend --snapshot cluster.json --choice 2 --write
      podstripe recommend --bootstrap-server b:9092 --exclude 1,2,3 --write
    \b
    Exit codes: 0 success, 1 errors or warnings (see --fail-on), 2 bad input.
    """
    from ..reports.recommend import write_recommendation

    if write:
        check_outputs({"--output": run.output, "--write": PODS}, ())
        check_outputs({"--output": run.output, "--write": DEFAULT}, ())
    rules = options.rules
    # Either option alone only narrows the search. As in every command, an interval of 0 says that there is no rule.
    drops_rule = rules.canary_interval == 0
    has_rule = drops_rule or (rules.canary_name is not None and rules.canary_interval is not None)
    cluster = options.load(run, "recommend", rules=None if has_rule else {}, voters=voters)
    found = cluster.recommend(
        max_exposure_percent=max_exposure_percent,
        include=include,
        exclude=exclude,
        pod=rules.canary_name,
        interval=rules.canary_interval if is_typed("--canary-interval") and not drops_rule else None,
        pod_size=pod_size,
        also_exempt=rules.exempt.exemptions(),
        max_disk_percent=max_disk_percent,
        rack_aware=False if rules.disable_rack_aware else None,
    )
    at = 0 if choice is None else choice - 1
    if found.choices and not 0 <= at < len(found.choices):
        raise CommandError(f"--choice {choice}: expected a number from 1 to {len(found.choices)}")
    files: dict[Path, str] = {}
    if write and found.choices:
        files |= {PODS: found.choices[at].pods_json, DEFAULT: found.choices[at].settings_toml}
    if write_properties and found.choices:
        files |= {write_properties / it.name: it.contents for it in found.choices[at].server_properties}
        for path in files:
            check_outputs({"--output": run.output, "--write-properties": path}, ())
    replaces = is_adopted()
    write_choice(files, is_confirmed=yes)
    failed = bool(write or write_properties) and not found.choices
    wants_pod = bool(files) or choice is not None
    server = options.source.bootstrap_server
    return Result(
        found,
        lambda page: write_recommendation(
            page, found, at, is_written=write, replaces=replaces, wants_pod=wants_pod, server=server
        ),
        failure="nothing is written, because no pod is recommended" if failed else None,
    )
