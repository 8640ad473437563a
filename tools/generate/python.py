"""Generates the Python result classes and the package's export lists.

General-purpose generators do not fit: the classes have lazy rows, keep their released argument order and defaults, and
are split into modules that load on demand.
"""

from __future__ import annotations

import ast
import json
import keyword
import re
import sys
import textwrap
from collections import defaultdict
from pathlib import Path

from schemas import MARK, ROOT, Core, Schema, literals, map_values, run, target, variants, walk, without

PACKAGE = "bindings-python/python/podstripe"
OF_PLACEMENT = (
    "Exposure",
    "BrokerLoad",
    "BrokerDisk",
    "PlacementBalance",
    "ExistingTopic",
    "TopicDifference",
)
RELEASES = (ROOT / "tests/compat/releases.txt").read_text(encoding="utf-8").split()
# A class keeps the arguments of the oldest release that has it.
RELEASED: dict[str, list[str]] = {
    name: facts
    for release in reversed(RELEASES)
    for name, facts in json.loads((ROOT / f"tests/compat/releases/{release}/python.json").read_bytes()).items()
}
# The newest release has the positions of the arguments that were added since.
NEWEST: dict[str, list[str]] = json.loads((ROOT / f"tests/compat/releases/{RELEASES[-1]}/python.json").read_bytes())
# The fields that identify a row, if they are its first.
KEYS = ("name", "id", "code", "topic", "partition", "broker", "pod", "group", "what", "broker_set_id")
SCALARS = {"integer": "int", "string": "str", "boolean": "bool", "null": "None"}
# Types that are not generated. Broker and Group are also inputs, and accept more than results contain.
MAPPED = {
    "Broker": "Broker",
    "Counts": "Counts",
    "Decimal": "int",
    "ErrorDetails": "dict[str, Any]",
    "Exemptions": "Exemptions",
    "Group": "Group",
    "Percentage": "float",
    "Rule": "Rule",
    "SafeInteger": "int",
    "TopicExplanation": "ExplainedTopic",
    "UnplacedTopic": "ExplainedTopic",
}
BASES = {
    "Generated": "_WithProposed",
    "Overview": "_Text",
    "Plan": "_PlanExports",
    "Remedy": "_SnakeCaseCall",
    "RestartCheck": "_Permission",
    "SetRadius": "Radius",
    "Share": "_Fraction",
    **dict.fromkeys(("Batch", "Reassigned", "Rollback"), "WithPlan"),
}
# Public names other than results, calls, errors and inputs.
OTHER_NAMES = {
    "_clients": ["TopicPartition"],
    "_cluster": ["Cluster"],
    "_columns": ["to_columns"],
    "_folders": ["topics_in"],
    "_native": ["Placement", "Replicas", "TopicPlacement"],
    "_partitioner": ["Partitioner", "partitioner"],
    "_place": ["place_json", "place_request"],
    "_records": ["records"],
    "_results.explanation": ["FailedTopic"],
    "_table": ["LargeTable", "Table"],
    "_types": ["UNKNOWN", "Counts"],
}
# ruff removes the imports that a module does not use.
IMPORTS = """from __future__ import annotations
from dataclasses import dataclass, field
from typing import Any, Literal
from .._answer import NO_ROWS, NOT_SET, Answer, Record, Rows, with_rows
from .._keyed import with_key
from .._mixins import WithPlan, _Fraction, _Permission, _PlanExports, _SnakeCaseCall, _Text, _WithProposed
from .._pickles import former_class, with_added_fields
from .._types import UNKNOWN, Broker, Counts, Exemptions, Group, Rule, Unknown
"""


def files(core: Core) -> dict[str, str]:
    """Returns the generated files, by path."""
    homes = homes_of(core)
    modules: dict[str, str] = {}
    for name, home in homes.items():
        if home not in modules:
            modules[home] = IMPORTS + "".join(f"from .{at} import {each}\n" for each, at in homes.items() if at != home)
        modules[home] += _alias(core, name) if home == "enums" else _class(core, name)
    modules["explanation"] += 'FailedTopic = ExplainedTopic\n"""An `ExplainedTopic` that has an error."""\n'
    modules["common"] += "__getattr__ = former_class\n"
    texts = {f"_results/{home}.py": text for home, text in modules.items()}
    texts["_results/__init__.py"] = '"""The result classes. Each module loads on first use."""\n'
    exports = _exports(core) | {name: f"_results.{home}" for name, home in homes.items() if home != "enums"}
    texts["_exports.py"] = f'"""The module of each public name."""\nHOMES = {dict(sorted(exports.items()))}\n'
    texts["__init__.pyi"] = "".join(f"from .{home} import {name} as {name}\n" for name, home in exports.items()) + (
        "__all__: list[str]\n__version__: str\n\n# Deprecated names.\n"
        "PartitionMetadata = PartitionState\nTopicMetadata = TopicState\n"
    )
    return {f"{PACKAGE}/{path}": formatted(f"{PACKAGE}/{path}", text) for path, text in texts.items()}


def homes_of(core: Core) -> dict[str, str]:
    """Assigns each type to the module of the only result that uses it, or to `common`."""
    # `Placement` is a native class, which uses some of the generated ones.
    roots = [name for name in dict.fromkeys(map(target, core.calls.values())) if name not in ("", "Placement")]
    roots += ["ClusterSummary", "PartitionRow", "ReplicaRow"]
    users = defaultdict(list, {name: ["common"] for name in OF_PLACEMENT})
    for root in roots:
        for name in core.reachable(root):
            users[name].append(snake_case(root))
    homes = {name: by[0] if len(by) == 1 else "common" for name, by in users.items() if name not in MAPPED}
    return homes | {name: "enums" for name, node in core.types.items() if literals(node)}


def _exports(core: Core) -> dict[str, str]:
    """Returns the module of each public name but the results."""
    calls = set(map(snake_case, core.calls.keys() - core.requests.keys()))
    homes = dict.fromkeys(map(snake_case, core.requests), "_calls")
    for path in sorted((ROOT / PACKAGE).glob("_[a-z]*.py")):
        for node in ast.parse(path.read_bytes()).body:
            if isinstance(node, ast.FunctionDef) and node.name in calls:
                homes[node.name] = path.stem
            if isinstance(node, ast.ClassDef) and path.stem in ("_errors", "_types") and node.name[0] != "_":
                homes[node.name] = path.stem
    return homes | {name: home for home, names in OTHER_NAMES.items() for name in names}


def _alias(core: Core, name: str) -> str:
    values = [snake_case(each) if name == "RemedyCall" else each for each in literals(core.types[name])]
    return f"{name} = Literal{values}\n{_docstring(core.types[name], '')}\n"


def _class(core: Core, name: str) -> str:
    # Sizes are integers in Python, and need no second field.
    node, facts = without(core.types[name], "SafeInteger"), "\n".join(RELEASED.get(f"podstripe.{name}", ()))
    positions = {key: int(at) for key, at in re.findall(r"takes (\w+) at (\d+)", facts)}
    newest = "\n".join(NEWEST.get(f"podstripe.{name}", ()))
    order = {key: int(at) for key, at in re.findall(r"takes (\w+) at (\d+)", newest)}
    defaults = dict(re.findall(r"defaults (\w+)=(.*)", facts))
    properties = node["properties"] | (core.types["UnplacedTopic"]["properties"] if name == "ExplainedTopic" else {})
    inherited = core.types.get(BASES.get(name, ""), {}).get("properties", {})
    fields = []
    for key, schema in properties.items():
        own = snake_case(key) + "_" * keyword.iskeyword(key)
        kind, default = _type(core, schema), defaults.get(own, "")
        is_number = "Percentage" in map(target, walk(schema))
        if is_number:
            default = "field(default=NOT_SET, compare=False, repr=False)"
        elif own not in positions and key not in node.get("required", ()):
            default = "()" if "items" in schema else "None"
        elif own not in positions and facts:
            # An added field must not make its class unhashable, or shift the arguments of a subclass.
            options = ", hash=False" * kind.startswith(("dict", "Counts")) + ", kw_only=True" * (name in BASES.values())
            default = f"field(default=NOT_SET{options})" if options else "NOT_SET"
        if default == "()" and kind.startswith("Rows["):
            default = "NO_ROWS"
        elif default == "UNKNOWN":
            kind = kind.replace("None", "Unknown | None")
        elif default == "None" and not kind.endswith("None"):
            kind += " | None"
        if key not in inherited:
            line = f"    {own}: {kind}{default and ' = '}{default}\n{_docstring(schema, '    ')}"
            fields.append((order.get(own, len(order) + bool(default) + is_number), line))
    body = "".join(line for _, line in sorted(fields, key=lambda each: each[0]))
    is_result = name in (*map(target, core.calls.values()), "ClusterSummary")
    bases = ", ".join(filter(None, (BASES.get(name), "Answer" if is_result else "Record")))
    decorators = "@with_added_fields\n" + "@with_rows\n" * (": Rows[" in body)
    first = re.match(r" *(\w*)", body)
    decorators += "@with_key\n" * (not is_result and name not in BASES and first is not None and first[1] in KEYS)
    decorators += f"@dataclass(frozen=True, repr=False{'' if is_result else ', slots=True'})\n"
    return f"{decorators}class {name}({bases}):\n{_docstring(node, '    ')}\n{body}\n"


def _type(core: Core, node: Schema) -> str:
    if name := target(node):
        return MAPPED.get(name, name)
    if len(members := variants(node)) > 1:
        return " | ".join(_type(core, member) for member in members)
    if values := map_values(node):
        keys = "int" if "patternProperties" in node else target(node.get("propertyNames", {})) or "str"
        return f"dict[{keys}, {_type(core, values)}]"
    if "items" in node:
        item = _type(core, node["items"])
        is_long = "items" in node["items"] or "properties" in core.types.get(item, {})
        return f"Rows[{item}]" if is_long else f"tuple[{item}, ...]"
    return SCALARS[node["type"]]


def _docstring(node: Schema, indent: str) -> str:
    text = re.sub(r"`[a-z]\w+`", lambda name: snake_case(name[0]), node["description"]).replace("`null`", "`None`")
    text = '"""' + text.replace("\\", "\\\\") + '"""'
    return textwrap.fill(text, 120, initial_indent=indent, subsequent_indent=indent, break_on_hyphens=False) + "\n"


def snake_case(name: str) -> str:
    """Returns a name as Python spells it."""
    return re.sub("(?<!^)(?=[A-Z])", "_", name).lower()


def formatted(path: str, text: str) -> str:
    """Returns a generated module without unused imports, formatted."""
    ruff, stdin = Path(sys.executable).with_name("ruff"), f"--stdin-filename={path}"
    return run(ruff, "format", stdin, text=run(ruff, "check", "-q", "--fix-only", stdin, text=f"# {MARK}\n{text}"))
