"""The frame of the commands that change a cluster: one connection, a question, and steps shown as they happen."""

from __future__ import annotations

import signal
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from inspect import cleandoc, signature
from pathlib import Path
from typing import Any

from ..errors import INTERRUPTED, CommandError
from ..io.files import keep_text
from ..io.live import connected
from ..io.output import choose_colours
from ..layout.page import say
from .options import CANARY, SHARED, declare, option
from .request import Given, read_given

RULES = ("racks", "pods", *(name for name in CANARY if name != "ignore_unknown_pod"), "disable_rack_aware")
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
            from ...kafka import ExecutionError

            given = Given(None, snapshot=live.read(parts))
            brokers = keep_text(Path(self.server), given.snapshot or "")
            read_given(given, self.name, (), (), (), self.rules | {"brokers": brokers})
            try:
                yield given, {"admin": live.admin, "timeout": live.seconds, "dry_run": self.dry_run, **given.request}
            except ExecutionError as error:
                raise CommandError(str(error), code="EXECUTION_FAILED") from error

    def ask(self, question: str) -> bool:
        """Returns whether the user agrees."""
        if self.yes:
            return True
        if sys.stdin is None or not sys.stdin.isatty():
            raise CommandError("cannot ask for confirmation without a terminal; pass --yes, or --dry-run to only look")
        sys.stdout.flush()
        print(f"{question} [y/N] ", end="", file=sys.stderr, flush=True)
        return sys.stdin.readline().strip().lower() in ("y", "yes")


class Interrupted(Exception):
    """Ctrl-C or SIGTERM, with what the user needs to know."""


@contextmanager
def resumable(journal: Path, state: Callable[[], str | None]) -> Iterator[None]:
    """Adds the state of the run and how to go on to an interruption or error. `state` is `None` until it begins."""
    for number in (signal.SIGINT, signal.SIGTERM):
        if signal.getsignal(number) is not signal.SIG_IGN:
            signal.signal(number, signal.default_int_handler)

    def advice() -> str:
        if (now := state()) is None:
            return "this call changed nothing"
        return f"{now}. Run the same command to resume from {journal}, or add --cancel to stop and clean up"

    try:
        yield
    except KeyboardInterrupt:
        raise Interrupted(f"interrupted: {advice()}") from None
    except CommandError as error:
        if state() is None:
            raise
        raise CommandError(f"{error}; {advice()}", code=error.code) from error


def changing(function: Callable[..., int]) -> Callable[..., int]:
    """Makes a command of a function that takes a `Session` and its own options, and returns the exit code."""
    own = [each for each in signature(function, eval_str=True).parameters.values() if each.name != "session"]

    def run(**options: Any) -> int:
        mine = {each.name: options.pop(each.name) for each in own}
        choose_colours(options.pop("color"))
        if options["bootstrap_server"] is None:
            raise CommandError(f"Missing option '--bootstrap-server'; see podstripe {function.__name__} --help")
        shared = [options.pop(each.name) for each in OPTIONS[:-1]]
        try:
            return function(Session(function.__name__, *shared, options), **mine)  # type: ignore[call-arg]
        except Interrupted as interrupted:
            say(str(interrupted))
            return INTERRUPTED

    run.__name__, run.__doc__ = function.__name__, cleandoc(function.__doc__ or "")
    return declare(run, [*own, *(SHARED[name] for name in RULES), *OPTIONS])
