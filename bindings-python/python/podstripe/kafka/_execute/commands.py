"""Runs the user's commands. A command is split into arguments first, so no substituted value reaches a shell."""

from __future__ import annotations

import re
import shlex
import shutil
import subprocess
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from .error import ExecutionError

if TYPE_CHECKING:
    from ... import ClusterAction

Command = str | Sequence[str]

SHELL_OPERATORS = {"&&", "||", "|", ";", "&", ">", ">>", "<", "2>&1"}
PLACEHOLDER = re.compile(r"\{(broker|pod)\}")
STANDARD_ERROR = 2
GRACE_SECONDS = 10


def arguments_of(what: str, command: Command, *, per_broker: bool) -> list[str]:
    """Splits a command as a POSIX shell would, and rejects one that cannot work."""
    try:
        words = shlex.split(command) if isinstance(command, str) else list(command)
    except ValueError as error:
        raise ExecutionError(f"the {what} command cannot be split into arguments: {str(error).lower()}") from error
    problem = None
    if not words:
        problem = "is empty"
    elif isinstance(command, str) and (operators := SHELL_OPERATORS.intersection(words)):
        problem = f"is not run by a shell, so {min(operators)} would be an argument; put it in a script"
    elif per_broker and not any("{broker}" in word for word in words):
        problem = "must contain {broker}"
    elif not per_broker and any(map(PLACEHOLDER.search, words)):
        problem = "runs once for the whole canary pod, so it cannot contain {broker} or {pod}"
    elif not PLACEHOLDER.search(words[0]) and shutil.which(words[0]) is None:
        problem = f"{words[0]!r} was not found, or is not executable"
    if problem:
        raise ExecutionError(f"the {what} command {problem}")
    return words


class Commands:
    """The commands of a deployment, by the kind of action that starts them."""

    def __init__(self, templates: Mapping[str, Sequence[str]]) -> None:
        self._templates = templates
        self._started: dict[int | None, subprocess.Popen[bytes] | int] = {}

    def start(self, actions: Sequence[ClusterAction]) -> None:
        """Starts commands in place of the earlier ones. Their output goes to standard error."""
        if actions:
            self.stop()
            self._started = {action.broker: self._spawn(action) for action in actions}

    def _spawn(self, action: ClusterAction) -> subprocess.Popen[bytes] | int:
        values = {"broker": str(action.broker), "pod": action.pod or ""}
        words = [PLACEHOLDER.sub(lambda name: values[name[1]], word) for word in self._templates[action.kind]]
        try:
            return subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=STANDARD_ERROR)
        except (OSError, ValueError) as error:
            # As in a shell.
            return 127 if isinstance(error, FileNotFoundError) else 126

    def states(self) -> list[dict[str, int | None]]:
        """Returns each command's broker and exit code."""
        return [
            {"broker": broker, "exit_code": process if isinstance(process, int) else process.poll()}
            for broker, process in self._started.items()
        ]

    def stop(self) -> None:
        """Ends the commands that have outlived their deadline."""
        for process in self._started.values():
            if not isinstance(process, int) and process.poll() is None:
                process.terminate()
                try:
                    process.wait(GRACE_SECONDS)
                except subprocess.TimeoutExpired:
                    process.kill()
                    process.wait()
