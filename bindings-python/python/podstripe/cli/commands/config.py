"""`podstripe config`."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping

from ..framework.command import AsJson, OutputFile, Result, command
from ..framework.run import Run
from ..io.settings import DEFAULT, SETTINGS, config_file, from_file, variable
from ..layout.grid import Column, write_table
from ..layout.page import Page, Span, Tone, printable


@command(AsJson, OutputFile)
def config(run: Run) -> Result:
    """Show the settings that apply to all commands.

    Settings are read from the file named by PODSTRIPE_CONFIG, or from podstripe.toml in the working directory. Its keys
    are option names, and its paths are relative to the file. Environment variables override the file, and command-line
    options override both. In a variable, the lists exempt-topic and exempt-prefix are comma-separated, and
    exempt-internal-topics is true or false.

    \b
    Example podstripe.toml:
      pods = "pods.json"
      canary-name = "canary"
      canary-interval = 10
    """
    values = {name: os.environ.get(variable(name), from_file.get(name)) for name in SETTINGS}
    text = json.dumps(values, ensure_ascii=False) if run.format else None
    return Result(text=text, report=lambda page: _write(page, values))


def _write(page: Page, values: Mapping[str, str | None]) -> None:
    path = config_file()
    page.paragraph(f"settings from {path}" if path else f"no {DEFAULT} in the working directory")
    sources = [str(path) if name in from_file else variable(name) for name in SETTINGS]
    columns = [
        Column("option", [Span(f"--{name}") for name in SETTINGS]),
        Column("value", [Span(printable(value or "-")) for value in values.values()]),
        Column("set by", [Span(printable(source), Tone.QUIET) for source in sources]),
    ]
    write_table(page, columns)
