"""Exit codes and one-line errors.

| | exit code | standard error |
|---|---|---|
| done | 0 | warnings, if standard output is for a program |
| differences, findings or strays | 1 | the same |
| bad input: options, files, what the core refuses | 2 | one line; with `--json` a JSON object |
| standard output cannot be written | 74 | one line |
| Ctrl-C | 130 | nothing |
| broken pipe | 141 | nothing |
| a bug | 70 | one line |

130 and 141 are the codes that a shell shows for SIGINT and SIGPIPE; on systems without them they are returned.
"""

from __future__ import annotations

import json
import os
import re
import sys
import warnings
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Protocol

from .. import InternalError, PlacementError
from .page import say

if TYPE_CHECKING:
    import typer

    from .. import Finding

FOUND = 1
BAD_INPUT = 2
BUG = 70
CANNOT_WRITE = 74
INTERRUPTED = 130
PIPE_GONE = 141

OPTIONS = {
    "topics[].name": "--topic",
    "topics[].partitions": "--partitions",
    "topics[].total_partitions": "--total-partitions",
    "total_partitions": "--grow-to",
    "topics[].start_partition": "--start-partition",
    "topics[].replication_factor": "--replication-factor",
    "canary.pod": "--canary-name",
    "canary.interval": "--canary-interval",
    "half": "--half",
    "topics_to_move": "--topics-to-move-json-file",
    "best_of": "--best-of",
    "replication_factor": "--replication-factor",
    "log_dirs": "--log-dirs",
    "min_insync_replicas": "--min-insync-replicas",
    "pod": "--pod",
    "rack": "--rack",
    "broker_ids": "--broker-list",
    "group_ids": "--group",
    "what_if.intervals[]": "--intervals",
    "what_if.pod_sizes[]": "--pod-sizes",
    "replication_factors[]": "--replication-factor",
    "choices[].interval": "--intervals",
    "choices[].pod_size": "--pod-sizes",
    "choices[].replication_factor": "--replication-factors",
    "choices[].seed": "--seeds",
    "choices[].best_of": "--best-of",
    "logs": "--logs",
    "groups": "--groups",
    "other_changes.partitions_added[]": "--partitions-added",
    "other_changes.topics_created[]": "--topic-created",
    "other_changes.topics_deleted[]": "--topic-deleted",
    "throttle": "--throttle",
    "directory_throttle": "--replica-alter-log-dirs-throttle",
    "exposed_brokers": "--exposed-broker-list",
    "resonance.seeds": "--resonance",
    "canary": "--canary-name and --canary-interval",
    "topics": "--topic",
    "exclude_topics": "--exclude-topic",
    "kafka_version": "--kafka-version",
    "voters[]": "--voters",
    "max_moves": "--max-moves",
    "max_moves_per_broker": "--max-moves-per-broker",
    "max_partitions": "--max-partitions",
    "max_bytes": "--max-bytes",
}
"""The option for each field of the request that has another name."""

EMPTY = '""'
"""How the core shows an empty text."""

CURES = {
    "EMPTY_METADATA": "--allow-empty-metadata accepts it",
    "RACKS_UNKNOWN": "pass --racks FILE, or --disable-rack-aware to place without racks",
}
"""The options that resolve an error."""


class Judged(Protocol):
    """An answer with a verdict."""

    @property
    def verdict(self) -> str: ...
    @property
    def counts(self) -> Mapping[str, int]: ...
    @property
    def findings(self) -> Sequence[Finding]: ...


class CommandError(Exception):
    """An error of the command itself: an unreadable file, options that exclude each other."""

    def __init__(self, message: str, *, code: str = "BAD_USAGE") -> None:
        super().__init__(message)
        self.code = code


def too_large(source: str, limit: int, unit: str) -> CommandError:
    """Returns the error for an input over a limit."""
    return CommandError(f"{source}: the input is too large, the limit is {limit} {unit}", code="LIMIT_EXCEEDED")


def only_one_of(given: Mapping[str, bool]) -> str | None:
    """The one of several options that is given, if any."""
    names = [name for name, is_given in given.items() if is_given]
    if len(names) > 1:
        raise CommandError(f"{' and '.join(names)} cannot be used together")
    return names[0] if names else None


def run(app: typer.Typer) -> int:
    """Run the application on the process's arguments; the result is the exit code."""
    if sys.stdout is None:
        say("standard output is closed")
        return CANNOT_WRITE
    from .settings import load_settings

    try:
        warnings.showwarning = lambda message, *_, **__: say(f"warning: {message}")
        load_settings()
        code = app(prog_name="podstripe", standalone_mode=False)
        sys.stdout.flush()
        return code or 0
    except PlacementError as error:
        hint = _hint(error)
        _say_error(f"{error} ({hint})" if hint else str(error), error)
        return BUG if isinstance(error, InternalError) else BAD_INPUT
    except CommandError as error:
        _say_error(str(error), error.__cause__, error.code)
        return BAD_INPUT
    except MemoryError:
        _say_error("out of memory; select fewer topics or partitions, or allow more memory", code="LIMIT_EXCEEDED")
        return BAD_INPUT
    except BrokenPipeError:
        _drop_output()
        return PIPE_GONE
    except OSError as error:
        _drop_output()
        say(f"standard output: {error.strerror}")
        return CANNOT_WRITE
    except KeyboardInterrupt:
        return INTERRUPTED
    except Exception as error:
        return _other(error)


def _say_error(message: str, error: BaseException | None = None, code: str = "BAD_USAGE") -> None:
    """Say it in a line, or with --json as JSON: the core's fields, and a sentence with the user's own names."""
    if "--json" in sys.argv[1:] and sys.stderr is not None:
        details = json.loads(error.to_json()) if isinstance(error, PlacementError) else {"code": code}
        print(json.dumps(details | {"message": message}, ensure_ascii=False), file=sys.stderr)
    else:
        say(message)


def exit_code(answer: object, fail_on: str, *, found: bool = False, accepted: Collection[str] = ()) -> int:
    """1 if there is a finding as severe as that, or more. `found` stands for a warning, and findings whose codes are
    `accepted` do not count."""
    failing = {"error": ("error",), "warning": ("error", "warning"), "never": ()}[fail_on]
    counts = Counter(getattr(answer, "counts", {}))
    counts["warning"] += found
    if accepted:
        findings = getattr(answer, "findings", ())
        counts -= Counter(finding.severity for finding in findings if finding.code in accepted)
    return FOUND if any(counts[severity] for severity in failing) else 0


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
        root = re.split(r"[.\[]", field, maxsplit=1)[0]
        name = names.get(re.sub("[A-Z]", lambda letter: f"_{letter[0].lower()}", root))
        topic = f"topic {error.topic}: " if error.topic else ""
        sentence = str(error).removeprefix(topic)
        if name is None or not sentence.startswith(f"{field}:"):
            raise
        within = field[len(root) :].lstrip(".")
        sentence = topic + sentence[len(field) + 1 :].lstrip().removeprefix(topic)
        hint = " (--half)" if root != "before" and "name one, as half" in sentence else ""
        if when_empty and error.code == "PARSE_ERROR" and error.value == EMPTY:
            hint = f" ({when_empty} accepts it)"
        raise CommandError(": ".join(filter(None, (name, within, sentence))) + hint) from error


def _hint(error: PlacementError) -> str | None:
    """The command's own options, to add to the core's message."""
    field = error.field or ""
    if not str(error).startswith(f"{field}:"):
        # A message of Kafka's, which names no field.
        return None
    return CURES.get(error.code) or OPTIONS.get(re.sub(r"\[\d+\]", "[]", field))


def _other(error: Exception) -> int:
    """A usage error that typer found, or a bug.

    Typer's exceptions are click's in some releases and its own in others; all have `format_message`.
    """
    from typer import Abort

    if isinstance(error, Abort):
        return INTERRUPTED
    message = getattr(error, "format_message", None)
    if message is None:
        say(f"a bug in podstripe, please report it: {type(error).__name__}: {error}")
        return BUG
    context = getattr(error, "ctx", None)
    command = context.command_path if context else "podstripe"
    # The second words are those of the library that reads options.
    text = " ".join(message().split()).rstrip(".").replace(": Value error, ", ": ", 1)
    _say_error(f"{text}; see {command} --help")
    return BAD_INPUT


def _drop_output() -> None:
    """Keep the interpreter from flushing the same output again at exit."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
