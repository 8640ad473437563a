"""Tests each broker with what applications use: codecs, a large record, a transaction and a consumer group."""

from __future__ import annotations

import math
import os
import time
from collections.abc import Callable, Iterable, Mapping
from contextlib import closing
from typing import TYPE_CHECKING, Any

from kafka import codec

from .._internals import Address, Loop
from . import coordinated
from .connection import Connection, Failure, during
from .session import RECORD_BYTES, Batch, Session, batch_of

if TYPE_CHECKING:
    from ... import FeatureTarget, ProbeWork

CODECS = {"gzip": (1, "gzip"), "snappy": (2, "python-snappy"), "lz4": (3, "lz4"), "zstd": (4, "zstandard")}
"""Each codec's number in a batch, and the package that provides it."""
FEATURES = (*CODECS, "transaction", "largeRecord", "group")

RARELY_SECONDS = 60
"""The longest time between two tests of a feature on a broker. The verdict covers twice that."""
MAX_LARGE_BYTES = 5 << 20
PIECES = 16
BATCH_SECONDS = 600
"""How long the large batch is reused. A broker may reject an old timestamp."""
CLOSE_SECONDS = 5


class Tester:
    """Passes the sample of each test to `record`. On a loop of its own, a large record delays no other sample."""

    def __init__(
        self, config: Mapping[str, Any], addresses: Mapping[int, Address], record: Callable[[dict[str, Any]], None]
    ) -> None:
        self.max_record_bytes: int | None = None
        """The old build's limit for a batch, once it is known."""
        self.undeleted_groups: set[str] = set()
        self._loop, self._addresses, self._record = Loop(config), addresses, record
        self._topic = ""
        self._targets: dict[int, tuple[FeatureTarget, int]] = {}
        self._running: set[int] = set()
        self._sessions: dict[int, Session] = {}
        self._worked: set[str] = set()
        self._failed_at: dict[str, float] = {}
        self._batches: dict[int, tuple[Batch, float]] = {}
        self._within_quota: set[int] = set()
        self._has_quota = False

    def follow(self, work: ProbeWork) -> None:
        """Tests the brokers that lead their partition. Raises the error of a crashed test."""
        self._loop.check()
        partitions = {target.broker: target.partition for target in work.targets if target.leads}
        self._topic = work.topic
        self._loop.run(
            self._aim, {it.broker: (it, partitions[it.broker]) for it in work.features if it.broker in partitions}
        )

    def close(self) -> None:
        """Lets the running tests end, so that they leave their groups, and ends the thread."""
        self._loop.run(self._aim, {})
        deadline = time.monotonic() + CLOSE_SECONDS
        while self._running and time.monotonic() < deadline:
            time.sleep(0.02)
        self._loop.run(self._drop, list(self._sessions))
        self._loop.close()

    async def _aim(self, targets: dict[int, tuple[FeatureTarget, int]]) -> None:
        self._targets = targets
        for broker in targets.keys() - self._running:
            self._running.add(broker)
            self._loop.start(self._test_forever, broker)

    async def _drop(self, brokers: Iterable[int]) -> None:
        for broker in self._sessions.keys() & brokers:
            self._sessions.pop(broker).close()

    def _features(self, target: FeatureTarget) -> list[str]:
        needs = {"group": target.group, "transaction": target.transaction, "largeRecord": self.max_record_bytes}
        return [feature for feature in FEATURES if needs.get(feature, True) is not None]

    def _pause(self, feature: str, has_failed: bool) -> float:
        """Returns the time between two tests. A feature that fails on some broker is tested more often on all."""
        if feature not in self._worked:
            return RARELY_SECONDS
        if has_failed:
            return 1
        if time.monotonic() < self._failed_at.get(feature, -math.inf) + 10:
            return max(3, len(self._targets) / 3)
        return RARELY_SECONDS if feature == "largeRecord" else min(max(20, 2 * len(self._targets)), RARELY_SECONDS)

    async def _test_forever(self, broker: int) -> None:
        latest: dict[str, tuple[float, bool]] = {}
        had_new_build = False
        # The broker may not know yet that it leads the partition.
        await self._loop.sleep(1)
        while broker in self._targets:
            target, partition = self._targets[broker]
            if target.has_new_build != had_new_build:
                latest, had_new_build = {}, target.has_new_build
            due = dict.fromkeys(self._features(target), -math.inf)
            due |= {
                name: at + self._pause(name, has_failed) for name, (at, has_failed) in latest.items() if name in due
            }
            feature = min(due, key=due.__getitem__)
            if due[feature] > time.monotonic():
                await self._loop.sleep(0.25)
            else:
                has_failed = await self._sample(target, partition, feature)
                latest[feature] = time.monotonic(), has_failed
        await self._drop([broker])
        self._running.discard(broker)

    async def _sample(self, target: FeatureTarget, partition: int, feature: str) -> bool:
        """Runs a test and records it. Returns whether it should be repeated soon."""
        sample: dict[str, Any] = {"broker": target.broker, "at_millis": int(time.time() * 1000), "feature": feature}
        try:
            await self._test(await self._session(target.broker), target, partition, feature)
        except coordinated.Loading:
            return True
        except Failure as failure:
            self._record(sample | {"outcome": failure.outcome, "detail": str(failure)})
            if failure.outcome == "skipped":
                return False
            self._failed_at[feature] = time.monotonic()
            await self._drop([target.broker])
            return True
        self._worked.add(feature)
        self._record(sample | {"outcome": "ok"})
        return False

    def _address(self, broker: int | None) -> Address:
        if broker is None or broker not in self._addresses:
            raise Failure("error", f"broker {broker} is not advertised on the probe's listener")
        return self._addresses[broker]

    async def _session(self, broker: int) -> Session:
        if broker not in self._sessions:
            self._sessions[broker] = session = Session(self._loop, self._address(broker), self._topic)
            await session.connect()
            await session.metadata()
        return self._sessions[broker]

    async def _test(self, session: Session, target: FeatureTarget, partition: int, feature: str) -> None:
        if feature in CODECS:
            number, package = CODECS[feature]
            if not getattr(codec, f"has_{feature}")():
                raise Failure("skipped", f"the package {package} is not installed")
            # A batch that does not shrink would be sent uncompressed.
            await session.round_trip(partition, batch_of(os.urandom(64) * (RECORD_BYTES // 8), number))
        elif feature == "largeRecord":
            await self._large_record(session, partition)
        elif feature == "group":
            await coordinated.group(session, target.group or "", partition, self.undeleted_groups)
        elif target.transaction_coordinator == target.broker:
            await coordinated.transaction(session, session, target.transaction or "", partition)
        else:
            with closing(Connection(self._loop, self._address(target.transaction_coordinator))) as coordinator:
                await coordinator.connect()
                await coordinated.transaction(session, coordinator, target.transaction or "", partition)

    async def _large_record(self, session: Session, partition: int) -> None:
        """A quota could block this user for minutes after one large record, so the same bytes first go in pieces."""
        limit = min(self.max_record_bytes or 0, MAX_LARGE_BYTES)
        size, waited = max(limit - RECORD_BYTES, limit // 2), session.throttled_seconds
        pieces = 0 if session.address.node_id in self._within_quota else PIECES
        for each in [size // PIECES] * pieces + [size]:
            if self._has_quota:
                raise Failure("skipped", "a quota throttles the probe")
            await session.round_trip(partition, self._batch(each))
            self._has_quota |= session.is_throttled or session.throttled_seconds > waited
        self._within_quota.add(session.address.node_id)

    def _batch(self, size: int) -> Batch:
        if size not in self._batches or time.monotonic() > self._batches[size][1]:
            with during("encode"):
                self._batches[size] = batch_of(os.urandom(size)), time.monotonic() + BATCH_SECONDS
        return self._batches[size][0]
