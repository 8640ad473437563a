"""Writes docs/commands.md from the help of each command and the examples in commands.toml, which it runs."""

from __future__ import annotations

import re
import sys
import tempfile
import tomllib
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any, cast

import terminal
from typer.main import get_command

from podstripe.cli.app import GROUPS, application
from podstripe.cli.framework.help import COMMON, GroupedCommands
from podstripe.cli.framework.options import HEADINGS

PAGE = terminal.ROOT / "docs/commands.md"
SOURCE = tomllib.loads(Path(__file__).with_name("commands.toml").read_text(encoding="utf-8"))
COMMANDS: dict[str, Any] = dict(cast(GroupedCommands, get_command(application([]))).commands)
MIN_SHARED = 7
"""An option that this many commands have, with the same help, is described once at the end of the page."""
CODE = re.compile(
    r"""
    (?<![\w-]) (?: (?:kafka-[a-z-]+\ )? --[a-z][a-z-]*  # an option
                 | __\w+ | [A-Z]+_[A-Z_]+ )             # an internal topic or a variable
    | \[\{.*\}\] | \{".*?\} | \{[a-z]+\}                # JSON or a placeholder
    """,
    re.VERBOSE,
)

Row = tuple[str, str]
"""An option with its value, and its help."""


@dataclass(frozen=True)
class Example:
    """An entry of commands.toml."""

    run: str
    caption: str = ""
    lines: int = sys.maxsize
    """The number of output lines to show."""
    exit_code: int = 0
    picture: str = ""

    def markdown(self, folder: Path) -> Iterator[str]:
        """Runs the example, and yields its paragraphs."""
        ended = terminal.run(self.run, folder)
        if ended.returncode != self.exit_code or not ended.stdout:
            sys.exit(f"exit code {ended.returncode}, expected {self.exit_code} and output:\n{self.run}{ended.stderr}")
        output = terminal.abridge(ended.stdout, self.lines)
        yield from filter(None, (self.caption, f"```sh\n{self.run}```", f"```text\n{output}```", self.picture))


def prose(text: str) -> str:
    """Returns plain text as one line of Markdown."""
    marked = CODE.sub(r"`\g<0>`", " ".join(text.split()))
    return re.sub(r"docs/([a-z-]+\.md)", r"[\1](\1)", marked)


def description(help: str) -> Iterator[str]:
    """Yields the paragraphs of a command's help. Its sample command lines are left out, because they cannot be run."""
    for block in re.split(r"\n\n|\n(?=\x08)", help):
        text = block.removeprefix("\b\n")
        if text.startswith(("Examples:", " ")):
            continue
        if text.startswith("Example"):
            title, _, sample = text.partition("\n")
            yield f"{prose(title)}\n\n" + "\n".join(f"  {line}" for line in sample.splitlines())
        else:
            yield prose(text)


def table(rows: list[Row]) -> str:
    """Returns a table of options."""
    # A bar would end the cell, and an argument's Python type is of no use to a reader.
    names = (re.sub(r" <(path|list\[str\])>|[<>]", "", name).replace("|", "/") for name, _ in rows)
    cells = (prose(re.sub(r"\[(default: .*|required)\]$", r"(\1)", help)) for _, help in rows)
    return "| Option | Description |\n|---|---|\n" + "\n".join(map("| `{}` | {} |".format, names, cells))


def sections(name: str) -> dict[str, list[Row]]:
    """Returns a command's options under the headings of its help."""
    command = COMMANDS[name]
    found: dict[str, list[Row]] = command.sections(command.context_class(command, info_name=name))
    return {heading: [row for row in rows if row[0] != "--help"] for heading, rows in found.items()}


def shared_options() -> dict[Row, str]:
    """Returns the heading of each option that many commands have."""
    found = [
        (param.get_help_record(command.context_class(command)), param.rich_help_panel or "Other options")
        for command in COMMANDS.values()
        for param in command.params
    ]
    return {row: heading for (row, heading), count in Counter(found).items() if count >= MIN_SHARED}


def command_section(name: str, shared: dict[Row, str], folder: Path) -> Iterator[str]:
    """Yields the paragraphs about one command."""
    command, entry = COMMANDS[name], SOURCE["commands"][name]
    arguments = command.collect_usage_pieces(None)
    yield f"### {name}"
    yield f"`podstripe {name} {' '.join(arguments)}`"
    yield from description(command.help)
    if see := entry.get("see"):
        yield f"See {see}."
    rows = [(heading, row) for heading, rows in sections(name).items() for row in rows]
    if own := [row for heading, row in rows if heading == COMMON or row not in shared]:
        yield table(own)
    if flags := [re.findall(r"--[\w-]+", row[0])[0] for _, row in rows if row not in own]:
        yield f"[Shared options](#shared-options): {', '.join(f'`{flag}`' for flag in flags)}."
    for example in entry.get("examples", ()):
        yield from Example(**example).markdown(folder)


def paragraphs(folder: Path) -> Iterator[str]:
    """Yields the paragraphs of the page, running its examples in `folder`."""
    shared = shared_options()
    yield "# Command reference"
    yield "<!-- Written by `make generate` from the commands' help and tools/site/commands.toml. -->"
    yield "| Purpose | Commands |\n|---|---|\n" + "\n".join(
        f"| {heading} | {', '.join(f'[`{name}`](#{name})' for name in names)} |" for heading, names in GROUPS.items()
    )
    yield SOURCE["introduction"].strip()
    for heading, names in GROUPS.items():
        yield f"## {heading}"
        for name in names:
            yield from command_section(name, shared, folder)
    yield "## Shared options"
    for heading in (*HEADINGS, "Other options"):
        if rows := [row for row in shared if shared[row] == heading]:
            yield from (f"### {heading}", table(rows))


def page() -> str:
    """Returns the text of the page."""
    with tempfile.TemporaryDirectory() as folder:
        terminal.prepare(Path(folder))
        return "\n\n".join(paragraphs(Path(folder))) + "\n"


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
