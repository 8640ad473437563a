"""Reads and changes a live cluster through your application's admin client.

    from kafka.admin import KafkaAdminClient
    from podstripe.kafka import load

    cluster = load(KafkaAdminClient(bootstrap_servers="localhost:9092"))
    print(cluster.audit().verdict)

`load` and `read` never modify the cluster. Data that a client cannot read is marked as unknown.

`apply` executes a plan, `deploy` runs a canary deployment, and `probe` tests the canary brokers as a client. `enforce`
keeps new topics under the rules. `publish` stores the pods and rules in the cluster, where all of these find them.
These five need kafka-python 3. docs/python.md has examples.

`CanaryPartitioner` and `CanaryAssignor` are for producers and consumers; see docs/clients.md. The assignor needs
kafka-python 3.
"""

from __future__ import annotations

import time
import warnings
from collections.abc import Callable, Collection
from importlib import import_module
from importlib.util import find_spec
from typing import TYPE_CHECKING, Any, Literal, cast

from .. import _native, _reads
from ._admin import Admin, AdminLike, ConfluentAdmin, ConfluentConsumer
from ._execute.error import ExecutionError, LeaseError, RunFailedError
from ._internals import require, require_assignors
from ._reader import Reader, write_rates_in

if TYPE_CHECKING:
    from .._cluster import Cluster
    from ._assignor import CanaryAssignor
    from ._enforce.event import EnforceEvent
    from ._enforce.loop import enforce
    from ._execute.apply import apply
    from ._execute.deploy import deploy
    from ._execute.probe import probe
    from ._execute.publish import publish
    from ._partitioner import CanaryPartitioner

Part = Literal["brokers", "topics", "log_dirs", "groups"]
PARTS: tuple[Part, ...] = _reads.PARTS
"""All parts, in read order. Logs are read before topics so that a newly created topic does not appear stray."""

_RETRY_SECONDS = 0.5
_LONGEST_MEASUREMENT = 24 * 3600

__all__ = [
    "PARTS",
    "CanaryAssignor",
    "CanaryPartitioner",
    "EnforceEvent",
    "ExecutionError",
    "LeaseError",
    "Part",
    "RunFailedError",
    "Snapshot",
    "apply",
    "deploy",
    "enforce",
    "load",
    "probe",
    "publish",
    "read",
]

_NEED_KAFKA_PYTHON = {
    "CanaryAssignor": "._assignor",
    "CanaryPartitioner": "._partitioner",
    "EnforceEvent": "._enforce.event",
    "apply": "._execute.apply",
    "deploy": "._execute.deploy",
    "enforce": "._enforce.loop",
    "probe": "._execute.probe",
    "publish": "._execute.publish",
}


def __getattr__(name: str) -> Any:
    """Imports on first use, because a cluster can be read without kafka-python."""
    if name in _NEED_KAFKA_PYTHON:
        if name != "CanaryPartitioner" and find_spec("kafka") is not None:
            (require_assignors if name == "CanaryAssignor" else require)()
        return getattr(import_module(_NEED_KAFKA_PYTHON[name], __name__), name)
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")


class Snapshot(str):
    """The state of a cluster, as a JSON string.

    Pass it to any function that accepts brokers, topics, log directories or groups as a string.
    """

    __slots__ = ()

    def to_json(self) -> str:
        """Returns the JSON document as a plain `str`."""
        return str(self)

    def redacted(self) -> Snapshot:
        """Returns a copy for sharing, with the names of topics, groups and log directories replaced."""
        return Snapshot(_native.call("snapshot", {"snapshot": str(self), "redact": True}))

    def __repr__(self) -> str:
        return f"<Snapshot, {len(self)} characters>"


def read(
    admin: AdminLike | ConfluentAdmin,
    parts: Collection[Part] = PARTS,
    *,
    progress: Callable[[str], None] | None = None,
    retry_for: float = 0,
    consumer: ConfluentConsumer | None = None,
    published: bool = True,
    all_configs: bool = False,
    measure_writes: float | None = None,
    warn: Callable[[str], None] = warnings.warn,
) -> Snapshot:
    """Reads a cluster through a kafka-python `KafkaAdminClient` or a confluent-kafka `AdminClient`.

    Reads only the given `parts`. Data that the client does not support, or that the user has no permission to read, is
    marked as unknown in the snapshot and in reports. `progress` is called with the name of each part before it is read.
    Connection errors are raised as the client's own exceptions.

    After a transient error, such as a broker shutdown, the read is retried if it is expected to finish within
    `retry_for` seconds of the call.

    With brokers or topics, it also reads the pods and rules that the cluster has published, unless `published` is
    false. confluent-kafka needs a `consumer` for that: a `Consumer` of its own, with `enable.auto.commit` off.

    Of a topic's configs, it reads those that reports use, or with `all_configs` every one, for comparing a topics file.

    With `measure_writes`, it first watches the logs for so many seconds, and adds each partition's write rate. That
    needs kafka-python. `warn` receives the reason if rates cannot be measured.
    """
    readings: list[dict[str, Any]] | None = None
    if measure_writes is not None:
        if type(measure_writes) not in (int, float) or not 1 <= measure_writes <= _LONGEST_MEASUREMENT:
            raise ValueError(f"measure_writes: expected 1 to {_LONGEST_MEASUREMENT} seconds, got {measure_writes!r}")
        parts = {*parts, "topics"}
    deadline = time.monotonic() + retry_for

    def has_time() -> bool:
        now = time.monotonic()
        return now + _RETRY_SECONDS + (now - started) < deadline

    while True:
        reader, started = _reader_of(admin, consumer), time.monotonic()
        if all_configs:
            reader.configs = None
        try:
            if measure_writes is not None and readings is None:
                if progress is not None:
                    progress("writes")
                readings = reader.log_readings(measure_writes, warn)
                started = time.monotonic()
                deadline = started + retry_for
            snapshot = _read_once(reader, parts, progress, published, readings)
            if not (reader.should_retry and has_time()):
                break
        except Exception as error:
            if not (reader.is_transient(error) and has_time()):
                raise
        time.sleep(_RETRY_SECONDS)
    if readings is not None and write_rates_in(snapshot) is None:
        warn("no write rate was measured, so leaders are compared by size or count, and no throttle is checked")
    return snapshot


def load(
    admin: AdminLike | ConfluentAdmin,
    parts: Collection[Part] = PARTS,
    *,
    retry_for: float = 0,
    consumer: ConfluentConsumer | None = None,
    all_configs: bool = True,
    measure_writes: float | None = None,
    progress: Callable[[str], None] | None = None,
    **options: Any,
) -> Cluster:
    """Reads a cluster as `read` does, and loads it. `options` are those of `podstripe.load`, such as `pods`.

    It reads every config, so that `place` can compare a topics file. With many topics, `all_configs=False` is faster.
    """
    from .._calls import load as load_snapshot

    snapshot = read(
        admin,
        parts,
        progress=progress,
        retry_for=retry_for,
        consumer=consumer,
        all_configs=all_configs,
        measure_writes=measure_writes,
    )
    return load_snapshot(snapshot, **options)


def _reader_of(admin: AdminLike | ConfluentAdmin, consumer: ConfluentConsumer | None = None) -> Reader:
    """The reader for an admin client."""
    if hasattr(admin, "list_partition_reassignments") and hasattr(admin, "describe_topic_partitions"):
        require()
        from ._kafka_python import KafkaPython

        return KafkaPython(cast(Admin, admin))
    if hasattr(admin, "describe_consumer_groups") and hasattr(admin, "describe_user_scram_credentials"):
        from ._confluent_kafka import ConfluentKafka

        return ConfluentKafka(cast(ConfluentAdmin, admin), consumer)
    raise TypeError(
        "expected a KafkaAdminClient of kafka-python 3 or an AdminClient of confluent-kafka, "
        f"got {type(admin).__module__}.{type(admin).__qualname__}"
    )


def _read_once(
    reader: Reader,
    parts: Collection[Part],
    progress: Callable[[str], None] | None,
    published: bool,
    readings: list[dict[str, Any]] | None = None,
) -> Snapshot:
    request: dict[str, Any] = {"logReadings": readings} if readings else {}
    for part in PARTS:
        if part in parts:
            if progress is not None:
                progress(part.replace("_", " "))
            request |= getattr(reader, part)()
    if "brokers" in parts and "log_dirs" not in parts:
        request |= reader.empty_log_dirs()
    if published and ("brokers" in parts or "topics" in parts):
        request |= reader.rule(request)
    return Snapshot(_native.call("snapshot", {**request, "unknown": reader.unknown}))
