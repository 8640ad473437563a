"""The methods of the generated result classes."""

from __future__ import annotations

from math import nan

from . import _native
from ._clients import _ClientCalls, warn_of_error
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


class _PlanExports(_ClientCalls):
    __slots__ = ()

    def to_json(self) -> str:
        """Return the plan as JSON, as it appears in every engine's results."""
        return _native.plan_json(self)

    def to_reassignment_json(self) -> str:
        """Return the plan as a `kafka-reassign-partitions` file, as the tool prints it, plus any `podstripe_origin`.

        >>> import podstripe
        >>> plan = podstripe.parse('{"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}').plan
        >>> plan.to_reassignment_json()
        '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2],"log_dirs":["any","any"]}]}'
        """
        text: str = _native.call("toReassignmentJson", self)
        return text

    def _client_call_json(self, client: str, call: str) -> str:
        text: str = _native.call("toClientCall", self, client, call)
        return text


class WithPlan(_ClientCalls):
    """A result with an exportable plan."""

    plan: _PlanExports

    def to_reassignment_json(self) -> str:
        """Return the plan as a `kafka-reassign-partitions` file."""
        text: str = _native.call("toReassignmentJson", self._exported())
        warn_of_error(self, 2)
        return text

    def _client_call_json(self, client: str, call: str) -> str:
        text: str = _native.call("toClientCall", self._exported(), client, call)
        return text

    def _exported(self) -> object:
        """Returns the plan, with what tells a withheld plan from an empty one."""
        unreachable = getattr(self, "unreachable", None)
        return {"plan": self.plan, "unreachable": unreachable} if unreachable else self.plan


class _WithProposed(_ClientCalls):
    proposed: _PlanExports

    def to_reassignment_json(self) -> str:
        """Return the proposed plan as a `kafka-reassign-partitions` file."""
        warn_of_error(self, 2)
        return self.proposed.to_reassignment_json()

    def _client_call_json(self, client: str, call: str) -> str:
        return self.proposed._client_call_json(client, call)
