"""What both clients have in common: the parts of a snapshot, and a note of what could not be read."""

from __future__ import annotations

import json
from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Mapping
from concurrent.futures import Future
from threading import Thread
from typing import Any, ParamSpec, TypeVar

from .._reads import TOPIC_CONFIGS

Answer = TypeVar("Answer")
Params = ParamSpec("Params")

RESTRICTED = "not authorized to describe all topics"


def within(seconds: float, job: Callable[[], Answer]) -> Answer:
    """Runs a job in a thread that ends with the process, because the client has no overall timeout."""
    result: Future[Answer] = Future()

    def work() -> None:
        try:
            result.set_result(job())
        except BaseException as error:
            result.set_exception(error)

    Thread(target=work, daemon=True).start()
    return result.result(seconds)


def write_rates_in(snapshot: str) -> list[dict[str, Any]] | None:
    """Returns the write rates of a snapshot. Most have none, and are not parsed."""
    rates: list[dict[str, Any]] | None = json.loads(snapshot).get("writeRates") if '"writeRates"' in snapshot else None
    return rates


class Reader(ABC):
    """Reads the parts of a cluster, each as fields of the core's request `snapshot`."""

    refusals: tuple[type[Exception], ...]
    """The errors that say that a single question is not answered: no right to ask it, or a broker that is too old."""

    def __init__(self) -> None:
        self.unknown: list[dict[str, str]] = []
        self.should_retry = False
        """Whether a transient error left something unknown."""
        self.configs: Collection[str] | None = TOPIC_CONFIGS
        """The topic configs to read, or `None` for all."""

    def ask(
        self, what: str | None, call: Callable[Params, Answer], *arguments: Params.args, **options: Params.kwargs
    ) -> Answer | None:
        """The answer, or `None` with a note that `what` is unknown."""
        try:
            return call(*arguments, **options)
        except Exception as error:
            if not (isinstance(error, self.refusals) or self.is_transient(error)):
                raise
            self.should_retry |= self.is_transient(error)
            if what is not None:
                self.lacks(what, self.reason(error))
            return None

    @abstractmethod
    def is_transient(self, error: Exception) -> bool:
        """Returns whether a retry may succeed."""

    def reason(self, error: Exception) -> str:
        """An error in a few words."""
        return str(error)

    def lacks(self, what: str, why: str) -> None:
        """Note that something is unknown."""
        self.unknown.append({"what": what, "why": why})

    def shows_no_topics(self, group: str, state: str) -> None:
        """Note that a group has members, but does not say what they read."""
        self.lacks("groups", f"{group} does not show its topics in state {state}")

    @abstractmethod
    def brokers(self) -> dict[str, Any]:
        """The cluster's id, its brokers and their release."""

    @abstractmethod
    def topics(self) -> dict[str, Any]:
        """The topics with configs and reassignments in flight."""

    @abstractmethod
    def rule(self, facts: Mapping[str, Any]) -> dict[str, Any]:
        """The rule topic or why it cannot be read, and nothing if it does not exist. `facts` are the other parts."""

    @property
    def is_restricted(self) -> bool:
        """Whether topics may exist whose names this user does not even see."""
        return any(fact["what"] == "hiddenTopics" for fact in self.unknown)

    @abstractmethod
    def log_dirs(self) -> dict[str, Any]:
        """The log directories with the sizes of replicas."""

    @abstractmethod
    def empty_log_dirs(self) -> dict[str, Any]:
        """The log directories alone, which say whether a broker is cordoned."""

    @abstractmethod
    def log_readings(self, seconds: float, warn: Callable[[str], None]) -> list[dict[str, Any]]:
        """Watches the logs for so long, and returns the readings from which write rates are derived."""

    @abstractmethod
    def groups(self) -> dict[str, Any]:
        """The groups that have members, and the topics that they read."""
