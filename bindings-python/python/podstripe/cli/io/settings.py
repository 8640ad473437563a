"""Options that are the same in each call: environment variables, and a file `podstripe.toml`.

    pods = "pods.json"
    canary-name = "canary"
    canary-interval = 10

An option of the command line comes first, then a variable (`PODSTRIPE_CANARY_NAME`), then the file: that of the working
directory, or the one that `PODSTRIPE_CONFIG` names. Files in it are relative to it.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Collection
from itertools import pairwise
from pathlib import Path

from ... import PlacementError, _native
from ..errors import CommandError
from .files import read_text

FILES = ("command-config", "brokers", "racks", "pods")
LISTS = ("exempt-topic", "exempt-prefix", "retiring", "demoted", "ignore")
SETTINGS = tuple(_native.SETTINGS)
CONFIG = "PODSTRIPE_CONFIG"
DEFAULT = Path("podstripe.toml")
REPLACED_BY = {"--bootstrap-server": ("brokers",), "--snapshot": ("brokers", "bootstrap-server")}
"""The settings that an option on the command line replaces."""
RULE_OPTIONS = (
    *("--racks", "--pods", "--canary-name", "--canary-interval"),
    *("--rule", "--rules", "--exempt-topic", "--exempt-prefix"),
)
RULE_SWITCHES = ("--exempt-internal-topics", "--disable-rack-aware")

from_file: dict[str, str] = {}
"""The settings that come from the file. They stay out of the environment, which has the locale's encoding."""


def variable(name: str) -> str:
    """The environment variable of a setting."""
    return f"PODSTRIPE_{name.upper().replace('-', '_')}"


def config_file() -> Path | None:
    """The file with settings, if there is one."""
    named = os.environ.get(CONFIG)
    return Path(named) if named else DEFAULT if DEFAULT.is_file() else None


def reads_default_file() -> bool:
    """Returns whether commands read `podstripe.toml` in the working directory, and not another file."""
    named = os.environ.get(CONFIG)
    return not named or Path(named).resolve() == DEFAULT.resolve()


def load_settings() -> None:
    """Reads the file's settings that no variable overrides, and drops those that an option replaces."""
    if (path := config_file()) is not None:
        for name, value in read_settings(path).items():
            if variable(name) not in os.environ:
                from_file[name] = str(path.parent / _file_name(value)) if name in FILES else value
    for option, names in REPLACED_BY.items():
        if is_typed(option):
            for name in names:
                os.environ.pop(variable(name), None)
                from_file.pop(name, None)


def file_defaults() -> dict[str, object]:
    """Returns the file's settings as the defaults of a command's parameters."""
    return {name.replace("-", "_"): [value] if name in LISTS else value for name, value in from_file.items() if value}


def setting(name: str) -> str | None:
    """Returns a setting from its variable or the file, whatever the command line says."""
    return os.environ.get(variable(name)) or from_file.get(name)


def is_typed(option: str) -> bool:
    """Returns whether an option is on the command line. A setting is ignored where it does not apply."""
    return any(argument.split("=")[0] == option for argument in sys.argv)


def typed_arguments(options: Collection[str], switches: Collection[str]) -> list[str]:
    """Returns these options with their values, and these switches, as they are on the command line."""
    return [
        argument
        for before, argument in pairwise(sys.argv)
        if argument.split("=")[0] in options or before in options or argument in switches
    ]


def _file_name(name: str) -> str:
    """Returns a name that can be opened. It stands for its UTF-8 bytes if the locale cannot encode it."""
    try:
        return os.fsdecode(os.fsencode(name))
    except UnicodeEncodeError:
        return os.fsdecode(name.encode())


def read_settings(path: Path) -> dict[str, str]:
    """Returns the settings in a file, with lists as comma-separated values."""
    try:
        return _native.parse_settings("settings", read_text("", path, _native.MAX_SETTINGS_BYTES))
    except PlacementError as error:
        raise CommandError(f"{path}{str(error).removeprefix('settings')}") from None
