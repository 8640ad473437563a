"""The options that name retiring and demoted brokers."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated, Any

from .options import RULES, option

Retiring = Annotated[
    list[str] | None, option("--retiring", "Brokers that get neither replicas nor leaders.", RULES, metavar="IDS")
]
Demoted = Annotated[
    list[str] | None, option("--demoted", "Brokers that lead only if no other replica can.", RULES, metavar="IDS")
]


@dataclass(frozen=True)
class MarkOptions:
    """The brokers that are out of full service, besides those that the cluster or its snapshot records."""

    retiring: Retiring = None
    demoted: Demoted = None

    def arguments(self) -> dict[str, Any]:
        """Returns those of the library's arguments `retiring` and `demoted` that are given."""
        return {name: ",".join(filter(None, ids)) for name, ids in vars(self).items() if any(ids or ())}
