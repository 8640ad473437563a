"""Turns a function into a command that reads inputs, calls the library once and writes the result.

```text
 options ──> the command's function ──> Result ──┬─> the report
                                                 ├─> JSON             --json
                                                 └─> another format   --reassignment-json and others
```
"""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Literal
from warnings import catch_warnings, filterwarnings

from ... import Placement
from ..._clients import EXPORT_WARNING
from ..errors import FOUND, exit_code, only_one_of
from ..io.files import check_standard_input
from ..io.output import check_outputs, choose_colours, set_aside, written_to
from ..io.settings import config_file, is_typed
from ..layout.page import BLANK, Page, Tone, open_page, say, write_bytes, write_piece
from ..layout.progress import working
from ..layout.remarks import write_warnings
from .groups import Only, call, declaration, flag_of, options_of, typer_command
from .options import OUTPUT, file, option
from .run import Run
from .warnings import UNKNOWN_POD, check_rules, note_lines, say_remarks

if TYPE_CHECKING:
    from ... import Cause, Finding, Note, Placement, PlacementWarning
    from ..._answer import Answer

FailOn = Annotated[
    Literal["error", "warning", "never"],
    option("--fail-on", "Exit with 1 on findings of this severity or higher.", OUTPUT),
]
AsText = Annotated[bool, option("--text", "Print in the format of kafka-reassign-partitions --generate.", OUTPUT)]
AsJson = Annotated[bool, option("--json", "Print the full result as JSON.", OUTPUT)]
AsPlan = Annotated[bool, option("--reassignment-json", "Print the plan for kafka-reassign-partitions.", OUTPUT)]
AsRollback = Annotated[
    bool, option("--rollback-json", "Print the rollback plan for kafka-reassign-partitions.", OUTPUT)
]
AsAssignment = Annotated[
    bool, option("--replica-assignment", "Print the assignment for kafka-topics --create.", OUTPUT)
]
AllRows = Annotated[bool, option("--all", "Show everything, also on a terminal.", OUTPUT)]
SaveFile = Annotated[
    Path | None, file("--save", "Also save the result with its starting state, for podstripe apply.", OUTPUT)
]
OutputFile = Annotated[Path | None, file("--output", "Write to a file instead of standard output.", OUTPUT, short="-o")]
Color = Annotated[
    Literal["auto", "always", "never"] | None,
    option(
        "--color",
        "When to use color. auto detects a terminal and respects NO_COLOR and FORCE_COLOR. [default: auto]",
        OUTPUT,
    ),
]

REPORT = (AsJson, AllRows, OutputFile)
FINDINGS = (FailOn, *REPORT)


@dataclass(frozen=True)
class OutputOptions:
    """What a command writes, and where."""

    fail_on: FailOn = "warning"
    as_text: AsText = False
    as_json: AsJson = False
    as_plan: AsPlan = False
    as_rollback: AsRollback = False
    as_assignment: AsAssignment = False
    all_rows: AllRows = False
    save: SaveFile = None
    output: OutputFile = None
    color: Color = None

    def format(self) -> str | None:
        """Returns the flag of the requested format, or `None` for the report."""
        formats = [each for each in options_of(OutputOptions) if each.name.startswith("as_")]
        return only_one_of({flag_of(each): getattr(self, each.name) for each in formats})


@dataclass
class Result:
    """The output of a command: a result of the library with its report, or plain text."""

    answer: Answer | Placement | None = None
    report: Callable[[Page], None] | None = None
    text: str | None = None
    formats: Mapping[str, Callable[[], str]] = field(default_factory=dict)
    """The writers of formats other than JSON, by flag."""
    remarks: Sequence[str] = ()
    """Lines for standard error, with information that the text or those formats cannot hold."""
    found: bool = False
    """Whether something other than a finding counts as a warning."""
    streams: Mapping[str, Callable[[Callable[[str], None]], None]] = field(default_factory=dict)
    """Like `formats`, for output that is written in pieces because it may not fit in memory."""
    failed: bool = False
    """Whether the exit code is 1, whatever the findings are."""
    failure: str | None = None
    """Like `failed`, with the reason, which is the last line on standard error."""
    keeps_output: bool = False
    """Whether the result must not replace an existing output file."""
    accepted: Sequence[str] = ()
    """The codes of findings that the user asked for, which do not affect the exit code."""
    saved: Callable[[], str] = str
    """Returns the file of --save."""
    shows_warnings: bool = False
    """Whether the report has the answer's warnings. Otherwise they follow it."""

    @property
    def warnings(self) -> Sequence[PlacementWarning]:
        """The warnings of the answer."""
        return getattr(self.answer, "warnings", ())

    @property
    def notes(self) -> Sequence[Note]:
        """The notes of the answer."""
        return getattr(self.answer, "notes", ())


def command(*output_options: object) -> Callable[[Callable[..., Result]], Callable[..., int]]:
    """Makes a command of a function that takes a `Run`, then options and option groups.

    The command also gets --color and the given members of `OutputOptions`."""

    def decorate(function: Callable[..., Result]) -> Callable[..., int]:
        shared = Only(*output_options, Color).select(options_of(OutputOptions))
        options = [*options_of(function), *shared]

        def invoke(values: Mapping[str, Any]) -> int:
            output = OutputOptions(**{each.name: values[each.name] for each in shared})
            choose_colours(output.color)
            run = Run(function.__name__.replace("_", "-"), output.format(), output.save, output.output)
            files = {each: path for each in options if isinstance(path := values[each.name], Path)}
            inputs = [path for each, path in files.items() if declaration(each).rich_help_panel != OUTPUT]
            lists = [values[each.name] for each in options if isinstance(values[each.name], list)]
            inputs += [path for paths in lists for path in paths if isinstance(path, Path)]
            outputs = {
                flag_of(each): path for each, path in files.items() if declaration(each).rich_help_panel == OUTPUT
            }
            check_outputs(dict(sorted(outputs.items())), [*inputs, config_file()])
            with catch_warnings():
                # The command shows every finding itself.
                filterwarnings("ignore", EXPORT_WARNING)
                try:
                    check_standard_input(*inputs)
                    with working(run.name) as run.progress, run.naming_inputs():
                        result = call(function, values, run)
                    _save(run, result, output.save)
                except Exception:
                    set_aside(output.save)
                    raise
                return _finish(run, result, output, output.fail_on if FailOn in output_options else "never")

        return typer_command(function, options, invoke)

    return decorate


def _save(run: Run, result: Result, save: Path | None) -> None:
    """Rejects a result that has ignored a rule, and writes the file of --save."""
    if not run.ignores_unknown_pod:
        # Findings may be many; their causes are few.
        check_rules((*result.warnings, *result.notes, *_causes(result.answer)))
    set_aside(save, is_replaced=not result.keeps_output)
    if save is not None and not result.keeps_output:
        with written_to(save, "--save"):
            write_bytes(result.saved())


def _finish(run: Run, result: Result, options: OutputOptions, fail_on: str) -> int:
    """Writes the result, and returns the exit code."""
    output, save = options.output, options.save
    is_kept = result.keeps_output and output is not None and os.path.isfile(output)
    with written_to(None if is_kept else output, is_rollback=run.name == "rollback" or options.as_rollback):
        _show(run, result, options.all_rows)
    if is_kept:
        say(f"{output} was not changed, because there is no plan to write")
    if is_unsaved := save is not None and result.keeps_output:
        say(f"{save} was not written, because there is no plan")
    if result.failure is not None:
        say(result.failure)
        return FOUND
    # A script must not take the old file for the new plan.
    if is_kept or is_unsaved or result.failed:
        return FOUND
    accepted = [*result.accepted, *[UNKNOWN_POD] * run.ignores_unknown_pod]
    # Planning for a rule before it is published is an ordinary job, so that warning counts only on request.
    if not is_typed("--fail-on") and any(it.code == "RULE_CONFLICT" for it in _causes(result.answer)):
        accepted.append("RULE_CONFLICT")
    return exit_code(result.answer, fail_on, found=result.found, accepted=accepted)


def _causes(answer: object) -> Sequence[Cause | Finding]:
    if isinstance(answer, Placement):
        # Its warnings stand for its findings.
        return ()
    causes: Sequence[Cause | Finding] = getattr(answer, "causes", ()) or getattr(answer, "findings", ())
    return causes


def _show(run: Run, result: Result, all_rows: bool) -> None:
    """Writes the report or the requested format. With a format, remarks go to standard error."""
    notes = tuple(dict.fromkeys((*run.notes, *result.notes)))
    if run.notes and run.format is None and any(it.code == "SIMILAR_LABELS" for it in _causes(result.answer)):
        # The report already shows them as findings.
        notes = tuple(note for note in notes if note.code != "SIMILAR_LABELS")
    if result.report is not None and run.format is None:
        page = open_page(all_rows)
        lines = note_lines(result.answer, notes, is_brief=page.is_brief)
        # The notes are part of the screen. A wrapped line loses about a word.
        page.room -= sum(len(line) // max((page.width or 0) - 10, 10) + 1 for line in lines) + bool(lines)
        with page.paged():
            result.report(page)
            if not result.shows_warnings:
                write_warnings(page, result.answer)
            page.lines([BLANK] if lines else [])
            for line in lines:
                page.paragraph(line, Tone.QUIET)
        return
    text = result.text
    if stream := result.streams.get(run.format or ""):
        stream(write_piece)
    elif text is None and result.answer is not None:
        text = result.formats.get(run.format or "", result.answer.to_json)()
    write_bytes(text or "")
    if run.format != "--json":
        for remark in result.remarks:
            say(remark)
    say_remarks(result.answer, notes)
