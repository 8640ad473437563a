"""The snapshots of a fleet: a folder, a pattern, or the same in any store that fsspec knows."""

from __future__ import annotations

import glob
import os
import re
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from hashlib import blake2b
from pathlib import Path, PurePosixPath
from typing import Any

from .._cluster import Cluster
from .._files import MOST

Source = str | os.PathLike[str]
Sources = Source | Cluster | Sequence[Source | Cluster] | Mapping[str, Cluster]


@dataclass(frozen=True, slots=True)
class SnapshotFile:
    """A file of a cluster. `name` is the cluster's."""

    name: str
    path: str
    size: int

    @property
    def is_remote(self) -> bool:
        """Whether every worker can read it by itself."""
        return "://" in self.path

    def digest(self) -> str:
        """What tells its content from any other: a hash, or what its store says of it."""
        return digest_of(self.path, b"" if self.is_remote else read_bytes(self.path))


def digest_of(path: str, content: bytes) -> str:
    """Returns the hash of a local file's content, or the current version of a file in a store."""
    if "://" not in path:
        return blake2b(content, digest_size=16).hexdigest()
    files, inner = _store(path)
    files.invalidate_cache(inner)
    return str(files.ukey(inner))


def read_unchanged(path: str, digest: str) -> bytes:
    """Reads a file, and fails if it no longer has the digest that its rows are recorded under."""
    content = read_bytes(path)
    if digest_of(path, content) != digest:
        raise OSError("the file changed while it was being read; run again")
    return content


def read_bytes(path: str) -> bytes:
    """The content of a file, up to the length that the core refuses."""
    if "://" in path:
        files, inner = _store(path)
        opened = files.open(inner, "rb")
    else:
        opened = open(path, "rb")  # noqa: SIM115  # It is closed below, as that of a store is.
    with opened as file:
        content: bytes = file.read(MOST)
    return content


def with_clusters_saved(sources: Sources, folder: Path, *, but: Collection[str]) -> list[SnapshotFile]:
    """Like `find_snapshots`, and saves loaded clusters in `folder`. Each is named by its key, id or position."""
    given = [sources] if isinstance(sources, str | os.PathLike | Cluster) else sources
    files: list[SnapshotFile] = []
    paths = []
    for key, source in given.items() if isinstance(given, Mapping) else enumerate(given, 1):
        if isinstance(source, Cluster):
            name = key if isinstance(key, str) else source.summary.cluster_id or f"cluster-{key}"
            if any(file.name == name for file in files):
                name = f"{name}-{key}"
            path = folder / f"{len(files)}.json"
            files.append(SnapshotFile(name, str(path), path.write_bytes(source.to_json().encode())))
        elif isinstance(key, str):
            raise TypeError(f"snapshots[{key!r}]: expected a Cluster, got {type(source).__name__}")
        else:
            paths.append(source)
    return sorted(files + (find_snapshots(paths, but=but) if paths or not files else []), key=lambda file: file.name)


def find_snapshots(sources: Source | Sequence[Source], *, but: Collection[str] = ()) -> list[SnapshotFile]:
    """The files of folders, patterns and URLs, by their clusters' names. Hidden files are left out, and those in
    `but`."""
    left_out = {os.path.abspath(path) for path in but}
    given = [sources] if isinstance(sources, str | os.PathLike) else sources
    found: dict[str, SnapshotFile] = {}
    for source in [os.fspath(source) for source in given]:
        every = _stored(source) if "://" in source else _local(source)
        files = [file for file in every if file.path not in left_out]
        if not files:
            raise FileNotFoundError(2, "no snapshots found", source)
        found |= {file.path: file for file in files if not _is_hidden(file.name)}
    if not found:
        raise ValueError("snapshots: expected a folder, a pattern or files, got none")
    files = _told_apart(list(found.values()))
    names = Counter(_short(file.name) for file in files)
    # Two files that differ in their endings alone keep them.
    named = [replace(file, name=_short(file.name)) if names[_short(file.name)] == 1 else file for file in files]
    return sorted(named, key=lambda file: (file.name, file.path))


def _told_apart(files: list[SnapshotFile]) -> list[SnapshotFile]:
    """Files of one name get those of their folders too: `eu/today.json` and `us/today.json`."""
    names = Counter(file.name for file in files)
    if len(names) == len(files):
        return files
    longer = [_with_folder(file) if names[file.name] > 1 else file for file in files]
    return files if longer == files else _told_apart(longer)


def _with_folder(file: SnapshotFile) -> SnapshotFile:
    parts = Path(file.path).parts
    return replace(file, name="/".join(parts[-1 - len(PurePosixPath(file.name).parts) :]))


def _is_hidden(name: str) -> bool:
    return any(part.startswith(".") for part in name.split("/"))


def _short(name: str) -> str:
    """A file's name without its ending: `eu/payments.json.gz` is `eu/payments`."""
    return str(PurePosixPath(name.removesuffix(".gz")).with_suffix(""))


def _local(source: str) -> Iterator[SnapshotFile]:
    """Files of this machine. Their names begin behind the folder, or where the pattern has its first wildcard."""
    if os.path.isdir(source):
        root, paths = Path(source), glob.glob(os.path.join(glob.escape(source), "**"), recursive=True)
    else:
        # A file may have a name that looks like a pattern.
        root, paths = Path(_root(source)), [source] if os.path.isfile(source) else glob.glob(source, recursive=True)
    for path in paths:
        if os.path.isfile(path):
            name = Path(path).relative_to(root).as_posix()
            yield SnapshotFile(name, os.path.abspath(path), os.path.getsize(path))


def _stored(source: str) -> Iterator[SnapshotFile]:
    """The same in a store."""
    files, path = _store(source)
    is_folder = not glob.has_magic(path) and files.isdir(path)
    found = files.find(path, detail=True) if is_folder else files.glob(path, detail=True)
    root = path if is_folder else _root(path)
    for name, info in found.items():
        if info["type"] == "file":
            inner = name.removeprefix(root).lstrip("/")
            yield SnapshotFile(inner, files.unstrip_protocol(name), info["size"] or 0)


def _root(pattern: str) -> str:
    """The folder before the first wildcard: `a/*/b.json` names `x/b`."""
    fixed = pattern[: match.start()] if (match := re.search(r"[*?\[]", pattern)) else pattern
    return os.path.dirname(fixed)


def _store(url: str) -> tuple[Any, str]:
    """The file system of a URL, and the path there."""
    try:
        from fsspec.core import url_to_fs
    except ModuleNotFoundError as missing:
        raise ModuleNotFoundError(f"{url}: URLs need the package fsspec: pip install fsspec") from missing
    store, path = url_to_fs(url)
    return store, path
