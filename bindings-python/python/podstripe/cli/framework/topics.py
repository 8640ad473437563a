"""The options that say which topics to place, and on which brokers."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

from ... import Topic
from ..._native import MAX_TOPIC_FILE_BYTES
from ..errors import CommandError, only_one_of
from ..io.files import read_text
from .cluster import ClusterOptions, GroupsFile
from .completion import broker_ids
from .groups import Without
from .options import INPUTS, bytes_of, file, number, option
from .run import Run
from .topic_filter import TopicFilter

if TYPE_CHECKING:
    from ... import Cluster

SUFFIXES = (".yaml", ".yml", ".json")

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
            "Topics as they should be: Strimzi KafkaTopic resources, topicctl configs, or a YAML or JSON list. "
            "A folder stands for all such files in it. Can be repeated.",
            INPUTS,
        ),
    ] = None
    partitions: Annotated[
        int | None, number("--partitions", "Number of new partitions per topic. With files, the default.")
    ] = None
    replication_factor: Annotated[
        int | None,
        number("--replication-factor", "Replicas per partition. With files, the default. [default: the topic's]"),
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

    def arguments(self, run: Run) -> dict[str, Any]:
        """Returns the library's `topics`, and for files their defaults."""
        if not self.topics_file:
            if not self.topic:
                raise run.missing("option '--topic' or --topics-file")
            shape = self.partitions, self.replication_factor, self.start_partition, self.total_partitions
            return {"topics": [Topic(name, *shape, expected_bytes=self.expected_bytes) for name in self.topic]}
        for name in ("topic", "start_partition", "total_partitions", "expected_bytes"):
            only_one_of({"--topics-file": True, f"--{name.replace('_', '-')}": getattr(self, name) not in (None, [])})
        paths = dict.fromkeys(path for given in self.topics_file for path in _files_of(given))
        reader = partial(read_text, limit=MAX_TOPIC_FILE_BYTES)
        return {
            "topics": [run.read(f"topics[{at}]", "--topics-file", path, reader) for at, path in enumerate(paths)],
            "default_partitions": self.partitions,
            "default_replication_factor": self.replication_factor,
        }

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


def _files_of(path: Path) -> list[Path]:
    """Returns a file, or the YAML and JSON files below a folder, without hidden ones."""
    if not path.is_dir():
        return [path]
    visible = (it for it in path.rglob("*") if not any(part[0] == "." for part in it.relative_to(path).parts))
    if files := sorted(it for it in visible if it.suffix.lower() in SUFFIXES and not it.is_dir()):
        return files
    raise CommandError(f"--topics-file {path}: this folder has no YAML or JSON file")
