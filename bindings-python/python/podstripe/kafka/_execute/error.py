"""The errors of the drivers."""

from __future__ import annotations

from typing import Any


class ExecutionError(Exception):
    """A driver cannot go on, for example without a permission. `apply` and `deploy` resume when called again."""


class RunFailedError(ExecutionError):
    """A run has not done its job: it was rejected or declined, or it stopped early."""

    def __init__(self, message: str, result: Any = None) -> None:
        super().__init__(message)
        self.result = result
        """The last step or event, which the call returns with `raise_errors=False`."""


class LeaseError(ExecutionError):
    """A driver would work against another run or the published rule, or cannot tell."""

    def __init__(self, reason: str, option: str | None = None, advises: bool = True) -> None:
        super().__init__(f"{reason}; to go on anyway, pass {option}=True" if option and advises else reason)
        self.reason = reason
        """The message without the advice."""
        self.option = option
        """The argument that lets a call go on anyway, if there is one."""
