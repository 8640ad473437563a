"""Describes each public interface as facts that a compatible change keeps."""

from __future__ import annotations

import importlib
import inspect
import json
import re
import subprocess
from collections import defaultdict
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any, get_args

Facts = Iterator[tuple[str, str]]
"""Pairs of an item's name and one fact about it."""

REQUIRES = "requires "
"""Marks a fact that callers must satisfy. Such a fact may disappear, but an existing item may not gain one."""

PYTHON_MODULES = ("podstripe", "podstripe.fleet", "podstripe.kafka", "podstripe.typing")
RUST_PATH = re.compile(r"podstripe\w*(?:::\w+)*")
UNSTABLE_TRAITS = re.compile(r"impl(<.*?>)? (!|core::marker::(Freeze|UnsafeUnpin|StructuralPartialEq) )")
DERIVED_METHODS = re.compile(r"pub fn \S+::(clone|cmp|default|eq|fmt|hash|partial_cmp|serialize)[<(]")


def _output(root: Path, *command: str | Path) -> str:
    return subprocess.run(command, cwd=root, check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout


def rust(root: Path) -> Facts:
    """Yields the items, signatures and trait implementations of both crates."""
    return rust_listing(_output(root, "cargo", "run", "-q", "-p", "podstripe-public-api", "--", "--full").splitlines())


def rust_listing(lines: Iterable[str]) -> Facts:
    """Yields the facts in the output of public-api."""
    exhaustive, traits = set(), set()
    for line in lines:
        path = RUST_PATH.search(line.rpartition(" for ")[2]) or RUST_PATH.search(line)
        is_inherent_impl = line.startswith("impl") and " for " not in line
        if not path or is_inherent_impl or UNSTABLE_TRAITS.match(line) or DERIVED_METHODS.match(line):
            continue
        # Signatures name the private module that defines a type, which may change.
        yield path[0], re.sub(r"\b[a-z_][a-z_0-9]*::", "", line)
        if line.startswith(("pub struct ", "pub enum ", "pub podstripe")):
            exhaustive.add(path[0])
        elif line.startswith("pub trait "):
            traits.add(path[0])
        owner, _, member = path[0].rpartition("::")
        if owner in traits or (owner in exhaustive and re.match(r"(#\S+ )?pub podstripe", line)):
            yield owner, REQUIRES + member


def python(root: Path) -> Facts:
    """Yields the names, parameters and attributes of the installed package.

    Inspects it at run time, because its names load lazily and some signatures come from decorators or native code.
    """
    for module in map(importlib.import_module, PYTHON_MODULES):
        for name in module.__all__:
            yield from python_object(f"{module.__name__}.{name}", getattr(module, name))


def python_object(name: str, value: Any) -> Facts:
    """Yields the facts of a function, class or constant."""
    yield name, "exists"
    if inspect.isclass(value):
        yield from ((name, f"extends {base.__name__}") for base in value.__mro__[1:-1] if base.__name__[0] != "_")
        for owner in value.__mro__:
            if not owner.__module__.startswith(("podstripe", value.__module__)):
                continue
            for member in {*vars(owner), *inspect.get_annotations(owner)}:
                if not member.startswith("_"):
                    yield name, f"has {member}"
                    method = getattr(value, member, None)
                    if callable(method) and (inspect.isfunction(method) or inspect.ismethoddescriptor(method)):
                        yield from _parameters(f"{name}.{member}", method)
    if inspect.isclass(value) or inspect.isroutine(value):
        yield from _parameters(name, value)


def _parameters(name: str, function: Any) -> Facts:
    try:
        parameters = inspect.signature(function).parameters.values()
    except ValueError:  # A native class without a constructor has no signature.
        return
    for position, each in enumerate(parameters):
        if each.kind in (each.VAR_POSITIONAL, each.VAR_KEYWORD):
            yield name, f"takes {each.kind.description} arguments"
            continue
        if each.kind is not each.KEYWORD_ONLY:
            yield name, f"takes {each.name} at {position}"
        if each.kind is not each.POSITIONAL_ONLY:
            yield name, f"takes {each.name}="
        yield name, REQUIRES + each.name if each.default is each.empty else f"defaults {each.name}={each.default!r}"


def command(root: Path) -> Facts:
    """Yields the commands with their flags, arguments, choices and defaults."""
    from typer.main import get_command

    from podstripe.cli.app import application

    return command_tree("podstripe", get_command(application([])))


def command_tree(name: str, node: Any) -> Facts:
    """Yields the facts of a command and its subcommands."""
    yield name, "exists"
    arguments = [each for each in node.params if each.param_type_name == "argument"]
    for each in node.params:
        labels = [f"argument {arguments.index(each)}"] if each in arguments else [*each.opts, *each.secondary_opts]
        for label in labels:
            yield name, label if getattr(each, "is_flag", False) else f"{label} VALUE"
            yield from (
                (name, f"{label} {choice}")
                for choice in get_args(each.type_descriptor.annotation)
                if isinstance(choice, str)
            )
            if each.multiple or each.nargs == -1:
                yield name, f"{label} repeats"
            if each.default is not None and each.default is not False:
                yield name, f"{label} defaults to {each.default}"
        if each.required:
            yield name, REQUIRES + labels[0]
    for child, subcommand in getattr(node, "commands", {}).items():
        yield from command_tree(f"{name} {child}", subcommand)


def typescript(root: Path) -> Facts:
    """Yields the entry points and declarations of the npm packages."""
    for folder in ("bindings-wasm", "bindings-node", "bindings-wasm/elements"):
        manifest = json.loads((root / folder / "package.json").read_bytes())
        yield from ((manifest["name"], f"has the entry point {entry}") for entry in manifest["exports"])
    yield from json.loads(_output(root, "node", Path(__file__).with_name("typescript.mjs")))


def results(root: Path) -> Facts:
    """Yields the fields and JSON types in the table of results that every engine is tested against."""
    for row in map(json.loads, (root / "tests/answers/table.jsonl").read_bytes().splitlines()):
        yield from json_fields(row["call"], row["answer"]) if "answer" in row else json_fields("error", row["error"])


def json_fields(path: str, value: Any) -> Facts:
    """Yields the name and type of every field in a JSON value."""
    if isinstance(value, list):
        for item in value:
            if not isinstance(item, dict | list):
                yield path, f"lists {type(item).__name__}"
            yield from json_fields(f"{path}[]", item)
    elif isinstance(value, dict):
        for key, item in value.items():
            field = "<id>" if key.isdigit() else key
            yield path, field
            if item is not None:
                yield path, f"{field}: {type(item).__name__}"
            yield from json_fields(f"{path}.{field}", item)


def collect(facts: Facts) -> dict[str, list[str]]:
    """Groups facts by item, in sorted order."""
    items = defaultdict(set)
    for item, fact in facts:
        items[item].add(fact)
    return {item: sorted(items[item]) for item in sorted(items)}
