"""Runs the command in a process forked from a server that has its modules loaded.

Imports take most of the time of a short run. A forked run still has its own pipes, environment, signals and exit code.
"""

import multiprocessing
import os
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from multiprocessing.connection import Connection
from multiprocessing.process import BaseProcess
from subprocess import CompletedProcess, TimeoutExpired

from podstripe.__main__ import main
from podstripe.cli.app import COMMANDS, MODULES

TIMEOUT = 60
CONTEXT = multiprocessing.get_context("forkserver")
CONTEXT.set_forkserver_preload(
    [
        # multiprocessing imports the parent's main script in each child.
        "pytest",
        *("concurrent.futures.thread", "rich.console", "rich.table"),
        *("typer._adapters", "pydantic.fields", "pydantic.functional_validators", "pydantic.type_adapter"),
        *("podstripe.__main__", "podstripe.cli.app"),
        *(f"podstripe.cli.commands.{MODULES.get(name, name.replace('-', '_'))}" for name in COMMANDS),
    ]
)


def start(arguments: list[str], environment: dict[str, str], streams: Sequence[Connection], fresh: bool) -> BaseProcess:
    """Starts the command in the current directory, and hands it its standard input, output and error.

    With `fresh` it gets a new interpreter, for tests of imports or of variables that Python reads when it starts.
    """
    process = CONTEXT.Process(target=_child, args=(arguments, environment, streams, fresh), daemon=True)
    process.start()
    for stream in streams:
        stream.close()
    return process


def run(arguments: list[str], stdin: bytes, environment: dict[str, str], fresh: bool) -> CompletedProcess[bytes]:
    """Runs the command like `subprocess.run` with captured output."""
    (their_in, our_in), (our_out, their_out), (our_err, their_err) = (CONTEXT.Pipe(duplex=False) for _ in range(3))
    process = start(arguments, environment, (their_in, their_out, their_err), fresh)
    with ThreadPoolExecutor(3) as threads:
        written = threads.submit(_write, our_in, stdin)
        out, err = threads.submit(_read, our_out), threads.submit(_read, our_err)
        try:
            process.join(TIMEOUT)
            if process.exitcode is None:
                raise TimeoutExpired(arguments, TIMEOUT)
        finally:
            process.kill()
    written.result()
    return CompletedProcess(arguments, process.exitcode, out.result(), err.result())


def _child(arguments: list[str], environment: dict[str, str], streams: Sequence[Connection], fresh: bool) -> None:
    for number, stream in enumerate(streams):
        os.dup2(stream.fileno(), number)
        stream.close()
    if fresh:
        os.execve(sys.executable, [sys.executable, "-m", "podstripe", *arguments], environment)
    sys.stdin = os.fdopen(0, encoding="utf-8", closefd=False)
    sys.stdout = os.fdopen(1, "w", encoding="utf-8", closefd=False)
    sys.stderr = os.fdopen(2, "w", buffering=1, encoding="utf-8", errors="backslashreplace", closefd=False)
    os.environ.clear()
    os.environ.update(environment)
    sys.argv = ["podstripe", *arguments]
    sys.exit(main())


def _write(pipe: Connection, data: bytes) -> None:
    with pipe, suppress(BrokenPipeError), open(pipe.fileno(), "wb", closefd=False) as file:
        file.write(data)


def _read(pipe: Connection) -> bytes:
    with pipe, open(pipe.fileno(), "rb", closefd=False) as file:
        return file.read()
