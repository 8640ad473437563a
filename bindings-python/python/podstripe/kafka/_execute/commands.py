"""Runs the user's commands. A command is split into arguments first, so no substituted value reaches a shell."""

from __future__ import annotations

import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING
from warnings import warn

from .._connection.environment import user_environment
from .error import ExecutionError

if TYPE_CHECKING:
    from ... import ClusterAction

Command = str | Sequence[str]

SHELL_OPERATORS = {"&&", "||", "|", ";", "&", ">", ">>", "<", "2>&1"}
PLACEHOLDER = re.compile(r"\{(broker|pod|host)\}")
BATCH_SYNTAX = re.compile(r'["%&<>^|!()\r\n]')
STANDARD_ERROR = 2
GRACE_SECONDS = 10


def _split(command: str) -> list[str]:
    words = shlex.shlex(command, posix=True)
    words.whitespace_split, words.commenters = True, ""
    if sys.platform == "win32":
        # There, a backslash separates folders.
        words.escape = ""
    return list(words)


def arguments_of(what: str, command: Command, *, per_broker: bool) -> list[str]:
    """Splits a command as a POSIX shell would, and rejects one that cannot work."""
    try:
        words = _split(command) if isinstance(command, str) else list(command)
    except ValueError as error:
        raise ExecutionError(f"the {what} command cannot be split into arguments: {str(error).lower()}") from error
    problem = None
    if not words:
        problem = "is empty"
    elif isinstance(command, str) and (operators := SHELL_OPERATORS.intersection(words)):
        problem = f"is not run by a shell, so {min(operators)} would be an argument; put it in a script"
    elif per_broker and not any("{broker}" in word or "{host}" in word for word in words):
        problem = "must contain {broker} or {host}"
    elif not per_broker and any(map(PLACEHOLDER.search, words)):
        problem = "runs once for the whole canary pod, so it cannot contain {broker}, {host} or {pod}"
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
        if action.host is None and any("{host}" in word for word in self._templates[action.kind]):
            warn(f"the host of broker {action.broker} is unknown, or is not a valid host name", stacklevel=2)
            return 126
        values = {"broker": str(action.broker), "pod": action.pod or "", "host": action.host or ""}
        words = [PLACEHOLDER.sub(lambda name: values[name[1]], word) for word in self._templates[action.kind]]
        if sys.platform == "win32":
            # Windows itself finds only .exe files, and passes the arguments of a batch file through cmd.exe.
            words[0] = shutil.which(words[0]) or words[0]
            used = [values[name] for word in self._templates[action.kind] for name in PLACEHOLDER.findall(word)]
            if words[0].lower().endswith((".bat", ".cmd")) and any(map(BATCH_SYNTAX.search, used)):
                warn(f"the pod or host of broker {action.broker} is not safe to pass to a batch file", stacklevel=2)
                return 126
        try:
            # In a session of its own, so that everything that it starts can be stopped with it.
            return subprocess.Popen(
                words, stdin=subprocess.DEVNULL, stdout=STANDARD_ERROR, env=user_environment(), start_new_session=True
            )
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
        """Ends the commands that are still running, with the processes that they started."""
        for process in self._started.values():
            if not isinstance(process, int) and process.poll() is None:
                _end(process)


def _end(process: subprocess.Popen[bytes]) -> None:
    if sys.platform == "win32":
        subprocess.run(["taskkill", "/F", "/T", "/PID", str(process.pid)], capture_output=True, check=False)
    else:
        deadline = time.monotonic() + GRACE_SECONDS
        # Raised once the group is empty. On macOS, a group of only zombies gives the second error.
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(process.pid, signal.SIGTERM)
            while time.monotonic() < deadline:
                process.poll()
                os.killpg(process.pid, 0)
                time.sleep(0.05)
            os.killpg(process.pid, signal.SIGKILL)
    process.wait()
