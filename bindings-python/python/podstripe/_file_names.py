"""Names the rollback of a run, and the numbered files that keep what an earlier run has left."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from contextlib import suppress
from itertools import count
from pathlib import Path

from ._dispatch import prepared
from ._files import text_of
from ._native import is_outdated_rollback, is_unfinished

ROLLBACK_SUFFIX = ".rollback.json"


def journal_of(plan: Path) -> Path:
    """Returns the default journal of a plan: `plan.journal` for `plan.json`."""
    return plan.with_name(f"{plan.name.removesuffix('.json')}.journal")


def is_unfinished_run(journal: Path) -> bool:
    """Returns whether a file is the journal of a run of `apply` that has not ended."""
    return is_unfinished(_text(journal))


def rollback_path(journal: Path) -> Path:
    """Returns the rollback file of a run: `plan.rollback.json` for `plan.journal`."""
    return journal.with_name(f"{journal.name.removesuffix('.journal')}{ROLLBACK_SUFFIX}")


def _has_outdated_rollback(journal: Path, plan: object) -> bool:
    """Returns whether the rollback beside a journal is that of an earlier plan, and would pass for that of this one."""
    path = rollback_path(journal)
    return os.path.isfile(path) and is_outdated_rollback(_text(path), _text(journal), prepared({"plan": plan}))


def set_aside_rollback(journal: Path, plan: object) -> Path | None:
    """Renames such a rollback, and returns its new name."""
    if _has_outdated_rollback(journal, plan):
        with suppress(OSError):
            return rollback_path(journal).rename(numbered_path(rollback_path(journal)))
    return None


def rollback_problem(plan: object, journal: Path) -> str | None:
    """Returns an error message if `plan` is the rollback of a plan file that has been replaced since its run.

    A plan that is not a path is compared with the rollbacks beside the journal and in the current folder.
    """
    files = [Path(plan)] if isinstance(plan, os.PathLike) else []
    if isinstance(plan, str | bytes | Mapping):
        saved = sorted({it for folder in (journal.parent, Path()) for it in folder.glob(f"*{ROLLBACK_SUFFIX}")})
        files = [it for it in saved if _is_copy(plan, _text(it).strip())]
    for rollback in (it for it in files if it.name.endswith(ROLLBACK_SUFFIX)):
        newer = rollback.with_name(f"{rollback.name.removesuffix(ROLLBACK_SUFFIX)}.json")
        # An unfinished rollback is resumed.
        if newer.is_file() and _has_outdated_rollback(journal_of(newer), newer) and not is_unfinished_run(journal):
            return f"{rollback} undoes another plan, not {newer}; to apply it anyway, rename it"
    return None


def _is_copy(plan: object, saved: str) -> bool:
    """Returns whether a plan is this saved text, its bytes, or its parsed JSON."""
    if isinstance(plan, str | bytes):
        return plan.strip() == (saved if isinstance(plan, str) else saved.encode())
    with suppress(ValueError, RecursionError):
        return bool(plan == json.loads(saved))
    return False


def _text(path: Path) -> str:
    """Returns the text of a regular file, which is empty if it cannot be read."""
    with suppress(OSError, EOFError, UnicodeError):
        return text_of(path) if path.is_file() else ""
    return ""


def backup_path(path: Path, rollback: str) -> Path | None:
    """Returns the new name for the file at `path`, or `None` if there is no other rollback to keep."""
    try:
        if not path.is_file() or path.read_bytes().strip() == rollback.encode():
            return None
    except OSError:
        # An unreadable file is kept too.
        pass
    return numbered_path(path)


def numbered_path(path: Path) -> Path:
    """Returns the first unused name with a number: `plan.1.json` for `plan.json`."""
    numbered = (path.with_suffix(f".{number}{path.suffix}") for number in count(1))
    return next(it for it in numbered if not os.path.lexists(it))
