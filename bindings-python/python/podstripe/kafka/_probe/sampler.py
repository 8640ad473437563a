"""Samples each broker at a steady rate, on an event loop of its own."""

from __future__ import annotations

import random
import time
from collections import deque
from collections.abc import Iterable
from contextlib import suppress
from threading import Lock
from typing import TYPE_CHECKING, Any

from kafka.net.compat import KafkaNetClient

from .session import Address, Failure, Outcome, Session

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

    def __init__(self, config: dict[str, Any], addresses: dict[int, Address], topic: str) -> None:
        self._client = KafkaNetClient(**config | {"metrics": None})
        self._manager, self._net = self._client._manager, self._client._net
        self._addresses, self._topic = addresses, topic
        self._partitions: dict[int, int] = {}
        self._running: set[int] = set()
        self._sessions: dict[int, tuple[Session, float]] = {}
        self._samples: deque[dict[str, Any]] = deque()
        self._lock = Lock()
        self._crashes: list[Exception] = []
        self._history_seconds = 0
        self._wants_addresses, self._looked_up = False, 0.0
        self._net.start()

    def obstacle(self, brokers: Iterable[int]) -> str | None:
        """Returns why this client cannot probe, according to the first of these brokers that answers."""

        async def ask(address: Address) -> str | None:
            session = Session(self._manager, address, self._topic)
            try:
                await session.connect()
                return await session.missing_permission()
            finally:
                session.close()

        problem = "no broker is advertised on the probe's listener"
        for broker in brokers:
            try:
                permission = self._manager.run(ask, self._addresses[broker])
                return permission and f"the probe's user needs {permission} on topic {self._topic}"
            except Failure as failure:
                problem = f"the probe cannot use broker {broker} ({failure})"
        return problem

    def follow(self, work: ProbeWork) -> None:
        """Starts sampling the brokers that lead their partition, and stops for those that have none."""
        self._history_seconds = work.history_seconds
        targets = [target for target in work.targets if target.leads or target.broker in self._partitions]
        with self._lock:
            self._partitions = {target.broker: target.partition for target in targets}
            new = self._partitions.keys() - self._running
            self._running |= new
        for broker in new:
            self._manager.call_soon(self._sample_forever, broker).add_errback(self._crashes.append)

    def samples(self) -> list[dict[str, Any]]:
        """Returns the recent samples. Raises the error of a crashed sampler, which would otherwise go silent."""
        if self._crashes:
            raise self._crashes[0]
        with self._lock:
            return list(self._samples)

    def close(self) -> None:
        """Closes all connections and ends the thread."""

        async def disconnect() -> None:
            self._partitions = {}
            for broker in list(self._sessions):
                self._drop(broker)

        self._manager.run(disconnect)
        self._net.stop()
        self._client.close()

    def _partition_of(self, broker: int) -> int | None:
        with self._lock:
            if broker not in self._partitions:
                self._running.discard(broker)
            return self._partitions.get(broker)

    def _interval(self) -> float:
        return min(max(len(self._partitions) / SAMPLES_PER_SECOND, 0.25), 1)

    async def _sample_forever(self, broker: int) -> None:
        await self._net.sleep(random.random() * self._interval())
        counts_from = time.monotonic() + GRACE_SECONDS
        while (partition := self._partition_of(broker)) is not None:
            started = time.monotonic()
            sample = await self._sample(broker, partition)
            if sample["outcome"] not in ("error", "timeout") or time.monotonic() >= counts_from:
                counts_from = 0
                self._record(sample)
            await self._net.sleep(max(0, started + self._interval() - time.monotonic()))
        self._drop(broker)

    async def _sample(self, broker: int, partition: int) -> dict[str, Any]:
        at, started = time.time(), time.monotonic()
        outcome: Outcome = "ok"
        detail = None
        try:
            session = await self._session(broker)
            at, started = time.time(), time.monotonic()
            await session.round_trip(partition)
        except Failure as failure:
            outcome, detail = failure.outcome, str(failure)
            self._drop(broker)
            self._wants_addresses = True
        latency = round((time.monotonic() - started) * 1000)
        if outcome == "ok" and self._wants_addresses and time.monotonic() >= self._looked_up + 1:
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
        session = Session(self._manager, self._addresses[broker], self._topic)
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

    def _record(self, sample: dict[str, Any]) -> None:
        with self._lock:
            self._samples.append(sample)
            while self._samples[0]["at_millis"] < sample["at_millis"] - self._history_seconds * 1000:
                self._samples.popleft()
