"""The methods of the generated result classes."""

from __future__ import annotations

from math import nan

from . import _native
from ._clients import _Exports
from ._deprecated import snake_case


class _Fraction:
    __slots__ = ()
    part: int
    whole: int

    @property
    def fraction(self) -> float:
        """The share as a number from 0 to 1, or `math.nan` if `whole` is 0."""
        return self.part / self.whole if self.whole else nan


class _Text:
    __slots__ = ()
    text: str

    def __str__(self) -> str:
        return self.text


class _Permission:
    __slots__ = ()
    allowed: bool

    def __bool__(self) -> bool:
        return self.allowed


class _SnakeCaseCall:
    __slots__ = ()
    call: str

    def __post_init__(self) -> None:
        object.__setattr__(self, "call", snake_case(self.call))


class _PlanExports(_Exports):
    __slots__ = ()

    def to_json(self, *, allow_errors: bool = False) -> str:
        """Return the plan as JSON, as it appears in every engine's results. Kafka's tool takes this too."""
        return _native.plan_json(self, {"allow_errors": allow_errors})


class WithPlan(_Exports):
    """A result with an exportable plan."""

    plan: _PlanExports

    def _exported(self) -> object:
        # The plan of a result that an earlier release has pickled does not know its errors.
        return {name: getattr(self, name, None) for name in ("plan", "unreachable", "counts")}


class _WithProposed(_Exports):
    proposed: _PlanExports

    def _exported(self) -> object:
        return self.proposed
