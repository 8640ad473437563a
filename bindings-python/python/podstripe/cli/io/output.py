"""Where the output of a command goes, and whether it has colours."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, redirect_stdout
from pathlib import Path

from ..._atomic import replacing
from ..errors import CommandError
from .files import STANDARD_INPUT


def choose_colours(choice: str | None) -> None:
    """Let rich and everything else know by the usual variables."""
    if choice in ("always", "never"):
        os.environ.pop("FORCE_COLOR" if choice == "never" else "NO_COLOR", None)
        os.environ["NO_COLOR" if choice == "never" else "FORCE_COLOR"] = "1"


def check_outputs(outputs: Mapping[str, Path | None], inputs: Iterable[object]) -> None:
    """Rejects an output file that is also an input, or another output."""
    taken = [Path("/dev/stdin") if path == STANDARD_INPUT else path for path in inputs if isinstance(path, Path)]
    written: set[str] = set()
    for option, path in outputs.items():
        if path is None or path == STANDARD_INPUT:
            continue
        if os.path.isfile(path) and any(os.path.exists(other) and path.samefile(other) for other in taken):
            raise CommandError(f"{option} {path}: this file is also an input; choose another name")
        if os.path.realpath(path) in written:
            raise CommandError(f"{option} {path}: this file is also another output; choose another name")
        written.add(os.path.realpath(path))


@contextmanager
def written_to(path: Path | None, option: str = "--output") -> Iterator[None]:
    """Redirects standard output to a file, which is replaced only once the output is complete."""
    if path is None or path == STANDARD_INPUT:
        yield
        return
    try:
        with (
            replacing(path) as temporary,
            temporary.open("a", encoding="utf-8", newline="\n") as file,
            redirect_stdout(file),
        ):
            yield
    except OSError as error:
        raise CommandError(f"{option} {path}: {error.strerror}") from error


def has_own_stderr() -> bool:
    """Returns whether a hint on standard error stays out of the output that a program reads."""
    try:
        return sys.stderr.isatty() or not os.path.sameopenfile(sys.stdout.fileno(), sys.stderr.fileno())
    except (AttributeError, OSError, ValueError):
        return False


def ask(question: str, otherwise: str) -> bool:
    """Returns whether the user agrees. `otherwise` says what to do without a terminal."""
    if sys.stdin is None or not sys.stdin.isatty():
        raise CommandError(f"cannot ask for confirmation without a terminal; {otherwise}")
    sys.stdout.flush()
    print(f"{question} [y/N] ", end="", file=sys.stderr, flush=True)
    return sys.stdin.readline().strip().lower() in ("y", "yes")
