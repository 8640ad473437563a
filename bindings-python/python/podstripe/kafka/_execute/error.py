"""The error of the drivers."""

from __future__ import annotations


class ExecutionError(Exception):
    """A driver cannot go on, for example without a permission. `apply` and `deploy` resume when called again."""


class LeaseError(ExecutionError):
    """A driver would work against another run or the published rule, or cannot tell."""

    def __init__(self, reason: str, option: str | None = None, advises: bool = True) -> None:
        super().__init__(f"{reason}; to go on anyway, pass {option}=True" if option and advises else reason)
        self.reason = reason
        """The message without the advice."""
        self.option = option
        """The argument that lets a call go on anyway, if there is one."""
