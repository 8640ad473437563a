"""Turns a function into a command that reads inputs, calls the library once and writes the result.

```text
 options ──> the command's function ──> Result ──┬─> the report
                                                 ├─> JSON             --json
                                                 └─> another format   --reassignment-json and others
```
"""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Literal

from ... import Placement, PlacementError
from ..._answer import unbuilt
from ..errors import FOUND, exit_code, only_one_of, with_flags
from ..io.files import STANDARD_INPUT, check_standard_input
from ..io.output import check_outputs, choose_colours, set_aside, written_to
from ..io.settings import config_file
from ..layout.page import BLANK, Page, Tone, open_page, say, write_bytes, write_piece
from ..layout.progress import working
from ..layout.remarks import warning_lines
from .groups import Only, call, declaration, flag_of, options_of, typer_command
from .options import OUTPUT, file, option
from .run import Run
from .warnings import UNKNOWN_POD, check_rules, ignored_codes, note_lines

if TYPE_CHECKING:
    from ... import Cause, Finding
    from ..._answer import Answer

FailOn = Annotated[
    Literal["error", "warning", "never"],
    option("--fail-on", "Exit with 1 on findings of this severity or higher.", OUTPUT),
]
Ignore = Annotated[
    list[str] | None,
    option("--ignore", "Findings with these codes do not affect the exit code.", OUTPUT, metavar="CODES"),
]
AllowErrors = Annotated[
    bool, option("--allow-errors", "Export the result despite errors, or without configs that do not fit.", OUTPUT)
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
FINDINGS = (FailOn, Ignore, *REPORT)
EXPORTS = (AsPlan, SaveFile, AllowErrors)


@dataclass(frozen=True)
class OutputOptions:
    """What a command writes, and where."""

    fail_on: FailOn = "warning"
    ignore: Ignore = None
    allow_errors: AllowErrors = False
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

    def exported(self) -> Path | None:
        """Returns the output file, if a tool of Kafka's would execute it."""
        return self.output if self.as_plan or self.as_rollback or self.as_assignment or self.as_text else None


@dataclass
class Result:
    """The output of a command: a result of the library with its report, or plain text."""

    answer: Answer | Placement | None = None
    report: Callable[[Page], None] | None = None
    text: str | None = None
    formats: Mapping[str, Callable[..., str]] = field(default_factory=dict)
    """The writers of formats other than JSON, by flag. Each takes `allow_errors`."""
    remarks: Sequence[str] = ()
    """Lines for standard error, with information that the text or those formats cannot hold."""
    streams: Mapping[str, Callable[..., None]] = field(default_factory=dict)
    """Like `formats`, for output that is written in pieces because it may not fit in memory."""
    failure: str | None = None
    """Why the command has not done its job, whatever the findings are. It is the last line on standard error."""
    keeps_output: bool = False
    """Whether there is no plan, so that the result must not replace an existing output file."""
    saved: Callable[..., str] = str
    """Returns the file of --save. It takes `allow_errors`."""
    unwritten: list[Path] = field(default_factory=list)
    """The files of --save and --output that did not get the result."""

    @property
    def notes(self) -> Sequence[Finding]:
        """The notes of the answer."""
        return getattr(self.answer, "notes", ())

    @property
    def findings(self) -> Sequence[Finding]:
        """The errors and warnings of the answer, the most severe first, and possibly its infos."""
        if isinstance(self.answer, Placement):
            return self.answer.warnings
        return unbuilt(self.answer, "findings") if hasattr(type(self.answer), "findings") else ()

    @property
    def causes(self) -> Sequence[Cause | Finding]:
        """The causes of the answer, or else its findings. Findings may be many, but their causes are few."""
        return getattr(self.answer, "causes", ()) or self.findings[:]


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
            ignored = ignored_codes(output.ignore)
            run.allows_errors = output.allow_errors
            try:
                check_standard_input(*inputs)
                with working(run.name) as run.progress, run.naming_inputs():
                    result = call(function, values, run)
                if run.ignores_unknown_pod:
                    ignored.add(UNKNOWN_POD)
                    run.allows_errors |= _only_lacks_pod(result)
                else:
                    check_rules((*result.notes, *result.causes))
                _save(run, result, output.save)
            except Exception:
                set_aside(output.save)
                set_aside(output.exported())
                raise
            if not _finish(run, result, output):
                return FOUND
            # Without codes to ignore, the first finding decides.
            return exit_code(result.findings[: None if ignored else 1], run.fail_on or output.fail_on, ignored)

        return typer_command(function, options, invoke)

    return decorate


@contextmanager
def noting_refusal(result: Result) -> Iterator[None]:
    """Makes a refused export the failure of the result."""
    try:
        yield
    except PlacementError as error:
        if error.code != "EXPORT_REFUSED":
            raise
        result.failure = with_flags(error, {"allow_errors": "--allow-errors"})


def _only_lacks_pod(result: Result) -> bool:
    """Returns whether an unknown pod is all that could keep a result from being exported."""
    topics = result.answer.topics.values() if isinstance(result.answer, Placement) else ()
    errors = {it.code for it in result.causes if it.severity == "error"}
    return errors == {UNKNOWN_POD} and not any(topic.configs for topic in topics)


def _save(run: Run, result: Result, save: Path | None) -> None:
    """Writes the file of --save. If there is no plan to write, an older one must not pass for it."""
    text = None
    if save is not None and not result.keeps_output:
        with noting_refusal(result):
            text = result.saved(allow_errors=run.allows_errors)
    set_aside(save, is_replaced=text is not None)
    if save is not None and text is not None:
        with written_to(save, "--save"):
            write_bytes(text)
    elif save is not None:
        run.saved_as = None
        result.unwritten.append(save)


def _finish(run: Run, result: Result, options: OutputOptions) -> bool:
    """Writes the result, and returns whether the command has done its job."""
    output = options.output
    if result.keeps_output and output is not None and (os.path.isfile(output) or result.failure):
        output = None
    written = None
    with noting_refusal(result), written_to(output, is_rollback=run.name == "rollback" or options.as_rollback):
        _show(run, result, options.all_rows)
        written = output
    if options.output is not None and options.output not in (written, STANDARD_INPUT):
        result.unwritten.append(options.output)
        set_aside(options.exported())
    for path in result.unwritten:
        reason = ", because there is no plan" if result.failure is None else ""
        say(f"{path} was not {'changed' if os.path.isfile(path) else 'written'}{reason}")
    if result.failure is not None:
        say(result.failure)
    return result.failure is None and not result.unwritten


def _show(run: Run, result: Result, all_rows: bool) -> None:
    """Writes the report or the requested format. With a format, remarks go to standard error."""
    notes = tuple(dict.fromkeys((*run.notes, *result.notes)))
    if result.report is not None and run.format is None:
        page = open_page(all_rows)
        lines = note_lines(result.answer, notes, result.causes, is_brief=page.is_brief)
        # The notes are part of the screen. A wrapped line loses about a word.
        page.room -= sum(len(line) // max((page.width or 0) - 10, 10) + 1 for line in lines) + bool(lines)
        with page.paged():
            result.report(page)
            page.lines([BLANK] if lines else [])
            for line in lines:
                page.paragraph(line, Tone.QUIET)
        return
    remarks, shown = result.remarks, result.causes if result.remarks else ()
    if run.format == "--json":
        warnings: Sequence[Finding] = getattr(result.answer, "warnings", ())
        remarks, shown = warning_lines(warnings, is_brief=True), warnings
    try:
        _write_format(run, result)
    finally:
        for line in (*remarks, *note_lines(result.answer, notes, shown)):
            say(line)


def _write_format(run: Run, result: Result) -> None:
    if result.text is not None or result.answer is None:
        if not result.keeps_output:
            write_bytes(result.text or "")
    elif stream := result.streams.get(run.format or ""):
        stream(write_piece, allow_errors=run.allows_errors)
        write_bytes("")
    elif writer := result.formats.get(run.format or ""):
        write_bytes(writer(allow_errors=run.allows_errors))
    else:
        write_bytes(result.answer.to_json())
