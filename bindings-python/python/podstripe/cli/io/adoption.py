"""Writes the files of a recommended pod: `pods.json`, the rule in `podstripe.toml`, and broker configs."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from pathlib import Path

from ... import PlacementError, _native
from ..._atomic import replacing
from ..errors import CommandError
from ..layout.page import say
from .files import read_text
from .output import ask
from .settings import DEFAULT, read_settings

PODS = Path("pods.json")
UNCHANGED = "No file was changed"
VALUE = r"""(?:"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|\[(?:"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|#[^\n]*\n|[^\]"'#])*\]|[^\s#]+)"""
"""A TOML string, array or bare value. The core's parser checks the result of every replacement."""


@dataclass(frozen=True)
class Edit:
    """The new text of a file that exists, and a line for each value that it replaces."""

    text: str
    replaced: list[str]


def is_adopted() -> bool:
    """Returns whether the working directory already has pods."""
    return os.path.isfile(PODS) or (os.path.isfile(DEFAULT) and "pods" in read_settings(DEFAULT))


def write_choice(files: Mapping[Path, str], *, is_confirmed: bool) -> None:
    """Writes all of the files or none. It asks before it replaces pods or settings, and never replaces another file."""
    changed = {path: text for path, text in files.items() if not _has_text(path, text)}
    editors = {PODS: _edit_pods, DEFAULT: _edit_settings}
    edits = {path: edit(changed[path]) for path, edit in editors.items() if path in changed and os.path.isfile(path)}
    replaced = [line for edit in edits.values() for line in edit.replaced]
    for line in replaced:
        say(line)
    if replaced and not (is_confirmed or ask("Replace the adopted pod?", f"pass --yes to replace them. {UNCHANGED}")):
        raise CommandError(f"--write: the pod was not replaced. {UNCHANGED}")
    created: list[Path] = []
    try:
        # The edits take effect together, once every file has been written.
        with ExitStack() as stack:
            for path, text in changed.items():
                if path in edits:
                    stack.enter_context(replacing(path)).write_bytes(edits[path].text.encode())
                    continue
                path.parent.mkdir(parents=True, exist_ok=True)
                with path.open("xb") as file:
                    created.append(path)
                    file.write(text.encode())
    except OSError as error:
        for each in created:
            each.unlink()
        exists = isinstance(error, FileExistsError)
        reason = "already exists; move it away first" if exists else f"cannot be written: {error.strerror}"
        flag = "--write" if path in editors else "--write-properties"
        raise CommandError(f"{flag}: {path} {reason}. {UNCHANGED}") from error


def _has_text(path: Path, text: str) -> bool:
    with suppress(OSError):
        data = text.encode()
        return os.path.isfile(path) and path.stat().st_size == len(data) and path.read_bytes() == data
    return False


def _edit_pods(text: str) -> Edit:
    old = " ".join(read_text("--write", PODS).split())
    return Edit(text, [f"{PODS} has {old}, and the choice has {' '.join(text.split())}"])


def _edit_settings(lines: str) -> Edit:
    """Adds or replaces the settings, which are given one to a line. All other lines and all comments stay."""
    own = read_settings(DEFAULT)
    text = read_text("", DEFAULT, _native.MAX_SETTINGS_BYTES).removeprefix("\ufeff")
    newline = "\r\n" if "\r\n" in text else "\n"
    if text and not text.endswith("\n"):
        text += newline
    replaced = []
    for line in lines.removesuffix("\n").split("\n"):
        ((name, value),) = _native.parse_settings("settings", line).items()
        if name not in own:
            text += line + newline
        elif own[name] != value:
            replaced.append(f"{DEFAULT} has {name} = {own[name]}, and the choice has {value}")
            old = re.search(rf"""^[ \t]*(["']?){re.escape(name)}\1[ \t]*=[ \t]*{VALUE}""", text, re.MULTILINE)
            text = text if old is None else text[: old.start()] + line + text[old.end() :]
    with suppress(PlacementError):
        if _native.parse_settings("settings", text) == own | _native.parse_settings("settings", lines):
            return Edit(text, replaced)
    raise CommandError(f"--write: cannot edit {DEFAULT}; remove its pods and its rule, and try again. {UNCHANGED}")
