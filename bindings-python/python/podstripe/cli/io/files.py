"""Files and standard input, as text."""

from __future__ import annotations

import json
import re
import sys
from collections import Counter
from contextlib import suppress
from gzip import BadGzipFile
from pathlib import Path
from string import ascii_letters
from typing import Any

from ... import LimitExceededError, ParseError
from ..._files import GZIP, YAML_SUFFIXES, bytes_of, decoded, encodable
from ..._native import MAX_JSON_BYTES, MAX_TEXT_BYTES, yaml_as_json
from ..errors import CommandError, too_large

STANDARD_INPUT = Path("-")

MAX_JSON_VALUES = 5_000_000
"""The limit for JSON that is parsed here. It is below the core's, because Python objects take more memory."""

LARGE_BYTES = 1 << 20
"""The size from which the library reads a file itself, which avoids copies in Python."""

SNAPSHOT = re.compile(r'"podstripeSnapshot"\s*:')
"""The key that only a snapshot has, wherever a tool like jq has put it."""

ESCAPED_LETTER = re.compile(r"\\u00([4-7][0-9a-fA-F])")


def check_standard_input(*paths: Path | None) -> None:
    """Refuse to read standard input twice."""
    if paths.count(STANDARD_INPUT) > 1:
        raise CommandError("only one of the files can be standard input (-)")


def name_of(path: Path) -> str:
    """The name of a file in messages."""
    return "standard input" if path == STANDARD_INPUT else str(path)


def read_bytes(option: str, path: Path, limit: int) -> bytes:
    """Reads a file or standard input, up to `limit` bytes after decompression. `option` is empty for an argument."""
    if path == STANDARD_INPUT and sys.stdin is None:
        raise CommandError(f"{option}: standard input is closed" if option else "standard input is closed")
    try:
        data = bytes_of(sys.stdin.buffer if path == STANDARD_INPUT else path, limit)
    except (BadGzipFile, EOFError) as error:
        raise CommandError(f"{_source(option, path)}: not valid gzip: {error}") from error
    except OSError as error:
        raise CommandError(f"{_source(option, path)}: {error.strerror}") from error
    if len(data) > limit:
        raise too_large(_source(option, path), limit, "bytes")
    return data


def _source(option: str, path: Path) -> str:
    if path == STANDARD_INPUT:
        return f"{option} (standard input)" if option else "standard input"
    return f"{option} {path}".strip()


def read_text(option: str, path: Path, limit: int = MAX_TEXT_BYTES) -> str:
    """The text of a file. `option` is empty for an argument."""
    try:
        return decoded(read_bytes(option, path, limit), path)
    except UnicodeDecodeError as error:
        encoding = error.encoding.upper() if error.encoding.startswith("utf-16") else "UTF-8"
        raise CommandError(f"{_source(option, path)}: not {encoding} text (byte {error.start + 1})") from error


def read_document(option: str, path: Path) -> str:
    """Like `read_text`, but returns a file that is named as YAML in its JSON form. The core detects piped YAML."""
    text = read_text(option, path)
    try:
        return yaml_as_json(encodable(name_of(path)), text) if path.suffix.lower() in YAML_SUFFIXES else text
    except (LimitExceededError, ParseError) as error:
        raise CommandError(str(error)) from error


def read_input(option: str, path: Path) -> str | Path:
    """Like `read_document`, but returns the path of a large uncompressed file for the library to read."""
    with suppress(OSError):
        is_large = path != STANDARD_INPUT and path.is_file() and LARGE_BYTES <= path.stat().st_size <= MAX_TEXT_BYTES
        if is_large and path.suffix.lower() not in YAML_SUFFIXES and not _head(path).startswith(GZIP):
            return path
    return read_document(option, path)


def is_snapshot(option: str, text: str | Path) -> bool:
    """Returns whether a result of `read_input` is a snapshot."""
    if isinstance(text, str):
        return bool(SNAPSHOT.search(text) or SNAPSHOT.search(ESCAPED_LETTER.sub(lambda it: chr(int(it[1], 16)), text)))
    # Only JSON can have the key further on, and the output of most tools starts with a word.
    head = _head(text).decode("latin-1")
    return is_snapshot(option, head) or (head[0] not in ascii_letters and is_snapshot(option, read_text(option, text)))


def _head(path: Path) -> bytes:
    with path.open("rb") as file:
        return file.read(4096)


def read_json(option: str, path: Path) -> Any:
    """Reads JSON or YAML as data for the core to check. A snapshot stays text, and duplicate keys are rejected."""
    text, name = read_document(option, path), name_of(path)
    if is_snapshot(option, text):
        return text
    if len(text) > MAX_JSON_BYTES:
        raise too_large(name, MAX_JSON_BYTES, "bytes")
    if sum(map(text.count, ",[{")) > MAX_JSON_VALUES:
        raise too_large(name, MAX_JSON_VALUES, "values")
    try:
        return json.loads(text.removeprefix("\N{ZERO WIDTH NO-BREAK SPACE}"), object_pairs_hook=_object)
    except json.JSONDecodeError as error:
        raise CommandError(
            f"{name}: line {error.lineno}: not valid JSON: {error.msg} (column {error.colno})"
        ) from error
    except RecursionError as error:
        raise CommandError(f"{name}: lists and objects are nested too deeply") from error
    except ValueError as error:
        raise CommandError(f"{name}: {error}") from error


def _object(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    found = dict(pairs)
    if len(found) < len(pairs):
        [(twice, _)] = Counter(name for name, _ in pairs).most_common(1)
        raise ValueError(f"duplicate key {twice!r}")
    return found
