"""Follows a page of the manual on a new sandbox, as a reader would. `UPDATE=1` rewrites the output that it shows."""

import os
import re
import shlex
from collections.abc import Callable
from dataclasses import dataclass, field

import sandbox
import terminal
from builds import QUICK
from cluster import ROOT

ADDRESS = "localhost:9092"
BLOCK = re.compile(r"^```(?P<language>sh|python)\n(?P<code>.*?)^```$(?:\n\n```text\n(?P<shown>.*?)^```$)?", re.M | re.S)
# These commands ask before they change the cluster.
ASKING = re.compile(r"^(podstripe (?:apply|publish|deploy))(?= |$)(?!.*--(?:yes|dry-run))", re.M)
# The sandbox's advice for a machine whose own disk is nearly full.
WITH_DISK_LIMIT = "apply|audit|change-replication-factor|drain|fill|fix|isolate|rebalance|recommend|validate"


@dataclass
class Step:
    """What an example needs beyond the examples before it, and what it must achieve."""

    before: Callable[[sandbox.Sandbox], object] = lambda box: None
    """Does what the text asks of the reader, such as starting a broker."""
    changes: dict[str, str] = field(default_factory=dict)
    """Replacements in the example, such as a shorter soak."""
    status: int = 0
    after: Callable[[sandbox.Sandbox, str], object] = lambda box, printed: None
    """Asserts the result, from the cluster and the output."""


def words(text):
    """Returns the words without numbers and sizes, which differ from one placement to another."""
    text = re.sub(r'cluster-id = "[\w-]{22}"', "cluster-id = ID", text)
    # The test machine's own disk may be nearly full.
    text = re.sub(r"(?m)^(fine: .*|fine, but needs attention: fullest disk)$", "fine", text)
    text = text.replace("needs attention: fullest disk, ", "needs attention: ")
    # Any of the probe's writes may be the first to fail.
    text = re.sub(r"(?s)failed .*(MESSAGE_SIZE_TOO_LARGE).*;", r"\1", text)
    return re.sub(r"\d+(\.\d+)?( [kM]?B\b| bytes)?", "N", text).split()


def commands_of(block, step, box):
    """Returns the shell commands that run an example on the sandbox without questions."""
    code = block["code"]
    for text, change in step.changes.items():
        assert text in code, f"{text} is not in:\n{code}"
        code = code.replace(text, change)
    code = code.replace(ADDRESS, box.cluster.bootstrap)
    if block["language"] == "python":
        return shlex.join(["python", "-c", code])
    code = ASKING.sub(r"\1 --yes", code).replace("podstripe deploy", f"podstripe deploy {QUICK}")
    if box.has_full_disk():
        code = re.sub(rf"(?m)^podstripe ({WITH_DISK_LIMIT})\b", r"\g<0> --max-disk-percent 100", code)
    return code


def follow(name, folder, steps=None, only_live=False):
    """Runs the `sh` and `python` examples of a page in order, and compares their output with the `text` blocks.

    A key of `steps` is a text that occurs in exactly one example. `only_live` skips the examples without an address,
    for a page whose other examples run in tests/readme.
    """
    path = ROOT / name
    page = path.read_text(encoding="utf-8")
    blocks = [block for block in BLOCK.finditer(page) if ADDRESS in block["code"] or not only_live]
    assert blocks
    step_of = {}
    for text, step in (steps or {}).items():
        (block,) = (block for block in blocks if text in block["code"])
        step_of[block] = step
    outputs = {}
    with sandbox.running(folder) as box:
        terminal.prepare(box.work)
        for block in blocks:
            step = step_of.get(block, Step())
            step.before(box)
            commands = commands_of(block, step, box)
            printed = box.cluster.run(
                shlex.join(["python", terminal.__file__, f"source {shlex.quote(str(folder / 'env'))}\n{commands}"]),
                status=step.status,
                meanwhile=box.serve,
                seconds=600,
            )
            print(commands, printed)
            step.after(box, printed)
            if block["shown"]:
                outputs[block] = terminal.abridge_like(printed.replace(box.cluster.bootstrap, ADDRESS), block["shown"])
                assert "UPDATE" in os.environ or words(outputs[block]) == words(block["shown"])
    if "UPDATE" in os.environ:
        rewrite(path, page, outputs)


def rewrite(path, page, outputs):
    """Replaces the output that each example shows."""
    for block, output in reversed(outputs.items()):
        page = page[: block.start("shown")] + output + page[block.end("shown") :]
    path.write_text(page, encoding="utf-8")
