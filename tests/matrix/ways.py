"""Each way of passing a source. A way is an expression that results in a cluster.

`{"$call": [name, *arguments]}` calls a function of `evaluate`, and `{"$source": true}` is the source.
"""

import json

from sources import PLAN

SOURCE = {"$source": True}
ROWS = [{"partition": it["partition"], "replicas": it["replicas"]} for it in PLAN["partitions"]]
# What a source without brokers or topics is combined with. They show no fact but ids and replicas.
BARE = {
    "brokers": json.dumps([{"id": id} for id in range(1, 7)]),
    "current": json.dumps([{"name": "orders", "partitions": ROWS}]),
}
LABELS = ("pods", "racks")
SNAPSHOT_FIELDS = {"brokers": "brokers", "current": "topics", "logDirs": "logDirs"}


def call(name, *arguments):
    return {"$call": [name, *arguments]}


def load(inputs, options=None):
    return call("load", inputs, options or {})


def companions(source, argument=None):
    """Returns the bare parts that the source lacks. Labels need brokers to apply to."""
    lacking = {name: text for name, text in BARE.items() if name not in source.arguments.split()}
    return lacking | ({"brokers": BARE["brokers"]} if argument in LABELS else {})


def forms(source):
    """Returns the forms that the source can take."""
    if not isinstance(source.content, str):
        text = json.dumps(source.content)
        # `$map` and `$undefined` stand for values that JSON cannot hold.
        return {"": SOURCE} | ({} if '"$' in text else {"as JSON, ": text})
    found = {"": SOURCE, "parsed, ": call("parse", SOURCE), "parsed as JSON, ": call("parseToText", SOURCE)}
    return found | ({"decoded, ": call("decode", SOURCE)} if is_json(source.content) else {})


def is_json(text):
    try:
        json.loads(text)
    except ValueError:
        return False
    return True


def arguments(source):
    """Returns the arguments that pass the source, for each that it can stand for."""
    return {name: companions(source, name) | {name: SOURCE} for name in source.arguments.split()}


def ways(source):
    others, found = companions(source), {}
    for form, given in forms(source).items():
        inputs = [*others.values(), given]
        merged = call("merge", inputs)
        found |= {
            f"{form}last input": load(inputs),
            f"{form}first input": load(inputs[::-1]),
            f"{form}in a list": load([inputs]),
            f"{form}beside arguments": load([given], others),
            f"{form}result of merge": load([merged]),
            f"{form}result of merge as current": load([], {"current": merged}),
        }
        for name in source.arguments.split():
            if name in LABELS and form.startswith("parsed"):
                continue
            found[f"{form}as {name}"] = load([], companions(source, name) | {name: given})
            found[f"{form}as {name} over inputs"] = load(list(companions(source, name).values()), {name: given})
            if name in SNAPSHOT_FIELDS:
                fields = {SNAPSHOT_FIELDS[key]: it for key, it in (others | {name: given}).items()}
                found[f"{form}snapshot of {name}"] = load([call("snapshot", fields)])
    whole = found["last input"]
    found |= {"copied": call("copy", whole), "saved": load([call("toJson", whole)]), "loaded again": load([whole])}
    found["saved and parsed"] = load([call("parse", call("toJson", whole))])
    found["rewritten"] = load([call("snapshot", {"snapshot": call("toJson", whole)})])
    bare = call("toJson", load([], BARE))
    for field in source.snapshot_fields.split():
        found[f"added to a snapshot as {field}"] = load([call("snapshot", {"snapshot": bare, field: SOURCE})])
    if source.format and source.content.startswith(
        ("ID ", "Topic:", "Querying", "Dynamic", "All", "ClusterId", "Metadata")
    ):
        pasted = "".join(f"{text}\n" for text in [*others.values(), source.content])
        found |= {"pasted with others": load([pasted]), "pasted, as current": load([], {"current": pasted})}
        found["pasted, as brokers"] = load([], {"brokers": pasted})
    return found
