"""The table as a file: CSV by Python itself, Parquet by pyarrow. Rows pass through; the file is there once it is
whole."""

from __future__ import annotations

import csv
import re
from collections.abc import Iterable, Iterator
from itertools import islice
from pathlib import Path
from typing import Any

from .._atomic import replacing
from ._columns import COLUMNS, Row

ENDINGS = (".parquet", ".csv")

FORMULA = re.compile(r"(^|[;\t\n])(?=\s*[=+@-])")

AT_ONCE = 10_000
"""Rows of one group of a Parquet file."""


def check_output(path: Path) -> None:
    """Refuse a name that says no format, and a format that cannot be written, before anything is computed."""
    if path.suffix not in ENDINGS:
        raise ValueError(f"{path}: expected a name that ends in {' or '.join(ENDINGS)}")
    if path.suffix == ".parquet":
        _pyarrow(path)


def write_table(path: Path, rows: Iterable[Row]) -> None:
    """Write the table in place of an earlier one."""
    with replacing(path) as partial:
        (_write_parquet if path.suffix == ".parquet" else _write_csv)(partial, rows)


def _write_csv(path: Path, rows: Iterable[Row]) -> None:
    names = [column.name for column in COLUMNS]
    with path.open("w", encoding="utf-8", errors="backslashreplace", newline="") as file:
        writer = csv.writer(file, lineterminator="\n")
        writer.writerow(names)
        for row in rows:
            writer.writerow(_cell(row.get(name)) for name in names)


def _cell(value: object) -> object:
    """Returns a CSV cell. An apostrophe keeps a spreadsheet from running text as a formula."""
    if isinstance(value, str):
        # Some locales split cells at semicolons, and the csv module does not quote a lone carriage return.
        return FORMULA.sub(r"\1'", value.replace("\r", "\\r"))
    return str(value).lower() if isinstance(value, bool) else value


def _write_parquet(path: Path, rows: Iterable[Row]) -> None:
    arrow: Any = _pyarrow(path)
    types = {"text": arrow.string(), "integer": arrow.int64(), "number": arrow.float64(), "flag": arrow.bool_()}
    fields = [arrow.field(name, types[kind], metadata={"description": says}) for name, kind, says in COLUMNS]
    schema = arrow.schema(fields)
    from pyarrow.parquet import ParquetWriter

    with ParquetWriter(path, schema) as writer:
        for group in _groups(rows):
            writer.write_table(arrow.Table.from_pylist(group, schema=schema))


def _groups(rows: Iterable[Row]) -> Iterator[list[Row]]:
    left = iter(rows)
    while group := list(islice(left, AT_ONCE)):
        yield group


def _pyarrow(path: Path) -> Any:
    try:
        import pyarrow
    except ModuleNotFoundError as missing:
        raise ModuleNotFoundError(
            f"{path}: Parquet needs the package pyarrow: pip install pyarrow, or write a .csv file instead"
        ) from missing
    return pyarrow
