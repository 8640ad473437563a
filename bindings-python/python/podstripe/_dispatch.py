"""Passes the arguments of a generated function or method to the core."""

from __future__ import annotations

from collections.abc import Callable
from io import BytesIO
from os import PathLike
from typing import Any

from . import _deprecated, _native
from ._folders import topics_of
from ._loaded import Loaded
from ._place import seed_or_drawn
from ._short_forms import with_lists
from ._types import Broker, Group, Rule, Topic

PARTS = ("current", "brokers", "log_dirs", "groups", "voters", "kafka_version")
"""The arguments for which a loaded cluster can stand."""
INPUT = (str, bytes, PathLike, Loaded)
ITEMS = {"topics": Topic, "rules": Rule, "groups": Group}
"""The lists for which one item can stand."""
SEEDED = ("place", "addPartitions", "explain", "generate", "generateText")


def call(name: str, arguments: dict[str, Any]) -> Any:
    """Runs a call, on the cluster among its arguments if there is one. Any further cluster is read as a snapshot."""
    given = {key: value for key, value in arguments.items() if key not in ("self", "unlisted") and value is not None}
    if "self" in arguments:
        given = with_lists(name, given)
    request = prepared(given | arguments.get("unlisted", {}))
    if name in SEEDED:
        request["seed"] = seed_or_drawn(request.get("seed"))
        if "broker_list" in request:
            _deprecated.warn("broker_list", "broker_ids", stacklevel=3)
    if name in ("place", "explain") and "topics" in request:
        request["topics"] = topics_of(request["topics"])
    if name == "preflight" and isinstance(request.get("topics"), list | tuple):
        request["topics"] = [_planned(topic) for topic in request["topics"]]
    cluster = arguments.get("self")
    if "current" in arguments:
        # Only these functions are methods too. The others would not look at the model.
        cluster = given.get("current", given.get("brokers"))
    if not isinstance(cluster, Loaded):
        return _native.place(request) if name == "place" else _native.call(name, request)
    request = {key: value for key, value in request.items() if value is not cluster or key not in PARTS}
    return (cluster._model.place if name in ("place", "addPartitions") else cluster._model.call)(name, request)


def prepared(request: dict[str, Any]) -> dict[str, Any]:
    """Returns a request in which bytes stand for the contents of a file, and one item for a list."""
    request = request | {key: [request[key]] for key, kind in ITEMS.items() if isinstance(request.get(key), kind)}
    readers: dict[str, Callable[[Any], Any]] = {"inputs": _inputs, "brokers": _with_facts}
    return {key: readers.get(key, _opened)(value) for key, value in request.items()}


def _inputs(arguments: tuple[Any, ...]) -> list[Any]:
    """Returns the inputs of `load`. A list of texts, paths or clusters is several, and any other is decoded JSON."""
    inputs: list[Any] = []
    for each in arguments:
        is_several = isinstance(each, list | tuple) and any(isinstance(it, INPUT) for it in each)
        inputs += map(_with_facts, each if is_several else [each])
    return inputs


def _opened(value: Any) -> Any:
    return BytesIO(value) if isinstance(value, bytes | bytearray) else value


def _with_facts(value: Any) -> Any:
    """Like `_opened`, but a cluster's brokers keep its rule and marks, also in a list that was filtered or extended."""
    for end in (value[0], value[-1]) if isinstance(value, list | tuple) and value else ():
        if isinstance(end, Broker) and (facts := getattr(end, "_facts", None)):
            return {"brokers": tuple(value), **facts}
    return _opened(value)


def _planned(topic: Any) -> Any:
    """Returns a topic without its unset fields, which only apply to topics that grow."""
    if not isinstance(topic, Topic):
        return topic
    return {name: value for name in topic.__dataclass_fields__ if (value := getattr(topic, name)) is not None}
