"""The fields that the core declares for requests, and their types in each language."""

from __future__ import annotations

import tomllib
from dataclasses import dataclass
from pathlib import Path

from schemas import Core

SETTINGS = tomllib.loads(Path(__file__).with_name("requests.toml").read_text(encoding="utf-8"))
PARTS = ("brokers", "current", "logDirs", "groups", "voters")
"""The fields that a loaded cluster stands for."""


@dataclass(frozen=True)
class Field:
    """A field of a request."""

    name: str
    typescript: str
    python: str
    doc: str
    is_required: bool
    kind: str


def requests(core: Core) -> dict[str, list[Field]]:
    """Returns the fields of each call that declares them."""
    calls: dict[str, list[Field]] = {}
    for call, fields in core.requests.items():
        for name, kind, doc, is_required in fields:
            typescript, python = SETTINGS["kinds"][kind]
            field = Field(name, typescript, python, " ".join(doc.split()), is_required, kind)
            calls.setdefault(call, []).append(field)
    return calls


def methods(core: Core) -> dict[str, list[Field]]:
    """Returns the calls that are methods of a loaded cluster, with their other fields."""
    return {
        call: [field for field in fields if field.name not in (*PARTS, "before", "brokerList")]
        for call, fields in requests(core).items()
        if call in ("addPartitions", "diff")
        or (call not in ("load", *SETTINGS["hand-written"]) and any(field.name == "current" for field in fields))
    }


def by_position(fields: list[Field]) -> list[Field]:
    """Returns the fields that a method takes by position."""
    return [field for field in fields if field.is_required or field.name in ("plan", "partitions")]


def leading_ids(fields: list[Field]) -> list[Field]:
    """Returns the ids that a method takes first if it selects brokers, as in `drain([1])`."""
    selects = any(field.name == "rack" for field in fields)
    return [field for field in fields if selects and field.name == "brokerIds"]


def item_forms(core: Core) -> dict[str, dict[str, str]]:
    """Returns the fields of `load` and of each method for which one item can stand, with the form of that item."""
    items, calls = SETTINGS["items"], {"load": requests(core)["load"]} | methods(core)
    forms = {
        call: {field.name: items[field.kind]["form"] for field in fields if field.kind in items}
        for call, fields in calls.items()
    }
    return {call: fields for call, fields in forms.items() if fields}
