"""The environment variables through which kafka-python gets Kerberos and AWS credentials.

They are set for this process only. The user's commands get the original values, so that they keep their own identity.
"""

from __future__ import annotations

import os

_originals: dict[str, str | None] = {}


def override(name: str, value: str | None) -> None:
    """Sets a variable, or removes it if the value is `None`."""
    _originals.setdefault(name, os.environ.get(name))
    if value is None:
        os.environ.pop(name, None)
    else:
        os.environ[name] = value


def user_environment() -> dict[str, str]:
    """Returns the environment without any override."""
    return {name: value for name, value in {**os.environ, **_originals}.items() if value is not None}
