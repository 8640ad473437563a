"""The frame of the commands that change a cluster: one connection, a question, and steps shown as they happen."""

from __future__ import annotations

import signal
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from inspect import cleandoc, signature
from pathlib import Path
from typing import Any

from ..errors import INTERRUPTED, CommandError, Unreachable
from ..io.files import keep_text
from ..io.live import DEFAULT_SECONDS, connected
from ..io.output import choose_colours
from ..layout.page import say
from . import probe_options
from .options import CANARY, SHARED, declare, option
from .request import Given, read_given

RULES = (
    "racks",
    "pods",
    *(name for name in CANARY if name != "ignore_unknown_pod"),
    "disable_rack_aware",
    "kafka_version",
)
OPTIONS = (
    option(str | None, "bootstrap_server", "The cluster to change. Needs kafka-python.", metavar="HOST:PORT"),
    SHARED["command_config"],
    SHARED["timeout"],
    option(bool, "yes", "Do not ask for confirmation.", False, short=("-y",)),
    option(bool, "dry_run", "Validate and show what would happen. Change nothing.", False),
    option(bool, "as_json", "Print each step as a line of JSON.", False, flag="--json"),
    SHARED["color"],
)


@dataclass
class Session:
    """The shared options of a command that changes a cluster."""

    name: str
    server: str
    config: Path | None
    timeout: int | None
    yes: bool
    dry_run: bool
    as_json: bool
    rules: dict[str, Any]

    @contextmanager
    def connect(self, parts: Sequence[str]) -> Iterator[tuple[Given, dict[str, Any]]]:
        """Yields the pods and rules, and the arguments that every driver takes."""
        with connected(self.server, self.config, self.timeout) as live:
            given = Given(None, snapshot=live.read(parts))
            brokers = keep_text(Path(self.server), given.snapshot or "")
            read_given(given, self.name, (), (), (), self.rules | {"brokers": brokers})
            with _executing():
                yield given, {"admin": live.admin, "timeout": live.seconds, "dry_run": self.dry_run, **given.request}

    @contextmanager
    def connect_for_undo(self) -> Iterator[dict[str, Any]]:
        """Yields the arguments of a driver that reads nothing first, and that may begin without a connection."""
        with ExitStack() as stack, _executing():

            def connect() -> Any:
                return stack.enter_context(connected(self.server, self.config, self.timeout)).admin

            try:
                admin = connect()
            except Unreachable as error:
                say(str(error))
                if not (self.dry_run or self.ask("Undo without seeing the cluster?")):
                    raise CommandError("nothing was undone") from error
                admin = connect
            yield {"admin": admin, "timeout": self.timeout or DEFAULT_SECONDS, "dry_run": self.dry_run}

    def ask(self, question: str) -> bool:
        """Returns whether the user agrees."""
        if self.yes:
            return True
        if sys.stdin is None or not sys.stdin.isatty():
            raise CommandError("cannot ask for confirmation without a terminal; pass --yes, or --dry-run to only look")
        sys.stdout.flush()
        print(f"{question} [y/N] ", end="", file=sys.stderr, flush=True)
        return sys.stdin.readline().strip().lower() in ("y", "yes")


@contextmanager
def _executing() -> Iterator[None]:
    from ...kafka import ExecutionError

    try:
        yield
    except ExecutionError as error:
        raise CommandError(str(error), code="EXECUTION_FAILED") from error


class Interrupted(Exception):
    """Ctrl-C or SIGTERM, with what the user needs to know."""


@contextmanager
def interruptible(advice: Callable[[], str]) -> Iterator[None]:
    """Lets a driver clean up after Ctrl-C or SIGTERM, and adds advice to the message."""
    for number in (signal.SIGINT, signal.SIGTERM):
        if signal.getsignal(number) is not signal.SIG_IGN:
            signal.signal(number, signal.default_int_handler)
    try:
        yield
    except KeyboardInterrupt:
        raise Interrupted(f"interrupted: {advice()}") from None


@contextmanager
def resumable(journal: Path, state: Callable[[], str | None]) -> Iterator[None]:
    """Adds the state of the run and how to go on to an interruption or error. `state` is `None` until it begins."""

    def advice() -> str:
        if (now := state()) is None:
            return "this call changed nothing"
        return f"{now}. Run the same command to resume from {journal}, or add --cancel to stop and clean up"

    try:
        with interruptible(advice):
            yield
    except CommandError as error:
        if state() is None:
            raise
        raise CommandError(f"{error}; {advice()}", code=error.code) from error


def changing_without(*omitted: str) -> Callable[[Callable[..., int]], Callable[..., int]]:
    """Like `changing`, for a command that lacks some of the shared options."""
    return lambda function: changing(function, omitted)


def changing(function: Callable[..., int], omitted: Sequence[str] = ()) -> Callable[..., int]:
    """Makes a command of a function that takes a `Session` and its own options, and returns the exit code.

    A function with the parameter `probing` also gets the options of the probe.
    """
    parameters = signature(function, eval_str=True).parameters
    own = [each for each in parameters.values() if each.name not in ("session", "probing")]
    has_probe = "probing" in parameters

    def run(**options: Any) -> int:
        mine = {each.name: options.pop(each.name) for each in own}
        mine |= {"probing": probe_options.ProbeOptions.taken(options)} if has_probe else {}
        choose_colours(options.pop("color"))
        if options["bootstrap_server"] is None:
            raise CommandError(f"Missing option '--bootstrap-server'; see podstripe {function.__name__} --help")
        shared = [options.pop(each.name, each.default) for each in OPTIONS[:-1]]
        try:
            with probe_options.naming_thresholds():
                return function(Session(function.__name__, *shared, options), **mine)  # type: ignore[call-arg]
        except Interrupted as interrupted:
            say(str(interrupted))
            return INTERRUPTED

    run.__name__, run.__doc__ = function.__name__, cleandoc(function.__doc__ or "")
    shared = [*(probe_options.OPTIONS if has_probe else ()), *(SHARED[name] for name in RULES), *OPTIONS]
    return declare(run, [*own, *(each for each in shared if each.name not in omitted)])
