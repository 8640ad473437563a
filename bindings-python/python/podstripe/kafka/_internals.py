"""Every use of kafka-python's private interfaces. No other module touches them, or imports `kafka.net`'s classes.

They may change in any release, so the `kafka` extra pins the releases that were tested, and `require` checks them
before a run begins. To allow another release, run `make test kafka-live kafka-releases` with it.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, contextmanager
from functools import cache
from importlib import import_module
from operator import attrgetter
from typing import Any, NamedTuple

from ._admin import Admin

TESTED = "kafka-python>=3.0.12,<=3.0.13"

_OF_ADMIN_CLASS = ("_refresh_controller_id", "_send_request_to_controller")
_OF_ADMIN = ("_controller_id", "_manager")
_OF_CLIENT = (
    *("_net.sleep", "_net.start", "_net.stop"),
    *(f"_manager.cluster.{name}" for name in ("bootstrap_brokers", "broker_metadata", "brokers", "refresh_metadata")),
    *(f"_manager.{name}" for name in ("_auth_failures", "_build_transport", "_connect", "_conns", "_net")),
    *(f"_manager.{name}" for name in ("broker_version", "call_soon", "config", "connection_delay", "get_connection")),
    *(f"_manager.{name}" for name in ("least_loaded_node", "run", "send", "wait_for")),
)
_OF_CONNECTION = (
    *("_throttle_time", "broker_version_data", "closed", "init_future", "paused", "sasl_enabled", "send_request"),
)
_POLL_SECONDS = 0.01


class Address(NamedTuple):
    """A broker's listener, in the form that kafka-python connects to."""

    node_id: int
    host: str
    port: int


def _unsupported(missing: str) -> ImportError:
    version = getattr(import_module("kafka"), "__version__", "of unknown version")
    return ImportError(f"kafka-python {version} lacks {missing}, which podstripe needs: pip install '{TESTED}'")


def _find(module: str, name: str) -> Any:
    try:
        return getattr(import_module(module), name)
    except (ImportError, AttributeError) as error:
        raise _unsupported(f"{module}.{name}") from error


def _check(owner: Any, what: str, names: tuple[str, ...]) -> None:
    for name in names:
        try:
            attrgetter(name)(owner)
        except AttributeError as error:
            raise _unsupported(f"{what}.{name}") from error


def require_assignors() -> None:
    """Raises `ImportError` unless kafka-python has the assignor interface of release 3."""
    _find("kafka.coordinator.assignors.abstract", "ConsumerProtocolAssignment")


@cache
def require() -> None:
    """Raises `ImportError` unless kafka-python has every interface that this module uses. Opens no connection."""
    _check(_find("kafka.admin", "KafkaAdminClient"), "KafkaAdminClient", _OF_ADMIN_CLASS)
    connection = _find("kafka.net.connection", "KafkaConnection")
    with closing(_find("kafka.net.compat", "KafkaNetClient")()) as client:
        _check(client, "KafkaNetClient", _OF_CLIENT)
        _check(connection(client._net), "KafkaConnection", _OF_CONNECTION)


def _private(admin: Admin) -> Any:
    """Gives access to the private attributes, which `Admin` leaves out so that no other module can use them."""
    return admin


def _is_throttled(connection: Any) -> bool:
    return "throttle" in connection.paused and not connection.closed


def throttled_seconds(admin: Admin) -> float:
    """Returns how much longer a quota forbids the use of one of the client's connections."""
    ends = [it._throttle_time for it in list(_private(admin)._manager._conns.values()) if _is_throttled(it)]
    return float(max(0, max(ends, default=0) - time.monotonic()))


def prepare(admin: Admin) -> None:
    """Checks an admin client, and makes it wait while a quota throttles it. It would report an unreachable broker."""
    require()
    if not isinstance(admin, _find("kafka.admin", "KafkaAdminClient")):
        return
    _check(admin, "KafkaAdminClient", _OF_ADMIN)
    manager = _private(admin)._manager
    if "_waits_for_quotas" in vars(manager):
        return
    send_now, least_loaded = manager.send, manager.least_loaded_node

    def any_broker() -> Any:
        throttled = (id for id, connection in manager._conns.items() if _is_throttled(connection))
        return next(throttled, None) if (broker := least_loaded()) is None else broker

    def send_in_turn(request: Any, node_id: Any = None, **options: Any) -> Any:
        broker = manager.least_loaded_node() if node_id is None else node_id
        if (connection := manager._conns.get(broker)) is None or not _is_throttled(connection):
            return send_now(request, broker, **options)

        async def later() -> Any:
            while _is_throttled(connection):
                await manager._net.sleep(_POLL_SECONDS)
            return await send_now(request, broker, **options)

        return manager.call_soon(later)

    manager.send, manager.least_loaded_node, manager._waits_for_quotas = send_in_turn, any_broker, True


def addresses_of(admin: Admin) -> dict[int, Address]:
    """Returns the live brokers as the client last saw them."""
    return {it.node_id: Address(it.node_id, it.host, it.port) for it in _private(admin)._manager.cluster.brokers()}


def address_of(admin: Admin, broker: int) -> Address | None:
    """Returns where the client would connect to a broker."""
    known = _private(admin)._manager.cluster.broker_metadata(broker)
    return None if known is None else Address(broker, known.host, known.port)


def release_of(admin: Admin) -> tuple[int, ...]:
    """Returns the release, as the client infers it from the supported API versions."""
    return tuple(_private(admin)._manager.broker_version)


def is_backing_off(admin: Admin, broker: int) -> bool:
    """Returns whether the client waits before it connects to a broker again."""
    return bool(_private(admin)._manager.connection_delay(broker))


def refresh_brokers(admin: Admin) -> None:
    """Updates the client's addresses. It forgets a broker that has stopped, and would not find it again for minutes."""
    manager = _private(admin)._manager
    manager.run(manager.cluster.refresh_metadata)


def forget_failed_logins(admin: Admin) -> None:
    """The client would repeat a broker's rejected login forever, without connecting again."""
    _private(admin)._manager._auth_failures.clear()


def forget_controller(admin: Admin) -> None:
    """The client would keep asking a controller that has stopped."""
    _private(admin)._controller_id = None


def send(admin: Admin, request: Any, broker: int | None = None) -> Any:
    """Sends a request to one broker, or to any."""

    async def ask() -> Any:
        return await _private(admin)._manager.send(request, node_id=broker)

    return _private(admin)._manager.run(ask)


def send_to_controller(admin: Admin, request: Any, errors_in: Callable[[Any], list[Any]]) -> Any:
    """Sends a request to the controller, and raises the errors that `errors_in` finds in the response."""
    return _private(admin)._manager.run(_private(admin)._send_request_to_controller, request, errors_in)


def send_to_each(admin: Admin, requests: Mapping[int, Any], failures: tuple[type[Exception], ...]) -> dict[int, Any]:
    """Sends all requests at once. Returns each broker's response, or one of the `failures`."""

    async def ask() -> dict[int, Any]:
        pending, answers = {}, {}
        for broker, request in requests.items():
            try:
                pending[broker] = _private(admin)._manager.send(request, node_id=broker)
            except failures as error:
                answers[broker] = error
        for broker, answer in pending.items():
            try:
                answers[broker] = await answer
            except failures as error:
                answers[broker] = error
        return answers

    answers: dict[int, Any] = _private(admin)._manager.run(ask)
    return answers


@contextmanager
def routed(admin: Admin, choose: Callable[[Any], Any], forwards: Callable[[], bool]) -> Iterator[None]:
    """Lets `choose` replace the broker that the client picks. While `forwards`, that one stands for the controller."""
    manager = _private(admin)._manager
    any_broker, find_controller = manager.least_loaded_node, _private(admin)._refresh_controller_id

    def chosen_broker() -> Any:
        return choose(any_broker())

    async def controller(*arguments: Any) -> Any:
        return chosen_broker() if forwards() else await find_controller(*arguments)

    manager.least_loaded_node, _private(admin)._refresh_controller_id = chosen_broker, controller
    try:
        yield
    finally:
        manager.least_loaded_node, _private(admin)._refresh_controller_id = any_broker, find_controller


def connected_client(first_request: Any, **config: Any) -> Any:
    """Connects once and raises the cause of a failure. The client's own bootstrap would only log it and retry."""
    errors = import_module("kafka.errors")
    client = _find("kafka.net.compat", "KafkaNetClient")(**config)
    manager = client._manager
    build_transport = manager._build_transport

    async def build_in_time(node: Any, timeout_at: float | None = None) -> Any:
        # The client's TLS handshake has no timeout, so a frozen broker would block the whole read.
        building = manager.call_soon(build_transport, node, timeout_at)
        return await manager.wait_for(building, config["request_timeout_ms"])

    manager._build_transport = build_in_time

    async def log_in() -> None:
        node = manager.cluster.bootstrap_brokers()[0].node_id
        connection = manager.get_connection(node, pop_on_close=False, refresh_metadata_on_err=False)
        try:
            await connection
        except errors.KafkaConnectionError as error:
            # Over TLS, the client loses the broker's error response if the connection closes right after it.
            if connection.sasl_enabled and connection.broker_version_data is not None:
                problem = "the broker closed the connection during login; check the credentials and sasl.mechanism"
                raise errors.SaslAuthenticationFailedError(problem) from error
            raise
        # A SASL listener disconnects an unauthenticated client only at its first real request.
        for request in (first_request, None):
            while _is_throttled(connection):
                await manager._net.sleep(_POLL_SECONDS)
            if request is not None:
                await manager.send(request, node_id=node)

    try:
        manager.run(log_in)
    except Exception:
        client.close()
        raise
    return client


class Loop:
    """An event loop in a thread of its own, with the settings of a kafka-python client."""

    def __init__(self, config: Mapping[str, Any]) -> None:
        self._client = _find("kafka.net.compat", "KafkaNetClient")(**{**config, "metrics": None})
        self._crashes: list[Exception] = []
        self._client._net.start()

    def run(self, coroutine: Callable[..., Any], *arguments: Any) -> Any:
        """Runs a coroutine function from another thread, and returns its result."""
        return self._client._manager.run(coroutine, *arguments)

    def start(self, coroutine: Callable[..., Any], *arguments: Any) -> Any:
        """Starts a coroutine function, and returns its future."""
        return self._client._manager.call_soon(coroutine, *arguments).add_errback(self._crashes.append)

    def check(self) -> None:
        """Raises the error of a started coroutine, which would otherwise end in silence."""
        if self._crashes:
            raise self._crashes[0]

    async def sleep(self, seconds: float) -> None:
        """Waits without blocking the loop."""
        await self._client._net.sleep(max(0, seconds))

    def close(self) -> None:
        """Ends the thread."""
        self._client._net.stop()
        self._client.close()


class Link:
    """One connection on a loop. It negotiates the newest API versions with its own broker, and never retries."""

    def __init__(self, loop: Loop, address: Address) -> None:
        self._manager, self._address = loop._client._manager, address
        connection = _find("kafka.net.connection", "KafkaConnection")
        self._connection = connection(self._manager._net, node_id=address.node_id, **self._manager.config)

    async def open(self, seconds: float) -> None:
        """Connects and logs in."""
        self._manager.call_soon(
            self._manager._connect, self._address, self._connection, True, time.monotonic() + seconds
        )
        await self._manager.wait_for(self._connection.init_future, seconds * 1000)

    @property
    def is_throttled(self) -> bool:
        """Whether a quota forbids the next request for now."""
        return _is_throttled(self._connection)

    def send(self, request: Any, seconds: float) -> Any:
        """Returns the future of the response."""
        return self._connection.send_request(request, request_timeout_ms=seconds * 1000)

    def close(self) -> None:
        """Closes the connection."""
        self._connection.close()
