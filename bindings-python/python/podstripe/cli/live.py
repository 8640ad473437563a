"""A running cluster, read for a command: within a time limit, with progress, and with errors in one line."""

from __future__ import annotations

import logging
import socket
from collections.abc import Callable, Collection
from pathlib import Path
from threading import Thread
from typing import Any, NoReturn

from .ending import CommandError
from .progress import working

SECONDS = 30
"""How long reading may take if --timeout does not say."""

FIRST_ANSWER = 10
"""Seconds that a server has for its first answer. One that takes longer is no broker, or expects another protocol."""


def read_live(server: str, config: Path | None, timeout: int | None, parts: Collection[str]) -> str:
    """The snapshot of a cluster with these parts."""
    seconds = SECONDS if timeout is None else timeout
    if seconds < 1:
        raise CommandError(f"--timeout: expected seconds, at least 1, got {seconds}")
    try:
        import kafka.admin  # noqa: F401  # Loaded here, so that it takes nothing from the time limit.
    except ModuleNotFoundError as missing:
        cure = "pip install 'kafka-python>=3.0.12,<4'"
        raise CommandError(f"--bootstrap-server needs the package kafka-python: {cure}") from missing

    from ..kafka import read
    from .client_config import client_config

    connection = Connection(server, seconds, {} if config is None else client_config(config))
    with working(f"connecting to {server}") as tell:

        def progress(part: str) -> None:
            connection.doing = f"reading {part}"
            tell(f"reading {part} of {server}")

        return connection.use(lambda admin: read(admin, parts, progress=progress))  # type: ignore[arg-type]


class Connection:
    """A connection of kafka-python's, whose own errors say little: why it could not connect, it only logs."""

    def __init__(self, server: str, seconds: int, options: dict[str, Any]) -> None:
        self.server = server
        self.seconds = seconds
        self.options = options
        self.doing = "connecting"
        self.causes = Causes()

    def use(self, job: Callable[[Any], str]) -> str:
        """What the job makes of the admin client."""
        done: list[str] = []
        failed: list[BaseException] = []

        def work() -> None:
            try:
                admin = self._open()
                done.append(job(admin))
                admin.close()
            except BaseException as error:
                failed.append(error)

        # A thread, as the client has no limit for all of it. It ends with the process.
        worker = Thread(target=work, daemon=True)
        worker.start()
        worker.join(self.seconds)
        if done:
            return done[0]
        if not failed:
            self._fail(f"still {self.doing} after {self.seconds} s; --timeout gives it longer")
        from kafka.errors import KafkaError

        from ..kafka._kafka_python import words_of

        if isinstance(failed[0], KafkaError):
            self._fail(f"{words_of(self.causes.last or failed[0])}, while {self.doing}")
        raise failed[0]

    def _open(self) -> Any:
        from kafka.admin import KafkaAdminClient
        from kafka.errors import KafkaTimeoutError, SaslAuthenticationFailedError, UnsupportedSaslMechanismError

        from ..kafka._kafka_python import words_of

        self._check_port()
        options = {"request_timeout_ms": self.seconds * 1000, **self.options}
        # Shorter than all of it, to say what is wrong before the time is up.
        patience = min(FIRST_ANSWER, 0.7 * self.seconds)
        try:
            return KafkaAdminClient(
                bootstrap_servers=self.server.split(","), bootstrap_timeout_ms=int(patience * 1000), **options
            )
        except KafkaTimeoutError:
            if isinstance(self.causes.last, (SaslAuthenticationFailedError, UnsupportedSaslMechanismError)):
                self._fail(words_of(self.causes.last))
            cause = "" if self.causes.last is None else f": {words_of(self.causes.last)}"
            self._fail(
                "it does not answer as a Kafka broker does "
                f"(another port? another security.protocol in --command-config?){cause}"
            )

    def _check_port(self) -> None:
        """Fail at once if no server takes connections: the client would go on trying."""
        for address in self.server.split(","):
            host, _, port = address.strip().rpartition(":")
            if not host or not (port.isascii() and port.isdigit() and 0 < int(port) < 65536):
                self._fail(f"expected HOST:PORT, or several with commas, got {address!r}")
            try:
                socket.create_connection((host.strip("[]"), int(port)), self.seconds).close()
                return
            except OSError as error:
                reason = f"{address.strip()}: {error.strerror or error}"
        self._fail(f"cannot connect to {reason}")

    def _fail(self, why: str) -> NoReturn:
        raise CommandError(f"--bootstrap-server {self.server}: {why}")


class Causes(logging.Handler):
    """Takes what kafka-python logs, and keeps the last error of a connection."""

    def __init__(self) -> None:
        super().__init__(logging.WARNING)
        self.last: Exception | None = None
        logger = logging.getLogger("kafka")
        logger.addHandler(self)
        logger.propagate = False

    def emit(self, record: logging.LogRecord) -> None:
        """Keep the error of a record."""
        from kafka.errors import KafkaTimeoutError

        for argument in record.args if isinstance(record.args, tuple) else ():
            if isinstance(argument, Exception) and not isinstance(argument, KafkaTimeoutError):
                self.last = argument
