"""The state of one run of a command."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..errors import CommandError, naming
from ..io.files import STANDARD_INPUT, name_of, read_document, read_text

if TYPE_CHECKING:
    from ... import Finding


class Run:
    """The requested output, and what the command has read so far."""

    def __init__(
        self, name: str = "", format: str | None = None, save: Path | None = None, output: Path | None = None
    ) -> None:
        self.name = name
        self.output = output
        """The file of --output."""
        self.format = format
        """The flag of the requested format, or `None` for the report."""
        self.saved_as = None if save in (None, STANDARD_INPUT) else str(save)
        """The file of --save."""
        self.names: dict[str, str] = {}
        """The file behind each argument of the library's call, for error messages."""
        self.notes: Sequence[Finding] = ()
        """Notes about the inputs, which are shown with the result."""
        self.ignores_unknown_pod = False
        self.allows_errors = False
        self.fail_on: str | None = None
        """The severity that gives exit code 1, if the command has its own --fail-on."""
        self.progress: Callable[[str], None] = lambda _: None
        """Sets the text of the progress line."""
        self._unread: dict[Path, str] = {}

    def read(self, field: str, flag: str, path: Path | None, reader: Callable[[str, Path], Any] = read_text) -> Any:
        """Reads the file of an option for the library's argument `field`. Returns `None` if there is no file."""
        if path is None:
            return None
        self.names[field] = name_of(path)
        self.progress(" ".join([self.name, *self.names.values()]))
        return self.read_unnamed(flag, path, reader)

    def read_unnamed(self, flag: str, path: Path, reader: Callable[[str, Path], Any]) -> Any:
        """Like `read`, for a file that errors call by its argument."""
        text = reader(flag, path)
        if isinstance(text, Path):
            self._unread[text] = flag
        return text

    @contextmanager
    def naming_inputs(self) -> Iterator[None]:
        """Names the file in an error about an input."""
        try:
            with naming(self.names):
                yield
        except UnicodeDecodeError:
            # The library does not say which file it was reading.
            for path, flag in self._unread.items():
                read_text(flag, path)
            raise

    def read_argument(self, field: str, path: Path | None, reader: Callable[[str, Path], Any] = read_document) -> Any:
        """Reads the file of a required positional argument."""
        if path is None:
            raise self.missing(f"argument '{field.upper()}'")
        return self.read(field, "", path, reader)

    def missing(self, what: str) -> CommandError:
        """Returns the error for a missing option or argument."""
        return CommandError(f"Missing {what}; see podstripe {self.name} --help")
