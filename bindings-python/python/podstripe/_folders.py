"""Finds and reads the files of topics."""

from __future__ import annotations

from collections.abc import Iterator
from errno import ENOENT
from os import PathLike, fsdecode
from pathlib import Path
from typing import Any, NamedTuple

from ._files import YAML_SUFFIXES, encodable, text_of

SUFFIXES = (*YAML_SUFFIXES, ".json")
KUSTOMIZATION = "Kustomization"
"""The one name that kustomize reads without a suffix."""
UNMENTIONED = (".git", ".gitkeep", ".gitignore", ".DS_Store")


class Found(NamedTuple):
    """A file or a hidden folder."""

    path: Path
    is_read: bool


def files_in(folder: Path) -> list[Found]:
    """Returns everything below a folder. Only the YAML and JSON files that are not hidden are to be read."""
    found = list(_walk(folder, {folder.resolve()}))
    if not any(it.is_read for it in found):
        raise FileNotFoundError(ENOENT, "this folder has no YAML or JSON file", str(folder))
    return found


def in_folder(path: Path, text: str | None) -> dict[str, str | None]:
    """Returns a file of a folder as the core takes it. One without a text is reported as skipped."""
    return {"path_in_folder": encodable(path.as_posix()), "text": text}


def topics_of(topics: Any) -> Any:
    """Returns the `topics` of a placement with its files and folders read."""
    if isinstance(topics, PathLike) and not Path(fsdecode(topics)).is_dir():
        return text_of(topics)
    if isinstance(topics, PathLike):
        topics = [topics]
    if not isinstance(topics, list | tuple):
        return topics
    items: list[Any] = []
    for item in topics:
        if not isinstance(item, PathLike):
            items.append(item)
        elif (folder := Path(fsdecode(item))).is_dir():
            items += (in_folder(path, text_of(path) if is_read else None) for path, is_read in files_in(folder))
        else:
            items.append(text_of(item))
    return items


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
