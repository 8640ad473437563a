"""Runs an expression of `ways` in Python."""

import json
import pickle
import re
from types import SimpleNamespace

import podstripe
from podstripe import _native


def snake_case(options):
    return {re.sub("[A-Z]", lambda it: f"_{it[0].lower()}", name): value for name, value in options.items()}


FUNCTIONS = {
    "load": lambda inputs, options: podstripe.load(*inputs, **snake_case(options)),
    "parse": podstripe.parse,
    "parseToText": lambda text: podstripe.parse(text).to_json(),
    "decode": json.loads,
    "merge": podstripe.merge,
    "snapshot": lambda request: _native.call("snapshot", request),
    "toJson": lambda cluster: cluster.to_json(),
    "copy": lambda cluster: pickle.loads(pickle.dumps(cluster)),
}


def evaluate(value, source):
    """Also restores the values that JSON lacks in a client's result."""
    match value:
        case {"$call": [name, *arguments]}:
            return FUNCTIONS[name](*evaluate(arguments, source))
        case {"$source": _}:
            return evaluate(source, None)
        case {"$object": attributes}:
            return SimpleNamespace(**evaluate(attributes, source))
        case {"$map": pairs}:
            return dict(evaluate(pairs, source))
        case {"$bigint": digits}:
            return int(digits)
        case {"$undefined": _}:
            return None
        case dict():
            return {name: evaluate(item, source) for name, item in value.items()}
        case list():
            return [evaluate(item, source) for item in value]
    return value


def observe(way, source):
    try:
        cluster = evaluate(way, source)
    except podstripe.PlacementError as error:
        return {"error": str(error)}
    return {"snapshot": json.loads(cluster.to_json()), "notes": [note.code for note in cluster.notes]}
