"""The error of both drivers."""

from __future__ import annotations


class ExecutionError(Exception):
    """`apply` or `deploy` cannot go on, for example without a permission. Call it again to resume from its journal."""
