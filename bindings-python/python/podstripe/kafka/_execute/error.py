"""The error of the drivers."""

from __future__ import annotations


class ExecutionError(Exception):
    """A driver cannot go on, for example without a permission. `apply` and `deploy` resume when called again."""
