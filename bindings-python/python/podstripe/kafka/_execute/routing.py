"""Keeps an admin client away from brokers that run an unproven build, which may fail or mislead it."""

from __future__ import annotations

import random
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from typing import Any

from .._admin import Admin
from .._internals import addresses_of, is_backing_off, routed


@contextmanager
def avoiding(
    admin: Admin, distrusted: Callable[[], Collection[int]], forwards: Callable[[], bool] = lambda: False
) -> Iterator[None]:
    """Sends requests for any broker to a trusted one, if there is one.

    `forwards` returns whether every broker takes requests for the controller, as in KRaft. There, the client would
    otherwise send them to a random broker.
    """

    def trusted_broker(chosen: Any) -> Any:
        if chosen not in (avoided := distrusted()):
            return chosen
        trusted = [id for id in addresses_of(admin) if id not in avoided and not is_backing_off(admin, id)]
        return random.choice(trusted) if trusted else chosen

    with routed(admin, trusted_broker, forwards):
        yield
