"""The records of the rule topic, as any client collects them for the core."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

TOPIC = "__podstripe_rule"
"""The core's name for the topic."""

DENIED = "permission denied; grant Read on the topic, and Write to users who change the cluster"
HIDDEN = "it is hidden from this user, if it exists; grant Read on the topic"

KEPT_BYTES = 1 << 19
"""Longer keys and values are cut. That is above the core's limit, so it still reports them as too large."""
MAX_BYTES = 16 << 20
MAX_KEYS = 10_000


class Unreadable(Exception):
    """The topic cannot be read, and a retry would not help."""


def problem(cause: str) -> dict[str, Any]:
    """Returns the fields of a snapshot whose rule is unknown."""
    return {"ruleProblem": f"cannot read topic {TOPIC}: {cause[:300]}"}


def is_in_use(facts: Mapping[str, Any]) -> bool:
    """Returns whether the rule topic has had a record, or may have. `facts` are a snapshot's fields for it."""
    return "ruleProblem" in facts or ("ruleLog" in facts and facts["ruleLog"]["end"] > 0)


class RuleLog:
    """The latest record of each key. `end` is the next offset to read."""

    def __init__(self, end: int = 0, must_reach: int = 0) -> None:
        self.end = end
        self.must_reach = must_reach
        """The end of this client's last write. A read that ends before it is out of date."""
        self._records: dict[bytes, tuple[int, bytes]] = {}
        self._bytes = 0

    def add(self, offset: int, key: bytes | None, value: bytes | None) -> None:
        """Adds the next record, unless it has been read already."""
        if offset < self.end:
            return
        key = (key or b"")[:KEPT_BYTES]
        if (replaced := self._records.pop(key, None)) is not None:
            self._bytes -= len(key) + len(replaced[1])
        if value is not None:
            self._records[key] = offset, value[:KEPT_BYTES]
            self._bytes += len(key) + len(self._records[key][1])
        if self._bytes > MAX_BYTES or len(self._records) > MAX_KEYS:
            raise Unreadable(f"it holds over {MAX_KEYS} keys or {MAX_BYTES >> 20} MiB; delete it, and publish again")
        self.end = offset + 1

    def as_request(self) -> dict[str, Any]:
        """Returns the core's `log`."""
        records = self._records.items()
        rows = [{"offset": offset, "key": _text(key), "value": _text(value)} for key, (offset, value) in records]
        return {"records": rows, "end": self.end}

    def key_bytes(self, key: str) -> bytes:
        """Returns the bytes of a key that the core has named."""
        return next((known for known in self._records if _text(known) == key), key.encode())


def _text(data: bytes) -> str:
    """Bytes that are not UTF-8 become escapes that JSON does not allow, so the core rejects them."""
    return data.decode(errors="backslashreplace")
