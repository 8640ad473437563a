"""Reads a properties file as Kafka's Java clients do, including config providers.

A malformed file can put a password into any key or value, so errors give line numbers and do not quote the file.
"""

from __future__ import annotations

import os
import re
from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path

import javaproperties

from ..._files import bytes_of, marked_encoding

MAX_BYTES = 4 << 20
"""The size limit of a properties file and of each file that it names."""

BLANKS = "".join(map(chr, range(ord(" ") + 1)))
"""The characters that Kafka trims from every value."""

HOST_CHECK = "ssl.endpoint.identification.algorithm"
VARIABLE = re.compile(r"\$\{([^:{}]*):(?:([^:{}]*):)?([^{}]*)\}")
SWALLOWED = re.compile(r"[\r\n][ \t\f]*(security|sasl|ssl)\.[a-z.]+[ \t]*[=:]")


class ConfigError(ValueError):
    """A setting that is invalid or cannot be honoured. The message contains no secret."""


@dataclass(frozen=True, repr=False)
class Entry:
    """A value and where it was read."""

    value: str
    line: int
    source: str = ""


def parse(text: str) -> dict[str, Entry]:
    """Returns the entries by key. The last one wins if a key is repeated."""
    entries, line = {}, 1
    try:
        for element in javaproperties.parse(text):
            if isinstance(element, javaproperties.KeyValue):
                entries[element.key] = Entry(element.value, line, element.source.rstrip("\r\n"))
            line += len(re.findall(r"\r\n|\r|\n", element.source))
    except javaproperties.InvalidUEscapeError:
        raise ConfigError(rf"line {line}: malformed \uXXXX escape; write a backslash as \\") from None
    return entries


def read_limited(path: Path) -> bytes:
    """Reads a file of at most `MAX_BYTES`."""
    data = bytes_of(path, MAX_BYTES)
    if len(data) > MAX_BYTES:
        raise ConfigError(f"the file is larger than the limit of {MAX_BYTES} bytes")
    return data


class Properties:
    """Client settings. Variables are resolved on access, so unrelated settings need no provider."""

    def __init__(self, entries: dict[str, Entry]) -> None:
        self.entries = entries

    @classmethod
    def load(cls, data: bytes) -> Properties:
        """Parses a file as ISO 8859-1, like Java, unless it starts with a byte order mark."""
        try:
            text = data.decode(marked_encoding(data) or "latin-1")
        except UnicodeDecodeError:
            raise ConfigError("the file is not in the encoding of its byte order mark") from None
        if "\0" in text:
            raise ConfigError("the file is binary or UTF-16; save it as plain text")
        entries = parse(text.removeprefix("\ufeff"))
        if text.startswith("\ufeff") and HOST_CHECK in entries and entries[HOST_CHECK].line == 1:
            raise ConfigError("line 1: Java ignores a setting after a byte order mark; remove the mark")
        for key, entry in entries.items():
            # An OAuth login module has ssl.* options of its own.
            own = {"ssl"} if key.endswith("sasl.jaas.config") else set()
            if set(SWALLOWED.findall(entry.source)) - own:
                raise ConfigError(f"line {entry.line}: a trailing backslash joins a security setting to this value")
        return cls(entries)

    def __contains__(self, key: str) -> bool:
        return key in self.entries

    def get(self, key: str, default: str = "") -> str:
        """Returns the value with its variables resolved and its ends trimmed."""
        if key not in self:
            return default
        return VARIABLE.sub(lambda variable: self._resolve(key, variable), self.entries[key].value).strip(BLANKS)

    def items(self, key: str, default: str = "") -> list[str]:
        """Returns the items of a comma-separated value."""
        return _split(self.get(key, default))

    def choice(self, key: str, choices: Collection[str], default: str) -> str:
        """Returns the choice that the value names, in any case."""
        value = self.get(key, default).lower()
        for choice in choices:
            if choice.lower() == value:
                return choice
        raise self.error(key, f"expected one of {', '.join(choice or 'an empty value' for choice in choices)}")

    def file(self, key: str) -> bytes:
        """Returns the content of the file that the value names."""
        name = self.get(key)
        try:
            return read_limited(_path(name))
        except (OSError, ValueError, EOFError) as error:
            # A continuation line or a variable may have put a secret into the name.
            is_literal = re.fullmatch(r"[^\s=]+", name) and name in self.entries[key].source
            raise self.error(key, f"cannot read {name if is_literal else 'the file'}: {_reason(error)}") from None

    def error(self, key: str, problem: str) -> ConfigError:
        """Returns an error about a known key."""
        line = f"line {self.entries[key].line}: " if key in self else ""
        return ConfigError(f"{line}{key}: {problem}")

    def _literal(self, key: str) -> str:
        return self.entries[key].value.strip(BLANKS) if key in self else ""

    def _resolve(self, key: str, variable: re.Match[str]) -> str:
        provider, path, name = variable.groups("")
        if provider not in _split(self._literal("config.providers")):
            return variable[0]
        try:
            value = self._provide(f"config.providers.{provider}", _path(path), name)
        except (OSError, ValueError, EOFError, re.error) as error:
            raise self.error(key, f"its config provider failed: {_reason(error)}") from None
        if value is None:
            raise self.error(key, "its config provider has no such variable, or does not allow it")
        return value

    def _provide(self, prefix: str, path: Path, name: str) -> str | None:
        kind = self._literal(f"{prefix}.class").removeprefix("org.apache.kafka.common.config.provider.")
        if kind == "EnvVarConfigProvider":
            pattern = self._literal(f"{prefix}.param.allowlist.pattern") or ".*"
            return os.environ.get(name) if path == Path() and re.fullmatch(pattern, name) else None
        if kind not in ("FileConfigProvider", "DirectoryConfigProvider"):
            raise ConfigError("only Kafka's file, directory and environment variable providers are supported")
        file = path if kind == "FileConfigProvider" else path / Path(name).name
        allowed = _split(self._literal(f"{prefix}.param.allowed.paths"))
        if allowed and not any(file.resolve().is_relative_to(Path(root).resolve()) for root in allowed):
            return None
        text = read_limited(file).decode()
        if kind == "DirectoryConfigProvider":
            return text
        entry = parse(text).get(name)
        return None if entry is None else entry.value


def _split(value: str) -> list[str]:
    return [item.strip() for item in value.split(",") if item.strip()]


def _path(name: str) -> Path:
    """Returns the path, or its UTF-8 reading if the properties file was saved that way."""
    return Path(name if os.path.exists(name) else name.encode("latin-1", "replace").decode(errors="replace"))


def _reason(error: Exception) -> str:
    return str(error) if isinstance(error, ConfigError) else getattr(error, "strerror", None) or "invalid content"
