"""Keeps an admin client away from brokers that run an unproven build, which may fail or mislead it."""

from __future__ import annotations

import random
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from typing import Any


@contextmanager
def avoiding(
    admin: Any, distrusted: Callable[[], Collection[int]], forwards: Callable[[], bool] = lambda: False
) -> Iterator[None]:
    """Sends requests for any broker to a trusted one, if there is one.

    `forwards` returns whether every broker takes requests for the controller, as in KRaft. There, the client would
    otherwise send them to a random broker.
    """
    manager = admin._manager
    any_broker, find_controller = manager.least_loaded_node, admin._refresh_controller_id

    def trusted_broker() -> Any:
        avoided, chosen = distrusted(), any_broker()
        if chosen not in avoided:
            return chosen
        ids = (broker.node_id for broker in manager.cluster.brokers())
        trusted = [id for id in ids if id not in avoided and not manager.connection_delay(id)]
        return random.choice(trusted) if trusted else chosen

    async def controller(*arguments: Any) -> Any:
        return trusted_broker() if forwards() else await find_controller(*arguments)

    manager.least_loaded_node, admin._refresh_controller_id = trusted_broker, controller
    try:
        yield
    finally:
        manager.least_loaded_node, admin._refresh_controller_id = any_broker, find_controller
