"""Builds and runs the application. To add a command, write its function in `commands` and list it below."""

from __future__ import annotations

import json
import os
import sys
import warnings
from collections.abc import Collection
from importlib import import_module
from typing import Annotated

import typer

from .. import InternalError, PlacementError, _native
from .errors import BAD_INPUT, BUG, CANNOT_WRITE, INTERRUPTED, PIPE_GONE, CommandError, without_credentials
from .framework.help import GroupedCommands, GroupedOptions
from .io.settings import load_settings
from .layout.page import say

PLANNERS = ("isolate", "drain", "fill", "rebalance", "fix", "change-replication-factor", "balance-leaders")
GROUPS = {
    "Inspect a cluster": ("snapshot", "audit", "blast-radius", "can-restart", "strays", "topic-hash"),
    "Place new topics": ("place", "explain"),
    "Prepare a canary deployment": ("recommend", "preflight", "fleet", "rollout"),
    "Plan a reassignment": (*PLANNERS, "generate"),
    "Review a plan": ("validate", "diff", "impact"),
    "Change a cluster": ("publish", "apply", "enforce", "deploy", "probe"),
    "Execute a plan with Kafka's tools": ("batches", "rollback", "elect"),
    "Route client traffic": ("partition-for", "assign"),
    "Files and settings": ("show", "convert", "config"),
}
COMMANDS = {name: heading for heading, names in GROUPS.items() for name in names}
"""The heading of each command, in the order of `--help`."""

HELP_FLAGS = ("-h", "--help")
HELP = """\
Check a Kafka cluster, change it safely, and try new builds on a canary.

\b
Name the cluster first:
  export PODSTRIPE_BOOTSTRAP_SERVER=localhost:9092

\b
Check a cluster's health:
  podstripe audit

\b
Add, retire or demote brokers:
  podstripe fill --broker-list 7 --save plan.json             # add
  podstripe drain --broker-list 3 --save plan.json            # retire
  podstripe balance-leaders --broker-list 2 --save plan.json  # demote
  podstripe apply plan.json                                   # run the plan

\b
Create topics:
  podstripe place --topic orders --partitions 12 --balance --save plan.json
  podstripe apply plan.json

\b
Deploy a build:
  podstripe recommend    # compare a leader canary with a canary pod
  podstripe deploy --leader-canary --exec 'upgrade {broker}'

Only the commands under "Change a cluster" change anything in Kafka. Run podstripe COMMAND -h for a summary of a
command, or --help for all its options and examples.
"""

MODULES = {
    **dict.fromkeys(PLANNERS, "reassign"),
    **{"partition-for": "clients", "assign": "clients", "convert": "show", "rollback": "plans", "elect": "plans"},
}
"""Commands whose module has a different name."""


def show_version(wanted: bool) -> None:
    """Print the version of the installed package and exit."""
    if wanted:
        from .. import __version__

        print(f"podstripe {__version__}")
        raise typer.Exit()


def podstripe(
    context: typer.Context,
    version: Annotated[
        bool, typer.Option("--version", callback=show_version, is_eager=True, help="Print the version.")
    ] = False,
) -> None:
    """Print the help if no command is given."""
    if context.invoked_subcommand is None:
        print(context.get_help())


def application(words: Collection[str]) -> typer.Typer:
    """Returns the application with only the command named in `words`, or with all commands if none is named.

    Importing all of them takes a third of the time that a small audit does."""
    app = typer.Typer(
        name="podstripe",
        help=HELP,
        cls=GroupedCommands,
        rich_markup_mode=None,
        pretty_exceptions_enable=False,
        context_settings={"help_option_names": HELP_FLAGS},
    )
    app.callback(invoke_without_command=True)(podstripe)
    named = next((word for word in words if word in HELP_FLAGS or not word.startswith("-")), None)
    for name in [named] if named in COMMANDS else COMMANDS:
        function = name.replace("-", "_")
        module = import_module(f".commands.{MODULES.get(name, function)}", __package__)
        app.command(cls=GroupedOptions, rich_help_panel=COMMANDS[name])(getattr(module, function))
    return app


def run(app: typer.Typer) -> int:
    """Run the application on the process's arguments; the result is the exit code."""
    if sys.stdout is None:
        say("standard output is closed")
        return CANNOT_WRITE
    try:
        warnings.showwarning = lambda message, *_, **__: say(f"warning: {message}")
        _native.spell_for_command(True)
        load_settings()
        code = app(prog_name="podstripe", standalone_mode=False)
        sys.stdout.flush()
        return code or 0
    except PlacementError as error:
        _say_error(str(error), error)
        return BUG if isinstance(error, InternalError) else BAD_INPUT
    except CommandError as error:
        _say_error(str(error), error.__cause__, error.code)
        return BAD_INPUT
    except MemoryError:
        _say_error("out of memory; select fewer topics or partitions, or allow more memory", code="LIMIT_EXCEEDED")
        return BAD_INPUT
    except BrokenPipeError:
        _drop_output()
        return PIPE_GONE
    except OSError as error:
        _drop_output()
        say(f"standard output: {error.strerror}")
        return CANNOT_WRITE
    except KeyboardInterrupt:
        return INTERRUPTED
    except Exception as error:
        return _other(error)
    finally:
        # A program may run the command in its own process.
        _native.spell_for_command(False)


def _say_error(message: str, error: BaseException | None = None, code: str = "BAD_USAGE") -> None:
    """Say it in a line, or with --json as JSON: the core's fields, and a sentence with the user's own names."""
    message = without_credentials(message)
    if "--json" in sys.argv[1:] and sys.stderr is not None:
        details = json.loads(error.to_json()) if isinstance(error, PlacementError) else {"code": code}
        # Python's own escapes for what the locale cannot encode are not JSON.
        print(json.dumps(details | {"message": message}, ensure_ascii=sys.stderr.encoding != "utf-8"), file=sys.stderr)
    else:
        say(message)


def _other(error: Exception) -> int:
    """A usage error that typer found, or a bug.

    Typer's exceptions are click's in some releases and its own in others; all have `format_message`.
    """
    if isinstance(error, typer.Abort):
        return INTERRUPTED
    message = getattr(error, "format_message", None)
    if message is None:
        say(f"internal error, please report this bug: {type(error).__name__}: {error}")
        return BUG
    context = getattr(error, "ctx", None)
    command = context.command_path if context else "podstripe"
    # The second words are those of the library that reads options.
    text = " ".join(message().split()).rstrip(".").replace(": Value error, ", ": ", 1)
    if command.endswith(" snapshot") and "--save" in text:
        text = "--save is for plans; write a snapshot with --output FILE"
    _say_error(f"{text}; see {command} --help")
    return BAD_INPUT


def _drop_output() -> None:
    """Keep the interpreter from flushing the same output again at exit."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
