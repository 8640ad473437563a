"""Runs jobs with the podstripe of this interpreter: worker.py JOBS REPLIES

Both files have one JSON value per line. This must also work with older releases.
"""

from __future__ import annotations

import io
import json
import os
import re
import sys
import tempfile
import traceback
from contextlib import redirect_stdout
from functools import cache
from pathlib import Path
from typing import Any

import podstripe
from podstripe.__main__ import main

Job = dict[str, Any]
CRASHED = 70
"""The exit code of a command that raised an exception. Python's own code, 1, would pass for a finding."""


def run_command(job: Job) -> dict[str, Any]:
    """Runs the command in a fork, which shares the modules that are already imported."""
    with tempfile.TemporaryFile() as output, tempfile.TemporaryFile() as errors:
        child = os.fork()
        if child == 0:
            os.dup2(output.fileno(), 1)
            os.dup2(errors.fileno(), 2)
            sys.argv = ["podstripe", *job["arguments"]]
            try:
                code = main()
            except SystemExit as stop:
                code = int(stop.code or 0)
            except Exception:
                traceback.print_exc()
                code = CRASHED
            sys.stdout.flush()
            sys.stderr.flush()
            os._exit(code)
        code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
        output.seek(0)
        errors.seek(0)
        # A negative code is a signal.
        return {
            "code": code if code >= 0 else CRASHED,
            "output": output.read().decode(),
            "error": errors.read().decode(),
        }


@cache
def loaded(name: str) -> podstripe.Cluster:
    """Returns the cluster of a snapshot."""
    return podstripe.load(Path(name))


def snake_case(name: str) -> str:
    """Returns Python's spelling of a name."""
    return re.sub("[A-Z]", lambda capital: "_" + capital[0].lower(), name)


def call(job: Job) -> Any:
    """Calls a method of a cluster."""
    options = {snake_case(name): value for name, value in job["options"].items()}
    return getattr(loaded(job["cluster"]), snake_case(job["method"]))(*job.get("arguments", ()), **options)


def first_step(cluster: str, plan: str) -> podstripe.ApplyStep:
    """Returns the step with which `apply` asks for confirmation, or rejects the plan."""
    return podstripe.apply_step(Path(cluster), 0, plan=Path(plan), first=True)


def store(job: Job) -> Any:
    """Saves a plan in both formats, the cluster after it, and the rollback that `apply` writes."""

    def write(ending: str, text: str) -> None:
        Path(f"{job['stem']}.{ending}.json").write_text(text, encoding="utf-8")

    cluster, result = loaded(job["cluster"]), call(job)
    if result.moves:
        write("plan", cluster.save_plan(result))
        write("kafka", result.to_reassignment_json())
        write("after", cluster.after(result).to_json())
        if rollback := first_step(job["cluster"], f"{job['stem']}.plan.json").rollback:
            write("rollback", rollback)
    return result


def run(job: Job) -> dict[str, Any]:
    """Returns a job's output, or the error that the library raised."""
    if job["kind"] == "command":
        return run_command(job)
    try:
        if job["kind"] == "apply":
            result = first_step(job["cluster"], job["plan"])
        else:
            result = store(job) if job["kind"] == "store" else call(job)
        return {"output": result.to_json()}
    except podstripe.PlacementError as error:
        return {"error": str(error)}
    except Exception as error:
        return {"code": CRASHED, "error": repr(error)}


def preload() -> None:
    """Imports the modules of every command, and those that typer imports when it first reads an option."""
    from podstripe.cli.app import application, run

    sys.argv = ["podstripe", "partition-for", "--partitions", "3", "key"]
    with redirect_stdout(io.TextIOWrapper(io.BytesIO())):
        run(application([]))


if __name__ == "__main__":
    jobs_file, replies_file = map(Path, sys.argv[1:])
    preload()
    with replies_file.open("w", encoding="utf-8") as replies:
        for line in jobs_file.read_text(encoding="utf-8").splitlines():
            print(json.dumps(run(json.loads(line))), file=replies, flush=True)
