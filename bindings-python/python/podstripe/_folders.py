"""Finds and reads the files of topics."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from errno import ENOENT
from os import PathLike, fsdecode
from os.path import abspath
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
    is_ignored: bool = False


def files_in(folder: Path, ignore: Iterable[str] = ()) -> list[Found]:
    """Returns everything below a folder. Only the YAML and JSON files that are not hidden or ignored are to be read."""
    found = list(_walk(folder, {folder.resolve()}))
    if not any(it.is_read for it in found):
        raise FileNotFoundError(ENOENT, "this folder has no YAML or JSON file", str(folder))
    # An empty pattern, as from an unset variable, matches nothing.
    patterns = [pattern for pattern in ignore if Path(pattern).parts]
    return [Found(it.path, False, True) if _matches(it.path, folder, patterns) else it for it in found]


def _matches(path: Path, folder: Path, patterns: list[str]) -> bool:
    """Returns whether a pattern matches the end of a file's path, or that of a subfolder which holds it."""
    candidates = [path, *(parent for parent in path.parents if folder in parent.parents)]
    # The pattern may be absolute, or spell the folder as it was given.
    candidates += [Path(abspath(candidate)) for candidate in candidates]
    return any(candidate.match(pattern) for candidate in candidates for pattern in patterns)


def topics_in(folder: str | PathLike[str], *, ignore: str | Iterable[str] = ()) -> list[Any]:
    """Reads a folder of topics files for `place` or `explain`, without the files that you know to have no topics.

    To read a whole folder, pass its `Path` to those calls instead.

    Args:
        folder: The folder, whose subfolders are read too.
        ignore: Names of files or subfolders, such as `catalog.yaml`, `docs` or `*.schema.json`. Each is compared
            with the end of a path. A note of the result lists the ignored files.

    Raises:
        OSError: If the folder cannot be read, or has no YAML or JSON file.
    """
    found = files_in(Path(fsdecode(folder)), [ignore] if isinstance(ignore, str) else ignore)
    return [in_folder(it, text_of(it.path) if it.is_read else None) for it in found]


def in_folder(file: Found, text: str | None) -> dict[str, str | None]:
    """Returns a file of a folder as the core takes it. One without a text is reported as skipped."""
    # An ignored file counts as empty, so that a kustomization may include it.
    return {"path_in_folder": encodable(file.path.as_posix()), "text": "" if file.is_ignored else text}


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
        elif Path(fsdecode(item)).is_dir():
            items += topics_in(item)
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
