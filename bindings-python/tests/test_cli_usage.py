"""The help opens with what most users need, and its usage lines name the arguments of each command."""

import re

import pytest
from test_cli import podstripe
from typer.main import get_command

from podstripe.cli.app import COMMANDS, application
from podstripe.cli.framework.common_options import COMMON_OPTIONS

ARGUMENTS = {
    "can-restart": "BROKER",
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


@pytest.mark.parametrize("name", COMMANDS)
def test_a_long_help_lists_the_common_options_first_and_each_option_once(name):
    _, heading, rest = re.split(r"^(Common options|Options):\n", podstripe(name, "--help").out, flags=re.M)
    flag = r"^  (?:-\w, )?(--[\w-]+)"
    first, every = re.findall(flag, rest.partition("\n\n")[0], re.M), re.findall(flag, rest, re.M)
    assert len(first) <= 8 and len(every) == len(set(every))
    assert first == (list(COMMON_OPTIONS[name]) if heading == "Common options" else every)


@pytest.mark.parametrize("name", ["", *COMMANDS])
def test_the_short_help_fits_a_screen_and_opens_with_a_whole_example(name):
    ended = podstripe(*name.split(), "-h")
    lines = ended.out.splitlines()
    assert (ended.code, ended.err) == (0, "")
    assert len(lines) <= 24 and max(map(len, lines)) <= 80
    example = ended.out.split("\n\n")[2]
    assert example.startswith(f"Example:\n  podstripe {name}")
    assert "..." not in example and not example.endswith("\\")
    assert set(COMMON_OPTIONS.get(name, ())) <= set(re.findall(r"^  (?:-\w, )?(--[\w-]+)", ended.out, re.M))
    assert "--help" in lines[-1]


@pytest.mark.parametrize("arguments", [("-h",), ("-h", "place")])
def test_the_short_help_names_every_command(arguments):
    assert set(COMMANDS) <= set(re.findall(r"[\w-]+", podstripe(*arguments).out.partition("Commands:")[2]))


def test_the_short_help_keeps_defaults():
    assert "Time to watch the canary. [default: 10m]" in podstripe("deploy", "-h").out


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
