"""Saves the rollback of a run next to its journal."""

from __future__ import annotations

from pathlib import Path

from ..._file_names import backup_path, rollback_path
from .error import ExecutionError
from .journal import write_durably


def save_rollback(journal: Path, rollback: str) -> None:
    """Writes the rollback. That of an earlier run gets a number instead of being replaced."""
    path = rollback_path(journal)
    if backup := backup_path(path, rollback):
        try:
            path.rename(backup)
        except OSError as error:
            raise ExecutionError(f"cannot rename {path} to {backup}: {error.strerror}") from error
    write_durably(path, rollback)
