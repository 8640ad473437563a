"""`podstripe config`."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from typing import Annotated

from ... import Published, load
from ..._answer import NO_ROWS
from ..errors import CommandError
from ..framework.cluster import ClusterId, SnapshotFile, Source
from ..framework.command import AsJson, OutputFile, Result, command
from ..framework.groups import Without
from ..framework.run import Run
from ..io.settings import SETTINGS, from_file, is_typed, variable
from ..reports.config import published_settings, write_settings


@command(AsJson, OutputFile)
def config(run: Run, source: Annotated[Source, Without(SnapshotFile, ClusterId)]) -> Result:
    """Show the settings that apply to all commands.

    Settings are read from the file named by PODSTRIPE_CONFIG, or from podstripe.toml in the working directory. Its keys
    are option names, and its paths are relative to the file. Environment variables override the file, and command-line
    options override both. In a variable, lists are comma-separated, and exempt-internal-topics and balance are true or
    false. With a bootstrap server, it also shows what that cluster has published.

    \b
    Examples:
      podstripe config
      podstripe config --bootstrap-server b:9092
    \b
    Example podstripe.toml:
      pods = "pods.json"
      canary-name = "canary"
      canary-interval = 10
    """
    values = {name: os.environ.get(variable(name), from_file.get(name)) for name in SETTINGS}
    for name, value in {"bootstrap-server": source.bootstrap_server, "command-config": source.command_config}.items():
        if is_typed(f"--{name}"):
            values[name] = str(value)
    published = _published(run, source)
    of_cluster = published_settings(published) if published else {}
    shown: Mapping[str, object] = values | ({"published": of_cluster} if of_cluster else {})
    return Result(
        text=json.dumps(shown, ensure_ascii=False) if run.format else None,
        report=lambda page: write_settings(page, values, published),
        failure="the published rule cannot be read"
        if published and published.problem and is_typed("--bootstrap-server")
        else None,
    )


def _published(run: Run, source: Source) -> Published | None:
    """Returns what the cluster declares, or why that is unknown. The local settings are worth showing either way."""
    try:
        snapshot = source.read(run, ["brokers"]) if source.bootstrap_server else None
    except CommandError as error:
        return Published(source="topic", rules=NO_ROWS, pods={}, drained=(), problem=str(error))
    settings = None if snapshot is None else load(snapshot).summary.settings
    return settings.published if settings else None
