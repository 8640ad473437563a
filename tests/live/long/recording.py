"""Runs the command, and appends each reading of the offsets to the file `readings`: python recording.py ARGUMENTS"""

import json
import os
import sys
from importlib import import_module
from pathlib import Path

from podstripe import deploy_step
from podstripe.__main__ import main
from podstripe.kafka._probe.offsets import Watcher

TRACES = Path(__file__).parents[2] / "traces"
COMMAND = f"{sys.executable} {__file__}"


def changes(offsets, last):
    """Returns each partition's growth since its last known offset, or `?`."""
    words = []
    for id, offset in enumerate(offsets):
        is_known = offset is not None and offset >= 0
        words.append(str(offset - last.get(id, 0)) if is_known else "?")
        last |= {id: offset} if is_known else {}
    return " ".join(words)


def save_trace(name, folder, steps):
    """Writes the readings of a run in the format that tests/traces/README.md describes."""
    readings = [json.loads(line) for line in (folder / "readings").read_text().splitlines()]
    start, lines, known = readings[0]["at_millis"], [], {}
    serving = next(step["at"] for step in steps if step.get("evidence"))
    for reading in readings:
        lines.append(f"at {reading['at_millis'] - start}")
        for topic in reading["topics"]:
            # A partition without a leader is missing from the reading.
            places = {row["partition"]: at for at, row in enumerate(topic["partitions"])}
            places = [places.get(id) for id in range(max(places, default=-1) + 1)]
            rows = [{} if at is None else topic["partitions"][at] for at in places]
            leaders = "".join(str(row.get("leader", 0)) for row in rows)
            ends = changes([row.get("end") for row in rows], known.setdefault(topic["topic"], {}))
            lines.append(f"topic {topic['topic']} {leaders} {ends}")
            for group in topic["groups"] or ():
                offsets = [None if at is None else group["offsets"][at] for at in places]
                last = known.setdefault((topic["topic"], group["group"]), {})
                lines.append(f"group {group['group']} {changes(offsets, last)}")
    TRACES.joinpath(f"{name}.txt").write_text("\n".join([f"deployed {int(serving * 1000) - start}", *lines, ""]))


def recorded(watcher, readings=Watcher.readings):
    found = readings(watcher)
    with open("readings", "a") as file:
        file.writelines(f"{json.dumps(reading)}\n" for reading in found)
    return found


if __name__ == "__main__":
    Watcher.readings = recorded
    if os.environ.get("RECORD_TRACES"):
        # The traces show what the applications do if nothing is handed back.
        driver = import_module("podstripe.kafka._execute.deploy")
        driver.deploy_step = lambda *given, **options: deploy_step(*given, **options | {"inspects_brokers": False})
    sys.exit(main())
