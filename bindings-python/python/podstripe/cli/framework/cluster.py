"""The options that describe a cluster, and the one function that reads them."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

from ..errors import CommandError, only_one_of
from ..io.files import SNAPSHOT, keep_text, name_of, read_document, read_json, read_text
from ..io.inventory import read_cluster
from ..io.settings import is_typed
from .options import INPUTS, LIVE, file, number, option
from .rules import RuleOptions
from .run import Run
from .topic_filter import TopicFilter

if TYPE_CHECKING:
    from ... import Broker
    from ...kafka import Part

BrokersFile = Annotated[
    Path | None,
    file(
        "--brokers",
        "Brokers as JSON, YAML or CSV, or the output of kafka-cluster list-endpoints or kcat -L -J.",
        INPUTS,
    ),
]
CurrentFile = Annotated[
    Path | None,
    file(
        "--current",
        "Current assignment: the output of kafka-topics --describe or kcat -L, a plan, or any input that lists topics.",
        INPUTS,
    ),
]
RacksFile = Annotated[
    Path | None,
    file("--racks", 'Racks as JSON, if the brokers have none: {"1": "a", "2": "a"} or {"a": [1, 2]}.', INPUTS),
]
PodsFile = Annotated[
    Path | None,
    file(
        "--pods", "Pods in the same format as --racks, Strimzi node pools, or Cruise Control's brokerSets.json.", INPUTS
    ),
]
LogDirsFile = Annotated[
    Path | None, file("--log-dirs", "Replica sizes: the output of kafka-log-dirs --describe.", INPUTS)
]
GroupsFile = Annotated[
    Path | None,
    file("--groups", 'Consumer groups and their topics, as JSON: [{"id": "billing", "topics": ["orders"]}].', INPUTS),
]
MinIsr = Annotated[
    int | None, number("--min-insync-replicas", "min.insync.replicas for topics that do not set it. [default: 1]")
]
KafkaVersion = Annotated[
    str | None,
    option(
        "--kafka-version",
        "Kafka version, such as 4.2; affects when moves complete. [default: the cluster's if known, else the latest]",
        metavar="VERSION",
    ),
]
Server = Annotated[
    str | None,
    option(
        "--bootstrap-server",
        "Read from a live cluster. Files take precedence. Needs kafka-python.",
        LIVE,
        metavar="HOST:PORT",
    ),
]
CommandConfig = Annotated[
    Path | None, file("--command-config", "Client properties file (TLS, SASL), as used by Kafka's tools.", LIVE)
]
Timeout = Annotated[
    int | None,
    number(
        "--timeout", "Time limit for reading the cluster, including retries. [default: 30]", LIVE, metavar="SECONDS"
    ),
]
SnapshotFile = Annotated[
    Path | None, file("--snapshot", "Read from a saved snapshot. Other files take precedence.", INPUTS)
]


@dataclass(frozen=True)
class Source:
    """A live cluster or a saved snapshot."""

    bootstrap_server: Server = None
    command_config: CommandConfig = None
    timeout: Timeout = None
    snapshot: SnapshotFile = None

    @property
    def name(self) -> str:
        """The name in messages."""
        return name_of(self.snapshot) if self.snapshot else self.bootstrap_server or "snapshot"

    def read(self, parts: Collection[Part]) -> str | None:
        """Returns a snapshot with at least these parts, or `None` if the options name no cluster."""
        only_one_of({"--bootstrap-server": self.bootstrap_server is not None, "--snapshot": self.snapshot is not None})
        if self.bootstrap_server is not None:
            from ..io.live import read_live

            return read_live(self.bootstrap_server, self.command_config, self.timeout, parts)
        for flag, value in {"--command-config": self.command_config, "--timeout": self.timeout}.items():
            if value is not None:
                raise CommandError(f"{flag} needs --bootstrap-server")
        if self.snapshot is None:
            return None
        text = read_text("--snapshot", self.snapshot)
        if not SNAPSHOT.search(text):
            raise CommandError(f"--snapshot {self.name}: expected a file written by podstripe snapshot")
        return text


@dataclass(frozen=True)
class Inputs:
    """A cluster's inputs, read."""

    arguments: dict[str, Any]
    """The arguments of the library's call."""
    brokers: Sequence[Broker]
    snapshot: str | None
    kafka_version: str | None
    """The version, or a snapshot from which the core takes it."""

    @property
    def isolated(self) -> set[str]:
        """The pods that have a rule."""
        pods = {rule["pod"] for rule in self.arguments.get("rules", ())}
        return (pods | {self.arguments["canary"].pod}) - {None} if "canary" in self.arguments else pods


@dataclass(frozen=True, kw_only=True)
class ClusterOptions:
    """All that the options can say about a cluster. Files take precedence over the source."""

    brokers: BrokersFile = None
    current: CurrentFile = None
    racks: RacksFile = None
    pods: PodsFile = None
    log_dirs: LogDirsFile = None
    groups: GroupsFile = None
    source: Source
    rules: RuleOptions
    topics: TopicFilter
    min_insync_replicas: MinIsr = None
    kafka_version: KafkaVersion = None

    def load(
        self,
        run: Run,
        needs: Sequence[Part] = (),
        uses: Sequence[Part] = (),
        *,
        also: Sequence[Part] = (),
        live: str | None = None,
        **plans: Any,
    ) -> Inputs:
        """Reads the parts of the cluster that a command `needs`, and those that it `uses` if they are available.

        The source is read only if one of them has no file, and then with the parts in `also`. `live` is a snapshot that
        replaces the source. `plans` are other inputs that the topic filter applies to.
        """
        files: dict[Part, tuple[str, Path | None]] = {
            "brokers": ("--brokers", self.brokers),
            "topics": ("--current", self.current),
            "log_dirs": ("--log-dirs", self.log_dirs),
            "groups": ("--groups", self.groups),
        }
        paths = {part: path for part, (_, path) in files.items() if path is not None}
        missing = [part for part in (*needs, *uses) if part not in paths]
        snapshot = live or (self.source.read([*missing, *also]) if missing else None)
        if snapshot is not None:
            paths |= dict.fromkeys(missing, keep_text(Path(self.source.name), snapshot))
        if absent := [part for part in needs if part not in paths]:
            raise run.missing(f"option '{files[absent[0]][0]}', --bootstrap-server or --snapshot")
        texts = plans | {"current": run.read("current", "--current", paths.get("topics"), read_document)}
        arguments = {
            "log_dirs": run.read("log_dirs", "--log-dirs", paths.get("log_dirs"), read_document),
            "groups": run.read("groups", "--groups", paths.get("groups"), read_json),
            "min_insync_replicas": self.min_insync_replicas,
        }
        if "brokers" in paths:
            inventory = read_cluster(paths["brokers"], self.racks, self.pods)
            run.notes = inventory.notes
            arguments |= {"brokers": inventory.brokers, **self.rules.arguments(run)}
        elif flag := next(filter(is_typed, ("--racks", "--pods")), None):
            raise CommandError(f"{flag} needs --brokers")
        else:
            arguments |= self.rules.without_settings().arguments(run)
        arguments = {name: value for name, value in arguments.items() if value is not None}
        arguments |= self.topics.filtered({name: text for name, text in texts.items() if text is not None})
        version = snapshot if self.kafka_version is None else self.kafka_version
        return Inputs(arguments, arguments.get("brokers", ()), snapshot, version)
