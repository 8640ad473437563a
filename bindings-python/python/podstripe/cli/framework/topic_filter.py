"""Selects the topics that a command reads or plans."""

from __future__ import annotations

import json
import re
import signal
import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import Annotated, Any

from ... import PlacementError, convert, parse
from ..errors import CommandError, only_one_of
from .completion import topic_names
from .options import FILTERS, option

REGEX_SECONDS = 2
"""The CPU time that matching all topic names may take."""


Topics = Annotated[list[str] | None, topic_names("--topic", "Include only this topic. Can be repeated.", FILTERS)]
ExcludeInternal = Annotated[
    bool, option("--exclude-internal", "Exclude Kafka's internal topics, such as __consumer_offsets.", FILTERS)
]


@dataclass(frozen=True)
class TopicFilter:
    """The options that select topics."""

    topic: Topics = None
    topic_regex: Annotated[
        str | None, option("--topic-regex", "Include only topics whose full name matches.", FILTERS, metavar="REGEX")
    ] = None
    exclude_topic: Annotated[
        list[str] | None, topic_names("--exclude-topic", "Exclude this topic. Can be repeated.", FILTERS)
    ] = None
    exclude_internal: ExcludeInternal = False

    def __post_init__(self) -> None:
        only_one_of({"--topic": bool(self.topic), "--topic-regex": self.topic_regex is not None})

    def __bool__(self) -> bool:
        return any(vars(self).values())

    def names(self, texts: Mapping[str, Any]) -> dict[str, list[str]]:
        """Returns the names of the selected topics in each input."""
        internal = False if self.exclude_internal else None
        names = {name: _topics(text, internal) for name, text in texts.items()}
        every = {topic for topics in names.values() for topic in topics}
        for flag, topics in {"--topic": self.topic, "--exclude-topic": self.exclude_topic}.items():
            if unknown := [topic for topic in topics or () if topic not in every]:
                raise CommandError(f"{flag} {unknown[0]}: there is no such topic")
        accepts = self._accepts()
        with _time_limit():
            found = {name: [topic for topic in topics if accepts(topic)] for name, topics in names.items()}
        if not any(found.values()):
            what = (
                f"--topic-regex: no topic matches {self.topic_regex!r}"
                if self.topic_regex
                else "the filters exclude every topic"
            )
            raise CommandError(what)
        return found

    def naming(self, plan: str | None) -> str | None:
        """Returns a --replica-assignment value as a plan for the only --topic, and any other plan as it is."""
        names = self.topic or []
        if plan is None or len(names) != 1 or "{" in plan:
            return plan
        # The reader of the plan reports any error.
        with suppress(PlacementError):
            return convert(plan, "reassignment", format="replica-assignment", topic=names[0])
        return plan

    def filtered(self, texts: Mapping[str, Any]) -> dict[str, Any]:
        """Returns the inputs with only the selected topics."""
        if not self:
            return dict(texts)
        return {
            name: _own_part(texts[name], set(topics)) or parse(texts[name], topics=topics)
            for name, topics in self.names(texts).items()
        }

    def _accepts(self) -> Callable[[str], bool]:
        wanted, unwanted = set(self.topic or ()), set(self.exclude_topic or ())
        try:
            # The whole name, as kafka-topics --topic does it.
            matches = re.compile(self.topic_regex or ".*").fullmatch
        except (re.error, OverflowError, RecursionError, ValueError) as error:
            raise CommandError(f"--topic-regex: {error}") from error
        return lambda topic: (not wanted or topic in wanted) and topic not in unwanted and bool(matches(topic))


def _own_part(text: object, topics: set[str]) -> str | None:
    """Filters a saved plan or a placement, whose details `parse` would drop. Returns `None` for any other input."""
    if not (topics and isinstance(text, str) and ('"podstripePlan"' in text or '"seed"' in text)):
        return None
    try:
        data = json.loads(text.removeprefix("\ufeff"))
        if "podstripePlan" not in data and "seed" not in data:
            return None
        field, name = ("partitions", "topic") if "podstripePlan" in data else ("topics", "name")
        data[field] = [row for row in data[field] if row[name] in topics]
        if configs := data.get("topicConfigs"):
            data["topicConfigs"] = {topic: configs[topic] for topic in configs if topic in topics}
    except (ValueError, KeyError, TypeError):
        return None
    return json.dumps(data)


@contextmanager
def _time_limit() -> Iterator[None]:
    """Stops a pattern that backtracks exponentially. Windows has no such timer."""
    if sys.platform == "win32":
        yield
        return

    def stop(*_: object) -> None:
        raise CommandError("--topic-regex: the pattern is too slow; avoid nested repetition such as (a+)+")

    previous = signal.signal(signal.SIGVTALRM, stop)
    signal.setitimer(signal.ITIMER_VIRTUAL, REGEX_SECONDS)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        signal.signal(signal.SIGVTALRM, previous)


def _topics(text: Any, internal: bool | None) -> list[str]:
    # Both halves of an output of --generate have the same topics.
    data = json.loads(convert(text, "topics-to-move", half="current", internal_topics=internal))
    return [topic["topic"] for topic in data["topics"]]
