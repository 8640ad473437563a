"""A running cluster, read through the admin client of a program.

    from kafka.admin import KafkaAdminClient
    from podstripe import audit
    from podstripe.kafka import read

    cluster = read(KafkaAdminClient(bootstrap_servers="localhost:9092"))
    print(audit(cluster, cluster).verdict)

`read` only describes and lists: it changes nothing. docs/kafka.md says what each client can tell.

`CanaryPartitioner` and `CanaryAssignor` are for producers and consumers: docs/clients.md.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection
from typing import TYPE_CHECKING, Any, Literal

from .. import _native
from ._reader import Reader

if TYPE_CHECKING:
    from ._assignor import CanaryAssignor
    from ._partitioner import CanaryPartitioner

Part = Literal["brokers", "topics", "log_dirs", "groups"]
PARTS: tuple[Part, ...] = ("brokers", "log_dirs", "topics", "groups")
"""In the order in which they are read: a topic that is created meanwhile must not have logs that no topic explains."""

_RETRY_SECONDS = 0.5

__all__ = ["PARTS", "CanaryAssignor", "CanaryPartitioner", "Part", "Snapshot", "read"]


def __getattr__(name: str) -> Any:
    """Both import kafka-python, which not everybody has who reads a cluster."""
    if name == "CanaryPartitioner":
        from ._partitioner import CanaryPartitioner

        return CanaryPartitioner
    if name == "CanaryAssignor":
        from ._assignor import CanaryAssignor

        return CanaryAssignor
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")


class Snapshot(str):
    """What was read of a cluster, as one JSON document.

    It is text: every call that takes brokers, topics, log directories or groups as text reads its own part of it.
    """

    __slots__ = ()

    def to_json(self) -> str:
        """The document as plain text."""
        return str(self)

    def redacted(self) -> Snapshot:
        """The same cluster with the names of topics, groups and log directories replaced, to show it to others."""
        return Snapshot(_native.call("snapshot", {"snapshot": str(self), "redact": True}))

    def __repr__(self) -> str:
        return f"<Snapshot, {len(self)} characters>"


def read(
    admin: Any, parts: Collection[Part] = PARTS, *, progress: Callable[[str], None] | None = None, retry_for: float = 0
) -> Snapshot:
    """Read a cluster through `KafkaAdminClient` of kafka-python or `AdminClient` of confluent-kafka.

    Only the `parts` that are named are read. What the client cannot tell, or the user may not see, is named in the
    document, and reports repeat it. `progress` is called with the name of what is read next. Errors of the connection
    are those of the client.

    After a transient error, such as a broker that has just stopped, the read starts again if it can be expected to end
    within `retry_for` seconds of the call.
    """
    deadline = time.monotonic() + retry_for

    def has_time() -> bool:
        now = time.monotonic()
        return now + _RETRY_SECONDS + (now - started) < deadline

    while True:
        reader, started = _reader_of(admin), time.monotonic()
        try:
            snapshot = _read_once(reader, parts, progress)
            if not (reader.should_retry and has_time()):
                return snapshot
        except Exception as error:
            if not (reader.is_transient(error) and has_time()):
                raise
        time.sleep(_RETRY_SECONDS)


def _reader_of(admin: Any) -> Reader:
    """The reader for an admin client."""
    if hasattr(admin, "list_partition_reassignments") and hasattr(admin, "describe_topic_partitions"):
        from ._kafka_python import KafkaPython

        return KafkaPython(admin)
    if hasattr(admin, "describe_consumer_groups") and hasattr(admin, "describe_user_scram_credentials"):
        from ._confluent_kafka import ConfluentKafka

        return ConfluentKafka(admin)
    raise TypeError(
        "expected a KafkaAdminClient of kafka-python 3 or an AdminClient of confluent-kafka, "
        f"got {type(admin).__module__}.{type(admin).__qualname__}"
    )


def _read_once(reader: Reader, parts: Collection[Part], progress: Callable[[str], None] | None) -> Snapshot:
    request: dict[str, Any] = {}
    for part in PARTS:
        if part in parts:
            if progress is not None:
                progress(part.replace("_", " "))
            request |= getattr(reader, part)()
    if "brokers" in parts and "log_dirs" not in parts:
        request |= reader.empty_log_dirs()
    return Snapshot(_native.call("snapshot", {**request, "unknown": reader.unknown}))
