"""The options that describe a cluster, and the one function that reads them."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from ... import load
from ..._reads import READS
from ..errors import CommandError, only_one_of
from ..io.files import is_snapshot, name_of, read_input, read_json
from ..io.settings import is_typed
from .marks import MarkOptions
from .options import INPUTS, LIVE, duration, file, number, option
from .rules import RuleOptions
from .run import Run
from .topic_filter import TopicFilter

if TYPE_CHECKING:
    from ... import Cluster
    from ...kafka import Part

FIELDS = {"brokers": "brokers", "topics": "current", "log_dirs": "log_dirs", "groups": "groups"}
"""The library's argument for each part of a cluster."""

EMPTY_SNAPSHOT = '{"podstripeSnapshot": 1}'
"""The input of a command that can run without a cluster, and is given none."""

BrokersFile = Annotated[
    Path | None,
    file(
        "--brokers",
        "Brokers as JSON, YAML, CSV or server.properties, or the output of kafka-cluster list-endpoints or kcat -L -J.",
        INPUTS,
    ),
]
CurrentFile = Annotated[
    Path | None,
    file(
        "--current",
        "Current assignment: the output of kafka-topics --describe or kcat -L, a plan, or any input that lists topics. "
        "The output of kafka-configs and kafka-metadata-quorum may follow.",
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
        "--pods",
        "Each broker's pod: a file in the format of --racks, server.properties, Strimzi node pools, "
        "or Cruise Control's brokerSets.json.",
        INPUTS,
    ),
]
LogDirsFile = Annotated[
    Path | None, file("--log-dirs", "Replica sizes: the output of kafka-log-dirs --describe.", INPUTS)
]
GroupsFile = Annotated[
    Path | None,
    file("--groups", 'Consumer groups and their topics, as JSON: [{"id": "billing", "topics": ["orders"]}].', INPUTS),
]
MinIsr = Annotated[int | None, number("--min-insync-replicas", "min.insync.replicas for topics that do not show it.")]
KafkaVersion = Annotated[
    str | None,
    option(
        "--kafka-version",
        "Kafka version, such as 4.2; affects when moves complete. [default: the cluster's if known, else the latest]",
        metavar="VERSION",
    ),
]
ClusterId = Annotated[
    str | None,
    option(
        "--cluster-id",
        "Fail if the cluster has another id, so that settings stay with their cluster.",
        LIVE,
        metavar="ID",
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


def _period(text: str) -> int:
    if not 1 <= (seconds := duration(text)) <= 24 * 3600:
        raise typer.BadParameter(f"expected 1s to 24h, got {text!r}")
    return seconds


MeasureWrites = Annotated[
    int | None,
    option(
        "--measure-writes",
        "Measure each partition's write rate for this long, such as 1m.",
        LIVE,
        metavar="DURATION",
        parser=_period,
    ),
]


@dataclass(frozen=True)
class Source:
    """A live cluster or a saved snapshot."""

    bootstrap_server: Server = None
    command_config: CommandConfig = None
    timeout: Timeout = None
    snapshot: SnapshotFile = None
    cluster_id: ClusterId = None

    @property
    def name(self) -> str:
        """The name in messages."""
        return name_of(self.snapshot) if self.snapshot else self.bootstrap_server or "snapshot"

    def read(self, run: Run, parts: Collection[Part], **options: Any) -> str | Path | None:
        """Returns a snapshot with at least these parts, or `None` if no cluster is named. See `Live.read`."""
        only_one_of({"--bootstrap-server": self.bootstrap_server is not None, "--snapshot": self.snapshot is not None})
        if self.bootstrap_server is not None:
            from ..io.live import read_live

            return read_live(self.bootstrap_server, self.command_config, self.timeout, parts, **options)
        for flag in ("--command-config", "--timeout", "--measure-writes"):
            if is_typed(flag):
                raise CommandError(f"{flag} needs --bootstrap-server")
        if self.snapshot is None:
            return None
        text: str | Path = run.read_unnamed("--snapshot", self.snapshot, read_input)
        if not is_snapshot("--snapshot", text):
            raise CommandError(f"--snapshot {self.name}: expected a file written by podstripe snapshot")
        return text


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
    measure_writes: MeasureWrites = None
    rules: RuleOptions
    marks: MarkOptions
    topics: TopicFilter
    min_insync_replicas: MinIsr = None
    kafka_version: KafkaVersion = None

    def load(self, run: Run, call: str | None = None, **more: Any) -> Cluster:
        """Like `load_with_plan`, without a plan."""
        return self.load_with_plan(run, None, call, **more)[0]

    def load_with_plan(
        self,
        run: Run,
        plan: str | None,
        call: str | None,
        *,
        wants_all: bool = False,
        all_configs: bool = False,
        snapshot: str | Path | None = None,
        rules: Mapping[str, Any] | None = None,
        **keywords: Any,
    ) -> tuple[Cluster, Any]:
        """Loads the parts that the core declares for a call.

        A live cluster is read only if one of them has no file. For its extras alone, the server must be on the command
        line, or the options must need them, which `wants_all` tells. `snapshot` and `rules` replace the source and the
        rule options if the caller has read them. `keywords` are for `load`.

        Returns the cluster and the plan, both with only the topics that pass the filter.
        """
        files = {"brokers": self.brokers, "topics": self.current, "log_dirs": self.log_dirs, "groups": self.groups}
        needs, uses, extras = (READS[call][tier] if call else [] for tier in ("needs", "uses", "extras"))
        wanted = (*needs, *uses, *(extras if wants_all or is_typed("--bootstrap-server") else ()))
        missing = [part for part in wanted if files[part] is None]
        if call and (missing or self.source.snapshot or self.measure_writes) and snapshot is None:
            snapshot = self.source.read(
                run, parts_of(call), all_configs=all_configs, measure_writes=self.measure_writes
            )
        if snapshot is not None:
            run.names |= dict.fromkeys(["inputs[0]", *(FIELDS[part] for part in missing)], self.source.name)
        current = run.read("current", "--current", self.current, read_input)
        has_snapshot = snapshot is not None or bool(missing and current and is_snapshot("--current", current))
        absent = [] if has_snapshot else [part for part in needs if part in missing]
        if absent and current is None and self.brokers is None:
            raise _missing(run, absent[0])

        keywords["log_dirs"] = run.read("log_dirs", "--log-dirs", self.log_dirs, read_input)
        keywords["groups"] = run.read("groups", "--groups", self.groups, read_json)
        keywords |= {"min_insync_replicas": self.min_insync_replicas, "kafka_version": self.kafka_version}
        keywords |= {"cluster_id": self.source.cluster_id, **self.marks.arguments()}
        if self.topics:
            plan = self.topics.naming(plan)
            texts = {"plan": plan, "current": snapshot if current is None else current}
            texts = self.topics.filtered({name: text for name, text in texts.items() if text is not None})
            plan, current = texts.get("plan"), texts.get("current")
        keywords["current"] = current
        inputs = [] if snapshot is None else [snapshot]
        if snapshot is None and current is None and self.brokers is None:
            inputs = [EMPTY_SNAPSHOT]
        # Labels and the rule of the settings apply only if some file lists the brokers.
        cluster = None if has_snapshot or self.brokers is not None else load(*inputs, **keywords)
        if cluster is None or cluster.brokers:
            given = self.rules.arguments(run) if rules is None else rules
            cluster = self._load_labelled(run, inputs, {**keywords, **given})
        elif "brokers" not in absent:
            if flag := next(filter(is_typed, ("--racks", "--pods")), None):
                raise CommandError(f"{flag} needs --brokers")
            if given := self.rules.without_settings().arguments(run):
                cluster = load(*inputs, **keywords, **given)
        summary = cluster.summary
        found = {"brokers": summary.brokers, "topics": summary.topics is not None, "log_dirs": summary.sizes}
        if part := next((part for part in absent if not found.get(part)), None):
            raise _missing(run, part)
        # A result has the other notes about the parts that it uses.
        run.notes = [note for note in cluster.notes if note.code == "SIMILAR_LABELS"]
        return cluster, plan

    def _load_labelled(self, run: Run, inputs: Sequence[str | Path], keywords: Mapping[str, Any]) -> Cluster:
        """Loads the inputs with the files of brokers, racks and pods."""
        labels = {"brokers": self.brokers, "racks": self.racks, "pods": self.pods}
        paths = {name: path for name, path in labels.items() if path is not None}
        parts: dict[str, Any] = {name: run.read_unnamed(f"--{name}", path, read_input) for name, path in paths.items()}
        return load(*inputs, **parts, **keywords)


def parts_of(call: str) -> list[Part]:
    """Returns all parts that the result of a call depends on."""
    return [part for parts in READS[call].values() for part in parts]


def _missing(run: Run, part: Part) -> Exception:
    return run.missing(f"option '--{FIELDS[part].replace('_', '-')}', --bootstrap-server or --snapshot")
