"""One connection to one broker, on which every error becomes a `Failure`."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any, Literal

from kafka import errors

from .._connection.bootstrap import security_failure
from .._internals import Address, Link, Loop
from .._requests import words_of

Outcome = Literal["ok", "error", "timeout", "lost", "altered", "skipped"]

TIMEOUT_SECONDS = 5
"""The limit for opening a connection, and for one round trip."""

SLOW = (
    errors.KafkaTimeoutError,
    errors.RequestTimedOutError,
    errors.NotEnoughReplicasError,
    errors.NotEnoughReplicasAfterAppendError,
)


class Failure(Exception):
    """A failed attempt. The text says what failed and how."""

    def __init__(self, outcome: Outcome, detail: str) -> None:
        super().__init__(detail[:200])
        self.outcome = outcome


@contextmanager
def during(activity: str) -> Iterator[None]:
    """Converts any error to a `Failure`. A bad broker can also cause decoding errors, which have no common class."""
    try:
        yield
    except Failure:
        raise
    except Exception as error:
        if isinstance(error, SLOW):
            raise Failure("timeout", f"{activity}: timed out") from error
        # An error code from a broker has a name.
        cause = getattr(error, "message", None) or security_failure(error) or words_of(error)
        raise Failure("error", f"{activity}: {cause}") from error


class Connection:
    """A connection that its owner closes after the first failure. Its coroutines run on `loop`."""

    def __init__(self, loop: Loop, address: Address) -> None:
        self.loop, self.address = loop, address
        self.throttled_seconds = 0.0
        """The total time that a quota has made it wait, which is not the broker's latency."""
        self._link, self._deadline = Link(loop, address), 0.0

    def allow(self, seconds: float = TIMEOUT_SECONDS) -> None:
        """Sets the time limit for the next requests together."""
        self._deadline = time.monotonic() + seconds

    async def connect(self) -> None:
        """Connects and logs in."""
        self.allow()
        with during(f"connect to {self.address.host}:{self.address.port}"):
            await self._link.open(TIMEOUT_SECONDS)

    async def ask(self, request: Any) -> Any:
        """Sends a request once the quota allows it, and returns the response."""
        if self._link.is_throttled:
            started = time.monotonic()
            while self.is_throttled:
                await self.loop.sleep(0.01)
            waited = time.monotonic() - started
            self.throttled_seconds += waited
            self._deadline += waited
        return await self._link.send(request, self._deadline - time.monotonic())

    @property
    def is_throttled(self) -> bool:
        """Whether the last response reported that a quota is exceeded."""
        return self._link.is_throttled

    @property
    def has_time(self) -> bool:
        """Whether a request can still be repeated."""
        return time.monotonic() + 0.2 < self._deadline

    def close(self) -> None:
        """Closes the connection."""
        self._link.close()


class Connections:
    """One connection to each broker, which is opened when it is needed. Its coroutines run on `loop`."""

    def __init__(self, loop: Loop) -> None:
        self.addresses: Mapping[int, Address] = {}
        self._loop = loop
        self._open: dict[int, Connection] = {}

    def has(self, broker: int) -> bool:
        """Returns whether a request would use an existing connection."""
        return broker in self._open

    async def ask(self, broker: int, request: Any, seconds: float = TIMEOUT_SECONDS) -> Any:
        """Returns a broker's response, or `None`."""
        if (address := self.addresses.get(broker)) is None:
            return None
        try:
            if (connection := self._open.get(broker)) is None:
                connection = self._open[broker] = Connection(self._loop, address)
                await connection.connect()
            connection.allow(seconds)
            with during("request"):
                return await connection.ask(request)
        except Failure:
            if broker in self._open:
                self._open.pop(broker).close()
            return None

    def close(self) -> None:
        """Closes all connections, and opens no more."""
        self.addresses = {}
        while self._open:
            self._open.popitem()[1].close()
