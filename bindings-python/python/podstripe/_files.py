"""Texts from files, wherever a call takes text."""

from __future__ import annotations

import gzip
import json
import zlib
from io import BytesIO
from os import PathLike, fsdecode
from pathlib import Path
from typing import Any, BinaryIO, Protocol

from ._native import MAX_TEXT_BYTES, yaml_as_json

GZIP = b"\x1f\x8b"
YAML_SUFFIXES = (".yaml", ".yml")
MOST = MAX_TEXT_BYTES + 1
"""One more than a text may have: the core then refuses it for its length."""


class Readable(Protocol):
    """An open file, of text or of bytes."""

    def read(self, size: int, /) -> str | bytes: ...


def bytes_of(source: PathLike[Any] | BinaryIO, limit: int) -> bytes:
    """Reads a file, decompressing gzip. Returns at most `limit + 1` bytes, so that the caller can reject it.

    A folder is read as its `.properties` files, each under a heading with its name.
    """
    if isinstance(source, PathLike):
        if files := _properties_in(Path(fsdecode(source))):
            return _concatenated(files, limit)
        with open(source, "rb") as file:
            return bytes_of(file, limit)
    data = source.read(limit + 1)
    if not data.startswith(GZIP) or len(data) > limit:
        return data
    try:
        with gzip.open(BytesIO(data)) as unpacked:
            return unpacked.read(limit + 1)
    except zlib.error as error:
        raise gzip.BadGzipFile(str(error)) from error


def _properties_in(path: Path) -> list[Path]:
    files = path.glob("*.properties") if path.is_dir() else ()
    return sorted(file for file in files if not file.name.startswith(".") and not file.is_dir())


def _concatenated(files: list[Path], limit: int) -> bytes:
    data = bytearray()
    for file in files:
        name = file.name if file.name.isprintable() else ascii(file.name)
        data += f"==> {name} <==\n{decoded(bytes_of(file, limit), file)}\n".encode()
        if len(data) > limit:
            break
    return bytes(data[: limit + 1])


def marked_encoding(data: bytes) -> str | None:
    """Returns the encoding that a byte order mark announces. Decoding with it keeps the mark."""
    return next((name for name in ("utf-8", "utf-16-le", "utf-16-be") if data.startswith("\ufeff".encode(name))), None)


def decoded(data: bytes, source: object) -> str:
    """Decodes UTF-8 or marked UTF-16.

    CSV and TSV files may also use Excel's Windows-1252, `.properties` files ISO 8859-1, and both any line ending.
    """
    name = fsdecode(source).lower() if isinstance(source, PathLike) else ""
    fallback = "cp1252" if name.endswith((".csv", ".tsv")) else "latin-1" if name.endswith(".properties") else None
    try:
        text = data.decode(marked_encoding(data) or "utf-8")
    except UnicodeDecodeError:
        if fallback is None or marked_encoding(data):
            raise
        text = data.decode(fallback)
    return text.replace("\r", "\n") if fallback and "\n" not in text else text


def text_of(source: PathLike[Any] | Readable) -> str:
    """Read a file: UTF-8, or UTF-16 that says so; unpacked if gzip packed it. Raises `OSError` as `open` does."""
    if isinstance(source, PathLike):
        data = bytes_of(source, MOST - 1)
    elif isinstance(read := source.read(MOST), str):
        return read
    else:
        data = bytes_of(BytesIO(read), MOST - 1)
    # An oversized text may end within a character.
    return data.decode("latin-1") if len(data) == MOST else decoded(data, source)


def input_of(source: PathLike[Any] | Readable) -> str:
    """Like `text_of`, but returns a file that is named as YAML in its JSON form. `_native` reads arguments with it."""
    text, name = text_of(source), fsdecode(source) if isinstance(source, PathLike) else ""
    if not name.lower().endswith(YAML_SUFFIXES) or _is_json(text):
        return text
    return yaml_as_json(encodable(name), text)


def _is_json(text: str) -> bool:
    try:
        # A larger text would take much memory here, and is too large for YAML.
        return len(text) <= 1 << 20 and json.loads(text) is not None
    except (ValueError, RecursionError):
        return False


def encodable(text: str) -> str:
    """Replaces the bytes of a file name or an argument that are not UTF-8, which the core cannot hold."""
    return text.encode(errors="replace").decode()
