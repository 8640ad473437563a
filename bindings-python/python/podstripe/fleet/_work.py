"""The rows of all clusters: what is in the journal already, and tasks for what is not."""

from __future__ import annotations

import gzip
from collections.abc import Callable, Iterator, Mapping, Sequence
from io import BytesIO
from typing import Any

from .._files import GZIP, text_of
from ._columns import Row
from ._engines import Engine
from ._journal import Journal, key_of
from ._snapshots import SnapshotFile, read_bytes, read_unchanged
from ._task import Done, Task, failed, lost, run

Progress = Callable[[int, int], None]

AHEAD = 2
"""Tasks that are given to an engine for each that it can run: enough to keep it busy, and few files in memory."""

Wanted = tuple[Mapping[str, Any], str]
"""A choice, and the key of its row."""


class Work:
    """All that is to be done, and what came of it."""

    def __init__(
        self,
        files: Sequence[SnapshotFile],
        plans: Mapping[str, SnapshotFile],
        choices: Sequence[Mapping[str, Any]],
        options: Mapping[str, Any],
        journal: Journal,
    ) -> None:
        self._files, self._plans, self._journal = files, plans, journal
        self._choices, self._options = choices, options
        self._judged = _rules(choices)
        self._keys: dict[str, list[str]] = {}
        self._passing: dict[str, Row] = {}
        """Rows that another run should try again, so that they are in no journal."""
        self.computed = 0
        self._reused = 0

    def do(self, engine: Engine, progress: Progress | None) -> None:
        """Compute what is missing."""
        slots = engine.slots()
        tasks = self._tasks(-(-AHEAD * slots // len(self._files)), packs=not engine.shares_files)
        rows = len(self._files) * len(self._choices)
        rows += len(self._judged) * sum(file.name in self._plans for file in self._files)
        running: dict[Any, Task] = {}
        while True:
            while len(running) < AHEAD * slots and (task := next(tasks, None)):
                running[engine.submit(run, task)] = task
            if progress is not None:
                progress(self.computed + self._reused, rows)
            if not running:
                return
            for submitted in engine.first_done(running):
                task = running.pop(submitted)
                try:
                    done = engine.result(submitted)
                except Exception as error:
                    done = lost(task, error)
                self._take(task, done)

    def rows(self) -> Iterator[Row]:
        """All rows, by cluster and in the order of the choices."""
        for file in self._files:
            for key in self._keys[file.path]:
                row = self._passing.get(file.path + key) or self._journal[key]
                yield {**row, "cluster": file.name}

    def _take(self, task: Task, done: Done) -> None:
        for key, row in zip(task.keys, done.rows, strict=True):
            self.computed += 1
            if done.is_final:
                self._journal.add(key, row)
            else:
                self._passing[task.path + key] = row

    def _tasks(self, parts: int, *, packs: bool) -> Iterator[Task]:
        """The largest files first, so that none of them is left for the end; a small fleet in several parts each."""
        for file in sorted(self._files, key=lambda file: -file.size):
            try:
                digest = file.digest()
            except Exception as error:
                # The worker will see the same, and say so in the rows.
                digest = f"{type(error).__name__}: {error}"
            keys = self._keys[file.path] = []
            content = None
            # A plan that cannot be read must not keep the others from being answered.
            for wanted in (self._of_choices(digest), self._of_plan(file, digest)):
                missing = [
                    (choice, key)
                    for choice, key in wanted
                    if key not in self._journal and file.path + key not in self._passing
                ]
                keys += [key for _, key in wanted]
                self._reused += len(wanted) - len(missing)
                if missing and packs and not file.is_remote and content is None:
                    content = _packed(file.path, digest)
                size = -(-len(missing) // parts) or 1
                for at in range(0, len(missing), size):
                    choices, names = zip(*missing[at : at + size], strict=True)
                    yield Task(file.path, content, choices, names, self._options, digest)

    def _of_choices(self, digest: str) -> list[Wanted]:
        return [(choice, key_of(digest, choice, self._options)) for choice in self._choices]

    def _of_plan(self, file: SnapshotFile, digest: str) -> list[Wanted]:
        """The plan that the cluster has of its own, under each rule and pod that are asked for."""
        if (plan := self._plans.get(file.name)) is None:
            return []
        try:
            text = text_of(BytesIO(read_bytes(plan.path)))
        except (OSError, EOFError, UnicodeDecodeError) as error:
            wanted: list[Wanted] = [({**rule, "plan": ""}, key_of(digest, rule, None)) for rule in self._judged]
            for choice, key in wanted:
                self._passing[file.path + key] = failed(choice, "UNREADABLE", f"the plan cannot be read: {error}")
            return wanted
        return [({**rule, "plan": text}, key_of(digest, rule, text, self._options)) for rule in self._judged]


def _rules(choices: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """The intervals and pod sizes of choices, each pair once."""
    rules: list[dict[str, Any]] = []
    for choice in choices:
        rule = {name: choice[name] for name in ("interval", "pod_size") if name in choice}
        if rule not in rules:
            rules.append(rule)
    return rules


def _packed(path: str, digest: str) -> bytes | None:
    """A file as it is sent; nothing of one that cannot be read, which the worker will find too."""
    try:
        content = read_unchanged(path, digest)
    except OSError:
        return None
    return content if content.startswith(GZIP) else gzip.compress(content, 1, mtime=0)
