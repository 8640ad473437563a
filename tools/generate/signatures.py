"""Generates the Python functions and the methods of `Cluster` from the requests that the core declares."""

from __future__ import annotations

import json
import re
import textwrap
import tomllib
from collections.abc import Collection
from dataclasses import replace
from pathlib import Path

from declared import SETTINGS, Field, by_position, item_forms, leading_ids, methods, requests
from python import PACKAGE, formatted, homes_of, snake_case
from schemas import ROOT, Core, target

DOCSTRINGS = tomllib.loads(Path(__file__).with_name("docstrings.toml").read_text(encoding="utf-8"))
RELEASED: dict[str, list[str]] = json.loads((ROOT / "tests/compat/releases/d68981f1/python.json").read_bytes())
# These were released with `**options`, so the core also takes their keywords in camelCase and rejects unknown ones.
OPEN_ENDED = {
    *("isolate", "drain", "fill", "fix", "change_replication_factor", "rebalance", "balance_leaders"),
    *("generate", "generate_text"),
}
# ruff removes the imports that a module does not use.
IMPORTS = """from __future__ import annotations
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, Literal, Never
from . import _native
from ._dispatch import call, prepared
from ._loaded import Loaded
from ._short_forms import with_lists
{cluster}
if TYPE_CHECKING:
    from ._native import Placement
    from ._types import Exemptions, PartitionLog
    from .typing import (Algorithm, BrokerOrder, BrokersLike, CanaryLike, CurrentLike, GroupsLike, Half, IdsLike,
        LogDirsLike, NamesLike, NewTopicsLike, PlanLike, RulesLike, Spread, TextLike, TopicsLike)
"""


def files(core: Core, calls: Collection[str]) -> dict[str, str]:
    """Returns the generated files, by path. Only `calls` get a function."""
    results = "".join(
        f"    from ._results.{home} import {name}\n" for name, home in homes_of(core).items() if home != "enums"
    )
    functions = "".join(_function(core, call, fields) for call, fields in requests(core).items() if call in calls)
    members = "".join(_method(core, call, fields) for call, fields in methods(core).items())
    forms = {call: {snake_case(name): form for name, form in own.items()} for call, own in item_forms(core).items()}
    texts = {
        "_item_forms.py": '"""By call, the lists for which one item can stand, and the form of that item."""\n'
        + f"ITEM_FORMS = {forms}\n",
        "_calls.py": '"""`load`, and the functions that take a cluster in pieces."""\n'
        + f"{IMPORTS.format(cluster='from ._cluster import Cluster')}{results}{functions}",
        "_methods.py": f'"""The reports and planners of `Cluster`."""\n{IMPORTS.format(cluster="")}{results}'
        + f'class Methods(Loaded):\n    """The reports and planners of a loaded cluster."""\n{members}',
    }
    return {f"{PACKAGE}/{path}": formatted(f"{PACKAGE}/{path}", text) for path, text in texts.items()}


def _function(core: Core, call: str, fields: list[Field]) -> str:
    name = snake_case(call)
    docstring = _docstring(name, fields, "    ", has_example=True)
    if call == "load":
        inputs, *options = fields
        parameters = ", ".join([f"*inputs: {inputs.python}", *map(_keyword, map(_or_item, options))])
        body = 'return Cluster(_native.Model(prepared(with_lists("load", locals()))))'
        return f"def load({parameters}) -> Cluster:\n{docstring}    {body}\n"
    released = dict(re.findall(r"takes (\w+) at (\d+)", "\n".join(RELEASED.get(f"podstripe.{name}", ()))))
    first = [field for field in fields if snake_case(field.name) in released]
    first.sort(key=lambda field: released[snake_case(field.name)])
    parameters = _parameters(fields, first or [field for field in fields if field.is_required])
    parameters += ", **unlisted: Never" * (name in OPEN_ENDED)
    return _definition(core, call, parameters, docstring, "")


def _method(core: Core, call: str, fields: list[Field]) -> str:
    fields = [_or_item(field) for field in fields]
    parameters = _parameters(fields, by_position(fields) or leading_ids(fields), "None")
    docstring = _docstring(snake_case(call), fields, "        ", has_example=False)
    return _definition(core, call, f"self, {parameters}", docstring, "    ")


def _or_item(field: Field) -> Field:
    """Returns a field whose type also admits one item in place of a list."""
    item = SETTINGS["items"].get(field.kind, {}).get("python")
    return replace(field, python=f"{field.python} | {item}") if item else field


def _definition(core: Core, call: str, parameters: str, docstring: str, indent: str) -> str:
    result = target(core.calls["place" if call == "addPartitions" else call]) or "str"
    return (
        f"{indent}def {snake_case(call)}({parameters}) -> {result}:\n{docstring}"
        f'{indent}    result: {result} = call("{call}", locals())\n{indent}    return result\n'
    )


def _parameters(fields: list[Field], leading: list[Field], default: str = "") -> str:
    optional = f" | None = {default}" if default else " | None"
    first = [f"{snake_case(each.name)}: {each.python}{optional * (not each.is_required)}" for each in leading]
    keywords = [_keyword(field) for field in fields if field not in leading]
    return ", ".join([*first, *["*"] * bool(keywords), *keywords])


def _keyword(field: Field) -> str:
    return f"{snake_case(field.name)}: {field.python} | None = None"


def _docstring(name: str, fields: list[Field], indent: str, *, has_example: bool) -> str:
    def fill(text: str, first: str = "", rest: str = "") -> str:
        return textwrap.fill(
            text, 120, initial_indent=indent + first, subsequent_indent=indent + rest, break_on_hyphens=False
        )

    prose, prompt, example = DOCSTRINGS[name].partition(">>>")
    parts = [fill(" ".join(paragraph.split())) for paragraph in f'"""{prose.strip()}'.split("\n\n")]
    if fields:
        docs = (re.sub(r"`[a-z]\w+`", lambda word: snake_case(word[0]), field.doc) for field in fields)
        lines = [
            fill(f"{snake_case(each.name)}: {doc}", "    ", "        ") for each, doc in zip(fields, docs, strict=True)
        ]
        parts.append("\n".join([f"{indent}Args:", *lines]))
    if has_example and example:
        parts.append(textwrap.indent((prompt + example).strip(), indent))
    return "\n\n".join(parts) + f'\n{indent}"""\n'
