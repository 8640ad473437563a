"""The file that holds the state of a run, and the lock that keeps a second driver away from it."""

from __future__ import annotations

import errno
import hashlib
import os
import secrets
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import BinaryIO

from ..._atomic import replacing
from ..._files import text_of
from .error import ExecutionError


class Journal:
    """A journal file. `text` is `None` until there is one.

    With `tolerate`, a file that cannot be read or written is reported to that function, and the journal is kept in
    memory from then on.
    """

    def __init__(self, path: Path, tolerate: Callable[[str], None] | None = None, lock: BinaryIO | None = None) -> None:
        self._lock = lock
        self.path, self._tolerate, self._is_detached = path, tolerate, False
        self.text: str | None = None
        try:
            self.text = text_of(path) if path.exists() else None
        except (OSError, EOFError, UnicodeError) as error:
            self.detach(f"cannot read {path}: {getattr(error, 'strerror', None) or error}")

    def identify(self) -> str | None:
        """Returns an id that only the holders of this journal's lock get. A copy of the folder has another."""
        if self._lock is None:
            return None
        try:
            self._lock.seek(0)
            if not (secret := self._lock.read(64)):
                self._lock.write(secret := secrets.token_hex(16).encode())
                self._lock.flush()
            return hashlib.sha256(b"%d %b" % (os.fstat(self._lock.fileno()).st_ino, secret)).hexdigest()[:16]
        except OSError:
            return None

    def store(self, text: str | None) -> None:
        """Writes the journal if it has changed."""
        if text is not None and text != self.text:
            try:
                if not self._is_detached:
                    write_durably(self.path, text)
            except ExecutionError as error:
                self.detach(str(error))
            self.text = text

    def detach(self, problem: str) -> None:
        """Stops using the file, or raises `ExecutionError` if the journal needs it."""
        if self._tolerate is None:
            raise ExecutionError(problem)
        if not self._is_detached:
            self._is_detached = True
            self._tolerate(f"{problem}; going on without this file")


def write_durably(path: Path, text: str) -> None:
    """Replaces a file so that the new content survives a power failure."""
    try:
        with replacing(path) as temporary:
            temporary.write_text(text + "\n", encoding="utf-8", newline="\n")
        if sys.platform != "win32":
            folder = os.open(path.resolve().parent, os.O_RDONLY)
            try:
                os.fsync(folder)
            finally:
                os.close(folder)
    except OSError as error:
        raise ExecutionError(f"cannot write {path}: {error.strerror}") from error


@contextmanager
def opened(path: Path, *, read_only: bool, tolerate: Callable[[str], None] | None = None) -> Iterator[Journal]:
    """Opens a journal for one driver. The system releases the lock when the process ends, however it ends."""
    if read_only:
        yield Journal(path, tolerate)
        return
    target = path.resolve()
    try:
        lock = target.with_name(f".{target.name}.lock").open("a+b")
    except OSError as error:
        journal = Journal(path, tolerate)
        journal.detach(f"cannot write {path}: {error.strerror}")
        lock = None
    if lock is None:
        yield journal
        return
    with lock:
        try:
            _acquire(lock)
        except OSError as error:
            if error.errno in (errno.EAGAIN, errno.EACCES, errno.EDEADLK):
                raise ExecutionError(f"{path} is in use by another process; wait for it, or stop it first") from error
            journal = Journal(path, tolerate)
            journal.detach(f"cannot lock {path}: {error.strerror}; keep it on a file system that supports locks")
        else:
            journal = Journal(path, tolerate, lock)
        yield journal


def _acquire(file: BinaryIO) -> None:
    if sys.platform == "win32":
        import msvcrt

        file.seek(0)
        msvcrt.locking(file.fileno(), msvcrt.LK_NBLCK, 1)
    else:
        import fcntl

        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
