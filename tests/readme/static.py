"""Checks programs that need a cluster, a browser or a build to run. Each check returns what is wrong, or ""."""

from __future__ import annotations

import ast
import json
import re
import shlex
import tomllib
from collections.abc import Iterator
from inspect import signature
from itertools import takewhile
from pathlib import Path

from runner import ROOT, run
from typer.main import get_command

from podstripe.cli.app import COMMANDS, application

NPM_TESTS = ROOT / "tests/packaging/npm/node_modules"
OPERATORS = {"&&", "|", ")"}


def command_lines(code: str) -> Iterator[list[str]]:
    """Yields the words of each call of podstripe, make or pip."""
    for line in code.replace("\\\n", " ").splitlines():
        lexer = shlex.shlex(line, posix=True, punctuation_chars=True)
        lexer.whitespace_split = True
        words = list(lexer)
        for at, word in enumerate(words):
            if word in ("podstripe", "make", "pip"):
                yield list(takewhile(lambda it: it not in OPERATORS, words[at:]))


def rejection(program: str, *arguments: str) -> str:
    """Parses one command line without running it."""
    if program == "make":
        target = next(it for it in arguments if re.fullmatch(r"[a-z][a-z-]*", it))
        rules = "".join((ROOT / name).read_text(encoding="utf-8") for name in ("Makefile", "tools/build.mk"))
        return "" if re.search(rf"^{target}:", rules, re.M) else f"no target {target}"
    if program == "pip":
        extras = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"][
            "optional-dependencies"
        ]
        named = [name for names in re.findall(r"\[(.*?)\]", " ".join(arguments)) for name in names.split(",")]
        return "".join(f"no extra {name}" for name in named if name not in extras)
    name, *options = arguments
    if name not in COMMANDS:
        return f"no command {name}"
    try:
        get_command(application([name])).commands[name].make_context(name, options)
    # Typer's usage errors have no common class across its releases.
    except Exception as error:
        return repr(error)
    return ""


def check_shell(code: str) -> str:
    """Checks the commands, options and values of podstripe, the targets of make, and the extras of pip."""
    lines = list(command_lines(code))
    assert lines, f"nothing to check in:\n{code}"
    return "\n".join(f"{shlex.join(words)}: {why}" for words in lines if (why := rejection(*words)))


def check_python(code: str, folder: Path) -> str:
    """Checks names, attributes and arguments against the package's annotations."""
    # Only this check needs kafka-python, which is slow to import.
    from podstripe import apply_step, kafka

    program = folder / "program.py"
    program.write_text(code, encoding="utf-8")
    checked = run("mypy", "--follow-imports=silent", "--cache-dir=target/mypy-manual", program)
    if checked.returncode:
        return checked.stdout + checked.stderr
    # mypy accepts any keyword of `apply`, which passes those that it does not know to `apply_step`.
    known = {*signature(kafka.apply).parameters, *signature(apply_step).parameters}
    calls = [it for it in ast.walk(ast.parse(code)) if isinstance(it, ast.Call) and ast.unparse(it.func) == "apply"]
    return "".join(f'apply has no option "{it.arg}"' for call in calls for it in call.keywords if it.arg not in known)


def install_typescript(project: Path) -> None:
    """Gives a project the npm packages, and the pinned React, Lit and TypeScript."""
    modules = project / "node_modules"
    built = run(ROOT / "tools/elements-build", modules / "podstripe-elements")
    assert built.returncode == 0, built.stdout + built.stderr
    for package in (*NPM_TESTS.iterdir(), ROOT / "target/npm/node_modules/podstripe"):
        (modules / package.name).symlink_to(package)
    (project / "clients.d.ts").write_text('declare module "@platformatic/kafka";\n', encoding="utf-8")


def check_typescript(code: str, project: Path) -> str:
    """Checks JavaScript or TypeScript against the declarations of the packages in a project."""
    options = {"strict": True, "noEmit": True, "skipLibCheck": True, "target": "es2023", "jsx": "react-jsx"}
    options |= {"module": "esnext", "moduleResolution": "bundler", "types": []}
    settings = {"compilerOptions": options, "files": ["program.tsx", "clients.d.ts"]}
    (project / "program.tsx").write_text(code, encoding="utf-8")
    (project / "tsconfig.json").write_text(json.dumps(settings), encoding="utf-8")
    checked = run("node", NPM_TESTS / "typescript/bin/tsc", folder=project)
    return checked.stdout + checked.stderr if checked.returncode else ""
