"""What is done, a line for each row, so that a run that was interrupted goes on where it was.

A line is `["key", {row}]`. The key stands for all that the row depends on: the snapshot's content, the choice, the
options and `REVISION`. Rows stay in the file; only their places are kept in memory.
"""

from __future__ import annotations

import json
import os
import warnings
from dataclasses import asdict
from hashlib import blake2b
from typing import IO, Any

from ._columns import COLUMNS, Row

FIRST_COLUMNS = 36
"""The columns that keys depend on. Later ones are left out, so that older journals stay valid."""
REVISION = "0.1.0"
"""Change this when saved rows would be wrong. It is not the package's version, so journals survive an upgrade."""
SHAPE = [REVISION, [column.name for column in COLUMNS[:FIRST_COLUMNS]]]
KINDS: dict[str, type | tuple[type, ...]] = {"text": str, "integer": int, "number": (int, float), "flag": bool}
TYPES = {name: KINDS[kind] for name, kind, _ in COLUMNS}


def key_of(digest: str, *asked: Any) -> str:
    """The key of a row."""
    text = json.dumps([SHAPE, digest, asked], sort_keys=True, default=asdict)
    return blake2b(text.encode(), digest_size=16).hexdigest()


class Journal:
    """Rows by their keys, in a file that only grows: one that is open to be read and added to."""

    def __init__(self, file: IO[bytes]) -> None:
        self._file = file
        self._places: dict[str, int] = {}
        self._load()

    def __contains__(self, key: str) -> bool:
        return key in self._places

    def __getitem__(self, key: str) -> Row:
        self._file.seek(self._places[key])
        row: Row = json.loads(self._file.readline())[1]
        return row

    def add(self, key: str, row: Row) -> None:
        """Keep a row. It is there for the next run as soon as this returns."""
        place = self._file.seek(0, os.SEEK_END)
        self._file.write(json.dumps([key, row], separators=(",", ":")).encode() + b"\n")
        self._file.flush()
        self._places[key] = place

    def _load(self) -> None:
        self._file.seek(0)
        place, damaged = 0, []
        for number, line in enumerate(self._file, 1):
            # The last line may have been cut off when its run was ended.
            if not line.endswith(b"\n"):
                self._file.truncate(place)
                break
            if (key := _key_of_line(line)) is not None:
                self._places[key] = place
            else:
                damaged.append(number)
            place += len(line)
        if damaged:
            more = f" and {len(damaged) - 1} more" if damaged[1:] else ""
            message = f"{self._file.name}: ignored damaged line {damaged[0]}{more}; missing rows are computed again"
            warnings.warn(message, stacklevel=2)


def _key_of_line(line: bytes) -> str | None:
    """Returns the key of an intact line."""
    try:
        entry = json.loads(line)
    except (ValueError, RecursionError):
        return None
    match entry:
        case [str(key), dict(row)] if "plan" in row and all(
            name in TYPES and (value is None or isinstance(value, TYPES[name])) for name, value in row.items()
        ):
            return key
    return None
