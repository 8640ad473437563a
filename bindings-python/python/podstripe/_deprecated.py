"""Names and call forms of earlier releases. See CHANGELOG.md."""

from __future__ import annotations

import functools
import re
import warnings
from typing import Any

RENAMED = {"TopicMetadata": "TopicState", "PartitionMetadata": "PartitionState"}
"""Former class names."""


def warn(old: str, new: str, *, stacklevel: int) -> None:
    """Warns about a former name. `stacklevel` counts from the caller of this function."""
    warnings.warn(f"{old} is deprecated; use {new}", DeprecationWarning, stacklevel=stacklevel + 1)


def alias(name: str, current: Any) -> object:
    """Returns the class for a former name, given the class that replaced it."""
    warn(f"podstripe.{name}", RENAMED[name], stacklevel=3)
    return _partition_metadata(current) if name == "PartitionMetadata" else current


@functools.cache
def _partition_metadata(state: type) -> type:
    """Returns a stand-in for `PartitionState`. A plain alias would swap `leader` and `replicas` given by position."""

    class Alias(type):
        def __instancecheck__(cls, instance: object) -> bool:
            return isinstance(instance, state)

        def __call__(cls, partition: int, leader: int | None, replicas: tuple[int, ...], isr: tuple[int, ...]) -> Any:
            return state(partition=partition, leader=leader, replicas=replicas, isr=isr)

    return Alias("PartitionMetadata", (state,), {"__match_args__": ("partition", "leader", "replicas", "isr")})


def snake_case(name: str) -> str:
    """Converts a JSON field name to its Python spelling."""
    return re.sub("[A-Z]", lambda letter: f"_{letter[0].lower()}", name)


class Numbers(dict[str, int]):
    """A dictionary with snake_case keys that can also be looked up in camelCase."""

    def __getitem__(self, key: str) -> int:
        return super().__getitem__(snake_case(key))

    def __contains__(self, key: object) -> bool:
        return isinstance(key, str) and super().__contains__(snake_case(key))

    def get(self, key: str, default: Any = None) -> Any:
        """Returns the number with either spelling of the name, or `default`."""
        return super().get(snake_case(key), default)
