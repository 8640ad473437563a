"""The topics that a command looks at: `--topic`, `--topic-regex`, `--exclude-topic`, `--exclude-internal`."""

from __future__ import annotations

import json
import re
import signal
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from ... import Document, convert, parse
from ..errors import CommandError, only_one_of
from .options import TOPICS

REGEX_SECONDS = 2
"""The CPU time that matching all topic names may take."""


@dataclass(frozen=True)
class TopicFilter:
    """Which topics are meant, by the options."""

    topic: Sequence[str] = ()
    topic_regex: str | None = None
    exclude_topic: Sequence[str] = ()
    exclude_internal: bool = False

    @classmethod
    def taken(cls, options: dict[str, Any]) -> TopicFilter:
        """What the options say. They are taken out."""
        given = {name: options.pop(name, None) for name in TOPICS}
        only_one_of({"--topic": bool(given["topic"]), "--topic-regex": given["topic_regex"] is not None})
        return cls(**{name: value for name, value in given.items() if value})

    def __bool__(self) -> bool:
        return self != TopicFilter()

    def of(self, texts: Mapping[str, str]) -> dict[str, list[str]]:
        """The names of the topics that are meant, in each text."""
        internal = False if self.exclude_internal else None
        names = {name: _topics(text, internal) for name, text in texts.items()}
        every = {topic for topics in names.values() for topic in topics}
        for option, topics in {"--topic": self.topic, "--exclude-topic": self.exclude_topic}.items():
            if unknown := [topic for topic in topics if topic not in every]:
                raise CommandError(f"{option} {unknown[0]}: there is no such topic")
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

    def filtered(self, texts: Mapping[str, str]) -> dict[str, Document]:
        """The texts with these topics alone."""
        return {name: parse(texts[name], topics=topics) for name, topics in self.of(texts).items()}

    def _accepts(self) -> Callable[[str], bool]:
        wanted, unwanted = set(self.topic), set(self.exclude_topic)
        try:
            # The whole name, as kafka-topics --topic does it.
            matches = re.compile(self.topic_regex or ".*").fullmatch
        except (re.error, OverflowError, RecursionError, ValueError) as error:
            raise CommandError(f"--topic-regex: {error}") from error
        return lambda topic: (not wanted or topic in wanted) and topic not in unwanted and bool(matches(topic))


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


def _topics(text: str, internal: bool | None) -> list[str]:
    # Both halves of an output of --generate have the same topics.
    data = json.loads(convert(text, "topics-to-move", half="current", internal_topics=internal))
    return [topic["topic"] for topic in data["topics"]]
