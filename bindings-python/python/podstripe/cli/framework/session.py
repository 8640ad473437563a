"""The commands that change a cluster: one connection, a confirmation, and steps shown as they happen."""

from __future__ import annotations

import signal
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

from ...kafka._admin import Admin, Connect
from ..errors import INTERRUPTED, CommandError, Unreachable
from ..io.files import check_standard_input
from ..io.live import DEFAULT_SECONDS, connected
from ..io.output import ask, choose_colours
from ..layout.page import say
from .cluster import ClusterId, ClusterOptions, CommandConfig, KafkaVersion, PodsFile, RacksFile, Timeout, parts_of
from .command import Color
from .groups import Only, Without, call, options_of, typer_command
from .marks import MarkOptions
from .options import LIVE, OUTPUT, option
from .rules import IgnoreUnknownPod, RuleOptions
from .run import Run
from .shared import Yes

if TYPE_CHECKING:
    from ... import Cluster

TakeOver = Annotated[
    bool, option("--take-over", "In an emergency, take the cluster's lease from the run that holds it.")
]
AcceptLosses = Annotated[
    list[str] | None,
    option(
        "--accept-change",
        "Let replicas that lack records, or keep fewer, lead: records:TOPIC, or records for all topics. Repeatable.",
        metavar="NAME",
    ),
]
AllowFewerRacks = Annotated[bool, option("--allow-fewer-racks", "Let partitions be in fewer racks than before.")]
AllowUncoordinated = Annotated[
    bool, option("--allow-uncoordinated", "Do not create the rule topic, through which other runs see this one.")
]
AllowSuspectLeaders = Annotated[
    bool, option("--allow-suspect-leaders", "Let a broker lead that a deployment has put in doubt.")
]
IgnoreClusterRule = Annotated[
    bool, option("--ignore-cluster-rule", "Go on although the published rule differs or cannot be read.")
]
Server = Annotated[
    str | None, option("--bootstrap-server", "The cluster to change. Needs kafka-python.", LIVE, metavar="HOST:PORT")
]


@dataclass(frozen=True)
class Session:
    """The options of every command that changes a cluster."""

    cluster: Annotated[
        ClusterOptions,
        Only(RacksFile, PodsFile, RuleOptions, MarkOptions, KafkaVersion, ClusterId),
        Without(IgnoreUnknownPod),
    ]
    bootstrap_server: Server = None
    command_config: CommandConfig = None
    timeout: Timeout = None
    yes: Yes = False
    dry_run: Annotated[bool, option("--dry-run", "Validate and show what would happen. Change nothing.")] = False
    as_json: Annotated[bool, option("--json", "Print each step as a line of JSON.", OUTPUT)] = False
    color: Color = None

    @property
    def server(self) -> str:
        """The bootstrap server, which `changing` requires."""
        return self.bootstrap_server or ""

    @contextmanager
    def connect(
        self, call: str, *, published: bool = False, measure_writes: int | None = None
    ) -> Iterator[tuple[Cluster, dict[str, Any]]]:
        """Reads the parts of the cluster that a call declares. Yields them, and the arguments that every driver takes.

        A driver reads the published rule itself, so it is read here only with `published`.
        """
        with connected(self.server, self.command_config, self.timeout) as live:
            run = Run()
            rules = self.cluster.rules.arguments(run)
            snapshot = live.read(parts_of(call), published=published, measure_writes=measure_writes)
            cluster = self.cluster.load(run, snapshot=snapshot, rules=rules)
            brokers = cluster.brokers
            shared = {"admin": live.admin, "timeout": live.seconds, "dry_run": self.dry_run, "brokers": brokers}
            if published and call == "applyStep":
                shared["snapshot"] = snapshot
            if self.cluster.kafka_version is not None:
                shared["kafka_version"] = self.cluster.kafka_version
            with executing():
                yield cluster, shared | rules | self.cluster.marks.arguments()

    @contextmanager
    def connect_for_undo(self) -> Iterator[dict[str, Any]]:
        """Yields the arguments of a driver that reads nothing first, and that may begin without a connection."""
        with ExitStack() as stack, executing():

            def connect() -> Admin:
                return stack.enter_context(connected(self.server, self.command_config, self.timeout)).admin

            try:
                admin: Admin | Connect = connect()
            except Unreachable as error:
                say(str(error))
                admin = connect
            yield {"admin": admin, "timeout": self.timeout or DEFAULT_SECONDS, "dry_run": self.dry_run}

    def ask(self, question: str) -> bool:
        """Returns whether the user agrees."""
        return self.yes or ask(question, "pass --yes, or --dry-run to only look")


@contextmanager
def executing() -> Iterator[None]:
    """Turns a driver's error into the command's."""
    from ...kafka import ExecutionError

    try:
        yield
    except ExecutionError as error:
        raise CommandError(message_of(error), code="EXECUTION_FAILED") from error


def message_of(error: Exception) -> str:
    """Returns a driver's message, with the command's option in place of the library's argument."""
    from ...kafka import LeaseError

    if isinstance(error, LeaseError) and error.option is not None and str(error) != error.reason:
        return f"{error.reason}; to go on anyway, pass --{error.option.replace('_', '-')}"
    return str(error)


class Interrupted(Exception):
    """Ctrl-C, SIGTERM or SIGHUP, with what the user needs to know."""


def _hang_up(number: int, _: object) -> None:
    # Both the shell and the terminal send the signal, and the second must not interrupt the cleanup.
    signal.signal(number, signal.SIG_IGN)
    raise KeyboardInterrupt


@contextmanager
def interruptible(advice: Callable[[], str]) -> Iterator[None]:
    """Lets a driver clean up after Ctrl-C, SIGTERM or SIGHUP, and adds advice to the message."""
    for number in (signal.SIGINT, signal.SIGTERM):
        if signal.getsignal(number) is not signal.SIG_IGN:
            signal.signal(number, signal.default_int_handler)
    if hasattr(signal, "SIGHUP") and signal.getsignal(signal.SIGHUP) is not signal.SIG_IGN:
        signal.signal(signal.SIGHUP, _hang_up)
    try:
        yield
    except KeyboardInterrupt:
        raise Interrupted(f"interrupted: {advice()}") from None


@contextmanager
def resumable(
    journal: Path, state: Callable[[], str | None], has_journal: Callable[[], bool] = lambda: True
) -> Iterator[None]:
    """Adds the state of the run and how to go on to an interruption or error. `state` is `None` until it begins."""

    def advice() -> str:
        if (now := state()) is None:
            return "this call changed nothing"
        if not has_journal():
            return f"{now}. Run the same command to finish"
        return f"{now}. Run the same command to resume from {journal}, or add --cancel to stop and clean up"

    try:
        with interruptible(advice):
            yield
    except CommandError as error:
        if state() is None:
            raise
        raise CommandError(f"{error}; {advice()}", code=error.code) from error


def changing(function: Callable[..., int]) -> Callable[..., int]:
    """Makes a command of a function that takes a `Session` and other options, and returns the exit code."""

    def invoke(values: Mapping[str, Any]) -> int:
        choose_colours(values["color"])
        if values["bootstrap_server"] is None:
            raise CommandError(f"Missing option '--bootstrap-server'; see podstripe {function.__name__} --help")
        check_standard_input(*(value for value in values.values() if isinstance(value, Path)))
        try:
            return call(function, values)
        except Interrupted as interrupted:
            # After a hangup, the terminal is gone.
            with suppress(OSError):
                say(str(interrupted))
            return INTERRUPTED

    return typer_command(function, options_of(function), invoke)
