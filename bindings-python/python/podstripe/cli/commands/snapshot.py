"""`podstripe snapshot`."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Annotated

from ... import Cluster, PlacementError, parse
from ..._answer import unbuilt
from ...kafka import PARTS
from ..errors import CommandError
from ..framework.cluster import ClusterOptions, MeasureWrites, MinIsr, PodsFile, RacksFile, Source
from ..framework.command import OutputFile, Result, command
from ..framework.groups import Only, Without, flags_of, options_of
from ..framework.marks import MarkOptions
from ..framework.options import option
from ..framework.rules import IgnoreUnknownPod, RuleOptions
from ..framework.run import Run
from ..io.settings import is_typed


@command(OutputFile)
def snapshot(
    run: Run,
    options: Annotated[
        ClusterOptions,
        Only(Source, MeasureWrites, MarkOptions, RacksFile, PodsFile, RuleOptions, MinIsr),
        Without(IgnoreUnknownPod),
    ],
    redact: Annotated[bool, option("--redact", "Replace the names of topics, groups and log directories.")] = False,
) -> Result:
    """Save a live cluster's state to a file.

    Saves brokers, topics and their configs, ongoing reassignments, replica sizes, disk capacities, throttles, the
    quorum and consumer groups, with the pods and rules in effect. Pass the file to other commands with --snapshot.
    Does not modify the cluster.

    \b
    Examples:
      podstripe snapshot --bootstrap-server localhost:9092 -o cluster.json
      podstripe audit --snapshot cluster.json --pods pods.json
      podstripe snapshot --snapshot cluster.json --redact -o redacted.json
    """
    source = options.source
    text = source.read(run, PARTS, measure_writes=options.measure_writes)
    if text is None:
        raise run.missing("option --bootstrap-server or --snapshot")
    remarks = [] if source.snapshot else _gaps(text)
    cluster, warnings = _load(run, options, text)
    run.notes = [*run.notes, *(note for note in cluster.notes if note.code == "RULE_REPLACED")]
    return Result(text=cluster.to_json(redact=redact), remarks=[*remarks, *warnings])


def _load(run: Run, options: ClusterOptions, snapshot: str | Path) -> tuple[Cluster, list[str]]:
    """Returns the cluster with the settings that fit it, and a warning about any others.

    A snapshot is often taken because the cluster has changed, so outdated settings must not prevent it. If the command
    line has racks, pods or a rule, the user wants them in the file, and any error stands.
    """
    if any(map(is_typed, ("--racks", "--pods", *flags_of(options_of(RuleOptions)).values()))):
        return options.load(run, snapshot=snapshot), []
    try:
        return _load_fitting(run, options, snapshot), []
    except (CommandError, PlacementError) as error:
        without_rule = replace(options, rules=options.rules.without_settings())
        reductions = {
            "rule": without_rule,
            "racks": replace(options, racks=None),
            "pods and rule": replace(without_rule, pods=None),
            "racks, pods and rule": replace(without_rule, racks=None, pods=None),
        }
        tried = [options]
        for omitted, reduced in reductions.items():
            if reduced not in tried:
                tried.append(reduced)
                with suppress(CommandError, PlacementError):
                    warning = f"warning: the snapshot omits the {omitted} of your settings: {error}"
                    return _load_fitting(run, reduced, snapshot), [warning]
        raise


def _load_fitting(run: Run, options: ClusterOptions, snapshot: str | Path) -> Cluster:
    """Loads the cluster. Fails if the pods lack that of a rule, because other commands would reject the saved file."""
    cluster = options.load(run, snapshot=snapshot)
    if options.pods and (absent := {rule.pod for rule in cluster.rules} - {broker.pod for broker in cluster.brokers}):
        raise CommandError(f"{options.pods} has no pod {min(absent)!r}")
    return cluster


def _gaps(snapshot: str | Path) -> list[str]:
    """Returns what could not be read. Fails if permissions hid every topic, so that no useful file is replaced."""
    document = parse(snapshot)
    if not unbuilt(document, "topics") and any(note.code == "PARTIAL_VIEW" for note in document.notes):
        raise CommandError("; ".join(note.message for note in document.notes if note.code == "PARTIAL_VIEW"))
    return [f"note {note.code}: {note.message}" for note in document.notes if note.code in ("NOT_READ", "RULE_UNKNOWN")]
