"""A mapping that cannot be changed, and that serializers accept."""

from __future__ import annotations

from itertools import islice
from typing import Any, NoReturn, TypeVar

Item = TypeVar("Item")
MAX_SHOWN = 10


class ReadOnlyDict(dict[str, Item]):
    """Like a `MappingProxyType`, which `dataclasses.asdict` and orjson would reject."""

    __slots__ = ()

    def _reject(self, *arguments: Any, **options: Any) -> NoReturn:
        raise TypeError("a result cannot be changed; copy this mapping with dict()")

    __setitem__ = __delitem__ = __ior__ = clear = pop = popitem = setdefault = update = _reject

    def __repr__(self) -> str:
        shown = [f"{key!r}: {value!r}" for key, value in islice(self.items(), MAX_SHOWN)]
        if len(self) > MAX_SHOWN:
            shown.append(f"<{len(self) - MAX_SHOWN} more>")
        return f"{{{', '.join(shown)}}}"

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (dict(self),)
