"""Samples each broker at a steady rate, on an event loop of its own."""

from __future__ import annotations

import random
import time
from collections import deque
from collections.abc import Iterable, Mapping
from contextlib import closing, suppress
from threading import Lock
from typing import TYPE_CHECKING, Any

from .._internals import Address, Loop
from .connection import Failure, Outcome
from .session import Session

if TYPE_CHECKING:
    from ... import ProbeWork

SAMPLES_PER_SECOND = 50
"""The budget for the whole cluster. Each broker still gets one to four samples a second."""

SESSION_SECONDS = 30
"""Sessions are renewed, because a build may fail only new connections."""

GRACE_SECONDS = 3
"""How long a broker may take to create a new partition. Failures before its first success do not count until then."""


class Sampler:
    """Probes brokers with the settings of a kafka-python client, starting from these addresses."""

    def __init__(self, config: Mapping[str, Any], addresses: dict[int, Address], topic: str) -> None:
        self._loop = Loop(config)
        self._addresses, self._topic = addresses, topic
        self._partitions: dict[int, int] = {}
        self._running: set[int] = set()
        self._sessions: dict[int, tuple[Session, float]] = {}
        self._samples: deque[dict[str, Any]] = deque()
        self._lock = Lock()
        self._history_seconds = 0
        self._wants_addresses, self._looked_up = False, 0.0

    def missing_permission(self, brokers: Iterable[int]) -> str | None:
        """Returns the permission that the probe lacks, according to the first of these brokers that answers.

        Raises a `Failure` if none does.
        """

        async def ask(address: Address) -> str | None:
            with closing(Session(self._loop, address, self._topic)) as session:
                await session.connect()
                return await session.missing_permission()

        problem = Failure("error", "no broker is advertised on the probe's listener")
        for broker in brokers:
            try:
                permission: str | None = self._loop.run(ask, self._addresses[broker])
                return permission
            except Failure as failure:
                problem = Failure("error", f"the probe cannot use broker {broker} ({failure})")
        raise problem

    def follow(self, work: ProbeWork) -> None:
        """Starts sampling the brokers that lead their partition, and stops for those that have none."""
        self._history_seconds = work.history_seconds
        targets = [target for target in work.targets if target.leads or target.broker in self._partitions]
        with self._lock:
            self._partitions = {target.broker: target.partition for target in targets}
            new = self._partitions.keys() - self._running
            self._running |= new
        for broker in new:
            self._loop.start(self._sample_forever, broker)

    def samples(self) -> list[dict[str, Any]]:
        """Returns the recent samples. Raises the error of a crashed sampler, which would otherwise go silent."""
        self._loop.check()
        with self._lock:
            return list(self._samples)

    def close(self) -> None:
        """Closes all connections and ends the thread."""

        async def disconnect() -> None:
            self._partitions = {}
            for broker in list(self._sessions):
                self._drop(broker)

        self._loop.run(disconnect)
        self._loop.close()

    def _partition_of(self, broker: int) -> int | None:
        with self._lock:
            if broker not in self._partitions:
                self._running.discard(broker)
            return self._partitions.get(broker)

    def _interval(self) -> float:
        return min(max(len(self._partitions) / SAMPLES_PER_SECOND, 0.25), 1)

    async def _sample_forever(self, broker: int) -> None:
        await self._loop.sleep(random.random() * self._interval())
        counts_from = time.monotonic() + GRACE_SECONDS
        while (partition := self._partition_of(broker)) is not None:
            started = time.monotonic()
            sample = await self._sample(broker, partition)
            if sample["outcome"] not in ("error", "timeout") or time.monotonic() >= counts_from:
                counts_from = 0
                self.record(sample)
            await self._loop.sleep(started + self._interval() - time.monotonic())
        self._drop(broker)

    async def _sample(self, broker: int, partition: int) -> dict[str, Any]:
        at, started = time.time(), time.monotonic()
        outcome: Outcome = "ok"
        detail, session = None, None
        try:
            session = await self._session(broker)
            at, started, session.throttled_seconds = time.time(), time.monotonic(), 0
            await session.round_trip(partition)
        except Failure as failure:
            outcome, detail = failure.outcome, str(failure)
            self._drop(broker)
            self._wants_addresses = True
        latency = round((time.monotonic() - started - (session.throttled_seconds if session else 0)) * 1000)
        if session and outcome == "ok" and self._wants_addresses and time.monotonic() >= self._looked_up + 1:
            # A restarted broker may come back at another address.
            self._wants_addresses, self._looked_up = False, time.monotonic()
            with suppress(Failure):
                self._addresses |= await session.metadata()
        sample = {"broker": broker, "at_millis": int(at * 1000), "outcome": outcome, "latency_millis": latency}
        return sample if detail is None else sample | {"detail": detail}

    async def _session(self, broker: int) -> Session:
        """Returns an open session at the address that the broker advertises."""
        if broker in self._sessions:
            session, expiry = self._sessions[broker]
            if time.monotonic() < expiry and session.address == self._addresses[broker]:
                return session
            self._drop(broker)
        if broker not in self._addresses:
            raise Failure("error", "the broker is not advertised on the probe's listener")
        session = Session(self._loop, self._addresses[broker], self._topic)
        self._sessions[broker] = session, time.monotonic() + SESSION_SECONDS * random.uniform(0.8, 1.2)
        await session.connect()
        # Only its own address is taken, so that a bad broker cannot make the others look bad too.
        advertised = (await session.metadata()).get(broker)
        if advertised is None:
            raise Failure("error", "metadata: the broker does not list itself")
        self._addresses[broker] = advertised
        if advertised != session.address:
            raise Failure("error", f"metadata: the broker advertises {advertised.host}:{advertised.port}")
        await session.register()
        return session

    def _drop(self, broker: int) -> None:
        if broker in self._sessions:
            self._sessions.pop(broker)[0].close()

    def record(self, sample: dict[str, Any]) -> None:
        """Adds a sample, and forgets the old ones."""
        with self._lock:
            self._samples.append(sample)
            while self._samples[0]["at_millis"] < sample["at_millis"] - self._history_seconds * 1000:
                self._samples.popleft()
