"""The frame of a command: the options that it shares with others, its inputs, one call, and the answer.

```text
 options ──> Given ────> the command's function ──> Result ──┬─> the report         for a person
   shared    files read   calls the library once             ├─> JSON               --json
   its own                                                   └─> another format     --reassignment-json and the like
```

A command's function has its own options as arguments. The shared ones are named to `command`, and arrive read, as the
arguments that the library takes.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from inspect import cleandoc, signature
from typing import Any

from ... import Cause, Finding, Note, Placement, PlacementWarning
from ..._answer import Answer
from ..errors import FOUND, exit_code, naming, only_one_of
from ..io.cluster import CLUSTER_OPTIONS
from ..io.output import check_outputs, choose_colours, written_to
from ..io.settings import config_file
from ..layout.page import BLANK, Page, open_page, say, write_bytes, write_piece
from ..layout.progress import working
from .options import SHARED, declare
from .request import Given, read_given
from .warnings import UNKNOWN_POD, check_rules, say_remarks, write_remarks

FORMATS = {
    "as_text": "--text",
    "as_json": "--json",
    "as_reassignment": "--reassignment-json",
    "as_rollback": "--rollback-json",
    "as_argument": "--replica-assignment",
}
"""The options that ask for a format in place of the report."""

OUTPUTS = ("plot", "output_dir", "table")
"""Files of a command's own that it writes."""


@dataclass
class Result:
    """What a command has to show: a report of an answer, or a text alone."""

    answer: Answer | Placement | None = None
    report: Callable[[Page], None] | None = None
    text: str | None = None
    formats: Mapping[str, Callable[[], str]] = field(default_factory=dict)
    """How to write the answer in other formats than JSON, by their options."""
    remarks: Sequence[str] = ()
    """What is said on standard error, because a text or those formats cannot hold it."""
    found: bool = False
    """Whether there is something that counts as a warning, beside the findings."""
    streams: Mapping[str, Callable[[Callable[[str], None]], None]] = field(default_factory=dict)
    """Like `formats`, for output that is written in pieces because it may not fit in memory."""
    failed: bool = False
    """Whether the exit code is 1, whatever the findings are."""
    keeps_output: bool = False
    """Whether the result must not replace an existing output file."""
    accepted: Sequence[str] = ()
    """The codes of findings that the user asked for, which do not affect the exit code."""
    saved: Callable[[], str] = str
    """Returns the file of --save."""

    @property
    def warnings(self) -> Sequence[PlacementWarning]:
        """Those of the answer."""
        return getattr(self.answer, "warnings", ())

    @property
    def notes(self) -> Sequence[Note]:
        """Those of the answer."""
        return getattr(self.answer, "notes", ())


def command(
    *,
    needs: Sequence[str] = (),
    takes: Sequence[str] = (),
    cluster: Sequence[str] = (),
    ending: Sequence[str] = ("fail_on", "as_json", "everything"),
    filters: bool = True,
) -> Callable[[Callable[..., Result]], Callable[..., int]]:
    """Make a command of a function, with the shared options that it `needs` and `takes`, and those of its output.

    A running cluster can stand for the files in `cluster`. With `filters`, the options of `TOPICS` leave out topics of
    every text; otherwise the function does what they say."""

    def framed(function: Callable[..., Result]) -> Callable[..., int]:
        own = [option for option in signature(function, eval_str=True).parameters.values() if option.name != "given"]
        # A command that writes files of its own has its own option -o.
        output = ("color",) if any(option.name in ("output_dir", "table") for option in own) else ("output", "color")

        def run(**options: Any) -> int:
            mine = {option.name: options.pop(option.name) for option in own}
            return _run(function, needs, cluster, filters, mine, options)

        run.__name__, run.__doc__ = function.__name__, cleandoc(function.__doc__ or "")
        behind = [*(CLUSTER_OPTIONS if cluster else ()), *ending, *output]
        return declare(run, [*(SHARED[name] for name in (*needs, *takes)), *own, *(SHARED[name] for name in behind)])

    return framed


def _run(
    function: Callable[..., Result],
    needs: Sequence[str],
    cluster: Sequence[str],
    filters: bool,
    own: dict[str, Any],
    options: dict[str, Any],
) -> int:
    choose_colours(options.pop("color"))
    wanted = only_one_of({flag: options.pop(name, False) for name, flag in FORMATS.items()})
    everything, fail_on = options.pop("everything", False), options.pop("fail_on", "never")
    accepts_rules = options.get("ignore_unknown_pod", False)
    name = function.__name__.replace("_", "-")
    given = Given(wanted)
    output, save = options.pop("output", None), options.pop("save", None)
    inputs = [own[name] for name in own if name not in OUTPUTS]
    outputs = {"--output": output, "--plot": own.get("plot"), "--save": save}
    check_outputs(outputs, [*options.values(), *inputs, config_file()])
    with working(name) as doing, naming(given.names, "--allow-empty" if "allow_empty" in own else ""):
        read_given(given, name, needs, cluster, inputs, options)
        if filters and given.topics:
            given.request |= given.topics.filtered(given.texts)
        doing(" ".join([name, *given.names.values()]))
        given.doing = doing
        result = function(given, **own)
    if not accepts_rules:
        # Findings may be many; their causes are few.
        check_rules((*result.warnings, *result.notes, *_causes(result.answer)))
    if save is not None and not result.keeps_output:
        with written_to(save, "--save"):
            write_bytes(result.saved())
    is_kept = result.keeps_output and output is not None and os.path.isfile(output)
    with written_to(None if is_kept else output):
        _show(given, result, everything)
    if is_kept:
        say(f"{output} was not changed, because there is no plan to write")
    if is_unsaved := save is not None and result.keeps_output:
        say(f"{save} was not written, because there is no plan")
    # A script must not take the old file for the new plan.
    if is_kept or is_unsaved or result.failed:
        return FOUND
    return exit_code(
        result.answer, fail_on, found=result.found, accepted=[*result.accepted, *[UNKNOWN_POD] * accepts_rules]
    )


def _causes(answer: object) -> Sequence[Cause | Finding]:
    causes: Sequence[Cause | Finding] = getattr(answer, "causes", ()) or getattr(answer, "findings", ())
    return causes


def _show(given: Given, result: Result, everything: bool) -> None:
    """Write what is asked for; remarks go to standard error where standard output is for a program."""
    notes = (*given.notes, *result.notes)
    if given.notes and given.wanted is None and any(it.code == "SIMILAR_LABELS" for it in _causes(result.answer)):
        # The report already shows them as findings.
        notes = tuple(note for note in notes if note.code != "SIMILAR_LABELS")
    if result.report is not None and given.wanted is None:
        page = open_page(everything)
        with page.paged():
            result.report(page)
            if notes or result.warnings:
                page.lines([BLANK])
            write_remarks(page, result.warnings, notes)
        return
    text = result.text
    if stream := result.streams.get(given.wanted or ""):
        stream(write_piece)
    elif text is None and result.answer is not None:
        text = result.formats.get(given.wanted or "", result.answer.to_json)()
    write_bytes(text or "")
    if given.wanted != "--json":
        for remark in result.remarks:
            say(remark)
    say_remarks(result.warnings, notes)
