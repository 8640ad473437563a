"""Finds the files of a folder of topics."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from ..errors import CommandError

SUFFIXES = (".yaml", ".yml", ".json")
KUSTOMIZATION = "Kustomization"
"""The one name that kustomize reads without a suffix."""
UNMENTIONED = (".git", ".gitkeep", ".gitignore", ".DS_Store")


class Found(NamedTuple):
    """A file or a hidden folder."""

    path: Path
    is_read: bool


def files_in(flag: str, folder: Path) -> list[Found]:
    """Returns everything below a folder. Only the YAML and JSON files that are not hidden are to be read."""
    try:
        found = list(_walk(folder, {folder.resolve()}))
    except OSError as error:
        raise CommandError(f"{flag} {error.filename}: {error.strerror}") from error
    if not any(it.is_read for it in found):
        raise CommandError(f"{flag} {folder}: this folder has no YAML or JSON file")
    return found


def _walk(folder: Path, seen: set[Path]) -> Iterator[Found]:
    for path in sorted(folder.iterdir()):
        is_hidden = path.name.startswith(".")
        if path.is_dir() and not is_hidden:
            # A link may lead back to a folder that is already read.
            if (target := path.resolve()) not in seen:
                seen.add(target)
                yield from _walk(path, seen)
        elif path.name not in UNMENTIONED:
            yield Found(path, not is_hidden and (path.suffix.lower() in SUFFIXES or path.name == KUSTOMIZATION))
