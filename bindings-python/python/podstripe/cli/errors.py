"""Exit codes and one-line errors.

| | exit code | standard error |
|---|---|---|
| done | 0 | warnings, if standard output is for a program |
| an error or a warning, or a refused export | 1 | the same |
| bad input: options, files, what the core refuses | 2 | one line; with `--json` a JSON object |
| the probe is inconclusive | 3 | nothing |
| standard output cannot be written | 74 | one line |
| Ctrl-C | 130 | nothing |
| broken pipe | 141 | nothing |
| a bug | 70 | one line |

130 and 141 are the codes that a shell shows for SIGINT and SIGPIPE; on systems without them they are returned.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from typing import TYPE_CHECKING

from .. import InternalError, PlacementError

if TYPE_CHECKING:
    from .. import Finding

FOUND = 1
BAD_INPUT = 2
INCONCLUSIVE = 3
BUG = 70
CANNOT_WRITE = 74
INTERRUPTED = 130
PIPE_GONE = 141

OPTIONS = {
    "topics[].name": "--topic",
    "topics[].partitions": "--partitions",
    "topics[].total_partitions": "--total-partitions",
    "total_partitions": "--grow-to",
    "preserve_keys": "--preserve-keys for true, --no-preserve-keys for false",
    "topics[].start_partition": "--start-partition",
    "topics[].replication_factor": "--replication-factor",
    "topics[].expected_bytes": "--expected-bytes",
    "default_partitions": "--partitions",
    "default_replication_factor": "--replication-factor",
    "canary.pod": "--canary-name",
    "canary.interval": "--canary-interval",
    "canary.exempt.topics[]": "--exempt-topic",
    "canary.exempt.prefixes[]": "--exempt-prefix",
    "exempt.topics[]": "--exempt-topic",
    "exempt.prefixes[]": "--exempt-prefix",
    "topics_to_move": "--topics-to-move-json-file",
    "replication_factor": "--replication-factor",
    "log_dirs": "--log-dirs",
    "what_if.intervals[]": "--intervals",
    "what_if.pod_sizes[]": "--pod-sizes",
    "replication_factors[]": "--replication-factor",
    "choices[].interval": "--intervals",
    "choices[].pod_size": "--pod-sizes",
    "choices[].replication_factor": "--replication-factors",
    "choices[].seed": "--seeds",
    "choices[].best_of": "--best-of",
    "cluster_id": "--cluster-id, or cluster-id in the settings",
    "logs": "--logs",
    "groups": "--groups",
    "other_changes.partitions_added[]": "--partitions-added",
    "other_changes.topics_created[]": "--topic-created",
    "other_changes.topics_deleted[]": "--topic-deleted",
    "resonance.seeds": "--resonance",
    "canary": "--canary-name and --canary-interval",
    "topics": "--topic",
    "exclude_topics": "--exclude-topic",
    "canaries": "--pods with --canary-name and --canary-interval, or --broker-list",
}
"""The option for each request field that does not have the name of a command's parameter."""

EMPTY = '""'
"""How the core shows an empty text."""

NAME_MARK = "\ufdd1"
"""Precedes each field name in an error's `_marked`."""

FIELD_NAME = re.compile(rf"(?<!\S){NAME_MARK}(\w+)(?![\w.:\[])")
"""A field name that is not part of a path, and is not the subject that a message begins with."""

CREDENTIALS = re.compile(r"(?<=:)\S{1,2000}(?=@)|(?<=[?&])[\w.-]{1,99}=\S*[^\s:;']")
"""The password or the query of a URL."""

CURES = {
    "EMPTY_METADATA": "pass --allow-empty-metadata to allow this",
    "RACKS_UNKNOWN": "pass --racks FILE, or --disable-rack-aware to go without racks",
}
"""The options that resolve an error."""


class CommandError(Exception):
    """An error of the command itself: an unreadable file, options that exclude each other."""

    def __init__(self, message: str, *, code: str = "BAD_USAGE") -> None:
        super().__init__(message)
        self.code = code


class Unreachable(CommandError):
    """The cluster cannot be reached or read."""


def without_credentials(message: str) -> str:
    """Hides the secrets of a URL that was given in place of a file or an address."""
    return CREDENTIALS.sub("...", message)


def too_large(source: str, limit: int, unit: str) -> CommandError:
    """Returns the error for an input over a limit."""
    return CommandError(f"{source}: the input is too large, the limit is {limit} {unit}", code="LIMIT_EXCEEDED")


def only_one_of(given: Mapping[str, bool]) -> str | None:
    """The one of several options that is given, if any."""
    names = [name for name, is_given in given.items() if is_given]
    if len(names) > 1:
        raise CommandError(f"{' and '.join(names)} cannot be used together")
    return names[0] if names else None


def exit_code(findings: Iterable[Finding], fail_on: str, ignored: Collection[str] = ()) -> int:
    """Returns 1 if a finding is as severe as `fail_on`, unless its code or that of its cause is ignored."""
    failing = {"error": ("error",), "warning": ("error", "warning"), "never": ()}[fail_on]
    counted = (it for it in findings if it.code not in ignored and it.cause not in ignored)
    return FOUND if any(it.severity in failing for it in counted) else 0


@contextmanager
def naming(names: Mapping[str, str], when_empty: str = "") -> Iterator[None]:
    """Name the user's file or option in the core's messages, instead of a field of the request.

    `when_empty` is the option that accepts an empty file."""
    try:
        yield
    except InternalError:
        raise
    except PlacementError as error:
        field = error.field or ""
        item = re.match(r"inputs\[0\]|topics\[\d+\]", field)
        is_file = item is not None and (item[0] in names or item[0] == "inputs[0]")
        root = item[0] if item and is_file else re.split(r"[.\[]", field, maxsplit=1)[0]
        name = names.get(re.sub("[A-Z]", lambda letter: f"_{letter[0].lower()}", root))
        sentence = error._without_field
        if name is None or sentence is None:
            raise
        within = field[len(root) :].lstrip(".")
        hint = " (--half)" if root != "before" and error._needs == "half" else ""
        if when_empty and error.code == "PARSE_ERROR" and error.value == EMPTY:
            hint = f" (pass {when_empty} to allow this)"
        raise CommandError(": ".join(filter(None, (name, within, sentence))) + hint) from error


@contextmanager
def suggesting(flags: Mapping[str, str]) -> Iterator[None]:
    """Names options in the core's message about a field. `flags` has the command's options by parameter name."""
    try:
        yield
    except InternalError:
        raise
    except PlacementError as error:
        field = re.sub(r"\[\d+\]", "[]", error.field or "")
        hint = CURES.get(error.code) or OPTIONS.get(field) or flags.get(field.removesuffix("[]"))
        message = with_flags(error, flags)
        # Kafka's own messages name no field.
        if hint is not None and error._without_field is not None:
            message += f" ({hint})"
        raise CommandError(message) from error


def with_flags(error: PlacementError, flags: Mapping[str, str]) -> str:
    """Returns the message of an error, with flags for the fields that its sentence names. Field paths are kept."""
    named = FIELD_NAME.sub(lambda name: flags.get(name[1], name[1]), error._marked or str(error))
    return named.replace(NAME_MARK, "")
