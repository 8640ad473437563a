"""The pages of the reference for Python, which mkdocstrings fills."""

from __future__ import annotations

import ast
import sys
from pathlib import Path

import podstripe

ROOT = Path(__file__).parents[2]
# The parts of the package: title, what it says at its head, and the modules that a name may come from.
PARTS = {
    "cluster": (
        "Start here",
        "Call [`load`][podstripe.load] once, and then the methods of the [`Cluster`][podstripe.Cluster].",
        "_cluster",
    ),
    "place": (
        "Other inputs and placements",
        "Further input classes, and the parts of a placement.",
        "_place _types _native",
    ),
    "read": ("Read files", "Parse the output of Kafka's tools and clients.", "_read _documents _clients"),
    "functions": ("Functions that take a cluster in pieces", "Most are also methods of `Cluster`.", "_calls"),
    "cost": ("Hashes and copies", "Compute Kafka's hashes, a follower's start and copy times.", "_replication"),
    "clients": ("Canary clients", "Route canary traffic to canary partitions.", "_partitioner _assign"),
    "results": ("Results", "The frozen dataclasses that the functions return.", "_results"),
    "errors": ("Errors", "Every error is a `PlacementError`.", "_errors"),
}
# The names of the first part, whichever module they come from.
MAIN_NAMES = (
    *("load", "Cluster", "place", "records", "to_columns", "topics_in", "Table", "LargeTable"),
    *("Broker", "Topic", "Canary", "Exemptions", "Rule"),
    *("Placement", "Recommendation", "RecommendedChoice", "Audit", "BlastRadius", "Reassigned", "Validation"),
    *("Finding", "Note", "Share", "PlacementError"),
)
# The methods that most programs need, by task.
TASKS = {
    "choose the pod": ("recommend", "adopt"),
    "place topics": ("place", "add_partitions"),
    "check a cluster": ("audit", "blast_radius"),
    "plan moves": ("isolate", "drain", "rebalance"),
    "review a plan": ("validate", "after"),
    'ask "what if"': ("add_brokers", "take_down"),
}
# The public modules beside the package itself.
MODULES = {"fleet": "Fleets of clusters", "kafka": "Live clusters", "typing": "Input types"}


def _task_table() -> str:
    rows = [
        f"| {task} | {', '.join(f'[`{name}`][podstripe.Cluster.{name}]' for name in names)} |\n"
        for task, names in TASKS.items()
    ]
    return f"| To | Use |\n|---|---|\n{''.join(rows)}\n"


def python_library() -> dict[str, str]:
    """A page for each part: its functions, then its classes. Each public name is on one of them."""
    package = ast.parse((ROOT / "bindings-python/python/podstripe/__init__.pyi").read_text(encoding="utf-8"))
    imports = [node for node in package.body if isinstance(node, ast.ImportFrom) and node.level == 1]
    module = {alias.name: str(node.module).split(".")[0] for node in imports for alias in node.names}
    module |= dict.fromkeys(MAIN_NAMES, "_cluster")
    pages = {
        f"python/{name}.md": f"# {title}\n\n::: podstripe.{name}\n    options:\n      show_root_heading: false\n"
        for name, title in MODULES.items()
    }
    left = set(podstripe.__all__)
    for part, (title, head, modules) in PARTS.items():
        names = sorted(name for name in left if module[name] in modules.split())
        left -= set(names)
        names.sort(key=lambda name: (name not in ("load", "Cluster"), not name.islower()))
        # How an error is made is nothing to a reader.
        options = "    options:\n      merge_init_into_class: false\n" if part == "errors" else ""
        plain = "    options:\n      merge_init_into_class: false\n"
        own = {"Cluster": f"{plain}      inherited_members: true\n", "PlacementError": plain}
        tasks = _task_table() if part == "cluster" else ""
        pages[f"python/{part}.md"] = f"# {title}\n\n{head}\n\n{tasks}" + "".join(
            f"::: podstripe.{name}\n{own.get(name, options)}\n" for name in names
        )
    if left:
        sys.exit(f"tools/site/library.py: no part of the Python library has {', '.join(sorted(left))}")
    return pages
