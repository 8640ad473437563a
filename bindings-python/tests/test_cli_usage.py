"""The usage line of each command names its arguments, and shows which are optional."""

import re

import pytest
from test_cli import podstripe
from typer.main import get_command

from podstripe.cli.app import application

ARGUMENTS = {
    "apply": "PLAN",
    "batches": "PLAN",
    "convert": "FILE",
    "diff": "BEFORE AFTER",
    "fleet": "SNAPSHOTS...",
    "impact": "PLAN",
    "partition-for": "[KEY]...",
    "rollback": "PLAN",
    "show": "[FILE]",
    "validate": "PLAN",
}


def test_every_usage_line_has_the_conventional_notation():
    shown = {}
    commands = get_command(application([])).commands
    for name, command in commands.items():
        shown[name] = command.get_usage(command.context_class(command, info_name=name))
    assert shown == {name: f"Usage: {name} [OPTIONS] {ARGUMENTS.get(name, '')}".strip() for name in commands}


@pytest.mark.parametrize("name", ["apply", "validate"])
def test_the_help_and_the_error_use_the_same_name(name):
    assert re.search(r"^Arguments:\n  PLAN ", podstripe(name, "--help").out, re.M)
    assert "Missing argument 'PLAN'" in podstripe(name).err
