"""Where a report is written: a terminal, in colour and within its width, or a pipe, as plain lines.

A report consists of lines, and a line of spans with a tone. Both kinds of page take the same lines, so a terminal and a
pipe differ only in appearance.
"""

from __future__ import annotations

import os
import sys
import textwrap
from collections.abc import Callable, Iterable, Mapping
from contextlib import AbstractContextManager, nullcontext
from enum import Enum
from typing import TYPE_CHECKING, NamedTuple, Protocol, TextIO

from ..._display.words import printable as printable
from .window import WHOLE, Window

if TYPE_CHECKING:
    from rich.console import Console


class Tone(Enum):
    """What a span is, as a style of rich's."""

    NORMAL = ""
    TITLE = "bold"
    LEADER = "bold"
    QUIET = "dim"
    ISOLATED = "magenta"
    STATE = "red"
    BAR = "cyan"
    BAD = "bold red"
    WARNING = "yellow"
    MOVING = "cyan"
    GOOD = "green"


ASCII_MARKS = {Tone.BAD: "x", Tone.WARNING: "!", Tone.MOVING: ">", Tone.GOOD: "+", Tone.QUIET: "."}
MARKS = {
    Tone.BAD: "\N{HEAVY MULTIPLICATION X}",
    Tone.WARNING: "\N{BLACK UP-POINTING TRIANGLE}",
    Tone.MOVING: "\N{RIGHTWARDS ARROW}",
    Tone.GOOD: "\N{CHECK MARK}",
    Tone.QUIET: "\N{MIDDLE DOT}",
}


class Span(NamedTuple):
    """A piece of a line."""

    text: str
    tone: Tone = Tone.NORMAL


Line = tuple[Span, ...]
BLANK: Line = ()


class Page(Protocol):
    """What a report is written on."""

    plain: bool
    """Whether the output is for tools: no colours, every line complete by itself, names never cut."""
    width: int | None
    """Columns of the terminal; a pipe has no width."""
    window: Window
    """Which rows of long tables are shown."""
    isolated: str
    """The mark of an isolated partition. A shape, so that colour is not needed."""
    marks: Mapping[Tone, str]
    """The marks of errors, warnings, reassignments and successes; also shapes."""
    gap: str
    """The mark of rows that are left out."""
    ellipsis: str
    """The end of a name that was cut."""
    rule: str
    """The character of the rule below a heading; empty for no rule."""
    blocks: str
    """The characters of bars, from the thinnest to the full block; empty for no bars."""
    shades: str
    """The characters of a gauge: for what is in use, what a plan adds, and what is free."""
    arrow: str
    """The mark between a figure before a change and after it."""
    shows_all: bool
    """Whether --all is given."""
    is_brief: bool
    """Whether a report must fit one screen. That is so on a terminal without --all."""
    room: int
    """The lines that are left of that screen."""

    def hint(self, what: str) -> str:
        """Returns the end of a sentence that says how to see what a brief page leaves out."""

    def lines(self, lines: Iterable[Line]) -> None:
        """Write lines, without wrapping them."""

    def paragraph(self, text: str, tone: Tone = Tone.NORMAL) -> None:
        """Write a sentence, wrapped to the page."""

    def height(self, write: Callable[[], object]) -> int:
        """Returns the lines of a screen that a function would take, without showing them."""

    def paged(self) -> AbstractContextManager[object]:
        """Show what is written meanwhile a screen at a time, where somebody is there to turn the pages."""


A_SCREEN = Window(whole=50, head=30, notable=10, tail=5)
SCREEN_LINES = 35


def open_page(everything: bool) -> Page:
    """Returns the page for standard output. Only a terminal shortens a report, unless `everything` is set."""
    if sys.stdout.isatty():
        return Terminal(WHOLE if everything else A_SCREEN)
    is_coloured = os.environ.get("FORCE_COLOR") and not os.environ.get("NO_COLOR")
    pipe = ColouredPipe(sys.stdout) if is_coloured else Pipe(sys.stdout)
    pipe.shows_all = everything
    return pipe


def open_log() -> Page:
    """Returns the page for a command that changes a cluster. It has no --all, and its log has no end."""
    page = open_page(False)
    if isinstance(page, Terminal):
        page.details = "--json"
    return page


class Pipe:
    """Plain ASCII apart from names, every line complete by itself: for grep and diff."""

    plain = True
    width: int | None = None
    window = WHOLE
    isolated = "*"
    marks: Mapping[Tone, str] = ASCII_MARKS
    gap = ":"
    ellipsis = "..."
    rule = ""
    blocks = ""
    shades = ""
    arrow = "->"
    shows_all = False
    is_brief = False
    room = sys.maxsize

    def __init__(self, out: TextIO) -> None:
        if reconfigure := getattr(out, "reconfigure", None):
            # A name that the locale cannot write must not end the command.
            reconfigure(errors="backslashreplace")
        self._out = out

    def lines(self, lines: Iterable[Line]) -> None:
        for line in lines:
            self._out.write("".join([span.text for span in line]).rstrip() + "\n")

    def paragraph(self, text: str, tone: Tone = Tone.NORMAL) -> None:
        self._out.write(printable(text) + "\n")

    def hint(self, what: str) -> str:
        return ""

    def height(self, write: Callable[[], object]) -> int:
        return 0

    def paged(self) -> AbstractContextManager[object]:
        return nullcontext()


class ColouredPipe(Pipe):
    """The same lines in colour, for a pager."""

    def __init__(self, out: TextIO) -> None:
        from rich.console import Console

        super().__init__(out)
        self._console: Console = Console(file=out, force_terminal=True, color_system="standard", highlight=False)

    def lines(self, lines: Iterable[Line]) -> None:
        from rich.text import Text

        for line in lines:
            text = Text.assemble(*((span.text, span.tone.value) for span in line))
            text.rstrip()
            self._console.print(text, soft_wrap=True)

    def paragraph(self, text: str, tone: Tone = Tone.NORMAL) -> None:
        self.lines([(Span(printable(text), tone),)])


class Terminal:
    """A terminal. rich detects its colours; NO_COLOR turns them off."""

    plain = False
    details = "--all"
    """The option that shows what this page leaves out."""
    _LINES_AT_ONCE = 200
    _is_measuring = False

    def __init__(self, window: Window) -> None:
        from rich.console import Console

        self.window = window
        self.shows_all = window is WHOLE
        self.is_brief = not self.shows_all
        self.room = SCREEN_LINES if self.is_brief else sys.maxsize
        # rich keeps bold and dim under NO_COLOR; users expect no styling at all.
        colourless = bool(os.environ.get("NO_COLOR"))
        self._console: Console = Console(color_system=None if colourless else "auto", highlight=False)
        self.width: int | None = self._console.width
        ascii_only = self._console.options.ascii_only
        self.isolated = "*" if ascii_only else "\N{BLACK DIAMOND}"
        self.marks: Mapping[Tone, str] = ASCII_MARKS if ascii_only else MARKS
        self.gap = ":" if ascii_only else "\N{VERTICAL ELLIPSIS}"
        self.ellipsis = "..." if ascii_only else "\N{HORIZONTAL ELLIPSIS}"
        self.rule = "-" if ascii_only else "\N{BOX DRAWINGS LIGHT HORIZONTAL}"
        self.blocks = "#" if ascii_only else "".join(chr(block) for block in range(0x258F, 0x2587, -1))
        self.shades = "#+." if ascii_only else "\N{FULL BLOCK}\N{MEDIUM SHADE}\N{MIDDLE DOT}"
        self.arrow = "->" if ascii_only else "\N{RIGHTWARDS ARROW}"

    def hint(self, what: str) -> str:
        return f"; {self.details} shows {what}"

    def lines(self, lines: Iterable[Line]) -> None:
        from rich.text import Text

        block = Text()
        for count, line in enumerate(lines, 1):
            for span in line:
                block.append(span.text, span.tone.value)
            block.append("\n")
            self.room -= 1
            if count % self._LINES_AT_ONCE == 0:
                self._write(block)
                block = Text()
        self._write(block)

    def paragraph(self, text: str, tone: Tone = Tone.NORMAL) -> None:
        width = max(self._console.width, 20)
        wrapped = textwrap.wrap(printable(text), width, subsequent_indent="  ", break_on_hyphens=False)
        self.lines((Span(line, tone),) for line in wrapped)

    def height(self, write: Callable[[], object]) -> int:
        room = self.room
        self._is_measuring = True
        try:
            write()
            return room - self.room
        finally:
            self._is_measuring = False
            self.room = room

    def paged(self) -> AbstractContextManager[object]:
        if self.window is not WHOLE:
            return nullcontext()
        # As git does: less passes colours on, and ends by itself where all fits on the screen.
        os.environ.setdefault("LESS", "FRX")
        return self._console.pager(styles=True)

    def _write(self, block: object) -> None:
        if not self._is_measuring:
            self._console.print(block, end="", soft_wrap=True)


def say(message: str) -> None:
    """One line on standard error."""
    if sys.stderr is not None:
        print(f"podstripe: {printable(message)}", file=sys.stderr)


PIECE = 1 << 20
C1_ESCAPES = {code: f"\\u{code:04x}" for code in range(0x80, 0xA0)}


def write_piece(text: str) -> None:
    """Writes part of a text for a machine."""
    # JSON does not escape these control characters, and some terminals act on them.
    text = text if text.isascii() else text.translate(C1_ESCAPES)
    sys.stdout.buffer.write(text.encode(errors="backslashreplace"))


def write_bytes(text: str) -> None:
    """Text for a machine, the same bytes on every platform: UTF-8, ended by one newline."""
    end = "" if text.endswith("\n") else "\n"
    # In pieces, because two more copies of a large plan may not fit in memory.
    for start in range(0, len(text), PIECE):
        write_piece(text[start : start + PIECE])
    sys.stdout.buffer.write(end.encode())
    sys.stdout.buffer.flush()
