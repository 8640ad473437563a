"""The options that say which topics to place, and on which brokers."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, TypeVar

from ... import PlacementError, Topic
from ..._folders import Found, files_in, in_folder
from ..._native import MAX_TOPIC_FILE_BYTES
from ..errors import CommandError, only_one_of
from ..io.files import name_of, read_text
from .cluster import ClusterOptions, GroupsFile, Source
from .completion import broker_ids
from .groups import Without
from .options import INPUTS, bytes_of, file, number, option
from .run import Run
from .topic_filter import TopicFilter

if TYPE_CHECKING:
    from ... import Cluster

Answer = TypeVar("Answer")

DEFAULT = -1
"""The count with which `kafka-topics` asks for the default."""
MISSING_COUNT = re.compile(r"(default_|topics\[\d+\]\.)(partitions|replication_factor)")
"""The fields of the errors that the cluster's defaults resolve."""

PlacementCluster = Annotated[ClusterOptions, Without(GroupsFile, TopicFilter)]


@dataclass(frozen=True)
class NewTopics:
    """The topics to place."""

    topic: Annotated[
        list[str] | None,
        option("--topic", "Topic to place. Repeat to place several topics with one seed.", metavar="NAME"),
    ] = None
    topics_file: Annotated[
        list[Path] | None,
        file(
            "--topics-file",
            "Topics to create or grow: Strimzi KafkaTopic resources, topicctl configs, or a YAML or JSON list. "
            "A folder stands for all such files in it. Can be repeated.",
            INPUTS,
        ),
    ] = None
    partitions: Annotated[
        int | None,
        number("--partitions", "Number of new partitions per topic. With files, the default. [default: the cluster's]"),
    ] = None
    replication_factor: Annotated[
        int | None,
        number(
            "--replication-factor",
            "Replicas per partition. With files, the default. [default: the topic's or the cluster's]",
        ),
    ] = None
    start_partition: Annotated[
        int | None, number("--start-partition", "Id of the first new partition. [default: 0, or the current count]")
    ] = None
    total_partitions: Annotated[
        int | None, number("--total-partitions", "Final partition count, to add partitions to an existing topic.")
    ] = None
    expected_bytes: Annotated[
        int | None,
        option(
            "--expected-bytes", "Expected size of one copy of a topic, such as 500GB.", metavar="BYTES", parser=bytes_of
        ),
    ] = None
    ignore_file: Annotated[
        list[str] | None,
        option(
            "--ignore-file",
            "File or subfolder to skip in a folder of topics, such as catalog.yaml or '*.avsc.json'. Can be repeated.",
            INPUTS,
            metavar="PATTERN",
        ),
    ] = None

    def arguments(self, run: Run, configs: Mapping[str, str] | None = None) -> dict[str, Any]:
        """Returns the library's `topics`, and for files their defaults."""
        partitions, factor = (None if it == DEFAULT else it for it in (self.partitions, self.replication_factor))
        if not self.topics_file:
            if not self.topic:
                raise run.missing("option '--topic' or --topics-file")
            shape = partitions, factor, self.start_partition, self.total_partitions
            more: dict[str, Any] = {"expected_bytes": self.expected_bytes, "configs": configs or None}
            return {"topics": [Topic(name, *shape, **more) for name in self.topic]}
        for name in ("topic", "start_partition", "total_partitions", "expected_bytes"):
            only_one_of({"--topics-file": True, f"--{name.replace('_', '-')}": getattr(self, name) not in (None, [])})
        defaults = {"default_partitions": partitions, "default_replication_factor": factor}
        run.names["topics"] = " and ".join(map(name_of, self.topics_file))
        return {"topics": list(self._files(run)), **defaults, **({"default_configs": configs} if configs else {})}

    def _files(self, run: Run) -> Iterator[str | dict[str, str | None]]:
        """Yields each file once. One that was found in a folder comes with its path, and may be about anything."""
        reader, seen = partial(read_text, limit=MAX_TOPIC_FILE_BYTES), set[Path]()
        for given in self.topics_file or ():
            is_folder = given.is_dir()
            try:
                found = files_in(given, self.ignore_file or ()) if is_folder else [Found(given, True)]
            except OSError as error:
                raise CommandError(f"--topics-file {error.filename}: {error.strerror}") from error
            for it in found:
                # A file that is named by itself is read, even if a pattern matches it.
                is_read_later = it.is_ignored and it.path in (self.topics_file or ())
                if it.path not in seen and not is_read_later:
                    text = run.read(f"topics[{len(seen)}]", "--topics-file", it.path if it.is_read else None, reader)
                    seen.add(it.path)
                    yield in_folder(it, text) if is_folder else text

    def load(self, run: Run, options: ClusterOptions, *, needs_sizes: bool = False) -> Cluster:
        """Loads the parts of the cluster that the placement depends on."""
        has_files = bool(self.topics_file)
        cluster = options.load(run, run.name, wants_all=needs_sizes or has_files, all_configs=has_files)
        run.notes = cluster.notes
        return cluster

    def require_one(self, what: str, applies: bool) -> None:
        """Rejects several topics for an output that holds one."""
        if applies and len(self.topic or ()) > 1:
            raise CommandError(f"{what} one topic; --topic is given {len(self.topic or ())} times")


@dataclass(frozen=True)
class BrokerChoice:
    """How brokers are chosen, named as in the library."""

    balance: Annotated[
        bool,
        option("--balance/--no-balance", "Choose brokers by the cluster's load, instead of as Kafka does."),
    ] = False
    broker_ids: Annotated[
        list[int] | None, broker_ids("--broker-list", "Use only these brokers, such as 1,2,3. Rules still apply.")
    ] = None
    exclude_brokers: Annotated[
        list[int] | None, broker_ids("--exclude-brokers", "Do not use these brokers. Rules still apply.")
    ] = None

    def arguments(self) -> dict[str, Any]:
        """Returns the library's arguments."""
        return vars(self) | {"broker_ids": self.broker_ids or None}


def with_cluster_defaults(call: Callable[..., Answer], source: Source) -> Answer:
    """Calls `place` or `explain`, and again with a live cluster's defaults if a topic lacks a count."""
    try:
        return call()
    except PlacementError as error:
        is_missing = MISSING_COUNT.fullmatch(error.field or "") and error.value in (None, "null")
        if not is_missing or source.bootstrap_server is None:
            raise
        from ..io.live import read_defaults

        defaults = read_defaults(source.bootstrap_server, source.command_config, source.timeout)
        if defaults is None:
            raise CommandError(
                f"{f'topic {error.topic}' if error.topic else 'a topic'} lacks a count, and the controller's defaults "
                "cannot be read; give --partitions and --replication-factor"
            ) from error
    return call(cluster_partitions=defaults.partitions, cluster_replication_factor=defaults.replication_factor)
