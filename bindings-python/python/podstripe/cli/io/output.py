"""Where the output of a command goes, and whether it has colours."""

from __future__ import annotations

import os
import re
import shutil
import sys
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, redirect_stdout, suppress
from pathlib import Path

from ..._atomic import replacing
from ..._file_names import backup_path, is_unfinished_run, journal_of, numbered_path, rollback_path
from ..errors import CommandError
from ..layout.page import say
from .files import STANDARD_INPUT

ROLLBACK_NAME = re.compile(r"rollback(\.\d+)?\.json$")
"""The names that `apply`, `batches` and the manual give a rollback."""


def choose_colours(choice: str | None) -> None:
    """Let rich and everything else know by the usual variables."""
    if choice in ("always", "never"):
        os.environ.pop("FORCE_COLOR" if choice == "never" else "NO_COLOR", None)
        os.environ["NO_COLOR" if choice == "never" else "FORCE_COLOR"] = "1"


def check_outputs(outputs: Mapping[str, Path | None], inputs: Iterable[object]) -> None:
    """Rejects an output file that is also an input or another output, or that a run needs."""
    taken = [Path("/dev/stdin") if path == STANDARD_INPUT else path for path in inputs if isinstance(path, Path)]
    written: set[str] = set()
    for option, path in outputs.items():
        if path is None or path == STANDARD_INPUT:
            continue
        if os.path.isfile(path) and any(os.path.exists(other) and path.samefile(other) for other in taken):
            raise CommandError(f"{option} {path}: this file is also an input; choose another name")
        if os.path.realpath(path) in written:
            raise CommandError(f"{option} {path}: this file is also another output; choose another name")
        if need := _needed_as(path):
            raise CommandError(f"{option} {path}: this file is {need}; choose another name")
        written.add(os.path.realpath(path))


def _needed_as(path: Path) -> str | None:
    """Returns what a run needs this file for, if it exists and one does."""
    if not os.path.isfile(path):
        return None
    if path.suffix == ".journal":
        return "the journal of a run"
    if is_unfinished_run(journal := journal_of(path)):
        return f"the plan of the unfinished run in {journal}, which apply resumes or cancels"
    return None


def _may_be_needed(path: Path, option: str) -> bool:
    """Returns whether a file is named like a rollback, or may be the plan of an unfinished run with --journal."""
    journals = [*path.parent.glob("*.journal"), *Path().glob("*.journal")] if option == "--save" else []
    unmatched = (it for it in journals if not it.with_suffix(".json").exists())
    return bool(ROLLBACK_NAME.search(path.name)) or any(map(is_unfinished_run, unmatched))


@contextmanager
def written_to(path: Path | None, option: str = "--output", *, is_rollback: bool = False) -> Iterator[None]:
    """Redirects standard output to a file, which is replaced only once the output is complete.

    An earlier rollback is kept under a number, because it may be the only record of the old assignment.
    """
    if path is None or path == STANDARD_INPUT:
        yield
        return
    try:
        with replacing(path) as temporary:
            with temporary.open("a", encoding="utf-8", newline="\n") as file, redirect_stdout(file):
                yield
            if temporary != path and path.is_file() and (is_rollback or _may_be_needed(path, option)):
                _keep_earlier(path, temporary)
    except OSError as error:
        raise CommandError(f"{option} {path}: {error.strerror}") from error


def _keep_earlier(path: Path, replacement: Path) -> None:
    if backup := backup_path(path, replacement.read_text(encoding="utf-8").strip()):
        shutil.copy(path, backup)
        say(f"the earlier {path} is kept as {backup}")


def set_aside(plan: Path | None, *, is_replaced: bool = False) -> None:
    """Renames what an earlier run has left under the name of a plan, so that a script cannot take it for this run's.

    That is the rollback, and also the plan if no new one replaces it."""
    if plan is None or plan == STANDARD_INPUT or not plan.name:
        return
    rollback = rollback_path(journal_of(plan))
    for path in [rollback] if is_replaced else [rollback, plan]:
        # A link may be /dev/stdout.
        if os.path.isfile(path) and not os.path.islink(path):
            with suppress(OSError):
                say(f"the earlier {path} is now {path.rename(numbered_path(path))}")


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
