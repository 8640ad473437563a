"""Writes files atomically: a failed or killed write leaves the old content in place."""

from __future__ import annotations

import errno
import os
import stat
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path


@contextmanager
def replacing(path: Path) -> Iterator[Path]:
    """Yields a temporary file that replaces `path` if the block succeeds.

    Symbolic links are followed and permissions are kept. Devices and pipes cannot be replaced, so they are yielded as
    they are.
    """
    old = path.stat() if path.exists() else None
    is_descriptor = os.path.abspath(path).startswith(("/dev/std", "/dev/fd/", "/proc/"))
    if is_descriptor or (old is not None and not stat.S_ISREG(old.st_mode)):
        yield path
        return
    if old is not None and not os.access(path, os.W_OK):
        raise PermissionError(errno.EACCES, os.strerror(errno.EACCES), str(path))
    target = Path(os.path.realpath(path))
    temporary = target.with_name(f".podstripe-{os.urandom(8).hex()}.tmp")
    temporary.touch(0o666 if old is None else 0o600, exist_ok=False)
    try:
        yield temporary
        with temporary.open("r+b") as file:
            os.fsync(file.fileno())
        if old is not None:
            if hasattr(os, "chown"):
                # Only root may keep another user's ownership, but any member may keep the group.
                with suppress(OSError):
                    os.chown(temporary, -1, old.st_gid)
                    os.chown(temporary, old.st_uid, -1)
            temporary.chmod(stat.S_IMODE(old.st_mode))
        temporary.replace(target)
    finally:
        temporary.unlink(missing_ok=True)
