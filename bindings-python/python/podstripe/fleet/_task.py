"""One task: some choices on one cluster. It depends on nothing but its arguments, so any engine may run it anywhere,
twice too."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from io import BytesIO
from typing import Any

from .._calls import compare
from .._errors import PlacementError
from .._files import text_of
from .._results.comparison import ComparedChoice, Comparison
from ._columns import LARGEST, Row
from ._snapshots import read_unchanged


@dataclass(frozen=True, slots=True)
class Task:
    """What is to be done: `keys` name the rows, one for each choice."""

    path: str
    content: bytes | None
    """The file itself, for a worker that may not have it."""
    choices: Sequence[Mapping[str, Any]]
    keys: Sequence[str]
    options: Mapping[str, Any]
    digest: str


@dataclass(frozen=True, slots=True)
class Done:
    """The rows of a task. `is_final` says that the same task would answer the same again."""

    rows: Sequence[Row]
    is_final: bool = True


def run(task: Task) -> Done:
    """Read the snapshot once and answer all choices. What is wrong with a cluster stands in its rows."""
    try:
        text = text_of(BytesIO(read_unchanged(task.path, task.digest) if task.content is None else task.content))
        found = compare(text, task.choices, **task.options)
    except PlacementError as error:
        return Done([failed(choice, error.code, str(error)) for choice in task.choices])
    except UnicodeDecodeError as error:
        message = f"not UTF-8 text (byte {error.start + 1})"
        return Done([failed(choice, "UNREADABLE", message) for choice in task.choices])
    except (OSError, EOFError) as error:
        return lost(task, error)
    return Done([_row(found, choice, row) for choice, row in zip(task.choices, found.choices, strict=True)])


def lost(task: Task, error: BaseException) -> Done:
    """The rows of a task that may succeed another time."""
    message = f"{type(error).__name__}: {error}"
    return Done([failed(choice, "UNREADABLE", message) for choice in task.choices], is_final=False)


def failed(choice: Mapping[str, Any], code: str, message: str) -> Row:
    """A row without figures."""
    return _asked(choice) | {"error_code": code, "error": message}


def _asked(choice: Mapping[str, Any]) -> Row:
    return {name: value for name, value in choice.items() if name != "plan"} | {"plan": "plan" in choice}


def _row(found: Comparison, choice: Mapping[str, Any], row: ComparedChoice) -> Row:
    flat = _asked(choice) | {
        "brokers": found.brokers,
        "racks": found.racks,
        "topics": found.topics,
        "partitions": found.partitions,
        "replicas": found.replicas,
        "fits": row.fits,
        "pod_brokers": ",".join(map(str, row.pod_brokers)) or None,
        "pod_racks": row.pod_racks,
        "chosen_seed": row.seed,
    }
    if row.error is not None:
        flat |= {"error_code": row.error["code"], "error": row.error["message"]}
    if (outcome := row.outcome) is not None:
        flat |= {name: getattr(outcome, name) for name in outcome.__slots__ if name != "disks"}
        for disk in outcome.disks:
            if disk.pod is None:
                flat["other_disk_percent"] = disk.percent_number
            else:
                flat |= {"pod_bytes": min(disk.bytes, LARGEST), "pod_disk_percent": disk.percent_number}
        flat |= {
            "findings": ",".join(outcome.findings) or None,
            "reached_percent": round(100 * outcome.reached / found.partitions, 2),
            "bytes_moved": None if outcome.bytes_moved is None else min(outcome.bytes_moved, LARGEST),
        }
    return flat
