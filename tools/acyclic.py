#!/usr/bin/env python3
"""Reports import cycles and layer violations in the Rust sources of core and the bindings.

A file imports another if a path in it leads to something that the other defines: in a `use`, in a signature, in a
body. Re-exports are followed, so `use super::X` leads to the file that defines X, and a `mod.rs` that only passes
names on imports nothing. Tests inside of a file (`#[cfg(test)]`) may import what they like.

Methods are not followed: a call of one names no path. What a macro makes is not seen.

`cargo-modules` cannot express layers, and would add rust-analyzer (over 250 crates) to every clean build.

    tools/acyclic.py            in the repository; prints what is wrong, and fails then
    tools/acyclic.py --graph    prints all imports
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

# The crates, by the names that paths begin with.
CRATES = {
    "podstripe_placement": "core/placement/src",
    "podstripe_snapshot": "core/snapshot/src",
    "podstripe": "core/src",
    "podstripe_node": "bindings-node/src",
    "podstripe_portable": "bindings-wasm/portable/src",
    "podstripe_python": "bindings-python/src",
    "podstripe_wasm": "bindings-wasm/src",
}

# What each folder holds, bottom up: a file may import what stands above it in the list, never what stands below. Those
# in one line do not know each other. "*" are all others.
LAYERS: dict[str, list[tuple[str, ...]]] = {
    "": [("podstripe_placement", "podstripe_snapshot"), ("podstripe",), ("*",)],
    "podstripe_placement": [
        ("limits", "java", "message"),
        ("cluster",),
        ("placement",),
        ("lib",),
    ],
    "podstripe": [
        ("schema",),
        ("codes", "limits", "setter", "sorting", "spelling"),
        ("error", "sorted_map"),
        ("findings",),
        ("placement_error",),
        ("value",),
        ("state",),
        ("formats", "analysis"),
        ("reassign", "client"),
        ("planning",),
        ("execute",),
        ("api",),
        ("deprecated",),
        ("lib",),
    ],
    "podstripe/formats": [("text",), ("records",), ("*",), ("any",), ("mod",)],
}
# In these folders "*" are many that do not know each other: a file a format.
APART = {"podstripe/formats"}
# An error names things of all layers, and all layers fail with it. No circle of files comes of that.
BESIDE = {"podstripe_placement/error"}

TOKEN = re.compile(r"[A-Za-z_]\w*|::|[^\s\w]|\d\w*")
ITEMS = {"fn", "struct", "enum", "union", "trait", "type", "const", "static"}
# What is no code: comments, then texts and letters, which a lifetime is not.
NO_CODE = re.compile(
    r"""
    //[^\n]* | (?P<block>/\*)
    | \b[bc]?r(?P<raw>\#*)" | [bc]?"(?:\\.|[^"\\])*"
    | b?'(?:\\'' | \\[^'\n]*' | [^'\\\n]')
    """,
    re.VERBOSE | re.DOTALL,
)


@dataclass
class Token:
    text: str
    line: int


@dataclass
class Import:
    """One path that a `use` brings in, and the name that it has here."""

    path: list[str]
    name: str
    line: int
    is_public: bool


@dataclass
class Module:
    crate: str
    # Below the crate's root; for `mod.rs` the folder.
    path: tuple[str, ...]
    file: Path
    parent: Module | None = None
    children: dict[str, Module] = field(default_factory=dict)
    items: set[str] = field(default_factory=set)
    imports: list[Import] = field(default_factory=list)
    globs: list[Import] = field(default_factory=list)
    # All other paths in the code, with their lines, and all other words.
    paths: list[tuple[list[str], int]] = field(default_factory=list)
    words: set[str] = field(default_factory=set)

    @property
    def place(self) -> str:
        """`podstripe/formats/text/line`; a folder's own file is its `mod`, a crate's its `lib`."""
        parts = [self.crate, *self.path]
        if self.file.stem in ("mod", "lib"):
            parts.append(self.file.stem)
        return "/".join(parts)


def code_of(text: str) -> str:
    """The text with blanks in place of comments, texts and letters."""
    code, at = [], 0
    while found := NO_CODE.search(text, at):
        end = found.end()
        if found["block"]:
            depth = 1
            while depth and (mark := re.compile(r"/\*|\*/").search(text, end)):
                depth += 1 if mark[0] == "/*" else -1
                end = mark.end()
        elif found["raw"] is not None:
            end = text.index('"' + found["raw"], end) + 1 + len(found["raw"])
        code.append(text[at : found.start()])
        code.append(re.sub(r"[^\n]", " ", text[found.start() : end]))
        at = end
    return "".join(code) + text[at:]


def tokens_of(text: str) -> list[Token]:
    """The tokens of the code, without what is for tests alone."""
    tokens, line, at = [], 1, 0
    code = code_of(text)
    for found in TOKEN.finditer(code):
        line += code.count("\n", at, found.start())
        at = found.start()
        tokens.append(Token(found[0], line))
    kept, at = [], 0
    for_tests = ["#", "[", "cfg", "(", "test", ")", "]"]
    while at < len(tokens):
        if [token.text for token in tokens[at : at + len(for_tests)]] == for_tests:
            at = end_of_item(tokens, at + len(for_tests))
        else:
            kept.append(tokens[at])
            at += 1
    return kept


def end_of_item(tokens: list[Token], at: int) -> int:
    """The place behind an item: behind its `;`, or its braces."""
    depth = 0
    while at < len(tokens):
        text = tokens[at].text
        if text in "([{":
            depth += 1
        elif text in ")]}":
            depth -= 1
        at += 1
        if depth == 0 and (text == ";" or text == "}"):
            break
    return at


def read_module(crate: str, path: tuple[str, ...], file: Path, parent: Module | None = None) -> Module:
    """A file, and the files that it declares as modules."""
    module = Module(crate, path, file, parent)
    tokens = tokens_of(file.read_text())
    at = depth = 0
    is_public = False
    while at < len(tokens):
        text = tokens[at].text
        after = tokens[at + 1].text if at + 1 < len(tokens) else ""
        if text == "use" and after != "<":
            at = read_use(tokens, at + 1, [], is_public, module, depth > 0)
            is_public = False
            continue
        if depth == 0 and text == "pub":
            is_public = True
            if after == "(":
                at += [token.text for token in tokens[at:]].index(")")
            at += 1
            continue
        # A `#[pymodule] mod` only lists exports, and counts as part of its file.
        if depth == 0 and text == "mod" and tokens[at - 2].text != "pymodule":
            if tokens[at + 2].text != ";":
                sys.exit(f"{file}:{tokens[at].line}: a module within a file cannot be read; give it a file")
            module.children[after] = child_of(module, after)
            at += 3
            is_public = False
            continue
        # `codes!` defines its enum inside the braces of the macro call.
        if (depth == 0 or text == "enum") and text in ITEMS and after.isidentifier() and after not in ITEMS:
            module.items.add(after)
        if depth == 0 and text == "macro_rules":
            module.items.add(tokens[at + 2].text)
        if text in "([{":
            depth += 1
        elif text in ")]}":
            depth -= 1
        if text in ";}" and depth == 0:
            is_public = False
        if text.isidentifier():
            module.words.add(text)
            is_start = at == 0 or tokens[at - 1].text not in ("::", ".")
            if is_start and after == "::":
                module.paths.append((path_at(tokens, at), tokens[at].line))
        at += 1
    return module


def child_of(parent: Module, name: str) -> Module:
    folder = parent.file.parent
    if parent.file.stem not in ("mod", "lib"):
        folder /= parent.file.stem
    alone, whole = folder / f"{name}.rs", folder / name / "mod.rs"
    return read_module(parent.crate, (*parent.path, name), alone if alone.exists() else whole, parent)


def path_at(tokens: list[Token], at: int) -> list[str]:
    path = [tokens[at].text]
    while at + 2 < len(tokens) and tokens[at + 1].text == "::" and tokens[at + 2].text.isidentifier():
        at += 2
        path.append(tokens[at].text)
    return path


def read_use(tokens: list[Token], at: int, before: list[str], is_public: bool, module: Module, is_local: bool) -> int:
    """One tree of a `use`; gives the place behind it."""
    path, line = list(before), tokens[at].line
    name = None
    while tokens[at].text not in (",", ";", "}"):
        text = tokens[at].text
        if text == "{":
            at += 1
            while tokens[at].text != "}":
                at = read_use(tokens, at, path, is_public, module, is_local)
                at += tokens[at].text == ","
            return at + 1 + (tokens[at + 1].text == ";" and not before)
        if text == "*":
            module.globs.append(Import(path, "*", line, is_public))
            return at + 1
        if text == "as":
            at += 1
            name = tokens[at].text
        elif text.isidentifier() and not (text == "self" and path):
            path.append(text)
        at += 1
    found = Import(path, name or path[-1], line, is_public)
    if is_local:
        module.paths.append((path, line))
    else:
        module.imports.append(found)
    return at


class Tree:
    """All files, and what each imports."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.roots = {
            crate: read_module(crate, (), root / folder / "lib.rs")
            for crate, folder in CRATES.items()
            if (root / folder / "lib.rs").exists()
        }
        self.modules = list(self.all_modules())
        # From file to file, with the line of the first import.
        self.edges: dict[str, dict[str, int]] = {module.place: {} for module in self.modules}
        self.files = {module.place: module.file for module in self.modules}
        for module in self.modules:
            self.add_edges(module)

    def all_modules(self) -> Iterator[Module]:
        open_modules = list(self.roots.values())
        while open_modules:
            module = open_modules.pop()
            yield module
            open_modules.extend(module.children.values())

    def add_edges(self, module: Module) -> None:
        paths = list(module.paths)
        for found in module.imports:
            # What is only passed on is no import: who takes it from here imports the file that defines it.
            if not found.is_public or found.name in module.words:
                paths.append((found.path, found.line))
        for found in module.globs:
            if not found.is_public:
                paths.append((found.path, found.line))
        for path, line in paths:
            target = self.resolve(module, path, frozenset())
            if target is not None and target is not module:
                self.edges[module.place].setdefault(target.place, line)

    def resolve(self, module: Module, path: list[str], seen: frozenset[tuple[str, str]]) -> Module | None:
        """The file that defines what a path leads to, or the module that it leads to."""
        target: Module | None
        first, rest = path[0], path[1:]
        if first == "crate":
            target = self.roots[module.crate]
        elif first == "self":
            target = module
        elif first == "super":
            target = module.parent
        elif first in self.roots and first not in module.children:
            target = self.roots[first]
        else:
            target, rest = module, path
        while target is not None and rest:
            if rest[0] == "super":
                target, rest = target.parent, rest[1:]
                continue
            target, is_module = self.find(target, rest[0], len(rest) == 1, seen)
            if not is_module:
                return target
            rest = rest[1:]
        return target

    def find(
        self, module: Module, name: str, is_last: bool, seen: frozenset[tuple[str, str]]
    ) -> tuple[Module | None, bool]:
        """What a name stands for in a module: a module, or an item of some file."""
        if name in module.children and (not is_last or name not in module.items):
            return module.children[name], True
        if name in module.items:
            return module, False
        mark = (module.place, name)
        if mark in seen:
            return None, False
        for found in module.imports:
            if found.name == name and found.path != [name]:
                return self.passed_on(module, found.path, seen | {mark})
        for found in module.globs:
            target = self.resolve(module, found.path, seen | {mark})
            if target is not None and target is not module:
                hit = self.find(target, name, is_last, seen | {mark})
                if hit[0] is not None:
                    return hit
        return None, False

    def passed_on(
        self, module: Module, path: list[str], seen: frozenset[tuple[str, str]]
    ) -> tuple[Module | None, bool]:
        target = self.resolve(module, path, seen)
        # A path to a module ends with the module's name.
        is_module = target is not None and (target.path[-1:] == (path[-1],) and path[-1] not in target.items)
        return target, is_module

    def circles(self) -> list[list[str]]:
        """The groups of files that import each other (Tarjan's algorithm)."""
        number: dict[str, int] = {}
        low: dict[str, int] = {}
        stack: list[str] = []
        groups: list[list[str]] = []

        def visit(at: str) -> None:
            number[at] = low[at] = len(number)
            stack.append(at)
            for to in self.edges[at]:
                if to not in number:
                    visit(to)
                    low[at] = min(low[at], low[to])
                elif to in stack:
                    low[at] = min(low[at], number[to])
            if low[at] == number[at]:
                group = stack[stack.index(at) :]
                del stack[stack.index(at) :]
                if len(group) > 1:
                    groups.append(sorted(group))

        for place in self.edges:
            if place not in number:
                visit(place)
        return groups

    def faults(self) -> list[str]:
        faults = []
        for group in self.circles():
            faults.append(f"{len(group)} files import each other:")
            for place in group:
                for to, line in self.edges[place].items():
                    if to in group:
                        faults.append(f"  {self.shown(place)}:{line} imports {self.shown(to)}")
        for place, targets in self.edges.items():
            for to, line in targets.items():
                if fault := upwards(place, to):
                    faults.append(f"{self.shown(place)}:{line} imports {self.shown(to)}: {fault}")
        return faults

    def shown(self, place: str) -> str:
        return str(self.files[place].relative_to(self.root))


def upwards(place: str, to: str) -> str | None:
    """Why a file must not import another, if so."""
    own, other = place.split("/"), to.split("/")
    same = 0
    while same < min(len(own), len(other)) and own[same] == other[same]:
        same += 1
    folder = "/".join(own[:same])
    layers = LAYERS.get(folder)
    if layers is None or same >= len(own) or same >= len(other):
        return None

    layer = {name: at for at, names in enumerate(layers) for name in names}
    if {f"{folder}/{own[same]}", f"{folder}/{other[same]}"} & BESIDE:
        return None
    mine, theirs = (layer.get(name, layer.get("*")) for name in (own[same], other[same]))
    if mine is None or theirs is None:
        return f"{own[same] if mine is None else other[same]} is in no layer of LAYERS"
    if mine < theirs:
        return f"{other[same]} is above {own[same]}"
    if mine == theirs and ("*" not in layers[mine] or folder in APART):
        return f"{other[same]} and {own[same]} do not know each other"
    return None


def main() -> None:
    tree = Tree(Path(__file__).resolve().parent.parent)
    if sys.argv[1:] == ["--graph"]:
        for place, targets in sorted(tree.edges.items()):
            print(tree.shown(place), *(f"  {tree.shown(to)}" for to in sorted(targets)), sep="\n")
        return
    faults = tree.faults()
    print(*faults, sep="\n", end="\n" if faults else "")
    sys.exit(bool(faults))


if __name__ == "__main__":
    main()
