"""The option for the default configs of new topics."""

from __future__ import annotations

from typing import Annotated

from ..errors import CommandError
from .options import option

TopicConfig = Annotated[
    list[str] | None, option("--topic-config", "Default config of new topics. Can be repeated.", metavar="NAME=VALUE")
]


def configs_of(texts: list[str] | None) -> dict[str, str]:
    """Returns the values of --topic-config by name."""
    configs: dict[str, str] = {}
    for text in texts or ():
        name, separator, value = text.partition("=")
        if not (name and separator):
            raise CommandError(f"--topic-config: expected NAME=VALUE, got {text[:60]!r}")
        if configs.setdefault(name, value) != value:
            raise CommandError(f"--topic-config: {name[:60]} is given twice, with different values")
    return configs
